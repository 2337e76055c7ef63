#include "conformance/properties/admission/pod_resources.h"

#include <algorithm>

#include "conformance/behaviours/config/bounds.h"
#include "conformance/test_image.h"
#include "reference/api/quantity.h"

namespace kp::conformance {
namespace {

constexpr const char* kContainerLists[] = {"initContainers", "containers"};

bool IsCompute(std::string_view resource) { return resource == "cpu" || resource == "memory"; }

Value DrawAmounts(Draw& draw, std::string_view resource, const std::string& style, int64_t times) {
  const int64_t request = draw.Pick("request", {1000, 1000, 1000, 2000, 2000, 3000, 999, 2001}).AsInt() * times;
  const int64_t limit = request + draw.Pick("burst", {0, 0, 500, 1000, 1000, 2000, 1, 1007}).AsInt();
  // The others cannot be overcommitted.
  const bool may_burst = style != "equal" && (IsCompute(resource) || resource == "ephemeral-storage");
  std::string given = style == "any" ? draw.Text("given", {"both", "neither", "limit", "request", "zero"}) : "both";
  if (!may_burst && (given == "request" || given == "zero")) given = "limit";
  Value amounts;
  if (given != "neither" && given != "limit")
    amounts = amounts.With("requests", AmountOf(resource, given == "zero" ? 0 : request));
  if (given != "neither" && given != "request")
    amounts = amounts.With("limits", AmountOf(resource, may_burst ? limit : request));
  return amounts;
}

}  // namespace

PodFeatures PreparePods(Context& t) {
  NeedNoSidecars(t);
  t.LeaveAlone(PodAspect::kResources);
  NeedNoDefaultResources(t);
  PodFeatures features{t.UniqueName("overhead"),
                       Obj({{"cpu", AmountOf("cpu", 500)}, {"memory", AmountOf("memory", 1000)}})};
  t.MustCreate(client::kRuntimeClasses,
               Named(features.runtime_class).With("handler", "none").With({"overhead", "podFixed"}, features.overhead));
  const Value pod = Pod("probe")
                        .With({"spec", "runtimeClassName"}, features.runtime_class)
                        .With({"spec", "resources", "limits", "cpu"}, "1");
  Value spec;
  t.Eventually("pods get the overhead of their RuntimeClass", [&] {
    const Context::ApiResult made = t.Create(client::kPods, pod, {.dry_run = true});
    if (made.ok()) spec = (*made)["spec"];
    return spec.Has("overhead");
  });
  features.has_pod_level = spec.Has("resources") && ReleaseOf(t) >= 34;
  features.default_priority_class = spec["priorityClassName"];
  return features;
}

Value AmountOf(std::string_view resource, int64_t count) {
  if (resource.ends_with("cpu")) return std::to_string(count) + "m";
  if (resource.ends_with("hugepages-2Mi")) return std::to_string(2 * count) + "Mi";
  if (resource.ends_with("hugepages-32Mi")) return std::to_string(32 * count) + "Mi";
  return std::to_string(count) + (resource.ends_with("memory") || resource.ends_with("storage") ? "Mi" : "");
}

int64_t Milli(const Value& quantity) { return api::Quantity::OrZero(quantity).MilliValue(); }

Value DrawPodResources(Draw& draw, const Value& resources, const PodFeatures& features) {
  const std::string style = draw.Text("style", {"full", "full", "any", "any", "equal", "none"});
  const auto sized = [&](Draw& in, int64_t times) {
    Value all = Value::EmptyObject();
    for (const Value& resource : resources.items()) {
      const std::string name = resource.str();
      const Value amounts =
          style == "none" ? Value() : in.One(name, [&](Draw& of) { return DrawAmounts(of, name, style, times); });
      for (const api::Member& list : amounts.members()) all = all.With({list.key.text(), name}, list.value);
    }
    // Huge pages require one of these.
    const bool has_compute = all["limits"].Has("cpu") || all["limits"].Has("memory");
    for (const char* pages : {"hugepages-2Mi", "hugepages-32Mi"}) {
      if (!has_compute) all = all.Without({"limits", pages}).Without({"requests", pages});
    }
    return Obj({{"resources", all}});
  };
  const auto container = [&](Draw& in) { return sized(in, 1); };
  // An init container matters only if it outweighs the others.
  const auto init_container = [&](Draw& in) {
    return in.Flag("sidecar") ? container(in).With("restartPolicy", "Always") : sized(in, in.Between("times", 1, 3));
  };
  Value spec = Obj({{"containers", draw.List("containers", 1, draw.Flag("many", 4) ? 4 : 2, container)}});
  if (draw.Flag("init")) spec = spec.With("initContainers", draw.List("initContainers", 1, 3, init_container));
  if (draw.Flag("overhead", 6)) spec = spec.With("overhead", features.overhead);
  if (!draw.Flag("pod level", 5) || !features.has_pod_level) return spec;
  // The amounts of the pod are never below the sums of its containers.
  for (const Value& resource : resources.items()) {
    const std::string name = resource.str();
    if (!IsCompute(name)) continue;
    int64_t count = draw.Pick(name + " request", {1000, 2000, 0}).AsInt();
    for (const Value& each : ContainersOf(spec)) {
      const Value& own = each["resources"];
      count += std::max(Milli(own["limits"][name]), Milli(own["requests"][name])) / Milli(AmountOf(name, 1));
    }
    count = std::max<int64_t>(count, 1000);
    spec = spec.With({"resources", "requests", name}, AmountOf(name, count));
    spec =
        spec.With({"resources", "limits", name}, AmountOf(name, count * draw.Pick(name + " burst", {1, 1, 2}).AsInt()));
  }
  return spec;
}

Value UnscheduledPod(const std::string& name, const Value& spec, const PodFeatures& features) {
  Value own = Pod(name)["spec"].With("schedulerName", "kubeproof-none");
  for (const api::Member& field : spec.members()) own = own.With(field.key.text(), field.value);
  if (spec.Has("overhead")) own = own.Without("overhead").With("runtimeClassName", features.runtime_class);
  for (const std::string_view list : kContainerLists) {
    for (size_t i = 0; i < spec[list].size(); ++i) {
      Value container = TestContainer(list[0] + std::to_string(i), {});
      for (const api::Member& field : spec[list][i].members())
        container = container.With(field.key.text(), field.value);
      own = own.With(list, own[list].WithItem(i, container));
    }
  }
  return Pod(name).With("spec", own);
}

std::vector<Value> ContainersOf(const Value& spec) {
  std::vector<Value> all;
  for (const char* list : kContainerLists) all.insert(all.end(), spec[list].items().begin(), spec[list].items().end());
  return all;
}

Value WithResources(Value spec, FunctionRef<Value(const Value&)> change) {
  for (const char* list : kContainerLists) {
    for (size_t i = 0; i < spec[list].size(); ++i) {
      spec =
          spec.With(list, spec[list].WithItem(i, spec[list][i].With("resources", change(spec[list][i]["resources"]))));
    }
  }
  return spec;
}

Value WithImpliedRequests(const Value& resources) {
  Value all = resources;
  for (const api::Member& limit : resources["limits"].members()) {
    if (!all["requests"].Has(limit.key.text())) all = all.With({"requests", limit.key.text()}, limit.value);
  }
  return all;
}

// Source: concepts/workloads/pods/sidecar-containers/#resource-sharing-within-containers.
std::optional<int64_t> EffectiveAmount(const Value& spec, const char* list, std::string_view resource,
                                       const Reading& reading) {
  if (spec["resources"][list].Has(resource)) return Milli(spec["resources"][list][resource]);
  const auto has_amount = [&](const Value& container) { return container["resources"][list].Has(resource); };
  if (std::ranges::none_of(ContainersOf(spec), has_amount)) return std::nullopt;
  int64_t sum = 0;
  int64_t highest_init = 0;
  for (const Value& container : spec["initContainers"].items()) {
    const int64_t amount = Milli(container["resources"][list][resource]);
    highest_init = std::max(highest_init, amount + (reading.contains(kSidecarsAddToInit) ? sum : 0));
    if (container.Has("restartPolicy")) sum += amount;
  }
  for (const Value& container : spec["containers"].items()) sum += Milli(container["resources"][list][resource]);
  return std::max(sum, highest_init);
}

bool IsSpecified(const Value& spec, const char* list, std::string_view resource) {
  const auto has_amount = [&](const Value& part) { return part["resources"][list].Has(resource); };
  return has_amount(spec) || (spec.Has("containers") && std::ranges::all_of(ContainersOf(spec), has_amount));
}

// Source: concepts/workloads/pods/pod-qos/.
std::string QosClassOf(const Value& spec, bool zero_counts) {
  const auto counts = [&](const Value& amount) { return zero_counts ? !amount.is_null() : Milli(amount) > 0; };
  bool has_any = false;
  bool is_guaranteed = true;
  for (const Value& part : spec["resources"].empty() ? ContainersOf(spec) : std::vector{spec}) {
    for (const char* resource : {"cpu", "memory"}) {
      const Value& request = part["resources"]["requests"][resource];
      const Value& limit = part["resources"]["limits"][resource];
      has_any = has_any || counts(request) || counts(limit);
      is_guaranteed = is_guaranteed && counts(request) && counts(limit) && Milli(request) == Milli(limit);
    }
  }
  return is_guaranteed ? "Guaranteed" : has_any ? "Burstable" : "BestEffort";
}

}  // namespace kp::conformance
