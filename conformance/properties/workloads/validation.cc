// The validation and the defaults of workloads and their budgets, in dry runs of creations and updates.
#include "conformance/properties/admission/judge.h"
#include "conformance/properties/workloads/spec_cases.h"
#include "conformance/properties/workloads/stage.h"
#include "conformance/test_image.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kWorkloadDefaults{
    "A workload keeps the values that it was given, and gets the documented defaults for the others.",
    "reference/kubernetes-api/workload-resources/",
    "3d20cee264 d3c6d4ad19 0ef77d4ee8 8419b31328 085eacd684 6f6faad2a7 0f80f9d60c 3736e15f24 aeaf338b3a d328db4f96 "
    "ec06ceba69 019b5e70a7 89f918f6ee 0f212877bf bc470be4a4 d3e61ef5d1 c047516417 47390deb65 c81111122d e284a7fe6f "
    "f3d52abc5c 873c150d99 9017861324 d9b20e82e5 4164fc50ec 8a7dda0e2b 53f6877828 9b38f7e3ae 3624ab7818 fabee5a529 "
    "facff7a0ad 555d34d7ea f5eb95d5d7 0d1b9e4851"};
constexpr Rule kSeparateParts{"The status is written only through its subresource, and a new spec is a new generation.",
                              "concepts/overview/working-with-objects/#object-spec-and-status"};

Value DrawSpecTrial(Draw& draw) {
  std::vector<Value> subjects;
  for (size_t i = 0; i < AllSpecCases().size(); ++i) {
    for (const std::string_view kind : Split(AllSpecCases()[i].kinds, ' ')) subjects.push_back(Arr({kind, i}));
  }
  const Value subject = draw.Pick("subject", subjects);
  const std::string kind = subject[0].str();
  Value others = Value::EmptyObject();
  if (kind == "Job") draw.Set(others, "backoffLimit", {nullptr, nullptr, 0, 3});
  if (kind == "Deployment" || kind == "StatefulSet") draw.Set(others, "revisionHistoryLimit", {nullptr, nullptr, 0});
  if (kind == "Deployment" || kind.ends_with("Set")) draw.Set(others, "minReadySeconds", {nullptr, 5});
  return Obj({{"kind", kind}, {"group", subject[1]}, {"others", others}, {"place", draw.Between("place", 0, 2)}});
}

Value Expanded(Trial& t, const Value& value) {
  if (value.Has("count")) return Value::Array(Objects(static_cast<size_t>(value["count"].AsInt()), value["of"]));
  if (value.Has("letters")) {
    return t.prefix() + std::string(static_cast<size_t>(value["letters"].AsInt()) - t.prefix().size(), 'a');
  }
  Value result = value.Has("upTo") ? Value() : value;
  for (int64_t i = 1; i <= value["upTo"].AsInt(); ++i) result = result.Append(i);
  if (value.Has("upTo")) return result;
  for (size_t i = 0; i < value.items().size(); ++i) result = result.WithItem(i, Expanded(t, value[i]));
  for (const api::Member& each : value.members()) result = result.With(each.key.text(), Expanded(t, each.value));
  return result;
}

// Its conditions are written as "Failed" or "not Failed".
Value StatusPatch(const Value& status) {
  Value conditions;
  for (const Value& each : status["conditions"].items()) {
    const std::vector<std::string_view> words = Split(each.AsString(), ' ');
    conditions = conditions.Append(Obj({{"type", words.back()}, {"status", words.size() == 1 ? "True" : "False"}}));
  }
  return Obj({{"status", conditions.is_null() ? status : status.With("conditions", conditions)}});
}

Value PatchOfCase(const std::string& at, const Value& value, size_t place) {
  if (at == "object") return value;
  if (at == "status") return StatusPatch(value);
  if (at == "cost")
    return Value().With({"metadata", "annotations", "controller.kubernetes.io/pod-deletion-cost"}, value);
  if (at == "maxUnavailable") return Value().With({"spec", "updateStrategy", "rollingUpdate", at}, value);
  if (at == "conditions") {
    const Value plain =
        Yaml("{type: C, status: 'True', reason: R, message: '', lastTransitionTime: '2020-01-01T00:00:00Z'}");
    Objects conditions = {plain.With("type", "A"), plain.With("type", "B")};
    conditions.insert(conditions.begin() + static_cast<ptrdiff_t>(place), api::ApplyMergePatch(plain, value));
    return Value().With({"status", at}, Value::Array(std::move(conditions)));
  }
  if (!at.ends_with("Policy")) return Obj({{at, value}});
  Objects rules(3,
                Yaml(at == "successPolicy" ? "{succeededCount: 1}" : "{action: Count, onPodConditions: [{type: A}]}"));
  rules[place] = value;
  return Value().With({"spec", at, "rules"}, Value::Array(std::move(rules)));
}

