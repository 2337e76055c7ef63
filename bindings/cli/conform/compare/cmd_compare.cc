// kubeproof conform compare: the same requests to two API servers, and what they answer differently.
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <utility>

#include "bindings/cli/conform/compare/options.h"
#include "bindings/cli/conform/compare/releases.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "conformance/engine/progress.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/history_claim.h"

namespace kp::cli {
namespace {

constexpr std::string_view kCompare = "conform compare";

class ComparisonPrinter final : public conformance::ComparisonObserver {
 public:
  ComparisonPrinter(runtime::posix::PosixEnv& env, const CompareOptions& options,
                    const conformance::ComparisonOptions& comparison)
      : env_(env), options_(options), comparison_(comparison), progress_(isatty(STDERR_FILENO) != 0, env.Now()) {
    // The first signal ends the comparison in order; the next does not wait for servers.
    env.HandleSignals(
        [this](int) {
          if (!std::exchange(is_interrupted_, true)) return progress_.Say("stopping; removing the namespaces");
          env_.Stop();
        },
        {SIGTERM, SIGINT, SIGHUP});
  }

  bool IsStopped() override { return is_interrupted_; }
  void OnPlanned(int steps) override { progress_.Expect(steps); }
  void OnProgress() override { progress_.Ended(false, env_.Now()); }
  void OnDifference(const std::string& signature) override {
    if (options_.output.empty()) progress_.Say("found: " + signature);
  }
  void OnCompared(const std::string& summary, const api::Value& details) override {
    progress_.Finish();
    if (options_.output.empty()) std::fputs(summary.c_str(), stdout);
    if (options_.output == "json" && !details.is_null()) std::puts(api::ToPrettyJson(details).c_str());
    std::fflush(stdout);
  }
  void OnLeftOver(const std::string& message) override { Complain(kCompare, message, kEnvironment); }
  std::string DescribeRepetition(const requests::Reproducer& found) override {
    return CommandOf(options_, comparison_.sequences.only, found);
  }
  std::string DescribeRepetition(const requests::Trial& trial) override { return CommandOf(options_, trial); }

 private:
  runtime::posix::PosixEnv& env_;
  const CompareOptions& options_;
  const conformance::ComparisonOptions& comparison_;
  conformance::Progress progress_;
  bool is_interrupted_ = false;
};

int ShowComparison(const CompareOptions& options, const conformance::ComparisonOptions& comparison) {
  const std::string action = "compare " + comparison.servers[0].name + " with " + comparison.servers[1].name;
  if (options.fields) {
    std::vector<std::string> objects;
    for (const api::Value& each : comparison.fields.objects)
      objects.push_back(each["kind"].str() + "/" + each["metadata"]["name"].str());
    return PrintDryRun(action + (options.field.empty() ? " field by field" : " in " + options.field) +
                           (options.phases.empty() ? "" : ", in the phases " + Join(options.phases, ", ")),
                       objects);
  }
  const std::string requests =
      options.requests.empty()
          ? std::to_string(options.steps) + " random requests for " +
                SeedsText(options.seed, options.only.empty() ? options.seeds : 1)
          : "the " + std::to_string(comparison.sequences.sequence.size()) + " requests of " + options.requests;
  return PrintDryRun(action, {requests + (options.only.empty() ? "" : ", of which only " + Join(options.only, ", "))});
}

}  // namespace

int RunCompare(int argc, char** argv) {
  Result<CompareOptions> options = ParseCompareOptions(argc, argv);
  if (!options.ok()) return Complain(kCompare, options.status().message(), kUsage);
  reports::RunRecord run = BeginRun(CommandWords("conform compare", argc, argv));
  const auto clusters = StartReleases(*options);
  if (!clusters.ok()) return Complain(kCompare, clusters.status().message(), kEnvironment);
  runtime::posix::PosixEnv env(PosixOptionsOf({.name = "compare", .log_level = "error"}));
  const Result<conformance::ComparisonOptions> comparison = ReadComparisonOptions(env.disk(), *options, env.Wall());
  if (!comparison.ok()) return Complain(kCompare, comparison.status().message(), kUsage);
  if (options->dry_run) return ShowComparison(*options, *comparison);

  ComparisonPrinter printer(env, *options, *comparison);
  Result<conformance::ComparisonResult> result =
      conformance::CompareServers(env, *comparison, AcceptedFindings(), std::move(run), printer);
  const Status error = result.status();
  if (error.code() == Code::kInvalidArgument) return Complain(kCompare, "--field: " + error.message(), kUsage);
  if (!error.ok()) return Complain(kCompare, error.message(), kEnvironment);
  return Conclude(kCompare, std::move(result->run),
                  {.directory = options->out,
                   .own = {.fields = api::ToJson(api::Obj({{"comparison", result->details}}))},
                   .on_stderr = options->output == "json"});
}

}  // namespace kp::cli
