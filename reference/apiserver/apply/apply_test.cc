#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/apply/field_managers.h"
#include "reference/apiserver/apply/field_set.h"
#include "reference/apiserver/apply/scale_managers.h"
#include "reference/apiserver/apply/typed_check.h"
#include "reference/apiserver/apply/typed_fields.h"
#include "reference/apiserver/apply/typed_merge.h"

namespace kp::apiserver {
namespace {

using api::Value;
using testing::ElementsAre;

Value Json(std::string_view text) { return *api::ParseJson(text); }

const api::Kind& Deployments() { return api::BuiltinKind("apps", "v1", "Deployment"); }
const api::Kind& Services() { return api::BuiltinKind("", "v1", "Service"); }

TEST(FieldSet, CountsANodeWhereItIsNamedItself) {
  const Value labels = Json(R"({"f:metadata":{"f:labels":{".":{},"f:a":{}}}})");
  const Value label = Json(R"({"f:metadata":{"f:labels":{"f:a":{}}}})");
  EXPECT_EQ(Difference(labels, label), Json(R"({"f:metadata":{"f:labels":{}}})"));
  EXPECT_EQ(Union(label, Difference(labels, label)), labels);
  EXPECT_EQ(Intersection(labels, label), label);
  EXPECT_TRUE(Difference(label, labels).is_null());
  EXPECT_EQ(Difference(Json(R"({".":{},"f:a":{}})"), Json("{}")), Json(R"({"f:a":{}})"));
  EXPECT_THAT(PathsOf(labels), ElementsAre(".metadata.labels", ".metadata.labels.a"));
}

TEST(FieldSet, NamesItemsByTheirKeys) {
  EXPECT_THAT(PathsOf(Json(R"({"f:spec":{"f:ports":{"k:{\"port\":80,\"protocol\":\"TCP\"}":{"f:targetPort":{}}}}})")),
              ElementsAre(R"(.spec.ports[port=80,protocol="TCP"].targetPort)"));
  EXPECT_THAT(PathsOf(Json(R"({"f:metadata":{"f:finalizers":{"v:\"a/b\"":{}}}})")),
              ElementsAre(R"(.metadata.finalizers[="a/b"])"));
  EXPECT_THAT(PathsOf(Json(R"({"x":{}})")), ElementsAre(".x")) << "a client's own invention";
}

TEST(FieldSet, IsNamedLevelByLevel) {
  EXPECT_THAT(PathsOf(Json(R"({"f:data":{"f:a":{}},"f:immutable":{},"f:metadata":{"f:labels":{".":{},"f:b":{}}}})")),
              ElementsAre(".immutable", ".data.a", ".metadata.labels", ".metadata.labels.b"));
  EXPECT_THAT(
      PathsOf(Json(R"({"k:{\"port\":443}":{},"k:{\"port\":80}":{},"v:10":{},"v:9":{},"v:true":{},"v:\"x\"":{}})")),
      ElementsAre("[port=80]", "[port=443]", "[=9]", "[=10]", R"([="x"])", "[=true]"));
  EXPECT_THAT(PathsOf(Json(R"({"k:{\"a\":2,\"b\":1}":{},"k:{\"a\":10,\"b\":0}":{},"k:{\"a\":2,\"b\":0}":{}})")),
              ElementsAre("[a=2,b=0]", "[a=2,b=1]", "[a=10,b=0]"));
  EXPECT_THAT(PathsOf(Json(R"({"k:{":{},"k:?":{},"f":{}})")), ElementsAre(".f", "[?]", "[{]")) << "of what is no JSON";
}

TEST(TypedFields, ListsWithoutKeysAreOneField) {
  const Value object = Json(R"({"spec":{"selector":{"matchLabels":{"a":"b"}},"template":{"spec":{"containers":
      [{"name":"c","args":["x","y"]}]}}}})");
  EXPECT_EQ(FieldsOf(*Deployments().message, object),
            Json(R"({"f:spec":{"f:selector":{},"f:template":{"f:spec":{"f:containers":
                {"k:{\"name\":\"c\"}":{".":{},"f:name":{},"f:args":{}}}}}}})"));
}

TEST(TypedFields, MissingKeysHaveTheirDefaults) {
  const Value old =
      Json(R"({"spec":{"ports":[{"port":53,"protocol":"TCP","targetPort":1},{"port":53,"protocol":"UDP"}]}})");
  const Value wanted = Json(R"({"spec":{"ports":[{"port":53,"targetPort":2}]}})");
  EXPECT_EQ(MergeConfiguration(*Services().message, old, wanted),
            Json(R"({"spec":{"ports":[{"port":53,"protocol":"TCP","targetPort":2},{"port":53,"protocol":"UDP"}]}})"));
}

