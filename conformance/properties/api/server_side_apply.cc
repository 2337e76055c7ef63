// Applies and updates of one object by several managers. The custom kind has the fields of a PodTemplate, and also a
// spec and a status subresource.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/field_paths.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/trials/model.h"

namespace kp::conformance {
namespace {

constexpr Rule kConflict{"An apply without force is rejected exactly if it changes a field of another manager.",
                         "reference/using-api/server-side-apply/#conflicts",
                         "5940950acd 9df235c728 560dcab4f8 945ebe0a51 17e34b234f f0980630e6 d64d968dce 512e0c9784"};
constexpr Rule kMerge{
    "A write sets the fields that it names, and an atomic value is replaced as a whole. A field that an applier omits "
    "is removed, or reset to its default, if this applier was its only manager. Other fields keep their values. Only "
    "the status subresource changes the status, and it changes nothing else.",
    "reference/using-api/server-side-apply/#merge-strategy",
    "d260343377 9883134e09 e3c8fec351 8e016de357 156584e118 62e5b94bcc 7c54cd5294 d2053e081a 237fcbc33d 6d957b415a "
    "51b10250cc 9207bdf1c3 bff10269a5 befa232ac3 742da1c18d 567580fef6 06015f37f2 5ab72ca3fd b5540150e5"};
constexpr Rule kOwnership{
    "An applier manages exactly the fields of its latest apply that nobody has changed since. A change moves a field "
    "to its writer, and applying the present value shares it.",
    "reference/using-api/server-side-apply/#field-management",
    "5cb7054b85 05475a0b65 6ffb18bbe5 3beb1a51c0 fa24c8c5b6 e189157be1 a6e1705ca5 3f2fa40012"};
constexpr Rule kMisuse{"An apply needs a field manager, and must not have managedFields.",
                       "reference/using-api/server-side-apply/#apply-and-update", "4e63d68831"};
constexpr Rule kClearing{
    "A list with one empty entry clears managedFields, and an empty list does not. The writer then manages the fields "
    "that the same request has changed.",
    "reference/using-api/server-side-apply/#clearing-managedfields"};
constexpr Rule kTime{
    "The time of an entry is renewed when its manager adds, changes or removes a field, but not when it loses one.",
    "reference/kubernetes-api/common-definitions/object-meta/#System", "49782d98f0"};
constexpr Rule kSubresource{
    "An entry names the subresource through which it was written, and that distinguishes managers.",
    "reference/kubernetes-api/common-definitions/object-meta/#System", "ad47c75230 1fa35477f2"};

constexpr char kLongAgo[] = "2020-01-01T00:00:00Z";
constexpr char kApplySchema[] = R"(
  type: object
  properties:
    dnsPolicy: {type: string, default: ClusterFirst}
    nodeSelector: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
    dnsConfig:
      type: object
      properties:
        searches: {type: array, items: {type: string}}
        nameservers: {type: array, x-kubernetes-list-type: atomic, items: {type: string}}
    struct: {type: object, x-kubernetes-map-type: atomic, properties: {a: {type: integer}, b: {type: integer}}}
    map: {type: object, x-kubernetes-map-type: granular, additionalProperties: {type: integer}}
    set: {type: array, x-kubernetes-list-type: set, items: {type: integer}}
    free: {type: object, x-kubernetes-preserve-unknown-fields: true}
    containers:
      type: array
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [name]
      items:
        type: object
        required: [name]
        properties:
          name: {type: string}
          env:
            type: array
            x-kubernetes-list-type: map
            x-kubernetes-list-map-keys: [name]
            items: {type: object, required: [name], properties: {name: {type: string}, value: {type: string}}}
          ports:
            type: array
            x-kubernetes-list-type: map
            x-kubernetes-list-map-keys: [containerPort, protocol]
            items:
              type: object
              required: [containerPort]
              properties:
                {containerPort: {type: integer}, protocol: {type: string, default: TCP}, hostIP: {type: string}}
)";

// The fields by kind and topic, with their values. An item stands before its fields.
constexpr char kManagedFields[] = R"(
  both:
    labels: {'f:metadata f:labels f:a': [x, z], 'f:metadata f:labels f:b.c': [x, '']}
    finalizers:
      'f:metadata f:finalizers v:"kubeproof.test/a"': [true]
      'f:metadata f:finalizers v:"kubeproof.test/b"': [true]
    default: {'f:template f:spec f:dnsPolicy': [Default, ClusterFirst]}
    atomic-map: {'f:template f:spec f:nodeSelector': [{a: x}, {b: x}, {a: x, b: x}]}
    atomic-lists:
      'f:template f:spec f:dnsConfig f:searches': [[a], [a, b], [b, a]]
      'f:template f:spec f:dnsConfig f:nameservers': [[192.0.2.1], [192.0.2.2]]
    one-key:
      'f:template f:spec f:containers k:{"name":"c"} f:env k:{"name":"A"}': [true]
      'f:template f:spec f:containers k:{"name":"c"} f:env k:{"name":"A"} f:value': [x, z]
      'f:template f:spec f:containers k:{"name":"c"} f:env k:{"name":"B"}': [true]
    two-keys:
      'f:template f:spec f:containers k:{"name":"c"} f:ports k:{"containerPort":80,"protocol":"TCP"}': [true]
      'f:template f:spec f:containers k:{"name":"c"} f:ports k:{"containerPort":80,"protocol":"UDP"}': [true]
      'f:template f:spec f:containers k:{"name":"c"} f:ports k:{"containerPort":80,"protocol":"TCP"} f:hostIP':
        [192.0.2.1, 192.0.2.2]
  builtin:
    merge-key:
      'f:template f:spec f:imagePullSecrets k:{"name":"a"}': [true]
      'f:template f:spec f:imagePullSecrets k:{"name":"ab"}': [true]
    atomic-struct:
      'f:template f:spec f:containers k:{"name":"c"} f:env k:{"name":"R"} f:valueFrom f:secretKeyRef':
        [{name: a, key: k}, {name: a, key: k, optional: true}]
  custom:
    atomic-struct: {'f:template f:spec f:struct': [{a: 1}, {b: 1}, {a: 1, b: 1}]}
    map: {'f:template f:spec f:map f:a': [0, 1], 'f:template f:spec f:map f:b': [0, 1]}
    set: {'f:template f:spec f:set v:0': [true], 'f:template f:spec f:set v:1': [true]}
    deep: {'f:template f:spec f:free f:c f:a': [1, 2], 'f:template f:spec f:free f:c f:b': [[1], false]}
    free: {'f:template f:spec f:free f:a': [1, x], 'f:template f:spec f:free f:b': [[1], [{d: 1}], []]}
    status: {'f:status f:a': [0, 1], 'f:status f:b': [0, 1], 'f:spec f:a': [0, 1]}
)";

