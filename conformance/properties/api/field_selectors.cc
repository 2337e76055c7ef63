// Field selectors in lists and watches. A watch without a field selector shows what the others must select.
#include <algorithm>
#include <map>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kFieldSelection{
    "A list contains exactly the objects whose fields meet all requirements. An absent field is the empty string.",
    "concepts/overview/working-with-objects/field-selectors/"};
constexpr Rule kFieldWatch{"A watch shows the changes of the selected objects, including their entering and leaving.",
                           "reference/using-api/api-concepts/#efficient-detection-of-changes"};
constexpr Rule kUnsupportedField{"A selector with an unsupported field or a set-based operator is an error.",
                                 "concepts/overview/working-with-objects/field-selectors/#supported-fields"};

// The values of the selectable fields. Those below `later` are also changed, for pods through their status.
constexpr char kSelectableFields[] = R"(
  things:
    first: {}
    later: {spec.text: [null, a, ab, A, ''], spec.number: [null, 0, 1, -1, 10000000],
            spec.inner.flag: [null, true, false]}
  pods:
    first: {spec.restartPolicy: [null, Never, OnFailure], spec.schedulerName: [$T-a, $T-b], spec.nodeName: [null],
            spec.serviceAccountName: [null, default], spec.hostNetwork: [null, false]}
    later: {status.phase: [Pending, Running, Unknown], status.podIP: [192.0.2.1, 192.0.2.10], status.podIPs: [null],
            status.nominatedNodeName: [null, $T-a, $T-b]}
  events:
    first: {involvedObject.kind: [A, B], involvedObject.namespace: [$NS], involvedObject.name: [a, b],
            involvedObject.uid: [null, a, b], involvedObject.apiVersion: [null, a/v1], source: [a, b],
            involvedObject.resourceVersion: [null, '1', '10'], involvedObject.fieldPath: [null, a, b]}
    later: {reason: [null, a, b], reportingComponent: [null, a, b], type: [Normal, Warning]}
  secrets: {first: {type: [null, Opaque, kubeproof.test/a]}}
)";
constexpr char kSelectableSchema[] = R"(
  type: object
  properties:
    text: {type: string}
    number: {type: integer}
    inner: {type: object, properties: {flag: {type: boolean}}}
    other: {type: string}
)";

Value Nested(const Value& object, std::string_view path, const Value& value) {
  const std::string_view key = path.substr(0, path.find('.'));
  return object.With(key, key == path ? value : Nested(object[key], path.substr(key.size() + 1), value));
}

Value DrawSelectable(Draw& draw, const Value& fields, Value object) {
  for (const api::Member& field : fields.members()) {
    const std::string_view name = field.key.text();
    const Value value = draw.Pick(name, std::vector(field.value.items().begin(), field.value.items().end()));
    object = Nested(object, name == "source" ? "source.component" : name, value);
  }
  return object;
}

std::string SelectorText(const Value& value) {
  return value.is_string() || value.is_null() ? value.str() : api::ToJson(value);
}

Value DrawFieldSelection(Draw& draw) {
  const std::string kind = draw.Text("kind", {"things", "pods", "events", "secrets", "things", "pods", "events"});
  const Value fields = Yaml(kSelectableFields)[kind];
  Value all = Yaml("{metadata.name: [$T-0, $T-1], metadata.namespace: [$NS, default]}");
  for (const api::Member& group : fields.members()) {
    for (const api::Member& field : group.value.members()) all = all.With(field.key.text(), field.value);
  }
  const auto requirement = [&](Draw& inner) {
    const api::Member& field =
        all.members()[static_cast<size_t>(inner.Between("field", 0, static_cast<int64_t>(all.size()) - 1))];
    Value value =
        field.value[static_cast<size_t>(inner.Between("value", 0, static_cast<int64_t>(field.value.size()) - 1))];
    if (field.key.text() == "status.podIPs") value = "192.0.2.1";
    if (field.key.text() == "spec.hostNetwork") value = !value.is_null();
    return Arr({field.key.text(), inner.Pick("operator", {"=", "!=", "==", "!="}), SelectorText(value)});
  };
  const auto later = [&](Draw& inner) { return DrawSelectable(inner, fields["later"], Value::EmptyObject()); };
  const auto object = [&](Draw& inner) { return DrawSelectable(inner, fields["first"], Value::EmptyObject()); };
  return Obj(
      {{"kind", kind},
       {"objects", draw.List("objects", 1, 3, object)},
       {"changes", draw.List("changes", 1, 5, later)},
       {"selectors", draw.List("selectors", 1, 12, [&](Draw& inner) { return inner.List("and", 1, 2, requirement); })},
       {"unsupported",
        draw.Pick("unsupported", {"spec.other=a", "metadata.uid!=a", "metadata.name in (a)", "metadata.name"})}});
}

std::string FieldSelectorOf(const Value& requirements) {
  std::vector<std::string> terms;
  for (const Value& term : requirements.items()) terms.push_back(term[0].str() + term[1].str() + term[2].str());
  return Join(terms, ",");
}

bool MeetsFields(const Value& object, const Value& requirements) {
  return std::ranges::all_of(requirements.items(), [&](const Value& term) {
    Value value = object;
    for (const std::string_view key : Split(term[0].AsString(), '.')) value = value[key];
    if (term[0] == Value("source")) value = value["component"];
    if (term[0] == Value("status.podIPs")) value = value[0]["ip"];
    if (term[0] == Value("spec.hostNetwork")) value = value.AsBool();
    return (SelectorText(value) == term[2].str()) == (term[1] != Value("!="));
  });
}

