// kubeproof conform: parses the command line, calls the engine, and prints what it reports.
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "bindings/cli/conform/conform_options.h"
#include "bindings/cli/conform/determinism.h"
#include "bindings/cli/conform/run_summary.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/rootless.h"
#include "conformance/engine/clean_up.h"
#include "conformance/engine/cluster_role.h"
#include "conformance/engine/conform_run.h"
#include "conformance/engine/progress.h"
#include "conformance/engine/watchdog.h"
#include "fixtures/backends/cluster/waiting.h"
#include "reference/containers/host_features.h"
#include "reference/runtime/posix/heap.h"
#include "reports/literal_text.h"
#include "reports/runs/own_directory.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

using conformance::Entry;

// The time that the command may take beyond --timeout, to write its report and to clean up.
constexpr Duration kBeyondTimeout = 12s;

int ReportError(const Status& error) {
  return Complain("conform", error.message(), error.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
}

// Shows the progress of a run, and enforces --timeout. If the watchdog has to end the process, it prints the verdict
// of the latest checkpoint.
class ConformTerminal : public conformance::ConformObserver {
 public:
  explicit ConformTerminal(Duration timeout) : watchdog_({timeout, kBeyondTimeout, {kEnvironment}}) {}

  void OnMessage(const std::string& text) override { progress_.Say(text); }
  void OnWarning(const std::string& text) override { progress_.Say("kubeproof conform: warning: " + text); }
  void OnTestsQueued(int64_t count) override { progress_.Expect(count); }
  void OnTestEnded(bool failed, Duration since_start) override { progress_.Ended(failed, Time(since_start)); }
  std::string ReasonToStop() override { return watchdog_.HasExpired() ? watchdog_.Reason() : ""; }

  void OnCheckpoint(const conformance::ConformResult& so_far) override {
    conformance::ConformResult cut_off = so_far;
    if (cut_off.run.aborted == reports::kStillRunning) cut_off.run.aborted = watchdog_.Reason();
    SetLastWords(cut_off);
  }
  void OnTestsEnded() override {
    progress_.Finish();
    pause_.emplace();
  }
  void OnJudged(const conformance::ConformResult& result) override {
    PrintSummary(result);
    SetLastWords(result);
    if (result.leaves_objects) pause_.reset();  // The clean-up may hang.
  }

  // Writes the final report, and returns the exit code.
  int Finish(Result<conformance::ConformResult> result) {
    if (!pause_) pause_.emplace();
    const int code = result.ok() ? PrintVerdict(*std::move(result)) : ReportError(result.status());
    watchdog_.SetLastWords({.exit_code = code});
    pause_.reset();
    return code;
  }

 private:
  static int PrintVerdict(conformance::ConformResult result) {
    const auto duration = std::chrono::duration_cast<std::chrono::milliseconds>(result.run.duration);
    std::printf("the run took %s\n", FormatDuration(duration).c_str());
    return Conclude("conform", std::move(result.run), {.directory = result.directory, .own = result.own});
  }

  void SetLastWords(const conformance::ConformResult& result) {
    const reports::Verdict verdict = reports::VerdictOf(result.run);
    watchdog_.SetLastWords(
        {verdict.exit_code(),
         result.leaves_objects ? "objects of the run may be left; the --clean-up command above removes them\n" : "",
         "report: " + reports::Printable(result.directory) + "/report.html\n" + reports::VerdictLine(verdict) + "\n"});
  }

  conformance::Watchdog watchdog_;
  std::optional<conformance::Watchdog::Pause> pause_;
  conformance::Progress progress_{isatty(STDERR_FILENO) != 0, Time()};
};

int RemoveRuns(const ConformCommand& command) {
  const conformance::Watchdog watchdog({command.timeout, {}, {kEnvironment, "objects of tests may be left\n"}});
  const fixtures::Waiting waiting("the clean-up");
  const auto removed =
      conformance::RemoveRun(command.shape, command.clean_up == conformance::kAllRuns ? "" : command.clean_up);
  if (!removed.ok()) return Complain("conform", removed.status().message(), kEnvironment);
  std::puts(removed->c_str());
  return kNothingToJudge;
}

void PrintList(const std::vector<const Entry*>& entries) {
  for (const Entry* entry : entries) {
    std::printf("%-6s %s\n", std::string(conformance::LevelName(entry->level)).c_str(), entry->id.c_str());
  }
}

api::Value PlanValue(const conformance::Plan& plan, const std::string& experiment) {
  std::vector<api::Value> items;
  std::vector<api::Value> tests;
  std::vector<api::Value> left_out;
  for (size_t index = 0; index < plan.size(); ++index) {
    const reports::TestResult test = conformance::ResultOf(plan.At(index).job);
    const std::string seed = std::to_string(test.seed);
    items.emplace_back(test.id + " (" + test.backend + ", seed " + seed + ")");
    const api::Value entry =
        api::Obj({{"id", test.id}, {"test", test.test}, {"backend", test.backend}, {"seed", seed}});
    tests.push_back(experiment.empty() ? entry : entry.With("experiment", experiment));
  }
  for (const reports::TestResult& result : plan.settled) {
    left_out.push_back(api::Obj({{"id", result.id},
                                 {"backend", result.backend},
                                 {"outcome", std::string(reports::OutcomeName(result.outcome))},
                                 {"message", result.message}}));
  }
  return api::Obj({{"action", "run these tests"},
                   {"items", api::Value::Array(std::move(items))},
                   {"tests", api::Value::Array(std::move(tests))},
                   {"left_out", api::Value::Array(std::move(left_out))}});
}

void PrintDryRun(const conformance::Plan& plan) {
  for (size_t index = 0; index < plan.size(); ++index) {
    const conformance::PlannedJob planned = plan.At(index);
    std::printf("would run       %-8s seed %-4llu %s\n", planned.job.backend.c_str(),
                static_cast<unsigned long long>(planned.job.seed), planned.job.behaviour.name().c_str());
  }
  for (const reports::TestResult& result : plan.settled) {
    std::printf("%-15s %-8s           %s: %s\n", std::string(reports::OutcomeName(result.outcome)).c_str(),
                result.backend.c_str(), result.id.c_str(), result.message.c_str());
  }
  std::printf("dry run: %zu tests would run; nothing was checked\n", plan.size());
}

int DescribeSelection(const ConformCommand& command) {
  ConformTerminal terminal({});
  conformance::ConformOptions options = command;
  if (command.print_rbac) options.tests.clear();
  const Result<conformance::SelectedTests> tests = conformance::SelectTests(options, terminal);
  if (!tests.ok()) return ReportError(tests.status());
  if (command.list) {
    PrintList(tests->entries);
    return kNothingToJudge;
  }
  const Result<std::string> role = conformance::ClusterRoleFor(tests->entries, command.shape);
  if (!role.ok()) return Complain("conform", "--print-rbac: " + role.status().message(), kEnvironment);
  std::fputs(role->c_str(), stdout);
  return kNothingToJudge;
}

int RunEngine(const ConformCommand& command) {
  // These two modes use only the simulator, which a timer can always stop.
  const bool compares_transcripts = !command.dry_run && (command.transcripts || command.check_determinism);
  // It outlives the run, because stopping the clusters also takes time.
  ConformTerminal terminal(compares_transcripts ? Duration(0) : command.timeout);
  conformance::ConformRun run(command, AcceptedFindings(), terminal);
  if (!command.dry_run && !compares_transcripts) return terminal.Finish(run.Run());
  const Result<conformance::Plan> plan = run.DryRun();
  if (!plan.ok()) return ReportError(plan.status());
  if (compares_transcripts)
    return command.transcripts ? PrintTranscripts(*plan, command) : CheckDeterminism(*plan, command);
  if (IsJsonWanted()) {
    AddToPlanIfJsonIsWanted(PlanValue(*plan, command.shape.experiment));
  } else {
    PrintDryRun(*plan);
  }
  return kNothingToJudge;
}

// Where namespaces are impossible, containers run without them. `root` says why this process is not root.
int RunWithContainers(ConformCommand command, const Status& root) {
  const Status able = root.ok() ? containers::CanRunContainers() : root;
  command.shape.traced = !able.ok() && containers::CanTraceContainers().ok();
  if (able.ok() || command.shape.traced) return RunEngine(command);
  return Complain("conform", "--real-containers: " + able.message(), kEnvironment);
}

}  // namespace

int RunConformCommand(Result<ConformCommand> command) {
  if (!command.ok()) return Complain("conform", command.status().message(), kUsage);
  // Workers fork and restore this heap. That takes less time if it is in huge pages.
  if (std::ranges::contains(command->backends, fixtures::Backend::kSim) || command->print_rbac)
    runtime::posix::GrowHeapInLargeSteps();
  if (command->list || command->print_rbac) return DescribeSelection(*command);
  if (!command->clean_up.empty()) return RemoveRuns(*command);
  if (!command->shape.real_containers) return RunEngine(*command);
  if (geteuid() == 0) return RunWithContainers(*command, Status::Ok());
  if (command->stock.given()) return Complain("conform", "with --kubernetes, real containers need root", kEnvironment);
  const Result<int> code = AsOwnRoot([&](const std::string&) { return RunWithContainers(*command, Status::Ok()); });
  return code.ok() ? *code : RunWithContainers(*command, code.status());
}

int RunConform(int argc, char** argv) { return RunConformCommand(ParseConformCommand(argc, argv)); }

}  // namespace kp::cli
