// Strategic merge patches of a PodTemplate.
#include <algorithm>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kStrategic{
    "Maps are merged, and null removes a field. A list is replaced unless its patch strategy is merge, which merges "
    "the items that have the same key. $retainKeys clears the fields that it does not list.",
    "tasks/manage-kubernetes-objects/update-api-object-kubectl-patch/#notes-on-the-strategic-merge-patch"};

// The lists with the patch strategy merge, by the API reference. Finalizers are their own keys.
constexpr char kMergeKeys[] = "{containers: name, env: name, ports: containerPort, volumes: name, finalizers: ''}";

// `{draw: [...]}` is a choice. In an object, `{draw}` and `{some}` may also be absent, and null in a patch.
// `{some: [...]}` is a list of some of these items, in either order.
constexpr char kTemplateShape[] = R"(
  metadata:
    finalizers: {some: [kubeproof.test/a, kubeproof.test/b]}
  template:
    metadata: {labels: {a: {draw: [x, '']}, b: {draw: [x, z]}}}
    spec:
      nodeSelector: {draw: [{a: x}, {b: x}, {a: z, b: z}]}
      tolerations: {some: [{key: a, value: {draw: [x, z]}}, {key: b}]}
      containers:
      - name: c
        args: {some: [a, b]}
        workingDir: {draw: [/a, /b]}
        env: {some: [{name: A, value: {draw: [x, z]}}, {name: B, value: {draw: [x]}}, {name: C}]}
        ports: {some: [{containerPort: 80, hostIP: {draw: [192.0.2.1, 192.0.2.2]}}, {containerPort: 81}]}
      volumes:
        some:
        - {name: v, emptyDir: {draw: [{medium: Memory}, {sizeLimit: 1Mi}]},
           persistentVolumeClaim: {draw: [{claimName: a}]}}
        - {name: w, emptyDir: {medium: Memory}}
)";

Value DrawFromShape(Draw& draw, const Value& shape, bool is_patch) {
  const auto part = [&](const std::string& name, const Value& of) {
    return draw.One(name, [&](Draw& inner) { return DrawFromShape(inner, of, is_patch); });
  };
  if (shape.Has("draw"))
    return draw.Pick("value", std::vector(shape["draw"].items().begin(), shape["draw"].items().end()));
  if (shape.is_array()) return Arr({part("0", shape[0])});
  if (shape.Has("some")) {
    std::vector<Value> items;
    for (size_t i = 0; i < shape["some"].size(); ++i) {
      if (!draw.Flag("without " + std::to_string(i), 3)) items.push_back(part(std::to_string(i), shape["some"][i]));
    }
    if (draw.Flag("reversed")) std::ranges::reverse(items);
    return Value::Array(std::move(items));
  }
  Value object = shape;
  for (const api::Member& member : shape.members()) {
    const std::string key(member.key.text());
    const bool is_optional = member.value.Has("draw") || member.value.Has("some");
    const int64_t way = is_optional ? draw.Between("has " + key, 0, 5) : 2;
    const bool is_absent = way < 2 || (way == 5 && !is_patch && key == "persistentVolumeClaim");
    object =
        is_absent ? object.Without(key) : object.With(key, way == 5 && is_patch ? Value() : part(key, member.value));
  }
  if (shape["name"] != Value("v")) return object;
  if (!is_patch) return object.Has("persistentVolumeClaim") ? object.Without("emptyDir") : object;
  if (!draw.Flag("retains")) return object;
  // The client must list all fields that it sends.
  Value retained = Arr({"name"});
  for (const char* key : {"emptyDir", "persistentVolumeClaim"}) {
    if (object.Has(key) || draw.Flag(key)) retained = retained.Append(key);
  }
  return object.With("$retainKeys", retained);
}

Value DrawStrategicPatches(Draw& draw) {
  const auto object = [](Draw& inner) { return DrawFromShape(inner, Yaml(kTemplateShape), false); };
  const auto patch = [](Draw& inner) { return DrawFromShape(inner, Yaml(kTemplateShape), true); };
  return Obj({{"object", draw.One("object", object)}, {"patches", draw.List("patches", 1, 20, patch)}});
}