TEST(TypedFields, MergedListsHaveTheOrderOfTheConfiguration) {
  const auto web = [](std::string_view names) {
    std::vector<Value> containers;
    for (char name : names) containers.push_back(api::Obj({{"name", std::string(1, name)}}));
    return Value().With({"spec", "template", "spec", "containers"}, Value::Array(std::move(containers)));
  };
  const auto merged = [&](std::string_view live, std::string_view wanted) {
    std::string names;
    const Value object = MergeConfiguration(*Deployments().message, web(live), web(wanted));
    for (const Value& container : object.At({"spec", "template", "spec", "containers"}).items()) {
      names += container["name"].str();
    }
    return names;
  };
  EXPECT_EQ(merged("abc", "ca"), "cab");
  EXPECT_EQ(merged("ab", "xb"), "axb");
  EXPECT_EQ(merged("", "ab"), "ab");
}

TEST(TypedFields, ChangesOfAMapAreThoseOfItsEntries) {
  const FieldChanges changes = CompareFields(
      *Services().message, Json(R"({"metadata":{"labels":{"a":"1","b":"1"}},"spec":{"selector":{"a":"1"}}})"),
      Json(R"({"metadata":{"labels":{"a":"2","c":"1"}},"spec":{"selector":{"a":"2"}}})"));
  EXPECT_EQ(changes.written, Json(R"({"f:metadata":{"f:labels":{"f:a":{},"f:c":{}}},"f:spec":{"f:selector":{}}})"));
  EXPECT_EQ(changes.removed, Json(R"({"f:metadata":{"f:labels":{"f:b":{}}}})"));
}

// Expected values: k8s.io/apimachinery/pkg/util/managedfields with the types of k8s.io/client-go.
TEST(TypedFields, ANewObjectHasWhatGoWritesOfIt) {
  const Value pod = Json(R"({"metadata":{"name":"a","finalizers":["x/y"]},"spec":{"nodeSelector":{"a":"b"},
      "volumes":[{"name":"v","emptyDir":{}}],
      "containers":[{"name":"c","image":"i","env":[{"name":"A","value":"1"}],"ports":[{"containerPort":80,"protocol":"TCP"}]}]}})");
  EXPECT_EQ(ToJson(CompareFields(*api::BuiltinKind("", "v1", "Pod").message, {}, pod).written["f:spec"]),
            R"({"f:containers":{"k:{\"name\":\"c\"}":{".":{},"f:env":{".":{},"k:{\"name\":\"A\"}":)"
            R"({".":{},"f:name":{},"f:value":{}}},"f:image":{},"f:name":{},"f:ports":{".":{},)"
            R"("k:{\"containerPort\":80,\"protocol\":\"TCP\"}":{".":{},"f:containerPort":{},"f:protocol":{}}},)"
            R"("f:resources":{}}},"f:nodeSelector":{},"f:volumes":{".":{},)"
            R"("k:{\"name\":\"v\"}":{".":{},"f:emptyDir":{},"f:name":{}}}})");
}

TEST(TypedFields, ItemsOfOneKeyAreOneField) {
  const api::Message& type = *Services().message;
  const Value one = Json(R"({"spec":{"ports":[{"port":1,"protocol":"TCP","name":"a"}]}})");
  const Value two =
      Json(R"({"spec":{"ports":[{"port":1,"protocol":"TCP","name":"a"},{"port":1,"protocol":"TCP","name":"b"}]}})");
  const Value item = Json(R"({"f:spec":{"f:ports":{"k:{\"port\":1,\"protocol\":\"TCP\"}":{}}}})");
  EXPECT_TRUE(CompareFields(type, two, two).written.is_null());
  EXPECT_EQ(CompareFields(type, one, two).written, item);
  EXPECT_EQ(Intersection(CompareFields(type, two, one).removed, item), item);
  const FieldChanges gone = CompareFields(type, two, Json(R"({"spec":{"ports":[{"port":2,"protocol":"TCP"}]}})"));
  EXPECT_EQ(Intersection(gone.removed, item), item);
  EXPECT_TRUE(Intersection(gone.written, item).is_null()) << "twins that are gone are nobody's";
}

