// The EndpointSlices of two Services while they and their pods change. The pods are on Nodes without a machine, and
// the test reports their status. Their addresses are from documentation ranges, and get no traffic.
#include <algorithm>
#include <set>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/guest/served_release.h"
#include "conformance/properties/network/endpoint_facts.h"
#include "conformance/properties/present_objects.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/kubernetes_version.h"

namespace kp::conformance::slice_model {
namespace {

using client::kPods;
using client::kServices;

constexpr Rule kEndpointsOfPods{
    "The EndpointSlices and the Endpoints of a Service list each selected pod, with its address, node, zone and target "
    "ports. An endpoint "
    "is serving if its pod is ready, and terminating if its pod is being deleted. It is ready if it is serving and not "
    "terminating, or if the Service publishes unready addresses.",
    "concepts/services-networking/endpoint-slices/#conditions",
    "e3d0238af3 9559e5eca7 0e5ffeeead 8f19909522 1cc5536349 04494a4e00 3f0cfbe19f d3e603894b f250828a7c bb66b0a184 "
    "76983767e4 d77d4477f6 35ff32acf9 7d4850d356 e7555c3ab2 5cb27bd056 c0f333993c cd115965df 08ef9a0f62 7dda116e89 "
    "adfdd005de de4c72396d da99e37847 2f2aec0572 1ebb006f5f b75d8dda08 b3fb71db75 1b8b56197c 268b79463d"};
constexpr Rule kSliceOwner{
    "An EndpointSlice is owned by its Service, has unique endpoints, and is labelled if headless.",
    "concepts/services-networking/endpoint-slices/#ownership", "f35f0eb76e cb0f681dab 34cdd81eea 1f8d81bd3c"};
constexpr Rule kNoSelector{"The controller creates no EndpointSlice for a Service without a selector.",
                           "concepts/services-networking/service/#services-without-selectors", "6a01759ffa a19b039122"};
constexpr Rule kSlicePorts{"Each EndpointSlice that the controller generates has at least one port.",
                           "reference/kubernetes-api/service-resources/endpoint-slice-v1/#EndpointSlice"};
constexpr Rule kHeadlessPorts{"A headless Service ignores targetPort.",
                              "reference/kubernetes-api/service-resources/service-v1/#ServiceSpec"};
constexpr Rule kForeignSlice{"The controller leaves alone the EndpointSlices that another one manages.",
                             "concepts/services-networking/endpoint-slices/#management", "0ac774d3ea"};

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
    const std::string action = inner.Text(
        "action", {"ready", "ready", "status", "labels", "terminate", "terminate", "remove", "replace", "end",
                   "recreate", "damage", "selector", "ports", "publishNotReadyAddresses", "trafficDistribution"});
    const Value drawn = Obj({{"action", action}, {"index", inner.Between("index", 0, 5)}});
    if (action == "ready" || action == "terminate" || action == "remove") return drawn;
    if (action == "recreate" || action == "damage") return drawn;
    if (action == "end") return drawn.With("value", inner.Pick("phase", {"Succeeded", "Failed"}));
    if (action == "status") return drawn.With("value", status(inner));
    if (action == "labels") return drawn.With("value", DrawPodLabels(inner));
    return drawn.With("value", action == "replace" ? pod(inner) : DrawServiceField(inner, action, world));
  };
  return Obj({{"services", draw.List("services", 1, 2, [&](Draw& inner) { return DrawSliceService(inner, world); })},
              {"pods", draw.List("pods", 1, 3, pod)},
              {"bystanders", draw.Flag("bystanders", 4)},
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

class SliceTrial {
 public:
  SliceTrial(Trial& t, const SliceWorld& world) : t_(t), world_(world) {}

  void Run(const Value& input) {
    watch_ = t_.Watch(client::kEndpointSlices,
                      {"endpointslice.kubernetes.io/managed-by=endpointslice-controller.k8s.io," +
                       std::string(kServiceName) + " in (" + t_.Name("s0") + "," + t_.Name("s1") + ")"});
    endpoints_watch_ = t_.Watch(client::kEndpoints, {"trial=" + t_.prefix()});
    const Value foreign = input["bystanders"].AsBool() ? CreateBystanders(input["pods"][0]) : Value();
    pods_.resize(input["pods"].size());
    for (const bool services : {input["services-first"].AsBool(), !input["services-first"].AsBool()}) {
      for (size_t i = 0; !services && i < pods_.size(); ++i) CreatePod(i, input["pods"][i]);
      for (size_t i = 0; services && i < input["services"].size(); ++i) {
        services_.push_back({CreateService(t_.Name("s" + std::to_string(i)), input["services"][i])});
      }
    }
    Settle();
    for (const Value& step : input["steps"].items()) {
      Take(step["action"].str(), static_cast<size_t>(step["index"].AsInt()), step["value"]);
      Settle();
    }
    JudgeHistory();
    if (!foreign.is_null()) {
      const Context::ApiResult now = t_.Get(client::kEndpointSlices, NameOf(foreign));
      t_.Equal(kForeignSlice, "the endpoints of " + NameOf(foreign), now.ok() ? (*now)["endpoints"] : Value(),
               foreign["endpoints"]);
    }
    JudgePorts();
  }

 private:
  Value CreateService(const std::string& name, const Value& spec) {
    return t_.MustCreate(kServices, WithLabels(Named(name), Obj({{"trial", t_.prefix()}})).With("spec", spec));
  }

  // Creates a twin of the first pod in another namespace, and returns an EndpointSlice of another manager.
  Value CreateBystanders(const Value& drawn) {
    const Value pod =
        WithLabels(BackendObject(t_.Name("p0"), drawn, world_.nodes[0].str()), Obj({{"trial", t_.prefix()}}));
    const Value made = t_.Must(t_.CreateAt({kPods, world_.other_namespace, "", ""}, pod), "create a pod");
    (void)t_.Raw("PATCH", client::PathOf(client::RefTo(kPods, made, "status")), "application/merge-patch+json", "",
                 R"({"status": {"podIP": "192.0.2.99", "podIPs": [{"ip": "192.0.2.99"}]}})");
    const Value labels =
        Obj({{kServiceName, t_.Name("s0")}, {"endpointslice.kubernetes.io/managed-by", "kubeproof.test"}});
    const Value slice = Yaml("{addressType: IPv4, endpoints: [{addresses: [192.0.2.98]}]}");
    return t_.MustCreate(client::kEndpointSlices, WithLabels(slice.With({"metadata", "name"}, t_.Name("own")), labels));
  }

  void Recreate(std::vector<Value>& versions) {
    const std::string name = NameOf(versions[0]);
    Value spec = versions.back()["spec"];
    if (spec["clusterIP"] != Value("None")) spec = spec.Without("clusterIP").Without("clusterIPs");
    t_.MustDelete(kServices, name);
    t_.EventuallyGone(kServices, name);
    versions.push_back(CreateService(name, spec));
  }

  void DeleteSlice(size_t index) {
    const std::map<std::string, Value> slices = PresentObjects(t_, *watch_);
    if (slices.empty()) return;
    const std::string name = std::next(slices.begin(), static_cast<ptrdiff_t>(index % slices.size()))->first;
    (void)t_.Delete(client::kEndpointSlices, name);
    t_.Eventually("the watch shows the deletion", [&] { return !PresentObjects(t_, *watch_).contains(name); });
  }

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
    if (action == "recreate") return Recreate(services_[index % services_.size()]);
    if (action == "damage") return DeleteSlice(index);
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
      for (const auto& [name, endpoints] : PresentObjects(t_, *endpoints_watch_)) {
        if (world_.has_endpoints) AddEndpointsFacts(endpoints, facts);
      }
      return Difference(facts, due);
    };
    t_.Becomes(kEndpointsOfPods, "the error in the endpoints", read, "none");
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
      const Value& service = VersionsOf(slice).back();
      const std::string of = " of " + NameOf(slice);
      Facts facts;
      AddSliceFacts(slice, facts);
      t_.Equal(kEndpointsOfPods, "the error in a version" + of, Difference(facts, ever), "none");
      t_.Equal(kNoSelector, "the selector of the Service" + of, service["spec"].Has("selector") ? "set" : "absent",
               "set");
      std::vector<Value> owners;
      for (const Value& version : VersionsOf(slice)) owners.emplace_back(UidOf(version));
      t_.OneOf(kSliceOwner, "the owner" + of, slice["metadata"]["ownerReferences"][0]["uid"], owners);
      t_.Equal(kSliceOwner, "the presence of the headless label" + of,
               slice["metadata"]["labels"].Has("service.kubernetes.io/headless"),
               service["spec"]["clusterIP"] == Value("None"));
      std::set<std::string> pods;
      for (const Value& endpoint : slice["endpoints"].items()) pods.insert(api::ToJson(endpoint["targetRef"]));
      t_.Equal(kSliceOwner, "the number of endpoints" + of, slice["endpoints"].size(), pods.size());
    }
    for (const std::vector<Value>& versions : services_) {
      const Value endpoints = PresentObjects(t_, *endpoints_watch_)[NameOf(versions[0])];
      if (endpoints.is_null()) continue;
      t_.Equal(kSliceOwner, "the presence of the headless label of the Endpoints " + NameOf(endpoints),
               endpoints["metadata"]["labels"].Has("service.kubernetes.io/headless"),
               versions[0]["spec"]["clusterIP"] == Value("None"));
    }
  }

