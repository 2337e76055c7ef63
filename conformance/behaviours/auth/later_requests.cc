// Permissions that depend on more than the request line: what a pod has gained, and whether an apply creates.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::kSecrets;
using client::PatchType;

BEHAVIOUR("auth/node/reads-what-ephemeral-containers-refer-to") {
  const std::string node = BareNode(t);
  const fixtures::Identity kubelet{.user = "system:node:" + node, .groups = {"system:nodes"}};
  for (const char* name : {"first", "later"}) t.MustCreate(kSecrets, Named(name));
  const Value volumes = Json(R"([{"name": "v", "secret": {"secretName": "first"}}])");
  t.MustCreate(kPods, PodFor("p", node).With({"spec", "nodeName"}, node).With({"spec", "volumes"}, volumes));
  t.As(kubelet, [&] {
    t.Eventually("the kubelet may read the Secret of the volume", [&] { return t.Get(kSecrets, "first").ok(); });
    t.ExpectError(t.Get(kSecrets, "later"), 403, "Forbidden");
  });
  const Value patch = Json(R"({"spec": {"ephemeralContainers": [
      {"name": "debug", "image": "i", "envFrom": [{"secretRef": {"name": "later"}}]}]}})");
  t.Must(t.Patch(kPods, "p", PatchType::kStrategic, patch, "ephemeralcontainers"), "add an ephemeral container");
  t.As(kubelet, [&] {
    t.Eventually("the kubelet may read the Secret of the new container", [&] { return t.Get(kSecrets, "later").ok(); });
  });
}

BEHAVIOUR("auth/rbac/apply-says-that-create-is-missing") {
  const std::string user = NewUser(t);
  Grant(t, user, "patch", Arr({Rule({"get", "patch"}, {""}, {"configmaps"})}));
  AwaitMayGet(t, user, {kConfigMaps, t.ns(), "a", ""}, true, "the Role is in effect");
  const Value configuration = Named("a").With("apiVersion", "v1").With("kind", "ConfigMap");
  t.As({.user = user}, [&] {
    t.ExpectError(t.Patch(kConfigMaps, "a", PatchType::kApply, configuration, "", {.field_manager = "ann"}), 403,
                  "Forbidden", "cannot create resource");
  });
}

}  // namespace kp::conformance