bool NamesPodIPs(const Value& requirements) {
  return FieldSelectorOf(requirements).find("podIPs") != std::string::npos;
}

// The events that a watch with these requirements has, given the events of a watch without them.
Value SelectedEvents(const Watcher& watcher, const Value& requirements) {
  std::map<std::string, bool> selected;
  Value events = Value::EmptyArray();
  for (const WatchRecord& event : watcher.events()) {
    const bool is = event.type != client::EventType::kDeleted && MeetsFields(event.object, requirements);
    const bool was = std::exchange(selected[NameOf(event.object)], is);
    if (is || was)
      events = events.Append(std::string(!was ? "ADDED " : is ? "MODIFIED " : "DELETED ") + VersionOf(event.object));
  }
  return events;
}

Value ShownEvents(const Watcher& watcher) {
  constexpr const char* kTypes[] = {"ADDED ", "MODIFIED ", "DELETED ", "BOOKMARK ", "ERROR "};
  Value events = Value::EmptyArray();
  for (const WatchRecord& event : watcher.events())
    events = events.Append(kTypes[static_cast<size_t>(event.type)] + VersionOf(event.object));
  return events;
}

Value Overlaid(Value base, const Value& fields) {
  for (const api::Member& field : fields.members()) {
    const std::string_view key = field.key.text();
    if (!field.value.is_null())
      base = base.With(key, field.value.is_object() ? Overlaid(base[key], field.value) : field.value);
  }
  return base;
}

void CheckFieldSelection(Trial& t, const things::OwnKind& kind, const Value& input) {
  const std::string plural = input["kind"].str();
  const client::Resource resource = plural == "things" ? kind.resource : client::Resource{"", "v1", plural};
  const std::string own = "trial=" + t.prefix();
  const std::string start = VersionOf(t.Must(t.List(resource, {own}), "list " + plural));
  const std::unique_ptr<Watcher> all = t.Watch(resource, {own, "", start});
  std::vector<std::pair<Value, std::unique_ptr<Watcher>>> watchers;
  for (const Value& selector : input["selectors"].items()) {
    if (watchers.size() < 3 && !NamesPodIPs(selector))
      watchers.emplace_back(selector, t.Watch(resource, {own, FieldSelectorOf(selector), start}));
  }
  std::map<std::string, Value> objects;
  for (const Value& fields : input["objects"].items()) {
    const std::string name = t.Name(std::to_string(objects.size()));
    const Value base = plural == "things" ? kind.Object(name, "{}") : plural == "pods" ? Pod(name) : Named(name);
    objects[name] = t.MustCreate(resource, WithLabels(Overlaid(base, fields), Obj({{"trial", t.prefix()}})));
  }
  for (size_t i = 0; i < input["changes"].size() && plural != "secrets"; ++i) {
    const std::string name = t.Name(std::to_string(i % objects.size()));
    objects[name] = t.Must(
        t.Patch(resource, name, client::PatchType::kMerge, input["changes"][i], plural == "pods" ? "status" : ""),
        "change " + name);
  }
  Postponed postponed;
  for (const Value& selector : input["selectors"].items()) {
    const Context::ApiResult list = t.List(resource, {own, FieldSelectorOf(selector)});
    Value expected = Value::EmptyObject();
    Value listed = list.ok() ? expected : list.error().ToString();
    for (const auto& [name, object] : objects)
      expected = MeetsFields(object, selector) ? expected.With(name, true) : expected;
    for (const Value items = list.ok() ? (*list)["items"] : Value(); const Value& item : items.items())
      listed = listed.With(NameOf(item), true);
    postponed.Check([&] {
      t.Equal(kFieldSelection, "the list of " + plural + " with the selector " + FieldSelectorOf(selector), listed,
              expected, NamesPodIPs(selector) ? "pod-ips-select-nothing" : "");
    });
    t.Saw(expected.empty() ? "left out" : "selected");
  }
  const Context::ApiResult refused = t.List(resource, {own, input["unsupported"].str()});
  t.Equal(kUnsupportedField, "the status code for " + input["unsupported"].str(),
          refused.ok() ? 200 : refused.error().code(), 400);
  for (const auto& [name, object] : objects) t.MustDelete(resource, name);
  const auto await = [&](const Watcher& watcher, FunctionRef<bool()> has_all) {
    t.Eventually("a watch shows all changes", [&] { return has_all() || watcher.ended(); });
    if (!has_all()) t.Discard("a watch has ended: " + watcher.end_status().ToString());
  };
  await(*all, [&] {
    return std::ranges::count(all->events(), client::EventType::kDeleted, &WatchRecord::type) == std::ssize(objects);
  });
  for (const auto& each : watchers) {
    const Value expected = SelectedEvents(*all, each.first);
    await(*each.second, [&] { return each.second->events().size() >= expected.size(); });
    t.Equal(kFieldWatch, "the watch of " + plural + " with the selector " + FieldSelectorOf(each.first),
            ShownEvents(*each.second), expected);
  }
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/field-selectors") {
  const Value paths = Yaml("[{jsonPath: .spec.text}, {jsonPath: .spec.number}, {jsonPath: .spec.inner.flag}]");
  const things::OwnKind kind =
      things::Define(t, Arr({things::VersionWith(kSelectableSchema).With("selectableFields", paths)}));
  CheckModel(t, {.generate = DrawFieldSelection,
                 .check = [&](Trial& trial, const Value& input) { CheckFieldSelection(trial, kind, input); },
                 .outcomes = {"selected", "left out"},
                 .trials = 60});
}

}  // namespace kp::conformance
