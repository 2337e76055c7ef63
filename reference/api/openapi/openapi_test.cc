#include "reference/api/openapi/openapi.h"

#include <gtest/gtest.h>

#include <set>

#include "reference/api/codecs/json.h"
#include "reference/api/schema_parser.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

Value Document(std::string_view path) {
  static auto* openapi = new OpenApi(BuiltinRegistry());
  const OpenApi::Document* document = openapi->Find(path);
  return document == nullptr ? Value() : ParseJson(document->json).value();
}

TEST(OpenApi, EveryKindThatCanBePatchedOffersFieldValidation) {
  for (const Kind* kind : BuiltinRegistry().kinds()) {
    if (!kind->served || !kind->HasVerb("patch")) continue;
    std::string path = OpenApiPath(kind->group_version());
    Value document = Document(path);
    std::string url = "/" + path + (kind->namespaced ? "/namespaces/{namespace}/" : "/") + kind->plural + "/{name}";
    const Value& patch = document["paths"][url]["patch"];
    EXPECT_EQ(patch["x-kubernetes-group-version-kind"]["kind"], Value(kind->gvk.kind)) << url;
    std::set<std::string> names;
    for (const Value& parameter : patch["parameters"].items()) names.insert(parameter["name"].str());
    EXPECT_TRUE(names.contains("fieldValidation")) << url;
  }
}

void CollectRefs(const Value& value, std::set<std::string>& refs) {
  for (const Member& member : value.members()) {
    if (member.key.text() == "$ref" && member.value.is_string()) refs.insert(member.value.str());
    CollectRefs(member.value, refs);
  }
  for (const Value& item : value.items()) CollectRefs(item, refs);
}

TEST(OpenApi, EveryReferenceLeadsToASchema) {
  for (const GroupVersion& group_version : BuiltinRegistry().group_versions()) {
    Value document = Document(OpenApiPath(group_version));
    std::set<std::string> refs;
    CollectRefs(document, refs);
    for (const std::string& ref : refs) {
      std::string_view name = ref;
      ASSERT_TRUE(ConsumePrefix(name, "#/components/schemas/"));
      EXPECT_TRUE(document["components"]["schemas"].Has(name)) << ref;
    }
  }
}

TEST(OpenApi, SchemasCarryMergeExtensionsAndRequiredFields) {
  Value schemas = Document("api/v1")["components"]["schemas"];
  const Value& spec = schemas["io.k8s.api.core.v1.PodSpec"];
  EXPECT_EQ(ToJson(spec["required"]), R"(["containers"])");
  const Value& volumes = spec["properties"]["volumes"];
  EXPECT_EQ(volumes["x-kubernetes-patch-merge-key"], Value("name"));
  EXPECT_EQ(volumes["x-kubernetes-patch-strategy"], Value("merge,retainKeys"));
  EXPECT_EQ(spec["properties"]["tolerations"]["x-kubernetes-list-type"], Value("atomic"));
  EXPECT_TRUE(schemas["io.k8s.api.core.v1.Volume"]["properties"].Has("emptyDir"));
  EXPECT_EQ(ToJson(schemas["io.k8s.api.core.v1.Pod"]["x-kubernetes-group-version-kind"]),
            R"([{"group":"","kind":"Pod","version":"v1"}])");
}

