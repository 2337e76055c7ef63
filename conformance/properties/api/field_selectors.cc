// Field selectors in lists, watches and deletions. A watch without a field selector shows what the others must select.
#include <algorithm>
#include <map>

#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/auth/certificates.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kFieldSelection{
    "A list contains exactly the objects whose fields meet all requirements. An absent field is the empty string.",
    "concepts/overview/working-with-objects/field-selectors/",
    "292659a155 f89ec6e62c 43c07795a2 d21c964eaa c7d425a78e 1350335026 0ae2d37d38 e27cef8089 bf1c05cf2e dd140de0ea "
    "89109b5076 59c05149a8 b59c5a9117 a19dee988c 89287554b7"};
constexpr Rule kFieldWatch{"A watch shows the changes of the selected objects, including their entering and leaving.",
                           "reference/using-api/api-concepts/#efficient-detection-of-changes"};
constexpr Rule kUnsupportedField{"A selector with an unsupported field or a set-based operator is an error.",
                                 "concepts/overview/working-with-objects/field-selectors/#supported-fields",
                                 "918ba942cb"};

// The values of the selectable fields. Those below `later` are also changed. A controller may change the objects of an
// `unsteady` kind at any time. The Things of the version v2 have other selectable fields than those of v1.
constexpr char kSelectableKinds[] = R"(
  things:
    later: {spec.text: [null, a, ab, A, ''], spec.number: [null, 0, 1, -1, 10000000],
            spec.inner.flag: [null, true, false]}
  things-v2: {later: {spec.other: [null, a, b]}}
  pods:
    through: status
    first: {spec.restartPolicy: [null, Never, OnFailure], spec.schedulerName: [$T-a, $T-b],
            spec.serviceAccountName: [null, default, other], spec.hostNetwork: [null, false, true]}
    later: {status.phase: [Pending, Running, Unknown], status.podIP: [192.0.2.1, 192.0.2.10], status.podIPs: [null],
            status.nominatedNodeName: [null, $T-a, $T-b], spec.nodeName: [null, null, $T-a, $T-b]}
  events:
    first: {involvedObject.kind: [A, B], involvedObject.namespace: [$NS], involvedObject.name: [a, b],
            involvedObject.uid: [null, a, b], involvedObject.apiVersion: [null, a/v1], source: [a, b],
            involvedObject.resourceVersion: [null, '1', '10'], involvedObject.fieldPath: [null, a, b]}
    later: {reason: [null, a, b], reportingComponent: [null, a, b], type: [Normal, Warning]}
  secrets: {first: {type: [null, Opaque, kubeproof.test/a]}}
  replicasets: {group: apps, unsteady: true, through: status, later: {status.replicas: [1, 0, 10]}}
  replicationcontrollers: {unsteady: true, through: status, later: {status.replicas: [1, 0, 10]}}
  jobs: {group: batch, unsteady: true, through: status, later: {status.successful: [1, 0, 10]}}
  nodes: {global: true, unsteady: true, later: {spec.unschedulable: [true, null, false]}}
  namespaces: {global: true, unsteady: true, later: {status.phase: [Active, Terminating]}}
  certificatesigningrequests:
    {group: certificates.k8s.io, global: true, first: {spec.signerName: [kubeproof.test/a, kubeproof.test/ab]}}
)";
constexpr char kSelectableSchema[] = R"(
  type: object
  properties:
    text: {type: string}
    number: {type: integer}
    inner: {type: object, properties: {flag: {type: boolean}}}
    other: {type: string}
)";

Value SelectableVersion(const Value& paths) {
  Value fields = Value::EmptyArray();
  for (const Value& path : paths.items()) fields = fields.Append(Obj({{"jsonPath", path}}));
  return things::VersionWith(kSelectableSchema).With("selectableFields", fields);
}

std::string_view PathOfField(std::string_view field) {
  return field == "source" ? "source.component" : field == "status.successful" ? "status.succeeded" : field;
}

