// The parts of a comparison that ask no server.
#include <gtest/gtest.h>

#include <set>

#include "properties/requests/difference.h"
#include "properties/requests/draw.h"
#include "properties/requests/normal_form.h"
#include "properties/requests/shrink.h"
#include "reference/api/codecs/json.h"
#include "reference/base/wildcards.h"

namespace kp::requests {
namespace {

using api::Value;

Value Json(std::string_view text) {
  Result<Value> value = api::ParseJson(text);
  EXPECT_TRUE(value.ok()) << text;
  return *value;
}

TEST(Requests, AreReadAsTheyWerePrinted) {
  for (uint64_t seed = 1; seed < 50; ++seed) {
    const Sequence sequence = Draw(seed, {});
    const Result<Sequence> read = ParseSequence(FormatSequence(sequence));
    ASSERT_TRUE(read.ok()) << read.status().ToString();
    EXPECT_EQ(FormatSequence(*read), FormatSequence(sequence));
  }
}

TEST(Requests, RefuseFilesThatAreNone) {
  EXPECT_FALSE(ParseSequence("method: GET").ok());
  EXPECT_FALSE(ParseSequence("- {path: /a}").ok());
  EXPECT_FALSE(ParseSequence("- {method: GET, pathh: /a}").ok());
}

TEST(Draw, MakesTheSameOfOneSeed) {
  EXPECT_EQ(Draw(7, {}), Draw(7, {}));
  EXPECT_NE(Draw(7, {}), Draw(8, {}));
}

// What a comparison never asks, it cannot compare.
TEST(Draw, AsksEverythingWithinAThousandSequences) {
  std::set<std::string> seen;
  for (uint64_t seed = 1; seed <= 1000; ++seed) {
    for (const Request& request : Draw(seed, {})) {
      seen.insert(request.method + (request.IsWatch() ? " watch" : request.path.empty() ? " collection" : " object"));
      seen.insert("type " + request.content_type);
      seen.insert("accept " + request.accept);
      for (const auto& [name, value] : request.query) seen.insert("?" + name);
    }
  }
  for (const char* wanted : {"GET object",
                             "GET collection",
                             "GET watch",
                             "POST collection",
                             "PUT object",
                             "PATCH object",
                             "DELETE object",
                             "DELETE collection",
                             "type application/json",
                             "type application/yaml",
                             "type ",
                             "type application/json; charset=utf-8",
                             "type application/vnd.kubernetes.protobuf",
                             "type application/json-patch+json",
                             "type application/merge-patch+json",
                             "type application/strategic-merge-patch+json",
                             "type application/apply-patch+yaml",
                             "accept application/yaml",
                             "accept application/vnd.kubernetes.protobuf",
                             "accept application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1",
                             "accept application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1",
                             "accept application/json;as=Table;g=meta.k8s.io;v=v1",
                             "?allowWatchBookmarks",
                             "?continue",
                             "?dryRun",
                             "?fieldManager",
                             "?fieldSelector",
                             "?fieldValidation",
                             "?force",
                             "?gracePeriodSeconds",
                             "?labelSelector",
                             "?limit",
                             "?pretty",
                             "?propagationPolicy",
                             "?resourceVersion",
                             "?resourceVersionMatch",
                             "?sendInitialEvents",
                             "?timeout",
                             "?timeoutSeconds"}) {
    EXPECT_TRUE(seen.contains(wanted)) << wanted;
  }
}

TEST(Draw, ChangesTheFieldsOfAManifest) {
  const DrawOptions options{.manifest = Json(R"({"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"x"},
      "spec":{"replicas":1,"template":{"spec":{"containers":[{"name":"c"}]}}}})")};
  std::set<std::string> paths;
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    for (const Request& request : Draw(seed, options)) {
      if (request.content_type != "application/json-patch+json") continue;
      for (const Value& step : request.body.items()) paths.insert(step["path"].str());
    }
  }
  EXPECT_TRUE(paths.contains("/spec/replicas"));
  EXPECT_TRUE(paths.contains("/spec/template/spec/containers"));
}

