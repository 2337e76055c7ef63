// The EndpointSlices of two Services while they and their pods change. The pods are on Nodes without a machine, and
// the test reports their status. Their addresses are from documentation ranges, and get no traffic.
#include <algorithm>
#include <set>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/guest/served_release.h"
#include "conformance/properties/present_objects.h"
#include "conformance/properties/selected_labels.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/kubernetes_version.h"

namespace kp::conformance {
namespace {

using client::kPods;
using client::kServices;

constexpr Rule kEndpointsOfPods{
    "The EndpointSlices of a Service list each selected pod, with its address, node, zone and target ports. An "
    "endpoint "
    "is serving if its pod is ready, and terminating if its pod is being deleted. It is ready if it is serving and not "
    "terminating, or if the Service publishes unready addresses.",
    "concepts/services-networking/endpoint-slices/#conditions"};
constexpr Rule kSliceOwner{
    "An EndpointSlice is owned by its Service, has unique endpoints, and is labelled if headless.",
    "concepts/services-networking/endpoint-slices/#ownership"};
constexpr Rule kNoSelector{"The controller creates no EndpointSlice for a Service without a selector.",
                           "concepts/services-networking/service/#services-without-selectors"};
constexpr Rule kSlicePorts{"Each EndpointSlice that the controller generates has at least one port.",
                           "reference/kubernetes-api/service-resources/endpoint-slice-v1/#EndpointSlice"};
constexpr Rule kHeadlessPorts{"A headless Service ignores targetPort.",
                              "reference/kubernetes-api/service-resources/service-v1/#ServiceSpec"};
constexpr char kServiceName[] = "kubernetes.io/service-name";

struct SliceWorld {
  std::vector<Value> nodes;
  Value zones;  // by node
  int64_t release = 0;
  bool has_node_hints = false;
};

Value DrawPodLabels(Draw& draw) {
  return Obj({{"a", draw.Pick("a", {"x", "x", "x", "", nullptr})}, {"b", draw.Pick("b", {"y", "y", "x", nullptr})}});
}

Value DrawBackend(Draw& draw) {
  const auto port = [](Draw& inner) {
    return Obj({{"containerPort", inner.Pick("containerPort", {8080, 8081})},
                {"protocol", inner.Pick("protocol", {"TCP", "TCP", "UDP"})},
                {"in", inner.Pick("in", {"first", "second", "sidecar", "init"})}});
  };
  Value pod = Obj({{"node", draw.Between("node", 0, 1)}, {"labels", draw.One("labels", DrawPodLabels)}});
  for (const char* name : {"kp-web", "kp-dns"}) {
    if (!draw.Flag(std::string("without-") + name, 4)) pod = pod.With({"ports", name}, draw.One(name, port));
  }
  draw.Set(pod, "hostname", {nullptr, "host", "host"});
  draw.Set(pod, "subdomain", {nullptr, "$T-s0", "$T-s1"});
  return pod;
}

Value DrawServiceField(Draw& draw, const std::string& field, const SliceWorld& world) {
  if (field == "publishNotReadyAddresses") return draw.Flag(field);
  if (field == "selector") {
    return Obj({{"trial", "$T"},
                {"a", draw.Pick("a", {nullptr, nullptr, "x", "x", "x", ""})},
                {"b", draw.Pick("b", {nullptr, nullptr, "y"})}});
  }
  if (field == "trafficDistribution") {
    if (!world.has_node_hints) return draw.Pick(field, {nullptr, "PreferClose"});
    return draw.Pick(field, {nullptr, nullptr, "PreferClose", "PreferSameZone", "PreferSameNode"});
  }
  int count = 0;
  const Value ports = draw.List("ports", 1, 3, [&](Draw& inner) {
    Value port = Obj({{"name", "p" + std::to_string(count)}, {"port", 80 + count}});
    ++count;
    inner.Set(port, "targetPort", {nullptr, 8080, "kp-web", "kp-web", "kp-dns"});
    inner.Set(port, "protocol", {nullptr, nullptr, "TCP", "UDP", "UDP", "SCTP"});
    inner.Set(port, "appProtocol", {nullptr, "http", "kubernetes.io/h2c"});
    return port;
  });
  if (count == 1 && draw.Flag("unnamed")) return Arr({ports[0].Without("name")});
  return ports;
}

Value DrawSliceService(Draw& draw, const SliceWorld& world) {
  Value spec;
  for (const char* field : {"selector", "ports", "publishNotReadyAddresses", "trafficDistribution"}) {
    spec = spec.With(field, DrawServiceField(draw, field, world));
  }
  for (const char* key : {"a", "b"}) {
    if (spec["selector"][key].is_null()) spec = spec.Without({"selector", key});
  }
  if (draw.Flag("ExternalName", 12)) return spec.With("type", "ExternalName").With("externalName", "none.invalid");
  if (draw.Flag("without-selector", 12)) return spec.Without("selector");
  draw.Set(spec, "ipFamilyPolicy", {nullptr, "PreferDualStack"});
  if (!draw.Flag("headless")) return spec;
  return (draw.Flag("without-ports", 8) ? spec.Without("ports") : spec).With("clusterIP", "None");
}

Value DrawSliceSteps(Draw& draw, const SliceWorld& world) {
  const auto status = [](Draw& inner) {
    const std::vector<Value> addresses = {"46", "46", "46", "64", "64", "4", "4", "6", "", "other 46"};
    return Obj({{"ready", inner.Pick("ready", {"True", "True", "True", "False", "Unknown", nullptr})},
                {"phase", inner.Pick("phase", {"Running", "Running", "Running", "Pending"})},
                {"addresses", inner.Pick("addresses", addresses)}});
  };
  const auto pod = [&](Draw& inner) { return DrawBackend(inner).With("status", inner.One("status", status)); };
  const auto step = [&](Draw& inner) {
    const std::string action =
        inner.Text("action", {"ready", "ready", "status", "labels", "terminate", "terminate", "remove", "replace",
                              "end", "selector", "ports", "publishNotReadyAddresses", "trafficDistribution"});
    const Value drawn = Obj({{"action", action}, {"index", inner.Between("index", 0, 5)}});
    if (action == "ready" || action == "terminate" || action == "remove") return drawn;
    if (action == "end") return drawn.With("value", inner.Pick("phase", {"Succeeded", "Failed"}));
    if (action == "status") return drawn.With("value", status(inner));
    if (action == "labels") return drawn.With("value", DrawPodLabels(inner));
    return drawn.With("value", action == "replace" ? pod(inner) : DrawServiceField(inner, action, world));
  };
  return Obj({{"services", draw.List("services", 1, 2, [&](Draw& inner) { return DrawSliceService(inner, world); })},
              {"pods", draw.List("pods", 1, 3, pod)},
              {"services-first", draw.Flag("services-first")},
              {"steps", draw.List("steps", 0, 10, step)}});
}

Value BackendObject(const std::string& name, const Value& drawn, const std::string& node) {
  Value containers = Obj({{"first", Container("c")},
                          {"second", Container("second")},
                          {"sidecar", Container("sidecar").With("restartPolicy", "Always")},
                          {"init", Container("init")}});
  for (const api::Member& port : drawn["ports"].members()) {
    const std::string place = port.value["in"].str();
    const Value declared = port.value.Without("in").With("name", port.key.text());
    containers = containers.With({place, "ports"}, containers[place]["ports"].Append(declared));
  }
  Value spec = PodFor(name, node)["spec"].With("nodeName", node).With("terminationGracePeriodSeconds", 3600);
  spec = spec.With("containers", Arr({containers["first"], containers["second"]}))
             .With("initContainers", Arr({containers["init"], containers["sidecar"]}));
  for (const char* key : {"hostname", "subdomain"}) spec = drawn.Has(key) ? spec.With(key, drawn[key]) : spec;
  Value pod = Pod(name).With("spec", spec);
  for (const api::Member& label : drawn["labels"].members()) {
    if (!label.value.is_null()) pod = pod.With({"metadata", "labels", label.key.text()}, label.value);
  }
  return pod;
}

// Statements about endpoints, which EndpointSlices make and which the documentation requires or allows.
using Facts = std::set<std::string>;
struct DueFacts {
  Facts required;
  Facts allowed;  // includes the required ones
};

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

class SliceTrial {
 public:
  SliceTrial(Trial& t, const SliceWorld& world) : t_(t), world_(world) {}