bool IsDefaulted(std::string_view path) { return path.ends_with("f:dnsPolicy"); }
bool IsReference(std::string_view path) { return path.ends_with("f:secretKeyRef"); }

// `fields` has null for what an apply omits or an update removes. An update leaves the other fields alone.
Value DrawApplyStep(Draw& draw, const Value& fields) {
  Value step = Obj({{"verb", draw.Pick("verb", {"apply", "force", "apply", "force", "apply", "put", "patch"})}});
  const bool applies = step["verb"] == Value("apply") || step["verb"] == Value("force");
  step = step.With("manager", applies ? draw.Pick("applier", {"a", "b", "c", "a"}) : draw.Pick("updater", {"u", "v"}));
  const bool of_status = fields.Has("f:status f:a") && draw.Flag("of-status");
  if (of_status) {
    step = step.With("subresource", "status");
    step = step.With("manager", applies ? draw.Pick("status-applier", {"a", "s"}) : Value("u"));
  }
  for (const api::Member& field : fields.members()) {
    const std::string path(field.key.text());
    if (of_status && !path.starts_with("f:status") && !path.starts_with("f:spec")) continue;
    // Without its reference, a variable would be invalid.
    if (!applies && (IsReference(path) || draw.Flag(path + " kept"))) continue;
    std::vector<Value> values(field.value.items().begin(), field.value.items().end());
    if (applies || !IsDefaulted(path)) values.insert(values.begin(), applies ? values.size() : 1, nullptr);
    step = step.With({"fields", path}, draw.Pick(path, values));
  }
  if (!applies && of_status) step = step.With("managedFields", "absent");
  if (!applies && !of_status) draw.Set(step, "managedFields", {"backdated", "backdated", "absent"});
  if (applies && draw.Flag("misused", 20)) draw.Set(step, "misuse", {"no manager", "managedFields"});
  return step.With("dryRun", draw.Flag("dryRun", 8));
}

