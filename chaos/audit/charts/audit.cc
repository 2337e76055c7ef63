#include "chaos/audit/charts/audit.h"

#include <algorithm>

#include "chaos/audit/charts/checks/effects.h"
#include "chaos/audit/charts/explore/required_values.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/jobs.h"
#include "chaos/audit/charts/judgement.h"
#include "chaos/audit/charts/report/location.h"
#include "fixtures/counted.h"
#include "fixtures/host/secrets/redaction.h"
#include "reference/base/strings.h"

namespace kp::chaos::charts {
namespace {

constexpr Duration kShortExploration = 2s;

Status Of(const std::string& flag, const Status& status) {
  return status.ok() ? status : Status(status.code(), flag + ": " + status.message());
}

Status NothingFound(const std::vector<std::string>& paths, const Plan& plan) {
  std::string message = Join(paths, " ") + ": found no installable chart, kustomization or Kubernetes object";
  if (!plan.skipped.empty())
    message += "; " + plan.skipped.begin()->first + " is skipped, because " + plan.skipped.begin()->second;
  return {Code::kInvalidArgument, message};
}

void AddExploration(const Release& release, Exploration exploration, bool may_fail, Audited& audited) {
  for (Finding& finding : exploration.findings) {
    if (!may_fail) finding.severity = Severity::kRisk;
    finding.check = NameOf(Step::kExplore);
    if (!finding.replay.empty()) finding.evidence = {"with " + finding.replay};
    Release chart = release;
    chart.current.form = Version::Form::kChart;
    Locate(chart, finding);
    if (finding.rule == "unused-value") LocateValue(release, finding);
    audited.life.findings.push_back(finding);
  }
  audited.exploration = std::move(exploration);
  if (may_fail) audited.wanted.insert(Step::kExplore);
}

}  // namespace

Status Audit::ReadPlatform() {
  if (options_.platform.empty()) return Status::Ok();
  const std::string& ns = options_.plan.deployment.ns;
  const bool is_for_chart = !plan_.releases.empty() && plan_.releases.front().current.form == Version::Form::kChart;
  const auto platform =
      MakePlan({.paths = options_.platform,
                .uses_ci_values = false,
                .follows_declarations = false,
                .deployment = {.ns = ns.empty() && is_for_chart ? plan_.releases.front().deployment.ns : ns},
                .tree = TreeOf(options_.platform),
                .building = options_.plan.building},
               builder_);
  if (!platform.ok()) return platform.status();
  if (!platform->errors.empty()) return platform->errors.front();
  if (platform->releases.empty()) return NothingFound(options_.platform, *platform);
  for (const Release& part : platform->releases) {
    if (!part.trouble.ok())
      return {part.trouble.code() == Code::kNotFound ? Code::kInvalidArgument : part.trouble.code(),
              part.trouble.message()};
    if (part.current.form == Version::Form::kChart)
      return {Code::kInvalidArgument, part.title + " is a chart; pass the output of `helm template --include-crds`"};
    for (Entry entry : part.current.manifest.entries) {
      // The export of a cluster has the addresses of its webhooks.
      if (entry.kind() == "CustomResourceDefinition")
        entry.object = entry.object.Without({"spec", "conversion"}).Without("status");
      options_.life.platform.manifest.entries.push_back(entry);
    }
  }
  return Status::Ok();
}

Status Audit::InventValues() {
  std::vector<Release*> charts;
  for (Release& release : plan_.releases) {
    const bool is_guessed_chart =
        release.current.form == Version::Form::kChart && !release.is_declared() && release.trouble.ok();
    if (is_guessed_chart && !release.may_need_values && options_.explore > Duration(0) && options_.base.empty())
      charts.push_back(&release);
  }
  const auto work = [&](size_t i) {
    const auto flags = InventRequiredValues(*charts[i], options_.plan.building.kubernetes, options_.life.scratch);
    return api::Value::Array({flags.begin(), flags.end()});
  };
  return RunJobs(options_.plan.building.jobs, UpTo(charts.size()), work,
                 [&](size_t i, const Result<api::Value>& flags) {
                   for (const api::Value& flag : flags.ok() ? flags->items() : api::View<api::Value>()) {
                     charts[i]->invented.push_back(flag.str());
                     charts[i]->current.chart.flags.push_back(flag.str());
                   }
                 });
}

Status Audit::Prepare() {
  options_.plan.tree = TreeOf(options_.plan.paths);
  options_.plan.uses_all_values = !options_.base.empty();
  auto plan = MakePlan(options_.plan, builder_);
  if (!plan.ok()) return plan.status();
  plan_ = std::move(*plan);
  if (plan_.releases.empty())
    return plan_.errors.empty() ? NothingFound(options_.plan.paths, plan_) : plan_.errors.front();
  if (Status invented = InventValues(); !invented.ok()) return invented;
  if (Status read = ReadPlatform(); !read.ok()) return Of("--with", read);
  if (!options_.base.empty()) {
    auto comparison = Compare(options_.base, options_.plan, builder_, plan_);
    if (!comparison.ok()) return Of("--base", comparison.status());
    comparison_ = std::move(*comparison);
  }
  outcomes_ = {.skipped = plan_.skipped,
               .files = plan_.used_files,
               .errors = plan_.errors,
               .base = options_.base,
               .is_offline = options_.plan.building.fetching.is_offline};
  if (options_.upgrade_from.empty()) return Status::Ok();
  return Of("--upgrade-from", AddEarlierVersions(options_.upgrade_from, options_.plan, builder_, plan_));
}

bool Audit::IsSelected(const Release& release) const {
  return !comparison_ || comparison_->changed.contains(release.key) || comparison_->affected.contains(release.key);
}

std::vector<const Release*> Audit::Selected() const {
  std::vector<const Release*> selected;
  for (const Release& release : plan_.releases) {
    if (IsSelected(release)) selected.push_back(&release);
  }
  return selected;
}

Neighbours Audit::NeighboursOf(const Release& release, const Plan& plan) const {
  Neighbours neighbours = plan.NeighboursOf(release);
  neighbours.provided = options_.provided;
  neighbours.is_compared = comparison_.has_value();
  if (comparison_ && &plan == &plan_ && comparison_->withdrawn.contains(release.cluster))
    neighbours.withdrawn = comparison_->withdrawn.at(release.cluster);
  return neighbours;
}

LifeReport Audit::Live(const Job& job) const {
  const Plan& plan = job.part == Part::kBase ? comparison_->base : plan_;
  const Release& release =
      job.part == Part::kBase ? *comparison_->InBase(plan_.releases[job.release]) : plan_.releases[job.release];
  const Neighbours neighbours = NeighboursOf(release, plan);
  if (job.part == Part::kUpgrade) return LiveFromUpgrade(release, neighbours, options_.life);
  LifeReport report =
      release.trouble.ok() ? LiveFromInstall(release, neighbours, options_.life) : ReportOfTrouble(release);
  if (!release.is_named && !release.is_declared() && std::ranges::any_of(report.findings, &Finding::fails))
    report = WithBenefitOfDoubt(release, neighbours, options_.plan.deployment, options_.life, report);
  Judge(release, plan, neighbours, report);
  return report;
}

Audited Audit::Collect(const Release& release, std::map<Part, LifeReport> parts, Duration duration) const {
  Audited audited{release.title,
                  release.current.path,
                  parts[Part::kInstall],
                  options_.life.steps,
                  release.earlier ? "" : release.why_no_earlier,
                  duration,
                  release.cluster,
                  release.key};
  LifeReport& life = audited.life;
  audited.doubt = release.doubt;
  audited.invented = Join(release.invented, " ");
  if (release.may_need_values && life.is_unrendered &&
      (!parts.contains(Part::kBase) || parts[Part::kBase].is_unrendered)) {
    audited.note = (release.title == release.current.path ? "the default values of " : "the values of ") +
                   release.title + " are left out, because " +
                   (life.error.ok() ? life.why_not_audited : life.error.message());
    return audited;
  }
  const LifeReport& upgrade = parts[Part::kUpgrade];
  // What cannot be installed at the base has never been deployed.
  const bool lacks_base = (comparison_ || release.is_declared() || !release.is_named) &&
                          (upgrade.is_unrendered || (comparison_ && upgrade.lacks_earlier));
  if (lacks_base) audited.why_no_upgrade = "the earlier version cannot be installed";
  // A release that has lost all its objects has nothing to install, but its upgrade deletes them.
  if (!lacks_base && !upgrade.effects.empty() && release.current.manifest.entries.empty() &&
      release.current.form == Version::Form::kObjects) {
    life = {.validated = release.earlier->manifest.entries.size()};
    audited.wanted = {Step::kUpgrade, Step::kRollback};
  }
  if (!lacks_base && life.why_not_audited.empty()) life.Merge(upgrade);
  if (parts.contains(Part::kBase)) {
    const LifeReport& base = parts[Part::kBase];
    if (life.is_unrendered && base.is_unrendered) life = {.why_not_audited = "it renders neither here nor at the base"};
    if (life.is_unrendered && !base.is_unrendered && life.error.ok() && base.why_not_audited.empty())
      life.error = {Code::kInvalidArgument, std::exchange(life.why_not_audited, "")};
    ExcuseOld(base, life);
  } else if (comparison_ && life.why_not_audited.empty()) {
    life.effects = {"is new, with " + Counted(life.workloads, "workload") + " and " +
                    Counted(life.validated + life.unvalidated, "object")};
  }
  for (const Unresolved& reference : comparison_ ? life.unresolved : std::vector<Unresolved>()) {
    const std::string effect = "needs " + reference.key + ", which no file creates";
    if (std::ranges::count(life.effects, effect) == 0) life.effects.push_back(effect);
  }
  for (Finding& finding : life.findings) Locate(release, finding);
  for (Unresolved& reference : life.unresolved) Locate(release, reference.if_broken);
  return audited;
}

Status Audit::Run(const std::function<void(const Audited&)>& on_release) {
  std::vector<Job> jobs;
  for (size_t i = 0; i < plan_.releases.size(); ++i) {
    const Release& release = plan_.releases[i];
    if (!IsSelected(release)) ++outcomes_.unchanged;
    if (!IsSelected(release)) continue;
    jobs.push_back({i, Part::kInstall});
    if (release.earlier && release.trouble.ok() && options_.life.steps.contains(Step::kUpgrade))
      jobs.push_back({i, Part::kUpgrade});
    if (comparison_ && comparison_->InBase(release) != nullptr) jobs.push_back({i, Part::kBase});
  }
  std::map<size_t, std::map<Part, LifeReport>> ended;
  std::map<size_t, Duration> durations;
  size_t reported = 0;
  const auto work = [&](size_t job) {
    runtime::posix::PosixEnv clock({.name = "audit"});
    const Time start = clock.Now();
    const api::Value report = Live(jobs[job]).ToValue();
    return api::Arr({report, static_cast<int64_t>((clock.Now() - start).count())});
  };
  const Status ran =
      RunJobs(options_.plan.building.jobs, UpTo(jobs.size()), work, [&](size_t job, const Result<api::Value>& end) {
        ended[jobs[job].release][jobs[job].part] =
            end.ok() ? LifeReport::FromValue((*end)[0]) : LifeReport{.error = end.status()};
        if (end.ok() && jobs[job].part == Part::kInstall) durations[jobs[job].release] = Duration((*end)[1].AsInt());
        while (reported < jobs.size()) {
          const size_t release = jobs[reported].release;
          const auto count = static_cast<size_t>(std::ranges::count(jobs, release, &Job::release));
          if (ended[release].size() < count) break;
          reported += count;
          Audited audited = Collect(plan_.releases[release], ended[release], durations[release]);
          on_release(audited);
          if (audited.note.empty()) outcomes_.releases.push_back(std::move(audited));
        }
      });
  NoteRemoved();
  return ran.ok() ? ExploreCharts() : ran;
}

void Audit::NoteRemoved() {
  for (const Release& release : comparison_ ? comparison_->removed : std::vector<Release>()) {
    std::vector<std::string> objects;
    for (const Entry& entry : release.current.manifest.entries) {
      const auto has_it = [&](const Release& other) {
        return other.cluster == release.cluster &&
               other.current.manifest.Find(entry.kind(), entry.ns, entry.name()) != nullptr;
      };
      if (entry.hook().empty() && std::ranges::none_of(plan_.releases, has_it)) objects.push_back(entry.ToString());
    }
    outcomes_.removed.emplace_back(
        release.title, objects.empty() ? "is removed" : Listed("is removed, which deletes or abandons", objects));
  }
}

// The time that one chart leaves goes to the next ones.
Status Audit::ExploreCharts() {
  std::vector<std::pair<const Release*, Audited*>> charts;
  for (Audited& audited : outcomes_.releases) {
    const Release& release = *std::ranges::find(plan_.releases, audited.key, &Release::key);
    const bool has_run = audited.life.error.ok() && audited.life.why_not_audited.empty() && release.trouble.ok() &&
                         release.doubt.empty();
    if (has_run && !release.current.chart.path.empty() && (options_.explore || !comparison_))
      charts.emplace_back(&release, &audited);
  }
  runtime::posix::PosixEnv clock({.name = "audit"});
  const Time end = clock.Now() + options_.explore.value_or(kShortExploration);
  std::set<std::string> explored;
  std::set<std::string> left;
  for (const auto& [release, audited] : charts) left.insert(release->current.path);
  for (const auto& [release, audited] : charts) {
    if (clock.Now() >= end && !explored.contains(release->current.path)) ++outcomes_.unexplored;
    if (clock.Now() >= end) continue;
    const bool is_own = release->current.path != release->declaration.file;
    const bool varies =
        is_own && (options_.explore || !release->is_declared()) && explored.insert(release->current.path).second;
    const Duration share = (end - clock.Now()) / (options_.explore ? std::max<int64_t>(std::ssize(left), 1) : 1);
    left.erase(release->current.path);
    auto exploration = Explore(
        *release, NeighboursOf(*release, plan_), options_.life,
        {share, options_.plan.building.jobs, varies, options_.explore && varies ? Depth::kThorough : Depth::kShort});
    if (!exploration.ok()) return exploration.status();
    if (!exploration->has_run && exploration->known > 0) ++outcomes_.unexplored;
    // Another version of the chart has not been explored, so nothing tells whether a finding is new.
    const bool has_result = exploration->known > 0 || std::ranges::any_of(exploration->findings, &Finding::fails);
    const bool may_fail = options_.explore && !comparison_ && has_result;
    if (exploration->has_run) AddExploration(*release, std::move(*exploration), may_fail, *audited);
  }
  if (options_.explore.value_or(0s) == 0s) outcomes_.unexplored = 0;
  return Status::Ok();
}

}  // namespace kp::chaos::charts
