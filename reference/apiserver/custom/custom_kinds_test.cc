#include <gtest/gtest.h>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

constexpr char kDefinitions[] = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
constexpr char kDefinition[] = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/notes.example.com";
constexpr char kStored[] = "/registry/example.com/notes/";

void DefineNotes(TestServer& t) {
  const auto defined = t.Do("POST", kDefinitions, R"({"metadata": {"name": "notes.example.com"}, "spec": {
      "group": "example.com", "scope": "Cluster", "names": {"plural": "notes", "kind": "Note"},
      "versions": [{"name": "v1", "served": true, "storage": true,
                    "schema": {"openAPIV3Schema": {"type": "object"}}}]}})");
  ASSERT_EQ(defined->status, 201) << defined->body;
  t.env.Run(1s);
}

TEST(CustomKinds, ADefinitionOutlastsObjectsThatTheCacheHasNotSeen) {
  TestServer t;
  DefineNotes(t);
  t.store->HoldWatches(true, kStored);
  const auto made = t.Do("POST", "/apis/example.com/v1/notes",
                         R"({"apiVersion": "example.com/v1", "kind": "Note", "metadata": {"name": "a"}})");
  ASSERT_EQ(made->status, 201) << made->body;
  ASSERT_NE(t.store->Find(std::string(kStored) + "a"), nullptr);
  EXPECT_EQ(t.Do("DELETE", kDefinition)->status, 200);
  t.env.Run(1s);
  EXPECT_EQ(t.Do("GET", kDefinition)->status, 200);
  t.store->HoldWatches(false);
  t.env.Run(1s);
  EXPECT_EQ(t.Do("GET", kDefinition)->status, 404);
  EXPECT_EQ(t.store->Find(std::string(kStored) + "a"), nullptr);
}

TEST(CustomKinds, AKeyThatHoldsNoObjectDoesNotKeepADefinition) {
  TestServer t;
  DefineNotes(t);
  t.store->Set(std::string(kStored) + "damaged", "?");
  EXPECT_EQ(t.Do("DELETE", kDefinition)->status, 200);
  t.env.Run(1s);
  EXPECT_EQ(t.Do("GET", kDefinition)->status, 404);
}

constexpr char kNotes[] = "/apis/example.com/v1/notes";
constexpr char kNote[] = R"({"apiVersion": "example.com/v1", "kind": "Note", "metadata": {"name": "a"}, "text": "t"})";

void AddToVersion(TestServer& t, const std::string& path, const std::string& value) {
  const std::string patch = R"([{"op": "add", "path": "/spec/versions/0/)" + path + R"(", "value": )" + value + "}]";
  ASSERT_EQ(t.Do("PATCH", kDefinition, patch, {{"content-type", "application/json-patch+json"}})->status, 200);
  t.env.Run(100ms);
}

TEST(CustomKinds, ANewWatchGetsANewFieldWhileAnOldWatchIsStillOpen) {
  TestServer t;
  DefineNotes(t);
  const std::string watch = kNotes + ("?watch=true&resourceVersion=" + std::to_string(t.store->revision));
  const auto old_watch = t.Do("GET", watch);
  AddToVersion(t, "schema/openAPIV3Schema/properties", R"({"text": {"type": "string"}})");
  const auto new_watch = t.Do("GET", watch);
  ASSERT_EQ(t.Do("POST", kNotes, kNote)->status, 201);
  ASSERT_EQ(old_watch->Events().size(), 1U);
  EXPECT_EQ(new_watch->Events().at(0)["object"]["text"].str(), "t");
}

TEST(CustomKinds, PatchesWarnOfADeprecatedVersion) {
  TestServer t;
  DefineNotes(t);
  AddToVersion(t, "schema/openAPIV3Schema/properties", R"({"text": {"type": "string"}})");
  AddToVersion(t, "deprecated", "true");
  for (const char* type : {"application/apply-patch+yaml", "application/merge-patch+json"}) {
    const auto patched = t.Do("PATCH", std::string(kNotes) + "/a?fieldManager=m", kNote, {{"content-type", type}});
    EXPECT_EQ(patched->headers.Get("warning"), "299 - \"example.com/v1 Note is deprecated\"") << type;
  }
}

}  // namespace
}  // namespace kp::apiserver