Value PlainObject(Trial& t, const std::string& kind) {
  const Value set = Workload(t, kind, "a", Obj({{"replicas", 0}}));
  if (kind == "Pod") return set["spec"]["template"].With("metadata", set["metadata"]);
  if (kind == "ControllerRevision") return set.Without("spec").With("revision", 1).With("data", Yaml("{a: 1}"));
  if (kind == "PodDisruptionBudget") return set.With("spec", Obj({{"selector", set["spec"]["selector"]}}));
  if (kind == "StatefulSet") return set.With({"spec", "serviceName"}, "service");
  if (kind != "Job") return set;
  return set.Without({"spec", "replicas"})
      .With({"spec", "template", "spec", "restartPolicy"}, "Never")
      .With({"spec", "template", "spec", "initContainers"}, Arr({TestContainer("init", {})}));
}

Value JobDefaults(const Value& spec, const Value& job) {
  Value defaults = Yaml("{parallelism: 1, completionMode: NonIndexed, suspend: false}");
  defaults = defaults.With("completions", spec.Has("parallelism") ? Value() : Value(1))
                 .With("backoffLimit", spec.Has("backoffLimitPerIndex") ? INT32_MAX : 6)
                 .With("podReplacementPolicy", spec.Has("podFailurePolicy") ? "Failed" : "TerminatingOrFailed");
  const Value uid = spec["manualSelector"].AsBool() ? Value() : Value(UidOf(job));
  return defaults.With({"selector", "matchLabels", "batch.kubernetes.io/controller-uid"}, uid);
}

Value WithPatternDefaults(const Value& spec) {
  Value rules;
  for (const Value& rule : spec["podFailurePolicy"]["rules"].items()) {
    Value patterns;
    for (const Value& each : rule["onPodConditions"].items()) {
      patterns = patterns.Append(each.With("status", each["status"].AsString("True")));
    }
    rules = rules.Append(rule.With("onPodConditions", patterns));
  }
  return rules.is_null() ? spec : spec.With({"podFailurePolicy", "rules"}, rules);
}

// The spec that `sent` must have when it is stored as `object`. Admission may change the pod template.
Value DefaultedSpec(const std::string& kind, const Value& sent, const Value& object) {
  const Value spec = sent.Without("template");
  if (kind == "PodDisruptionBudget") return spec;
  if (kind == "Job") return api::ApplyMergePatch(JobDefaults(spec, object), WithPatternDefaults(spec));
  Value defaults = Yaml("{replicas: 1, minReadySeconds: 0, template: {spec: {restartPolicy: Always}}}");
  const auto add = [&](std::string_view yaml) { defaults = api::ApplyMergePatch(defaults, Yaml(yaml)); };
  if (kind == "ReplicationController") defaults = defaults.With({"selector", "trial"}, LabelOf(object, "trial"));
  if (kind == "Deployment") {
    add("{revisionHistoryLimit: 10, progressDeadlineSeconds: 600, paused: false, strategy: {type: RollingUpdate}}");
    if (spec["strategy"]["type"] != Value("Recreate")) {
      add("{strategy: {rollingUpdate: {maxSurge: '25%', maxUnavailable: '25%'}}}");
    }
  } else if (kind == "StatefulSet") {
    add("{revisionHistoryLimit: 10, podManagementPolicy: OrderedReady, updateStrategy: {type: RollingUpdate}}");
    add("{persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}}");
    const Value& rolling = object["spec"]["updateStrategy"]["rollingUpdate"];
    if (rolling.Has("partition")) add("{updateStrategy: {rollingUpdate: {partition: 0}}}");
    if (rolling.Has("maxUnavailable")) add("{updateStrategy: {rollingUpdate: {maxUnavailable: 1}}}");
  }
  return api::ApplyMergePatch(defaults, spec);
}

