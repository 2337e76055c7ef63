// What a kubelet may do with its credentials: tend its own node, and what the pods there need.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/behaviours/validation/rules.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kNodes;
using client::kPods;
using client::kSecrets;
using client::PatchType;

namespace {

fixtures::Identity KubeletOf(const std::string& node) {
  return {.user = "system:node:" + node, .groups = {"system:nodes"}};
}

Value Secret(std::string_view name) {
  return Obj({{"apiVersion", "v1"}, {"kind", "Secret"}, {"metadata", Obj({{"name", name}})}});
}

Value Labelled(std::string_view key) { return Obj({{"metadata", Obj({{"labels", Obj({{key, "x"}})}})}}); }

}  // namespace

BEHAVIOUR("auth/node/reads-what-its-pods-use") {
  const std::string node = BareNode(t);
  const std::string other = BareNode(t);
  for (const char* name : {"used", "unused"}) {
    t.MustCreate(kSecrets, Secret(name));
    t.MustCreate(kConfigMaps, ConfigMap(name));
  }
  const Value volumes = Arr({Obj({{"name", "s"}, {"secret", Obj({{"secretName", "used"}})}}),
                             Obj({{"name", "c"}, {"configMap", Obj({{"name", "used"}})}})});
  t.MustCreate(kPods, PodFor("p", node).With({"spec", "volumes"}, volumes));
  AwaitBound(t, "p");
  const Value bound =
      Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"name", "p"}, {"uid", UidOf(t.MustGet(kPods, "p"))}});
  const Value request = Obj({{"apiVersion", "authentication.k8s.io/v1"},
                             {"kind", "TokenRequest"},
                             {"spec", Obj({{"boundObjectRef", bound}})}});
  const client::ObjectRef token{client::kServiceAccounts, t.ns(), "default", "token"};
  t.Cite("00096beda4 47bd671f8b 6e34689590 b71a1f9f9e");
  t.As(KubeletOf(node), [&] {
    t.Eventually("its kubelet may read the Secret of a pod there", [&] { return t.Get(kSecrets, "used").ok(); });
    t.Must(t.Get(kConfigMaps, "used"), "read the ConfigMap");
    t.Must(t.CreateAt(token, request), "request a token for the pod");
    t.ExpectError(t.Get(kSecrets, "unused"), 403, "Forbidden", "no relationship found");
    t.ExpectError(t.Get(kConfigMaps, "unused"), 403, "Forbidden", "no relationship found");
    t.ExpectError(t.List(kSecrets), 403, "Forbidden");
    t.ExpectError(t.CreateAt(token, request.Without({"spec", "boundObjectRef"})), 403, "Forbidden");
  });
  t.Cite("00096beda4 47bd671f8b b71a1f9f9e");
  t.As(KubeletOf(other), [&] {
    t.ExpectError(t.Get(kSecrets, "used"), 403, "Forbidden", "no relationship found");
    if (IsSince(t, 32)) t.ExpectError(t.Get(kPods, "p"), 403, "Forbidden");  // AuthorizeNodeWithSelectors
    t.ExpectError(t.CreateAt(token, request), 403, "Forbidden");
  });
}

