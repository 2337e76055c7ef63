// Fields that pass between server-side apply and other mechanisms: the scale subresource, client-side apply, another
// version of the kind, and a schema whose topology has changed. The Deployment is paused, and so has no pods.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/field_paths.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kHandover{
    "A write of the scale subresource takes replicas from its managers. Fields pass between managers in all versions "
    "alike, and replicas returns to 1 when its last manager drops it.",
    "reference/using-api/server-side-apply/#transferring-ownership", "104b1123cd 62284cf5df 8565221a50 cb8407575e"};
constexpr Rule kUpgrade{
    "An apply conflicts if it changes a field of another manager. Only the manager kubectl is excused, for the fields "
    "that have the value of the last-applied annotation.",
    "reference/using-api/server-side-apply/#upgrading-from-client-side-apply-to-server-side-apply",
    "7d023328e4 c8b617316a 2b2098eee0 5702199999 e41a1c73b1"};
constexpr Rule kDowngrade{
    "Only the applies of the manager kubectl keep the last-applied annotation up to date.",
    "reference/using-api/server-side-apply/#downgrading-from-server-side-apply-to-client-side-apply",
    "216189341c 75b61c5918 071380a30c"};
constexpr Rule kTopology{
    "The manager of an element owns the whole value once that has become atomic. The elements of a value that has "
    "become granular have no manager.",
    "reference/using-api/server-side-apply/#compatibility-across-topology-changes",
    "539b27638e d727a438b5 5a6b71699e d29edc5b6e"};

constexpr char kLastApplied[] = "kubectl.kubernetes.io/last-applied-configuration";
constexpr const char* kHandedFields[] = {"f:spec f:replicas", "f:spec f:minReadySeconds", "f:metadata f:labels f:a"};

// Each shape has a field that becomes atomic, and one that becomes granular. The value `added` has a further element,
// and `changed` has another value for the first one.
constexpr char kShapes[] = R"(
  map: {schema: {type: object, additionalProperties: {type: integer}}, granular: {x-kubernetes-map-type: granular},
        first: {a: 1}, added: {b: 1}, changed: {a: 2}}
  struct: {schema: {type: object, properties: {a: {type: integer}, b: {type: integer}}},
           granular: {x-kubernetes-map-type: granular}, first: {a: 1}, added: {b: 1}, changed: {a: 2}}
  set: {schema: {type: array, items: {type: integer}}, granular: {x-kubernetes-list-type: set},
        first: [1], added: [2], changed: [1, 2]}
  list: {schema: {type: array, items: {type: object, required: [k], properties: {k: {type: integer}, a: {type: integer}}}},
         granular: {x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [k]},
         first: [{k: 1, a: 1}], added: [{k: 2}], changed: [{k: 1, a: 2}]}
)";

// The versions v1 and v2, in which the fields whose names begin with `atomic` are atomic.
Value HandoverVersions(std::string_view atomic) {
  Value fields = Yaml("{replicas: {type: integer, default: 1}, minReadySeconds: {type: integer}}");
  for (const Value shapes = Yaml(kShapes); const api::Member& shape : shapes.members()) {
    const Value& plain = shape.value["schema"];
    Value granular = plain;
    for (const api::Member& marker : shape.value["granular"].members())
      granular = granular.With(marker.key.text(), marker.value);
    const Value whole = plain.With(plain.Has("items") ? "x-kubernetes-list-type" : "x-kubernetes-map-type", "atomic");
    for (const std::string way : {"joined", "split"})
      fields = fields.With(way + std::string(shape.key.text()), way == atomic ? whole : granular);
  }
  const Value version =
      things::VersionWith("{type: object, default: {}}")
          .With({"schema", "openAPIV3Schema", "properties", "spec", "properties"}, fields)
          .With({"subresources", "scale"}, Yaml("{specReplicasPath: .spec.replicas, statusReplicasPath: .status.n}"));
  return Arr({version, version.With("name", "v2").With("storage", false)});
}

Value DrawHandoverStep(Draw& draw) {
  const std::string manager =
      draw.Text("manager", {"a", "b", "kubectl", "kubectl", "client-side", "scale", "scale-applier"});
  const Value step = Obj({{"manager", manager}});
  if (manager == "scale")
    return step.With({"fields", kHandedFields[0]}, draw.Between("scale", 1, 3)).With("put", draw.Flag("put"));
  if (manager == "scale-applier")
    return step.With({"fields", kHandedFields[0]}, draw.Between("scale", 1, 3)).With("force", draw.Flag("force", 4));
  Value fields = Value::EmptyObject();
  draw.Set(fields, kHandedFields[0], {nullptr, 1, 2, 3});
  draw.Set(fields, kHandedFields[1], {nullptr, nullptr, 1, 2});
  draw.Set(fields, kHandedFields[2], {nullptr, nullptr, "x", "z"});
  return step.With("fields", fields)
      .With("force", draw.Flag("force", 4))
      .With("v2", manager.size() == 1 && draw.Flag("v2"));
}

