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
int RunRun(int argc, char** argv);
int RunScenario(int argc, char** argv);
int RunScheduler(int argc, char** argv);
int RunServe(int argc, char** argv);
int RunStateMetrics(int argc, char** argv);
int RunStockNode(int argc, char** argv);
int RunStore(int argc, char** argv);
int RunTorture(int argc, char** argv);
int RunUp(int argc, char** argv);
int RunUpgrade(int argc, char** argv);
int RunVersion(int argc, char** argv);

const std::vector<Command>& Commands() {
  static const std::vector<Command> commands = {
      {"conform", "check a cluster against the catalogue of documented behaviours", RunConform},
      {"behaviours", "list the behaviours with their tests and latest results", RunBehaviours},
      {"mutants", "enable each deliberate bug and show which tests detect it", RunMutants},
      {"check", "check a recorded history: is it linearizable, and if not, why", RunCheck},
      {"cel", "evaluate an expression of a rule, and show its value, type and cost", RunCel},
      {"compare", "send the same requests to two API servers and show different answers", RunCompare},
      {"run", "inject faults into a cluster under load and check what its clients saw", RunRun},
      {"chaos", "run experiments: what must hold while a cluster is being broken", RunChaos},
      {"upgrade", "upgrade a cluster step by step, or watch an upgrade, and show what breaks", RunUpgrade},
      {"agent", "carry out faults on this node for experiments", RunAgent},
      {"serve", "show the reports of earlier runs in a web browser", RunServe},
      {"properties", "check invariants of the core components on random schedules", RunProperties},
      {"hunt", "search for bugs in a store, the bundled one or a stock etcd", RunHunt},
      {"explore", "explore every state of a small Raft cluster", RunExplore},
      {"bench", "measure the project against its own targets", RunBench},
      {"explain", "explain where the scheduler places a pod, and who may connect to whom", RunExplain},
      {"python", "run Python with the kubeproof package: `python -m pytest ...`", RunPython},
      {"up", "start a cluster of local processes, until Ctrl-C", RunUp},
      {"envtest", "print a folder with the programs that operators' test suites start", RunEnvtest},
      {"scenario", "reproduce, diagnose and fix a common problem on a throwaway cluster", RunScenario},
      {"image", "pull, import, build, list and remove container images", RunImage},
      {"doctor", "show which features this host has: real containers, limits, networks", RunDoctor},
      {"apiserver", "serve the Kubernetes API over an etcd v3 store", RunApiserver},
      {"controller-manager", "run the controllers", RunControllerManager},
      {"cloud-controller-manager", "run the controllers of a cloud", RunCloudControllerManager},
      {"scheduler", "run the scheduler", RunScheduler},
      {"kubelet", "run a node", RunKubelet},
      {"nodes", "simulate any number of nodes for any cluster", RunNodes},
      {"proxy", "maintain a node's rules for Services", RunProxy},
      {"dns", "resolve the DNS names of a cluster", RunDns},
      {"state-metrics", "serve the state of nodes, pods and Deployments to Prometheus", RunStateMetrics},
      {"federation", "place manifests on several clusters, and gather their status", RunFederation},
      {"ingress", "run an Ingress controller", RunIngress},
      {"load-balancer", "serve the addresses of Services of type LoadBalancer", RunLoadBalancer},
      {"bgp-speaker", "announce the external addresses of Services to routers", RunBgpSpeaker},
      {"csi-driver", "serve a folder of this machine as a storage driver, to test with", RunCsiDriver},
      {"device-driver", "prepare devices that pods claim, to test with", RunDeviceDriver},
      {"store", "run a member of the etcd v3 store", RunStore},
      {"torture", "kill, pause and power-cut members of the store under load", RunTorture},
      {"guard", "(internal) clean up after a process that ends", RunGuard},
      {"child", "(internal) run a program that exits with its parent", RunChild},
      {"enclosure", "(internal) own the networks and disks of members under fault injection", RunEnclosure},
      {"relay", "(internal) carry the connections into and out of a cluster's API servers", RunRelay},
      {"stock-node", "(internal) own the namespaces of a node with a stock kubelet", RunStockNode},
      {"completion", "print a script that completes command lines in bash, zsh or fish", RunCompletion},
      {"python-core", "(internal) hold the clusters of the Python package", RunPythonCore},
      {"version", "print the version", RunVersion},
  };
  return commands;
}

}  // namespace kp::cli