  void Run(const Value& input) {
    watch_ = t_.Watch(client::kEndpointSlices,
                      {"endpointslice.kubernetes.io/managed-by=endpointslice-controller.k8s.io," +
                       std::string(kServiceName) + " in (" + t_.Name("s0") + "," + t_.Name("s1") + ")"});
    pods_.resize(input["pods"].size());
    for (const bool services : {input["services-first"].AsBool(), !input["services-first"].AsBool()}) {
      for (size_t i = 0; !services && i < pods_.size(); ++i) CreatePod(i, input["pods"][i]);
      for (size_t i = 0; services && i < input["services"].size(); ++i) {
        const Value service = Named(t_.Name("s" + std::to_string(i))).With("spec", input["services"][i]);
        services_.push_back({t_.MustCreate(kServices, service)});
      }
    }
    Settle();
    for (const Value& step : input["steps"].items()) {
      Take(step["action"].str(), static_cast<size_t>(step["index"].AsInt()), step["value"]);
      Settle();
    }
    JudgeHistory();
    JudgePorts();
  }

 private:
  void CreatePod(size_t i, const Value& drawn) {
    const std::string node = world_.nodes[static_cast<size_t>(drawn["node"].AsInt())].str();
    const Value pod = BackendObject(t_.Name("p" + std::to_string(i)), drawn, node);
    pods_[i].push_back(t_.MustCreate(kPods, WithLabels(pod, Obj({{"trial", t_.prefix()}}))));
    Report(i, drawn["status"]);
  }

