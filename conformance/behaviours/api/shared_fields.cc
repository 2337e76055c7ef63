// Objects with several writers: server-side apply for each type of field, and the subresources of custom resources.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::PatchType;
using things::OwnKind;
using things::Parsed;

namespace {

constexpr char kFieldTypes[] = R"(
  type: object
  properties:
    id: {type: string, default: none}
    size: {type: integer}
    map: {type: object, additionalProperties: {type: integer}}
    atomicMap: {type: object, additionalProperties: {type: integer}, x-kubernetes-map-type: atomic}
    atomicStruct: {type: object, properties: {a: {type: integer}, b: {type: integer}}, x-kubernetes-map-type: atomic}
    list: {type: array, items: {type: integer}}
    set: {type: array, items: {type: integer}, x-kubernetes-list-type: set}
    keyed:
      type: array
      x-kubernetes-list-type: map
      x-kubernetes-list-map-keys: [k, l]
      items:
        type: object
        required: [k]
        properties: {k: {type: integer}, l: {type: integer, default: 0}, a: {type: integer}, b: {type: integer}}
)";

OwnKind DefineFieldTypes(Context& t) {
  const Value version =
      things::VersionWith(kFieldTypes)
          .With({"schema", "openAPIV3Schema", "properties", "status"},
                Parsed("{type: object, properties: {size: {type: integer}}}"))
          .With("subresources",
                Parsed("{status: {}, scale: {specReplicasPath: .spec.size, statusReplicasPath: .status.size}}"));
  return things::Define(t, Arr({version}));
}

struct ApplyStep {
  const char* manager;
  const char* applied;
  const char* result;  // null for a conflict
  bool force = false;
};

// Applies values of one field of the spec to a new object. An empty text stands for an absent field.
void CheckApplySteps(Context& t, const OwnKind& kind, const std::string& field,
                     std::initializer_list<ApplyStep> steps) {
  const Value empty = kind.Object("thing-" + t.random().NameSuffix(5), "{size: 1}");
  for (const ApplyStep& step : steps) {
    t.Step(std::string(step.manager) + " applies " + field + ": " + step.applied);
    const Value object = *step.applied == 0 ? empty : empty.With({"spec", field}, Parsed(step.applied));
    const auto result = t.Patch(kind.resource, NameOf(object), PatchType::kApply, object, "",
                                {.field_manager = step.manager, .force = step.force});
    if (step.result == nullptr) {
      t.ExpectConflict(result, ".spec." + field);
    } else {
      t.ExpectEq(t.Must(result, "apply")["spec"][field], *step.result == 0 ? Value() : Parsed(step.result), field);
    }
  }
}

Context::ApiResult ApplyData(Context& t, const std::string& manager, std::string_view data) {
  return t.Patch(kConfigMaps, "a", PatchType::kApply, ConfigMap("a", Parsed(data)), "", {.field_manager = manager});
}

}  // namespace

BEHAVIOUR("api/apply/atomic-fields-are-shared-and-taken-whole") {
  const OwnKind kind = DefineFieldTypes(t);
  t.Cite("18bb51840c 74c695bc19 7a5ec4bd8b 879fbe6e2a");
  for (const auto& [field, one, two, unset] : {std::tuple("id", "one", "two", "none"),
                                               {"list", "[1]", "[2]", ""},
                                               {"atomicMap", "{a: 1}", "{b: 2}", ""},
                                               {"atomicStruct", "{a: 1}", "{b: 2}", ""}}) {
    CheckApplySteps(t, kind, field,
                    {{"ann", one, one},
                     {"bob", one, one},
                     {"ann", two, nullptr},
                     {"ann", "", one},
                     {"ann", one, one},
                     {.manager = "eve", .applied = two, .result = two, .force = true},
                     {"eve", "", unset}});
  }
}