TEST(Configuration, MustFitTheSchema) {
  const auto mistakes = [](std::string_view text) { return MistakesOf(*Deployments().message, Json(text)); };
  EXPECT_THAT(
      mistakes(R"({"apiVersion":"apps/v1","kind":"Deployment","metadata":{"labels":null},"spec":{"replicas":1}})"),
      ElementsAre());
  EXPECT_THAT(mistakes(R"({"spec":{"replica":1,"paused":"no"},"colour":"red"})"),
              ElementsAre(".colour: field not declared in schema", ".spec.paused: expected boolean, got &{no}",
                          ".spec.replica: field not declared in schema"));
  EXPECT_THAT(mistakes(R"({"spec":{"template":{"spec":{"containers":[{"name":"c"},{"name":"c"},{}]}}}})"),
              ElementsAre(R"(.spec.template.spec.containers: duplicate entries for key [name="c"])",
                          ".spec.template.spec.containers: element 2: associative list with keys has an element that "
                          R"(omits all key fields ["name"] (and doesn't have default values for any key fields))"));
  EXPECT_THAT(mistakes(R"({"metadata":{"finalizers":["a","a"]},"spec":{"selector":[]}})"),
              ElementsAre(R"(.metadata.finalizers: duplicate entries for key [="a"])",
                          ".spec.selector: expected map, got &{[]}"));
}

class Managers : public testing::Test {
 protected:
  api::ApiResult<Applied> Apply(std::string manager, const Value& live, const Value& configuration,
                                bool force = false) {
    const FieldWriter writer{.manager = std::move(manager), .subresource = {}, .kind = &Services(), .now = {}};
    return ApplyConfiguration(writer, live, configuration, force, [](const Value& object) { return object; });
  }
  static Value Stored(const Applied& applied) {
    return applied.object.With({"metadata", "managedFields"}, applied.managers);
  }
};

TEST_F(Managers, AnOldObjectsWritersAreOneOfThem) {
  const Value live = Json(R"({"spec":{"type":"ClusterIP"}})");
  const auto refused = Apply("ann", live, Json(R"({"spec":{"type":"NodePort"}})"));
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(refused.error().message(),
            R"(Apply failed with 1 conflict: conflict with "before-first-apply" using v1: .spec.type)");
  EXPECT_TRUE(Apply("ann", live, live).ok()) << "the same value is no conflict";
}

TEST_F(Managers, OfConflictsAreInUpstreamsOrder) {
  const Value live = Json(R"({"metadata":{"managedFields":[
      {"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:type":{}}},"manager":"b","operation":"Update"},
      {"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:type":{}}},"manager":"b","operation":"Update",
       "subresource":"status"},
      {"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:type":{}}},"manager":"a","operation":"Apply"}
      ]},"spec":{"type":"ClusterIP"}})");
  EXPECT_EQ(Apply("ann", live, Json(R"({"spec":{"type":"NodePort"}})")).error().message(),
            "Apply failed with 3 conflicts: conflicts with \"a\":\n- .spec.type\n"
            "conflicts with \"b\" with subresource \"status\" using v1:\n- .spec.type\n"
            "conflicts with \"b\" using v1:\n- .spec.type");
}

TEST_F(Managers, HaveATimeOnceTheirConfigurationDiffers) {
  const Value live = Stored(*Apply("ann", {}, Json(R"({"metadata":{"name":"a"},"spec":{"type":"ClusterIP"}})")))
                         .With({"metadata", "creationTimestamp"}, "2025-01-01T00:00:00Z");
  const Value wanted = Json(R"({"spec":{"type":"ClusterIP"}})");
  const auto time = [&](const Value& configuration) { return Apply("bob", live, configuration)->managers[0]["time"]; };
  EXPECT_TRUE(time(wanted).is_null()) << "bob claims what is there";
  EXPECT_FALSE(time(wanted.With({"metadata", "creationTimestamp"}, "2020-01-01T00:00:00Z")).is_null());
}

TEST_F(Managers, KubectlTakesWhatItAppliedFromItsOwnSide) {
  const Value live = Json(R"({"metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":
      "{\"spec\":{\"type\":\"ClusterIP\"}}"}},"spec":{"type":"ClusterIP"}})");
  EXPECT_FALSE(Apply("ann", live, Json(R"({"spec":{"type":"NodePort"}})")).ok());
  const auto taken = Apply("kubectl", live, Json(R"({"spec":{"type":"NodePort"}})"));
  ASSERT_TRUE(taken.ok()) << taken.error().ToString();
  EXPECT_EQ(taken->object.At({"metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"}),
            Value("{\"spec\":{\"type\":\"NodePort\"}}\n"));
  const auto take = [&](const char* last_applied) {
    return Apply(
               "kubectl",
               live.With({"metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"}, last_applied),
               Json(R"({"spec":{"type":"NodePort"}})"))
        .ok();
  };
  EXPECT_FALSE(take(R"({"spec":{"type":"LoadBalancer"}})")) << "somebody has changed it since";
  EXPECT_FALSE(take("{"));
  const auto plain =
      Apply("kubectl", Json(R"({"spec":{"type":"ClusterIP"}})"), Json(R"({"spec":{"type":"ClusterIP"}})"));
  EXPECT_FALSE(plain->object["metadata"].Has("annotations")) << "who applies on the server alone needs none";
}

