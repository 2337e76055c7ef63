// A pod gets its node once.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/nodes/open_nodes.h"

namespace kp::conformance {

using client::kPods;

namespace {

// A pod that no scheduler of the cluster's takes care of.
Value Unclaimed(std::string_view name) { return Pod(name).With({"spec", "schedulerName"}, "nobody"); }

Value BindingOf(const std::string& pod, std::string_view node, std::string_view kind = "Node") {
  return Obj({{"apiVersion", "v1"},
              {"kind", "Binding"},
              {"metadata", Obj({{"name", pod}})},
              {"target", Obj({{"apiVersion", "v1"}, {"kind", kind}, {"name", node}})}});
}

Context::ApiResult Bind(Context& t, const std::string& pod, std::string_view node, std::string_view kind = "Node") {
  return t.CreateAt({kPods, t.ns(), pod, "binding"}, BindingOf(pod, node, kind));
}

// Releases differ in the code: the field is in the message.
void ExpectRefusal(Context& t, const Context::ApiResult& bound, std::string_view field) {
  const bool refused = !bound.ok() && (bound.error().code() == 500 || bound.error().code() == 422) &&
                       t.Says(bound.error().message(), field);
  t.Expect(refused, "refused because of " + std::string(field) + ", not " + bound.status().ToString());
}

// The answer to an earlier try may have been lost, where calls are repeated.
void MustBind(Context& t, const std::string& pod, const std::string& node) {
  Context::ApiResult bound = Bind(t, pod, node);
  bool before = !bound.ok() && bound.error().code() == 409 && t.MustGet(kPods, pod)["spec"]["nodeName"] == Value(node);
  if (!before) t.Must(bound, "bind " + pod);
}

std::string SomeNode(Context& t) { return NameOf(OpenNodes(t, 1)[0]); }

Context::ApiResult PatchNodeName(Context& t, const std::string& pod, std::string_view node) {
  return t.Patch(kPods, pod, client::PatchType::kStrategic, Obj({{"spec", Obj({{"nodeName", node}})}}));
}

}  // namespace

BEHAVIOUR("pods/binding/sets-the-node-once") {
  std::string node = SomeNode(t);
  t.MustCreate(kPods, Unclaimed("p"));
  t.Cite("83b04e8985 89fec10f4e 96398b3a7e b2cf7ec79a");
  MustBind(t, "p", node);
  Value pod = t.MustGet(kPods, "p");
  t.ExpectEq(pod["spec"]["nodeName"], node, "nodeName");
  t.Cite("96398b3a7e");
  t.Expect(HasCondition(pod, "PodScheduled", "True"), "the condition PodScheduled is True");
  t.Cite("ac65969f43");
  t.Once([&] {
    t.ExpectError(Bind(t, "p", "another"), 409, "Conflict", "already assigned to node");
    t.ExpectError(Bind(t, "p", node), 409, "Conflict", "already assigned to node");
  });
  t.ExpectEq(t.MustGet(kPods, "p")["spec"]["nodeName"], node, "nodeName after the refused bindings");
}

BEHAVIOUR("pods/binding/wants-a-node-as-target") {
  t.MustCreate(kPods, Unclaimed("p"));
  t.Once([&] {
    ExpectRefusal(t, Bind(t, "p", "somewhere", "Pod"), "target.kind");
    ExpectRefusal(t, Bind(t, "p", ""), "target.name");
  });
  t.ExpectError(Bind(t, "none", "somewhere"), 404, "NotFound");
  t.Expect(t.MustGet(kPods, "p")["spec"]["nodeName"].empty(), "the pod has no node");
}

BEHAVIOUR("pods/binding/node-name-at-creation-needs-no-scheduler") {
  std::string node = SomeNode(t);
  t.MustCreate(kPods, Unclaimed("p").With({"spec", "nodeName"}, node));
  t.Cite("026bee04e2 4b79c57fe4 4bca291a17 9299e62c6d d2b244e9c8");
  Value pod = AwaitReadyPod(t, "p");
  t.ExpectEq(pod["spec"]["nodeName"], node, "nodeName");
  t.EndCitation();
  t.Expect(HasCondition(pod, "PodScheduled", "True"), "the condition PodScheduled is True");
}

BEHAVIOUR("pods/binding/by-patch-of-the-node-name") {
  std::string node = SomeNode(t);
  t.MustCreate(kPods, Unclaimed("p"));
  t.Must(PatchNodeName(t, "p", node), "patch spec.nodeName");
  Value pod = AwaitReadyPod(t, "p");
  t.ExpectEq(pod["spec"]["nodeName"], node, "nodeName");
  t.Expect(HasCondition(pod, "PodScheduled", "True"), "the condition PodScheduled is True");
  t.Step("a second node is refused");
  auto second = PatchNodeName(t, "p", "another");
  t.Expect(!second.ok() && (second.error().code() == 409 || second.error().code() == 422),
           "the second patch is refused");
  t.ExpectEq(t.MustGet(kPods, "p")["spec"]["nodeName"], node, "nodeName after the refused patch");
}

BEHAVIOUR("pods/binding/by-the-collection-brings-no-zone") {
  const std::string node = BareNode(t, {.labels = Obj({{"topology.kubernetes.io/zone", "east-1"}})});
  const auto zone_of = [&](const std::string& pod) {
    return t.MustGet(kPods, pod)["metadata"]["labels"]["topology.kubernetes.io/zone"];
  };
  t.MustCreate(kPods, Unclaimed("p"));
  MustBind(t, "p", node);
  t.Cite("7128ee9b5a");
  t.ExpectEq(zone_of("p"), "east-1", "the zone of a pod that is bound by its own path");
  t.EndCitation();
  t.MustCreate(kPods, Unclaimed("q"));
  t.Once([&] { t.Must(t.Create({"", "v1", "bindings"}, BindingOf("q", node)), "post a binding to the collection"); });
  t.ExpectEq(t.MustGet(kPods, "q")["spec"]["nodeName"], node, "nodeName");
  t.ExpectEq(zone_of("q"), Value(), "the zone of a pod that is bound by the collection");
}

}  // namespace kp::conformance
