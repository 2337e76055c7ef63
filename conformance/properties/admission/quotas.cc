// The pods that ResourceQuotas admit and count.
#include <algorithm>

#include "conformance/behaviours/scheduling/priority_class.h"
#include "conformance/properties/admission/neighbour.h"
#include "conformance/properties/admission/quota_trial.h"
#include "conformance/trials/model.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr const char* kOtherDevice = "kubeproof.test/device-b";

struct PodWorld {
  PodFeatures features;
  std::vector<Value> classes;
  int64_t release = 0;
  // Elsewhere, a pod on a missing node may be collected, and the defaults of a LimitRange may arrive late.
  bool is_calm = false;
};

// Most terms stay in the namespace, so that a single one decides.
Value DrawAffinity(Draw& draw) {
  Value affinity;
  draw.List("terms", 1, 4, [&](Draw& in) {
    Value term = Yaml("{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {trial: $T}}}");
    const Value reach =
        in.Pick("reach", {Obj({}), Obj({}), Obj({}), Yaml("{namespaces: []}"), Yaml("{namespaces: [$T]}"),
                          Yaml("{namespaces: [$NS]}"), Yaml("{namespaceSelector: {}}"),
                          Yaml("{namespaceSelector: {matchLabels: {trial: $T}}}")});
    term = api::ApplyMergePatch(term, reach);
    const std::string kind = in.Text("kind", {"podAffinity", "podAntiAffinity"});
    const bool is_required = in.Flag("required");
    const char* list = is_required ? "requiredDuringSchedulingIgnoredDuringExecution"
                                   : "preferredDuringSchedulingIgnoredDuringExecution";
    if (!is_required) term = Obj({{"weight", 1}, {"podAffinityTerm", term}});
    return affinity = affinity.With({kind, list}, affinity[kind][list].Append(term));
  });
  return affinity;
}

Value DrawCountedPod(Draw& draw, const PodWorld& world) {
  const Value resources = draw.Pick(
      "resources", {Arr({"cpu", "memory"}), Arr({"cpu", "memory", "ephemeral-storage"}),
                    Arr({"cpu", "memory", kDeviceResource, kOtherDevice}), Arr({"ephemeral-storage", kDeviceResource}),
                    Arr({"cpu", "memory", "hugepages-2Mi", "hugepages-32Mi"}), Arr({"cpu"}), Arr({"memory"})});
  Value spec = DrawPodResources(draw, resources, world.features);
  // The server derives pod-level amounts of huge pages, which the text does not describe.
  if (resources[2] == Value("hugepages-2Mi")) spec = spec.Without("resources");
  // It also derives a pod-level limit if each container has one.
  const auto lacks_limits = [](const Value& container) { return container["resources"]["limits"].empty(); };
  if (std::ranges::any_of(ContainersOf(spec), lacks_limits) && spec.Has("resources") && draw.Flag("only requests"))
    spec = spec.Without({"resources", "limits"});
  if (draw.Flag("is bound", 3) && world.is_calm)
    spec = spec.With("nodeName", "$T-missing").With("terminationGracePeriodSeconds", 600);
  draw.Set(spec, "activeDeadlineSeconds", {nullptr, nullptr, 100000});
  const auto priority = static_cast<size_t>(draw.Between("priority class", 0, 2));
  const Value name = priority == 0 ? world.features.default_priority_class : world.classes[priority - 1];
  if (!name.is_null()) spec = spec.With("priorityClassName", name);
  Value pod =
      Obj({{"spec", draw.Flag("has affinity") ? spec.With("affinity", draw.One("affinity", DrawAffinity)) : spec}});
  if (draw.Flag("has phase", 4))
    pod = pod.With({"status", "phase"}, draw.Pick("phase", {"Succeeded", "Failed", "Running", "Unknown"}));
  return pod;
}

// No drawn request exceeds the default limit.
Value ContainerDefaults() {
  return Yaml("{requests: {cpu: 500m, memory: 500Mi}, limits: {cpu: 9000m, memory: 9000Mi}}");
}

// The pod as it is stored in a namespace with those defaults. Its member `sent` is the spec without them.
Value WithContainerDefaults(const Value& pod) {
  const Value sent = pod["spec"].Without("resources");
  const auto fill = [](const Value& own) {
    return api::ApplyMergePatch(ContainerDefaults(), WithImpliedRequests(own));
  };
  return pod.With("sent", sent).With("spec", WithResources(sent, fill));
}

// The values include names that resemble those of the classes.
Value DrawPriorityRequirement(Draw& draw, const PodWorld& world) {
  const std::string op = draw.Text("operator", {"In", "In", "NotIn", "NotIn", "Exists", "DoesNotExist"});
  const Value requirement = Obj({{"scopeName", "PriorityClass"}, {"operator", op}});
  if (!op.ends_with("In")) return requirement;
  const std::string first = world.classes[0].str();
  const std::vector<Value> names = {first + "x", world.classes[1], first, first.substr(0, first.size() - 1)};
  return requirement.With("values", draw.Subset("values", names, 1));
}

