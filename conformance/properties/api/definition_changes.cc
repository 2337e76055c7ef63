// Changes of one setting at a time to a CRD that is in use. Each trial has its own CRD, so there are only a few.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/properties/api/batch.h"
#include "conformance/properties/api/schemas.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kSettingShows{
    "Each setting of a CRD has its documented effect, also after it has been changed.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/",
    "66eb9df2e6 79a53499c1 48a0e800a0 5a4eab0387 34d0184fd0 17f77ab268 40de0ec320 5a8a799925 032f45e6ea b6e704a104 "
    "20974dbdeb da63984773 7c100e7271 f89ec6e62c"};
constexpr Rule kVersionList{
    "Discovery lists the served versions by their priority, and storedVersions has each that was ever the storage "
    "version.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/#version-priority",
    "1d4c149878 d33cf6de5f 476a5fb9f7 7e8331d60a ef8943b526 ee458dd8da 634805bd62 e311d6eff2 0176c3904d 6dc49bdaa0 "
    "43f9395471 a6c47a7ea0 1617e519c3 69c1332065 cdc0d51110"};
constexpr Rule kFreshStart{
    "Deleting a CRD removes its endpoint and its objects, so that it is empty when it is created again.",
    "tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#delete-a-customresourcedefinition",
    "8f9dded3a6 33b3e2edf4"};

// A setting has options, which patch the `names`, the `version` v1 or the `fields` of its spec. It `shows` in the
// answer to a request below the version's path: as the members `at`, as its warning, or as the code of an error. `post`
// is the spec of a dry run. The object a is written only once. Each option of the field r sets the schema of v1 apart
// from the others, which avoids the contradiction selectable-fields-need-different-schemas.
constexpr char kDefinitionSettings[] = R"(
  - path: /namespaces/$NS/things/a
    at: [[spec, d], [spec, g]]
    options:
      - {shows: [null, 1]}
      - {fields: {d: {default: 1}}, shows: [1, 1]}
      - {fields: {d: {default: 2}, g: null}, shows: [2, null]}
  - path: /namespaces/$NS/things
    at: [[kind]]
    options: [{shows: [ThingList]}, {names: {listKind: Many}, shows: [Many]}]
  - post: {e: 2}
    at: [[spec, e]]
    options:
      - {shows: [null]}
      - {fields: {e: {type: integer}}, shows: [2]}
      - {fields: {e: {type: integer, maximum: 1}}, shows: 422}
  - post: {r: 2}
    at: [[spec, r]]
    options:
      - {fields: {r: {title: a}}, shows: [2]}
      - {fields: {r: {x-kubernetes-validations: [{rule: self < 2}]}}, shows: 422}
      - {fields: {r: {x-kubernetes-validations: [{rule: self < 3}]}}, shows: [2]}
  - path: /namespaces/$NS/things/a/status
    at: [[kind]]
    options: [{shows: 404}, {version: {subresources: {status: {}}}, shows: [Thing]}]
  - path: /namespaces/$NS/things/a/scale
    at: [[spec, replicas]]
    options:
      - {shows: 404}
      - {version: {subresources: {scale: {specReplicasPath: .spec.i, statusReplicasPath: .status.i}}}, shows: [1]}
      - {version: {subresources: {scale: {specReplicasPath: .spec.j, statusReplicasPath: .status.i}}}, shows: [2]}
  - path: /namespaces/$NS/things?fieldSelector=spec.i%3D1
    at: [[items, 0, metadata, name]]
    options:
      - {shows: 400}
      - {version: {selectableFields: [{jsonPath: .spec.s}, {jsonPath: .spec.i}]}, shows: [a]}
      - {version: {selectableFields: [{jsonPath: .spec.j}]}, shows: 400}
  - path: /namespaces/$NS/things/a
    warning: true
    options:
      - {shows: ''}
      - {version: {deprecated: true}, shows: names the preferred version}
      - {version: {deprecated: true, deprecationWarning: own-words}, shows: own-words}
  - path: ''
    at: [[resources, things, shortNames], [resources, things, categories], [resources, things, singularName]]
    options:
      - {shows: [[th], null, thing]}
      - {names: {shortNames: [th, ti], singular: one}, shows: [[th, ti], null, one]}
      - {names: {categories: [own]}, shows: [[th], [own], thing]}
  - path: /namespaces/$NS/things
    table: true
    at: [[columnDefinitions, 1, name], [columnDefinitions, 2, priority], [rows, 0, cells, 0], [rows, 0, cells, 2],
         [rows, 0, cells, 3], [rows, 0, cells, 4]]
    options:
      - {shows: [Age, null, a, null, null, null]}
      - version:
          additionalPrinterColumns:
            [{name: A, type: string, jsonPath: .spec.s}, {name: B, type: integer, jsonPath: .spec.j, priority: 1},
             {name: C, type: number, jsonPath: .spec.f}, {name: D, type: boolean, jsonPath: .spec.b}]
        shows: [A, 1, a, 2, 1.5, true]
      - version:
          additionalPrinterColumns:
            [{name: B, type: string, jsonPath: .spec.z}, {name: A, type: string, jsonPath: '.spec.l[1]'},
             {name: C, type: integer, jsonPath: .spec.s}, {name: D, type: boolean, jsonPath: .spec.i}]
        shows: [B, 0, a, d, null, null]
)";
constexpr char kChangedFields[] = R"(
  {i: {type: integer}, j: {type: integer}, s: {type: string}, b: {type: boolean}, f: {type: number},
   l: {type: array, items: {type: string}}, d: {type: integer}, g: {type: integer}, r: {type: integer}}
)";
constexpr char kStoredSpec[] = "{i: 1, j: 2, s: b, b: true, f: 1.5, l: [c, d], g: 1}";
constexpr char kVersionsByPriority[] =
    "[v10, v2, v1, v11beta2, v10beta3, v3beta10, v3beta2, v12alpha1, v11alpha2, foo1, foo10, foo2, v1gamma1]";

