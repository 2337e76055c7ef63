#include "reference/api/value.h"

#include <gtest/gtest.h>
#include <malloc.h>

#include <optional>

namespace kp::api {
namespace {

TEST(Value, KeepsMembersSortedAndTheLastOfEqualKeys) {
  Value v = Obj({{"b", 1}, {"a", 2}, {"b", 3}});
  ASSERT_EQ(v.size(), 2U);
  EXPECT_EQ(v.members()[0].key.text(), "a");
  EXPECT_EQ(v["b"].AsInt(), 3);
}

TEST(Value, WithSharesWhatItDoesNotTouch) {
  Value pod = Obj({{"metadata", Obj({{"name", "a-name-longer-than-inline"}})}, {"spec", Obj({{"x", 1}})}});
  Value bound = pod.With({"spec", "nodeName"}, "n1");
  EXPECT_TRUE(bound["metadata"].SameNode(pod["metadata"]));
  EXPECT_EQ(bound.At({"spec", "nodeName"}).AsString(), "n1");
  EXPECT_FALSE(pod["spec"].Has("nodeName"));
}

TEST(Value, WithoutPathLeavesTheRest) {
  Value v = Obj({{"a", Obj({{"b", 1}, {"c", 2}})}});
  EXPECT_EQ(v.Without({"a", "b"}), Obj({{"a", Obj({{"c", 2}})}}));
  EXPECT_EQ(v.Without({"x", "y"}), v);
}

TEST(Value, StringsOfEveryLengthRoundTrip) {
  for (size_t n = 0; n < 40; ++n) {
    std::string text(n, 'x');
    Value v(text);
    Value copy = v;
    EXPECT_TRUE(copy.is_string());
    EXPECT_EQ(copy.AsString(), text);
  }
}

TEST(Value, NamesOfFieldsAreKeptOnce) {
  const auto name_of = [](int i) { return "field-of-the-test-" + std::to_string(i); };
  for (int i = 0; i < 5000; ++i) InternKey(name_of(i));
  // All of them first, because a key that is not interned is also shared with a recent one.
  std::vector<Value> earlier;
  for (int i = 0; i < 5000; ++i) earlier.push_back(Obj({{name_of(i), i}}));
  for (int i = 0; i < 5000; ++i) {
    const Value& one = earlier[static_cast<size_t>(i)];
    const Value two = Obj({{name_of(i), i}});
    EXPECT_EQ(one[name_of(i)], Value(i));
    EXPECT_EQ(one.members()[0].key.text().data(), two.members()[0].key.text().data());
  }
}

TEST(Value, AnotherKeyIsSharedWhileItLives) {
  std::optional<Key> first("a-label");
  std::optional<Key> second("a-label");
  EXPECT_TRUE(first->SameNode(*second));
  first.reset();
  const Key other("b-label");
  EXPECT_EQ(second->text(), "a-label");
  second.reset();
  const Key reusing("c-label");
  EXPECT_EQ(Key("a-label").text(), "a-label");
  EXPECT_EQ(reusing.text(), "c-label");
}

TEST(Value, KeepsItsKeysWhileOthersComeAndGo) {
  const auto name_of = [](size_t i) { return "label-" + std::to_string(i); };
  std::vector<Value> kept;
  for (size_t i = 0; i < 3000; ++i) {
    const Value both = Obj({{name_of(i), i}, {"dropped-" + name_of(i), true}});
    kept.push_back(both.Without("dropped-" + name_of(i)));
  }
  for (size_t i = 0; i < kept.size(); ++i) EXPECT_EQ(kept[i].members()[0].key.text(), name_of(i));
}

TEST(Value, AKeyEqualsOneThatWasInternedLater) {
  const Key before("interned-late");
  InternKey("interned-late");
  EXPECT_TRUE(before == Key("interned-late"));
  EXPECT_TRUE(Key("interned-late") == before);
  // The same length and the same ends give the same fingerprint.
  EXPECT_FALSE(before == Key("internal-gate"));
  InternKey("internal-gate");
  EXPECT_FALSE(Key("interned-late") == Key("internal-gate"));
}

TEST(Value, SelfAssignmentOfAPartKeepsThePart) {
  Value v = Obj({{"a", Obj({{"name", "long enough to be on the heap"}})}});
  v = v["a"];
  EXPECT_EQ(v["name"].AsString(), "long enough to be on the heap");
}

TEST(Value, ReadsOfAnotherTypeGiveTheDefault) {
  Value v("text");
  EXPECT_EQ(v.AsInt(5), 5);
  EXPECT_EQ(v.AsDouble(0.5), 0.5);
  EXPECT_TRUE(v["x"].is_null());
  EXPECT_TRUE(v.items().empty());
  const Value list = Arr({1});
  EXPECT_TRUE(list.members().empty());
  EXPECT_TRUE(list["x"].is_null());
  EXPECT_TRUE(list[1].is_null());
  const Value object = Obj({{"a", 1}});
  EXPECT_TRUE(object.items().empty());
  EXPECT_TRUE(object[0].is_null());
}

TEST(Value, NumbersAreReadAsEitherKindWhereTheyFit) {
  EXPECT_EQ(Value(3).AsDouble(), 3.0);
  EXPECT_EQ(Value(-2.9).AsInt(), -2);
  for (double far : {9.2e18, -9.2e18, 1e300, -1e300}) EXPECT_EQ(Value(far).AsInt(7), 7) << far;
}

TEST(Value, FindsEachMemberOfALargeObject) {
  std::vector<Member> members;
  for (int i = 10; i < 50; ++i) members.push_back({Key("k" + std::to_string(i)), i});
  const Value object = Value::Object(members);
  for (int i = 10; i < 50; ++i) EXPECT_EQ(object["k" + std::to_string(i)], Value(i));
  for (const char* absent : {"", "k", "k100", "k5", "z"}) EXPECT_FALSE(object.Has(absent)) << absent;
}

TEST(Value, EqualTextsNeedNotBeOneNode) {
  const std::string text = "longer than what fits into a value";
  const Value one(text);
  EXPECT_TRUE(Value(one).SameNode(one));
  EXPECT_FALSE(Value(text).SameNode(one));
  EXPECT_EQ(Value(text), one);
  EXPECT_FALSE(Value(1).SameNode(Value(1))) << "has no node";
  EXPECT_NE(Value("12345678a"), Value("12345678b"));
}

TEST(Value, WhatIsEmptyCostsNothing) {
  EXPECT_TRUE(Value::Array({}).SameNode(Value::EmptyArray()));
  EXPECT_TRUE(Value::Object({}).SameNode(Value::EmptyObject()));
}

TEST(Value, WithoutWhatIsNotThereIsTheSame) {
  const Value object = Obj({{"a", 1}});
  EXPECT_TRUE(object.Without("b").SameNode(object));
  EXPECT_EQ(Value("text").Without("b"), Value("text"));
}

TEST(Value, WithWhatIsThereIsTheSame) {
  const Value object = Obj({{"a", 1}, {"b", Obj({{"c", "text"}})}});
  EXPECT_TRUE(object.With("a", 1).SameNode(object));
  EXPECT_TRUE(object.With({"b", "c"}, "text").SameNode(object));
  EXPECT_FALSE(object.With("a", 2).SameNode(object));
  EXPECT_FALSE(object.With("a", 1.0).SameNode(object));
}

TEST(Value, GivesItsMemoryBack) {
  const auto work = [] {
    for (int i = 0; i < 1000; ++i) {
      const std::string text = "longer than what fits into a value: " + std::to_string(i);
      const Value value = Obj({{text, Arr({text, Obj({{text, text}})})}});
      EXPECT_EQ(value.With("a", value).Without("a"), value);
    }
    return mallinfo2().uordblks;
  };
  const size_t before = work();
  EXPECT_LT(work(), before + 20'000);
}

}  // namespace
}  // namespace kp::api
