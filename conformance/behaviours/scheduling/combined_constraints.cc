// Scheduling constraints in combination, next to pods that must not count, and after changes.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/nodes/open_nodes.h"
#include "conformance/behaviours/scheduling/priority_class.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;
using client::PatchType;
using things::Parsed;

namespace {

constexpr char kRack[] = "kubeproof.test/rack";
constexpr char kRequiredTerms[] = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr char kPreferredTerms[] = "preferredDuringSchedulingIgnoredDuringExecution";

struct FitCase {
  const char* yaml;
  bool fits;
};

std::string Schedule(Context& t, const Value& pod) { return AwaitBound(t, NameOf(t.MustCreate(kPods, pod))); }

void ForceDelete(Context& t, const std::string& pod) { t.MustDelete(kPods, pod, {.grace_period_seconds = 0}); }

// Schedules a copy of the pod and deletes it again. Returns its node.
std::string ExpectFit(Context& t, const Value& pod) {
  const std::string name = "probe-" + t.random().NameSuffix(5);
  const std::string node = Schedule(t, pod.With({"metadata", "name"}, name));
  ForceDelete(t, name);
  return node;
}

void CreatePending(Context& t, const Value& pod, std::string_view reason) {
  AwaitUnschedulable(t, NameOf(t.MustCreate(kPods, pod)), reason);
}

void ExpectNoFit(Context& t, const Value& pod, std::string_view reason) {
  const std::string name = "probe-" + t.random().NameSuffix(5);
  CreatePending(t, pod.With({"metadata", "name"}, name), reason);
  ForceDelete(t, name);
}

void CheckFit(Context& t, const FitCase& each, const Value& pod, std::string_view reason) {
  t.Step(each.yaml);
  if (!each.fits) return ExpectNoFit(t, pod, reason);
  ExpectFit(t, pod);
}

// Waits until the scheduler has seen all earlier changes of the node.
void AwaitNodeSeen(Context& t, const std::string& node) {
  const Value pod = PodForLabel("", "mark", Marked(t, node));
  ExpectFit(t, pod.With({"spec", "tolerations"}, Parsed("[{operator: Exists}]")));
}

std::string RackNode(Context& t, const std::string& rack, std::string_view cpu = "4") {
  const std::string node = BareNode(t, {.cpu = cpu, .labels = Obj({{"test", t.ns()}, {kRack, t.ns() + rack}})});
  AwaitNodeSeen(t, node);
  return node;
}

Value InApp(const Value& pod, std::string_view app) { return WithLabels(pod, Obj({{"app", app}})); }

Value AppTerm(std::string_view app, std::string_view topology = kHostnameLabel) {
  return Obj({{"topologyKey", topology}}).With({"labelSelector", "matchLabels", "app"}, app);
}

Value Overridden(Value object, std::string_view yaml) {
  const Value fields = Parsed(yaml);
  for (const api::Member& field : fields.members()) object = object.With(field.key.text(), field.value);
  return object;
}

Value WithAffinity(const Value& pod, const Value& terms) {
  return pod.With({"spec", "affinity", "podAffinity", kRequiredTerms}, terms);
}

Value WithAntiAffinity(const Value& pod, const Value& term) {
  return pod.With({"spec", "affinity", "podAntiAffinity", kRequiredTerms}, Arr({term}));
}

Value WithHostPort(const Value& pod, std::string_view port) {
  const Value ports = Arr({Obj({{"containerPort", 80}}), Parsed(port).With("containerPort", 81)});
  return pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("ports", ports)}));
}

Value InClass(const Value& pod, const std::string& name) { return pod.With({"spec", "priorityClassName"}, name); }

Value WebSpread(std::string_view topology) {
  return AppTerm("web", topology).With("maxSkew", 1).With("whenUnsatisfiable", "DoNotSchedule");
}

// A pod of the app "web" that is too large for nodes with one CPU.
Value SpreadPod(Context& t, std::string_view name, const Value& constraints) {
  return WithRequest(InApp(PodForLabel(name, "test", t.ns()), "web"), "cpu", "2")
      .With({"spec", "topologySpreadConstraints"}, constraints);
}

