#include "reference/controllers/framework/cluster_view.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/resources.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kNodes;
using client::kPods;
using testing::ElementsAre;
using testing::IsEmpty;

Value PodIn(std::string_view ns, std::string_view name, const Value& owners = Value()) {
  const Value meta = Obj({{"name", name}, {"namespace", ns}, {"uid", "uid-" + std::string(name)}});
  return Obj({{"metadata", owners.is_null() ? meta : meta.With("ownerReferences", owners)}});
}

class ViewTest : public testing::Test {
 protected:
  ViewTest() { view_.Set(kPods, &pods_); }
  void Put(const Value& pod) {
    Value& there = pods_[client::KeyOf(pod)];
    view_.OnChange(kPods, there, pod);
    there = pod;
  }
  void Remove(const std::string& key) {
    view_.OnChange(kPods, pods_[key], Value());
    pods_.erase(key);
  }
  static std::vector<std::string> Names(const std::vector<Value>& objects) {
    std::vector<std::string> names;
    for (const Value& object : objects) names.push_back(object["metadata"]["name"].str());
    return names;
  }

  ClusterView::Objects pods_;
  ClusterView view_;
};

TEST_F(ViewTest, ListsANamespaceAlone) {
  for (const auto& [ns, name] : {std::pair("a", "p"), {"a-b", "q"}, {"ab", "r"}, {"a", "s"}}) Put(PodIn(ns, name));
  EXPECT_THAT(Names(view_.List(kPods, "a")), ElementsAre("p", "s"));
  EXPECT_THAT(Names(view_.List(kPods, "")), ElementsAre("q", "p", "s", "r"));
  EXPECT_THAT(view_.List(kNodes, ""), IsEmpty()) << "of these there is no copy";
  EXPECT_EQ(view_.Get(kPods, "ab", "r"), PodIn("ab", "r"));
  EXPECT_TRUE(view_.Get(kPods, "ab", "p").is_null());
  EXPECT_TRUE(view_.Get(kNodes, "p").is_null());
}

TEST_F(ViewTest, KnowsThePodsOfEachNode) {
  const auto on = [this](std::string_view node) {
    std::string names;
    for (const api::PodView& pod : view_.PodsOn(node)) names += pod.Name();
    return names;
  };
  Put(PodIn("b", "q").With({"spec", "nodeName"}, "one"));
  Put(PodIn("a", "p"));
  EXPECT_EQ(on("one"), "q");
  EXPECT_EQ(on(""), "") << "a pod that waits is on none";
  Put(PodIn("a", "p").With({"spec", "nodeName"}, "one"));
  EXPECT_EQ(on("one"), "pq");
  Remove("b/q");
  Put(PodIn("b", "q").With({"spec", "nodeName"}, "two"));
  EXPECT_EQ(on("one"), "p");
  EXPECT_EQ(on("two"), "q");
}

TEST_F(ViewTest, KnowsWhoOwnsWhat) {
  const Value controller = Obj({{"uid", "c"}, {"controller", true}});
  const Value other = Obj({{"uid", "o"}});
  Put(PodIn("a", "p", Arr({other, controller})));
  Put(PodIn("a", "q", Arr({controller})));
  EXPECT_THAT(Names(view_.OwnedBy(kPods, "o")), ElementsAre("p"));
  EXPECT_THAT(view_.ControlledBy(kPods, "o"), IsEmpty());
  EXPECT_THAT(Names(view_.ControlledBy(kPods, "c")), ElementsAre("p", "q"));
  EXPECT_THAT(view_.OwnedBy(kNodes, "c"), IsEmpty());
  EXPECT_THAT(view_.OwnedBy(kPods, "x"), IsEmpty());
  Put(PodIn("a", "p", Arr({other})));
  Remove("a/q");
  EXPECT_THAT(view_.OwnedBy(kPods, "c"), IsEmpty());
  EXPECT_THAT(Names(view_.OwnedBy(kPods, "o")), ElementsAre("p"));
}

TEST_F(ViewTest, KnowsWhatHasNoController) {
  Put(PodIn("a", "p"));
  Put(PodIn("a", "q", Arr({Obj({{"uid", "c"}, {"controller", true}})})));
  Put(PodIn("a", "r", Arr({Obj({{"uid", "o"}})})));
  Put(PodIn("a-b", "s"));
  EXPECT_THAT(Names(view_.Uncontrolled(kPods, "a")), ElementsAre("p", "r"));
  Put(PodIn("a", "p", Arr({Obj({{"uid", "c"}, {"controller", true}})})));
  Put(PodIn("a", "q"));
  Remove("a/r");
  EXPECT_THAT(Names(view_.Uncontrolled(kPods, "a")), ElementsAre("q"));
  EXPECT_THAT(view_.Uncontrolled(kNodes, "a"), IsEmpty());
}

TEST_F(ViewTest, FindsAnObjectByItsUid) {
  Put(PodIn("a", "p"));
  const ClusterView::Place* place = view_.Find("uid-p");
  ASSERT_NE(place, nullptr);
  EXPECT_EQ(place->resource, kPods);
  EXPECT_EQ(place->key, "a/p");
  Remove("a/p");
  EXPECT_EQ(view_.Find("uid-p"), nullptr);
}

}  // namespace
}  // namespace kp::controllers
