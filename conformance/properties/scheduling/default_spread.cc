// The built-in topology spread constraints, which a user's cluster may have replaced.
#include <set>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/properties/scheduling/stage.h"

namespace kp::conformance::scheduling {
namespace {

constexpr Rule kSpread{
    "Pods without constraints of their own are spread over zones and hosts if they belong to a Service, a ReplicaSet, "
    "a "
    "StatefulSet or a ReplicationController.",
    "concepts/scheduling-eviction/topology-spread-constraints/#cluster-level-default-constraints",
    "e3597c9480 75fe11ad56 22571a0878"};
constexpr Rule kEmptiest{"Other pods go to the node with the least allocated resources.",
                         "reference/scheduling/config/#scheduling-plugins"};

constexpr char kNodes[] = R"([
  {labels: {topology.kubernetes.io/zone: a}}, {labels: {topology.kubernetes.io/zone: a}},
  {labels: {topology.kubernetes.io/zone: b}}])";

// Each lane has one of these groups. The pods of a workload are created by its controller.
constexpr char kGroups[] = R"([
  {workload: ReplicaSet, spreads: true},
  {workload: StatefulSet, spreads: true},
  {workload: ReplicationController, spreads: true},
  {workload: ReplicaSet, constraints: [{topologyKey: $W/host, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}]},
  {services: [{selector: {group: $T, app: z}}, {selector: {group: $T}}, {}], spreads: true},
  {services: [{selector: {group: $T, app: z}}, {}, {selector: {group: $T}, namespace: $OTHER}]}])";

void CreateWorkload(Trial& t, Stage& stage, const std::string& kind, const Value& pod, int64_t replicas) {
  const std::string name = t.Name("group");
  const Value manifest = stage.Manifest(pod, name);
  const bool is_old = kind == "ReplicationController";
  const client::Resource resource = is_old                 ? client::kReplicationControllers
                                    : kind == "ReplicaSet" ? client::kReplicaSets
                                                           : client::kStatefulSets;
  Value spec = Obj({{"replicas", 0}, {"selector", is_old ? pod["labels"] : Obj({{"matchLabels", pod["labels"]}})}})
                   .With({"template", "metadata", "labels"}, manifest["metadata"]["labels"])
                   .With({"template", "spec"}, manifest["spec"].With("terminationGracePeriodSeconds", 0));
  if (kind == "StatefulSet") spec = spec.With("podManagementPolicy", "Parallel").With("serviceName", name);
  t.MustCreate(resource, Named(name).With("spec", spec));
  // This gives the scheduler time to see the workload before its pods.
  stage.Sync();
  t.MustPatch(resource, name, client::PatchType::kMerge, Value().With({"spec", "replicas"}, replicas));
}

void CheckGroup(Trial& t, Stage& stage, const World& world, const Value& group, int64_t replicas) {
  Value pod = Obj({{"labels", Obj({{"group", t.prefix()}, {"app", "x"}})}})
                  .With({"spec", "nodeSelector", world.domain + "/lane"}, "0");
  if (group.Has("constraints")) pod = pod.With({"spec", "topologySpreadConstraints"}, group["constraints"]);
  if (group.Has("workload")) {
    CreateWorkload(t, stage, group["workload"].str(), pod, replicas);
  } else {
    for (size_t i = 0; i < group["services"].size(); ++i) {
      const Value& drawn = group["services"][i];
      const Value service = Service(t.Name(std::to_string(i)), drawn["selector"]).With({"spec", "clusterIP"}, "None");
      const std::string ns = drawn.Has("namespace") ? drawn["namespace"].str() : t.ns();
      t.Must(t.CreateAt({client::kServices, ns, "", ""}, service), "create a Service");
    }
    stage.Sync();
    for (int64_t i = 0; i < replicas; ++i) stage.Create(pod);
  }
  std::multiset<std::string> used;
  t.Eventually("the pods of the group are bound", [&] {
    used.clear();
    for (const Value& each : ActivePods(t, "group=" + t.prefix())) {
      if (IsBound(each)) used.insert(each["spec"]["nodeName"].str());
    }
    return std::ssize(used) == replicas;
  });
  Value counts;
  for (const Value& node : stage.nodes()) counts = counts.Append(used.count(node["name"].str()));
  const bool spreads = group["spreads"].AsBool();
  const Value expected = spreads ? Arr({1, replicas - 2, 1}) : Arr({replicas, 0, 0});
  if (t.UnderFaults() && counts != expected) t.Discard("a fault can hide a group from the scheduler");
  t.Equal(spreads ? kSpread : kEmptiest, "the number of the group's pods on each node", counts, expected);
  t.Saw(spreads ? "spread" : "together");
}

}  // namespace

BEHAVIOUR("properties/scheduling/default-spread") {
  const World world(t, {.nodes = Yaml(kNodes), .other_namespace = Value::EmptyObject()});
  // Each further node is a little fuller.
  for (const size_t node : {1, 2}) {
    Value ballast = PodFor("ballast-" + std::to_string(node), world.nodes[0][node]["name"].str());
    ballast = WithRequest(ballast, "cpu", std::to_string(30 * node));
    t.MustCreate(client::kPods, WithRequest(ballast, "memory", std::to_string(30 * node) + "Gi"));
    AwaitBound(t, NameOf(ballast));
  }
  const Value groups = Yaml(kGroups);
  const auto check = [&](Trial& trial, Stage& stage, const Value& input) {
    CheckGroup(trial, stage, world, stage.Filled(trial.Filled(groups[trial.lane()])), input["replicas"].AsInt());
  };
  const int lanes = static_cast<int>(groups.size());
  CheckOnStage(t, world,
               {.generate =
                    [](Draw& draw) {
                      return Obj({{"replicas", draw.Between("replicas", 2, 3)}});
                    },
                .outcomes = {"spread", "together"},
                .trials = lanes,
                .at_once = lanes},
               check);
}

}  // namespace kp::conformance::scheduling