// Returns the new namespace.
std::string ScheduleInOtherNamespace(Context& t, const Value& pod) {
  const std::string ns = NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
  t.Eventually("the other namespace accepts pods", [&] { return t.CreateAt({kPods, ns, "", ""}, pod).ok(); });
  t.Eventually("its pod is scheduled", [&] { return IsBound(t.Must(t.GetAt({kPods, ns, NameOf(pod), ""}), "get")); });
  return ns;
}

// Of the pods that exist, the preemptor must evict only `victim`.
void ExpectOnlyVictim(Context& t, const Value& preemptor, const std::string& victim) {
  const auto before = static_cast<int64_t>(ActivePods(t, "").size());
  t.MustCreate(kPods, preemptor);
  t.Eventually(victim + " is preempted", [&] { return IsGoing(t, victim); });
  // Topology spread ignores a terminating victim, so the nomination may already have become a binding.
  t.EventuallyObject(kPods, NameOf(preemptor), "a node is nominated or assigned",
                     [](const Value& pod) { return IsBound(pod) || !pod["status"]["nominatedNodeName"].empty(); });
  ForceDelete(t, victim);
  AwaitBound(t, NameOf(preemptor));
  t.ExpectEq(static_cast<int64_t>(ActivePods(t, "").size()), before, "the number of active pods");
}

}  // namespace

BEHAVIOUR("scheduling/taints/each-needs-a-matching-toleration") {
  const std::string node = BareNode(t);
  AddTaint(t, node, Parsed("{key: a, value: one, effect: NoSchedule}"));
  AddTaint(t, node, Parsed("{key: a, value: two, effect: NoExecute}"));
  AwaitNodeSeen(t, node);
  const Value pod = PodFor("pending", node);
  for (const FitCase& each : std::initializer_list<FitCase>{
           {"[{key: a, operator: Exists}]", true},
           {"[{key: a, value: one}]", false},
           {"[{key: a, value: two}]", false},
           {"[{key: a, value: two}, {key: a, value: one}]", true},
           {"[{key: a}]", false},
           {"[{key: b, operator: Exists}]", false},
           {"[{operator: Exists, effect: NoSchedule}]", false},
           {"[{operator: Exists, effect: NoExecute}, {key: a, value: one, effect: NoSchedule}]", true},
       }) {
    const Value tolerations = Parsed(each.yaml).Append(pod["spec"]["tolerations"][0]);
    t.Cite("0aaf4df71a 5ea947dcc8 62a4442df7 a7bc9f687e e9370729b5 eb367f8423");
    CheckFit(t, each, pod.With({"spec", "tolerations"}, tolerations), "untolerated taint");
    t.EndCitation();
  }
  t.Step("add a toleration to a pending pod");
  CreatePending(t, pod, "untolerated taint");
  const Value more = t.MustGet(kPods, "pending")["spec"]["tolerations"].Append(Parsed("{key: a, operator: Exists}"));
  t.MustPatch(kPods, "pending", PatchType::kMerge, Obj({}).With({"spec", "tolerations"}, more));
  AwaitBound(t, "pending");
}

BEHAVIOUR("scheduling/fit/host-ports-conflict-by-address-and-protocol") {
  const std::string node = BareNode(t);
  Schedule(t, WithHostPort(PodFor("tcp", node), "{hostPort: 8080, hostIP: 127.0.0.1}"));
  Schedule(t, WithHostPort(PodFor("udp", node), "{hostPort: 8081, protocol: UDP}"));
  for (const FitCase& each : std::initializer_list<FitCase>{
           {"{hostPort: 8080, hostIP: 127.0.0.2}", true},
           {"{hostPort: 8080, protocol: UDP}", true},
           {"{hostPort: 8081}", true},
           {"{hostPort: 8080, hostIP: 127.0.0.1}", false},
           {"{hostPort: 8080, hostIP: 0.0.0.0}", false},
           {"{hostPort: 8080}", false},
           {"{hostPort: 8081, protocol: UDP, hostIP: 127.0.0.2}", false},
       }) {
    CheckFit(t, each, WithHostPort(PodFor("", node), each.yaml), "free ports");
  }
  CreatePending(t, WithHostPort(PodFor("pending", node), "{hostPort: 8080}"), "free ports");
  ForceDelete(t, "tcp");
  AwaitBound(t, "pending");
}

