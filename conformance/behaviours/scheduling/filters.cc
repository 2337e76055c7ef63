// Which nodes a pod may go to.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/nodes/open_nodes.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kNodes;
using client::kPods;

namespace {

// "0/4 nodes are available: 4 Insufficient cpu." -> 4; -1 where the message is of another form.
int64_t NodesOf(std::string_view message) {
  if (!message.starts_with("0/")) return -1;
  message.remove_prefix(2);
  return ParseInt(message.substr(0, message.find(' '))).value_or(-1);
}

Value WithExpression(const Value& pod, const Value& expression) {
  return WithRequiredTerms(pod, Arr({Obj({{"matchExpressions", Arr({expression})}})}));
}

}  // namespace

BEHAVIOUR("scheduling/assign/picks-up-pods-without-node") {
  t.Cite("9f1f04152d");
  Value pod = t.MustCreate(kPods, Pod("p"));
  t.Cite("316c0e8662 362c3b80e6 428dbafa2d 7a9cbd1484 9f1f04152d c8676c63f1 cf90ae0cf7 ed9161b172");
  std::string node = AwaitBound(t, "p");
  t.Expect(t.Get(kNodes, node).ok(), "the node exists: " + node);
  t.Expect(HasCondition(t.MustGet(kPods, "p"), "PodScheduled", "True"), "PodScheduled is True");
  t.Cite("cf90ae0cf7");
  AwaitEvent(t, pod, "Scheduled", "Successfully assigned " + t.ns() + "/p to " + node);
}

BEHAVIOUR("scheduling/assign/leaves-pods-of-another-scheduler") {
  t.MustCreate(kPods, Pod("other").With({"spec", "schedulerName"}, "nobody"));
  t.MustCreate(kPods, Pod("own"));
  t.Cite("2c893be4dd b7e28e505e");
  AwaitBound(t, "own");
  t.Cite("2c893be4dd 76426d35eb 96398b3a7e b7e28e505e");
  t.Always(
      "the other pod does not change",
      [&] {
        Value pod = t.MustGet(kPods, "other");
        return !IsBound(pod) && ConditionOf(pod, "PodScheduled").is_null();
      },
      1s);
}

BEHAVIOUR("scheduling/fit/counts-nodes-by-reason") {
  // Nodes that other tests make meanwhile are told from these three by a label.
  constexpr const char* kLabel = "kubeproof.test/fit";
  std::string mark = t.UniqueName("fit");
  for (const char* memory : {"8Gi", "8Gi", "64Mi"}) {
    BareNode(t, {.cpu = "1", .memory = memory, .labels = Obj({{kLabel, mark}})});
  }
  Value pod = WithRequest(WithRequest(PodForLabel("p", kLabel, mark), "cpu", "2"), "memory", "1Gi")
                  .With({"spec", "tolerations"}, Arr({Obj({{"operator", "Exists"}})}));
  pod = t.MustCreate(kPods, pod);
  t.Cite("5010e8e9d7 f566a0c878");
  std::string message = AwaitUnschedulable(t, "p", " 3 Insufficient cpu");
  t.EndCitation();
  t.ExpectSays(message, "0/");
  const int64_t others = NodesOf(message) - 3;
  t.Expect(NodesOf(message) < 0 || others >= t.cluster().nodes(), "the message counts the nodes: " + message);
  const std::string mismatch = " " + std::to_string(others) + " node(s) didn't match Pod's node affinity/selector";
  for (const std::string& words :
       {std::string(" nodes are available: "), std::string(" 1 Insufficient memory"), mismatch}) {
    t.ExpectSays(message, words);
  }
  t.Cite("e00e503ee2");
  t.ExpectEq(t.MustGet(kPods, "p").At({"status", "phase"}), "Pending", "phase");
  t.EndCitation();
  AwaitEvent(t, pod, "FailedScheduling", " nodes are available: ");
}

