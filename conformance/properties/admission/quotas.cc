// The pods that ResourceQuotas admit and count.
#include <algorithm>

#include "conformance/behaviours/scheduling/priority_class.h"
#include "conformance/properties/admission/quota_trial.h"
#include "conformance/trials/model.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr std::string_view kReleasesStorage = "quota-releases-ephemeral-storage-of-terminal-pods";
constexpr const char* kDevice = "kubeproof.test/device";

struct PodWorld {
  PodFeatures features;
  std::vector<Value> classes;
  int64_t release = 0;
};

Value DrawAffinity(Draw& draw) {
  Value term = Yaml("{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {trial: $T}}}");
  draw.Set(term, "namespaces", {nullptr, nullptr, Arr({}), Arr({"$T"})});
  draw.Set(term, "namespaceSelector", {nullptr, nullptr, Obj({}), Yaml("{matchLabels: {trial: $T}}")});
  const bool is_required = draw.Flag("required");
  return Value().With({draw.Text("kind", {"podAffinity", "podAntiAffinity"}),
                       is_required ? "requiredDuringSchedulingIgnoredDuringExecution"
                                   : "preferredDuringSchedulingIgnoredDuringExecution"},
                      Arr({is_required ? term : Obj({{"weight", 1}, {"podAffinityTerm", term}})}));
}

Value DrawCountedPod(Draw& draw, const PodWorld& world) {
  const Value resources = draw.Pick("resources", {Arr({"cpu", "memory"}), Arr({"cpu", "memory", "ephemeral-storage"}),
                                                  Arr({"cpu", "memory", kDevice}), Arr({"ephemeral-storage", kDevice}),
                                                  Arr({"cpu", "memory", "hugepages-2Mi"})});
  Value spec = DrawPodResources(draw, resources, world.features);
  // The server derives pod-level amounts of huge pages, which the text does not describe.
  if (resources[2] == Value("hugepages-2Mi")) spec = spec.Without("resources");
  draw.Set(spec, "activeDeadlineSeconds", {nullptr, nullptr, 100000});
  const auto priority = static_cast<size_t>(draw.Between("priority class", 0, 2));
  const Value name = priority == 0 ? world.features.default_priority_class : world.classes[priority - 1];
  if (!name.is_null()) spec = spec.With("priorityClassName", name);
  Value pod =
      Obj({{"spec", draw.Flag("has affinity") ? spec.With("affinity", draw.One("affinity", DrawAffinity)) : spec}});
  if (draw.Flag("has ended", 6)) draw.Set(pod, "status", {Yaml("{phase: Succeeded}"), Yaml("{phase: Failed}")});
  return pod;
}

Value DrawPodQuota(Draw& draw, const PodWorld& world) {
  Value spec = Value::EmptyObject();
  bool is_best_effort = false;
  const std::vector<std::vector<Value>> dimensions = {{"Terminating", "NotTerminating", "NotTerminating"},
                                                      {"BestEffort", "NotBestEffort"},
                                                      {"PriorityClass"},
                                                      {"CrossNamespacePodAffinity"}};
  for (const std::vector<Value>& scopes : dimensions) {
    const std::string dimension = scopes[0].str();
    if (!draw.Flag("has " + dimension, dimension == "Terminating" ? 3 : 4)) continue;
    const Value scope = draw.Pick(dimension, scopes);
    is_best_effort = is_best_effort || scope == Value("BestEffort");
    const std::string op =
        dimension == "PriorityClass" ? draw.Text("operator", {"In", "NotIn", "Exists", "DoesNotExist"}) : "Exists";
    Value requirement = Obj({{"scopeName", scope}, {"operator", op}});
    if (op.ends_with("In"))
      requirement = requirement.With(
          "values", draw.Flag("two values", 3) ? Value::Array(world.classes) : Arr({world.classes[0]}));
    spec = op == "Exists" && draw.Flag(dimension + " in scopes")
               ? spec.With("scopes", spec["scopes"].Append(scope))
               : spec.With({"scopeSelector", "matchExpressions"},
                           spec["scopeSelector"]["matchExpressions"].Append(requirement));
  }
  std::vector<Value> keys = {"pods"};
  if (!is_best_effort)
    keys.insert(keys.end(), {"cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"});
  if (spec.empty()) {
    keys.insert(keys.end(), {"count/pods", "ephemeral-storage", "requests.ephemeral-storage",
                             "limits.ephemeral-storage", "hugepages-2Mi", std::string("requests.") + kDevice});
  }
  return DrawQuota(draw, keys, spec);
}