BEHAVIOUR("scheduling/fit/follows-the-allocatable-amount-of-each-resource") {
  const std::string node = BareNode(t);
  int round = 0;
  for (const std::string resource : {"cpu", "memory", "ephemeral-storage", "kubeproof.test/widgets"}) {
    t.Step(resource);
    const std::string suffix = std::to_string(++round);
    const auto allow = [&](const char* amount) {
      const Value status = Obj({{"capacity", Obj({{resource, "9k"}})}, {"allocatable", Obj({{resource, amount}})}});
      t.Must(t.Patch(kNodes, node, PatchType::kMerge, Obj({{"status", status}}), "status"), "change the node");
    };
    const Value containers = Arr({Container("c").With({"resources", "limits", resource}, "1k")});
    const auto pod = [&](const char* name) {
      return PodFor(name + suffix, node).With({"spec", "containers"}, containers);
    };
    allow("1k");
    AwaitNodeSeen(t, node);
    t.Cite("0607e6d026 483ebe4888 8d1de41665 9187cc8158 92f66428c4 ce540c8b6a d26ed2279e f8cc0bdd09");
    Schedule(t, pod("a"));
    t.Cite("0607e6d026 483ebe4888 8d1de41665 9187cc8158 92f66428c4 d26ed2279e f8cc0bdd09");
    CreatePending(t, pod("b"), "Insufficient " + resource);
    t.Cite("0607e6d026 8d1de41665 9187cc8158 d26ed2279e f8cc0bdd09");
    allow("2k");
    AwaitBound(t, "b" + suffix);
    CreatePending(t, pod("c"), "Insufficient " + resource);
    ForceDelete(t, "a" + suffix);
    AwaitBound(t, "c" + suffix);
    t.EndCitation();
    // The pods of later rounds do not request this resource, so they fit although it is overcommitted.
    allow("1k");
  }
}

BEHAVIOUR("scheduling/fit/adds-overhead-and-earlier-sidecars") {
  const std::string node = BareNode(t);
  const std::string runtime = t.UniqueName("runtime");
  t.MustCreate({"node.k8s.io", "v1", "runtimeclasses", false},
               Named(runtime).With("handler", "runc").With({"overhead", "podFixed", "cpu"}, "1"));
  const Value sidecar =
      Container("sidecar").With({"resources", "requests", "cpu"}, "1").With("restartPolicy", "Always");
  const Value init = Container("init").With({"resources", "requests", "cpu"}, "3");
  const Value pod = PodFor("resident", node).With({"spec", "runtimeClassName"}, runtime);
  t.Eventually("the RuntimeClass can be used", [&] { return t.Create(kPods, pod, {.dry_run = true}).ok(); });
  t.Cite("585dc5a779 8e9b8c52fb e0e139a78d eb10f17bed ffb584e348");
  ExpectNoFit(t, pod.With({"spec", "initContainers"}, Arr({sidecar, init})), "Insufficient cpu");
  Schedule(t, pod.With({"spec", "initContainers"}, Arr({init, init.With("name", "second"), sidecar})));
  ExpectNoFit(t, WithRequest(PodFor("", node), "cpu", "1m"), "Insufficient cpu");
}

BEHAVIOUR("scheduling/fit/terminating-pods-still-count") {
  const std::string node = BareNode(t);
  const Value resident = WithHostPort(WithRequest(InApp(PodFor("old", node), "db"), "cpu", "4"), "{hostPort: 8080}");
  Schedule(t, WithAntiAffinity(resident, AppTerm("web")));
  t.MustDelete(kPods, "old", {.grace_period_seconds = 600});
  CreatePending(t, WithRequest(PodFor("cpu", node), "cpu", "1"), "Insufficient cpu");
  CreatePending(t, WithHostPort(PodFor("port", node), "{hostPort: 8080}"), "free ports");
  CreatePending(t, WithAntiAffinity(PodFor("avoiding", node), AppTerm("db")), "pod anti-affinity");
  ExpectNoFit(t, InApp(PodFor("", node), "web"), "existing pods anti-affinity");
  ForceDelete(t, "old");
  for (const char* name : {"cpu", "port", "avoiding"}) AwaitBound(t, name);
}