BEHAVIOUR("api/apply/items-have-their-own-managers") {
  const OwnKind kind = DefineFieldTypes(t);
  t.Cite("879fbe6e2a");
  CheckApplySteps(t, kind, "map",
                  {{"ann", "{a: 1, b: 2}", "{a: 1, b: 2}"},
                   {"bob", "{b: 2, c: 3}", "{a: 1, b: 2, c: 3}"},
                   {"ann", "", "{b: 2, c: 3}"}});
  t.EndCitation();
  CheckApplySteps(t, kind, "set",
                  {{"ann", "[1, 2]", "[1, 2]"},
                   {"bob", "[2, 3]", "[1, 2, 3]"},
                   {"ann", "", "[2, 3]"},
                   {"bob", "[3, 4, 2]", "[3, 4, 2]"}});
  t.Cite("0b34558b6a a3b59175a6");
  CheckApplySteps(t, kind, "keyed",
                  {{"ann", "[{k: 1, a: 1}]", "[{k: 1, l: 0, a: 1}]"},
                   {"bob", "[{k: 1, l: 0, a: 2}]", nullptr},
                   {"bob", "[{k: 1, b: 2}, {k: 1, l: 1}]", "[{k: 1, l: 0, a: 1, b: 2}, {k: 1, l: 1}]"},
                   {"ann", "", "[{k: 1, l: 0, b: 2}, {k: 1, l: 1}]"},
                   {"bob", "[{k: 1, l: 1}]", "[{k: 1, l: 1}]"}});
}

BEHAVIOUR("api/apply/reports-all-conflicts-and-forgets-removed-fields") {
  t.Must(ApplyData(t, "ann", "{a: old, b: old}"), "apply");
  const auto patch = [&](std::string_view data) {
    t.Must(t.Patch(kConfigMaps, "a", PatchType::kMerge, Obj({{"data", Parsed(data)}}), "", {.field_manager = "bob"}),
           "patch");
  };
  patch("{c: old}");
  patch("{d: old}");
  const api::ApiStatus conflict =
      t.MustFail(ApplyData(t, "bob", "{a: new, b: new, c: new, d: new, e: new}"), 409, "Conflict", "4 conflicts");
  t.Cite("b66ecdbc6f");
  for (const char* field : {".data.a", ".data.b", ".data.c", ".data.d"}) ExpectCause(t, conflict, field);
  t.EndCitation();
  patch("{a: null, c: null}");
  t.ExpectEq(t.Must(ApplyData(t, "eve", "{a: new, c: new}"), "apply the removed keys")["data"],
             Parsed("{a: new, b: old, c: new, d: old}"), "data");
}

BEHAVIOUR("api/apply/takes-over-from-client-side-apply") {
  constexpr std::string_view kLastApplied = "kubectl.kubernetes.io/last-applied-configuration";
  const std::string last = api::ToJson(ConfigMap("a", Parsed("{a: old, b: old}")));
  t.MustCreate(
      kConfigMaps,
      ConfigMap("a", Parsed("{a: old, b: edited, c: added}")).With({"metadata", "annotations", kLastApplied}, last));
  t.ExpectConflict(ApplyData(t, "ann", "{a: new}"), ".data.a");
  t.ExpectConflict(ApplyData(t, "kubectl", "{b: new}"), ".data.b");
  t.ExpectConflict(ApplyData(t, "kubectl", "{c: new}"), ".data.c");
  const Value applied = t.Must(ApplyData(t, "kubectl", "{a: new}"), "apply as kubectl");
  t.ExpectEq(Parsed(applied["metadata"]["annotations"][kLastApplied].AsString())["data"], Parsed("{a: new}"),
             "the annotation");
}

BEHAVIOUR("api/custom/subresources-write-and-own-only-their-fields") {
  t.Cite("b2b9978d1f");
  const OwnKind kind = DefineFieldTypes(t);
  t.EndCitation();
  const auto apply = [&](const char* manager, const char* subresource, int size) {
    const Value object = kind.Object("a", "{}");
    return t.Patch(kind.resource, "a", PatchType::kApply,
                   object.With({"spec", "size"}, size).With({"status", "size"}, size), subresource,
                   {.field_manager = manager});
  };
  const auto expect = [&](const Context::ApiResult& result, std::string_view values) {
    const Value object = t.Must(result, "write");
    t.ExpectEq(Arr({object["spec"]["size"], object["status"]["size"], object["metadata"]["generation"]}),
               Parsed(values), "spec.size, status.size and the generation");
  };
  t.Cite("de9561c462");
  expect(apply("user", "", 1), "[1, null, 1]");
  expect(apply("operator", "status", 2), "[1, 2, 1]");
  expect(apply("user", "", 3), "[3, 2, 2]");
  t.EndCitation();
  t.ExpectConflict(apply("user", "status", 4), ".status.size");
  t.ExpectInvalid(apply("user", "", -1), ".spec.size", "non-negative");
  t.ExpectInvalid(apply("operator", "status", -1), ".status.size", "non-negative");
  t.Must(t.Patch(kind.resource, "a", PatchType::kMerge, Parsed("{spec: {replicas: 5}}"), "scale"), "scale");
  expect(t.Get(kind.resource, "a"), "[5, 2, 3]");
  t.ExpectConflict(apply("user", "", 3), ".spec.size");
}