// The value as a selector spells it.
std::string SelectorText(std::string_view field, Value value) {
  if (field == "spec.hostNetwork" || field == "spec.unschedulable") value = value.AsBool();
  if (field == "status.replicas" || field == "status.successful") value = value.AsInt();
  return value.is_string() || value.is_null() ? value.str() : api::ToJson(value);
}

Value Nested(const Value& object, std::string_view path, const Value& value) {
  const std::string_view key = path.substr(0, path.find('.'));
  return object.With(key, key == path ? value : Nested(object[key], path.substr(key.size() + 1), value));
}

Value DrawSelectable(Draw& draw, const Value& fields, Value object) {
  for (const api::Member& field : fields.members()) {
    const std::string_view name = field.key.text();
    const Value value = draw.Pick(name, std::vector(field.value.items().begin(), field.value.items().end()));
    object = Nested(object, PathOfField(name), value);
  }
  return object;
}

Value DrawFieldSelection(Draw& draw, const std::vector<Value>& kinds) {
  const std::string kind = draw.Text("kind", kinds);
  const Value fields = Yaml(kSelectableKinds)[kind];
  Value own;
  for (const char* group : {"first", "later"}) {
    for (const api::Member& field : fields[group].members()) own = own.With(field.key.text(), field.value);
  }
  Value common = Yaml("{metadata.name: [$T-0, $T-1, $T], metadata.namespace: [$NS, $NS-2]}");
  if (fields.Has("global")) common = common.Without("metadata.namespace");
  const auto requirement = [&](Draw& inner) {
    const Value& all = inner.Flag("metadata", 5) ? common : own;
    const api::Member& field =
        all.members()[static_cast<size_t>(inner.Between("field", 0, static_cast<int64_t>(all.size()) - 1))];
    Value value =
        field.value[static_cast<size_t>(inner.Between("value", 0, static_cast<int64_t>(field.value.size()) - 1))];
    if (field.key.text() == "status.podIPs") value = "192.0.2.1";
    return Arr(
        {field.key.text(), inner.Pick("operator", {"=", "!=", "==", "!="}), SelectorText(field.key.text(), value)});
  };
  const auto later = [&](Draw& inner) { return DrawSelectable(inner, fields["later"], Value::EmptyObject()); };
  const auto object = [&](Draw& inner) { return DrawSelectable(inner, fields["first"], Value::EmptyObject()); };
  const auto selector = [&](Draw& inner) { return inner.List("and", 1, 2, requirement); };
  const Value other_field = kind == "things"      ? "spec.other=a"
                            : kind == "things-v2" ? "spec.text=a"
                            : kind == "secrets"   ? "status.phase=a"
                                                  : "spec.other!=a";
  return Obj({{"kind", kind},
              {"objects", draw.List("objects", 1,
                                    kind == "namespaces" ? 1
                                    : own.size() > 1     ? 4
                                                         : 2,
                                    object)},
              {"changes", draw.List("changes", 1, own.size() > 1 ? 5 : 3, later)},
              {"selectors", draw.List("selectors", 3, 4 + 2 * own.size(), selector)},
              {"unsupported", draw.Pick("unsupported", {other_field, other_field, "metadata.uid!=a",
                                                        "metadata.labels.a=x", "metadata.name in (a)", "metadata.name",
                                                        "metadata.name!=a,spec.missing=a"})}});
}

std::string FieldSelectorOf(const Value& requirements) {
  std::vector<std::string> terms;
  for (const Value& term : requirements.items()) terms.push_back(term[0].str() + term[1].str() + term[2].str());
  return Join(terms, ",");
}