BEHAVIOUR("scheduling/neighbours/terms-apply-to-their-namespaces") {
  const std::string node = BareNode(t);
  const Value foreign = WithAntiAffinity(InApp(PodFor("foreign", node), "foreign"), AppTerm("web"));
  const std::string other = ScheduleInOtherNamespace(t, foreign.With({"spec", "terminationGracePeriodSeconds"}, 0));
  Schedule(t, InApp(PodFor("local", node), "local"));
  const Value selector = Obj({}).With({"matchLabels", "kubernetes.io/metadata.name"}, other);
  const Value pod = InApp(PodFor("", node), "web");
  t.Step("terms that match no pod");
  t.Cite("42ea228121");
  for (const Value& term :
       {AppTerm("foreign"), AppTerm("local").With("namespaces", Arr({other})),
        AppTerm("local").With("namespaceSelector", selector), AppTerm("local").Without("labelSelector")}) {
    ExpectFit(t, WithAntiAffinity(pod, term));
  }
  t.Step("terms that match a pod");
  const Value here = Arr({t.ns()});
  for (const Value& term : {AppTerm("foreign").With("namespaces", here.Append(other)),
                            AppTerm("foreign").With("namespaceSelector", Obj({})),
                            AppTerm("foreign").With("namespaceSelector", selector).With("namespaces", here),
                            AppTerm("local").With("namespaceSelector", selector).With("namespaces", here)}) {
    ExpectNoFit(t, WithAntiAffinity(pod, term), "pod anti-affinity");
  }
  t.EndCitation();
  t.Step("the term of the foreign pod, on a pod of this namespace");
  Schedule(t, WithAntiAffinity(PodFor("twin", node), AppTerm("web")));
  ExpectNoFit(t, pod, "existing pods anti-affinity");
}

BEHAVIOUR("scheduling/neighbours/all-terms-hold-in-their-topology") {
  const std::string first = RackNode(t, "a");
  const std::string second = RackNode(t, "a");
  const std::string rackless = BareNode(t);
  Schedule(t, InApp(PodFor("db", first), "db"));
  const Value in_rack = AppTerm("db", kRack);
  t.Step("another node of the rack");
  t.Cite("4d234f02ad 79eb4b9411 a1776e8216");
  ExpectFit(t, WithAntiAffinity(WithAffinity(PodFor("", second), Arr({in_rack})), AppTerm("db")));
  ExpectNoFit(t, WithAffinity(PodFor("", second), Arr({in_rack, AppTerm("db")})), "pod affinity");
  ExpectNoFit(t, WithAffinity(PodFor("", second), Arr({in_rack, AppTerm("cache", kRack)})), "pod affinity");
  t.EndCitation();
  ExpectNoFit(t, WithAffinity(InApp(PodFor("", second), "db"), Arr({AppTerm("db")})), "pod affinity");
  t.Step("a node without the topology label");
  ExpectFit(t, WithAntiAffinity(PodFor("", rackless), in_rack));
  ExpectNoFit(t, WithAffinity(InApp(PodFor("", rackless), "new"), Arr({AppTerm("new", kRack)})), "pod affinity");
}

BEHAVIOUR("scheduling/neighbours/pods-change-domain-with-their-node") {
  const std::string moved = RackNode(t, "a");
  const std::string old_rack = RackNode(t, "a");
  const std::string new_rack = RackNode(t, "b");
  Schedule(t, WithAntiAffinity(InApp(PodFor("db", moved), "db"), AppTerm("web", kRack)));
  const auto expect = [&](const std::string& blocked, const std::string& free) {
    ExpectNoFit(t, WithAntiAffinity(PodFor("", blocked), AppTerm("db", kRack)), "pod anti-affinity");
    ExpectNoFit(t, InApp(PodFor("", blocked), "web"), "existing pods anti-affinity");
    ExpectFit(t, WithAntiAffinity(InApp(PodFor("", free), "web"), AppTerm("db", kRack)));
  };
  t.Cite("79eb4b9411");
  expect(old_rack, new_rack);
  CreatePending(t, WithAffinity(PodFor("pending", new_rack), Arr({AppTerm("db", kRack)})), "pod affinity");
  t.EndCitation();
  t.Step("move the node to the other rack");
  t.MustPatch(kNodes, moved, PatchType::kMerge, WithLabels(Obj({}), Obj({{kRack, t.ns() + "b"}})));
  AwaitBound(t, "pending");
  expect(new_rack, old_rack);
}

