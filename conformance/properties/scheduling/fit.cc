// The requests of pods, compared with the allocatable resources of a node.
//
// A filler leaves exactly as much room as the arriving pod needs, and a crumb takes the least amount of one resource
// from that. The pod must wait until the crumb has gone, and then no further crumb fits. Any error in the sums shows.
#include <algorithm>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/properties/scheduling/stage.h"
#include "reference/api/quantity.h"

namespace kp::conformance::scheduling {
namespace {

constexpr Rule kTooLarge{
    "A node gets no more requests, and no more pods, than it has allocatable. Terminating pods count. A pod requests "
    "its overhead and the higher of its largest init container and the sum of its app and sidecar containers. "
    "Pod-level requests replace those of containers, and a limit stands for a missing request. During a resize, the "
    "highest of the desired, allocated and actual requests counts.",
    "concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers",
    "269ed99519 a4b92a72ec 95bc5d9a8c f3ef0f750c 90a38c940a 498256b08f 4545e8c7e5 ffb5f53237 5141b5f9ff"};
constexpr Rule kFits{
    "A pod is bound if its requests fit beside those of the node's pods that have not finished.",
    "concepts/configuration/manage-resources-containers/#how-pods-with-resource-requests-are-scheduled",
    "4b8a82134b 581de207fc"};

constexpr char kNodes[] = R"([{
  capacity: {cpu: '9', memory: 9Gi, ephemeral-storage: 9Gi, hugepages-2Mi: 1Gi, kubeproof.test/widget: '300',
             pods: '9'},
  allocatable: {cpu: '4', memory: 4Gi, ephemeral-storage: 5Gi, hugepages-2Mi: 512Mi, kubeproof.test/widget: '200',
                pods: '6'}}])";

struct Resource {
  const char* name;
  const char* unit;  // of drawn amounts
  const char* crumb;
  bool may_overcommit;
};
constexpr Resource kResources[] = {{"cpu", "m", "1m", true},
                                   {"memory", "Mi", "1", true},
                                   {"ephemeral-storage", "M", "1", true},
                                   {"hugepages-2Mi", "Mi", "2Mi", false},
                                   {"kubeproof.test/widget", "", "1", false}};

Value DrawContainer(Draw& draw) {
  Value resources = Value::EmptyObject();
  for (const Resource& resource : kResources) {
    const std::string name = resource.name;
    const Value drawn = draw.Pick(name, {nullptr, nullptr, "2", "4", "10", "16", "0"});
    if (drawn.is_null()) continue;
    const std::string amount = drawn.str() + resource.unit;
    const std::string form = draw.Text(name + " as", {"request", "limit", "both"});
    if (form != "limit") resources = resources.With({"requests", name}, amount);
    if (form == "request" && resource.may_overcommit) continue;
    const bool is_higher = form == "both" && resource.may_overcommit;
    resources = resources.With({"limits", name}, is_higher ? std::string("20") + resource.unit : amount);
  }
  // Huge pages need a request for CPU or memory.
  if (resources["limits"].Has("hugepages-2Mi") && !resources["limits"].Has("cpu") &&
      !resources["requests"].Has("cpu")) {
    resources = resources.With({"requests", "cpu"}, "1m");
  }
  return Obj({{"resources", resources}});
}

Value DrawInitContainer(Draw& draw) {
  Value container = DrawContainer(draw);
  draw.Set(container, "restartPolicy", {nullptr, "Always"});
  return container;
}

Value DrawPod(Draw& draw) {
  Value spec = Obj({{"containers", draw.List("containers", 1, 2, DrawContainer)},
                    {"initContainers", draw.List("initContainers", 0, 3, DrawInitContainer)}});
  draw.Set(spec, "runtimeClassName", {nullptr, nullptr, "$W"});
  if (draw.Flag("pod-level", 3)) {
    draw.Set(spec, "resources",
             {Yaml("{requests: {cpu: 200m}}"), Yaml("{requests: {memory: 200Mi}}"),
              Yaml("{limits: {cpu: 300m, memory: 300Mi}}"),
              Yaml("{requests: {cpu: 200m, memory: 200Mi}, limits: {cpu: 300m}}"),
              Yaml("{requests: {cpu: 200m, hugepages-2Mi: 100Mi}, limits: {hugepages-2Mi: 100Mi}}")});
  }
  return Obj({{"spec", spec}});
}