BEHAVIOUR("auth/node/reads-what-containers-refer-to") {
  const std::string node = BareNode(t);
  for (const char* name : {"variable", "all", "first", "pull", "projected"}) {
    t.MustCreate(kSecrets, Secret(name));
    t.MustCreate(kConfigMaps, ConfigMap(name));
  }
  const auto variable = [](const char* source, const char* name) {
    return Obj({{"name", "V"}, {"valueFrom", Obj({{source, Obj({{"name", name}, {"key", "k"}})}})}});
  };
  const auto named = [](const char* source, const char* name) { return Obj({{source, Obj({{"name", name}})}}); };
  const Value pod = PodFor("p", node);
  const Value container = pod["spec"]["containers"][0];
  const Value first =
      container.With("name", "first").With("env", Arr({variable("secretKeyRef", "first")})).With("args", Arr({"true"}));
  const Value sources = Arr({named("secret", "projected"), named("configMap", "projected")});
  t.MustCreate(kPods,
               pod.With({"spec", "initContainers"}, Arr({first}))
                   .With({"spec", "containers"},
                         Arr({container.With("env", Arr({variable("configMapKeyRef", "variable")}))
                                  .With("envFrom", Arr({named("secretRef", "all"), named("configMapRef", "all")}))}))
                   .With({"spec", "imagePullSecrets"}, Arr({Obj({{"name", "pull"}})}))
                   .With({"spec", "volumes"}, Arr({Obj({{"name", "v"}, {"projected", Obj({{"sources", sources}})}})})));
  AwaitBound(t, "p");
  t.As(KubeletOf(node), [&] {
    t.Eventually("its kubelet may read the first of them", [&] { return t.Get(kSecrets, "all").ok(); });
    for (const char* name : {"first", "pull", "projected"})
      t.Must(t.Get(kSecrets, name), "read Secret " + std::string(name));
    for (const char* name : {"variable", "all", "projected"})
      t.Must(t.Get(kConfigMaps, name), "read ConfigMap " + std::string(name));
    t.ExpectError(t.Get(kSecrets, "variable"), 403, "Forbidden", "no relationship found");
    t.ExpectError(t.Get(kConfigMaps, "first"), 403, "Forbidden", "no relationship found");
  });
}

BEHAVIOUR("auth/node/loses-what-its-pods-no-longer-use") {
  const std::string node = BareNode(t);
  t.MustCreate(kSecrets, Secret("used"));
  const Value volume = Obj({{"name", "s"}, {"secret", Obj({{"secretName", "used"}})}});
  for (const char* name : {"one", "other"}) {
    t.MustCreate(kPods, PodFor(name, node).With({"spec", "volumes"}, Arr({volume})));
    AwaitBound(t, name);
  }
  const auto may_read = [&] {
    bool may = false;
    t.As(KubeletOf(node), [&] { may = t.Get(kSecrets, "used").ok(); });
    return may;
  };
  t.Eventually("its kubelet may read the Secret", may_read);
  const auto remove = [&](const char* name) {
    t.MustDelete(kPods, name, {.grace_period_seconds = 0});
    t.EventuallyGone(kPods, name);
  };
  remove("one");
  t.Always("it may while another pod on the node uses it", may_read, 1s);
  remove("other");
  t.Eventually("it may no longer", [&] { return !may_read(); });
}

BEHAVIOUR("auth/node/writes-only-about-itself") {
  const std::string node = BareNode(t);
  const std::string other = BareNode(t);
  t.MustCreate(kPods, PodFor("p", node));
  AwaitBound(t, "p");
  const Value ready = Obj({{"type", "Ready"}, {"status", "False"}});
  const Value status = Obj({{"status", Obj({{"conditions", Arr({ready})}})}});
  t.As(KubeletOf(node), [&] {
    t.Must(t.Patch(kPods, "p", PatchType::kStrategic, status, "status"), "write the status of a pod there");
    t.Must(t.Patch(kNodes, node, PatchType::kMerge, Labelled("node.kubernetes.io/disk")), "label its own node");
    t.ExpectError(t.Patch(kNodes, node, PatchType::kMerge, Labelled("node-restriction.kubernetes.io/safe")), 403,
                  "Forbidden", "is not allowed to modify labels");
    t.ExpectError(t.Patch(kNodes, node, PatchType::kMerge, Labelled("node-role.kubernetes.io/control-plane")), 403,
                  "Forbidden", "is not allowed to modify labels");
    t.ExpectError(t.Patch(kNodes, node, PatchType::kMerge, Obj({{"spec", Obj({{"taints", Value()}})}})), 403,
                  "Forbidden", "is not allowed to modify taints");
    t.ExpectError(t.Patch(kNodes, other, PatchType::kMerge, Labelled("a")), 403, "Forbidden",
                  "is not allowed to modify node");
    t.ExpectError(t.Create(kPods, PodFor("mine", node)), 403, "Forbidden", "can only create mirror pods");
  });
  t.As(KubeletOf(other), [&] {
    t.ExpectError(t.Patch(kPods, "p", PatchType::kStrategic, status, "status"), 403, "Forbidden",
                  "can only update pod status for pods with spec.nodeName set to itself");
    t.ExpectError(t.Delete(kPods, "p"), 403, "Forbidden", "can only delete pods with spec.nodeName set to itself");
  });
}

}  // namespace kp::conformance