BEHAVIOUR("scheduling/retry/when-a-scheduled-pod-is-relabelled") {
  const std::string node = RackNode(t, "a");
  RackNode(t, "b", "1");
  Schedule(t, InApp(PodFor("resident", node), "web"));
  const auto relabel = [&](const char* app) { t.MustPatch(kPods, "resident", PatchType::kMerge, InApp(Obj({}), app)); };
  CreatePending(t, SpreadPod(t, "spread", Arr({WebSpread(kRack)})), "topology spread");
  relabel("db");
  AwaitBound(t, "spread");
  CreatePending(t, WithAntiAffinity(PodFor("avoiding", node), AppTerm("db")), "pod anti-affinity");
  CreatePending(t, WithAffinity(PodFor("joining", node), Arr({AppTerm("cache")})), "pod affinity");
  relabel("cache");
  for (const char* name : {"avoiding", "joining"}) AwaitBound(t, name);
}

BEHAVIOUR("scheduling/spread/each-option-changes-the-skew") {
  const std::string node = RackNode(t, "a");
  const std::string small = RackNode(t, "b", "1");
  Schedule(t, InApp(PodFor("first", node), "web"));
  Schedule(t, InApp(PodFor("second", node), "web"));
  Schedule(t, InApp(PodFor("third", small), "web"));
  const Value satisfied = WebSpread(kHostnameLabel).With("maxSkew", 9);
  t.Cite("e03e55a05b");
  for (const FitCase& each : std::initializer_list<FitCase>{
           {"{maxSkew: 1}", false},
           {"{maxSkew: 2, minDomains: 3}", false},
           {"{maxSkew: 9, topologyKey: kubeproof.test/missing}", false},
           {"{matchLabelKeys: [missing]}", false},
           {"{maxSkew: 2, minDomains: 2}", true},
           {"{maxSkew: 3, minDomains: 3}", true},
           {"{whenUnsatisfiable: ScheduleAnyway}", true},
       }) {
    t.Cite("0d1e57210c 3b737711cf 3e05145a3f 4f6c86a5a7 53a5eb451a 548cdb4bc1 c54d34b2fe c7166b4530 e03e55a05b");
    CheckFit(t, each, SpreadPod(t, "", Arr({satisfied, Overridden(WebSpread(kRack), each.yaml)})), "topology spread");
    t.Cite("e03e55a05b");
  }
  t.EndCitation();
  t.Step("a pod that its own constraint does not select");
  t.Cite("e02357fdaa");
  ExpectFit(t, InApp(SpreadPod(t, "", Arr({WebSpread(kRack)})), "other"));
  t.EndCitation();
  t.Step("nodeAffinityPolicy");
  const auto pinned = [&](const char* policy) {
    return SpreadPod(t, "", Arr({WebSpread(kRack).With("nodeAffinityPolicy", policy)}))
        .With({"spec", "nodeSelector", kHostnameLabel}, node);
  };
  t.Cite("aabc2c7664 c526f2e619");
  ExpectNoFit(t, pinned("Ignore"), "topology spread");
  t.Cite("c526f2e619");
  ExpectFit(t, pinned("Honor"));
}

BEHAVIOUR("scheduling/spread/ignores-terminating-and-foreign-pods") {
  const std::string node = RackNode(t, "a");
  RackNode(t, "b", "1");
  const Value pod = SpreadPod(t, "", Arr({WebSpread(kRack)}));
  Schedule(t, InApp(PodFor("old", node), "web"));
  ExpectNoFit(t, pod, "topology spread");
  t.MustDelete(kPods, "old", {.grace_period_seconds = 600});
  ScheduleInOtherNamespace(t, InApp(PodFor("foreign", node), "web").With({"spec", "terminationGracePeriodSeconds"}, 0));
  ExpectFit(t, pod);
  ForceDelete(t, "old");
}