Value DrawApplies(Draw& draw) {
  const std::string kind = draw.Text("kind", {"builtin", "custom"});
  Value fields = Obj({{"f:metadata f:labels f:a", Arr({"x", "z"})}});
  for (const Value& topics : {Yaml(kManagedFields)["both"], Yaml(kManagedFields)[kind]}) {
    for (const api::Member& topic : topics.members()) {
      if (!draw.Flag(topic.key.text(), 3)) continue;
      for (const api::Member& field : topic.value.members()) fields = fields.With(field.key.text(), field.value);
    }
  }
  const auto step = [&](Draw& inner) { return DrawApplyStep(inner, fields); };
  Value steps = draw.List("steps", 1, 22, step);
  // Nothing follows, because the text says little about an object without managedFields.
  if (draw.Flag("resets", 4)) {
    Value last = Yaml("{verb: put, manager: u}").With("managedFields", draw.Pick("reset", {"cleared", "empty"}));
    steps = steps.Append(last.With({"fields", "f:metadata f:labels f:a"}, draw.Pick("label", {nullptr, "new"})));
  }
  return Obj(
      {{"kind", kind}, {"fields", fields}, {"create", draw.Pick("create", {"apply", "post"})}, {"steps", steps}});
}

// It works for entries of managedFields and for steps.
std::string ManagerOf(const Value& entry) { return entry["manager"].str() + "/" + entry["subresource"].str(); }

Value ManagerEntry(const Value& object, std::string_view manager) {
  for (const Value& entry : object["metadata"]["managedFields"].items()) {
    if (ManagerOf(entry) == manager) return entry;
  }
  return nullptr;
}

// An object whose keys are the names of the field's managers, and whose values are their operations.
Value ManagersOf(const Value& object, std::string_view path) {
  Value managers = Value::EmptyObject();
  for (const Value& entry : object["metadata"]["managedFields"].items()) {
    if (ListsField(entry, path)) managers = managers.With(ManagerOf(entry), entry["operation"]);
  }
  return managers;
}

class AppliedObject {
 public:
  AppliedObject(Trial& t, const client::Resource& resource, const Value& input)
      : t_(t), resource_(resource), fields_(input["fields"]) {
    const bool is_builtin = resource == client::kPodTemplates;
    empty_ = Named(t.Name("a")).With("apiVersion", resource.GroupVersion());
    empty_ = empty_.With("kind", is_builtin ? "PodTemplate" : "Thing");
    const Value image = PodTemplate(Value())["spec"]["containers"][0]["image"];
    const Value container = is_builtin ? Obj({{"name", "c"}, {"image", image}}) : Obj({{"name", "c"}});
    Value first = empty_.With({"template", "spec", "containers"}, Arr({container}));
    // The creator keeps this entry, which would otherwise go with its last applier.
    if (fields_.Has("f:template f:spec f:free f:c f:a"))
      first = WithField(first, "f:template f:spec f:free f:c f:z", 1);
    const client::WriteOptions options{.field_manager = "creator"};
    live_ = t.Must(input["create"] == Value("post") ? t.Create(resource, first, options) : Apply(first, options),
                   "create the object");
  }

  void Play(const Value& step) {
    step_ = step;
    applies_ = step["managedFields"].is_null();
    sent_ = applies_ ? empty_ : live_;
    for (const api::Member& field : step["fields"].members()) {
      if (!applies_ || !field.value.is_null()) sent_ = WithField(sent_, field.key.text(), field.value);
    }
    const Context::ApiResult result = Send();
    if (step.Has("misuse"))
      return t_.InRange(kMisuse, "the status code", result.ok() ? 200 : result.error().code(), 400, 499);
    if (applies_) {
      const bool conflicts = step["verb"] == Value("apply") && TakesFromOthers();
      postponed_.Check([&] {
        t_.Equal(kConflict, "the response to the last apply", result.ok() ? Value("success") : result.error().code(),
                 conflicts ? Value(409) : "success",
                 !conflicts && BlamesEmptiedParent(result) ? "dropping-the-last-entry-leaves-null" : "");
      });
      t_.Saw(conflicts ? "conflict" : TakesFromOthers() ? "forced" : "applied");
      if (!result.ok()) return;
    }
    if (!result.ok() && result.error().code() == 409) t_.Discard("somebody else has changed the object");
    const Value after = t_.Must(result, "update the object");
    for (const api::Member& field : fields_.members()) CheckField(field.key.text(), after);
    if (!Resets()) CheckTimes(after);
    if (!step["dryRun"].AsBool()) live_ = after;
  }

