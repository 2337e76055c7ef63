#include "reference/client/received.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/client/object_key.h"

namespace kp::client {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

TEST(Received, DropsFieldsThatSayNothing) {
  const Value pod = Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"spec", Obj({{"nodeName", "n"}})}});
  EXPECT_EQ(Received(pod.With({"spec", "hostNetwork"}, false).With({"spec", "schedulerName"}, "")), pod);
  const Value strange = pod.With({"spec", "unheard"}, 1).With("status", Obj({}));
  EXPECT_EQ(Received(strange), strange) << "it stays as it is";
  const Value foreign = Obj({{"apiVersion", "example.com/v1"}, {"kind", "X"}, {"spec", Obj({})}});
  EXPECT_EQ(Received(foreign), foreign);
}

TEST(Received, ItemsOfAListHaveItsKind) {
  const Value named = Obj({{"metadata", Obj({{"name", "a"}})}});
  const Value list = Obj({{"apiVersion", "v1"}, {"kind", "NodeList"}, {"items", Arr({named})}});
  EXPECT_EQ(ReceivedItems(list)[0], named.With("apiVersion", "v1").With("kind", "Node"));
  const Value pod = named.With("apiVersion", "v1").With("kind", "Pod");
  EXPECT_EQ(ReceivedItems(list.With("kind", "List").With("items", Arr({pod})))[0], pod);
}

TEST(Received, AnEventHasItsObjectSo) {
  const std::string object = R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"spec":{"nodeName":"n"}})";
  const auto event = [](const std::string& json) { return api::ToJson(*ReceivedEvent(json)); };
  const std::string expected = R"({"object":)" + object + R"(,"type":"ADDED"})";
  for (const std::string read : {
           R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"spec":{"nodeName":"n","priorityClassName":""}})",
           R"({"kind":"Pod","apiVersion":"v1","metadata":{"name":"a"},"spec":{"nodeName":"n"},"status":null})",
       }) {
    EXPECT_EQ(event(R"({"type":"ADDED","object":)" + read + "}"), expected);
    EXPECT_EQ(event(R"({"object":)" + read + R"(, "type":"ADDED"})"), expected);
  }
  const std::string strange = R"({"object":{"apiVersion":"v1","kind":"Pod","spec":{"unheard":""}},"type":"ADDED"})";
  EXPECT_EQ(event(strange), strange);
  EXPECT_EQ(event(R"({"type":"ERROR"})"), R"({"type":"ERROR"})");
  EXPECT_FALSE(ReceivedEvent(R"({"type":"ADDED","object":{"apiVersion":"v1","kind":"Pod"})").ok());
}

TEST(ObjectKey, HasTheNamespaceWhereThereIsOne) {
  const Value object = Obj({{"metadata", Obj({{"name", "b"}, {"namespace", "a"}, {"resourceVersion", "7"}})}});
  EXPECT_EQ(KeyOf(object), "a/b");
  EXPECT_EQ(KeyOf(object.Without({"metadata", "namespace"})), "b");
  EXPECT_EQ(SplitKey("a/b"), std::pair(std::string("a"), std::string("b")));
  EXPECT_EQ(SplitKey("b"), std::pair(std::string(), std::string("b")));
  EXPECT_EQ(VersionOf(object), 7);
  EXPECT_EQ(VersionOf(Value()), 0);
}

TEST(ReceivedDelta, NeedsTheStateThatItRefersTo) {
  const Value none;
  const Value pod =
      *api::ParseJson(R"({"apiVersion":"v1","kind":"Pod","metadata":{"resourceVersion":"4"},"spec":{"nodeName":"n"}})");
  const auto known = [&](std::string_view key) -> const Value& { return key == "n/a" ? pod : none; };
  const Result<Value> event = ReceivedDelta(R"(MODIFIED n/a 4 {"spec":=})", known);
  ASSERT_TRUE(event.ok());
  EXPECT_TRUE((*event)["object"]["spec"].SameNode(pod["spec"]));
  for (const char* line : {R"(MODIFIED n/a 3 {"spec":=})", R"(MODIFIED n/b 4 {"spec":=})",
                           R"(MODIFIED n/a 4 {"spec":{"unheard":1}})", "MODIFIED n/a 4", "MODIFIED "}) {
    EXPECT_EQ(ReceivedDelta(line, known).status().code(), Code::kDataLoss) << line;
  }
}

}  // namespace
}  // namespace kp::client