BEHAVIOUR("scheduling/score/weights-of-preferences-add-up") {
  const std::string first = RackNode(t, "a");
  const std::string second = RackNode(t, "b");
  for (const std::string& node : {first, second}) Schedule(t, InApp(PodFor(node, node), node));
  for (const std::string_view kind : {"nodeAffinity", "podAffinity", "podAntiAffinity"}) {
    const auto term = [&](const std::string& node, int weight) {
      const Value named = Obj({{"key", kHostnameLabel}, {"operator", "In"}, {"values", Arr({node})}});
      const Value weighted = Obj({{"weight", weight}});
      return kind == "nodeAffinity" ? weighted.With({"preference", "matchExpressions"}, Arr({named}))
                                    : weighted.With("podAffinityTerm", AppTerm(node));
    };
    for (const int weight : {30, 100}) {
      const Value terms = Arr({term(first, 20), term(second, weight), term(first, 20), term(first, 19)});
      const Value pod = PodForLabel("", "test", t.ns()).With({"spec", "affinity", kind, kPreferredTerms}, terms);
      t.Cite(
          "018b8ccdb3 3111830637 3163856d05 37fe24c9f6 545b91ab4f 89b1327f22 c51489a2ba c7d1a9da04 e52f4fee0b "
          "eaee53fc55 f3e803ef51 f80b7684de fa4a8b8a6f 885f7f663d 428dbafa2d");
      t.ExpectEq(ExpectFit(t, pod), (weight < 59) == (kind == "podAntiAffinity") ? second : first,
                 std::string(kind) + " with the weights 59 and " + std::to_string(weight));
      t.EndCitation();
    }
  }
}

BEHAVIOUR("scheduling/score/counts-preferences-of-existing-pods") {
  const std::string busy = RackNode(t, "a");
  const std::string idle = RackNode(t, "b");
  const auto preferring = [](const Value& pod, const char* kind, const char* app) {
    return pod.With({"spec", "affinity", kind, kPreferredTerms},
                    Arr({Obj({{"weight", 50}, {"podAffinityTerm", AppTerm(app)}})}));
  };
  Schedule(t, preferring(WithRequest(PodFor("attracting", busy), "cpu", "2"), "podAffinity", "attracted"));
  Schedule(t, preferring(PodFor("repelling", idle), "podAntiAffinity", "repelled"));
  const Value pod = PodForLabel("", "test", t.ns());
  for (const char* app : {"attracted", "repelled"}) t.ExpectEq(ExpectFit(t, InApp(pod, app)), busy, app);
}

BEHAVIOUR("scheduling/preemption/resolves-conflicts-other-than-resources") {
  const std::string node = RackNode(t, "a");
  RackNode(t, "b", "1");
  const std::string high = MustCreatePriorityClass(t, 1000);
  Schedule(t, PodFor("bystander", node));
  Schedule(t, WithHostPort(PodFor("port", node), "{hostPort: 8080}"));
  Schedule(t, InApp(PodFor("avoided", node), "db"));
  Schedule(t, WithAntiAffinity(PodFor("avoiding", node), AppTerm("cache")));
  Schedule(t, InApp(PodFor("skewing", node), "web"));
  ExpectOnlyVictim(t, InClass(WithHostPort(PodFor("a", node), "{hostPort: 8080}"), high), "port");
  ExpectOnlyVictim(t, InClass(WithAntiAffinity(PodFor("b", node), AppTerm("db")), high), "avoided");
  ExpectOnlyVictim(t, InClass(SpreadPod(t, "c", Arr({WebSpread(kRack)})), high), "skewing");
  t.MustCreate(kPods, InClass(InApp(PodFor("d", node), "cache"), high));
  t.Eventually("the pod that avoids the preemptor is preempted", [&] { return IsGoing(t, "avoiding"); });
  t.Expect(!IsGoing(t, "bystander"), "the bystander is not preempted");
}

BEHAVIOUR("scheduling/preemption/evicts-no-pod-in-vain") {
  const std::string node = BareNode(t);
  const std::string high = MustCreatePriorityClass(t, 1000);
  Schedule(t, InClass(WithRequest(PodFor("equal", node), "cpu", "2"), high));
  Schedule(t, InApp(WithRequest(PodFor("low", node), "cpu", "2"), "db"));
  const Value pod = InClass(WithRequest(PodFor("high", node), "cpu", "2"), high);
  for (const Value& hopeless : {WithRequest(pod, "cpu", "3"), WithAffinity(pod, Arr({AppTerm("db")}))}) {
    ExpectNoFit(t, hopeless, "preemption: 0/");
    for (const char* name : {"equal", "low"}) t.Expect(!IsGoing(t, name), std::string(name) + " is not preempted");
  }
  ExpectOnlyVictim(t, pod, "low");
}