  void Finish() {
    const Value stored = t_.MustGet(resource_, NameOf(live_));
    for (const api::Member& field : fields_.members()) {
      const std::string path(field.key.text());
      t_.Equal(kMerge, "the stored field " + path, FieldAt(stored, path), FieldAt(live_, path));
      t_.Equal(kOwnership, "the stored set of managers of " + path, ManagersOf(stored, path), ManagersOf(live_, path));
    }
    postponed_.Finish();
  }

 private:
  Context::ApiResult Apply(const Value& object, const client::WriteOptions& options) {
    return t_.Patch(resource_, NameOf(object), client::PatchType::kApply, object, Subresource(), options);
  }

  Context::ApiResult Send() {
    client::WriteOptions options{.dry_run = step_["dryRun"].AsBool(),
                                 .field_manager = step_["manager"].str(),
                                 .force = step_["verb"] == Value("force")};
    Value entries = live_["metadata"]["managedFields"];
    if (step_["misuse"] == Value("no manager")) options.field_manager.clear();
    if (step_["misuse"] == Value("managedFields")) sent_ = sent_.With({"metadata", "managedFields"}, entries);
    if (applies_) return Apply(sent_, options);
    for (size_t i = 0; i < entries.size(); ++i) entries = entries.WithItem(i, entries[i].With("time", kLongAgo));
    const Value choices = Yaml("{empty: [], cleared: [{}]}").With("backdated", entries);
    sent_ = WithField(sent_, "f:metadata f:managedFields", choices[step_["managedFields"].str()]);
    if (step_["verb"] == Value("put")) return t_.Update(resource_, sent_, Subresource(), options);
    Value patch;
    for (const std::string key : {"metadata", "template", "spec", "status"}) {
      if (sent_.Has(key)) patch = patch.Append(Obj({{"op", "add"}, {"path", "/" + key}, {"value", sent_[key]}}));
    }
    return t_.Patch(resource_, NameOf(sent_), client::PatchType::kJson, patch, Subresource(), options);
  }

  std::string Manager() const { return ManagerOf(step_); }
  std::string Subresource() const { return step_["subresource"].str(); }
  bool IsIgnored(std::string_view path) const { return path.starts_with("f:status") != step_.Has("subresource"); }
  bool Resets() const { return step_["managedFields"] == Value("cleared") || step_["managedFields"] == Value("empty"); }
  Value Others(std::string_view path) const { return ManagersOf(live_, path).Without(Manager()); }

  bool TakesFromOthers() const {
    return std::ranges::any_of(fields_.members(), [&](const api::Member& field) {
      const Value value = IsIgnored(field.key.text()) ? Value() : FieldAt(sent_, field.key.text());
      return !value.is_null() && value != FieldAt(live_, field.key.text()) && !Others(field.key.text()).empty();
    });
  }

  // Whether the error is only about maps or lists from which this apply drops an entry.
  bool BlamesEmptiedParent(const Context::ApiResult& result) const {
    if (result.ok() || result.error().code() != 422 || result.error().causes().empty()) return false;
    return std::ranges::all_of(result.error().causes(), [&](const api::FieldCause& cause) {
      const std::string parent = "f:" + cause.field.substr(cause.field.rfind('.') + 1);
      return std::ranges::any_of(fields_.members(), [&](const api::Member& field) {
        const std::string_view path = field.key.text();
        return path.substr(0, path.rfind(' ')).ends_with(parent) && FieldAt(sent_, path).is_null() &&
               ManagersOf(live_, path).Has(Manager()) && Others(path).empty();
      });
    });
  }

  // The text does not say whether the manager of an item's field keeps the item.
  bool HasManagedPart(std::string_view item) const {
    return std::ranges::any_of(fields_.members(), [&](const api::Member& field) {
      return field.key.text().starts_with(std::string(item) + " ") && !Others(field.key.text()).empty();
    });
  }

