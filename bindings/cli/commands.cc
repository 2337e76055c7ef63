#include "bindings/cli/commands.h"

#include <algorithm>
#include <span>

#include "reference/base/strings.h"

namespace kp::cli {

int RunAgent(int argc, char** argv);
int RunApiserver(int argc, char** argv);
int RunAudit(int argc, char** argv);
int RunCel(int argc, char** argv);
int RunBehaviours(int argc, char** argv);
int RunChaos(int argc, char** argv);
int RunCheck(int argc, char** argv);
int RunChild(int argc, char** argv);
int RunCompare(int argc, char** argv);
int RunCompletion(int argc, char** argv);
int RunBgpSpeaker(int argc, char** argv);
int RunLoadBalancer(int argc, char** argv);
int RunConform(int argc, char** argv);
int RunCloudControllerManager(int argc, char** argv);
int RunControllerManager(int argc, char** argv);
int RunCsiDriver(int argc, char** argv);
int RunDeviceDriver(int argc, char** argv);
int RunDns(int argc, char** argv);
int RunIngress(int argc, char** argv);
int RunDoctor(int argc, char** argv);
int RunEnclosure(int argc, char** argv);
int RunEnvtest(int argc, char** argv);
int RunExplain(int argc, char** argv);
int RunFederation(int argc, char** argv);
int RunGuard(int argc, char** argv);
int RunHelp(int argc, char** argv);
int RunHunt(int argc, char** argv);
int RunImage(int argc, char** argv);
int RunKubelet(int argc, char** argv);
int RunNodes(int argc, char** argv);
int RunPages(int argc, char** argv);
int RunProxy(int argc, char** argv);
int RunPython(int argc, char** argv);
int RunPythonCore(int argc, char** argv);
int RunRelay(int argc, char** argv);
int RunReplay(int argc, char** argv);
int RunReportCompare(int argc, char** argv);
int RunRun(int argc, char** argv);
int RunScenario(int argc, char** argv);
int RunScheduler(int argc, char** argv);
int RunServe(int argc, char** argv);
int RunShard(int argc, char** argv);
int RunStateMetrics(int argc, char** argv);
int RunStockNode(int argc, char** argv);
int RunStore(int argc, char** argv);
int RunTorture(int argc, char** argv);
int RunUp(int argc, char** argv);
int RunUpgrade(int argc, char** argv);
int RunVersion(int argc, char** argv);

namespace {

std::vector<Command>& CommandsOfProgram() {
  static std::vector<Command> commands = {
      {"conform", RunConform},
      {"conform list", RunBehaviours},
      {"history check", RunCheck},
      {"tool cel", RunCel},
      {"conform compare", RunCompare},
      {"history record", RunRun},
      {"chaos", RunChaos},
      {"upgrade", RunUpgrade},
      {"chaos agent", RunAgent},
      {"report serve", RunServe},
      {"report replay", RunReplay},
      {"report pages", RunPages},
      {"report compare", RunReportCompare},
      {"audit", RunAudit},
      {"hunt", RunHunt},
      {"tool explain", RunExplain},
      {"python", RunPython},
      {"up", RunUp},
      {"envtest", RunEnvtest},
      {"tool scenario", RunScenario},
      {"image", RunImage},
      {"doctor", RunDoctor},
      {"tool component apiserver", RunApiserver},
      {"tool component controller-manager", RunControllerManager},
      {"tool component cloud-controller-manager", RunCloudControllerManager},
      {"tool component scheduler", RunScheduler},
      {"tool component kubelet", RunKubelet},
      {"tool component nodes", RunNodes},
      {"tool component proxy", RunProxy},
      {"tool component dns", RunDns},
      {"tool component state-metrics", RunStateMetrics},
      {"tool component federation", RunFederation},
      {"tool component ingress", RunIngress},
      {"tool component load-balancer", RunLoadBalancer},
      {"tool component bgp-speaker", RunBgpSpeaker},
      {"tool component csi-driver", RunCsiDriver},
      {"tool component device-driver", RunDeviceDriver},
      {"tool component store", RunStore},
      {"hunt store --soak", RunTorture},
      {"guard", RunGuard},
      {"shard", RunShard},
      {"child", RunChild},
      {"enclosure", RunEnclosure},
      {"relay", RunRelay},
      {"stock-node", RunStockNode},
      {"completion", RunCompletion},
      {"python-core", RunPythonCore},
      {"help", RunHelp},
      {"version", RunVersion},
      {"tool completion", RunCompletion},
      {"tool version", RunVersion},
  };
  return commands;
}

}  // namespace

const std::vector<Command>& Commands() { return CommandsOfProgram(); }

void AddCommands(const std::vector<Command>& commands) { CommandsOfProgram().append_range(commands); }

const Command* FindProgram(int argc, char** argv) {
  const Command* longest = nullptr;
  for (const Command& command : Commands()) {
    const bool matches = std::ranges::starts_with(std::span(argv, argv + argc), Split(command.name, ' '));
    if (matches && (longest == nullptr || command.name.size() > longest->name.size())) longest = &command;
  }
  return longest;
}

int RunProgram(const Command& command, int argc, char** argv) {
  const auto skipped = static_cast<int>(std::ranges::count(command.name, ' '));
  return command.run(argc - skipped, argv + skipped);
}

}  // namespace kp::cli
