// The faults of an arena.
#include <algorithm>
#include <utility>

#include "chaos/hunt/kubernetes/arena.h"
#include "fixtures/backends/processes/process_cluster.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::hunt {
namespace {

constexpr Duration kPollingQuiet = 200ms;
// Controllers start one after the other, and a kubelet probes its containers again.
constexpr Duration kQuietAfterStart = 3s;
// A controller manager starts a few informers up to ten seconds before the others. One that insists on a fresh list
// never starts the others while its server is stale.
constexpr int kEarlyReads = 10;
constexpr Duration kLongestStaleStart = 20s;
constexpr Duration kStaleTime = 5s;
constexpr char kLeaderLeases[] = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-";

}  // namespace

void Arena::AwaitUntil(const std::string& what, const std::function<bool()>& holds) {
  const Time deadline = cluster_->env().Now() + fixtures::kStockStartTimeout;
  while (!IsBroken() && !containers::IsInterrupted() && !holds()) {
    if (cluster_->env().Now() > deadline) trouble_ = "timed out waiting until " + what;
    Settle(kPollingQuiet);
  }
}

void Arena::SilenceNode(const std::string& ns) {
  if (options_.real_containers) return;
  observations_.at(ns).node_is_silent = true;
  kubelets_->Silence(ns);
}

void Arena::AwaitSilentNodes() {
  AwaitUntil("the silent nodes are reported as unreachable", [this] {
    return ordered_crash_ == Crash::kDone || std::ranges::all_of(observations_, [](const auto& entry) {
             const Observation& seen = entry.second;
             return !seen.node_is_silent || seen.node_is_unreachable || !seen.nodes.contains(entry.first);
           });
  });
}

void Arena::BeginFault(const Conditions& conditions) {
  fault_ = conditions;
  if (fault_.Restarts()) return;
  if (fault_.NeedsSpare()) StartSpare();
  if (fault_.fault == "stale-server") fault_.resource.clear();
  if (fault_.Crashes()) {
    ordered_crash_ = Crash::kArmed;
    return;
  }
  const std::string revision = calls_->Ask({"GET", "/api/v1/nodes?limit=1"}).body["metadata"]["resourceVersion"].str();
  const fixtures::FaultKind kind =
      FindFault(fault_.fault == "stale-server" ? "stale-reads" : fault_.fault, fixtures::Scope::kApi)->kind;
  // If every write failed, the exponential backoff of a controller would outlast the hunt's patience.
  const bool fails_writes = kind == fixtures::FaultKind::kConflict || kind == fixtures::FaultKind::kLostAnswer;
  for (auto& [ns, seen] : observations_) seen.scheduler_met_errors |= fails_writes && fault_.component == "scheduler";
  api_fault_ = chaos::BeginClientFault(
      cluster_->env(), *broken_,
      {.kind = kind, .process = fault_.component, .probability = fails_writes ? 0.5 : 0, .resource = fault_.resource},
      revision);
}

// The component has not seen the step yet, so the cache stands still at a moment at which there is work to do.
void Arena::DeepenFault() {
  if (fault_.fault != "stale-server") return;
  spares_->CutStore();
  chaos::EndClientFault(std::move(api_fault_));
  Settle(fault_.pause);
}

bool Arena::EndFault() {
  if (fault_.Restarts()) {
    fault_.component == "kubelet" ? RestartKubelet() : RestartControlPlane();
    return true;
  }
  if (fault_.fault == "stale-server") return RestartOnStaleServer();
  if (!fault_.Crashes()) return chaos::EndClientFault(std::move(api_fault_));
  if (std::exchange(ordered_crash_, Crash::kNone) != Crash::kDone) return false;
  if (fault_.fault == "failover") {
    AwaitUntil("the standby " + fault_.component + " leads", [this] {
      const std::string leader = LeaderOf(fault_.component);
      return !leader.empty() && leader != old_leader_;
    });
  } else {
    StartLeaders({fault_.component});
  }
  AwaitControllers();
  return true;
}