Value DrawChanges(Draw& draw) {
  const Value settings = Yaml(kDefinitionSettings);
  Value first;
  std::vector<Value> changes;
  for (size_t i = 0; i < settings.size(); ++i) {
    const int64_t count = static_cast<int64_t>(settings[i]["options"].size());
    const std::string name = std::to_string(i);
    first = first.Append(draw.Between("first-" + name, 0, count - 1));
    const int64_t option = (first[i].AsInt() + draw.Between("step-" + name, 1, count - 1)) % count;
    changes.insert(changes.begin() + draw.Between("turn-" + name, 0, std::ssize(changes)), Arr({i, option}));
  }
  std::vector<Value> versions;
  for (const Value names = Yaml(kVersionsByPriority); const Value& name : names.items()) {
    const Value version =
        Obj({{"name", name}, {"served", name == Value("v1") || draw.Between("served-" + name.str(), 0, 3) < 3}});
    versions.insert(versions.begin() + draw.Between("place-" + name.str(), 0, std::ssize(versions)), version);
  }
  return Obj({{"first", first},
              {"changes", Value::Array(changes)},
              {"versions", Value::Array(versions)},
              {"toggled", draw.Pick("toggled", {"v10", "v2", "foo1"})}});
}

// `chosen` has the number of an option for each setting.
Value DefinitionWith(const std::string& group, const Value& chosen, const Value& others) {
  Value parts =
      Obj({{"fields", Yaml(kChangedFields)}, {"version", Yaml("{served: true}")}, {"names", Yaml("{kind: Thing}")}});
  for (size_t i = 0; i < chosen.size(); ++i)
    parts = schemas::Merged(parts, Yaml(kDefinitionSettings)[i]["options"][static_cast<size_t>(chosen[i].AsInt())]);
  const Value own = schemas::Merged(schemas::VersionFor("v1", parts["fields"]), parts["version"]);
  const Value plain = schemas::VersionFor("", Yaml(kChangedFields)).With("storage", false);
  Value versions;
  for (const Value& each : others.items())
    versions = versions.Append(schemas::Merged(each["name"] == Value("v1") ? own : plain, each));
  return schemas::Merged(things::Definition(group, versions), Obj({{"spec", Obj({{"names", parts["names"]}})}}));
}

Value Shown(Trial& t, const things::OwnKind& kind, const std::string& preferred, const Value& setting) {
  const std::string root = "/apis/" + kind.resource.GroupVersion();
  const Exchange answer = setting.Has("post")
                              ? Send(t, "POST", PathTo(t, kind.resource) + "?dryRun=All",
                                     {.content_type = "application/json",
                                      .body = api::ToJson(kind.Object("b", "{}").With("spec", setting["post"]))})
                              : Send(t, "GET", root + t.Filled(setting["path"]).str(),
                                     {.accept = setting.Has("table") ? "application/json;as=Table;v=v1;g=meta.k8s.io"
                                                                     : "application/json"});
  if (answer.status >= 300) return answer.status;
  if (const std::string warning(answer.headers.Get("warning")); setting.Has("warning")) {
    if (warning.find("own-words") != std::string::npos) return "own-words";
    return warning.find("/" + preferred) != std::string::npos ? "names the preferred version" : warning;
  }
  Value shown;
  for (const Value& path : setting["at"].items()) {
    Value part = answer.body;
    for (const Value& step : path.items()) {
      const api::View<Value> items = part.items();
      const auto named = std::ranges::find_if(items, [&](const Value& item) { return item["name"] == step; });
      part = named != items.end() ? *named
             : step.is_int()      ? part[static_cast<size_t>(step.AsInt())]
                                  : part[step.AsString()];
    }
    shown = shown.Append(part);
  }
  return shown;
}

