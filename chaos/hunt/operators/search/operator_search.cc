#include "chaos/hunt/operators/search/operator_search.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/signature.h"
#include "chaos/hunt/operators/shipped/permissions.h"
#include "reference/base/random.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

constexpr size_t kMostListed = 6;
constexpr size_t kMostTrialsAlike = 6;
constexpr int kMostUndecidedShown = 10;
constexpr char kPermissionsFile[] = "permissions.txt";

std::string Listed(std::vector<std::string> items) {
  const size_t more = items.size() > kMostListed ? items.size() - kMostListed : 0;
  items.resize(items.size() - more);
  return Join(items, ", ") + (more == 0 ? "" : " and " + std::to_string(more) + " more");
}

std::string IdOf(const Reproducer& found) {
  if (!found.change.empty()) return found.change;
  return (found.scenario.empty() ? "" : found.scenario + " ") +
         (found.plan.empty() ? "without-faults" : ToText(found.plan));
}

}  // namespace

std::string AdviceFor(Hindrance hindrance) {
  if (hindrance == Hindrance::kAnswers) return "let the pods answer, with --stand-in or --answers";
  if (hindrance == Hindrance::kVariation) return "accept that difference with --accept, or select another --scenario";
  return "give the operator more time with --patience, or run fewer clusters at once with --jobs";
}

Reproducer ReproducerAt(const Scenario& scenario, int step, Findings problems) {
  Reproducer found{.scenario = scenario.name, .problems = std::move(problems)};
  for (int i = 0; i < step; ++i) found.steps.push_back(scenario.steps[static_cast<size_t>(i)].text);
  for (Finding& problem : found.problems) problem.check = scenario.MomentOf(step);
  found.problems = WithCauses(std::move(found.problems), scenario.main()["metadata"]["name"].str());
  return found;
}

std::string KnownAmong(const std::vector<search::Counterexample>& earlier, const Findings& problems) {
  std::map<std::string, std::string> ids;
  for (const search::Counterexample& each : earlier) {
    for (const std::string& cause : CausesOf(each.problems)) ids.emplace(cause, each.id);
  }
  // The findings of earlier releases have no causes of their own.
  Findings plain = problems;
  for (Finding& problem : plain) problem.cause.clear();
  for (const std::vector<std::string>& causes : {CausesOf(problems), CausesOf(plain)}) {
    const bool is_known = std::ranges::all_of(causes, [&ids](const std::string& cause) { return ids.contains(cause); });
    if (is_known && !causes.empty()) return ids.at(causes.front());
  }
  return "";
}

OperatorSearch::OperatorSearch(const OperatorHunt& hunt, search::Campaign& campaign, const HuntListener& listener)
    : hunt_(hunt),
      campaign_(campaign),
      listener_(listener),
      host_{hunt.hunted.release.shipped && CanHavePrivateMounts(), SocketRedirect::IsPossible()},
      // Copies of the operator would compete for its ports.
      pool_({hunt.jobs == 0 && !host_.sockets && !hunt.hunted.is_confined ? 1 : hunt.jobs, hunt.hunted.is_confined,
             hunt.hunted.is_traced}) {
  if (hunt.hunted.release.shipped && !host_.mounts) {
    Say("note: this machine allows no mount namespace, so the operator finds the files of its volumes only by the "
        "paths "
        "in its arguments and variables");
  }
  if (!host_.sockets) {
    Say("note: this machine does not let the hunt redirect sockets, so the operator cannot connect to pods" +
        std::string(hunt.hunted.is_confined || hunt.jobs > 0 ? "" : ", and only one copy runs at a time"));
  }
}

bool OperatorSearch::SayUndecided(const std::string& line) {
  if (++undecided_ <= kMostUndecidedShown) return Say(line), true;
  if (undecided_ == kMostUndecidedShown + 1) Say("further trials without a verdict are only listed in search.json");
  return false;
}

bool OperatorSearch::IsInShard(const std::string& trial) const {
  return StableHash(trial, 0) % static_cast<uint64_t>(hunt_.shards) == static_cast<uint64_t>(hunt_.shard);
}

void OperatorSearch::Start(const RunPlan& plan, std::function<void(const RunRecord&, Duration)> done) {
  pool_.Add([plan] { return ChangeRecord{RunTrial(plan)}; },
            [this, done = std::move(done)](const ChangeRecord& record, Duration duration) {
              NoteRun(record.run);
              done(record.run, duration);
            });
}

void OperatorSearch::NoteRun(const RunRecord& record) {
  if (hunt_.hunted.release.shipped && !record.command.empty() && !std::exchange(has_described_, true)) {
    Say("the operator runs as: " + record.command);
    for (const std::string& note : record.notes) Say("note: " + note);
  }
  used_.insert(record.used_permissions.begin(), record.used_permissions.end());
  for (const auto& [permission, count] : record.denied_permissions) denied_.insert(permission);
  unscripted_.insert(record.unscripted.begin(), record.unscripted.end());
  is_cut_off_ = is_cut_off_ || record.is_cut_off;
  campaign_.NoteAccepted(record.accepted);
}

void OperatorSearch::Abort(const Status& status) {
  if (status_.ok()) status_ = status;
  pool_.Stop();
}

Status OperatorSearch::Run(const std::function<void()>& add_more) {
  pool_.Run(add_more);
  if (status_.ok()) Summarize();
  return status_;
}