  void Report(size_t i, const Value& drawn) {
    const Value ready = Obj({{"type", "Ready"}, {"status", drawn["ready"]}});
    Value status = Obj({{"conditions", drawn["ready"].is_null() ? Value() : Arr({ready})}});
    if (drawn.Has("phase")) status = status.With("phase", drawn["phase"]);
    if (drawn.Has("addresses")) {
      const std::string families = drawn["addresses"].str();
      const std::string number = std::to_string(i + (families.starts_with("other") ? 11 : 1));
      Value addresses;
      for (const char family : families) {
        if (family == '4') addresses = addresses.Append(Obj({{"ip", "192.0.2." + number}}));
        if (family == '6') addresses = addresses.Append(Obj({{"ip", "2001:db8::" + number}}));
      }
      status = status.With("podIPs", addresses).With("podIP", addresses[0]["ip"]);
    }
    const auto result =
        t_.Patch(kPods, NameOf(pods_[i].back()), client::PatchType::kMerge, Obj({{"status", status}}), "status");
    pods_[i].push_back(t_.Must(result, "report the status of a pod"));
  }

  void Take(const std::string& action, size_t index, const Value& value) {
    if (action == "selector" || action == "ports" || action.starts_with("publish") || action.starts_with("traffic")) {
      std::vector<Value>& service = services_[index % services_.size()];
      const Value patch = Value().With({"spec", action}, value);
      return service.push_back(t_.MustPatch(kServices, NameOf(service[0]), client::PatchType::kMerge, patch));
    }
    const size_t i = index % pods_.size();
    const Value pod = pods_[i].back();
    const std::string name = NameOf(pod);
    const bool has_ended = pod["status"]["phase"] == Value("Succeeded") || pod["status"]["phase"] == Value("Failed");
    if (!pod.is_null() && (action == "remove" || action == "replace")) {
      t_.MustDelete(kPods, name, {.grace_period_seconds = 0});
      t_.EventuallyGone(kPods, name);
      // A deletion without a grace period also marks the pod first.
      pods_[i].push_back(pod.With({"metadata", "deletionTimestamp"}, pod["metadata"]["creationTimestamp"]));
      pods_[i].emplace_back();
    }
    if (action == "replace") return CreatePod(i, value);
    // A pod that has ended may be collected at any time.
    if (pod.is_null() || has_ended) return;
    if (action == "status") Report(i, value);
    if (action == "ready") Report(i, Obj({{"ready", HasCondition(pod, "Ready", "True") ? "False" : "True"}}));
    if (action == "end") Report(i, Obj({{"ready", "False"}, {"phase", value}}));
    if (action == "labels") {
      pods_[i].push_back(t_.MustPatch(kPods, name, client::PatchType::kMerge, WithLabels(Value(), value)));
    }
    if (action == "terminate") {
      t_.MustDelete(kPods, name, {.grace_period_seconds = 3600});
      pods_[i].push_back(t_.MustGet(kPods, name));
    }
  }