// The same patch changes only the spec of the object, and only the status of its subresource.
void ExpectSeparateParts(Trial& t, const std::string& kind, const Value& stored) {
  if (kind == "Pod" || kind == "ControllerRevision") return;
  const bool is_budget = kind == "PodDisruptionBudget";
  const char* wish = is_budget ? "minAvailable" : kind == "Job" ? "backoffLimit" : "replicas";
  const char* count = is_budget ? "expectedPods" : kind == "Job" ? "failed" : "replicas";
  const Value patch = Value().With({"spec", wish}, 9).With({"status", count}, 9);
  for (const bool is_status : {false, true}) {
    const Value result = t.Must(t.Patch(ResourceOfKind(kind), NameOf(stored), client::PatchType::kMerge, patch,
                                        is_status ? "status" : "", {.dry_run = true}),
                                "patch the spec and the status");
    t.Equal(kSeparateParts, "the change of the spec, of the status and of the generation",
            Arr({result["spec"][wish] == Value(9), result["status"][count] == Value(9),
                 result["metadata"]["generation"].AsInt() - stored["metadata"]["generation"].AsInt()}),
            Arr({!is_status, is_status, is_status ? 0 : 1}));
  }
}

void CheckSpecCases(Trial& t, const Value& input) {
  const SpecCases& subject = AllSpecCases()[static_cast<size_t>(input["group"].AsInt())];
  const Value cases = Expanded(t, t.Filled(Yaml(subject.cases)));
  const std::string kind = input["kind"].str();
  const std::string at(cases["at"].AsString("spec"));
  const client::Resource resource = ResourceOfKind(kind);
  Value object = PlainObject(t, kind);
  for (const Value& spec : {input["others"], cases["given"]}) {
    if (!spec.empty()) object = api::ApplyMergePatch(object, Obj({{"spec", spec}}));
  }
  const bool is_stored = cases.Has("stored") || cases.Has("status");
  if (is_stored) ExpectSeparateParts(t, kind, t.MustCreate(resource, object));
  if (cases.Has("status")) {
    t.Must(t.Patch(resource, NameOf(object), client::PatchType::kMerge, StatusPatch(cases["status"]), "status"),
           "set the status of a Job that has another manager");
  }
  Stage stage(t);
  const auto expect = [&](const Value& value, const char* expected, std::string_view contradiction) {
    const Value patch = PatchOfCase(at, value, static_cast<size_t>(input["place"].AsInt()));
    const Value sent = api::ApplyMergePatch(object, patch);
    const Context::ApiResult result = is_stored ? t.Patch(resource, NameOf(object), client::PatchType::kMerge, patch,
                                                          patch.Has("status") ? "status" : "", {.dry_run = true})
                                                : t.Create(resource, sent, {.dry_run = true});
    if (result.ok() && at == "maxUnavailable" && !result->At({"spec", "updateStrategy", "rollingUpdate"}).Has(at)) {
      t.Discard("the server does not have maxUnavailable for StatefulSets");
    }
    const std::string what = (is_stored ? "the update of a " : "the ") + kind + " with " + api::ToJson(patch);
    if (result.ok() && !contradiction.empty()) {
      return stage.Note(subject.rule, what, "admitted", expected, std::string(contradiction));
    }
    t.Equal(subject.rule, what, VerdictOf(result), expected);
    t.Saw(expected);
    if (!result.ok() || kind == "Pod" || kind == "ControllerRevision") return;
    t.Equal(kWorkloadDefaults, "the wrong field of " + what,
            WrongField((*result)["spec"], DefaultedSpec(kind, sent["spec"], *result)), "none");
  };
  for (const Value& each : cases["valid"].items()) expect(each, "admitted", "");
  for (const Value& each : cases["invalid"].items()) expect(each, "invalid", "");
  for (const api::Member& known : cases["accepted"].members()) {
    for (const Value& each : known.value.items()) expect(each, "invalid", known.key.text());
  }
  stage.Finish();
}

}  // namespace

BEHAVIOUR("properties/workloads/validation") {
  CheckModel(t, {.generate = DrawSpecTrial,
                 .check = CheckSpecCases,
                 .outcomes = {"admitted", "invalid"},
                 .trials = Trials(t, 300, 30)});
}

}  // namespace kp::conformance::workloads
