// The Services, claims and devices that ResourceQuotas admit and count.
#include <algorithm>

#include "conformance/properties/admission/neighbour.h"
#include "conformance/properties/admission/quota_trial.h"
#include "conformance/trials/model.h"

namespace kp::conformance {
namespace {

constexpr std::string_view kIgnoresHealthCheck = "quota-ignores-the-health-check-node-port";
constexpr std::string_view kOfClass = ".storageclass.storage.k8s.io/";
constexpr std::string_view kOfDeviceClass = ".deviceclass.resource.k8s.io/devices";
constexpr const char* kClassAnnotation = "volume.beta.kubernetes.io/storage-class";
constexpr const char* kAttributes = "volumeAttributesClassName";
constexpr const char* kCurrentAttributes = "currentVolumeAttributesClassName";

class CountedServices final : public CountedObjects {
 public:
  CountedServices() : CountedObjects(client::kServices) {}
  Value Usage(const Value& service, const Reading& reading) const override {
    const Value& spec = service["spec"];
    const bool is_balancer = spec["type"] == Value("LoadBalancer");
    const bool has_check =
        is_balancer && spec["externalTrafficPolicy"] == Value("Local") && !reading.contains(kIgnoresHealthCheck);
    return CountedObjects::Usage(service, reading)
        .With("services.loadbalancers", is_balancer ? 1000 : 0)
        .With("services.nodeports", 1000 * (NodePortsOf(service) + (has_check ? 1 : 0)));
  }
  // Source: concepts/services-networking/service/#load-balancer-nodeport-allocation.
  Value Edited(const Value& service, const Value& patch) const override {
    return Counted::Edited(service, patch).With("kept", NodePortsOf(service));
  }
  bool IsReleasedLate(const Value& service, const Value& patch) const override {
    return service["spec"]["type"] == patch["spec"]["type"];
  }

 private:
  static int64_t NodePortsOf(const Value& service) {
    const Value& spec = service["spec"];
    if (spec["type"] != Value("NodePort") && spec["type"] != Value("LoadBalancer")) return 0;
    const bool allocates = spec["type"] == Value("NodePort") || spec["allocateLoadBalancerNodePorts"].AsBool(true);
    return allocates ? std::ssize(spec["ports"].items()) : service["kept"].AsInt();
  }
};

class CountedClaims final : public CountedObjects {
 public:
  explicit CountedClaims(bool binds) : CountedObjects(client::kPersistentVolumeClaims), binds_(binds) {}
  Value Usage(const Value& claim, const Reading& reading) const override {
    const int64_t storage = std::max(Milli(claim.At({"spec", "resources", "requests", "storage"})),
                                     Milli(claim.At({"status", "allocatedResources", "storage"})));
    const std::string of_class = claim["spec"]["storageClassName"].str() +
                                 claim["metadata"]["annotations"][kClassAnnotation].str() + std::string(kOfClass);
    return CountedObjects::Usage(claim, reading)
        .With("requests.storage", storage)
        .With(of_class + "requests.storage", storage)
        .With(of_class + "persistentvolumeclaims", 1000);
  }
  Value ValuesFor(const Value& claim, std::string_view) const override {
    Value names;
    for (const Value& name : {claim["spec"][kAttributes], claim["status"][kCurrentAttributes],
                              claim.At({"status", "modifyVolumeStatus", "targetVolumeAttributesClassName"})}) {
      if (!name.empty()) names = names.Append(name);
    }
    return names;
  }
  // Only a bound claim can be expanded or modified. No driver serves its volume.
  Value Settled(Trial& t, const Value& stored, const Value& claim) const override {
    if (!binds_) return claim;
    const std::string name = NameOf(stored);
    const Value& spec = claim["spec"];
    Value volume = Yaml("{accessModes: [ReadWriteOnce], csi: {driver: none.kubeproof.test}}")
                       .With({"csi", "volumeHandle"}, name)
                       .With("capacity", spec["resources"]["requests"])
                       .With("storageClassName", spec["storageClassName"])
                       .With("claimRef", Obj({{"namespace", t.ns()}, {"name", name}, {"uid", UidOf(stored)}}));
    if (spec.Has(kAttributes)) volume = volume.With(kAttributes, spec[kAttributes]);
    if (!t.Get(client::kStorageClasses, t.Name("gold")).ok()) {
      t.MustCreate(client::kStorageClasses,
                   Named(t.Name("gold")).With("provisioner", "none.kubeproof.test").With("allowVolumeExpansion", true));
    }
    t.MustCreate(client::kPersistentVolumes, Named(name).With("spec", volume));
    const Value bound = t.EventuallyObject(resource(), name, "the claim is bound",
                                           [](const Value& now) { return now["status"]["phase"] == Value("Bound"); });
    return claim.With("status", bound["status"]);
  }
  bool IsReleasedLate(const Value&, const Value& patch) const override { return patch["spec"].Has("resources"); }