  void CheckField(std::string_view path, const Value& after) {
    const Value before = FieldAt(live_, path);
    const std::string_view parent = path.substr(0, path.rfind(' '));
    const bool is_cleared = step_["managedFields"] == Value("cleared");
    Value value = IsIgnored(path) ? before : FieldAt(sent_, path);
    const bool applies = applies_ && !IsIgnored(path);
    Value managers = is_cleared || value != before ? Value::EmptyObject() : ManagersOf(live_, path);
    if (!value.is_null() && (applies || value != before)) {
      managers = managers.With(Manager(), applies ? "Apply" : "Update");
    } else if (applies && (!fields_.Has(parent) || !FieldAt(after, parent).is_null())) {
      managers = Others(path);
      const bool is_dropped = managers.empty() && ManagersOf(live_, path).Has(Manager());
      value = !is_dropped ? before : HasManagedPart(path) ? FieldAt(after, path) : Value();
      if (is_dropped && IsDefaulted(path)) value = "ClusterFirst";
      if (is_dropped) t_.Saw("removed");
    }
    if (managers.size() > 1) t_.Saw("shared");
    t_.Equal(kMerge, "after the last write, the field " + std::string(path), FieldAt(after, path), value);
    postponed_.Check([&] {
      const char* known =
          is_cleared ? "clearing-managed-fields-records-no-manager" : "empty-list-clears-managed-fields";
      t_.Equal(Resets()                   ? kClearing
               : step_.Has("subresource") ? kSubresource
                                          : kOwnership,
               "after the last write, the set of managers of " + std::string(path), ManagersOf(after, path), managers,
               Resets() && after["metadata"]["managedFields"].empty() ? known : "");
    });
  }

  void CheckTimes(const Value& after) {
    const bool has_changed = std::ranges::any_of(fields_.members(), [&](const api::Member& field) {
      return FieldAt(after, field.key.text()) != FieldAt(live_, field.key.text());
    });
    const bool has_set = std::ranges::any_of(fields_.members(), [&](const api::Member& field) {
      const std::string_view path = field.key.text();
      return ManagersOf(after, path).Has(Manager()) &&
             (FieldAt(after, path) != FieldAt(live_, path) || !ManagersOf(live_, path).Has(Manager()));
    });
    for (const char* manager : {"a/", "b/", "c/", "u/", "v/", "a/status", "s/status", "u/status"}) {
      const Value entry = ManagerEntry(after, manager);
      // The server may ignore an update that changes only times.
      std::vector<Value> old_times = {ManagerEntry(live_, manager)["time"]};
      if (step_["managedFields"] == Value("backdated")) old_times.emplace_back(kLongAgo);
      if (entry.is_null()) continue;
      const std::string what = "after the last write, the entry of the manager " + std::string(manager);
      t_.Equal(kOwnership, what, entry["fieldsV1"].empty() ? "empty" : "in use", "in use");
      if (manager != Manager())
        t_.OneOf(kTime, "the time in the entry of " + std::string(manager), entry["time"], old_times);
      if (manager != Manager() || !(has_set || (applies_ && has_changed))) continue;
      postponed_.Check([&] {
        const bool is_renewed = entry.Has("time") && entry["time"] != Value(kLongAgo);
        t_.Equal(kTime, what, is_renewed ? "renewed" : "not renewed", "renewed",
                 has_changed ? "" : "sharing-a-field-sets-no-time");
      });
    }
  }

  Trial& t_;
  const client::Resource resource_;
  const Value fields_;
  Value empty_;  // the configuration without fields
  Value live_;
  Value step_;
  bool applies_ = false;
  Value sent_;
  Postponed postponed_;
};

}  // namespace

BEHAVIOUR("properties/api/server-side-apply") {
  t.LeaveAlone(PodAspect::kScheduling);
  const Value schema = Obj({{"type", "object"}, {"properties", Obj({{"spec", Yaml(kApplySchema)}})}});
  constexpr char kPair[] = "{type: object, properties: {a: {type: integer}, b: {type: integer}}}";
  const Value version = things::VersionWith(kPair)
                            .With({"schema", "openAPIV3Schema", "properties", "template"}, schema)
                            .With({"schema", "openAPIV3Schema", "properties", "status"}, Yaml(kPair))
                            .With({"subresources", "status"}, Value::EmptyObject());
  const things::OwnKind kind = things::Define(t, Arr({version}));
  const auto check = [&](Trial& trial, const Value& input) {
    AppliedObject object(trial, input["kind"] == Value("custom") ? kind.resource : client::kPodTemplates, input);
    for (const Value& step : input["steps"].items()) object.Play(step);
    object.Finish();
  };
  CheckModel(t, {.generate = DrawApplies,
                 .check = check,
                 .outcomes = {"applied", "conflict", "forced", "shared", "removed"},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 70 : 40});
}

}  // namespace kp::conformance
