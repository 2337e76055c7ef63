#include "bindings/cli/commands.h"

namespace kp::cli {

int RunAgent(int argc, char** argv);
int RunApiserver(int argc, char** argv);
int RunBench(int argc, char** argv);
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
int RunExplore(int argc, char** argv);
int RunFederation(int argc, char** argv);
int RunGuard(int argc, char** argv);
int RunHelp(int argc, char** argv);
int RunHunt(int argc, char** argv);
int RunImage(int argc, char** argv);
int RunKubelet(int argc, char** argv);
int RunMutants(int argc, char** argv);
int RunNodes(int argc, char** argv);
int RunProperties(int argc, char** argv);
int RunProxy(int argc, char** argv);
int RunPython(int argc, char** argv);
int RunPythonCore(int argc, char** argv);
int RunRelay(int argc, char** argv);
int RunReplay(int argc, char** argv);
int RunReportCommand(int argc, char** argv);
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

const std::vector<Command>& Commands() {
  static const std::vector<Command> commands = {
      {"conform", RunConform},
      {"behaviours", RunBehaviours},
      {"mutants", RunMutants},
      {"check", RunCheck},
      {"cel", RunCel},
      {"compare", RunCompare},
      {"run", RunRun},
      {"chaos", RunChaos},
      {"upgrade", RunUpgrade},
      {"agent", RunAgent},
      {"serve", RunServe},
      {"replay", RunReplay},
      {"report", RunReportCommand},
      {"properties", RunProperties},
      {"hunt", RunHunt},
      {"explore", RunExplore},
      {"bench", RunBench},
      {"explain", RunExplain},
      {"python", RunPython},
      {"up", RunUp},
      {"envtest", RunEnvtest},
      {"scenario", RunScenario},
      {"image", RunImage},
      {"doctor", RunDoctor},
      {"apiserver", RunApiserver},
      {"controller-manager", RunControllerManager},
      {"cloud-controller-manager", RunCloudControllerManager},
      {"scheduler", RunScheduler},
      {"kubelet", RunKubelet},
      {"nodes", RunNodes},
      {"proxy", RunProxy},
      {"dns", RunDns},
      {"state-metrics", RunStateMetrics},
      {"federation", RunFederation},
      {"ingress", RunIngress},
      {"load-balancer", RunLoadBalancer},
      {"bgp-speaker", RunBgpSpeaker},
      {"csi-driver", RunCsiDriver},
      {"device-driver", RunDeviceDriver},
      {"store", RunStore},
      {"torture", RunTorture},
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
  };
  return commands;
}

}  // namespace kp::cli