  void Settle() {
    DueFacts due;
    for (const std::vector<Value>& service : services_) {
      for (const std::vector<Value>& pod : pods_) AddDueFacts(service.back(), pod.back(), world_, due);
    }
    const auto read = [&] {
      Facts facts;
      for (const auto& [name, slice] : PresentObjects(t_, *watch_)) AddSliceFacts(slice, facts);
      return Difference(facts, due);
    };
    t_.Becomes(kEndpointsOfPods, "the error in the EndpointSlices", read, "none");
    t_.Saw(due.required.empty() ? "no endpoints" : "endpoints");
    if (std::ranges::any_of(due.required, [](const std::string& fact) { return fact.ends_with(", terminating"); })) {
      t_.Saw("terminating");
    }
  }

  // The controller may combine any version of a Service with any version of a pod.
  void JudgeHistory() {
    DueFacts ever;
    for (const std::vector<Value>& versions : services_) {
      for (const Value& service : versions) {
        for (const std::vector<Value>& pod : pods_) {
          for (const Value& version : pod) AddDueFacts(service, version, world_, ever);
        }
      }
    }
    ever.required.clear();
    for (const WatchRecord& event : watch_->events()) {
      const Value& slice = event.object;
      const Value& service = ServiceOf(slice);
      const std::string of = " of " + NameOf(slice);
      Facts facts;
      AddSliceFacts(slice, facts);
      t_.Equal(kEndpointsOfPods, "the error in a version" + of, Difference(facts, ever), "none");
      t_.Equal(kNoSelector, "the selector of the Service" + of, service["spec"].Has("selector") ? "set" : "absent",
               "set");
      t_.Equal(kSliceOwner, "the owner" + of, slice["metadata"]["ownerReferences"][0]["uid"], UidOf(service));
      t_.Equal(kSliceOwner, "the presence of the headless label" + of,
               slice["metadata"]["labels"].Has("service.kubernetes.io/headless"),
               service["spec"]["clusterIP"] == Value("None"));
      std::set<std::string> pods;
      for (const Value& endpoint : slice["endpoints"].items()) pods.insert(api::ToJson(endpoint["targetRef"]));
      t_.Equal(kSliceOwner, "the number of endpoints" + of, slice["endpoints"].size(), pods.size());
    }
  }

  // The checks above follow the reference of EndpointSlices, whose ports are the target ports of any Service.
  void JudgePorts() {
    for (const auto& [name, slice] : PresentObjects(t_, *watch_)) {
      if (slice["endpoints"].empty()) continue;
      t_.InRange(kSlicePorts, "the number of ports of " + name, std::ssize(slice["ports"].items()), 1, 100,
                 "endpoint-slice-without-ports");
      const Value& spec = ServiceOf(slice)["spec"];
      for (const Value& port : spec["ports"].items()) {
        for (const Value& listed : slice["ports"].items()) {
          if (spec["clusterIP"] != Value("None") || listed["name"].str() != port["name"].str()) continue;
          t_.Equal(kHeadlessPorts, "a port of " + name, listed["port"], port["port"],
                   "headless-service-uses-target-port");
        }
      }
    }
  }

  const Value& ServiceOf(const Value& slice) const {
    const bool is_first = slice["metadata"]["labels"][kServiceName].str() == NameOf(services_[0][0]);
    return (is_first ? services_.front() : services_.back()).back();
  }

  Trial& t_;
  const SliceWorld& world_;
  std::unique_ptr<Watcher> watch_;
  std::vector<std::vector<Value>> services_;  // the versions of each
  std::vector<std::vector<Value>> pods_;      // the versions of each; null while it does not exist
};

}  // namespace

BEHAVIOUR("properties/network/endpoint-slices") {
  SliceWorld world{.release = ServedRelease(t.cluster().ServerIdentity()).value_or(kNewestRelease)};
  const Value near = Service("near", Value()).With({"spec", "trafficDistribution"}, "PreferSameNode");
  world.has_node_hints = t.Create(kServices, near, {.dry_run = true}).ok();
  const std::string zone = t.UniqueName("zone");
  world.nodes.emplace_back(BareNode(t, {.labels = Obj({{"topology.kubernetes.io/zone", zone}})}));
  world.nodes.emplace_back(BareNode(t));
  world.zones = Obj({{world.nodes[0].AsString(), zone}});
  // A real controller makes 20 requests a second.
  const bool is_simulated = t.cluster().backend() == fixtures::Backend::kSim;
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawSliceSteps(draw, world); },
                 .check = [&](Trial& trial, const Value& input) { SliceTrial(trial, world).Run(input); },
                 .outcomes = {"endpoints", "no endpoints", "terminating"},
                 .covers = {{kServices, "spec.ports"}},
                 .trials = is_simulated ? 200 : 25});
}

}  // namespace kp::conformance
