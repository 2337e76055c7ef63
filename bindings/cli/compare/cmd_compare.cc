// kubeproof compare: the same requests to two API servers, and what they answer differently.
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <utility>

#include "bindings/cli/commands.h"
#include "bindings/cli/compare/options.h"
#include "bindings/cli/compare/releases.h"
#include "bindings/cli/component.h"
#include "conformance/engine/progress.h"
#include "properties/compare/api_servers.h"
#include "properties/compare/field_report.h"
#include "properties/compare/find_kinds.h"
#include "properties/compare/side_by_side.h"
#include "properties/requests/draw.h"
#include "reference/api/codecs/json.h"

namespace kp::cli {
namespace {

using requests::Both;
using requests::Sequence;
using requests::Subject;

class CompareRun {
 public:
  explicit CompareRun(const CompareOptions& options)
      : options_(options),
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
          env_.Stop(kAborted);
        },
        {SIGTERM, SIGINT, SIGHUP});
    Result<CompareInputs> inputs = ReadCompareInputs(env_.disk(), options_);
    if (!inputs.ok()) return Complain("compare", inputs.status().message(), kUsage);
    inputs_ = *std::move(inputs);
    if (Status status = Connect(); !status.ok()) return Complain("compare", status.message(), kEnvironment);
    return options_.fields ? CompareFields() : CompareSequences();
  }

 private:
  int CompareFields() {
    requests::SweepOptions sweep{.objects = inputs_.objects, .namespaces = namespaces_};
    if (!options_.phases.empty()) sweep.phases = {options_.phases.begin(), options_.phases.end()};
    if (!options_.field.empty()) sweep.field = options_.field;
    sweep.store_cluster_scoped = options_.allow_disruptive;
    sweep.stopped = [this] { return interrupted_; };
    progress_.Expect("objects", 2 * static_cast<int>(sweep.objects.size()), 1);
    sweep.on_progress = [this, before = env_.Now()]() mutable {
      const Time now = env_.Now();
      progress_.Ended("objects", now - std::exchange(before, now), false, now);
    };
    FieldReport report{.servers = {servers_->Name(0), servers_->Name(1)}, .versions = VersionsOf(*servers_)};
    report.sweep = requests::SweepFields(*servers_, sweep);
    progress_.Finish();
    report.command_of = [this](const requests::Trial& trial) { return CommandOf(options_, trial); };
    for (requests::DifferenceGroup& group : report.sweep.agreement.groups()) {
      const std::string reason = inputs_.known.ReasonOf(group.signature);
      if (reason.empty()) {
        report.differences.push_back(std::move(group));
      } else {
        report.known[reason] += group.examples.size();
      }
    }
    return Conclude(report);
  }

  int Conclude(const FieldReport& report) const {
    const requests::AgreementFigures& figures = report.sweep.agreement.figures();
    const bool compared = figures.requests > 0 || figures.controllers.total > 0;
    if (options_.output == "json") {
      std::puts(api::ToPrettyJson(ToValue(report)).c_str());
    } else if (compared || report.sweep.broken.empty()) {
      std::fputs(ShowFieldReport(report).c_str(), stdout);
    }
    for (const std::string& left : report.sweep.left) Complain("compare", left, kEnvironment);
    if (interrupted_) return kAborted;
    if (!report.sweep.broken.empty()) return Complain("compare", report.sweep.broken, kEnvironment);
    if (!compared) return Complain("compare", "nothing could be compared", kEnvironment);
    return report.differences.empty() ? kPass : kFailures;
  }

  int CompareSequences() {
    const Result<Both<Subject>> subjects = FindKinds(*servers_, {options_.kind, inputs_.manifest, namespaces_});
    if (interrupted_) return kAborted;
    if (!subjects.ok()) return Complain("compare", subjects.status().message(), kEnvironment);
    comparison_ = {{servers_->Name(0), servers_->Name(1)}, VersionsOf(*servers_), *subjects};
    requests::Player player(*servers_, *subjects, inputs_.known);
    requests::Tally tally;
    if (Status begun = player.Begin(); begun.ok()) {
      tally = requests::Compare(player, Campaign(player.collected()));
    } else {
      tally.broken = begun.message();
    }
    progress_.Finish();
    const Both<std::string> left = player.End();
    Print(tally);
    for (size_t side : {0, 1}) TellWhatIsLeft(side, left[side]);
    if (interrupted_) return kAborted;
    if (!tally.broken.empty()) return Complain("compare", tally.broken, kEnvironment);
    return tally.findings.empty() ? kPass : kFailures;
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

  requests::CampaignOptions Campaign(bool collected) {
    requests::CampaignOptions campaign;
    const bool given = !options_.requests.empty();
    campaign.seed = static_cast<uint64_t>(options_.seed);
    campaign.seeds = inputs_.only.empty() && !given ? options_.seeds : 1;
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
    campaign.on_finding = [this](const requests::Finding& finding) {
      // Differences of wording wait until all others have been shown.
      if (!options_.output.empty() || DiffersInWordingOnly(finding.exchange.differences)) return;
      progress_.Finish();
      PrintFinding(finding);
    };
    progress_.Expect("sequences", campaign.seeds, 1);
    campaign.on_sequence = [this, before = env_.Now()](const requests::Tally&) mutable {
      const Time now = env_.Now();
      progress_.Ended("sequences", now - std::exchange(before, now), false, now);
    };
    return campaign;
  }

  void PrintFinding(const requests::Finding& finding) const {
    std::printf("%s  again: %s\n\n", ShowFinding(finding, comparison_).c_str(),
                CommandOf(options_, inputs_, finding).c_str());
    std::fflush(stdout);
  }

  void Print(const requests::Tally& tally) const {
    if (options_.output == "json") {
      const auto command = [this](const requests::Finding& finding) { return CommandOf(options_, inputs_, finding); };
      std::puts(api::ToPrettyJson(ToValue(tally, comparison_, command)).c_str());
    } else if (tally.broken.empty() || tally.sequences > 0) {
      for (const requests::Finding& finding : tally.findings) {
        if (DiffersInWordingOnly(finding.exchange.differences)) PrintFinding(finding);
      }
      std::fputs(ShowSummary(tally, comparison_).c_str(), stdout);
    }
  }

  void TellWhatIsLeft(size_t side, const std::string& why) const {
    if (why.empty()) return;
    Complain("compare",
             "namespace " + namespaces_[side] + " may be left on " + servers_->Name(side) + ": " + why +
                 "; `kubectl delete namespace -l " + std::string(requests::kComparisonLabel) + "` removes it",
             kEnvironment);
  }

  const CompareOptions& options_;
  CompareInputs inputs_;
  runtime::posix::PosixEnv env_;
  Progress progress_;
  Both<std::string> namespaces_;
  std::unique_ptr<ApiServers> servers_;
  Comparison comparison_;
  bool interrupted_ = false;
};

}  // namespace

int RunCompare(int argc, char** argv) {
  Result<CompareOptions> options = ParseCompareOptions(argc, argv);
  if (!options.ok()) return Complain("compare", options.status().message(), kUsage);
  const auto clusters = StartReleases(*options);
  if (!clusters.ok()) return Complain("compare", clusters.status().message(), kEnvironment);
  return CompareRun(*options).Run();
}

}  // namespace kp::cli
