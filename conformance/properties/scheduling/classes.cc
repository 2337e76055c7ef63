// The fields that a pod gets from its PriorityClass and its RuntimeClass, while these are replaced and deleted.
#include <algorithm>

#include "conformance/properties/scheduling/matching.h"
#include "conformance/properties/scheduling/stage.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance::scheduling {
namespace {

constexpr Rule kPriority{
    "A new pod gets the value and the preemptionPolicy of its PriorityClass. It is rejected if the class does not "
    "exist, or if it has another priority.",
    "concepts/scheduling-eviction/pod-priority-preemption/#pod-priority", "3cb252fdbe 6b7aaa9467 270ec127d4"};
constexpr Rule kRuntime{
    "A new pod gets the overhead of its RuntimeClass, and the nodeSelector and the tolerations of the class are merged "
    "with its own. It is rejected if the selectors conflict, or if it has another overhead.",
    "concepts/containers/runtime-class/#scheduling", "e12998d7de 9030a54221 7fda18607c 8e3528fba4 6b74d28939"};

Value DrawPlacement(Draw& draw) {
  const auto toleration = [](Draw& inner) {
    Value drawn = inner.Pick("match", {Yaml("{key: a, value: x}"), Yaml("{key: a, value: z}"),
                                       Yaml("{key: a, operator: Exists}"), Yaml("{key: b, value: x}")});
    inner.Set(drawn, "effect", {nullptr, "NoSchedule", "NoExecute"});
    return drawn;
  };
  Value selector = Value::EmptyObject();
  for (const char* key : {"a", "b"}) draw.Set(selector, key, {nullptr, nullptr, "x", "x", ""});
  // A RuntimeClass must not repeat a toleration.
  Value tolerations = Value::EmptyArray();
  const Value drawn = draw.List("tolerations", 0, 3, toleration);
  for (const Value& each : drawn.items()) {
    if (std::ranges::count(tolerations.items(), each) == 0) tolerations = tolerations.Append(each);
  }
  return Obj({{"nodeSelector", selector}, {"tolerations", tolerations}});
}

Value DrawGeneration(Draw& draw) {
  Value priority = Obj({{"value", draw.Pick("value", {-1, -7, kLowestPriority})}});
  draw.Set(priority, "preemptionPolicy", {nullptr, "Never", "PreemptLowerPriority"});
  Value runtime = Obj({{"handler", "none"}, {"scheduling", draw.One("scheduling", DrawPlacement)}});
  draw.Set(runtime, "overhead", {nullptr, Yaml("{podFixed: {cpu: 7m}}"), Yaml("{podFixed: {cpu: 8m, memory: 7Mi}}")});
  const auto pod = [](Draw& inner) {
    const Value spec = DrawPlacement(inner);
    return inner.Flag("overhead", 6) ? spec.With("overhead", Yaml("{cpu: 9m}")) : spec;
  };
  return Obj({{"priority", priority}, {"runtime", runtime}, {"pods", draw.List("pods", 2, 4, pod)}});
}

// Tolerations are compared by their effect, because a merge may drop those that others imply.
Value Placement(const Value& spec) {
  Value tolerated = Value::EmptyArray();
  for (const auto& [key, value] : {std::pair("a", "x"), std::pair("a", "z"), std::pair("a", ""), std::pair("b", "x")}) {
    for (const std::string effect : {"NoSchedule", "NoExecute"}) {
      if (!Tolerates(spec, Obj({{"key", key}, {"value", value}, {"effect", effect}}))) continue;
      tolerated = tolerated.Append(std::string(key) + "=" + value + ":" + effect);
    }
  }
  return Obj({{"nodeSelector", Arr({spec["nodeSelector"]["a"], spec["nodeSelector"]["b"]})},
              {"tolerated", tolerated},
              {"overhead", Arr({spec["overhead"]["cpu"], spec["overhead"]["memory"]})}});
}

Value Merged(Value spec, const Value& runtime) {
  if (spec.Has("overhead")) return "rejected";
  for (const api::Member& label : runtime["scheduling"]["nodeSelector"].members()) {
    const std::string_view key = label.key.text();
    if (spec["nodeSelector"].Has(key) && spec["nodeSelector"][key] != label.value) return "rejected";
    spec = spec.With({"nodeSelector", key}, label.value);
  }
  for (const Value& each : runtime["scheduling"]["tolerations"].items()) {
    spec = spec.With("tolerations", spec["tolerations"].Append(each));
  }
  return Placement(spec.With("overhead", runtime["overhead"]["podFixed"]));
}

Value Priority(const Value& spec) { return Arr({spec["priority"], spec["preemptionPolicy"]}); }

void CheckClasses(Trial& t, const Value& input) {
  const std::string name = t.Name("class");
  // Admission reads the classes from caches.
  const auto expect = [&](const Rule& rule, const Value& spec, Value (*view)(const Value&), const Value& expected) {
    const Value pod = api::ApplyMergePatch(Pod(name), Obj({{"spec", spec}}));
    const auto read = [&] {
      const Context::ApiResult result = t.Create(client::kPods, pod, {.dry_run = true});
      return result.ok() ? view((*result)["spec"]) : Value("rejected");
    };
    t.Becomes(rule, "the result of admission", read, expected);
    t.Saw(expected == Value("rejected") ? "rejected" : "accepted");
  };
  // A policy that rejects all pods ends the trial here.
  t.Must(t.Create(client::kPods, Pod(name), {.dry_run = true}), "create a pod in a dry run");
  Value runtime;
  for (const Value& each : input.items()) {
    const Value& priority = each["priority"];
    const Value ranked = Obj({{"priorityClassName", name}});
    t.MustCreate(client::kPriorityClasses, api::ApplyMergePatch(Named(name), priority));
    expect(kPriority, ranked, Priority,
           Arr({priority["value"], priority["preemptionPolicy"].AsString("PreemptLowerPriority")}));
    expect(kPriority, ranked.With("priority", -2), Priority, "rejected");
    t.MustDelete(client::kPriorityClasses, name);
    expect(kPriority, ranked, Priority, "rejected");

    runtime = runtime.is_null()
                  ? t.MustCreate(client::kRuntimeClasses, api::ApplyMergePatch(Named(name), each["runtime"]))
                  : t.MustUpdate(client::kRuntimeClasses, each["runtime"].With("metadata", runtime["metadata"]));
    for (const Value& spec : each["pods"].items()) {
      expect(kRuntime, spec.With("runtimeClassName", name), Placement, Merged(spec, each["runtime"]));
    }
  }
}

}  // namespace

BEHAVIOUR("properties/scheduling/classes") {
  CheckModel(t, {.generate = [](Draw& draw) { return draw.List("generations", 2, 3, DrawGeneration); },
                 .check = CheckClasses,
                 .outcomes = {"accepted", "rejected"},
                 .trials = 8,
                 .at_once = 4});
}

}  // namespace kp::conformance::scheduling
