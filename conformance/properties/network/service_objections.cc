#include "conformance/properties/network/service_objections.h"

#include <algorithm>

#include "conformance/behaviours/services/dual_stack.h"

namespace kp::conformance::service_model {
namespace {

void ObjectToFields(const Value& old, const Value& spec, Objections& no) {
  const auto unneeded = [&](std::string_view field, bool is_set, bool is_unchanged) {
    if (!is_set || Needs(spec, field) || (Needs(old, field) && is_unchanged)) return;
    no.is_open = true;
    if (field == "nodePort" && Is(spec, "ExternalName")) return;  // the stored Service is judged
    const bool only_for_balancers = field.find("oadBalancer") != std::string_view::npos && !Needs(old, field);
    no.If(only_for_balancers || (old.is_null() && !field.starts_with("ipFamil")),
          "its type has no " + std::string(field));
  };
  for (const std::string_view field : kFieldsOfTypes) unneeded(field, spec.Has(field), spec[field] == old[field]);
  unneeded("nodePort", !NodePortsOf(spec).empty(), spec["ports"] == old["ports"]);
  for (const std::string_view field : {"clusterIP", "healthCheckNodePort", "loadBalancerClass"}) {
    if (!Needs(spec, field) || !old.Has(field) || spec[field] == old[field]) continue;
    no.If(spec.Has(field), std::string(field) + " is immutable");
    no.is_open = true;
  }
  no.If(Is(spec, "LoadBalancer") && spec["loadBalancerClass"].str().ends_with("no label"), "its class is no label");
  no.If(Is(spec, "ExternalName") && !spec["externalName"].str().starts_with("none") &&
            !spec["externalName"].str().starts_with("other"),
        "it has no valid externalName");
  no.Known(!Is(spec, "ExternalName") && spec.Has("externalName"), "its type has no externalName",
           "external-name-with-another-type");
  no.If(HasNodePorts(spec) && IsHeadless(spec), "its type needs a cluster IP");
  const Value& timeout = spec["sessionAffinityConfig"]["clientIP"]["timeoutSeconds"];
  const bool is_sticky = spec["sessionAffinity"] == Value("ClientIP");
  no.If(is_sticky && (timeout.AsInt(1) < 1 || timeout.AsInt() > 86400), "its timeout is out of range");
  no.is_open |= !is_sticky && !timeout.is_null() && spec["sessionAffinityConfig"] != old["sessionAffinityConfig"];
  const bool is_external = HasNodePorts(spec) || (Is(spec, "ClusterIP") && spec.Has("externalIPs"));
  no.is_open |= !is_external && spec.Has("externalTrafficPolicy") &&
                spec["externalTrafficPolicy"] != old["externalTrafficPolicy"];
}

void ObjectToPorts(const Value& old, const Value& spec, const ServiceWorld& world, Objections& no) {
  const Value& ports = spec["ports"];
  no.If(ports.empty() && !IsHeadless(spec) && !Is(spec, "ExternalName"), "it has no port");
  const Value health = Needs(spec, "healthCheckNodePort") ? spec["healthCheckNodePort"] : Value();
  no.If(health == world.taken["port"], "its healthCheckNodePort is in use");
  no.is_open |= Lists(NodePortsOf(old), health);
  const auto inherited = [&](const Value& port) {
    for (const Value& earlier : old["ports"].items()) {
      if (HasNodePorts(spec) && !port.Has("nodePort") && earlier["name"] == port["name"]) return earlier["nodePort"];
    }
    return Value();
  };
  for (size_t i = 0; i < ports.size(); ++i) {
    const Value& port = ports[i];
    const Value node_port = HasNodePorts(spec) ? port["nodePort"] : Value();
    no.If(port["name"] == Value("P") || (port["name"].empty() && ports.size() > 1), "a port has no valid name");
    no.If(port["appProtocol"] == Value("no label"), "an appProtocol is no label");
    no.If(port["targetPort"].AsInt() > 65535, "a port is out of range");
    no.If(node_port.AsInt() > 65535 && !IsDryRun(old, spec), "a nodePort is out of range");
    no.Known(node_port.AsInt() > 65535 && IsDryRun(old, spec), "a nodePort is out of range",
             "dry-run-accepts-a-node-port-out-of-range");
    no.If(node_port == world.taken["port"] || (!node_port.is_null() && node_port == health), "a nodePort is in use");
    no.is_open |= !node_port.is_null() && node_port == old["healthCheckNodePort"];
    no.is_open |=
        IsHeadless(spec) && !spec.Has("selector") && port.Has("targetPort") && port["targetPort"] != port["port"];
    for (size_t j = 0; j < i; ++j) {
      const bool same_protocol = ports[j]["protocol"].AsString("TCP") == port["protocol"].AsString("TCP");
      const bool same_node_port = !node_port.is_null() && ports[j]["nodePort"] == node_port;
      no.If(ports[j]["name"] == port["name"], "two ports have one name");
      no.If(same_protocol && (ports[j]["port"] == port["port"] || same_node_port), "a port is repeated");
      no.is_open |= same_node_port && ports != old["ports"];
      if (same_protocol && !inherited(port).is_null() && inherited(port) == inherited(ports[j])) {
        no.known_refusal = "shared-node-port-blocks-an-update";
      }
    }
  }
}

void ObjectToAddresses(const Value& old, const Value& spec, const ServiceWorld& world, Objections& no) {
  if (Is(spec, "ExternalName")) return;
  const Value& address = spec["clusterIP"];
  const Value& families = spec["ipFamilies"];
  const std::string_view policy = spec["ipFamilyPolicy"].AsString("SingleStack");
  no.If(address == Value("203.0.113.7"), "its clusterIP is out of range");
  const bool is_taken = address == world.taken["address"];
  no.If(is_taken && !IsDryRun(old, spec), "its clusterIP is in use");
  no.Known(is_taken && IsDryRun(old, spec), "its clusterIP is in use", "dry-run-accepts-a-cluster-ip-in-use");
  const bool changes_primary = old.Has("ipFamilies") && families[0] != old["ipFamilies"][0];
  no.If(changes_primary && !IsHeadless(old), "the primary IP family is immutable");
  no.Known(changes_primary && IsHeadless(old), "the primary IP family is immutable",
           "headless-service-changes-its-family");
  if (HasFreeFamilies(spec) || HasFreeFamilies(old)) {
    no.is_open |= families != old["ipFamilies"] || spec["ipFamilyPolicy"] != old["ipFamilyPolicy"] || !IsHeadless(spec);
    return;
  }
  const bool is_changed = families != old["ipFamilies"];
  no.If(policy == "RequireDualStack" && world.families.size() < 2, "the cluster has one IP family");
  no.If(policy == "SingleStack" && families.size() > 1 && is_changed, "SingleStack allows one IP family");
  no.If(!families.empty() && !Lists(world.families, families[0]), "the cluster lacks its IP family");
  no.is_open |= families.size() > world.families.size() ||
                (policy != "SingleStack" && families.size() < old["ipFamilies"].size());
  no.is_open |= families.size() < spec["clusterIPs"].size() || spec["clusterIPs"].size() < old["clusterIPs"].size();
  if (address.is_string() && !IsHeadless(spec)) {
    no.If(!families.empty() && families[0].str() != FamilyOf(address.AsString()), "its clusterIP has another family");
  }
}

}  // namespace

Objections ObjectionsTo(const Value& old, const Value& spec, const ServiceWorld& world) {
  Objections no;
  ObjectToFields(old, spec, no);
  ObjectToPorts(old, spec, world, no);
  ObjectToAddresses(old, spec, world, no);
  return no;
}

bool Is(const Value& spec, std::string_view type) { return spec["type"].AsString("ClusterIP") == type; }
bool IsHeadless(const Value& spec) { return spec["clusterIP"] == Value("None"); }
bool HasNodePorts(const Value& spec) { return Is(spec, "NodePort") || Is(spec, "LoadBalancer"); }
bool IsDryRun(const Value& old, const Value& spec) {
  // Kubernetes would release such a node port with this Service, although another Service may have it.
  if (Is(spec, "ExternalName") && !NodePortsOf(spec).empty() && spec["ports"] != old["ports"]) return true;
  return (Is(spec, "LoadBalancer") && !spec.Has("loadBalancerClass")) || spec.Has("externalIPs");
}
bool Lists(const Value& list, const Value& item) { return std::ranges::count(list.items(), item) > 0; }

bool Needs(const Value& spec, std::string_view field) {
  if (spec.is_null()) return false;
  if (field == "nodePort") return HasNodePorts(spec);
  if (field.starts_with("clusterIP") || field.starts_with("ipFamil")) return !Is(spec, "ExternalName");
  return Is(spec, "LoadBalancer") &&
         (field != "healthCheckNodePort" || spec["externalTrafficPolicy"] == Value("Local"));
}

bool HasFreeFamilies(const Value& spec) { return IsHeadless(spec) && !spec.Has("selector"); }

Value NodePortsOf(const Value& spec) {
  Value ports = Value::EmptyArray();
  for (const Value& port : spec["ports"].items()) ports = port.Has("nodePort") ? ports.Append(port["nodePort"]) : ports;
  return ports;
}

}  // namespace kp::conformance::service_model
