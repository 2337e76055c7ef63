// The faults of an arena.
#include <algorithm>
#include <utility>

#include "chaos/kubernetes/arena.h"
#include "fixtures/processes/process_cluster.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::hunt {
namespace {

constexpr Duration kPollingQuiet = 200ms;
// Controllers start one after the other, and a kubelet probes its containers again.
constexpr Duration kQuietAfterStart = 3s;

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
             return !entry.second.node_is_silent || entry.second.node_is_unreachable;
           });
  });
}

void Arena::BeginFault(const Conditions& conditions) {
  fault_ = conditions;
  if (fault_.Restarts()) return;
  if (fault_.fault == "crash") {
    ordered_crash_ = Crash::kArmed;
    return;
  }
  const std::string revision = calls_->Ask({"GET", "/api/v1/nodes?limit=1"}).body["metadata"]["resourceVersion"].str();
  const fixtures::FaultKind kind = FindFault(fault_.fault, fixtures::Scope::kApi)->kind;
  // If every write failed, the exponential backoff of a controller would outlast the hunt's patience.
  const bool fails_writes = kind == fixtures::FaultKind::kConflict || kind == fixtures::FaultKind::kLostAnswer;
  api_fault_ = broken_->Begin(
      {.kind = kind, .process = fault_.component, .probability = fails_writes ? 0.5 : 0, .resource = fault_.resource},
      revision);
}

bool Arena::EndFault() {
  if (fault_.Restarts()) {
    fault_.component == "kubelet" ? RestartKubelet() : RestartControlPlane();
    return true;
  }
  if (fault_.fault != "crash") return broken_->End(api_fault_) > 0;
  if (std::exchange(ordered_crash_, Crash::kNone) != Crash::kDone) return false;
  StartLeaders({fault_.component});
  return true;
}

void Arena::Kill(const std::string& process) {
  (void)cluster_->faults()->Kill(process);
  AwaitUntil(process + " has exited", [&] { return !cluster_->faults()->Running(process); });
  if (fault_.fault != "upgrade") return;
  dynamic_cast<fixtures::Upgradable&>(*cluster_).SetRelease(process, options_.stock.next.minor);
  is_upgraded_ = true;
}

void Arena::StartLeaders(const std::vector<std::string>& components) {
  const std::string leases = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-";
  for (const std::string& component : components) {
    // Otherwise, the new process would wait until the Lease of the old one expires.
    calls_->Ask({"DELETE", leases + component});
    (void)cluster_->faults()->Restart(component + "-0");
  }
  for (const std::string& component : components) {
    AwaitUntil("the " + component + " leads again", [&] { return calls_->Ask({"GET", leases + component}).ok(); });
  }
  // A controller manager leads long before its controllers work.
  const std::string account = "/api/v1/namespaces/default/serviceaccounts/default";
  calls_->Ask({"DELETE", account});
  AwaitUntil("the controllers work again", [&] { return calls_->Ask({"GET", account}).ok(); });
  Settle(kQuietAfterStart);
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
