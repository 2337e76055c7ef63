#include "conformance/properties/network/endpoint_facts.h"

#include <algorithm>
#include <map>

#include "conformance/properties/selected_labels.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance::slice_model {
namespace {

std::string Subject(const std::string& service, const Value& pod_name, const Value& address) {
  return service + ": " + pod_name.str() + " at " + address.str() + " ";
}

std::string PortFact(const Value& port, const Value& number) {
  return "has the port " + port["name"].str() + "=" + api::ToJson(number) + "/" + port["protocol"].str() + " " +
         port["appProtocol"].str();
}

std::string StateFact(bool ready, bool serving, bool terminating) {
  return std::string(ready ? "is ready, " : "is not ready, ") + (serving ? "serving, " : "not serving, ") +
         (terminating ? "terminating" : "not terminating");
}

// Each fact about the ports of a pod, and whether it is required. The text is silent on a named port of another
// protocol, and sidecars count from Kubernetes 1.33.
std::map<std::string, bool> DuePorts(const Value& service, const Value& pod, int64_t release) {
  std::map<std::string, bool> due;
  for (const Value& port : service["spec"]["ports"].items()) {
    if (port["targetPort"].is_int()) due[PortFact(port, port["targetPort"])] = true;
    for (const std::string_view list : {"containers", "initContainers"}) {
      for (const Value& container : pod["spec"][list].items()) {
        if (list == "initContainers" && !container.Has("restartPolicy")) continue;
        for (const Value& own : container["ports"].items()) {
          if (own["name"] != port["targetPort"]) continue;
          due[PortFact(port, own["containerPort"])] =
              own["protocol"] == port["protocol"] && (list == "containers" || release >= 33);
        }
      }
    }
  }
  return due;
}

// An Endpoints object has only the primary IP family. The text is silent on sidecars.
void AddDueAddress(const Value& service, const Value& pod, const Value& address, bool is_required, DueFacts& facts) {
  std::map<std::string, bool> due = DuePorts(service, pod, 0);
  const bool has_port = std::ranges::any_of(due, [](const auto& each) { return each.second; });
  const bool publishes = service["spec"]["publishNotReadyAddresses"].AsBool();
  const bool is_ready = HasCondition(pod, "Ready", "True");
  // Such a pod must get no traffic, but has none of the reasons to be listed as not ready.
  if (is_ready && IsTerminating(pod) && !publishes) return;
  due[publishes || is_ready ? "is ready" : "is not ready"] = true;
  due["is " + UidOf(pod) + " on " + pod["spec"]["nodeName"].str()] = true;
  if (pod["spec"].Has("hostname") && pod["spec"]["subdomain"].str() == NameOf(service)) {
    due["has the hostname " + pod["spec"]["hostname"].str()] = service["spec"]["clusterIP"] == Value("None");
  }
  for (const auto& [words, is_due] : due) {
    const std::string fact = Subject("Endpoints " + NameOf(service), NameOf(pod), address) + words;
    facts.allowed.insert(fact);
    if (is_due && is_required && has_port && (publishes || !IsTerminating(pod))) facts.required.insert(fact);
  }
}

}  // namespace

void AddSliceFacts(const Value& slice, Facts& facts) {
  for (const Value& endpoint : slice["endpoints"].items()) {
    const Value& ref = endpoint["targetRef"];
    const Value& conditions = endpoint["conditions"];
    const std::string subject =
        Subject(slice["metadata"]["labels"][kServiceName].str(), ref["name"], endpoint["addresses"][0]);
    facts.insert(subject + "is the " + ref["kind"].str() + " " + ref["namespace"].str() + "/" + ref["uid"].str() +
                 " in " + slice["addressType"].str() +
                 (endpoint["addresses"].size() == 1 ? "" : ", with more addresses"));
    facts.insert(subject + "is on " + endpoint["nodeName"].str() + " in the zone " + endpoint["zone"].str());
    facts.insert(subject + StateFact(conditions["ready"].AsBool(true), conditions["serving"].AsBool(true),
                                     conditions["terminating"].AsBool()));
    if (endpoint.Has("hostname")) facts.insert(subject + "has the hostname " + endpoint["hostname"].str());
    for (const Value& port : slice["ports"].items()) facts.insert(subject + PortFact(port, port["port"]));
    for (const char* list : {"forZones", "forNodes"}) {
      for (const Value& hint : endpoint["hints"][list].items()) facts.insert(subject + "is for " + hint["name"].str());
    }
  }
}

