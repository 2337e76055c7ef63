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

}  // namespace
}  // namespace kp::apiserver