Value DrawFit(Draw& draw) {
  const auto resident = [](Draw& inner) {
    return DrawPod(inner).With("node", 0).With(
        "fate", inner.Pick("fate", {nullptr, nullptr, nullptr, "terminating", "gone", "gone", "Succeeded", "Failed"}));
  };
  return Obj({{"residents", draw.List("residents", 0, 3, resident)},
              {"pod", draw.One("pod", DrawPod)},
              {"scarce", draw.Pick("scarce", {"cpu", "cpu", "memory", "memory", "ephemeral-storage", "hugepages-2Mi",
                                              "kubeproof.test/widget", "pods"})},
              {"highest", draw.Pick("highest", {nullptr, nullptr, "desired", "allocated", "actual"})},
              {"end", draw.Pick("end", {"gone", "gone", "Succeeded", "Failed"})}});
}

int64_t Milli(const Value& quantity) { return api::Quantity::OrZero(quantity).MilliValue(); }

struct Demand {
  int64_t documented = 0;
  int64_t at_start = 0;  // if an init container is added to the sidecars that have started before it
};

// Of a stored pod, to which admission may have added requests.
Demand DemandOf(const Value& pod, const std::string& name) {
  const Value& spec = pod["spec"];
  const auto request = [&](const Value& container) {
    const Value& resources = container["resources"];
    return Milli(resources[resources["requests"].Has(name) ? "requests" : "limits"][name]);
  };
  Demand init;
  int64_t sum = 0;
  for (const Value& container : spec["initContainers"].items()) {
    init = {std::max(init.documented, request(container)), std::max(init.at_start, sum + request(container))};
    if (container["restartPolicy"] == Value("Always")) sum += request(container);
  }
  for (const Value& container : spec["containers"].items()) sum += request(container);
  const int64_t overhead = Milli(spec["overhead"][name]);
  if (spec["resources"]["requests"].Has(name)) return {request(spec) + overhead, request(spec) + overhead};
  return {std::max(sum, init.documented) + overhead, std::max(sum, init.at_start) + overhead};
}

Value PodWithLimits(const Value& limits) {
  return Value().With({"spec", "containers"}, Arr({Value().With({"resources", "limits"}, limits)}));
}

// The zeros keep a LimitRange from adding requests.
Value Crumb(std::string_view name) {
  Value limits = Yaml("{cpu: '0', memory: '0', ephemeral-storage: '0'}");
  for (const Resource& resource : kResources) {
    if (resource.name == name) limits = limits.With(name, resource.crumb);
  }
  return PodWithLimits(limits);
}

// Adds the pod that takes the `rest`. If it is being resized, only the `highest` of its three requests is so large.
void AddFiller(Stage& stage, const Value& rest, const Value& highest) {
  const auto amounts = [&](std::string_view kind) {
    return highest.AsString("desired") == kind ? rest : rest.With("cpu", "1m").With("memory", "1Mi");
  };
  stage.Populate(Arr({PodWithLimits(amounts("desired")).With("node", 0)}));
  if (highest.is_null()) return;
  const Value status = Obj({{"name", "c0"},
                            {"allocatedResources", amounts("allocated")},
                            {"resources", Obj({{"requests", amounts("actual")}})}});
  stage.PatchStatus(stage.pods().back()["name"].str(), Obj({{"containerStatuses", Arr({status})}}));
}

// Expects that the pod finds no room, because the `counted` pods and a filler take all of a resource.
void ExpectNoRoom(Trial& t, Stage& stage, const std::string& name, const std::vector<Value>& counted,
                  const std::string& resource) {
  const bool fits_by_text = std::ranges::any_of(counted, [&](const Value& pod) {
    const Demand demand = DemandOf(pod, resource);
    return demand.documented < demand.at_start;
  });
  const std::string answer = stage.AwaitAnswer(name);
  stage.Equal(kTooLarge, "the node of the pod " + name, answer, fits_by_text ? stage.nodes()[0]["name"] : kNowhere,
              fits_by_text ? "init-container-request-includes-earlier-sidecars" : "");
  if (answer == kNowhere) t.Saw("unschedulable");
}