  // The checks above follow the reference of EndpointSlices, whose ports are the target ports of any Service.
  void JudgePorts() {
    for (const auto& [name, slice] : PresentObjects(t_, *watch_)) {
      if (slice["endpoints"].empty()) continue;
      t_.InRange(kSlicePorts, "the number of ports of " + name, std::ssize(slice["ports"].items()), 1, 100,
                 slice["ports"].empty() ? "endpoint-slice-without-ports" : "");
      const Value& spec = VersionsOf(slice).back()["spec"];
      for (const Value& port : spec["ports"].items()) {
        for (const Value& listed : slice["ports"].items()) {
          if (spec["clusterIP"] != Value("None") || listed["name"].str() != port["name"].str()) continue;
          t_.Equal(kHeadlessPorts, "a port of " + name, listed["port"], port["port"],
                   "headless-service-uses-target-port");
        }
      }
    }
  }

  const std::vector<Value>& VersionsOf(const Value& slice) const {
    const bool is_first = slice["metadata"]["labels"][kServiceName].str() == NameOf(services_[0][0]);
    return is_first ? services_.front() : services_.back();
  }

  Trial& t_;
  const SliceWorld& world_;
  std::unique_ptr<Watcher> watch_;
  std::unique_ptr<Watcher> endpoints_watch_;
  std::vector<std::vector<Value>> services_;  // the versions of each
  std::vector<std::vector<Value>> pods_;      // the versions of each; null while it does not exist
};

}  // namespace

BEHAVIOUR("properties/network/endpoint-slices") {
  SliceWorld world{.release = ServedRelease(t.cluster().ServerIdentity()).value_or(kNewestRelease)};
  world.has_endpoints = world.release >= 33;
  Context second(t, t.cluster(), t.random().Next());
  second.UseOwnNamespace();
  world.other_namespace = second.ns();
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
                 .trials = is_simulated ? 160 : 16});
}

}  // namespace kp::conformance::slice_model
