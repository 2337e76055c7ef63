// kubeproof conform compare: the same requests to two API servers, and what they answer differently.
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <utility>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/conclusion.h"
#include "conformance/compare/comparison_claim.h"
#include "bindings/cli/conform/compare/options.h"
#include "bindings/cli/conform/compare/releases.h"
#include "bindings/cli/dry_run.h"
#include "conformance/engine/progress.h"
#include "conformance/compare/api_servers.h"
#include "conformance/compare/field_report.h"
#include "conformance/compare/find_kinds.h"
#include "conformance/compare/side_by_side.h"
#include "properties/requests/draw.h"
#include "properties/requests/namespace_removal.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/history_claim.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

using api::Value;
using requests::Both;
using requests::Sequence;
using requests::Subject;

class CompareRun {
 public:
  CompareRun(const CompareOptions& options, reports::RunRecord run)
      : options_(options),
        run_(std::move(run)),
        env_(PosixOptionsOf({.name = "compare", .log_level = "error"})),
        progress_(isatty(STDERR_FILENO) != 0, env_.Now()) {
    const std::string ns = "kubeproof-compare-" + env_.random().NameSuffix(6);
    // Both may be one cluster.
    namespaces_ = {ns + "-1", ns + "-2"};
  }

  int Run() {
    // The first signal ends the comparison in order; the next does not wait for servers.
    env_.HandleSignals(
        [this](int) {
          if (!std::exchange(interrupted_, true)) return progress_.Say("stopping; removing the namespaces");
          env_.Stop();
        },
        {SIGTERM, SIGINT, SIGHUP});
    Result<CompareInputs> inputs = ReadCompareInputs(env_.disk(), options_, env_.Wall());
    if (!inputs.ok()) return Complain("conform compare", inputs.status().message(), kUsage);
    inputs_ = *std::move(inputs);
    if (Status status = Connect(); !status.ok()) return Complain("conform compare", status.message(), kEnvironment);
    return options_.fields ? CompareFields() : CompareSequences();
  }

 private:
  int CompareFields() {
    requests::SweepOptions sweep{.objects = inputs_.objects, .namespaces = namespaces_};
    if (!options_.phases.empty()) sweep.phases = {options_.phases.begin(), options_.phases.end()};
    if (!options_.field.empty()) sweep.field = options_.field;
    sweep.store_cluster_scoped = options_.allow_disruptive;
    sweep.stopped = [this] { return interrupted_; };
    progress_.Expect(2 * static_cast<int>(sweep.objects.size()));
    sweep.on_progress = [this]() { progress_.Ended(false, env_.Now()); };
    FieldReport report{.servers = {servers_->Name(0), servers_->Name(1)}, .versions = VersionsOf(*servers_)};
    report.sweep = requests::SweepFields(*servers_, sweep);
    progress_.Finish();
    report.command_of = [this](const requests::Trial& trial) { return CommandOf(options_, trial); };
    for (requests::DifferenceGroup& group : report.sweep.agreement.groups()) {
      const std::string reason = inputs_.known.ReasonOf(group.signature);
      if (reason.empty()) {
        run_.findings.push_back(
            DifferenceWith(group.signature, ShowGroup(group), report.command_of(group.examples.front().trial)));
        report.differences.push_back(std::move(group));
      } else {
        report.known[reason] += group.examples.size();
      }
    }
    return ConcludeFields(report, sweep);
  }

  int ConcludeFields(const FieldReport& report, const requests::SweepOptions& options) {
    const requests::SweepResult& sweep = report.sweep;
    const requests::AgreementFigures& figures = sweep.agreement.figures();
    const bool compared = figures.requests > 0 || figures.controllers.total > 0;
    const bool has_ended = interrupted_ || !sweep.broken.empty() || !report.differences.empty();
    const bool is_field_unknown =
        !has_ended && !options_.field.empty() && figures.requests > 0 && !sweep.is_field_known;
    if (options_.output == "json" && !is_field_unknown) {
      std::puts(api::ToPrettyJson(ToValue(report)).c_str());
    } else if ((compared || sweep.broken.empty()) && !is_field_unknown) {
      std::fputs(ShowFieldReport(report).c_str(), stdout);
    }
    for (const std::string& left : sweep.left) Complain("conform compare", left, kEnvironment);
    if (sweep.left.empty() && sweep.broken.empty()) AwaitNamespaces();
    if (is_field_unknown) {
      return Complain("conform compare",
                      "--field: " + Quote(options_.field) + " matches no field in the selected objects and phases",
                      kUsage);
    }
    if (!has_ended && !compared) return Complain("conform compare", "nothing could be compared", kEnvironment);
    comparison_.versions = report.versions;
    return Finish("fields", ClaimOf(report, options), sweep.broken, ToValue(report));
  }