TEST(Memory, WritesProtobufForBuiltInKinds) {
  const Memory memory(Subject{});
  const Request create{.method = "POST",
                       .content_type = "application/vnd.kubernetes.protobuf",
                       .body = Json(R"({"apiVersion":"${apiVersion}","kind":"${kind}","data":{"a":"b"}})")};
  EXPECT_TRUE(memory.Resolve(create).body.starts_with(std::string("k8s\0", 4)));
  const Answer answer{200, {{"content-type", "application/vnd.kubernetes.protobuf"}}, memory.Resolve(create).body};
  EXPECT_EQ(Parse(answer)["body"]["data"], Json(R"({"a":"b"})"));
}

TEST(Memory, ResolvesReferencesByWhatTheServerAnswered) {
  const Subject things{.group = "example.com", .plural = "things", .kind = "Thing", .ns = "n"};
  Memory memory(things);
  const Request update{
      .method = "PUT",
      .path = "/a",
      .query = {{"fieldManager", "a b"}},
      .body = Json(R"({"kind":"${kind}","uid":"${uid:a}","was":"${old-version:a}","is":"${version:a}"})")};
  EXPECT_EQ(memory.Resolve(update).body,
            R"({"is":"1","kind":"Thing","uid":"00000000-0000-4000-8000-000000000000","was":"1"})");
  for (const char* version : {"5", "6", "6"}) {
    const Value object = api::Obj({{"name", "a"}, {"uid", "u"}, {"resourceVersion", version}});
    memory.Learn({.method = "POST"}, api::Obj({{"body", api::Obj({{"metadata", object}})}}));
  }
  const Call call = memory.Resolve(update);
  EXPECT_EQ(call.target, "/apis/example.com/v1/namespaces/n/things/a?fieldManager=a%20b");
  EXPECT_EQ(call.body, R"({"is":"6","kind":"Thing","uid":"u","was":"5"})");
}

TEST(NormalForm, NamesWhatMustDifferByItsFirstAppearance) {
  const auto answer = [](const std::string& first, const std::string& second) {
    return Json(R"({"a":{"metadata":{"resourceVersion":")" + first + R"("}},"b":{"metadata":{"resourceVersion":")" +
                second + R"("}}})");
  };
  const auto normal = [](const Value& value) { return NormalForm({}, 0).Of(value); };
  EXPECT_EQ(normal(answer("7", "9")), normal(answer("100", "222")));
  EXPECT_FALSE(normal(answer("7", "7")) == normal(answer("100", "222")));
  EXPECT_EQ(normal(Json(R"({"t":"2026-01-02T03:04:05Z","m":"uid 12345678-1234-1234-1234-123456789abc is gone"})")),
            Json(R"({"t":"<time>","m":"uid uid-1 is gone"})"));
  EXPECT_EQ(normal(Json(R"({"metadata":{"generateName":"a-","name":"a-x7x7x"},"z":"a-x7x7x is there"})")),
            Json(R"({"metadata":{"generateName":"a-","name":"generated-1"},"z":"generated-1 is there"})"));
}

TEST(NormalForm, HasOneNamespaceForBoth) {
  const Subject first{.ns = "compare-x-1"};
  const Subject second{.ns = "compare-x-2"};
  const auto normal = [&](size_t side, const std::string& ns) {
    const Value answer = Json(R"({"metadata":{"namespace":")" + ns + R"("},"message":"a in \")" + ns + R"(\""})");
    return NormalForm({first, second}, side).Of(answer);
  };
  EXPECT_EQ(normal(0, "compare-x-1"), normal(1, "compare-x-2"));
  EXPECT_FALSE(normal(0, "compare-x-1") == normal(1, "elsewhere"));
}

TEST(NormalForm, LeavesOutWhatComesWithANamespace) {
  const Value list = Json(R"({"items":[{"metadata":{"name":"a"}},{"metadata":{"name":"default"}}]})");
  EXPECT_EQ(NormalForm({}, 0, {"default"}).Of(list)["items"].size(), 1U);
  EXPECT_EQ(NormalForm({}, 0).Of(list)["items"].size(), 2U);
}

TEST(NormalForm, NamesTheGroupOfACustomKindAsCoreDoes) {
  const Subject things{.group = "example.com", .plural = "things", .kind = "Thing"};
  EXPECT_EQ(NormalForm({Subject{}, things}, 0).Of(Value("typed (n/a; /v1, Kind=ConfigMap)")),
            NormalForm({Subject{}, things}, 1).Of(Value("typed (n/a; example.com/v1, Kind=Thing)")));
}

