// The Services, claims and other objects that ResourceQuotas admit and count.
#include <algorithm>
#include <map>

#include "conformance/properties/admission/quota_trial.h"
#include "conformance/trials/model.h"

namespace kp::conformance {
namespace {

constexpr std::string_view kIgnoresHealthCheck = "quota-ignores-the-health-check-node-port";
constexpr std::string_view kOfClass = ".storageclass.storage.k8s.io/";

class CountedObjects : public Counted {
 public:
  explicit CountedObjects(client::Resource resource) : resource_(std::move(resource)) {}
  client::Resource resource() const override { return resource_; }
  Value Usage(const Value&, const Reading&) const override {
    return Obj({{resource_.plural, 1000}, {"count/" + resource_.QualifiedName(), 1000}});
  }

 private:
  client::Resource resource_;
};

class CountedServices final : public CountedObjects {
 public:
  CountedServices() : CountedObjects(client::kServices) {}
  Value Usage(const Value& service, const Reading& reading) const override {
    const Value& spec = service["spec"];
    const bool is_balancer = spec["type"] == Value("LoadBalancer");
    const bool has_ports =
        spec["type"] == Value("NodePort") || (is_balancer && spec["allocateLoadBalancerNodePorts"].AsBool(true));
    const bool has_check =
        is_balancer && spec["externalTrafficPolicy"] == Value("Local") && !reading.contains(kIgnoresHealthCheck);
    return CountedObjects::Usage(service, reading)
        .With("services.loadbalancers", is_balancer ? 1000 : 0)
        .With("services.nodeports", 1000 * ((has_ports ? spec["ports"].size() : 0) + (has_check ? 1 : 0)));
  }
  bool IsReleasedLate(const Value& service, const Value& patch) const override {
    return service["spec"]["type"] == patch["spec"]["type"];
  }
};

class CountedClaims final : public CountedObjects {
 public:
  CountedClaims() : CountedObjects(client::kPersistentVolumeClaims) {}
  Value Usage(const Value& claim, const Reading& reading) const override {
    const int64_t storage = std::max(Milli(claim.At({"spec", "resources", "requests", "storage"})),
                                     Milli(claim.At({"status", "allocatedResources", "storage"})));
    const std::string of_class = claim["spec"]["storageClassName"].str() + std::string(kOfClass);
    return CountedObjects::Usage(claim, reading)
        .With("requests.storage", storage)
        .With(of_class + "requests.storage", storage)
        .With(of_class + "persistentvolumeclaims", 1000);
  }
  Value ValuesFor(const Value& claim, std::string_view) const override {
    Value names;
    for (const Value& name : {claim["spec"]["volumeAttributesClassName"],
                              claim.At({"status", "modifyVolumeStatus", "targetVolumeAttributesClassName"})}) {
      if (!name.empty()) names = names.Append(name);
    }
    return names;
  }
};

Value DrawLabelEdit(Draw&) { return Yaml("{patch: {metadata: {labels: {edited: 'yes'}}}}"); }

Value DrawPorts(Draw& draw) {
  Value ports = Value::EmptyArray();
  for (int64_t left = draw.Between("ports", 1, 3); left > 0; --left) {
    ports = ports.Append(Obj({{"name", "p" + std::to_string(left)}, {"port", 8000 + left}}));
  }
  return ports;
}

// No controller knows the class of these load balancers.
Value DrawCountedService(Draw& draw) {
  Value spec = Obj({{"type", draw.Pick("type", {"ClusterIP", "NodePort", "NodePort", "LoadBalancer", "LoadBalancer"})},
                    {"ports", DrawPorts(draw)}});
  if (spec["type"] != Value("ClusterIP"))
    draw.Set(spec, "externalTrafficPolicy", {nullptr, nullptr, "Cluster", "Local"});
  if (spec["type"] != Value("LoadBalancer")) return Obj({{"spec", spec}});
  draw.Set(spec, "allocateLoadBalancerNodePorts", {nullptr, true, false});
  return Obj({{"spec", spec.With("loadBalancerClass", "kubeproof.test/none")}});
}

Value DrawServices(Draw& draw) {
  const auto quota = [](Draw& in) {
    return DrawQuota(in, {"services.nodeports", "services.loadbalancers", "services", "count/services"});
  };
  const auto edit = [](Draw& in) {
    return Value().With({"patch", "spec"},
                        Obj({{"type", in.Pick("type", {"NodePort", "ClusterIP"})}, {"ports", DrawPorts(in)}}));
  };
  return DrawQuotaTrial(draw, DrawCountedService, quota, edit);
}

// The classes do not exist, and the selector matches no volume, so the claims stay pending. They get only
// those fields of the status that the volume controller leaves to a resizer.
Value DrawClaims(Draw& draw, int64_t release) {
  const bool has_attributes = draw.Flag("attributes") && release >= 34;
  const bool has_targets = draw.Flag("targets") && has_attributes;
  const auto claim = [&](Draw& in) {
    Value spec = Yaml("{accessModes: [ReadWriteOnce], selector: {matchLabels: {trial: $T}}}")
                     .With({"resources", "requests", "storage"}, in.Pick("storage", {"1Mi", "2Mi", "1Gi"}));
    in.Set(spec, "storageClassName", {"", "$T-gold", "$T-gold", "$T-bronze"});
    if (has_attributes) in.Set(spec, "volumeAttributesClassName", {nullptr, "$T-fast", "$T-slow"});
    Value drawn = Obj({{"spec", spec}});
    if (in.Flag("is resized") && release >= 32) {
      drawn = drawn.With({"status", "allocatedResources", "storage"}, in.Pick("allocated", {"1Mi", "3Mi"}));
    }
    if (!has_targets || !in.Flag("is modified")) return drawn;
    return drawn.With({"status", "modifyVolumeStatus"},
                      Obj({{"status", in.Pick("progress", {"Pending", "InProgress", "Infeasible"})},
                           {"targetVolumeAttributesClassName", in.Pick("target", {"$T-fast", "$T-slow"})}}));
  };
  const auto quota = [&](Draw& in) {
    const std::string gold = "$T-gold" + std::string(kOfClass);
    if (!has_attributes || in.Flag("unscoped", 4)) {
      return DrawQuota(in, {"requests.storage", "persistentvolumeclaims", "count/persistentvolumeclaims",
                            gold + "requests.storage", gold + "persistentvolumeclaims"});
    }
    // The text does not say what NotIn means for a claim with two classes.
    const std::string op = in.Text("operator", {"In", has_targets ? "In" : "NotIn", "Exists", "DoesNotExist"});
    Value requirement = Obj({{"scopeName", "VolumeAttributesClass"}, {"operator", op}});
    if (op.ends_with("In")) requirement = requirement.With("values", in.Subset("values", {"$T-fast", "$T-slow"}, 1));
    return DrawQuota(in, {"requests.storage", "persistentvolumeclaims"},
                     Value().With({"scopeSelector", "matchExpressions"}, Arr({requirement})));
  };
  return DrawQuotaTrial(draw, claim, quota, DrawLabelEdit);
}

Value DrawOthers(Draw& draw, const client::Resource& resource) {
  Value object = Value::EmptyObject();
  if (resource == client::kPodTemplates) object = Obj({{"template", PodTemplate(Yaml("{trial: $T}"))}});
  if (resource == client::kReplicationControllers) {
    object = Obj({{"spec", Obj({{"replicas", 0}, {"template", PodTemplate(Yaml("{trial: $T}"))}})}});
  }
  std::vector<Value> keys = {"count/" + resource.QualifiedName()};
  if (resource != client::kPodTemplates && resource != client::kLeases) keys.emplace_back(resource.plural);
  return DrawQuotaTrial(
      draw, [&](Draw&) { return object; }, [&](Draw& in) { return DrawQuota(in, keys); }, DrawLabelEdit);
}

}  // namespace

BEHAVIOUR("properties/admission/object-quotas") {
  std::map<std::string, client::Resource> others;
  for (const client::Resource& each : {client::kConfigMaps, client::kSecrets, client::kPodTemplates,
                                       client::kReplicationControllers, client::kLeases}) {
    others[each.plural] = each;
  }
  const int64_t release = ReleaseOf(t);
  const auto generate = [&](Draw& draw) {
    const std::string kind = draw.Text("kind", {"others", "services", "claims"});
    if (kind != "others")
      return draw.One(kind, [&](Draw& in) { return kind == "services" ? DrawServices(in) : DrawClaims(in, release); })
          .With("kind", kind);
    const std::string plural =
        draw.Text("resource", {"configmaps", "secrets", "podtemplates", "replicationcontrollers", "leases"});
    return DrawOthers(draw, others.at(plural)).With("kind", plural);
  };
  const auto check = [&](Trial& trial, const Value& input) {
    const std::string kind = input["kind"].str();
    if (kind == "services") return CheckQuotaTrial(trial, input, CountedServices(), {kIgnoresHealthCheck});
    if (kind == "claims") return CheckQuotaTrial(trial, input, CountedClaims(), {});
    CheckQuotaTrial(trial, input, CountedObjects(others.at(kind)), {});
  };
  CheckModel(t, {.generate = generate,
                 .check = check,
                 .outcomes = {"admitted", "forbidden", "charged", "released"},
                 .trials = 50,
                 .at_once = 4,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