void OperatorSearch::Record(search::Trial trial, Hindrance hindrance) {
  if (Status recorded = campaign_.Record(std::move(trial)); !recorded.ok()) Abort(recorded);
  StopIfAllAlike(hindrance);
  const bool is_searching = hunt_.selection == Selection::kAll;
  if (is_searching && !campaign_.budget().Remains() && pool_.has_runs() && !std::exchange(has_said_overtime_, true))
    Say("the time is over; the trials that have begun are finished, and their findings confirmed");
  if (const auto minutes = campaign_.budget().Elapsed() / 1min; std::exchange(minutes_, minutes) != minutes) {
    const search::Coverage coverage = campaign_.coverage();
    Say("after " + std::to_string(minutes) + " min: " + std::to_string(coverage.tried) + " of " +
        std::to_string(coverage.planned) + " trials so far");
  }
}

void OperatorSearch::StopIfAllAlike(Hindrance hindrance) {
  std::vector<const search::Trial*> ended;
  for (const search::Trial& trial : campaign_.ledger().trials) {
    if (trial.end == search::End::kPassed || trial.end == search::End::kFailed) return;
    if (trial.end == search::End::kUndecided || trial.end == search::End::kNotRun) ended.push_back(&trial);
  }
  const auto is_alike = [&](const search::Trial* each) {
    return WithoutValues(each->note) == WithoutValues(ended[0]->note);
  };
  if (ended.size() != kMostTrialsAlike || !std::ranges::all_of(ended, is_alike) || pool_.is_stopped()) return;
  campaign_.claim().Doubt("the hunt has stopped, because its first " + std::to_string(ended.size()) +
                          " trials ended alike; " + AdviceFor(hindrance) + " (" + ended[0]->note + ")");
  pool_.Stop();
}

bool OperatorSearch::BeginConfirmation(const Findings& problems, std::function<void()> retry) {
  const auto [entry, is_first] = confirming_.try_emplace(CausesOf(problems));
  if (!is_first) entry->second.push_back(std::move(retry));
  return is_first;
}

void OperatorSearch::EndConfirmation(const Findings& problems) {
  const auto entry = confirming_.extract(CausesOf(problems));
  for (const std::function<void()>& retry : entry.mapped()) retry();
}

void OperatorSearch::NoteSurprise(Reference& reference, const RunRecord& run, int attempt) {
  if (run.trouble != Trouble::kDifferent) return;
  reference.Learn(run, run.steps.size());
  if (attempt == 1) return;
  reference.LeaveOut(run.problems);
  for (const Finding& problem : run.problems) {
    if (problem.object.empty() || !left_out_.insert(problem.object).second) continue;
    campaign_.claim().Limit(
        problem.object + " was left out, because it differs before any fault or change: " + reports::Sentence(problem));
  }
}

Findings OperatorSearch::WithSeverity(const Reproducer& found) const {
  Findings problems = found.problems;
  const bool has_trigger = !found.plan.empty() || !found.change.empty();
  if (hunt_.selection == (has_trigger ? Selection::kTrials : Selection::kSteps) ||
      !std::ranges::all_of(problems, IsMinor))
    return problems;
  for (Finding& problem : problems) problem.severity = reports::Severity::kRisk;
  return problems;
}

std::string OperatorSearch::Report(Reproducer found) {
  found.problems = WithSeverity(found);
  std::ranges::stable_sort(found.problems, {}, GravityOf);
  const std::string same_as = KnownAs(found.problems);
  if (same_as.empty()) {
    const std::string id = search::UnusedId(campaign_.ledger(), IdOf(found));
    if (Status reported = campaign_.Report({id, found.problems, listener_.replay_command(found), found.story});
        !reported.ok()) {
      Abort(reported);
    }
  }
  listener_.on_finding(found, same_as);
  return same_as;
}

void OperatorSearch::Fail(const std::string& trial, const Reproducer& found, Duration duration) {
  const Findings problems = WithSeverity(found);
  search::Trial failed{trial, problems[0].fails() ? search::End::kFailed : search::End::kPassed, "", duration};
  if (const std::string same_as = Report(found); !same_as.empty()) failed.Repeats(same_as, problems);
  Record(std::move(failed));
}

Findings OperatorSearch::Unaccepted(Findings problems, const std::string& moment) {
  Findings accepted;
  problems = hunt_.hunted.Unaccepted(std::move(problems), moment, &accepted);
  campaign_.NoteAccepted(accepted);
  return problems;
}

void OperatorSearch::Summarize() {
  reports::Claim& claim = campaign_.claim();
  if (hunt_.hunted.release.shipped && has_described_) SummarizePermissions();
  if (!unscripted_.empty()) {
    Say("pods gave a default answer to: " + Listed({unscripted_.begin(), unscripted_.end()}) +
        (is_cut_off_ ? "; see --answers for HTTP, and --stand-in for other protocols" : "; see --answers"));
    claim.Limit("pods gave default answers to the operator");
  }
}

void OperatorSearch::SummarizePermissions() {
  const UnusedPermissions unused = UnusedPermissionsOf(*hunt_.hunted.release.shipped, used_);
  std::string text = "# Denied\n";
  for (const std::string& permission : denied_) text += permission + "\n";
  text += "\n# Granted, but not used in this hunt\n";
  for (const std::string& line : unused.lines) text += line + "\n";
  const bool is_stored =
      !campaign_.directory().path().empty() && campaign_.directory().Save(kPermissionsFile, text).ok();
  Say("permissions that the operator lacked: " + (denied_.empty() ? "none" : Listed({denied_.begin(), denied_.end()})));
  if (unused.resources.empty()) return;
  Say("resources that it may use, but did not: " + Listed(unused.resources) +
      (is_stored ? "; see " + campaign_.directory().path() + "/" + kPermissionsFile : ""));
}

}  // namespace kp::chaos::operators