TEST(NormalForm, KnowsTheMadeUpNameOfARefusal) {
  const auto refusal = [](const std::string& name) {
    const Value answer = Json(R"({"body":{"kind":"Status","details":{"name":")" + name + R"("},"message":"\")" + name +
                              R"(\" is invalid"}})");
    return NormalForm({}, 0).Of(answer, "made-");
  };
  EXPECT_EQ(refusal("made-hrhq5"), refusal("made-btcw9"));
  EXPECT_FALSE(refusal("made-hrhq5") == refusal("other"));
}

TEST(NormalForm, KnowsTheEndOfALongName) {
  const auto made = [](const std::string& suffix) {
    const Value metadata = api::Obj({{"generateName", std::string(100, 'g')}, {"name", std::string(58, 'g') + suffix}});
    return NormalForm({}, 0).Of(api::Obj({{"metadata", metadata}}));
  };
  EXPECT_EQ(made("x7x7x"), made("b4b4b"));
}

TEST(NormalForm, GivesACustomKindTheOthersNames) {
  const Subject things{.group = "example.com", .plural = "things", .kind = "Thing"};
  NormalForm form({Subject{}, things}, 1);
  EXPECT_EQ(
      form.Of(Json(
          R"({"details":{"group":"example.com","kind":"things"},"message":"things.example.com \"a\" not found"})")),
      Json(R"({"details":{"kind":"configmaps"},"message":"configmaps \"a\" not found"})"));
  EXPECT_EQ(form.Of(Json(
                R"({"apiVersion":"example.com/v1","kind":"ThingList","items":[{"kind":"Thing","data":{"a":"b"}}]})")),
            Json(R"({"apiVersion":"v1","kind":"ConfigMapList","items":[{"data":{"a":"b"}}]})"));
}

TEST(NormalForm, LeavesWhatIsOfCustomKindsOutOfBoth) {
  const Subject things{.group = "example.com", .plural = "things", .kind = "Thing"};
  const Value custom = Json(R"({"items":[{"kind":"Thing","metadata":{"generation":1}}],"metadata":{"continue":""}})");
  const Value builtin = Json(R"({"items":[{"kind":"ConfigMap","metadata":{}}],"metadata":{}})");
  EXPECT_EQ(NormalForm({Subject{}, things}, 0).Of(builtin), NormalForm({Subject{}, things}, 1).Of(custom));
  EXPECT_EQ(NormalForm({things, Subject{}}, 0).Of(custom), NormalForm({things, Subject{}}, 1).Of(builtin));
  EXPECT_FALSE(NormalForm({things, things}, 0).Of(custom) == NormalForm({things, things}, 1).Of(builtin));
}

TEST(NormalForm, LeavesMapsWithoutEntriesToCustomKinds) {
  const Subject things{.group = "example.com", .plural = "things", .kind = "Thing"};
  const Value custom = Json(R"({"data":{},"metadata":{"managedFields":[
      {"fieldsV1":{"f:data":{".":{}}},"manager":"a"},{"fieldsV1":{"f:data":{".":{},"f:x":{}}},"manager":"b"}]}})");
  const Value builtin = Json(R"({"metadata":{"managedFields":[{"fieldsV1":{"f:data":{"f:x":{}}},"manager":"b"}]}})");
  EXPECT_EQ(NormalForm({Subject{}, things}, 0).Of(builtin), NormalForm({Subject{}, things}, 1).Of(custom));
  EXPECT_EQ(NormalForm({Subject{}, things}, 0).Of(Json(R"({"metadata":{"name":"a"}})")),
            NormalForm({Subject{}, things}, 1).Of(Json(R"({"metadata":{"name":"a","managedFields":[
                {"fieldsV1":{"f:data":{".":{}}},"manager":"a"}]}})")));
}

TEST(NormalForm, IgnoresTheOrderOfCauses) {
  const auto conflict = [](const char* manager, const char* field) {
    return api::Obj({{"reason", "FieldManagerConflict"}, {"message", manager}, {"field", field}});
  };
  const auto normal = [](std::initializer_list<Value> causes) {
    return NormalForm({}, 0).Of(api::Obj({{"causes", api::Arr(causes)}}));
  };
  const Value a = conflict("a", ".x");
  const Value b = conflict("b", ".x");
  const Value more = conflict("b", ".y");
  EXPECT_EQ(normal({a, b, more}), normal({b, more, a}));
  EXPECT_EQ(normal({a, b, more}), normal({a, more, b}));
  EXPECT_FALSE(normal({a, b, more}) == normal({a, b}));
}

