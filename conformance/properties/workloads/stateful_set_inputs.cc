#include "conformance/properties/workloads/stateful_set_inputs.h"

namespace kp::conformance::workloads {
namespace {

Value DrawUpdateStrategy(Draw& draw) {
  Value strategy = Value::EmptyObject();
  draw.Set(strategy, "type", {nullptr, nullptr, "RollingUpdate", "RollingUpdate", "OnDelete"});
  if (strategy["type"] == Value("OnDelete")) return strategy;
  Value rolling = Value::EmptyObject();
  draw.Set(rolling, "partition", {nullptr, nullptr, nullptr, 0, 1, 1, 2, 5});
  draw.Set(rolling, "maxUnavailable", {nullptr, nullptr, 1, 2, 3, "10%", "50%", "100%"});
  return rolling.empty() ? strategy : strategy.With("rollingUpdate", rolling);
}

Value DrawSetAction(Draw& draw) {
  return Obj({{"do", draw.Pick("do", {"heal",      "heal",        "available",  "available", "update", "update",
                                      "scale",     "scale",       "scale",      "unready",   "ready",  "Failed",
                                      "Succeeded", "hold",        "release",    "delete",    "delete", "partition",
                                      "start",     "whenDeleted", "whenScaled", "strategy"})},
              {"number", draw.Between("number", 0, 4)}});
}

}  // namespace

Value DrawStatefulSet(Draw& draw) {
  Value spec = Obj({{"serviceName", "service"}, {"updateStrategy", draw.One("updateStrategy", DrawUpdateStrategy)}});
  draw.Set(spec, "replicas", {nullptr, 2, 3, 3, 4, 0});
  draw.Set(spec, "podManagementPolicy", {nullptr, "OrderedReady", "Parallel", "Parallel"});
  draw.Set(spec, "minReadySeconds", {nullptr, kLongReadySeconds});
  draw.Set(spec, "revisionHistoryLimit", {nullptr, 0, 1});
  draw.Set(spec, "ordinals", {nullptr, nullptr, Yaml("{start: 0}"), Yaml("{start: 1}"), Yaml("{start: 8}")});
  Value policy = Value::EmptyObject();
  for (const char* key : {"whenDeleted", "whenScaled"}) draw.Set(policy, key, {nullptr, "Retain", "Delete", "Delete"});
  return Obj({{"spec", spec.With("persistentVolumeClaimRetentionPolicy", policy)},
              {"claims", draw.Pick("claims", {Value::EmptyArray(), Arr({"a"}), Arr({"a"}), Arr({"a", "b"})})},
              {"first pods", draw.Pick("first pods", {"Pending", "available", "available", "held", "held"})},
              {"updates first", draw.Flag("updates first")},
              {"actions", draw.List("actions", 2, 16, DrawSetAction)},
              {"completes", draw.Flag("completes")}});
}

Value StatefulSetWithClaims(Trial& t, const Value& spec, const Value& claims) {
  Value set = Workload(t, "StatefulSet", "set", spec, Obj({{"version", "0"}}));
  set =
      set.With({"spec", "template", "spec", "volumes"}, Yaml("[{name: a, emptyDir: {}}, {name: other, emptyDir: {}}]"));
  for (const Value& name : claims.items()) {
    const Value claim = ClaimTemplate(t, name.AsString()).With({"metadata", "name"}, name);
    set = set.With({"spec", "volumeClaimTemplates"}, set["spec"]["volumeClaimTemplates"].Append(claim));
  }
  return set;
}

Value ClaimTemplate(Trial& t, std::string_view name) {
  const Value spec = Obj({{"storageClassName", t.Name("missing")}, {"accessModes", Arr({"ReadWriteOnce"})}});
  return WithLabels(Value(), Obj({{"trial", t.prefix()}, {"kubeproof.test/claim", name}}))
      .With({"metadata", "annotations", "kubeproof.test/claim"}, name)
      .With("spec", spec.With({"resources", "requests", "storage"}, name == "a" ? "1Mi" : "2Mi"));
}

std::string WrongIdentity(const Value& pod, const std::string& name, const Value& claims) {
  Value volumes;
  for (const Value& volume : pod["spec"]["volumes"].items()) {
    volumes =
        volumes.With(volume["name"].AsString(), volume["persistentVolumeClaim"]["claimName"].AsString("no claim"));
  }
  Value expected = WithLabels(Named(name), Obj({{"statefulset.kubernetes.io/pod-name", name},
                                                {"apps.kubernetes.io/pod-index", name.substr(name.rfind('-') + 1)}}));
  expected = expected.With(
      "spec", Yaml("{subdomain: service, volumes: {a: no claim, other: no claim}}").With("hostname", name));
  for (const Value& claim : claims.items()) {
    expected = expected.With({"spec", "volumes", claim.AsString()}, claim.str() + "-" + name);
  }
  return WrongField(pod.With({"spec", "volumes"}, volumes), expected);
}

}  // namespace kp::conformance::workloads