Value AfterStrategicPatch(const Value& target, const Value& patch, const Value& merge_key = {}) {
  if (patch.is_array() && !merge_key.is_null()) {
    const auto key_of = [&](const Value& item) { return merge_key.empty() ? item : item[merge_key.AsString()]; };
    std::vector<Value> items(target.items().begin(), target.items().end());
    for (const Value& item : patch.items()) {
      auto same = std::ranges::find(items, key_of(item), key_of);
      if (same == items.end()) same = items.emplace(same);
      *same = AfterStrategicPatch(*same, item);
    }
    return Value::Array(std::move(items));
  }
  if (!patch.is_object()) return patch;
  Value result = target.is_object() ? target : Value::EmptyObject();
  for (const api::Member& member : target.members()) {
    const bool is_listed = std::ranges::count(patch["$retainKeys"].items(), Value(member.key.text())) > 0;
    if (patch.Has("$retainKeys") && !is_listed) result = result.Without(member.key.text());
  }
  for (const api::Member& member : patch.members()) {
    const std::string_view key = member.key.text();
    result = member.value.is_null()
                 ? result.Without(key)
                 : result.With(key, AfterStrategicPatch(result[key], member.value, Yaml(kMergeKeys)[key]));
  }
  return result;
}

// Only the generated fields, without empty values. The text does not promise an order for merged lists.
Value GeneratedPart(const Value& value, std::string_view name = "") {
  static constexpr std::string_view kGenerated =
      " metadata finalizers template labels a b spec nodeSelector tolerations key value containers name args "
      "workingDir env ports containerPort hostIP volumes emptyDir medium sizeLimit persistentVolumeClaim claimName ";
  if (value.is_array()) {
    std::vector<Value> items;
    for (const Value& item : value.items()) {
      if (name != "finalizers" || item.str().starts_with("kubeproof.test/")) items.push_back(GeneratedPart(item));
    }
    if (Yaml(kMergeKeys).Has(name)) std::ranges::sort(items, {}, [](const Value& item) { return api::ToJson(item); });
    return Value::Array(std::move(items));
  }
  Value result = value;
  for (const api::Member& member : value.members()) {
    const std::string key(member.key.text());
    const Value inner = GeneratedPart(member.value, key);
    const bool is_kept = kGenerated.find(" " + key + " ") != std::string::npos && (inner.is_string() || !inner.empty());
    result = is_kept ? result.With(key, inner) : result.Without(key);
  }
  return result;
}

Value VolumeV(const Value& object) {
  for (const Value& volume : object["template"]["spec"]["volumes"].items()) {
    if (volume["name"] == Value("v")) return volume;
  }
  return nullptr;
}

void CheckStrategicPatches(Trial& t, const Value& input) {
  const Value container = Obj({{"name", "c"}, {"image", PodTemplate(Value())["spec"]["containers"][0]["image"]}});
  const Value base = Named(t.Name("a")).With({"template", "spec", "containers"}, Arr({container}));
  const Value stored = t.MustCreate(client::kPodTemplates, AfterStrategicPatch(base, input["object"]));
  for (const Value& patch : input["patches"].items()) {
    const Value merged = AfterStrategicPatch(stored, patch);
    const bool has_two_sources = VolumeV(merged).Has("emptyDir") && VolumeV(merged).Has("persistentVolumeClaim");
    const Context::ApiResult result =
        t.Patch(client::kPodTemplates, t.Name("a"), client::PatchType::kStrategic, patch, "", {.dry_run = true});
    const Value refusal = result.ok()                                       ? Value()
                          : result.error().code() == 422 && has_two_sources ? "invalid"
                                                                            : result.error().ToString();
    t.Equal(kStrategic, "the result of the last patch", result.ok() ? api::ToJson(GeneratedPart(*result)) : refusal,
            has_two_sources ? "invalid" : api::ToJson(GeneratedPart(merged)));
    t.Saw(has_two_sources ? "rejected" : VolumeV(patch).Has("$retainKeys") ? "retained" : "merged");
  }
}

}  // namespace

BEHAVIOUR("properties/api/strategic-merge-patch") {
  CheckModel(t, {.generate = DrawStrategicPatches,
                 .check = CheckStrategicPatches,
                 .outcomes = {"merged", "retained", "rejected"},
                 .trials = 60});
}

}  // namespace kp::conformance