Value DrawHandovers(Draw& draw) {
  const auto reshaped = [](Draw& inner) {
    return Obj({{"way", inner.Pick("way", {"joined", "joined", "split"})},
                {"container", inner.Pick("container", {"map", "struct", "set", "list"})},
                {"value", inner.Pick("value", {"added", "changed", "added", "first"})}});
  };
  return Obj({{"custom", draw.Flag("custom")},
              {"steps", draw.List("steps", 4, 22, DrawHandoverStep)},
              {"reshaped", draw.List("reshaped", 1, 3, reshaped)}});
}

// An object whose keys are the names of the field's managers.
Value NamesOfManagers(const Value& object, std::string_view path) {
  Value names = Value::EmptyObject();
  for (const Value& entry : object["metadata"]["managedFields"].items()) {
    if (ListsField(entry, path)) names = names.With(entry["manager"].str(), true);
  }
  return names;
}

// Null if the object lacks the annotation.
Value LastApplied(const Value& object) {
  const Result<Value> applied = api::ParseJson(object["metadata"]["annotations"][kLastApplied].str());
  return applied.ok() ? *applied : Value();
}

class HandedObject {
 public:
  HandedObject(Trial& t, const things::OwnKind& kind, bool is_custom)
      : t_(t), is_custom_(is_custom), resource_(is_custom ? kind.resource : client::kDeployments) {
    const Value deployment = Deployment(name_, 0, Obj({{"trial", t.prefix()}})).With({"spec", "paused"}, true);
    // The second label and the field of the Thing keep the parents of the handed fields from becoming empty.
    const Value first = is_custom ? WithLabels(kind.Object(name_, "{splitset: [1]}"), Obj({{"trial", t.prefix()}}))
                                  : deployment.Without({"spec", "replicas"});
    live_ = t.Must(t.Patch(resource_, name_, client::PatchType::kApply, first, "", {.field_manager = "creator"}),
                   "create the object");
  }

  void Play(const Value& step) {
    const std::string manager = step["manager"].str();
    // The page says that a subresource of another type may not track fields. That happens while replicas has no
    // manager, and when a manager that wrote it with an update outlasts a write of the Scale.
    const Value owners = NamesOfManagers(live_, kHandedFields[0]);
    const bool is_same = step["fields"][kHandedFields[0]] == live_["spec"]["replicas"];
    if (manager.starts_with("scale") && (owners.empty() || (is_same && owners.Has("client-side")))) return;
    client::Resource resource = resource_;
    if (is_custom_ && step["v2"].AsBool()) resource.version = "v2";
    Value sent = Named(name_).With("apiVersion", resource.GroupVersion()).With("kind", live_["kind"]);
    for (const api::Member& field : step["fields"].members()) sent = WithField(sent, field.key.text(), field.value);
    const bool applies = manager != "scale" && manager != "client-side";
    const Value after = applies              ? Apply(resource, sent, step)
                        : manager == "scale" ? Scale(sent, step["put"].AsBool())
                                             : ApplyOnClient(sent);
    if (after.is_null()) return;
    for (const std::string path : kHandedFields) {
      const Value before = FieldAt(live_, path);
      Value value = FieldAt(sent, path);
      Value managers = value.is_null() || value == before ? NamesOfManagers(live_, path) : Value::EmptyObject();
      if (!value.is_null() && (applies || value != before)) managers = managers.With(manager, true);
      if (value.is_null()) {
        const bool is_dropped = applies && managers.size() == 1 && managers.Has(manager);
        value = !is_dropped ? before : path == kHandedFields[0] ? Value(1) : Value();
        if (applies) managers = managers.Without(manager);
      }
      t_.Equal(kHandover, "after a write of " + manager + ", the field " + path, FieldAt(after, path), value);
      t_.Equal(kHandover, "after a write of " + manager + ", the set of managers of " + path,
               NamesOfManagers(after, path), managers);
      if (!applies || LastApplied(live_).is_null()) continue;
      t_.Equal(kDowngrade, "after an apply of " + manager + ", the last-applied value of " + path,
               FieldAt(LastApplied(after), path), FieldAt(manager == "kubectl" ? sent : LastApplied(live_), path));
    }
    live_ = after;
  }

  void Finish() const { postponed_.Finish(); }

