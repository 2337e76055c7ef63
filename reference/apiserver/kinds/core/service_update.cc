// What an update of a Service keeps, drops and may not change.
// Source: kubernetes pkg/registry/core/service: normalizeClusterIPs, patchAllocatedValues, dropTypeDependentFields;
// pkg/apis/core/validation/validation.go: ValidateServiceUpdate.
#include <algorithm>
#include <map>
#include <set>

#include "reference/apiserver/kinds/core/service_fields.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

bool IsExternalName(const Value& service) { return service["spec"]["type"] == Value("ExternalName"); }

// The addresses that a client means, who may know only one of the two fields.
Value WithAddresses(const Value& object, const Value& old) {
  const Value& spec = object["spec"];
  const Value& before = old["spec"];
  if (spec["clusterIP"] != before["clusterIP"] && !spec["clusterIP"].empty() &&
      spec["clusterIPs"] == before["clusterIPs"]) {
    return object.With({"spec", "clusterIPs"}, api::Arr({spec["clusterIP"]}));
  }
  if (IsExternalName(object) || IsExternalName(old)) return object;
  Value out = object;
  if (spec["clusterIP"].empty() && !before["clusterIP"].empty()) {
    out = out.With({"spec", "clusterIP"}, before["clusterIP"]);
  }
  if (spec["clusterIPs"].empty() && !before["clusterIPs"].empty()) {
    out = out.With({"spec", "clusterIPs"}, before["clusterIPs"]);
  }
  return out;
}

std::set<int64_t> NodePortsOf(const Value& service) {
  std::set<int64_t> numbers;
  for (const Value& port : service["spec"]["ports"].items()) {
    if (const int64_t number = port["nodePort"].AsInt()) numbers.insert(number);
  }
  return numbers;
}

// Ports that say no number keep the one that a port of their name had.
Value WithNodePorts(Value object, const Value& old) {
  if (!NeedsNodePorts(object) || !NeedsNodePorts(old)) return object;
  const std::set<int64_t> asked = NodePortsOf(object);
  std::map<std::string, Value> by_name;
  for (const Value& port : old["spec"]["ports"].items()) by_name[port["name"].str()] = port["nodePort"];
  for (size_t i = 0; i < object["spec"]["ports"].size(); ++i) {
    const Value port = object["spec"]["ports"][i];
    const auto had = by_name.find(port["name"].str());
    if (port["nodePort"].AsInt() || had == by_name.end() || asked.contains(had->second.AsInt())) continue;
    object = object.With({"spec", "ports"}, object["spec"]["ports"].WithItem(i, port.With("nodePort", had->second)));
  }
  return object;
}

Value WithoutNodePorts(Value object) {
  for (size_t i = 0; i < object["spec"]["ports"].size(); ++i) {
    const Value port = object["spec"]["ports"][i].Without("nodePort");
    object = object.With({"spec", "ports"}, object["spec"]["ports"].WithItem(i, port));
  }
  return object;
}

// A field that the new type has no use for goes, unless the client changed it too: that is an error of his.
class Dropper {
 public:
  Dropper(const Value& object, const Value& old) : object_(object), old_(old) {}

  void Drop(std::string_view field, bool had_use, bool has_use) {
    if (had_use && !has_use && object_["spec"][field] == old_["spec"][field]) {
      object_ = object_.Without({"spec", field});
    }
  }
  const Value& object() const { return object_; }

 private:
  Value object_;
  const Value& old_;
};