 private:
  bool binds_;
};

// Any of the alternatives of a request may be chosen, so the largest one of each class counts.
class CountedDevices final : public CountedObjects {
 public:
  CountedDevices() : CountedObjects(client::kResourceClaims) {}
  Value Usage(const Value& claim, const Reading& reading) const override {
    Value usage = CountedObjects::Usage(claim, reading);
    for (const Value& request : claim["spec"]["devices"]["requests"].items()) {
      const Value before = usage;
      const Value alternatives = request.Has("exactly") ? Arr({request["exactly"]}) : request["firstAvailable"];
      for (const Value& each : alternatives.items()) {
        const std::string key = each["deviceClassName"].str() + std::string(kOfDeviceClass);
        usage = usage.With(key, std::max(usage[key].AsInt(), before[key].AsInt() + 1000 * each["count"].AsInt(1)));
      }
    }
    return usage;
  }
};

Value DrawPorts(Draw& draw) {
  Value ports = Value::EmptyArray();
  for (int64_t left = draw.Between("ports", 1, 3); left > 0; --left) {
    ports = ports.Append(Obj({{"name", "p" + std::to_string(left)}, {"port", 8000 + left}}));
  }
  return ports;
}

// No controller knows the class of these load balancers.
Value DrawCountedService(Draw& draw) {
  if (draw.Flag("has no address", 8)) {
    return draw.Pick("without address",
                     {Yaml("{spec: {type: ClusterIP, clusterIP: None, ports: [{name: p, port: 1}]}}"),
                      Yaml("{spec: {type: ExternalName, externalName: kubeproof.test}}")});
  }
  Value spec = Obj({{"type", draw.Pick("type", {"ClusterIP", "NodePort", "NodePort", "LoadBalancer", "LoadBalancer"})},
                    {"ports", DrawPorts(draw)}});
  if (spec["type"] != Value("ClusterIP"))
    draw.Set(spec, "externalTrafficPolicy", {nullptr, nullptr, "Cluster", "Local"});
  if (spec["type"] != Value("LoadBalancer")) return Obj({{"spec", spec}});
  draw.Set(spec, "allocateLoadBalancerNodePorts", {nullptr, true, false});
  return Obj({{"spec", spec.With("loadBalancerClass", "kubeproof.test/none")}});
}

// A load balancer that stops allocating node ports keeps its ports.
Value DrawServiceEdit(Draw& draw) {
  Value spec = Obj({{"type", draw.Pick("type", {"NodePort", "ClusterIP", "LoadBalancer", "LoadBalancer"})}});
  if (spec["type"] == Value("LoadBalancer")) {
    spec = spec.With("loadBalancerClass", "kubeproof.test/none").With("externalTrafficPolicy", "Cluster");
    draw.Set(spec, "allocateLoadBalancerNodePorts", {true, false});
  }
  if (spec["allocateLoadBalancerNodePorts"].AsBool(true)) spec = spec.With("ports", DrawPorts(draw));
  return Value().With({"patch", "spec"}, spec);
}

Value DrawServices(Draw& draw) {
  const auto quota = [](Draw& in) {
    return DrawQuota(in, {"services.nodeports", "services.loadbalancers", "services", "count/services"});
  };
  if (!draw.Flag("patient", 7)) return DrawObjectTrial(draw, DrawCountedService, quota, DrawServiceEdit);
  // Only the periodic recount releases the node port that this Service loses.
  return Yaml(R"({patient: true, existing: [{spec: {type: NodePort, ports: [{name: a, port: 1}, {name: b, port: 2}]}}],
      quotas: [{spec: {}, keys: [services.nodeports, services]}],
      steps: [{do: edit, edit: {patch: {spec: {type: NodePort, ports: [{name: a, port: 1}]}}}}]})");
}

Value DrawModification(Draw& draw) {
  return Obj({{"status", draw.Pick("progress", {"Pending", "InProgress", "Infeasible"})},
              {"targetVolumeAttributesClassName", draw.Pick("target", {"$T-fast", "$T-fast2"})}});
}

// The edits of a user, and those that a resizer makes to the status of a bound claim.
Value DrawClaimEdit(Draw& draw, bool has_attributes) {
  const std::string edit = has_attributes ? draw.Text("of attributes", {"expand", "modify", "target", "current"})
                                          : draw.Text("of size", {"expand", "expand", "allocate"});
  const Value size = draw.Pick("size", {"4Mi", "2Gi", "3Gi"});
  const Value name = draw.Pick("attributes", {"$T-fast", "$T-fast2"});
  if (edit == "expand") return Value().With({"patch", "spec", "resources", "requests", "storage"}, size);
  if (edit == "modify") return Value().With({"patch", "spec", kAttributes}, name);
  const Value status = edit == "allocate" ? Value().With({"allocatedResources", "storage"}, size)
                       : edit == "target" ? Obj({{"modifyVolumeStatus", DrawModification(draw)}})
                                          : Obj({{kCurrentAttributes, name}, {"modifyVolumeStatus", nullptr}});
  return Obj({{"subresource", "status"}, {"patch", Obj({{"status", status}})}});
}

// The selector matches no volume, so only a volume that names a claim can bind it. Claims that stay pending get only
// those fields of the status that the volume controller leaves to a resizer.
Value DrawClaims(Draw& draw, int64_t release) {
  const bool has_attributes = draw.Flag("attributes") && release >= 34;
  const bool binds = draw.Flag("binds") && release >= 33;
  const bool has_targets = (draw.Flag("targets") || binds) && has_attributes;
  const auto claim = [&](Draw& in) {
    Value spec = Yaml("{accessModes: [ReadWriteOnce], selector: {matchLabels: {trial: $T}}}")
                     .With({"resources", "requests", "storage"}, in.Pick("storage", {"1Mi", "2Mi", "1Gi"}));
    if (in.Flag("has limit", 4)) spec = spec.With({"resources", "limits", "storage"}, "9Gi");
    if (has_attributes) in.Set(spec, kAttributes, {nullptr, "$T-fast", "$T-fast2"});
    const Value name = binds ? Value("$T-gold") : in.Pick("class", {"", "$T-gold", "$T-gold", "$T-gold2"});
    Value drawn = Obj({{"spec", spec.With("storageClassName", name)}});
    if (!binds && in.Flag("annotated", 4))
      drawn = Obj({{"spec", spec}}).With({"metadata", "annotations", kClassAnnotation}, name);
    if (in.Flag("is resized") && release >= 32) {
      drawn = drawn.With({"status", "allocatedResources", "storage"}, in.Pick("allocated", {"1Mi", "3Mi"}));
    }
    if (!has_targets || !in.Flag("is modified")) return drawn;
    return drawn.With({"status", "modifyVolumeStatus"}, DrawModification(in));
  };
  const auto quota = [&](Draw& in) {
    const std::string gold = "$T-gold" + std::string(kOfClass);
    if (!has_attributes || in.Flag("unscoped", 4)) {
      return DrawQuota(
          in, {"requests.storage", "persistentvolumeclaims", "count/persistentvolumeclaims", gold + "requests.storage",
               gold + "persistentvolumeclaims", "$T-gold2" + std::string(kOfClass) + "requests.storage"});
    }
    // The text does not say what NotIn means for a claim with two classes.
    const std::string op = in.Text("operator", {"In", has_targets ? "In" : "NotIn", "Exists", "DoesNotExist"});
    Value requirement = Obj({{"scopeName", "VolumeAttributesClass"}, {"operator", op}});
    if (op.ends_with("In")) requirement = requirement.With("values", in.Subset("values", {"$T-fast", "$T-fast2"}, 1));
    return DrawQuota(in, {"requests.storage", "persistentvolumeclaims"},
                     Value().With({"scopeSelector", "matchExpressions"}, Arr({requirement})));
  };
  const auto edit = [&](Draw& in) { return binds ? DrawClaimEdit(in, has_attributes) : DrawLabelEdit(in); };
  return DrawObjectTrial(draw, claim, quota, edit).With("binds", binds);
}

Value DrawDevices(Draw& draw) {
  const auto devices = [](Draw& in) {
    Value drawn = Obj({{"deviceClassName", in.Pick("class", {"$T-gpu", "$T-gpu", "$T-gpu2"})}});
    in.Set(drawn, "count", {nullptr, 1, 2, 3, 5});
    return drawn;
  };
  const auto claim = [&](Draw& in) {
    int names = 0;
    const auto name = [&] { return "r" + std::to_string(names++); };
    const auto alternative = [&](Draw& of) { return devices(of).With("name", name()); };
    const auto request = [&](Draw& of) {
      const Value named = Obj({{"name", name()}});
      return of.Flag("has alternatives") ? named.With("firstAvailable", of.List("firstAvailable", 1, 3, alternative))
                                         : named.With("exactly", devices(of));
    };
    return Value().With({"spec", "devices", "requests"}, in.List("requests", 1, 3, request));
  };
  const auto quota = [](Draw& in) {
    return DrawQuota(in, {"$T-gpu" + std::string(kOfDeviceClass), "$T-gpu2" + std::string(kOfDeviceClass),
                          "count/resourceclaims.resource.k8s.io"});
  };
  return DrawObjectTrial(draw, claim, quota, DrawLabelEdit);
}

void CheckObjects(Trial& t, const Value& input) {
  const std::string kind = input["kind"].str();
  t.Saw(input.Has("patient") ? "periodic recount" : kind);
  if (kind == "services") return CheckQuotaTrial(t, input, CountedServices(), {kIgnoresHealthCheck});
  if (kind == "claims") return CheckQuotaTrial(t, input, CountedClaims(input["binds"].AsBool()), {});
  const Value probe = Yaml("{devices: {requests: [{name: a, firstAvailable: [{name: b, deviceClassName: c}]}]}}");
  if (!t.Create(client::kResourceClaims, Named(t.prefix()).With("spec", probe), {.dry_run = true}).ok())
    t.Discard("the cluster does not accept ResourceClaims with alternatives");
  CheckQuotaTrial(t, input, CountedDevices(), {});
}

}  // namespace

BEHAVIOUR("properties/admission/object-quotas") {
  const int64_t release = ReleaseOf(t);
  const auto generate = [&](Draw& draw) {
    const std::string kind = draw.Text(
        "kind", {"services", "services", "claims", "claims", "claims", release >= 34 ? "devices" : "services"});
    const auto of_kind = [&](Draw& in) {
      return kind == "services" ? DrawServices(in) : kind == "claims" ? DrawClaims(in, release) : DrawDevices(in);
    };
    return draw.One(kind, of_kind).With("kind", kind);
  };
  CheckModel(t, {.generate = generate,
                 .check = CheckObjects,
                 .outcomes = {"admitted", "forbidden", "charged", "released", "services", "claims"},
                 .trials = IsCalmSimulation(t) ? 36 : 16,
                 .at_once = 4,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
