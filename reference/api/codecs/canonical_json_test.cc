#include "reference/api/codecs/canonical_json.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/compact.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/typed_json.h"
#include "reference/api/object_rules.h"

namespace kp::api {
namespace {

// "" when it takes a closer look.
std::string ReadPod(std::string_view json) {
  const std::optional<Value> pod = ParseCanonicalJson(BuiltinKind("", "v1", "Pod"), json);
  return pod ? ToJson(*pod) : "";
}

TEST(CanonicalJson, IsWhatCanonicalizeMakesOfTheText) {
  const Kind& kind = BuiltinKind("", "v1", "Pod");
  const Value pod = *ParseJson(
      R"({"apiVersion":"v1","kind":"Pod","metadata":{"creationTimestamp":"2026-01-02T03:04:05Z",)"
      R"("labels":{"app":"web","empty":""},"managedFields":[{"apiVersion":"v1","fieldsType":"FieldsV1",)"
      R"("fieldsV1":{"f:spec":{"f:containers":{"k:{\"name\":\"c\"}":{".":{},"f:image":{}}}}},"manager":"m",)"
      R"("operation":"Update","time":"2026-01-02T03:04:05Z"}],"name":"a"},"spec":{"containers":[{"args":["-c","\u00e4"],)"
      R"("image":"i","name":"c","ports":[{"containerPort":80,"protocol":"TCP"}],"readinessProbe":{"httpGet":{)"
      R"("path":"/","port":"http"}},"resources":{"limits":{"cpu":"1","memory":"1Gi"}}}],)"
      R"("terminationGracePeriodSeconds":0},"status":{"containerStatuses":[{"name":"c","ready":true,"state":{"running":{)"
      R"("startedAt":"2026-01-02T03:04:05Z"}}}],"phase":"Running"}})");
  std::string typed;
  AppendTypedJson(typed, *kind.message, pod);
  for (const std::string& written : {ToJson(pod), typed}) {
    DecodeReport report;
    const std::string canonical = ToJson(Canonicalize(kind, *ParseJson(written), report));
    EXPECT_EQ(ReadPod(written), canonical);
    EXPECT_EQ(ReadPod(written), canonical) << "from a cache";
  }
}

TEST(CanonicalJson, LeavesOutWhatSaysNothing) {
  EXPECT_EQ(ReadPod("{}"), "{}");
  EXPECT_EQ(ReadPod(R"({"metadata":{"creationTimestamp":null,"generation":0,"labels":{}},"spec":{"containers":null,)"
                    R"("hostNetwork":false,"nodeName":"","priority":0,"tolerations":[]},"status":{}})"),
            R"({"spec":{"priority":0}})");
  EXPECT_EQ(ReadPod(R"({"metadata":{"creationTimestamp":"0001-01-01T00:00:00Z"}})"), "{}");
}

TEST(CanonicalJson, ValuesGetTheirCanonicalText) {
  EXPECT_EQ(ReadPod(R"({"spec":{"overhead":{"cpu":"1000m","memory":1024}}})"),
            R"({"spec":{"overhead":{"cpu":"1","memory":"1024"}}})");
}

// The same text is another thing elsewhere: a port is a number or a name, a field may or may not be a pointer.
TEST(CanonicalJson, EqualTextsOfDifferentFieldsAreKeptApart) {
  const std::string labels = R"({"labels":{"aaaaaaaa":"","bbbbbbbb":""}})";
  EXPECT_EQ(ReadPod(R"({"metadata":)" + labels + "}"), R"({"metadata":)" + labels + "}");
  EXPECT_EQ(ReadPod(R"({"spec":)" + labels + "}"), "");
}

TEST(CanonicalJson, AllElseTakesACloserLook) {
  for (const char* json : {
           "",
           "{",
           "[]",
           "null",
           "{} ",
           R"({"kind":"Pod"}{})",
           R"({ "kind":"Pod"})",
           R"({"metadata":{"name":"a"},"kind":"Pod","apiVersion":"v1","metadata":{}})",
           R"({"spec":{},"metadata":{}})",
           R"({"spec":{"nodeName":"a","nodeName":"b"}})",
           R"({"spec":{"unheard":1}})",
           R"({"spec":{"nodeName":1}})",
           R"({"spec":{"priority":1.5}})",
           R"({"spec":{"priority":2147483648}})",
           R"({"spec":{"containers":{}}})",
           R"({"spec":{"containers":[null]}})",
           R"({"spec":{"containers":[{}})",
           R"({"spec":{"overhead":{"cpu":"much"}}})",
           R"({"metadata":{"labels":{"a":null}}})",
           R"({"metadata":{"labels":{"a":1}}})",
           R"({"metadata":{"creationTimestamp":"now"}})",
       }) {
    EXPECT_EQ(ReadPod(json), "") << json;
  }
  Message message;
  Kind custom;
  custom.message = &message;
  EXPECT_EQ(ParseCanonicalJson(custom, "{}"), std::nullopt) << "caches hold its address";
}

TEST(JsonDelta, LeadsFromAnyStateToAnyOther) {
  const Kind& kind = BuiltinKind("", "v1", "Pod");
  const auto received = [&](const Value& pod) { return ParseCanonicalJson(kind, ToJson(AsTyped(kind, pod))).value(); };
  std::vector<Value> states;
  for (const char* metadata : {"{}", R"({"labels":{"a":""},"name":"a-name-that-is-not-short"})",
                               R"({"annotations":{"a":"="},"labels":{"a":""},"name":"a-name-that-is-not-short"})"}) {
    for (const char* spec : {"{}", R"({"hostNetwork":false})", R"({"containers":[{"name":"c"}],"priority":0})",
                             R"({"containers":[{"name":"c"}],"nodeName":"n","securityContext":{}})"}) {
      const Value pod = Obj({{"kind", "Pod"}, {"metadata", *ParseJson(metadata)}, {"spec", *ParseJson(spec)}});
      states.push_back(pod);
      states.push_back(pod.With({"status", "containerStatuses"}, Arr({Obj({{"name", "c"}})})));
    }
  }
  for (const Value& before : states) {
    for (const Value& after : states) {
      std::string delta;
      AppendJsonDelta(delta, kind, after, before);
      ASSERT_EQ(ParseJsonDelta(kind, delta, received(before)), received(after)) << delta;
    }
  }
}

TEST(JsonDelta, LeavesOutWhatHasNotChanged) {
  const Value before = *ParseJson(R"({"data":{"a":"b"},"metadata":{"labels":{"c":"d"},"resourceVersion":"1"}})");
  std::string delta;
  AppendJsonDelta(delta, BuiltinKind("", "v1", "ConfigMap"), before.With({"metadata", "resourceVersion"}, "2"), before);
  EXPECT_EQ(delta, R"({"data":=,"metadata":{"labels":=,"resourceVersion":"2"}})");
  EXPECT_EQ(ReadPod(R"({"metadata":=})"), "") << "only a delta may have that";
}

}  // namespace
}  // namespace kp::api