void AddEndpointsFacts(const Value& endpoints, Facts& facts) {
  for (const Value& subset : endpoints["subsets"].items()) {
    for (const std::string_view list : {"addresses", "notReadyAddresses"}) {
      for (const Value& address : subset[list].items()) {
        const std::string subject =
            Subject("Endpoints " + NameOf(endpoints), address["targetRef"]["name"], address["ip"]);
        facts.insert(subject + (list == "addresses" ? "is ready" : "is not ready"));
        facts.insert(subject + "is " + address["targetRef"]["uid"].str() + " on " + address["nodeName"].str());
        if (address.Has("hostname")) facts.insert(subject + "has the hostname " + address["hostname"].str());
        for (const Value& port : subset["ports"].items()) facts.insert(subject + PortFact(port, port["port"]));
      }
    }
  }
}

// The text is silent on pods that have ended or have none of the ports, and on the hints of unready endpoints.
void AddDueFacts(const Value& service, const Value& pod, const SliceWorld& world, DueFacts& facts) {
  const Value& spec = service["spec"];
  if (pod.is_null() || spec["selector"].empty() || spec["type"] == Value("ExternalName")) return;
  if (!AreSelectedLabels(pod["metadata"]["labels"], Obj({{"matchLabels", spec["selector"]}}))) return;
  std::map<std::string, bool> due = DuePorts(service, pod, world.release);
  const std::string_view phase = pod["status"]["phase"].AsString();
  const bool has_port = spec["ports"].empty() || std::ranges::any_of(due, [](const auto& each) { return each.second; });
  const bool is_required = has_port && phase != "Succeeded" && phase != "Failed";
  const bool serving = HasCondition(pod, "Ready", "True");
  const bool ready = spec["publishNotReadyAddresses"].AsBool() || (serving && !IsTerminating(pod));
  const std::string node = pod["spec"]["nodeName"].str();
  const std::string zone = world.zones[node].str();
  due[StateFact(ready, serving, IsTerminating(pod))] = true;
  due["is on " + node + " in the zone " + zone] = true;
  if (pod["spec"].Has("hostname") && pod["spec"]["subdomain"].str() == NameOf(service)) {
    due["has the hostname " + pod["spec"]["hostname"].str()] = spec["clusterIP"] == Value("None");
  }
  if (spec.Has("trafficDistribution") && !zone.empty()) due["is for " + zone] = ready;
  if (spec["trafficDistribution"] == Value("PreferSameNode")) due["is for " + node] = ready;
  for (const Value& address : pod["status"]["podIPs"].items()) {
    const std::string family = address["ip"].str().find(':') == std::string::npos ? "IPv4" : "IPv6";
    if (std::ranges::count(spec["ipFamilies"].items(), Value(family)) == 0) continue;
    if (world.has_endpoints) {
      AddDueAddress(service, pod, address["ip"], is_required && spec["ipFamilies"][0] == Value(family), facts);
    }
    std::map<std::string, bool> all = due;
    all["is the Pod " + pod["metadata"]["namespace"].str() + "/" + UidOf(pod) + " in " + family] = true;
    for (const auto& [words, is_due] : all) {
      const std::string fact = Subject(NameOf(service), NameOf(pod), address["ip"]) + words;
      facts.allowed.insert(fact);
      if (is_due && is_required) facts.required.insert(fact);
    }
  }
}

Value Difference(const Facts& facts, const DueFacts& due) {
  for (const std::string& fact : facts) {
    if (!due.allowed.contains(fact)) return "the claim \"" + fact + "\"";
  }
  for (const std::string& fact : due.required) {
    if (!facts.contains(fact)) return "the lack of \"" + fact + "\"";
  }
  return "none";
}

}  // namespace kp::conformance::slice_model