// Returns the preferred one.
std::string CheckServedVersions(Trial& t, const std::string& group, const Value& versions) {
  Value expected;
  for (const Value names = Yaml(kVersionsByPriority); const Value& name : names.items()) {
    if (std::ranges::any_of(versions.items(),
                            [&](const Value& each) { return each["name"] == name && each["served"].AsBool(); }))
      expected = expected.Append(name);
  }
  const auto listed = [&] {
    const Value body = Send(t, "GET", "/apis/" + group).body;
    Value names;
    for (const Value& each : body["versions"].items()) names = names.Append(each["version"]);
    return Arr({body["preferredVersion"]["version"], names});
  };
  t.Becomes(kVersionList, "the preferred version and all versions", listed, Arr({expected[0], expected}));
  return expected[0].str();
}

// The version `toggled` becomes the storage version, and is served exactly if it was not.
void CheckStorageChange(Trial& t, const things::OwnKind& kind, const Value& spec, const std::string& toggled) {
  Value versions;
  Value without_v1;
  bool is_served = false;
  for (const Value& old : spec["versions"].items()) {
    const bool is_toggled = old["name"] == Value(toggled);
    const Value version = old.With("storage", is_toggled).With("served", old["served"].AsBool() != is_toggled);
    if (is_toggled) is_served = version["served"].AsBool();
    versions = versions.Append(version);
    if (old["name"] != Value("v1")) without_v1 = without_v1.Append(version);
  }
  const Value changed = t.Must(things::Redefine(t, kind, versions), "change the storage version");
  t.OneOf(kVersionList, "the stored versions", changed["status"]["storedVersions"],
          {Arr({"v1", toggled}), Arr({toggled, "v1"})});
  t.Equal(kVersionList, "the removal of a stored version",
          VerdictOn(schemas::TryStanza(t, client::kCustomResourceDefinitions, kind.definition, "spec",
                                       spec.With("versions", without_v1))),
          "invalid");
  CheckServedVersions(t, kind.resource.group, versions);
  const std::string path = PathTo(t, {kind.resource.group, toggled, "things"}, "a");
  const auto read = [&] {
    const Exchange answer = Send(t, "GET", path);
    return answer.status == 200 ? answer.body["apiVersion"] : answer.status;
  };
  t.Becomes(kVersionList, "the version of " + path, read, is_served ? Value(kind.resource.group + "/" + toggled) : 404);
}

void CheckChanges(Trial& t, const Value& input) {
  const std::string group = t.Name("g.example.com");
  const things::OwnKind kind{{group, "v1", "things", true}, "things." + group};
  const Value settings = Yaml(kDefinitionSettings);
  Value chosen = input["first"].WithItem(0, 0);  // so that the object is stored without a default
  const Value& versions = input["versions"];
  std::string preferred;
  const auto count = [&] {
    const Exchange list = Send(t, "GET", PathTo(t, kind.resource));
    return list.status == 200 ? Value(list.body["items"].size()) : Value("code " + std::to_string(list.status));
  };
  const auto redefine = [&] {
    const Value patch =
        Obj({{"op", "replace"}, {"path", "/spec"}, {"value", DefinitionWith(group, chosen, versions)["spec"]}});
    return t.MustPatch(client::kCustomResourceDefinitions, kind.definition, client::PatchType::kJson, Arr({patch}));
  };
  const auto check = [&](size_t i) {
    const Value& option = settings[i]["options"][static_cast<size_t>(chosen[i].AsInt())];
    t.Becomes(
        kSettingShows,
        "the effect of " + api::ToJson(option.Without("shows")) + " on " + api::ToJson(settings[i].Without("options")),
        [&] { return Shown(t, kind, preferred, settings[i]); }, option["shows"]);
  };
  t.MustCreate(client::kCustomResourceDefinitions, DefinitionWith(group, chosen, versions));
  t.Becomes(kFreshStart, "the number of objects", count, 0);
  t.MustCreate(kind.resource, kind.Object("a", kStoredSpec));
  preferred = CheckServedVersions(t, group, versions);
  for (size_t i = 0; i < settings.size(); ++i) check(i);
  for (const Value& change : input["changes"].items()) {
    if (chosen[static_cast<size_t>(change[0].AsInt())] == change[1]) continue;
    chosen = chosen.WithItem(static_cast<size_t>(change[0].AsInt()), change[1]);
    redefine();
    check(static_cast<size_t>(change[0].AsInt()));
  }
  CheckStorageChange(t, kind, DefinitionWith(group, chosen, versions)["spec"], input["toggled"].str());
  t.MustDelete(client::kCustomResourceDefinitions, kind.definition);
  t.EventuallyGone(client::kCustomResourceDefinitions, kind.definition);
  t.Becomes(kFreshStart, "the number of objects", count, "code 404");
  chosen = input["first"];
  t.MustCreate(client::kCustomResourceDefinitions, DefinitionWith(group, chosen, versions));
  t.Becomes(kFreshStart, "the number of objects of the new definition", count, 0);
  t.Saw("created again");
}

}  // namespace

BEHAVIOUR("properties/api/definition-changes") {
  CheckModel(
      t, {.generate = DrawChanges, .check = CheckChanges, .outcomes = {"created again"}, .trials = 4, .at_once = 2});
}

}  // namespace kp::conformance