  int CompareSequences() {
    const Result<Both<Subject>> subjects = FindKinds(*servers_, {options_.kind, inputs_.manifest, namespaces_});
    const bool is_chosen = !inputs_.only.empty() || !options_.requests.empty();
    const SequencePlan plan{.sequences = is_chosen ? 1 : options_.seeds, .is_chosen = is_chosen};
    requests::Tally tally;
    if (interrupted_) return Finish("sequences", ClaimOf(tally, plan), "", Value::EmptyObject());
    if (!subjects.ok()) return Complain("conform compare", subjects.status().message(), kEnvironment);
    comparison_ = {{servers_->Name(0), servers_->Name(1)}, VersionsOf(*servers_), *subjects};
    requests::Player player(*servers_, *subjects, inputs_.known);
    if (Status begun = player.Begin(); begun.ok()) {
      tally = requests::Compare(player, Campaign(player.collected(), plan));
    } else {
      tally.broken = begun.message();
    }
    progress_.Finish();
    const Both<std::string> left = player.End();
    for (const requests::Reproducer& found : tally.findings) {
      run_.findings.push_back(
          DifferenceWith(found.signature, ShowFinding(found, comparison_), CommandOf(options_, inputs_, found)));
    }
    Print(tally);
    for (size_t side : {0, 1}) TellWhatIsLeft(side, left[side]);
    return Finish("sequences", ClaimOf(tally, plan), tally.broken, ValueOf(tally));
  }

  // `broken` says why a server could not be compared to the end. A difference outranks that.
  int Finish(const std::string& mode, reports::Claim claim, const std::string& broken, const Value& details) {
    if (!broken.empty() && !interrupted_ && run_.findings.empty())
      return Complain("conform compare", broken, kEnvironment);
    if (interrupted_) {
      run_.aborted = "interrupted";
      claim.Doubt("the run ended early: interrupted");
    }
    std::vector<std::string> servers;
    for (size_t side : {0, 1}) servers.emplace_back(Trim(servers_->Name(side) + " " + comparison_.versions[side]));
    run_.server = Join(servers, " and ");
    AddOnlyResult(run_,
                  {.id = "compare/" + mode,
                   .backend = "remote",
                   .seed = static_cast<uint64_t>(options_.seed),
                   .recipe = run_.command},
                  std::move(claim));
    reports::Claim refuted = run_.claim;
    for (reports::Finding& finding : run_.findings) {
      finding.result = run_.results.back().id;
      refuted.Refute(finding.message);
    }
    run_.results.back().message.clear();
    reports::Settle(run_.results.back(), refuted);
    return Conclude("conform compare", std::move(run_),
                    {.directory = options_.out,
                     .own = {.fields = api::ToJson(api::Obj({{"comparison", details}}))},
                     .on_stderr = options_.output == "json"});
  }

  // A signal during the wait ends only the wait.
  void AwaitNamespaces() {
    const bool was_interrupted = interrupted_;
    Both<std::string> kept;  // a cluster that was started for the comparison is removed as a whole
    for (size_t side : {0, 1}) kept[side] = options_.started[side].empty() ? namespaces_[side] : "";
    std::fflush(stdout);
    const Both<std::string> left = requests::AwaitRemoval(*servers_, kept, [this] { return interrupted_; });
    interrupted_ = was_interrupted;
    for (size_t side : {0, 1}) {
      if (left[side].empty()) continue;
      Complain("conform compare",
               "warning: namespace " + kept[side] + " is left on " + servers_->Name(side) + ": " + left[side],
               kEnvironment);
    }
  }

  Status Connect() {
    Both<ApiServer> servers;
    for (size_t side : {0, 1}) {
      const std::string& file = options_.kubeconfigs[side];
      const std::string& context = options_.contexts[side];
      servers[side].name = context.empty() ? file : file + " (" + context + ")";
      servers[side].log_in = [this, side] {
        const std::string& started = options_.started[side];
        return ReadKubeconfig(env_.disk(), started.empty() ? options_.kubeconfigs[side] : started,
                              options_.contexts[side]);
      };
      Result<client::KubeClientOptions> read = servers[side].log_in();
      if (!read.ok()) return {read.status().code(), AboutFile(file, read.status())};
      servers[side].options = *std::move(read);
    }
    Result<std::unique_ptr<ApiServers>> connected = ApiServers::Create(env_, std::move(servers));
    if (!connected.ok()) return connected.status();
    servers_ = *std::move(connected);
    return {};
  }