Value DrawPodEdit(Draw& draw, const PodWorld& world) {
  const std::string edit =
      draw.Text("kind", {"label", "Succeeded", "Failed", "Running", "deadline", "deadline", "resize", "resize"});
  // Before 1.33, pods cannot be resized, and config/quota/a-deadline-moves-a-pod-to-another-scope is a known deviation.
  if (edit == "label" || (world.release < 33 && (edit == "deadline" || edit == "resize"))) {
    return Yaml("{patch: {metadata: {labels: {edited: 'yes'}}}}");
  }
  if (edit == "deadline") return Yaml("{patch: {spec: {activeDeadlineSeconds: 50000}}}");
  if (edit != "resize") return Obj({{"subresource", "status"}, {"patch", Value().With({"status", "phase"}, edit)}});
  const int64_t request = draw.Pick("request", {1000, 3000, 4000}).AsInt();
  const Value resources =
      Value()
          .With({"requests", "cpu"}, AmountOf("cpu", request))
          .With({"limits", "cpu"}, AmountOf("cpu", request + draw.Pick("burst", {1000, 0}).AsInt()));
  return Obj({{"subresource", "resize"},
              {"patch", Value().With({"spec", "containers"}, Arr({Obj({{"name", "c0"}, {"resources", resources}})}))}});
}

bool CrossesNamespaces(const Value& affinity) {
  for (const api::Member& kind : affinity.members()) {
    for (const api::Member& terms : kind.value.members()) {
      const Value& term = terms.value[0].Has("weight") ? terms.value[0]["podAffinityTerm"] : terms.value[0];
      if (!term["namespaces"].empty() || term.Has("namespaceSelector")) return true;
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
    for (const std::string name : {"cpu", "memory", "ephemeral-storage", "hugepages-2Mi", kDevice}) {
      if (HasEnded(pod) && (name != "ephemeral-storage" || reading.contains(kReleasesStorage))) continue;
      const int64_t overhead = Milli(spec["overhead"][name]);
      const int64_t request = EffectiveAmount(spec, "requests", name, reading).value_or(0) + overhead;
      const std::optional<int64_t> limit = EffectiveAmount(spec, "limits", name, reading);
      usage = usage.With(name, request)
                  .With("requests." + name, request)
                  .With("limits." + name, limit ? *limit + overhead : 0);
    }
    return usage;
  }

  Value ValuesFor(const Value& pod, std::string_view scope) const override {
    const Value spec = WithResources(pod["spec"], WithImpliedRequests);
    if (scope == "PriorityClass") return spec.Has("priorityClassName") ? Arr({spec["priorityClassName"]}) : Value();
    const bool is_negated = ConsumePrefix(scope, "Not");
    const bool holds = scope == "Terminating"  ? spec.Has("activeDeadlineSeconds")
                       : scope == "BestEffort" ? QosClassOf(spec) == "BestEffort"
                                               : CrossesNamespaces(spec["affinity"]);
    return holds != is_negated ? Arr({""}) : Value();
  }

  bool Lacks(const Value& pod, std::string_view key) const override {
    const char* list = ConsumePrefix(key, "limits.") ? "limits" : "requests";
    ConsumePrefix(key, "requests.");
    return (key == "cpu" || key == "memory") &&
           !IsSpecified(WithResources(pod["spec"], WithImpliedRequests), list, key);
  }

  Value Manifest(const std::string& name, const Value& pod) const override {
    return UnscheduledPod(name, pod["spec"], features_);
  }

  // No kubelet confirms the resize.
  bool IsReleasedLate(const Value&, const Value& patch) const override { return patch["spec"].Has("containers"); }

  Value Edited(const Value& pod, const Value& patch) const override {
    if (HasEnded(pod) && patch.Has("status")) return pod;  // a terminal phase is final
    if (!patch["spec"].Has("containers")) return Counted::Edited(pod, patch);
    const Value& containers = pod["spec"]["containers"];
    return pod.With({"spec", "containers"},
                    containers.WithItem(0, Counted::Edited(containers[0], patch["spec"]["containers"][0])));
  }

 private:
  const PodFeatures& features_;
};

}  // namespace

BEHAVIOUR("properties/admission/quotas") {
  PodWorld world{.features = PreparePods(t), .release = ReleaseOf(t)};
  for (int i = 0; i < 2; ++i) world.classes.emplace_back(MustCreatePriorityClass(t, 0));
  const auto generate = [&](Draw& draw) {
    return DrawQuotaTrial(
        draw, [&](Draw& in) { return DrawCountedPod(in, world); }, [&](Draw& in) { return DrawPodQuota(in, world); },
        [&](Draw& in) { return DrawPodEdit(in, world); });
  };
  const CountedPods pods(world.features);
  CheckModel(t, {.generate = generate,
                 .check =
                     [&](Trial& trial, const Value& input) {
                       CheckQuotaTrial(trial, input, pods, {kSidecarsAddToInit, kReleasesStorage});
                     },
                 .outcomes = {"admitted", "forbidden", "charged", "released"},
                 .covers = {{client::kResourceQuotas, "spec"}},
                 .trials = 55,
                 .at_once = 4,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