BEHAVIOUR("scheduling/fit/fills-a-node-to-the-brim-and-no-further") {
  std::string node = BareNode(t, {.cpu = "2"});
  for (const char* name : {"a", "b", "c", "d", "e"})
    t.MustCreate(kPods, WithRequest(PodFor(name, node), "cpu", "500m"));
  auto bound = [&] {
    std::vector<Value> pods = t.MustList(kPods);
    return std::count_if(pods.begin(), pods.end(), IsBound);
  };
  t.Cite("2a28b40e64 3143df8e5a 464a2ab309 77c9218528 7ca4fb3e69 7e0bb3950b 81feac162d 875b7d172c d8f15aefbb");
  t.Eventually("four of five have the node", [&] { return bound() == 4; });
  t.Always(
      "the fifth does not", [&] { return bound() == 4; }, 2s);
  for (const Value& pod : t.MustList(kPods)) {
    if (!IsBound(pod)) AwaitUnschedulable(t, NameOf(pod), "Insufficient cpu");
  }
}

BEHAVIOUR("scheduling/fit/counts-memory-and-number-of-pods") {
  std::string node = BareNode(t, {.memory = "1Gi", .pods = 2});
  t.Cite("ae2c9f36a3");
  t.MustCreate(kPods, WithRequest(PodFor("a", node), "memory", "600Mi"));
  t.Cite("464a2ab309 875b7d172c ae2c9f36a3");
  AwaitBound(t, "a");
  t.MustCreate(kPods, WithRequest(PodFor("b", node), "memory", "600Mi"));
  t.Cite("464a2ab309 875b7d172c ae2c9f36a3 be42b98fff");
  AwaitUnschedulable(t, "b", "1 Insufficient memory");
  t.EndCitation();
  t.MustDelete(kPods, "b");
  t.MustCreate(kPods, PodFor("c", node));
  AwaitBound(t, "c");
  t.MustCreate(kPods, PodFor("d", node));
  AwaitUnschedulable(t, "d", "1 Too many pods");
}

BEHAVIOUR("scheduling/fit/limits-stand-in-for-requests") {
  std::string node = BareNode(t, {.cpu = "1"});
  auto limited = [&](std::string_view name) {
    Value pod = PodFor(name, node);
    Value container = pod["spec"]["containers"][0].With("resources", Obj({{"limits", Obj({{"cpu", "600m"}})}}));
    return pod.With({"spec", "containers"}, Arr({container}));
  };
  t.MustCreate(kPods, limited("a"));
  AwaitBound(t, "a");
  t.MustCreate(kPods, limited("b"));
  AwaitUnschedulable(t, "b", "Insufficient cpu");
}

BEHAVIOUR("scheduling/fit/gives-a-host-port-to-one-pod") {
  const std::string node = BareNode(t);
  const auto create = [&](std::string_view name, int64_t number, std::string_view protocol, std::string_view address) {
    Value port = Obj({{"containerPort", 80}, {"hostPort", number}, {"protocol", protocol}});
    if (!address.empty()) port = port.With("hostIP", address);
    const Value pod = PodFor(name, node);
    t.MustCreate(kPods,
                 pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("ports", Arr({port}))})));
  };
  constexpr char kTaken[] = "node(s) didn't have free ports for the requested pod ports";
  create("first", 8080, "TCP", "");
  AwaitBound(t, "first");
  create("same", 8080, "TCP", "");
  create("one-address", 8080, "TCP", "192.0.2.1");
  for (const char* name : {"same", "one-address"}) AwaitUnschedulable(t, name, kTaken);
  create("other-protocol", 8080, "UDP", "");
  create("here", 8081, "TCP", "192.0.2.1");
  create("there", 8081, "TCP", "192.0.2.2");
  for (const char* name : {"other-protocol", "here", "there"}) AwaitBound(t, name);
  t.MustDelete(kPods, "one-address");
  client::DeleteOptions at_once;
  at_once.grace_period_seconds = 0;
  t.MustDelete(kPods, "first", at_once);
  t.ExpectEq(AwaitBound(t, "same"), node, "the node whose port is free again");
}