Value WithoutUseless(const Value& object, const Value& old) {
  Dropper fields(object, old);
  for (std::string_view field : {"clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"}) {
    fields.Drop(field, !IsExternalName(old), !IsExternalName(object));
  }
  const bool was_balanced = old["spec"]["type"] == Value("LoadBalancer");
  const bool is_balanced = object["spec"]["type"] == Value("LoadBalancer");
  fields.Drop("healthCheckNodePort", NeedsHealthCheck(old), NeedsHealthCheck(object));
  fields.Drop("allocateLoadBalancerNodePorts", was_balanced, is_balanced);
  fields.Drop("loadBalancerClass", was_balanced, is_balanced);
  fields.Drop("externalTrafficPolicy", IsExternallyAccessible(old), IsExternallyAccessible(object));
  Value out = fields.object();
  const std::set<int64_t> before = NodePortsOf(old);
  const std::set<int64_t> now = NodePortsOf(object);
  const bool none_new = std::includes(before.begin(), before.end(), now.begin(), now.end());
  if (MayHaveNodePorts(old) && !MayHaveNodePorts(object) && none_new) out = WithoutNodePorts(out);
  if (!is_balanced && !out["status"]["loadBalancer"].empty()) {
    out = out.With({"status", "loadBalancer"}, Value::EmptyObject());
  }
  return out;
}

void CheckAddresses(const Value& spec, const Value& before, FieldCauses& causes) {
  const Value& now = spec["clusterIPs"];
  const Value& had = before["clusterIPs"];
  for (size_t i = 0; i < had.size() && i < now.size(); ++i) {
    if (now[i] != had[i]) {
      causes.push_back(api::InvalidCause(api::IndexPath("spec.clusterIPs", i), now, "may not change once set"));
    }
  }
  if (now.empty() && !had.empty()) {
    causes.push_back(api::InvalidCause("spec.clusterIPs[0]", now, "primary clusterIP can not be unset"));
  }
}

void CheckRelease(const Value& spec, const Value& before, FieldCauses& causes) {
  const Value& policy = spec["ipFamilyPolicy"];
  for (const auto& [field, what] : {std::pair("clusterIPs", "cluster IP"), std::pair("ipFamilies", "IP family")}) {
    if (policy == Value("SingleStack") || spec[field].empty() || spec[field].size() >= before[field].size()) continue;
    causes.push_back(api::InvalidCause("spec.ipFamilyPolicy", policy,
                                       std::string("must be 'SingleStack' to release the secondary ") + what));
  }
}

}  // namespace

Value KeptByService(const Value& service, const Value& old) {
  Value out = WithNodePorts(WithAddresses(service, old), old);
  if (NeedsHealthCheck(out) && NeedsHealthCheck(old) && out["spec"]["healthCheckNodePort"].AsInt() == 0) {
    out = out.With({"spec", "healthCheckNodePort"}, old["spec"]["healthCheckNodePort"]);
  }
  if (!IsExternalName(out) && out["spec"]["ipFamilyPolicy"].is_null() && !old["spec"]["ipFamilyPolicy"].empty()) {
    out = out.With({"spec", "ipFamilyPolicy"}, old["spec"]["ipFamilyPolicy"]);
  }
  // The second family and its address go with the wish for them.
  for (const char* field : {"ipFamilies", "clusterIPs"}) {
    const Value list = out["spec"][field];
    if (out["spec"]["ipFamilyPolicy"] == Value("SingleStack") && list.size() > 1 && list == old["spec"][field]) {
      out = out.With({"spec", field}, api::Arr({list[0]}));
    }
  }
  return WithoutUseless(out, old);
}

FieldCauses CheckServiceUpdate(const Value& service, const Value& old) {
  FieldCauses causes;
  const Value& spec = service["spec"];
  const Value& before = old["spec"];
  const bool both_headless = IsHeadless(service) && IsHeadless(old);
  if (!IsExternalName(service) && !IsExternalName(old) && !both_headless) CheckAddresses(spec, before, causes);
  if (!IsExternalName(service)) CheckRelease(spec, before, causes);
  const bool balanced = spec["type"] == Value("LoadBalancer") && before["type"] == Value("LoadBalancer");
  if (balanced && spec["loadBalancerClass"] != before["loadBalancerClass"]) {
    causes.push_back(api::InvalidCause("spec.loadBalancerClass", spec["loadBalancerClass"], "may not change once set"));
  }
  const bool checked = NeedsHealthCheck(service) && NeedsHealthCheck(old);
  if (checked && spec["healthCheckNodePort"] != before["healthCheckNodePort"]) {
    causes.push_back(api::ForbiddenCause("spec.healthCheckNodePort", "field is immutable"));
  }
  return causes;
}

}  // namespace kp::apiserver