bool MeetsFields(const Value& object, const Value& requirements) {
  return std::ranges::all_of(requirements.items(), [&](const Value& term) {
    Value value = object;
    for (const std::string_view key : Split(PathOfField(term[0].AsString()), '.')) value = value[key];
    if (term[0] == Value("status.podIPs")) value = value[0]["ip"];
    return (SelectorText(term[0].AsString(), value) == term[2].str()) == (term[1] != Value("!="));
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

class FieldSelection {
 public:
  FieldSelection(Trial& t, const things::OwnKind& things, const Value& input)
      : t_(t),
        things_(things),
        input_(input),
        kind_(input["kind"].str()),
        facts_(Yaml(kSelectableKinds)[kind_]),
        resource_{facts_["group"].str(), "v1", kind_, !facts_.Has("global")} {
    if (IsCustom()) resource_ = {things.resource.group, kind_ == "things" ? "v1" : "v2", "things"};
  }

  void Run() {
    const std::string start = VersionOf(t_.Must(t_.List(resource_, {own_}), "list " + kind_));
    all_ = t_.Watch(resource_, {own_, "", start});
    for (const Value& selector : input_["selectors"].items()) {
      if (watchers_.size() < 3 && !NamesPodIPs(selector))
        watchers_.emplace_back(selector, t_.Watch(resource_, {own_, FieldSelectorOf(selector), start}));
    }
    for (const Value& fields : input_["objects"].items()) {
      const std::string name = t_.Name(std::to_string(objects_.size()));
      objects_[name] = t_.MustCreate(resource_, Object(name, fields));
    }
    for (size_t i = 0; i < input_["changes"].size() && facts_.Has("later"); ++i)
      Change(t_.Name(std::to_string(i % objects_.size())), input_["changes"][i]);
    t_.Saw(kind_);
    CheckLists();
    // A server that refuses the field in lists also refuses it in watches.
    if (kind_ == "replicasets") postponed_.Finish();
    const Context::ApiResult refused = t_.List(resource_, {own_, input_["unsupported"].str()});
    t_.Equal(kUnsupportedField, "the status code for " + kind_ + " with " + input_["unsupported"].str(),
             refused.ok() ? 200 : refused.error().code(), 400);
    if (kind_ != "namespaces") DeleteAll();
    CheckWatches();
    postponed_.Finish();
  }

 private:
  bool IsCustom() const { return kind_.starts_with("things"); }

  Value Object(const std::string& name, Value fields) {
    const Value labels = Obj({{"trial", t_.prefix()}, {"object", name}});
    const Value workload = Obj({{"replicas", 0}, {"selector", labels}, {"template", PodTemplate(labels)}});
    Value base = Named(name);
    if (IsCustom()) base = things_.Object(name, "{}").With("apiVersion", resource_.GroupVersion());
    if (kind_ == "pods") base = Pod(name);
    if (kind_ == "pods" && IsRemote(t_)) fields = fields.Without({"spec", "hostNetwork"});
    if (kind_ == "replicasets") base = ReplicaSet(name, 0, labels);
    if (kind_ == "replicationcontrollers") base = base.With("spec", workload);
    if (kind_ == "jobs")
      base = base.With("spec", Yaml("{suspend: true, completions: 50}")
                                   .With("template", PodTemplate(labels).With({"spec", "restartPolicy"}, "Never")));
    if (kind_ == "nodes")
      base = base.With({"spec", "taints"}, Yaml("[{key: kubeproof.test/absent, effect: NoExecute}]"));
    if (kind_ == "certificatesigningrequests") base = base.With("spec", NewRequest(t_, {}).object["spec"]);
    return WithLabels(Overlaid(base, fields), labels);
  }

  void Change(const std::string& name, Value patch) {
    if (kind_ == "namespaces") {
      if (!IsTerminating(objects_[name])) objects_[name] = t_.Must(t_.Delete(resource_, name), "delete " + name);
      if (!IsTerminating(objects_[name])) t_.Discard("the response to a deletion is lost");
      return;
    }
    if (kind_ == "pods") {
      const bool was_bound = !objects_[name]["spec"]["nodeName"].empty();
      const bool binds = !was_bound && !patch["spec"]["nodeName"].is_null();
      const Value binding = Named(name).With({"target", "name"}, patch["spec"]["nodeName"]);
      if (binds && !t_.CreateAt({resource_, t_.ns(), name, "binding"}, binding).ok())
        t_.Discard("a binding has failed");
      if (was_bound || binds) patch = patch.Without({"status", "nominatedNodeName"});
      patch = patch.Without("spec");
    }
    const Context::ApiResult result =
        t_.Patch(resource_, name, client::PatchType::kMerge, patch, facts_["through"].str());
    // The counters of a Job cannot decrease.
    if (kind_ == "jobs" && !result.ok() && result.error().code() == 422) return;
    if (!result.ok() && result.error().code() == 404 && (kind_ == "pods" || kind_ == "nodes"))
      t_.Discard("a controller has deleted a node without a machine, or a pod without a node");
    objects_[name] = t_.Must(result, "change " + name);
  }

  void Await(const Watcher& watcher, FunctionRef<bool()> has_all) {
    t_.Eventually("a watch shows all changes", [&] { return has_all() || watcher.ended(); });
    if (!has_all()) t_.Discard("a watch has ended: " + watcher.end_status().ToString());
  }

  // Replaces the objects by their states at the trial's last write, and returns its resourceVersion.
  std::string TakeSnapshot() {
    std::map<std::string, Value> states;
    std::string version;
    Await(*all_, [&] {
      size_t missing = objects_.size();
      for (const WatchRecord& event : all_->events()) {
        version = VersionOf(event.object);
        states[NameOf(event.object)] = event.object;
        if (version == VersionOf(objects_[NameOf(event.object)]) && --missing == 0) break;
      }
      return missing == 0;
    });
    objects_ = states;
    return version;
  }

  static std::string KeyOf(const Value& object) { return object["metadata"]["namespace"].str() + "/" + NameOf(object); }

  Value Listed(const std::string& ns, const client::ListOptions& options) {
    const Context::ApiResult list = t_.ListAt({resource_, resource_.namespaced ? ns : "", "", ""}, options);
    if (!list.ok() && list.error().code() == 410) t_.Discard("the resourceVersion has expired");
    if (!list.ok()) return list.error().code();
    Value listed = Value::EmptyObject();
    for (const Value& item : (*list)["items"].items()) listed = listed.With(KeyOf(item), true);
    return listed;
  }

  std::string_view ContradictionOf(const Value& selector, const Value& listed) const {
    const bool names_replicas =
        kind_ == "replicasets" && FieldSelectorOf(selector).find("status.") != std::string::npos;
    if (names_replicas && listed == Value(400)) return "replica-sets-cannot-select-replicas";
    if (!NamesPodIPs(selector)) return "";
    Value without_addresses = Value::EmptyObject();
    for (const auto& [name, pod] : objects_) {
      if (MeetsFields(pod.Without({"status", "podIPs"}), selector))
        without_addresses = without_addresses.With(KeyOf(pod), true);
    }
    return listed == without_addresses ? "pod-ips-select-nothing" : "";
  }

  // A Thing has a namesake in another namespace, which every second list includes.
  void CheckLists() {
    const std::string version = facts_.Has("unsteady") ? TakeSnapshot() : "";
    const client::ObjectRef elsewhere{resource_, t_.ns() + "-2", "", ""};
    const Value namesake =
        IsCustom() ? t_.Must(t_.CreateAt(elsewhere, Object(t_.Name("0"), input_["changes"][0])), "create a namesake")
                   : Value();
    for (size_t i = 0; i < input_["selectors"].size(); ++i) {
      const Value& selector = input_["selectors"][i];
      const bool is_wide = IsCustom() && i % 2 == 1;
      Value expected = Value::EmptyObject();
      for (const auto& [name, object] : objects_)
        expected = MeetsFields(object, selector) ? expected.With(KeyOf(object), true) : expected;
      if (is_wide && MeetsFields(namesake, selector)) expected = expected.With(KeyOf(namesake), true);
      client::ListOptions options{own_, FieldSelectorOf(selector)};
      if (facts_.Has("unsteady")) options = {own_, options.field_selector, version, "Exact"};
      const Value listed = Listed(is_wide ? "" : t_.ns(), options);
      if (kind_ == "pods" && t_.cluster().env().Now() - began_ > 30s)
        t_.Discard("the pod garbage collector may have deleted a pod");
      postponed_.Check([&] {
        t_.Equal(kFieldSelection, "the list of " + kind_ + " with the selector " + options.field_selector, listed,
                 expected, ContradictionOf(selector, listed));
      });
      t_.Saw(expected.empty() ? "left out" : "selected");
    }
  }

  void DeleteAll() {
    std::map<std::string, Value> rest = objects_;
    if (IsCustom() || kind_ == "events" || kind_ == "secrets") {
      const std::string selector = FieldSelectorOf(input_["selectors"][0]);
      MustSend(
          t_, "DELETE",
          PathTo(t_, resource_) + "?labelSelector=" + PercentEncode(own_) + "&fieldSelector=" + PercentEncode(selector),
          200);
      std::erase_if(rest, [&](const auto& entry) { return MeetsFields(entry.second, input_["selectors"][0]); });
      Value expected = Value::EmptyObject();
      for (const auto& [name, object] : rest) expected = expected.With(KeyOf(object), true);
      t_.Equal(kFieldSelection, "the rest of the " + kind_ + " after a deletion with the selector " + selector,
               Listed(t_.ns(), {own_}), expected);
    }
    for (const auto& [name, object] : rest) (void)t_.Delete(resource_, name, {client::Propagation::kBackground, 0});
    Await(*all_, [&] {
      return std::ranges::count(all_->events(), client::EventType::kDeleted, &WatchRecord::type) ==
             std::ssize(objects_);
    });
  }

  void CheckWatches() {
    for (const auto& each : watchers_) {
      const Value expected = SelectedEvents(*all_, each.first);
      Await(*each.second, [&] { return each.second->events().size() >= expected.size(); });
      Value shown = ShownEvents(*each.second);
      // A namespace is still terminating, and has further events.
      if (kind_ == "namespaces")
        shown = Value::Array(std::vector(shown.items().begin(), shown.items().begin() + expected.size()));
      t_.Equal(kFieldWatch, "the watch of " + kind_ + " with the selector " + FieldSelectorOf(each.first), shown,
               expected);
    }
  }

  Trial& t_;
  const things::OwnKind& things_;
  const Value input_;
  const std::string kind_;
  const Value facts_;
  client::Resource resource_;
  const std::string own_ = "trial=" + t_.prefix();
  const Time began_ = t_.cluster().env().Now();
  std::map<std::string, Value> objects_;
  std::unique_ptr<Watcher> all_;
  std::vector<std::pair<Value, std::unique_ptr<Watcher>>> watchers_;
  Postponed postponed_;
};

}  // namespace

BEHAVIOUR("properties/api/field-selectors") {
  const Value first = SelectableVersion(Yaml("[.spec.text, .spec.number, .spec.inner.flag]"));
  const Value second = SelectableVersion(Yaml("[.spec.other]"));
  // Versions with different selectable fields are refused unless their schemas differ too.
  const Value other = second.With({"schema", "openAPIV3Schema", "description"}, "v2");
  const things::OwnKind kind = things::Define(t, Arr({first, other.With("name", "v2").With("storage", false)}));
  t.MustCreate(client::kNamespaces, Named(t.ns() + "-2"));
  t.MustCreate(client::kServiceAccounts, Named("other"));
  std::vector<Value> kinds = {"things", "pods", "pods", "pods", "events", "events"};
  std::vector<std::string> outcomes = {"selected", "left out"};
  for (const Value all = Yaml(kSelectableKinds); const api::Member& each : all.members()) {
    if (each.key.text() == "nodes" && IsRemote(t) && !t.cluster().Has("disruption")) continue;
    kinds.emplace_back(each.key.text());
    outcomes.emplace_back(each.key.text());
  }
  const auto check = [&](Trial& trial, const Value& input) { FieldSelection(trial, kind, input).Run(); };
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawFieldSelection(draw, kinds); },
                 .check = check,
                 .outcomes = outcomes,
                 .trials = 44});
  t.Must(things::Redefine(t, kind, Arr({second})), "change the selectable fields");
  t.Eventually("only the new field is selectable", [&] {
    return t.List(kind.resource, {"", "spec.other=a"}).ok() && !t.List(kind.resource, {"", "spec.text=a"}).ok();
  });
}

}  // namespace kp::conformance