// A kind with each attribute that a client can see.
const Value& Sample() {
  static const auto* document = new Value(OpenApiDocument(ParseSchemas({{"a", R"(
group example.com v1 example.v1
kind Thing things : A thing.
  namespaced
  subresource bind v1/Binding create
  subresource scale autoscaling/v1/Scale
  1 size int32 min=1 max=5 default=2 : Size.
  2 name string required enum=b,a maxLength=9 : Name.
  3 list []string set : List.
  4 parts []Part keys=a,b merge=a retainKeys : Parts.
  5 map map[string]int64 atomic : Map.
  6 part Part : Its part.
  7 same Part : A part.
  8 spare *Part merge : Spare.
  9 since time : Since.
  10 words Words : Words.
  11 when string default=x when=name:a : When.
  12 port intOrString : Port.
  13 share quantity retainKeys : Share.
type Part : A part.
  atomic
  1 a string : A.
type Words : Texts.
  wrapper
  1 items []string : Items.
kind Hidden hiddens : Not served.
  hidden
)"}}).value(),
                                                          {"example.com", "v1"}));
  return *document;
}

TEST(OpenApi, PropertiesSayAllThatClientsMayKnow) {
  const std::string part = R"({"$ref":"#/components/schemas/example.v1.Part"})";
  const std::string meta = "#/components/schemas/io.k8s.apimachinery.pkg.apis.meta.v1.";
  const struct {
    const char* name;
    std::string json;
  } cases[] = {
      {"size", R"({"default":2,"description":"Size.","format":"int32","maximum":5,"minimum":1,"type":"integer"})"},
      {"name", R"({"description":"Name.","enum":["b","a"],"maxLength":9,"type":"string"})"},
      {"list", R"({"description":"List.","items":{"type":"string"},"type":"array","x-kubernetes-list-type":"set"})"},
      {"parts", R"({"description":"Parts.","items":{"allOf":[)" + part +
                    R"(]},"type":"array","x-kubernetes-list-map-keys":["a","b"],"x-kubernetes-list-type":"map",)"
                    R"("x-kubernetes-patch-merge-key":"a","x-kubernetes-patch-strategy":"merge,retainKeys"})"},
      {"map", R"({"additionalProperties":{"format":"int64","type":"integer"},"description":"Map.","type":"object",)"
              R"("x-kubernetes-map-type":"atomic"})"},
      {"part", R"({"allOf":[)" + part + R"(],"default":{},"description":"Its part."})"},
      {"same", R"({"allOf":[)" + part + R"(],"default":{}})"},
      {"spare", R"({"allOf":[)" + part + R"(],"description":"Spare.","x-kubernetes-patch-strategy":"merge"})"},
      {"since", R"({"allOf":[{"$ref":")" + meta + R"(Time"}],"description":"Since."})"},
      {"words", R"({"description":"Words.","items":{"type":"string"},"type":"array"})"},
      {"when", R"({"description":"When.","type":"string"})"},
      {"apiVersion", R"({"description":"APIVersion defines the version of the object's schema.","type":"string"})"},
  };
  const Value& thing = Sample()["components"]["schemas"]["example.v1.Thing"];
  for (const auto& [name, json] : cases) EXPECT_EQ(ToJson(thing["properties"][name]), json);
  EXPECT_EQ(thing["properties"]["share"]["x-kubernetes-patch-strategy"], Value("retainKeys"));
  EXPECT_EQ(ToJson(thing["required"]), R"(["name"])");
  EXPECT_EQ(thing["description"], Value("A thing."));
}

TEST(OpenApi, TypesStandBesideTheKinds) {
  const Value& schemas = Sample()["components"]["schemas"];
  const auto schema = [&](const std::string& name) { return ToJson(schemas[name].Without("description")); };
  EXPECT_EQ(schema("example.v1.Part"), R"({"properties":{"a":{"description":"A.","type":"string"}},"type":"object",)"
                                       R"("x-kubernetes-map-type":"atomic"})");
  EXPECT_EQ(schema("io.k8s.apimachinery.pkg.apis.meta.v1.Time"), R"({"format":"date-time","type":"string"})");
  EXPECT_EQ(schema("io.k8s.apimachinery.pkg.api.resource.Quantity"),
            R"({"oneOf":[{"type":"number"},{"type":"string"}]})");
  EXPECT_EQ(schema("io.k8s.apimachinery.pkg.util.intstr.IntOrString"),
            R"({"format":"int-or-string","oneOf":[{"type":"integer"},{"type":"string"}]})");
  EXPECT_FALSE(schemas.Has("example.v1.Words")) << "is an array where it stands";
  EXPECT_FALSE(schemas.Has("io.k8s.apimachinery.pkg.apis.meta.v1.Duration")) << "nothing uses it";

  const Value& list = schemas["example.v1.ThingList"];
  EXPECT_EQ(ToJson(list["x-kubernetes-group-version-kind"]),
            R"([{"group":"example.com","kind":"ThingList","version":"v1"}])");
  EXPECT_EQ(ToJson(list["properties"]["items"]["items"]),
            R"({"allOf":[{"$ref":"#/components/schemas/example.v1.Thing"}]})");
  EXPECT_TRUE(list["properties"].Has("metadata") && list["properties"].Has("kind"));
  EXPECT_TRUE(schemas.Has("io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta"));
  EXPECT_TRUE(schemas.Has("example.v1.Hidden"));
  EXPECT_FALSE(schemas.Has("example.v1.HiddenList"));
}

// "PATH: name namespace", and below it "post: post Thing dryRun ... < */*", with what is sent and what comes back.
std::string Described(const Value& paths) {
  const auto names = [](const Value& parameters) {
    std::string text;
    for (const Value& parameter : parameters.items()) text += " " + parameter["name"].str();
    return text;
  };
  std::string text;
  for (const Member& path : paths.members()) {
    text += std::string(path.key.text()) + ":" + names(path.value["parameters"]) + "\n";
    for (const Member& verb : path.value.members()) {
      if (verb.key.text() == "parameters") continue;
      const Value& kind = verb.value["x-kubernetes-group-version-kind"]["kind"];
      text += "  " + std::string(verb.key.text()) + ": " + verb.value["x-kubernetes-action"].str() + " " + kind.str() +
              names(verb.value["parameters"]);
      for (const Member& type : verb.value["requestBody"]["content"].members()) {
        text += " < " + std::string(type.key.text());
      }
      EXPECT_TRUE(verb.value["responses"]["200"]["content"].Has("application/json")) << path.key.text();
      text += "\n";
    }
  }
  return text;
}

TEST(OpenApi, EachVerbIsAnOperationOfItsPath) {
  EXPECT_EQ(Described(Sample()["paths"]), R"(/apis/example.com/v1/namespaces/{namespace}/things: namespace
  delete: deletecollection Thing
  get: list Thing
  post: post Thing dryRun fieldManager fieldValidation < */*
/apis/example.com/v1/namespaces/{namespace}/things/{name}: name namespace
  delete: delete Thing
  get: get Thing
  patch: patch Thing dryRun fieldManager fieldValidation force < application/apply-patch+yaml )"
                                          R"(< application/json-patch+json < application/merge-patch+json )"
                                          R"(< application/strategic-merge-patch+json
  put: put Thing dryRun fieldManager fieldValidation < */*
/apis/example.com/v1/namespaces/{namespace}/things/{name}/bind: name namespace
  post: post Binding dryRun fieldManager fieldValidation
/apis/example.com/v1/namespaces/{namespace}/things/{name}/scale: name namespace
  get: get Scale
  patch: patch Scale dryRun fieldManager fieldValidation force < application/apply-patch+yaml )"
                                          R"(< application/json-patch+json < application/merge-patch+json )"
                                          R"(< application/strategic-merge-patch+json
  put: put Scale dryRun fieldManager fieldValidation
/apis/example.com/v1/things:
  get: list Thing
)");
}

TEST(OpenApi, IndexHoldsTheHashesOfTheDocuments) {
  OpenApi openapi(BuiltinRegistry());
  Value index = ParseJson(openapi.Index()).value();
  EXPECT_EQ(index["paths"]["apis/apps/v1"]["serverRelativeURL"],
            Value("/openapi/v3/apis/apps/v1?hash=" + openapi.Find("apis/apps/v1")->hash));
  EXPECT_NE(openapi.Find("apis/apps/v1")->hash, openapi.Find("api/v1")->hash);
  EXPECT_EQ(openapi.Find("apis/nope/v1"), nullptr);
}

TEST(OpenApi, NoTypeRepeatsTheDescriptionOfItsField) {
  const Value schemas = Document("apis/apps/v1")["components"]["schemas"];
  const Value& strategy = schemas["io.k8s.api.apps.v1.DeploymentSpec"]["properties"]["strategy"];
  EXPECT_FALSE(strategy.is_null());
  EXPECT_FALSE(strategy.Has("description"));
}

}  // namespace
}  // namespace kp::api