Value DrawPodQuota(Draw& draw, const PodWorld& world) {
  Value spec = Value::EmptyObject();
  const auto add = [&](Draw& in, const Value& requirement) {
    return spec = requirement["operator"] == Value("Exists") && in.Flag("in scopes")
                      ? spec.With("scopes", spec["scopes"].Append(requirement["scopeName"]))
                      : spec.With({"scopeSelector", "matchExpressions"},
                                  spec["scopeSelector"]["matchExpressions"].Append(requirement));
  };
  const Value dimensions =
      draw.Pick("scopes", {Arr({}), Arr({}), Arr({}), Arr({}), Arr({"deadline"}), Arr({"deadline"}), Arr({"class"}),
                           Arr({"priority"}), Arr({"affinity"}), Arr({"affinity"}), Arr({"priority", "priority"}),
                           Arr({"class", "deadline"}), Arr({"deadline", "priority"}), Arr({"affinity", "class"}),
                           Arr({"priority", "class", "deadline"})});
  bool is_best_effort = false;
  size_t next = 0;
  draw.List("requirements", dimensions.size(), dimensions.size(), [&](Draw& in) {
    const std::string dimension = dimensions[next++].str();
    if (dimension == "priority") return add(in, DrawPriorityRequirement(in, world));
    const Value scope = dimension == "deadline" ? in.Pick("deadline", {"Terminating", "NotTerminating"})
                        : dimension == "class"  ? in.Pick("class", {"BestEffort", "NotBestEffort"})
                                                : Value("CrossNamespacePodAffinity");
    is_best_effort = is_best_effort || scope == Value("BestEffort");
    return add(in, Obj({{"scopeName", scope}, {"operator", "Exists"}}));
  });
  std::vector<Value> keys = {"pods"};
  if (!is_best_effort)
    keys.insert(keys.end(), {"cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"});
  if (spec.empty() || dimensions == Arr({"deadline"})) keys.emplace_back("count/pods");
  // Pods use nothing of the last one.
  if (spec.empty()) {
    keys.insert(keys.end(), {"ephemeral-storage", "requests.ephemeral-storage", "limits.ephemeral-storage",
                             "hugepages-2Mi", "hugepages-32Mi", std::string("requests.") + kDeviceResource,
                             std::string("requests.") + kOtherDevice, "requests.storage"});
  }
  // A quota without these also admits pods that lack amounts.
  if (draw.Flag("no compute", 4)) {
    std::erase_if(keys, [](const Value& key) { return key.str().ends_with("cpu") || key.str().ends_with("memory"); });
  }
  return DrawQuota(draw, keys, spec);
}

Value DrawPodEdit(Draw& draw, const PodWorld& world) {
  const std::string edit = draw.Text(
      "kind", {"label", "Succeeded", "Failed", "Running", "deadline", "deadline", "resize", "resize", "resize"});
  // Before 1.33, pods cannot be resized, and config/quota/a-deadline-moves-a-pod-to-another-scope is a known deviation.
  if (edit == "label" || (world.release < 33 && (edit == "deadline" || edit == "resize"))) {
    return Yaml("{patch: {metadata: {labels: {edited: 'yes'}}}}");
  }
  if (edit == "deadline") return Yaml("{patch: {spec: {activeDeadlineSeconds: 50000}}}");
  if (edit != "resize") return Obj({{"subresource", "status"}, {"patch", Value().With({"status", "phase"}, edit)}});
  const std::string name = draw.Text("resource", {"cpu", "memory"});
  const int64_t request = draw.Pick("request", {1000, 3000, 4000}).AsInt();
  Value resources = Value().With({"limits", name}, AmountOf(name, request + draw.Pick("burst", {1000, 0}).AsInt()));
  if (!draw.Flag("only the limit", 3)) resources = resources.With({"requests", name}, AmountOf(name, request));
  return Obj({{"subresource", "resize"},
              {"patch", Value().With({"spec", "containers"}, Arr({Obj({{"name", "c0"}, {"resources", resources}})}))}});
}

bool CrossesNamespaces(const Value& affinity) {
  for (const api::Member& kind : affinity.members()) {
    for (const api::Member& terms : kind.value.members()) {
      for (const Value& item : terms.value.items()) {
        const Value& term = item.Has("weight") ? item["podAffinityTerm"] : item;
        if (!term["namespaces"].empty() || term.Has("namespaceSelector")) return true;
      }
    }
  }
  return false;
}

bool HasEnded(const Value& pod) {
  return pod["status"]["phase"] == Value("Succeeded") || pod["status"]["phase"] == Value("Failed");
}

class CountedPods final : public Counted {
 public:
  explicit CountedPods(const PodFeatures& features) : features_(features) {}
  client::Resource resource() const override { return client::kPods; }

