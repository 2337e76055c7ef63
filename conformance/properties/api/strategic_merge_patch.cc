// Strategic merge patches of several kinds, with the lists of each patch strategy that the API reference names.
#include <algorithm>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kStrategic{
    "Maps are merged, and null removes a field. A list is replaced unless its patch strategy is merge, which adds, "
    "deletes and merges items by their key. $retainKeys clears the fields that it does not list, and must list all "
    "fields of the patch.",
    "tasks/manage-kubernetes-objects/update-api-object-kubectl-patch/#notes-on-the-strategic-merge-patch",
    "0a359b0633 7507680cae 378c48fbed 341848b302 4aed774f4b e908551d04 de8e7adb7e 4353cdba64 85887697b0 5564d2cb00 "
    "4e93a7b115 "
    "bcc0a456bd 03505c3319 815d15f267"};

// `{draw: [...]}` is a choice. In an object, `{draw}` and `{some}` may also be absent, and null in a patch.
// `{some: [...]}` is a list of some of these items, in either order. It is merged if it has the key `by`, and values
// are their own keys if that is empty. A list with `needed` always has its first item. `$retains` marks retainKeys.
constexpr char kStrategicShapes[] = R"(
  podtemplates:
    metadata:
      finalizers: {by: '', some: [kubeproof.test/a, kubeproof.test/b, kubeproof.test/c]}
    template:
      metadata: {labels: {a: {draw: [x, '']}, b: {draw: [x, z]}}}
      spec:
        nodeSelector: {a: {draw: [x, z]}, b: {draw: [x]}}
        tolerations: {some: [{key: a, value: {draw: [x, z]}}, {key: b}]}
        containers:
          by: name
          needed: true
          some:
          - name: c
            image: $IMAGE
            args: {some: [a, b]}
            workingDir: {draw: [/a, /b]}
            env: {by: name, some: [{name: A, value: {draw: [x, z]}}, {name: a, value: {draw: [x]}}, {name: AB}]}
            ports: {by: containerPort, some: [{containerPort: 80, hostIP: {draw: [192.0.2.1, 192.0.2.2]}}, {containerPort: 81}]}
            volumeMounts: {by: mountPath, some: [{name: w, mountPath: /a, readOnly: {draw: [true]}}, {name: w, mountPath: /b}]}
          - {name: d, image: $IMAGE, workingDir: {draw: [/a, /b]}}
        initContainers: {by: name, some: [{name: i, image: $IMAGE, workingDir: {draw: [/a]}}, {name: j, image: $IMAGE}]}
        hostAliases: {by: ip, some: [{ip: 192.0.2.1, hostnames: {some: [a, b]}}, {ip: 192.0.2.10}]}
        imagePullSecrets: {by: name, some: [{name: a}, {name: b}]}
        schedulingGates: {by: name, some: [{name: a}, {name: b}]}
        topologySpreadConstraints:
          by: topologyKey
          some:
          - {topologyKey: a, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector:
              {matchExpressions: {some: [{key: a, operator: Exists}, {key: b, operator: In, values: {needed: true, some: [x, z]}}]}}}
          - {topologyKey: b, maxSkew: 1, whenUnsatisfiable: DoNotSchedule}
        volumes:
          by: name
          needed: true
          some:
          - {name: w, emptyDir: {medium: Memory}}
          - {$retains: true, name: v, emptyDir: {medium: {draw: [Memory]}, sizeLimit: {draw: [1Mi, 2Mi]}},
             persistentVolumeClaim: {claimName: a}}
  deployments:
    spec:
      minReadySeconds: {draw: [1, 2]}
      strategy: {$retains: true, rollingUpdate: {maxSurge: 2, maxUnavailable: 10%}, type: Recreate}
  services:
    spec:
      selector: {a: {draw: [x, z]}, b: {draw: [x]}}
      ports: {by: port, some: [{port: 80, name: a, appProtocol: {draw: [a, b]}}, {port: 81, name: b}, {port: 8, name: c}]}
  pods:
    status:
      conditions:
        by: type
        some: [{type: kubeproof.test/a, status: 'True', reason: {draw: [A, B]}}, {type: kubeproof.test/b, status: 'False'}]
)";

// The two members of a union. The type of a Deployment's strategy counts only if it is Recreate.
std::pair<std::string, std::string> UnionOf(const Value& shape) {
  if (shape.Has("type")) return {"rollingUpdate", "type"};
  return {"emptyDir", "persistentVolumeClaim"};
}

Value DrawFromShape(Draw& draw, const Value& shape, bool is_patch);

