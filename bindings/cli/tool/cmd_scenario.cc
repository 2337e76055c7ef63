// kubeproof tool scenario: reproduces a common problem on a throwaway cluster, diagnoses and fixes it.
#include <unistd.h>

#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/rootless.h"
#include "fixtures/backends/cluster/bundled_images.h"
#include "fixtures/backends/start_cluster.h"
#include "fixtures/scenarios/scenario.h"
#include "reference/base/strings.h"
#include "reference/containers/host_features.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

int List() {
  for (const auto& [name, scenario] : fixtures::Scenarios()) {
    const std::string note = scenario.missing.empty() ? "" : " (not available: " + scenario.missing + ")";
    std::printf("%-16s %s%s\n", name.c_str(), scenario.about.c_str(), note.c_str());
  }
  return kNothingToJudge;
}

bool UsesBusybox(const fixtures::Scenario& scenario) {
  for (const auto& [name, steps] : scenario.parts) {
    for (const fixtures::ScenarioStep& step : steps) {
      if ((step.apply + step.run).find("busybox") != std::string::npos) return true;
    }
  }
  return false;
}

// What can be played of what was asked for.
Status Choose(const std::vector<std::string>& names, bool real_containers,
              std::vector<const fixtures::Scenario*>& chosen) {
  for (const std::string& name : names) {
    auto scenario = fixtures::Scenarios().find(name);
    if (scenario == fixtures::Scenarios().end())
      return {Code::kInvalidArgument, "unknown scenario " + Quote(name) + "; --list prints all of them"};
    if (!scenario->second.missing.empty()) return {Code::kUnimplemented, name + ": " + scenario->second.missing};
    if (scenario->second.needs_real_containers && !real_containers)
      return {Code::kUnimplemented, name + " needs real containers; `kubeproof doctor` shows what is missing"};
    if (real_containers && UsesBusybox(scenario->second) && !fixtures::HasBundledBusybox())
      return {Code::kUnimplemented, name + " needs a static /bin/busybox; install the package busybox-static"};
    chosen.push_back(&scenario->second);
  }
  return Status::Ok();
}

reports::TestResult ResultOf(const fixtures::Scenario& scenario, const Status& played) {
  reports::TestResult result{
      .id = "scenario/" + scenario.name, .backend = "process", .recipe = "kubeproof tool scenario " + scenario.name};
  reports::Claim claim("the problem shows its symptom, and the fix removes it");
  if (!played.ok()) claim.Refute(played.message());
  reports::Settle(result, claim.Needs("parts were played", {.count = std::ssize(scenario.parts)}));
  return result;
}

int PlayAll(const std::vector<std::string>& names, reports::RunRecord run, const std::string& out) {
  fixtures::ProcessClusterOptions options;
  options.nodes = 2;
  options.traced = !containers::CanRunContainers().ok();
  options.real_containers = !options.traced || containers::CanTraceContainers().ok();
  std::vector<const fixtures::Scenario*> chosen;
  if (Status status = Choose(names, options.real_containers, chosen); !status.ok())
    return Complain("tool scenario", status.message(), status.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
  const auto handle_signals = [&run](fixtures::Cluster& started) {
    runtime::posix::PosixEnv& env = dynamic_cast<fixtures::ProcessCluster&>(started).posix_env();
    env.HandleSignals([&run, &env](int) {
      run.aborted = "interrupted";
      env.Stop(0);
    });
  };
  auto cluster = fixtures::StartCluster<fixtures::ProcessCluster>(options, {.prepare = handle_signals});
  if (!cluster.ok() && run.aborted.empty()) return Complain("tool scenario", cluster.status().message(), kEnvironment);
  int recovered = 0;
  for (const fixtures::Scenario* scenario : chosen) {
    if (!run.aborted.empty()) break;
    const Status played = fixtures::Play(*scenario, **cluster);
    if (!run.aborted.empty()) break;
    if (played.code() == Code::kUnavailable) return Complain("tool scenario", played.message(), kEnvironment);
    run.results.push_back(ResultOf(*scenario, played));
    if (!played.ok()) break;
    ++recovered;
  }
  if (cluster.ok()) cluster->reset();
  run.backends = {"process"};
  run.claim = reports::Claim("each problem shows its symptom, and its fix removes it");
  run.claim.Needs("problems were reproduced and fixed",
                  {.count = recovered, .of = std::ssize(chosen), .one = "problem was reproduced and fixed"});
  return Conclude("tool scenario", std::move(run), {.directory = out, .otherwise = DefaultDirectory::kNone});
}

}  // namespace

int RunScenario(int argc, char** argv) {
  const reports::RunRecord run = BeginRun(CommandWords("tool scenario", argc, argv));
  bool list = false;
  std::string out;
  std::vector<std::string> names;
  while (argc > 1 && argv[1][0] != '-') {
    names.emplace_back(argv[1]);
    ++argv;
    --argc;
  }
  Flags flags("tool scenario");
  flags.Text("out", &out);
  flags.Boolean("list", &list);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain("tool scenario", status.message(), kUsage);
  if (list) {
    (void)flags.CheckMode({.name = "with --list", .uses = {"list"}});
    return List();
  }
  if (names.empty()) return Complain("tool scenario", "missing name of a scenario; --list prints them", kUsage);
  if (geteuid() != 0) {
    const auto ended = AsOwnRoot([&](const std::string&) { return PlayAll(names, run, out); });
    if (ended.ok()) return *ended;
  }
  return PlayAll(names, run, out);
}

}  // namespace kp::cli