BEHAVIOUR("scheduling/preemption/prefers-fewer-and-younger-victims") {
  const std::string first = RackNode(t, "a");
  const std::string second = RackNode(t, "b");
  const std::string third = RackNode(t, "c");
  const auto start = [&](const char* name, const std::string& node, const char* cpu, const std::string& year) {
    Schedule(t, WithRequest(PodFor(name, node), "cpu", cpu));
    const Value status = Obj({}).With({"status", "startTime"}, year + "-01-01T00:00:00Z");
    t.Must(t.Patch(kPods, name, PatchType::kMerge, status, "status"), "set the start time");
  };
  start("large-old", first, "4", "2001");
  start("large-young", second, "4", "2002");
  start("small-young", third, "2", "2004");
  start("small-old", third, "2", "2003");
  // The scheduler sees the changes of pods in order, so it knows the start times after this.
  ExpectFit(t, PodFor("", first));
  const std::string high = MustCreatePriorityClass(t, 1000);
  ExpectOnlyVictim(t, InClass(WithRequest(PodForLabel("large", "test", t.ns()), "cpu", "4"), high), "large-young");
  ExpectOnlyVictim(t, InClass(WithRequest(PodFor("small", third), "cpu", "2"), high), "small-young");
}

BEHAVIOUR("scheduling/spread/counts-nodes-with-tolerated-taints") {
  const std::string used = RackNode(t, "a");
  const std::string small = RackNode(t, "b", "1");
  AddTaint(t, small, Parsed("{key: hard, effect: NoSchedule}"));
  AddTaint(t, small, Parsed("{key: soft, effect: PreferNoSchedule}"));
  AwaitNodeSeen(t, small);
  Schedule(t, InApp(PodFor("first", used), "web"));
  const Value pod = SpreadPod(t, "", Arr({WebSpread(kRack).With("nodeTaintsPolicy", "Honor")}));
  for (const FitCase& each :
       {FitCase{"{key: hard, operator: Exists}", false}, {"{key: soft, operator: Exists}", true}}) {
    const Value tolerations = pod["spec"]["tolerations"].Append(Parsed(each.yaml));
    t.Cite("316eb7891b");
    CheckFit(t, each, pod.With({"spec", "tolerations"}, tolerations), "didn't match pod topology spread constraints");
    t.EndCitation();
  }
}

BEHAVIOUR("scheduling/preemption/ignores-unrelated-budgets") {
  const auto budget = [](const char* app) {
    return Named(app).With("spec", Obj({{"minAvailable", 1}, {"selector", AppTerm(app)["labelSelector"]}}));
  };
  const std::string other = NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
  t.Must(t.CreateAt({client::kPodDisruptionBudgets, other, "", ""}, budget("db")),
         "create a budget in another namespace");
  t.MustCreate(client::kPodDisruptionBudgets, budget("web"));
  const auto large = [&](const char* name, int priority) {
    const std::string priority_class = MustCreatePriorityClass(t, priority);
    return InClass(WithRequest(PodForLabel(name, "test", t.ns()), "cpu", "4"), priority_class);
  };
  for (const char* rack : {"a", "b"}) RackNode(t, rack);
  Schedule(t, InApp(large("low", 5), "db"));
  Schedule(t, large("medium", 10));
  ExpectOnlyVictim(t, large("high", 1000), "low");
}

BEHAVIOUR("scheduling/preemption/resolves-each-anti-affinity-term") {
  const std::string node = RackNode(t, "a");
  const std::string high = MustCreatePriorityClass(t, 1000);
  for (const char* app : {"bystander", "db"}) Schedule(t, InApp(PodFor(app, node), app));
  // Kubernetes 1.34 retries the preemptor promptly only if the deleted pod matches all terms.
  const Value terms = Arr({AppTerm("db"), AppTerm("db", kRack)});
  const Value pod = PodFor("high", node).With({"spec", "affinity", "podAntiAffinity", kRequiredTerms}, terms);
  ExpectOnlyVictim(t, InClass(pod, high), "db");
}

}  // namespace kp::conformance