void CheckFit(Trial& t, Stage& stage, const Value& input) {
  stage.Populate(input["residents"]);
  const Value manifest = stage.Manifest(input["pod"], t.Name("arrival"));
  std::vector<Value> counted = stage.strangers();
  std::erase_if(counted, [](const Value& pod) { return HasFinished(Obj({{"fate", pod["status"]["phase"]}})); });
  for (const Value& pod : stage.pods()) {
    if (!HasFinished(pod)) counted.push_back(pod["stored"]);
  }
  counted.push_back(t.Must(t.Create(client::kPods, manifest, {.dry_run = true}), "create a pod in a dry run"));

  const Value& node = stage.nodes()[0];
  Value rest;
  for (const Resource& resource : kResources) {
    int64_t left = Milli(node["allocatable"][resource.name]);
    for (const Value& pod : counted) left -= DemandOf(pod, resource.name).at_start;
    if (left < 0) t.Discard("requests that admission or other people have added fill the node");
    rest = rest.With(resource.name, api::Quantity::FromMilli(left).ToString());
  }
  const int64_t free_places = Milli(node["allocatable"]["pods"]) / 1000 - std::ssize(counted) - 1;
  if (free_places < 1) t.Discard("other people's pods fill the node");
  // The text does not say whether a pod fits on a node that has too little of a resource that the pod does not request.
  const std::string scarce = input["scarce"].str();
  const bool is_requested = DemandOf(counted.back(), scarce).at_start > 0;
  const int64_t crumbs = scarce == "pods" ? free_places + 1 : is_requested ? 1 : 0;
  AddFiller(stage, rest, input["highest"]);
  Value added;
  for (int64_t i = 0; i < crumbs; ++i) added = added.Append(Crumb(scarce).With("node", 0));
  stage.Populate(added);
  stage.Sync();

  const std::string name = stage.Create(input["pod"])["name"].str();
  if (crumbs > 0) {
    ExpectNoRoom(t, stage, name, counted, scarce);
    stage.Meet(stage.pods().back()["name"].str(), input["end"]);
  }
  const auto node_of_pod = [&] { return stage.Latest(name)["spec"]["nodeName"]; };
  t.Becomes(kFits, "the node of the pod " + name, node_of_pod, node["name"]);
  t.Saw("bound");
  if (scarce == "pods") return;
  std::vector<std::string> late;
  for (const Resource& resource : kResources) late.push_back(stage.Create(Crumb(resource.name))["name"].str());
  for (size_t i = 0; i < late.size(); ++i) ExpectNoRoom(t, stage, late[i], counted, kResources[i].name);
}

}  // namespace

BEHAVIOUR("properties/scheduling/fit") {
  t.LeaveAlone(PodAspect::kResources);
  if (InjectedSidecars().have_requests) NeedNoSidecars(t);
  const World world(t, {.nodes = Yaml(kNodes), .lanes = 6});
  t.MustCreate(client::kRuntimeClasses,
               Named(world.domain)
                   .With("handler", "none")
                   .With({"overhead", "podFixed"},
                         Yaml("{cpu: 7m, memory: 7Mi, ephemeral-storage: 7M, kubeproof.test/widget: 1}")));
  const Value sample = Pod("a").With({"spec", "runtimeClassName"}, world.domain);
  t.Eventually("pods of the RuntimeClass can be created",
               [&] { return t.Create(client::kPods, sample, {.dry_run = true}).ok(); });
  // Releases before 1.34 drop pod-level resources, and may not know resizes. Requests that a LimitRange adds to
  // containers could exceed them.
  const Value pod_level = Pod("a").With({"spec", "resources"}, Yaml("{requests: {cpu: 200m}}"));
  const auto tried = t.Create(client::kPods, pod_level, {.dry_run = true});
  const bool has_pod_level =
      tried.ok() && (*tried)["spec"].Has("resources") && ContainerOf(*tried, "c")["resources"].empty();
  const auto generate = [&](Draw& draw) {
    Value input = DrawFit(draw);
    if (has_pod_level) return input;
    for (size_t i = 0; i < input["residents"].size(); ++i) {
      input =
          input.With("residents", input["residents"].WithItem(i, input["residents"][i].Without({"spec", "resources"})));
    }
    return input.Without("highest").Without({"pod", "spec", "resources"});
  };
  CheckOnStage(t, world, {.generate = generate, .outcomes = {"bound", "unschedulable"}, .trials = 36}, CheckFit);
}

}  // namespace kp::conformance::scheduling
