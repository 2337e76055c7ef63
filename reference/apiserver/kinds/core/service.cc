// Services: defaults that depend on the type. Addresses and node ports are handed out elsewhere.
#include <algorithm>

#include "reference/api/object_rules.h"
#include "reference/apiserver/admission/settings.h"
#include "reference/apiserver/kinds/core/service_fields.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/warnings.h"

namespace kp::apiserver {

using api::Value;

bool IsHeadless(const Value& service) {
  const Value& addresses = service["spec"]["clusterIPs"];
  return addresses.size() == 1 && addresses[0] == Value("None");
}

bool NeedsClusterIp(const Value& service) {
  return service["spec"]["type"] != Value("ExternalName") && service["spec"]["clusterIP"] != Value("None");
}

bool MayHaveNodePorts(const Value& service) {
  const Value& type = service["spec"]["type"];
  return type == Value("NodePort") || type == Value("LoadBalancer");
}

bool NeedsNodePorts(const Value& service) {
  return MayHaveNodePorts(service) && service["spec"]["allocateLoadBalancerNodePorts"].AsBool(true);
}

bool NeedsHealthCheck(const Value& service) {
  const Value& spec = service["spec"];
  return spec["type"] == Value("LoadBalancer") && spec["externalTrafficPolicy"] == Value("Local");
}

bool IsExternallyAccessible(const Value& service) {
  const Value& spec = service["spec"];
  return MayHaveNodePorts(service) || (spec["type"] == Value("ClusterIP") && !spec["externalIPs"].empty());
}

namespace {

Value WithTargetPorts(Value object) {
  const Value& ports = object["spec"]["ports"];
  for (size_t i = 0; i < ports.size(); ++i) {
    const Value& target = object["spec"]["ports"][i]["targetPort"];
    if (!target.is_null() && target != Value(0) && target != Value("")) continue;
    const Value port = object["spec"]["ports"][i];
    object = object.With({"spec", "ports"}, object["spec"]["ports"].WithItem(i, port.With("targetPort", port["port"])));
  }
  return object;
}

Value WithModesOfIngress(Value object) {
  const Value& ingress = object["status"]["loadBalancer"]["ingress"];
  for (size_t i = 0; i < ingress.size() && object["spec"]["type"] == Value("LoadBalancer"); ++i) {
    const Value item = object["status"]["loadBalancer"]["ingress"][i];
    if (item["ip"].empty() || item.Has("ipMode")) continue;
    object = object.With({"status", "loadBalancer", "ingress"},
                         object["status"]["loadBalancer"]["ingress"].WithItem(i, item.With("ipMode", "VIP")));
  }
  return object;
}

// Those that the type alone decides.
Value OwnDefaults(const Value& object) {
  Value out = WithModesOfIngress(WithTargetPorts(object));
  const Value& spec = object["spec"];
  if (spec["sessionAffinity"] == Value("None")) out = out.Without({"spec", "sessionAffinityConfig"});
  // An unknown policy stays, so that validation refuses it.
  const Value& internal = spec["internalTrafficPolicy"];
  if (spec["type"] == Value("ExternalName") && (internal == Value("Cluster") || internal == Value("Local"))) {
    out = out.Without({"spec", "internalTrafficPolicy"});
  }
  if (IsExternallyAccessible(object) && spec["externalTrafficPolicy"].empty()) {
    out = out.With({"spec", "externalTrafficPolicy"}, "Cluster");
  }
  if (!spec["clusterIP"].empty() && spec["clusterIPs"].empty()) {
    out = out.With({"spec", "clusterIPs"}, api::Arr({spec["clusterIP"]}));
  }
  return out;
}

Value Defaults(const Value& object) { return WithFamilies(OwnDefaults(object)); }

Value WithFamiliesOf(const HookContext& context, const Value& object, const Value& old) {
  return context.admission == nullptr ? object : WithClusterFamilies(object, old, context.admission->service_families);
}

Value PrepareCreate(const HookContext& context, const Value& object) {
  return WithFamiliesOf(context, object, Value());
}

// The server's own Service is of its primary family.
api::ApiResult<Value> AdmitFamilies(const HookContext& context, const Value& object, const Value& old) {
  if (context.admission == nullptr) return object;
  api::FieldCauses causes = CheckClusterFamilies(object, old, context.admission->service_families);
  if (causes.empty()) return object;
  return api::ApiStatus::Invalid("", "Service", object["metadata"]["name"].AsString(), std::move(causes));
}

// A new Service gets its node ports before anything else of it is checked. Only the protocols of one port share one.
// Source: kubernetes pkg/registry/core/service/storage/alloc.go, initNodePorts.
api::ApiResult<Value> AdmitCreate(const HookContext& context, const Value& object) {
  const Value& ports = object["spec"]["ports"];
  for (size_t i = 1; i < ports.size() && MayHaveNodePorts(object); ++i) {
    const Value& asked = ports[i]["nodePort"];
    const auto took_it = [&](const Value& port) {
      return port["nodePort"] == asked && port["port"] != ports[i]["port"];
    };
    if (asked.AsInt() == 0 || std::none_of(ports.items().begin(), ports.items().begin() + i, took_it)) continue;
    const std::string field = api::IndexPath("spec.ports", i) + ".nodePort";
    return api::ApiStatus::Invalid("", "Service", object["metadata"]["name"].AsString(),
                                   {api::InvalidCause(field, asked, "provided port is already allocated")});
  }
  return AdmitFamilies(context, object, Value());
}

Value PrepareUpdate(const HookContext& context, const Value& object, const Value& old) {
  // The type is among what may be left out.
  static const api::Kind& kind = api::BuiltinKind("", "v1", "Service");
  return WithFamiliesOf(context, KeptByService(api::ApplyDefaults(kind, object), old), old);
}

}  // namespace

KindHooks ServiceHooks() {
  return {.defaults = Defaults,
          .prepare_create = PrepareCreate,
          .prepare_update = PrepareUpdate,
          .admit_create = AdmitCreate,
          .admit_update = AdmitFamilies,
          .check_name = api::CheckDns1123Label,
          .validate = CheckService,
          .validate_update = CheckServiceUpdate,
          .validate_status = CheckServiceStatus,
          .warn = WarnOfService,
          .create_on_update = true,
          .returns_deleted = true};
}

}  // namespace kp::apiserver