BEHAVIOUR("scheduling/selector/wants-all-labels") {
  const Value node = OpenNodes(t, 1)[0];
  const auto create = [&](std::string_view name, const Value& system) {
    const Value selector = Obj({{kHostnameLabel, HostnameOf(node)}, {"kubernetes.io/os", system}});
    t.MustCreate(kPods, Pod(name).With({"spec", "nodeSelector"}, selector));
  };
  create("fits", node["metadata"]["labels"]["kubernetes.io/os"]);
  create("misfits", "none");
  t.Cite(
      "040711c4f3 3163856d05 362c3b80e6 7526b454a9 7c9ce536ed 81feac162d 8f2d00292f 9df5236b70 a8246d14fb caebbae332 "
      "e78e48d8ad");
  t.ExpectEq(AwaitBound(t, "fits"), NameOf(node), "the node with both labels");
  t.Cite(
      "040711c4f3 3163856d05 341af5b955 362c3b80e6 7526b454a9 7c9ce536ed 81feac162d 8f2d00292f a8246d14fb caebbae332 "
      "e78e48d8ad");
  AwaitUnschedulable(t, "misfits", "node(s) didn't match Pod's node affinity/selector");
}

BEHAVIOUR("scheduling/affinity/operators-of-required-terms") {
  std::string node = BareNode(t, {.labels = Obj({{"disk", "ssd"}, {"generation", "5"}})});
  auto expression = [](std::string_view key, std::string_view op, std::initializer_list<Value> values) {
    Value e = Obj({{"key", key}, {"operator", op}});
    return values.size() == 0 ? e : e.With("values", Arr(values));
  };
  const std::vector<std::pair<Value, bool>> table = {
      {expression("disk", "In", {"hdd", "ssd"}), true}, {expression("disk", "In", {"hdd"}), false},
      {expression("disk", "NotIn", {"hdd"}), true},     {expression("disk", "NotIn", {"hdd", "ssd"}), false},
      {expression("absent", "NotIn", {"x"}), true},     {expression("disk", "Exists", {}), true},
      {expression("absent", "Exists", {}), false},      {expression("absent", "DoesNotExist", {}), true},
      {expression("disk", "DoesNotExist", {}), false},  {expression("generation", "Gt", {"4"}), true},
      {expression("generation", "Gt", {"5"}), false},   {expression("generation", "Lt", {"6"}), true},
      {expression("generation", "Lt", {"5"}), false},   {expression("absent", "Gt", {"1"}), false},
  };
  auto name = [](size_t row) { return "row-" + std::to_string(row); };
  for (size_t row = 0; row < table.size(); ++row) {
    t.MustCreate(kPods, WithExpression(PodFor(name(row), node), table[row].first));
  }
  t.Cite("5b283ea503 67ce117193 7f031dc5ff 8c508138be ce03bd65ca f0a5604a6a ffcb462de2");
  for (size_t row = 0; row < table.size(); ++row) {
    const Value& e = table[row].first;
    t.Step(name(row) + ": " + e["key"].str() + " " + e["operator"].str() + (table[row].second ? " fits" : " does not"));
    if (table[row].second) {
      AwaitBound(t, name(row));
    } else {
      AwaitUnschedulable(t, name(row));
    }
  }
}

BEHAVIOUR("scheduling/affinity/terms-are-alternatives") {
  const std::vector<Value> nodes = OpenNodes(t, 1);
  const auto absent = [](std::string_view label) {
    return Obj({{"matchExpressions", Arr({Obj({{"key", label}, {"operator", "Exists"}})})}});
  };
  t.MustCreate(kPods, WithRequiredTerms(Pod("either"), Arr({absent("kubeproof.test/a"), TermFor(nodes)})));
  t.MustCreate(kPods, WithRequiredTerms(Pod("neither"), Arr({absent("kubeproof.test/a"), absent("kubeproof.test/b")})));
  t.ExpectEq(AwaitBound(t, "either"), NameOf(nodes[0]), "the node that matches the second term");
  AwaitUnschedulable(t, "neither", "node(s) didn't match Pod's node affinity/selector");
}

BEHAVIOUR("scheduling/affinity/selects-nodes-by-name") {
  const std::vector<Value> nodes = OpenNodes(t, 2);
  const auto create = [&](std::string_view name, std::string_view op, const std::string& node) {
    const Value field = Obj({{"key", "metadata.name"}, {"operator", op}, {"values", Arr({node})}});
    t.MustCreate(kPods, WithRequiredTerms(Pod(name), Arr({TermFor(nodes).With("matchFields", Arr({field}))})));
  };
  create("here", "In", NameOf(nodes[0]));
  create("elsewhere", "NotIn", NameOf(nodes[0]));
  t.Cite("9df5236b70");
  t.ExpectEq(AwaitBound(t, "here"), NameOf(nodes[0]), "the node with the name");
  t.EndCitation();
  t.ExpectEq(AwaitBound(t, "elsewhere"), NameOf(nodes[1]), "the node with another name");
}