TEST_F(Managers, GiveUpWhatIsTakenByForce) {
  const Value live = Stored(*Apply("ann", {}, Json(R"({"spec":{"type":"ClusterIP","clusterIP":"None"}})")));
  const Value wanted = Json(R"({"spec":{"type":"NodePort"}})");
  EXPECT_FALSE(Apply("bob", live, wanted).ok());
  const auto taken = Apply("bob", live, wanted, true);
  ASSERT_TRUE(taken.ok());
  EXPECT_EQ(taken->managers[0]["fieldsV1"], Json(R"({"f:spec":{"f:clusterIP":{}}})")) << "ann's";
  EXPECT_EQ(taken->managers[1]["fieldsV1"], Json(R"({"f:spec":{"f:type":{}}})"));
}

TEST_F(Managers, HearOfEachMistake) {
  const auto message = [&](const char* spec) { return Apply("ann", {}, Json(spec)).error().message(); };
  const std::string failed = "failed to create typed patch object (ns/a; /v1, Kind=Service): ";
  EXPECT_EQ(message(R"({"metadata":{"name":"a","namespace":"ns"},"x":1})"),
            failed + ".x: field not declared in schema");
  EXPECT_EQ(message(R"({"metadata":{"name":"a","namespace":"ns"},"x":1,"y":1})"),
            failed + "errors:\n  .x: field not declared in schema\n  .y: field not declared in schema");
}

// https://kubernetes.io/docs/reference/using-api/server-side-apply/#clearing-managedfields
TEST_F(Managers, CanBeSetByWhoWritesTheObject) {
  FieldWriter writer{.manager = "ann", .subresource = {}, .kind = &Services(), .now = {}};
  const Value live = Stored(*Apply("ann", {}, Json(R"({"spec":{"type":"ClusterIP"}})")));
  const Value& held = live["metadata"]["managedFields"];
  const Value wanted = Json(R"([{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:type":{}}},
      "manager":"bob","operation":"Update"}])");
  EXPECT_EQ(TrackUpdate(writer, live, live, wanted), wanted);
  for (const char* field : {"apiVersion", "fieldsType", "operation"}) {
    const Value broken = api::Arr({wanted[0].Without(field)});
    EXPECT_EQ(TrackUpdate(writer, live, live, broken), held) << field;
  }
  writer.subresource = "status";
  EXPECT_EQ(TrackUpdate(writer, live, live, wanted), held) << "not through a subresource";
}

TEST_F(Managers, OwnWhatTheirPathLetsThrough) {
  const Value object = Json(R"({"spec":{"type":"ClusterIP"},"status":{"conditions":[{"type":"a","status":"True"}]}})");
  const auto owned = [&](const char* subresource, const api::Kind& kind) {
    const FieldWriter writer{.manager = "", .subresource = subresource, .kind = &kind, .now = {}};
    const Value entry = TrackUpdate(writer, {}, object, {})[0];
    std::string fields = entry["manager"].str() + (entry["time"].is_null() ? " at no time" : "") + ":";
    for (const api::Member& field : entry["fieldsV1"].members()) fields += " " + std::string(field.key.text());
    return fields;
  };
  EXPECT_EQ(owned("", Services()), "unknown: f:spec");
  EXPECT_EQ(owned("status", Services()), "unknown: f:status");
  EXPECT_EQ(owned("scale", Services()), "unknown at no time: f:spec");
  api::Kind plain = Services();
  plain.subresources.clear();
  EXPECT_EQ(owned("", plain), "unknown: f:spec f:status") << "it has no other path for its status";
}