  Value Usage(const Value& pod, const Reading& reading) const override {
    const Value spec = WithResources(pod["spec"], WithImpliedRequests);
    Value usage = Obj({{"count/pods", 1000}, {"pods", HasEnded(pod) ? 0 : 1000}});
    for (const std::string name :
         {"cpu", "memory", "ephemeral-storage", "hugepages-2Mi", "hugepages-32Mi", kDeviceResource, kOtherDevice}) {
      if (HasEnded(pod) && (name != "ephemeral-storage" || reading.contains(kReleasesStorage))) continue;
      const int64_t overhead = Milli(spec["overhead"][name]);
      const int64_t request = EffectiveAmount(spec, "requests", name, reading).value_or(0) + overhead;
      const std::optional<int64_t> limit = EffectiveAmount(spec, "limits", name, reading);
      if (request == 0 && !limit) continue;
      usage = usage.With(name, request)
                  .With("requests." + name, request)
                  .With("limits." + name, limit ? *limit + overhead : 0);
    }
    return usage;
  }

  Value ValuesFor(const Value& pod, std::string_view scope) const override {
    const Value& spec = pod["spec"];
    if (scope == "PriorityClass") return spec.Has("priorityClassName") ? Arr({spec["priorityClassName"]}) : Value();
    const bool is_negated = ConsumePrefix(scope, "Not");
    const bool holds = scope == "Terminating"  ? spec.Has("activeDeadlineSeconds")
                       : scope == "BestEffort" ? QosClassOf(spec) == "BestEffort"
                                               : CrossesNamespaces(spec["affinity"]);
    return holds != is_negated ? Arr({""}) : Value();
  }

  // Source: tasks/administer-cluster/manage-resources/quota-memory-cpu-namespace/#create-a-resourcequota, which
  // does not cover pod-level amounts.
  Admission Specifies(const Value& pod, std::string_view key) const override {
    const char* list = ConsumePrefix(key, "limits.") ? "limits" : "requests";
    ConsumePrefix(key, "requests.");
    if ((key != "cpu" && key != "memory") || IsSpecified(pod["spec"], list, key)) return Admission::kAdmitted;
    if (IsSpecified(WithResources(pod["spec"], WithImpliedRequests), list, key)) return Admission::kAdmitted;
    return pod["spec"].Has("resources") ? Admission::kEither : Admission::kForbidden;
  }

  Value Manifest(const std::string& name, const Value& pod) const override {
    return UnscheduledPod(name, pod[pod.Has("sent") ? "sent" : "spec"], features_);
  }

  // No kubelet confirms the resize.
  bool IsReleasedLate(const Value&, const Value& patch) const override { return patch["spec"].Has("containers"); }

  Value Edited(const Value& pod, const Value& patch) const override {
    if (HasEnded(pod) && patch.Has("status")) return pod;                            // a terminal phase is final
    if (pod["spec"].Has("nodeName") && patch["spec"].Has("containers")) return pod;  // a resize needs the node
    if (!patch["spec"].Has("containers")) return Counted::Edited(pod, patch);
    const Value containers = WithResources(pod["spec"], WithImpliedRequests)["containers"];
    return pod.With({"spec", "containers"},
                    containers.WithItem(0, Counted::Edited(containers[0], patch["spec"]["containers"][0])));
  }

 private:
  const PodFeatures& features_;
};

void CheckPods(Trial& t, const Value& input, const PodFeatures& features) {
  if (input["has defaults"].AsBool()) {
    const Value defaults = ContainerDefaults();
    const Value item =
        Obj({{"type", "Container"}, {"default", defaults["limits"]}, {"defaultRequest", defaults["requests"]}});
    t.MustCreate(client::kLimitRanges, Named(t.prefix()).With({"spec", "limits"}, Arr({item})));
  }
  if (IsCalmSimulation(t)) t.Sleep(20ms);  // for the cache of LimitRanges
  CheckQuotaTrial(t, input, CountedPods(features), {kSidecarsAddToInit, kReleasesStorage});
}

}  // namespace

BEHAVIOUR("properties/admission/quotas") {
  PodWorld world{.features = PreparePods(t), .release = ReleaseOf(t), .is_calm = IsCalmSimulation(t)};
  for (int i = 0; i < 2; ++i) world.classes.emplace_back(MustCreatePriorityClass(t, 0));
  const auto generate = [&](Draw& draw) {
    const bool has_defaults = draw.Flag("has defaults", 8) && world.is_calm;
    const auto pod = [&](Draw& in) {
      const Value drawn = DrawCountedPod(in, world);
      return has_defaults ? WithContainerDefaults(drawn) : drawn;
    };
    const auto quota = [&](Draw& in) { return DrawPodQuota(in, world); };
    const auto edit = [&](Draw& in) { return DrawPodEdit(in, world); };
    return DrawQuotaTrial(draw, pod, quota, edit).With("has defaults", has_defaults);
  };
  CheckModel(t, {.generate = generate,
                 .check = [&](Trial& trial, const Value& input) { CheckPods(trial, input, world.features); },
                 .outcomes = {"admitted", "forbidden", "charged", "released"},
                 .covers = {{client::kResourceQuotas, "spec"}},
                 .trials = world.is_calm ? 40 : 30,
                 .at_once = 4,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