BEHAVIOUR("scheduling/affinity/may-name-a-nonexistent-node") {
  const Value field = Obj({{"key", "metadata.name"}, {"operator", "In"}, {"values", Arr({t.UniqueName("node")})}});
  t.MustCreate(kPods,
               WithRequiredTerms(Pod("nowhere"), Arr({TermFor(OpenNodes(t, 1)).With("matchFields", Arr({field}))})));
  AwaitUnschedulable(t, "nowhere");
}

BEHAVIOUR("scheduling/fit/a-huge-cpu-request-does-not-overflow") {
  const Value pod = Pod("huge");
  const Value container = pod["spec"]["containers"][0].With("resources", Obj({{"requests", Obj({{"cpu", "1Ei"}})}}));
  t.MustCreate(kPods, pod.With({"spec", "containers"}, Arr({container})));
  AwaitUnschedulable(t, "huge");
}

BEHAVIOUR("scheduling/taints/keep-away-what-does-not-tolerate-them") {
  std::string node = BareNode(t);
  AddTaint(t, node, Obj({{"key", "gpu"}, {"value", "yes"}, {"effect", "NoSchedule"}}));
  const std::string mark = Marked(t, node);
  auto with = [&](std::string_view name, const Value& toleration) {
    Value pod = PodForLabel(name, "mark", mark);
    return pod.With({"spec", "tolerations"}, pod["spec"]["tolerations"].Append(toleration));
  };
  t.MustCreate(kPods, PodForLabel("none", "mark", mark));
  t.MustCreate(kPods, with("wrong", Obj({{"key", "gpu"}, {"operator", "Equal"}, {"value", "no"}})));
  t.MustCreate(kPods, with("effect", Obj({{"key", "gpu"}, {"operator", "Exists"}, {"effect", "NoExecute"}})));
  t.MustCreate(kPods, with("equal", Obj({{"key", "gpu"}, {"value", "yes"}, {"effect", "NoSchedule"}})));
  t.MustCreate(kPods, with("exists", Obj({{"key", "gpu"}, {"operator", "Exists"}})));
  t.MustCreate(kPods, with("all", Obj({{"operator", "Exists"}})));
  t.Cite("020ac7d463 1e0cb84c8f 34ac4d1af9 5010e8e9d7 5c0b77037d a133464b85 a8ceaaca48 aafaac600b d1610df16e");
  for (const char* name : {"equal", "exists", "all"}) AwaitBound(t, name);
  t.Cite("5c0b77037d a133464b85 aafaac600b d1610df16e");
  for (const char* name : {"none", "wrong", "effect"}) {
    AwaitUnschedulable(t, name, "node(s) had untolerated taint");
  }
}

BEHAVIOUR("scheduling/unschedulable/node-gets-no-pod") {
  std::string node = BareNode(t);
  t.Cite("9ede8a1fbe");
  t.MustPatch(kNodes, node, client::PatchType::kMerge, Obj({{"spec", Obj({{"unschedulable", true}})}}));
  t.MustCreate(kPods, PodForLabel("p", "mark", Marked(t, node)));
  t.Cite("6ad43b6f72 9ede8a1fbe");
  AwaitUnschedulable(t, "p", "node(s) were unschedulable");
  t.Cite("6ad43b6f72 fa218c1d0d");
  t.MustPatch(kNodes, node, client::PatchType::kMerge, Obj({{"spec", Obj({{"unschedulable", false}})}}));
  t.ExpectEq(AwaitBound(t, "p"), node, "the node once it is schedulable");
}

BEHAVIOUR("scheduling/explain/names-a-taint-before-other-reasons") {
  const std::string node = BareNode(t, {.cpu = "1"});
  const Value pod = Pod("p").With({"spec", "nodeSelector"}, Obj({{"kubernetes.io/hostname", node}}));
  t.MustCreate(kPods, WithRequest(pod, "cpu", "1000"));
  const std::string message = AwaitUnschedulable(t, "p", "untolerated taint");
  t.Expect(message.find("Insufficient cpu") == std::string::npos, "the lack of room there is not named: " + message);
}

}  // namespace kp::conformance