  requests::CampaignOptions Campaign(bool collected, const SequencePlan& plan) {
    requests::CampaignOptions campaign;
    const bool given = !options_.requests.empty();
    campaign.seed = static_cast<uint64_t>(options_.seed);
    campaign.seeds = plan.sequences;
    const bool same_kind = comparison_.subjects[0].SameKind(comparison_.subjects[1]);
    const requests::DrawOptions draw{options_.steps, same_kind, collected, inputs_.manifest};
    campaign.draw = [this, draw, given](uint64_t seed) {
      const Sequence whole = given ? inputs_.sequence : requests::Draw(seed, draw);
      if (inputs_.only.empty()) return whole;
      Sequence some;
      for (size_t index : inputs_.only) some.push_back(whole.at(index));
      return some;
    };
    campaign.stopped = [this] { return interrupted_; };
    campaign.on_finding = [this](const requests::Reproducer& finding) {
      if (options_.output.empty()) progress_.Say("found: " + finding.signature);
    };
    progress_.Expect(campaign.seeds);
    campaign.on_sequence = [this](const requests::Tally&) { progress_.Ended(false, env_.Now()); };
    return campaign;
  }

  Value ValueOf(const requests::Tally& tally) const {
    const auto command = [this](const requests::Reproducer& finding) { return CommandOf(options_, inputs_, finding); };
    return ToValue(tally, comparison_, command);
  }

  void Print(const requests::Tally& tally) const {
    if (options_.output == "json") {
      std::puts(api::ToPrettyJson(ValueOf(tally)).c_str());
    } else if (tally.broken.empty() || tally.sequences > 0) {
      std::fputs(ShowSummary(tally, comparison_).c_str(), stdout);
    }
  }

  void TellWhatIsLeft(size_t side, const std::string& why) const {
    if (why.empty()) return;
    Complain("conform compare",
             "namespace " + namespaces_[side] + " may be left on " + servers_->Name(side) + ": " + why +
                 "; `kubectl delete namespace -l " + std::string(requests::kComparisonLabel) + "` removes it",
             kEnvironment);
  }

  const CompareOptions& options_;
  reports::RunRecord run_;
  CompareInputs inputs_;
  runtime::posix::PosixEnv env_;
  Progress progress_;
  Both<std::string> namespaces_;
  std::unique_ptr<ApiServers> servers_;
  Comparison comparison_;
  bool interrupted_ = false;
};

int ShowComparison(const CompareOptions& options) {
  runtime::posix::PosixEnv env({.name = "compare"});
  const Result<CompareInputs> inputs = ReadCompareInputs(env.disk(), options, env.Wall());
  if (!inputs.ok()) return Complain("conform compare", inputs.status().message(), kUsage);
  const auto server = [&](size_t side) {
    return options.kubeconfigs[side] + (options.contexts[side].empty() ? "" : " (" + options.contexts[side] + ")");
  };
  const std::string action = "compare " + server(0) + " with " + server(1);
  if (options.fields) {
    std::vector<std::string> objects;
    for (const Value& each : inputs->objects)
      objects.push_back(each["kind"].str() + "/" + each["metadata"]["name"].str());
    return PrintDryRun(action + (options.field.empty() ? " field by field" : " in " + options.field) +
                           (options.phases.empty() ? "" : ", in the phases " + Join(options.phases, ", ")),
                       objects);
  }
  const std::string requests =
      options.requests.empty() ? std::to_string(options.steps) + " random requests for " +
                                     SeedsText(options.seed, options.only.empty() ? options.seeds : 1)
                               : "the " + std::to_string(inputs->sequence.size()) + " requests of " + options.requests;
  return PrintDryRun(action, {requests + (options.only.empty() ? "" : ", of which only " + Join(options.only, ", "))});
}

}  // namespace

int RunCompare(int argc, char** argv) {
  Result<CompareOptions> options = ParseCompareOptions(argc, argv);
  if (!options.ok()) return Complain("conform compare", options.status().message(), kUsage);
  if (options->dry_run) return ShowComparison(*options);
  reports::RunRecord run = BeginRun(CommandWords("conform compare", argc, argv));
  const auto clusters = StartReleases(*options);
  if (!clusters.ok()) return Complain("conform compare", clusters.status().message(), kEnvironment);
  return CompareRun(*options, std::move(run)).Run();
}

}  // namespace kp::cli