Value DrawUnion(Draw& draw, const Value& shape, Value object, bool is_patch) {
  const auto [first, second] = UnionOf(shape);
  const bool is_second = draw.Flag("second");
  const std::string other = is_second ? first : second;
  object = object.Without("$retains").Without(other);
  if (!is_patch) return object;
  if (shape.Has("type") && !is_second) object = object.With("type", "RollingUpdate");
  const std::string way =
      draw.Text("way", {"retains", "plain", "retains", "null", "retains", "retains both", "plain", "retains too few"});
  if (way == "null" && !object.Has(other)) object = object.With(other, nullptr);
  if (!way.starts_with("retains")) return object;
  Value retained = Value::EmptyArray();
  for (const api::Member& member : object.members()) {
    if (way != "retains too few" || member.key.text() != (is_second ? second : first))
      retained = retained.Append(member.key.text());
  }
  return object.With("$retainKeys", way == "retains both" || retained.empty() ? retained.Append(other) : retained);
}

Value DrawItems(Draw& draw, const Value& shape, bool is_patch) {
  std::vector<Value> items;
  const std::string by = shape["by"].str();
  for (size_t i = 0; i < shape["some"].size(); ++i) {
    const std::string name = std::to_string(i);
    const int64_t way = i == 0 && shape.Has("needed") ? 5 : draw.Between("has " + name, 0, 5);
    if (way == 1 && is_patch && !by.empty()) items.push_back(Obj({{by, shape["some"][i][by]}, {"$patch", "delete"}}));
    if (way > 1)
      items.push_back(draw.One(name, [&](Draw& inner) { return DrawFromShape(inner, shape["some"][i], is_patch); }));
  }
  if (draw.Flag("reversed")) std::ranges::reverse(items);
  return Value::Array(std::move(items));
}

Value DrawFromShape(Draw& draw, const Value& shape, bool is_patch) {
  if (shape == Value("$IMAGE")) return PodTemplate(Value())["spec"]["containers"][0]["image"];
  if (shape.Has("draw"))
    return draw.Pick("value", std::vector(shape["draw"].items().begin(), shape["draw"].items().end()));
  if (shape.Has("some")) return DrawItems(draw, shape, is_patch);
  Value object = shape;
  for (const api::Member& member : shape.members()) {
    const std::string key(member.key.text());
    const bool is_optional = (member.value.Has("draw") || member.value.Has("some")) && !member.value.Has("needed");
    const int64_t way = is_optional ? draw.Between("has " + key, 0, 5) : 2;
    const auto part = [&](Draw& inner) { return DrawFromShape(inner, member.value, is_patch); };
    if (way < (is_patch ? 2 : 1)) {
      object = object.Without(key);
    } else if (way == 4 && is_patch && member.value["by"] == Value("")) {
      object = object.Without(key).With("$deleteFromPrimitiveList/" + key, draw.One(key, part));
    } else {
      object = object.With(key, way == 5 && is_patch                         ? Value()
                                : member.value.is_object() || key == "image" ? draw.One(key, part)
                                                                             : member.value);
    }
  }
  return shape.Has("$retains") ? DrawUnion(draw, shape, object, is_patch) : object;
}

Value DrawStrategicPatches(Draw& draw) {
  const std::string kind =
      draw.Text("kind", {"podtemplates", "podtemplates", "podtemplates", "deployments", "services", "pods"});
  const Value shape = Yaml(kStrategicShapes)[kind];
  const auto object = [&](Draw& inner) { return DrawFromShape(inner, shape, false); };
  const auto patch = [&](Draw& inner) { return DrawFromShape(inner, shape, true); };
  return Obj({{"kind", kind},
              {"object", draw.One(kind, object)},
              {"patches", draw.List(kind + " patches", 2, kind == "podtemplates" ? 16 : 10, patch)}});
}

Value KeyOfItem(const Value& item, const Value& shape) {
  return shape["by"].empty() ? item : item[shape["by"].AsString()];
}
bool Lists(const Value& list, const Value& item) { return std::ranges::count(list.items(), item) > 0; }

// Null if the shape of the list has no such item.
Value ShapeOfItem(const Value& item, const Value& shape) {
  for (const Value& each : shape["some"].items()) {
    if (KeyOfItem(each, shape) == KeyOfItem(item, shape)) return each;
  }
  return nullptr;
}

Value AfterStrategicPatch(const Value& target, const Value& patch, const Value& shape) {
  if (patch.is_array() && shape.Has("by")) {
    std::vector<Value> items(target.items().begin(), target.items().end());
    for (const Value& item : patch.items()) {
      auto same =
          std::ranges::find(items, KeyOfItem(item, shape), [&](const Value& each) { return KeyOfItem(each, shape); });
      if (same == items.end()) same = items.emplace(same);
      *same = AfterStrategicPatch(*same, item, ShapeOfItem(item, shape));
      if (item.Has("$patch")) items.erase(same);
    }
    return Value::Array(std::move(items));
  }
  if (!patch.is_object()) return patch;
  Value result = target.is_object() ? target : Value::EmptyObject();
  for (const api::Member& member : target.members()) {
    const std::string key(member.key.text());
    if (patch.Has("$retainKeys") && !Lists(patch["$retainKeys"], key)) result = result.Without(key);
    const Value& deleted = patch["$deleteFromPrimitiveList/" + key];
    if (deleted.empty()) continue;
    std::vector<Value> items(member.value.items().begin(), member.value.items().end());
    std::erase_if(items, [&](const Value& item) { return Lists(deleted, item); });
    result = result.With(key, Value::Array(std::move(items)));
  }
  for (const api::Member& member : patch.members()) {
    const std::string_view key = member.key.text();
    result = member.value.is_null() ? result.Without(key)
                                    : result.With(key, AfterStrategicPatch(result[key], member.value, shape[key]));
  }
  return result;
}