TEST_F(Managers, WhoGivesUpAllLabelsLeavesTheOtherMetadata) {
  const Value bare = Json(R"({"metadata":{"name":"a"}})");
  const Value live =
      Stored(*Apply("ann", {}, bare.With({"metadata", "labels", "x"}, "y"))).With({"metadata", "uid"}, "1");
  const auto applied = Apply("ann", live, bare);
  ASSERT_TRUE(applied.ok()) << applied.error().ToString();
  EXPECT_EQ(applied->object["metadata"].Without("managedFields"), Json(R"({"name":"a","uid":"1"})"));
  const FieldWriter later{.manager = "ann", .subresource = {}, .kind = &Services(), .now = WallTime(5s)};
  const Value wanted = Json(R"({"spec":{"type":"ClusterIP","clusterIP":"None"}})");
  const Value service = Stored(*Apply("ann", {}, wanted));
  const auto less = ApplyConfiguration(later, service, wanted.Without({"spec", "clusterIP"}), false,
                                       [](const Value& object) { return object; });
  EXPECT_EQ(less->managers[0]["time"], Value("1970-01-01T00:00:05Z")) << "that is a change, too";
}

TEST_F(Managers, ElevenUpdatersAreTen) {
  Value live = Stored(*Apply("ann", {}, Json(R"({"spec":{"type":"ClusterIP"}})")));
  for (int i = 0; i < 11; ++i) {
    const std::string label = "l" + std::to_string(i);
    const FieldWriter writer{
        .manager = label, .subresource = {}, .kind = &Services(), .now = WallTime(std::chrono::seconds(i))};
    const Value labelled = live.With({"metadata", "labels", label}, "x");
    live = WithManagers(labelled, TrackUpdate(writer, live, labelled, {}));
  }
  const Value& managed = live.At({"metadata", "managedFields"});
  ASSERT_EQ(managed.size(), 11U);
  EXPECT_EQ(managed[1]["manager"], Value("ancient-changes"));
  EXPECT_EQ(PathsOf(managed[1]["fieldsV1"]).size(), 3U) << "two labels, and that there are labels";
}

TEST_F(Managers, WritesAreTrackedFromTheFirstOn) {
  const FieldWriter writer{.manager = "ann", .subresource = {}, .kind = &Services(), .now = {}};
  const Value built = Json(R"({"metadata":{"name":"a","uid":"1"},"spec":{"type":"ClusterIP"},"status":{"x":1}})");
  const Value managers = TrackUpdate(writer, {}, built, {});
  EXPECT_EQ(managers, Json(R"([{"apiVersion":"v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:type":{}}},
      "manager":"ann","operation":"Update","time":"1970-01-01T00:00:00Z"}])"));
  const Value live = WithManagers(built, managers);
  EXPECT_TRUE(TrackUpdate(writer, live, live, {}).SameNode(managers)) << "nothing has changed";
  EXPECT_TRUE(TrackUpdate(writer, live, live, Json("[{}]")).is_null()) << "nobody is to own anything";
  EXPECT_TRUE(TrackUpdate(writer, built, built.With({"spec", "type"}, "NodePort"), {}).is_null())
      << "an object of an old release has no managers before it is applied";
  const FieldWriter bob{.manager = "bob", .subresource = {}, .kind = &Services(), .now = {}};
  EXPECT_EQ(TrackUpdate(bob, live, live.Without({"spec", "type"}), {}), Value()) << "who only removes owns nothing";
}

TEST_F(Managers, OfAScaleAreThoseOfTheReplicas) {
  const Value managed = Json(R"([
      {"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:paused":{},"f:replicas":{}}},
       "manager":"ann","operation":"Apply","time":"2025-01-01T00:00:00Z"},
      {"apiVersion":"apps/v1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:paused":{}}},
       "manager":"bob","operation":"Update","time":"2025-01-01T00:00:00Z"}])");
  const Value of_scale = ManagersOfScale(Deployments(), managed);
  EXPECT_EQ(of_scale, Json(R"([{"apiVersion":"autoscaling/v1","fieldsType":"FieldsV1",
      "fieldsV1":{"f:spec":{"f:replicas":{}}},"manager":"ann","operation":"Apply","time":"2025-01-01T00:00:00Z"}])"));
  EXPECT_EQ(ManagersAfterScale(Deployments(), managed, of_scale), managed);
  const Value taken = Json(R"([{"apiVersion":"autoscaling/v1","fieldsType":"FieldsV1",
      "fieldsV1":{"f:spec":{"f:replicas":{}}},"manager":"carl","operation":"Apply","subresource":"scale"}])");
  const Value after = ManagersAfterScale(Deployments(), managed, taken);
  ASSERT_EQ(after.size(), 3U);
  EXPECT_EQ(after[0]["manager"], Value("carl")) << "it has no time";
  EXPECT_EQ(after[0]["apiVersion"], Value("apps/v1"));
  EXPECT_EQ(after[1]["fieldsV1"], Json(R"({"f:spec":{"f:paused":{}}})")) << "ann's";
}

}  // namespace
}  // namespace kp::apiserver
