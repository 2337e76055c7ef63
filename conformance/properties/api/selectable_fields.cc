// The fields that a field selector may name: two for each built-in resource, and those that a CRD declares.
#include <algorithm>

#include "conformance/behaviours/api/custom.h"
#include "conformance/properties/api/postponed.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kCommonFields{
    "All resources support metadata.name and metadata.namespace, and none supports an unknown field.",
    "concepts/overview/working-with-objects/field-selectors/#supported-fields"};
constexpr Rule kSelectable{
    "A CRD version has up to 8 selectable fields. Each is a string, boolean or integer outside of arrays and metadata.",
    "reference/kubernetes-api/extend-resources/custom-resource-definition-v1/#CustomResourceDefinitionSpec",
    "f29861c862 110f28e365 acc6926b35 6683bbb7fe 5f97c018a5 414838e854"};

constexpr char kDeclaredSchema[] = R"(
  type: object
  properties:
    choice: {type: string, enum: [a, b]}
    day: {type: string, format: date}
    inner: {type: object, properties: {a: {type: boolean}, b: {type: integer}}}
    a: {type: string}
    b: {type: boolean}
    c: {type: integer}
    d: {type: string}
    e: {type: string}
    real: {type: number}
    list: {type: array, items: {type: string}}
)";
constexpr char kDeclarable[] =
    "[.spec.choice, .spec.day, .spec.inner.a, .spec.inner.b, .spec.a, .spec.b, .spec.c, .spec.d, .spec.e]";

std::vector<client::Resource> StableResources() {
  using namespace client;  // NOLINT: the list would double in length
  return {kConfigMaps,
          kSecrets,
          kPods,
          kEvents,
          kServices,
          kServiceAccounts,
          kReplicationControllers,
          kReplicaSets,
          kDeployments,
          kStatefulSets,
          kJobs,
          kCronJobs,
          kPersistentVolumeClaims,
          kPodDisruptionBudgets,
          kIngresses,
          kLeases,
          kRoles,
          kNodes,
          kNamespaces,
          kCertificateSigningRequests,
          kPersistentVolumes,
          kClusterRoles,
          kStorageClasses,
          kPriorityClasses,
          kCustomResourceDefinitions,
          kRuntimeClasses};
}

Value DrawDeclaration(Draw& draw) {
  const Value flaw = draw.Pick("flaw", {nullptr, nullptr, nullptr, nullptr, ".spec.real", ".spec.list", ".spec.list[0]",
                                        ".spec.inner", ".spec.missing", ".metadata.name", ""});
  const int64_t count = (flaw.is_null() ? draw.Pick("count", {8, 9}) : draw.Pick("before", {0, 2})).AsInt();
  const Value all = Yaml(kDeclarable);
  const Value paths = Value::Array(std::vector(all.items().begin(), all.items().begin() + count));
  return Obj({{"paths", flaw.is_null() ? paths : paths.Append(flaw)}, {"valid", count == 8}});
}

Value DrawSelectableFields(Draw& draw) {
  const auto query = [](Draw& inner) {
    return Obj({{"resource", inner.Between("resource", 0, std::ssize(StableResources()) - 1)},
                {"term", inner.Pick("term", {"metadata.namespace!=a", "metadata.namespace=a", "spec.missing!=a"})}});
  };
  return Obj({{"queries", draw.List("queries", 6, 10, query)},
              {"declarations", draw.List("declarations", 3, 5, DrawDeclaration)}});
}

void CheckSelectableFields(Trial& t, const Value& input) {
  for (const Value& drawn : input["declarations"].items()) {
    Value fields = Value::EmptyArray();
    for (const Value& path : drawn["paths"].items()) fields = fields.Append(Obj({{"jsonPath", path}}));
    const Value version = things::VersionWith(kDeclaredSchema).With("selectableFields", fields);
    const Context::ApiResult result =
        t.Create(client::kCustomResourceDefinitions, things::Definition(t.Name("g") + ".example.com", Arr({version})),
                 {.dry_run = true});
    t.Equal(kSelectable, "the status code for the selectable fields " + api::ToJson(drawn["paths"]),
            result.ok() ? 201 : result.error().code(), drawn["valid"].AsBool() ? 201 : 422);
    t.Saw(result.ok() ? "declared" : "invalid");
  }
  Postponed postponed;
  for (const Value& query : input["queries"].items()) {
    const client::Resource resource = StableResources()[static_cast<size_t>(query["resource"].AsInt())];
    const std::string selector = "metadata.name=" + t.prefix() + "," + query["term"].str();
    const Context::ApiResult result = t.List(resource, {"", selector});
    const int code = result.ok() ? 200 : result.error().code();
    const bool is_known = code == 400 && (resource == client::kNodes || resource == client::kNamespaces ||
                                          resource == client::kCertificateSigningRequests);
    postponed.Check([&] {
      t.Equal(kCommonFields, "the status code for " + resource.plural + " with the selector " + selector, code,
              query["term"].str().starts_with("metadata.") ? 200 : 400,
              is_known ? "three-kinds-cannot-select-the-namespace" : "");
    });
    t.Saw(result.ok() ? "supported" : "unsupported");
  }
  postponed.Finish();
}

}  // namespace

BEHAVIOUR("properties/api/selectable-fields") {
  CheckModel(t, {.generate = DrawSelectableFields,
                 .check = CheckSelectableFields,
                 .outcomes = {"declared", "invalid", "supported", "unsupported"},
                 .trials = 12});
}

}  // namespace kp::conformance