 private:
  // Null if it is refused.
  Value Apply(const client::Resource& resource, const Value& sent, const Value& step) {
    const std::string manager = step["manager"].str();
    bool conflicts = false;
    for (const char* path : kHandedFields) {
      const Value before = FieldAt(live_, path);
      const Value others = NamesOfManagers(live_, path).Without(manager);
      if (step["force"].AsBool() || FieldAt(sent, path).is_null() || FieldAt(sent, path) == before || others.empty())
        continue;
      const bool is_excused = manager == "kubectl" && FieldAt(LastApplied(live_), path) == before;
      conflicts |= !is_excused;
      t_.Saw(is_excused ? "upgraded" : others.Has("scale") ? "conflict with scale" : "conflict");
    }
    const bool scales = manager == "scale-applier";
    const Context::ApiResult result =
        t_.Patch(resource, name_, client::PatchType::kApply, scales ? AsScale(sent) : sent, scales ? "scale" : "",
                 {.field_manager = manager, .force = step["force"].AsBool()});
    const bool is_known = scales && is_custom_ && !result.ok() && result.error().code() == 500;
    postponed_.Check([&] {
      t_.Equal(kUpgrade, "the status code for an apply of " + manager, result.ok() ? 200 : result.error().code(),
               conflicts ? 409 : 200, is_known ? "applying-a-custom-scale-fails" : "");
    });
    if (scales && is_custom_ && !is_known) t_.Saw("applied to a custom scale");
    return !result.ok() ? Value() : scales ? t_.MustGet(resource_, name_) : *result;
  }

  static Value AsScale(const Value& sent) { return sent.With("apiVersion", "autoscaling/v1").With("kind", "Scale"); }

  Value Scale(const Value& sent, bool puts) {
    const client::WriteOptions options{.field_manager = "scale"};
    const Value scale = AsScale(sent);
    t_.Must(puts ? t_.Update(resource_, scale, "scale", options)
                 : t_.Patch(resource_, name_, client::PatchType::kMerge, scale, "scale", options),
            "scale the object");
    return t_.MustGet(resource_, name_);
  }

  Value ApplyOnClient(const Value& sent) {
    const Value patch = sent.With({"metadata", "annotations", kLastApplied}, api::ToJson(sent));
    return t_.Must(t_.Patch(resource_, name_, client::PatchType::kMerge, patch, "", {.field_manager = "client-side"}),
                   "patch the object");
  }

  Trial& t_;
  const bool is_custom_;
  const client::Resource resource_;
  const std::string name_ = t_.Name("a");
  Value live_;
  Postponed postponed_;
};

// An API server may not yet have the new schema.
void CheckReshaped(Trial& t, const things::OwnKind& kind, const Value& drawn) {
  const std::string field = drawn["way"].str() + drawn["container"].str();
  const Value value = Yaml(kShapes)[drawn["container"].str()][drawn["value"].str()];
  const auto apply = [&] {
    const Context::ApiResult result = t.Patch(kind.resource, "reshaped", client::PatchType::kApply,
                                              kind.Object("reshaped", "{}").With({"spec", field}, value), "",
                                              {.dry_run = true, .field_manager = "second"});
    return Value(result.ok() ? 200 : result.error().code());
  };
  t.Becomes(kTopology, "the status code for an apply of " + api::ToJson(value) + " to " + field, apply,
            drawn["way"] == Value("joined") && drawn["value"] != Value("first") ? 409 : 200);
}

}  // namespace

BEHAVIOUR("properties/api/apply-handover") {
  const things::OwnKind kind = things::Define(t, HandoverVersions("split"));
  Value reshaped = kind.Object("reshaped", "{}");
  for (const Value shapes = Yaml(kShapes); const api::Member& shape : shapes.members()) {
    for (const std::string way : {"joined", "split"})
      reshaped = reshaped.With({"spec", way + std::string(shape.key.text())}, shape.value["first"]);
  }
  t.Must(t.Patch(kind.resource, "reshaped", client::PatchType::kApply, reshaped, "", {.field_manager = "first"}),
         "apply a Thing");
  t.Must(things::Redefine(t, kind, HandoverVersions("joined")), "change the topology");
  const auto check = [&](Trial& trial, const Value& input) {
    for (const Value& drawn : input["reshaped"].items()) CheckReshaped(trial, kind, drawn);
    HandedObject object(trial, kind, input["custom"].AsBool());
    for (const Value& step : input["steps"].items()) object.Play(step);
    object.Finish();
  };
  CheckModel(t, {.generate = DrawHandovers,
                 .check = check,
                 .outcomes = {"upgraded", "conflict", "conflict with scale"},
                 .trials = 22});
}

}  // namespace kp::conformance