TEST(NormalForm, IgnoresTheOrderOfCausesInTheMessage) {
  const Value first = Json(R"({"kind":"Status","message":"Pod is invalid: [a: x, b: y]",
      "details":{"causes":[{"field":"a","message":"x"},{"field":"b","message":"y"}]}})");
  const Value second = Json(R"({"kind":"Status","message":"Pod is invalid: [b: y, a: x]",
      "details":{"causes":[{"field":"b","message":"y"},{"field":"a","message":"x"}]}})");
  EXPECT_EQ(NormalForm({}, 0).Of(second), first);
}

TEST(NormalForm, TablesLoseDescriptionsAgesAndTheRootCertificate) {
  const Value table = Json(R"({"kind":"Table","columnDefinitions":[{"name":"Name","description":"long"}],
      "rows":[{"cells":["a","2","3m42s"]},{"cells":["kube-root-ca.crt","1","5s"]}]})");
  EXPECT_EQ(NormalForm({}, 0).Of(table),
            Json(R"({"kind":"Table","columnDefinitions":[{"name":"Name"}],"rows":[{"cells":["a","2","<age>"]}]})"));
}

TEST(NormalForm, OrdersTheEventsOfEachObjectAlone) {
  const auto event = [](const char* type, const char* name) {
    return std::string(R"({"type":")") + type + R"(","object":{"metadata":{"name":")" + name + "\"}}}\n";
  };
  const std::string bookmark = R"({"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"5"}}})"
                               "\n";
  const auto normal = [](const std::string& events) { return NormalForm({}, 0).OfEvents(events); };
  EXPECT_EQ(normal(event("ADDED", "a") + event("ADDED", "b") + event("DELETED", "a")),
            normal(event("ADDED", "b") + bookmark + event("ADDED", "a") + event("DELETED", "a")));
  EXPECT_FALSE(normal(event("ADDED", "a") + event("DELETED", "a")) ==
               normal(event("DELETED", "a") + event("ADDED", "a")));
}

TEST(Difference, NamesThePlaces) {
  const std::vector<Difference> found = Compare(Json(R"({"code":200,"body":{"items":[{"a":1},{"b":2}]}})"),
                                                Json(R"({"code":200,"body":{"items":[{"a":2}]}})"));
  ASSERT_EQ(found.size(), 2U);
  EXPECT_EQ(found[0].at, "body.items[0].a");
  EXPECT_EQ(found[1].at, "body.items[1]");
  EXPECT_TRUE(found[1].values[1].is_null());
}

TEST(MatchesWildcards, TakesAnyTextForAStar) {
  EXPECT_TRUE(MatchesWildcards("a*c*", "abbcd"));
  EXPECT_TRUE(MatchesWildcards("*bc", "abcbc"));
  EXPECT_TRUE(MatchesWildcards("*", ""));
  EXPECT_FALSE(MatchesWildcards("a*c", "abbcd"));
  EXPECT_FALSE(MatchesWildcards("abc", "ab"));
}

// It needs the creation of "b" and the entry "two" of the patch.
TEST(Shrink, LeavesWhatIsNeeded) {
  Sequence sequence(9);
  sequence[3] = {.method = "POST", .path = "/b", .query = {{"dryRun", "All"}}, .body = Json(R"({"x":[1,2]})")};
  sequence[7] = {.method = "PATCH", .body = Json(R"({"data":{"one":"1","two":"2"},"metadata":{}})")};
  const Shrunk shrunk = Shrink(
      sequence,
      [](const Sequence& candidate) {
        bool created = false;
        for (const Request& request : candidate) {
          created = created || request.path == "/b";
          if (created && request.body["data"].Has("two")) return true;
        }
        return false;
      },
      1000);
  EXPECT_EQ(shrunk.kept, (std::vector<size_t>{3, 7}));
  ASSERT_EQ(shrunk.sequence.size(), 2U);
  EXPECT_EQ(shrunk.sequence[0], (Request{.method = "POST", .path = "/b", .body = Value::EmptyObject()}));
  EXPECT_EQ(shrunk.sequence[1].body, Json(R"({"data":{"two":"2"}})"));
}

}  // namespace
}  // namespace kp::requests