// Only the generated fields, without empty values. The text does not promise an order for merged lists.
Value GeneratedPart(const Value& value, const Value& shape) {
  if (value.is_array()) {
    std::vector<Value> items;
    for (const Value& item : value.items()) {
      const Value own = ShapeOfItem(item, shape.Has("by") ? shape : shape.With("by", item.is_object() ? "key" : ""));
      if (!own.is_null()) items.push_back(GeneratedPart(item, own));
    }
    if (shape.Has("by")) std::ranges::sort(items, {}, [](const Value& item) { return api::ToJson(item); });
    return Value::Array(std::move(items));
  }
  if (!value.is_object()) return value;
  Value result = Value::EmptyObject();
  for (const api::Member& member : value.members()) {
    const std::string_view key = member.key.text();
    if (!shape.Has(key) || key == "image") continue;
    const Value inner = GeneratedPart(member.value, shape[key]);
    if ((inner.is_string() || !inner.empty()) && inner != Value("RollingUpdate")) result = result.With(key, inner);
  }
  return result;
}

// The volume v, or the strategy of a Deployment.
Value UnionIn(const Value& object) {
  for (const Value& volume : object["template"]["spec"]["volumes"].items()) {
    if (volume["name"] == Value("v")) return volume;
  }
  return object["spec"]["strategy"];
}

Value StoredObject(Trial& t, const client::Resource& resource, const Value& drawn, const Value& shape) {
  const std::string name = t.Name("a");
  const Value labels = Obj({{"trial", t.prefix()}});
  if (resource == client::kPods) {
    t.MustCreate(resource, Pod(name).With({"spec", "schedulerName"}, name));
    return t.Must(t.Patch(resource, name, client::PatchType::kMerge, drawn, "status"), "write the status");
  }
  Value base = Named(name);
  if (resource == client::kDeployments) base = Deployment(name, 0, labels).With({"spec", "paused"}, true);
  if (resource == client::kServices) base = base.With("spec", Obj({{"clusterIP", "None"}, {"selector", labels}}));
  return t.MustCreate(resource, AfterStrategicPatch(base, drawn, shape));
}

void CheckStrategicPatches(Trial& t, const Value& input) {
  const std::string kind = input["kind"].str();
  const client::Resource resource{kind == "deployments" ? "apps" : "", "v1", kind};
  const Value shape = Yaml(kStrategicShapes)[kind];
  const Value stored = StoredObject(t, resource, input["object"], shape);
  for (const Value& patch : input["patches"].items()) {
    const Value merged = AfterStrategicPatch(stored, patch, shape);
    const Value sent = UnionIn(patch);
    const bool omits = sent.Has("$retainKeys") && std::ranges::any_of(sent.members(), [&](const api::Member& member) {
                         return member.key.text() != "$retainKeys" && !Lists(sent["$retainKeys"], member.key.text());
                       });
    // The text is about the fields of a live object.
    if (omits && UnionIn(stored).is_null()) continue;
    const Value both = UnionIn(merged);
    const bool is_invalid = omits || (both.Has("emptyDir") && both.Has("persistentVolumeClaim")) ||
                            (both.Has("rollingUpdate") && both["type"] == Value("Recreate"));
    const Context::ApiResult result = t.Patch(resource, NameOf(stored), client::PatchType::kStrategic, patch,
                                              kind == "pods" ? "status" : "", {.dry_run = true});
    const Value actual = result.ok()  ? api::ToJson(GeneratedPart(*result, shape))
                         : is_invalid ? "rejected"
                                      : result.error().ToString();
    t.Equal(kStrategic, "the result of the last patch", actual,
            is_invalid ? "rejected" : api::ToJson(GeneratedPart(merged, shape)));
    t.Saw(is_invalid ? "rejected" : sent.Has("$retainKeys") ? "retained" : "merged");
  }
  t.Saw(kind);
}

}  // namespace

BEHAVIOUR("properties/api/strategic-merge-patch") {
  t.LeaveAlone(PodAspect::kScheduling);
  CheckModel(t, {.generate = DrawStrategicPatches,
                 .check = CheckStrategicPatches,
                 .outcomes = {"merged", "retained", "rejected", "podtemplates", "deployments", "services", "pods"},
                 .trials = 36});
}

}  // namespace kp::conformance
