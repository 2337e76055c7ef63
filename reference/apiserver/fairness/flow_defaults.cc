#include "reference/apiserver/fairness/flow_defaults.h"

#include <string>
#include <string_view>

namespace kp::apiserver {

using api::Arr;
using api::Obj;
using api::Value;

namespace {

Value Named(std::string_view kind, std::string_view name, const Value& spec) {
  const Value annotations = Obj({{"apf.kubernetes.io/autoupdate-spec", "true"}});
  return Obj({{"apiVersion", "flowcontrol.apiserver.k8s.io/v1"},
              {"kind", kind},
              {"metadata", Obj({{"name", name}, {"annotations", annotations}})},
              {"spec", spec}});
}

// `queues` 0: requests without a seat are refused.
Value Level(std::string_view name, int shares, int lendable, int queues, int hand) {
  const Value queuing = Obj({{"queues", queues}, {"handSize", hand}, {"queueLengthLimit", 50}});
  const Value response = queues == 0 ? Obj({{"type", "Reject"}}) : Obj({{"type", "Queue"}, {"queuing", queuing}});
  return Named(
      "PriorityLevelConfiguration", name,
      Obj({{"type", "Limited"},
           {"limited",
            Obj({{"nominalConcurrencyShares", shares}, {"lendablePercent", lendable}, {"limitResponse", response}})}}));
}

Value Group(std::string_view name) { return Obj({{"kind", "Group"}, {"group", Obj({{"name", name}})}}); }
Value User(std::string_view name) { return Obj({{"kind", "User"}, {"user", Obj({{"name", name}})}}); }
Value SystemAccounts() {
  return Obj({{"kind", "ServiceAccount"}, {"serviceAccount", Obj({{"name", "*"}, {"namespace", "kube-system"}})}});
}
Value Everybody() { return Arr({Group("system:unauthenticated"), Group("system:authenticated")}); }

Value Resources(const Value& verbs, std::string_view group, const Value& resources, bool cluster) {
  const Value rule =
      Obj({{"verbs", verbs}, {"apiGroups", Arr({group})}, {"resources", resources}, {"namespaces", Arr({"*"})}});
  return cluster ? rule.With("clusterScope", true) : rule;
}

Value All(const Value& subjects) {
  return Obj({{"subjects", subjects},
              {"resourceRules", Arr({Resources(Arr({"*"}), "*", Arr({"*"}), true)})},
              {"nonResourceRules", Arr({Obj({{"verbs", Arr({"*"})}, {"nonResourceURLs", Arr({"*"})}})})}});
}

Value Schema(std::string_view name, std::string_view level, int precedence, std::string_view distinguisher,
             const Value& rule) {
  Value spec = Obj({{"priorityLevelConfiguration", Obj({{"name", level}})},
                    {"matchingPrecedence", precedence},
                    {"rules", Arr({rule})}});
  if (!distinguisher.empty()) spec = spec.With({"distinguisherMethod", "type"}, distinguisher);
  return Named("FlowSchema", name, spec);
}

std::vector<Value> MakeDefaults() {
  const Value leases = Resources(Arr({"get", "create", "update"}), "coordination.k8s.io", Arr({"leases"}), false);
  const Value leaders = Arr({User("system:kube-controller-manager"), User("system:kube-scheduler"), SystemAccounts()});
  const Value heartbeats = Arr({Resources(Arr({"*"}), "", Arr({"nodes", "nodes/status"}), true),
                                Resources(Arr({"*"}), "coordination.k8s.io", Arr({"leases"}), false)});
  const Value nodes = Arr({Group("system:nodes")});
  const Value health = Obj({{"verbs", Arr({"get"})}, {"nonResourceURLs", Arr({"/healthz", "/readyz", "/livez"})}});
  return {
      Named("PriorityLevelConfiguration", "exempt",
            Obj({{"type", "Exempt"}, {"exempt", Obj({{"nominalConcurrencyShares", 0}, {"lendablePercent", 0}})}})),
      Level("catch-all", 5, 0, 0, 0),
      Level("system", 30, 33, 64, 6),
      Level("node-high", 40, 25, 64, 6),
      Level("leader-election", 10, 0, 16, 4),
      Level("workload-high", 40, 50, 128, 6),
      Level("workload-low", 100, 90, 128, 6),
      Level("global-default", 20, 50, 128, 6),
      Schema("exempt", "exempt", 1, "", All(Arr({Group("system:masters")}))),
      Schema("probes", "exempt", 2, "", Obj({{"subjects", Everybody()}, {"nonResourceRules", Arr({health})}})),
      Schema("system-leader-election", "leader-election", 100, "ByUser",
             Obj({{"subjects", leaders}, {"resourceRules", Arr({leases})}})),
      Schema("system-node-high", "node-high", 400, "ByUser", Obj({{"subjects", nodes}, {"resourceRules", heartbeats}})),
      Schema("system-nodes", "system", 500, "ByUser", All(nodes)),
      Schema("kube-controller-manager", "workload-high", 800, "ByNamespace",
             All(Arr({User("system:kube-controller-manager")}))),
      Schema("kube-scheduler", "workload-high", 800, "ByNamespace", All(Arr({User("system:kube-scheduler")}))),
      Schema("kube-system-service-accounts", "workload-high", 900, "ByNamespace", All(Arr({SystemAccounts()}))),
      Schema("service-accounts", "workload-low", 9000, "ByUser", All(Arr({Group("system:serviceaccounts")}))),
      Schema("global-default", "global-default", 9900, "ByUser", All(Everybody())),
      Schema("catch-all", "catch-all", 10000, "ByUser", All(Everybody())),
  };
}

}  // namespace

const std::vector<Value>& DefaultFlows() {
  static const auto* flows = new std::vector<Value>(MakeDefaults());
  return *flows;
}

Value DefaultFlow(std::string_view kind, std::string_view name) {
  for (const Value& object : DefaultFlows()) {
    if (object["kind"].AsString() == kind && object["metadata"]["name"].AsString() == name) return object;
  }
  return {};
}

}  // namespace kp::apiserver
