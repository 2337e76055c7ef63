#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kNodes;

namespace {

// Out of use, so that no pod of somebody else comes here.
Value NodeWith(std::string_view spec, std::string_view status = "{}") {
  return Named("a").With("spec", Json(spec).With("unschedulable", true)).With("status", Json(status));
}

}  // namespace

BEHAVIOUR("validation/nodes/taints") {
  const auto tainted = [](std::string_view taints) { return NodeWith(In(R"({"taints": [{%}]})", taints)); };
  // So the fields are called, though taints belong to the spec.
  const std::string first = "metadata.taints[0]";
  t.Cite("718c9564dd");
  ExpectAccepted(t, kNodes,
                 {{"one key with two effects", tainted(R"("key": "a.b/c", "value": "d", "effect": "NoSchedule"},
                      {"key": "a.b/c", "value": "d", "effect": "NoExecute")")}});
  t.Cite("0c263d3760 718c9564dd");
  ExpectRefused(
      t, kNodes,
      {{"one key and effect twice", tainted(R"("key": "a", "effect": "NoSchedule"},
                      {"key": "a", "value": "b", "effect": "NoSchedule")"),
        "metadata.taints[1]", kDuplicate},
       {"a space in a key", tainted(R"("key": "a b", "effect": "NoSchedule")"), first + ".key"},
       {"a space in a value", tainted(R"("key": "a", "value": "b c", "effect": "NoSchedule")"), first + ".value"},
       {"no effect", tainted(R"("key": "a")"), first + ".effect", kRequired},
       {"an unknown effect", tainted(R"("key": "a", "effect": "NoPods")"), first + ".effect", kNotSupported}});
}

BEHAVIOUR("validation/nodes/ranges-of-pods") {
  ExpectAccepted(t, kNodes, {{"one of each family", NodeWith(R"({"podCIDRs": ["10.99.1.0/24", "2001:db8::/64"]})")}});
  ExpectRefused(
      t, kNodes,
      {{"an address", NodeWith(R"({"podCIDR": "10.99.1.1"})"), "spec.podCIDRs[0]"},
       {"a prefix that is too long", NodeWith(R"({"podCIDR": "10.99.1.0/33"})"), "spec.podCIDRs[0]"},
       {"two of one family", NodeWith(R"({"podCIDRs": ["10.99.1.0/24", "10.99.2.0/24"]})"), "spec.podCIDRs"}});
}

BEHAVIOUR("validation/nodes/resources") {
  const auto having = [](std::string_view amounts) { return NodeWith("{}", In(R"({"capacity": {%}})", amounts)); };
  ExpectAccepted(t, kNodes, {{"part of a processor", having(R"("cpu": "1500m")")}});
  t.Cite("04c0be73d8");
  ExpectRefused(t, kNodes,
                {{"a negative amount", having(R"("cpu": "-1")"), "status.capacity.cpu"},
                 {"half a pod", having(R"("pods": "1500m")"), "status.capacity.pods"},
                 {"half a device", NodeWith("{}", R"({"allocatable": {"example.com/gpu": "500m"}})"),
                  "status.allocatable.example.com/gpu"}});
}

BEHAVIOUR("validation/nodes/changes") {
  const std::string name = t.UniqueName("node");
  t.Step("create a node with a status");
  t.Cite("1535a6a003");
  const Value made = t.MustCreate(
      kNodes, NodeWith(R"({"podCIDR": "10.99.1.0/24", "providerID": "kp://a"})",
                       R"({"capacity": {"cpu": "4"}, "addresses": [{"type": "InternalIP", "address": "192.0.2.1"}]})")
                  .With({"metadata", "name"}, name));
  t.ExpectEq(made["status"]["capacity"]["cpu"], "4", "the capacity that it was made with");
  t.EndCitation();
  const Changed node{kNodes, name};
  ExpectAccepted(t, node, {{"a taint", Json(R"({"spec": {"taints": [{"key": "a", "effect": "NoSchedule"}]}})")}});
  ExpectRefused(t, node,
                {{"another range", Json(R"({"spec": {"podCIDR": "10.99.2.0/24", "podCIDRs": ["10.99.2.0/24"]}})"),
                  "spec.podCIDRs", kForbidden},
                 {"another provider", Json(R"({"spec": {"providerID": "kp://b"}})"), "spec.providerID", ""}});
  ExpectRefused(t, Changed{kNodes, name, "status"},
                {{"an address twice", Json(R"({"status": {"addresses": [{"type": "InternalIP", "address": "192.0.2.1"},
                      {"type": "InternalIP", "address": "192.0.2.1"}]}})"),
                  "status.addresses[1]", kDuplicate}});
}

BEHAVIOUR("validation/namespaces/finalizers") {
  const auto held_by = [](std::string_view name) { return Named("a").With({"spec", "finalizers"}, Arr({name})); };
  ExpectAccepted(t, client::kNamespaces,
                 {{"the server's own", held_by("kubernetes")}, {"one with a domain", held_by("example.com/guard")}});
  ExpectRefused(t, client::kNamespaces,
                {{"one without a domain", held_by("guard"), "spec.finalizers"},
                 {"a space", held_by("example.com/a b"), "spec.finalizers"}});
}

}  // namespace kp::conformance