std::string Arena::LeaderOf(const std::string& component) {
  return calls_->Ask({"GET", kLeaderLeases + component}).body["spec"]["holderIdentity"].str();
}

void Arena::StartSpare() {
  Retire();
  AwaitUntil("the " + fault_.component + " leads", [this] { return !LeaderOf(fault_.component).empty(); });
  old_leader_ = LeaderOf(fault_.component);
  const std::string component = fault_.Crashes() ? fault_.component : "apiserver";
  const Status started = spares_->Start(component);
  if (!started.ok()) trouble_ = "a second " + component + " could not be started: " + started.message();
  if (!fault_.Crashes()) AwaitUntil("the second API server is ready", [this] { return spares_->IsApiserverReady(); });
  Settle(kQuietAfterStart);
}

// The component goes back in time. When the stale server ends, its watches resume on the other one.
bool Arena::RestartOnStaleServer() {
  Kill(fault_.component + "-0");
  routing_->process = fault_.component + "-0";
  StartLeaders({fault_.component});
  AwaitUntil("the " + fault_.component + " reads from the stale server", [this] { return routing_->reads > 0; });
  cluster_->Pump([this] { return routing_->reads > kEarlyReads; }, kLongestStaleStart);
  Settle(kStaleTime);
  spares_->StopApiserver();
  AwaitControllers();
  for (auto& [ns, seen] : observations_) seen.refusals.clear();  // these writes were derived from the past
  return !IsBroken();
}

void Arena::Kill(const std::string& process) {
  (void)cluster_->faults()->Kill(process);
  AwaitUntil(process + " has exited", [&] { return !cluster_->faults()->Running(process); });
  if (fault_.fault != "upgrade") return;
  dynamic_cast<fixtures::Upgradable&>(*cluster_).SetRelease(process, options_.stock.next.minor);
  Retire();
}

void Arena::StartLeaders(const std::vector<std::string>& components) {
  for (const std::string& component : components) {
    // Otherwise, the new process would wait until the Lease of the old one expires.
    calls_->Ask({"DELETE", kLeaderLeases + component});
    (void)cluster_->faults()->Restart(component + "-0");
  }
  for (const std::string& component : components) {
    AwaitUntil("the " + component + " leads again", [&] { return !LeaderOf(component).empty(); });
  }
}

// A controller manager leads long before its controllers work.
void Arena::AwaitControllers() {
  const std::string account = "/api/v1/namespaces/default/serviceaccounts/default";
  calls_->Ask({"DELETE", account});
  AwaitUntil("the controllers work again", [&] { return calls_->Ask({"GET", account}).ok(); });
  Settle(kQuietAfterStart);
}

void Arena::RestartControllers() {
  fault_ = {};
  Kill("controller-manager-0");
  Kill("scheduler-0");
  StartLeaders({"controller-manager", "scheduler"});
  AwaitControllers();
}

// Nothing changes an object while the watches of the hunt are interrupted.
void Arena::RestartControlPlane() {
  Kill("controller-manager-0");
  Kill("scheduler-0");
  Settle(kPollingQuiet);
  SetWatching(false);
  Kill("apiserver-0");
  (void)cluster_->faults()->Restart("apiserver-0");
  AwaitUntil("the API server is ready again", [this] { return calls_->Ask({"GET", "/readyz"}).ok(); });
  SetWatching(true);
  StartLeaders({"controller-manager", "scheduler"});
  AwaitControllers();
}

void Arena::RestartKubelet() {
  const auto renewal = [this] {
    return calls_->Ask({"GET", "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1"})
        .body["spec"]["renewTime"];
  };
  Kill("kubelet-node-1");
  const api::Value last = renewal();
  (void)cluster_->faults()->Restart("kubelet-node-1");
  AwaitUntil("the kubelet renews its Lease again", [&] { return renewal() != last; });
  Settle(kQuietAfterStart);
}

}  // namespace kp::hunt