BEHAVIOUR("api/custom/nested-values-are-validated-on-create-and-update") {
  struct Keyword {
    const char* schema;
    const char* valid;
    const char* invalid;
  };
  constexpr Keyword kKeywords[] = {
      {"{type: integer, maximum: 3}", "3", "4"},
      {"{type: integer, maximum: 3, exclusiveMaximum: true}", "2", "3"},
      {"{type: integer, minimum: 3, exclusiveMinimum: true}", "4", "3"},
      {"{type: integer, multipleOf: 3}", "6", "7"},
      {"{type: integer, oneOf: [{minimum: 1}, {minimum: 5}]}", "1", "5"},
      {"{type: integer, anyOf: [{maximum: 1}, {minimum: 5}]}", "5", "3"},
      {"{type: integer, allOf: [{minimum: 1}, {minimum: 5}]}", "5", "3"},
      {"{type: integer, not: {minimum: 5}}", "4", "5"},
      {"{type: string, minLength: 2, maxLength: 2}", "äö", "ä"},
      {"{type: string, format: date}", "'2024-02-29'", "'2023-02-29'"},
      {"{x-kubernetes-int-or-string: true}", "a", "true"},
      {"{type: array, items: {type: integer}, minItems: 2}", "[1, 1]", "[1]"},
      {"{type: array, items: {type: integer}, maxItems: 1}", "[1]", "[1, 2]"},
      {"{type: array, items: {type: integer}, x-kubernetes-list-type: set}", "[1, 2]", "[1, 2, 1]"},
      {"{type: object, additionalProperties: {type: integer}, minProperties: 1}", "{a: 1}", "{}"},
      {"{type: object, additionalProperties: {type: integer}, maxProperties: 1}", "{a: 1}", "{a: 1, b: 2}"},
      {"{type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}",
       "{apiVersion: v1, kind: A}", "{apiVersion: v1}"},
  };
  Value properties = Obj({});
  Value valid = Obj({});
  for (size_t i = 0; i < std::size(kKeywords); ++i) {
    const std::string field = "f" + std::to_string(i);
    properties = properties.With(field, Obj({{"type", "array"}, {"items", Parsed(kKeywords[i].schema)}}));
    valid = valid.With(field, Arr({Parsed(kKeywords[i].valid)}));
  }
  const OwnKind kind =
      things::Define(t, Arr({things::VersionWith(api::ToJson(Obj({{"type", "object"}, {"properties", properties}})))}));
  t.ExpectEq(t.MustCreate(kind.resource, kind.Object("a", "{}").With("spec", valid))["spec"], valid,
             "the valid values");
  for (size_t i = 0; i < std::size(kKeywords); ++i) {
    t.Step(kKeywords[i].schema);
    const std::string field = "f" + std::to_string(i);
    const Value spec = Obj({{field, valid[field].Append(Parsed(kKeywords[i].invalid))}});
    // The cause of a keyword such as oneOf has no field. Only its message names the place.
    const std::string place = "spec." + field + "[1]";
    t.ExpectInvalid(t.Create(kind.resource, kind.Object("b", "{}").With("spec", spec)), place + "|<nil>", place);
    t.ExpectInvalid(t.Patch(kind.resource, "a", PatchType::kMerge, Obj({{"spec", spec}})), place + "|<nil>", place);
  }
}

}  // namespace kp::conformance
