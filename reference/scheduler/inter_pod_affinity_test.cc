#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/scheduler/explain.h"
#include "reference/scheduler/test_cluster.h"

namespace kp::scheduler {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr char kRequired[] = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr char kPreferred[] = "preferredDuringSchedulingIgnoredDuringExecution";
constexpr char kMisses[] = "node(s) didn't match pod affinity rules";
constexpr char kAvoids[] = "node(s) didn't match pod anti-affinity rules";
constexpr char kIsAvoided[] = "node(s) didn't satisfy existing pods anti-affinity rules";

Value Host(std::string_view name, std::string_view zone) {
  return Node(name, "4", Obj({{"host", name}, {"zone", zone}}));
}

Value App(std::string_view name, std::string_view app, std::string_view node = "", std::string_view ns = "default") {
  return Pod(name, "1", node)
      .With({"metadata", "labels"}, Obj({{"app", app}, {"version", "1"}}))
      .With({"metadata", "namespace"}, ns);
}

// Pods with this label, in the same domain of `key`.
Value Term(std::string_view app, std::string_view key) {
  return Obj({{"labelSelector", Obj({{"matchLabels", Obj({{"app", app}})}})}, {"topologyKey", key}});
}

Value Avoiding(const Value& pod, const Value& term) {
  return pod.With({"spec", "affinity", "podAntiAffinity", kRequired}, Arr({term}));
}

Value Wanting(const Value& pod, std::initializer_list<Value> terms) {
  return pod.With({"spec", "affinity", "podAffinity", kRequired}, Arr(terms));
}

// `side` is podAffinity or podAntiAffinity.
Value Preferring(const Value& pod, std::string_view side, int weight, const Value& term) {
  return pod.With({"spec", "affinity", side, kPreferred}, Arr({Obj({{"weight", weight}, {"podAffinityTerm", term}})}));
}

std::string Refused(int count, const std::string& reason) {
  const std::string number = std::to_string(count);
  return "0/" + number + " nodes are available: " + number + " " + reason + ".";
}

TEST(InterPodAffinity, KeepsAPodFromTheDomainsOfThoseItAvoids) {
  ClusterState cluster = Holding({Host("a", "1"), Host("b", "1"), Host("c", "2")}, {App("x", "db", "a")});
  for (uint64_t seed = 1; seed < 10; ++seed) {
    EXPECT_NE(Decide(Avoiding(App("p", "web"), Term("db", "host")), cluster, seed).node, "a");
    EXPECT_EQ(Decide(Avoiding(App("p", "web"), Term("db", "zone")), cluster, seed).node, "c");
  }
}

TEST(InterPodAffinity, NamesTheRuleOfThePodBeforeThoseOfOthers) {
  const Value web = Avoiding(App("x", "web", "a"), Term("web", "host"));
  ClusterState cluster = Holding({Host("a", "1")}, {web});
  EXPECT_EQ(Decide(Avoiding(App("p", "web"), Term("web", "host")), cluster).message, Refused(1, kAvoids));
  EXPECT_EQ(Decide(App("p", "web"), cluster).message, Refused(1, kIsAvoided));
  EXPECT_EQ(Decide(App("p", "db"), cluster).node, "a");
}

TEST(InterPodAffinity, ANodeWithoutTheLabelIsNearNobody) {
  ClusterState cluster = Holding({Node("a")}, {App("x", "db", "a")});
  EXPECT_EQ(Decide(Avoiding(App("p", "web"), Term("db", "host")), cluster).node, "a");
}

TEST(InterPodAffinity, TermsAreAboutTheNamespaceOfTheirPodUnlessTheyNameOthers) {
  ClusterState cluster = Holding({Host("a", "1")}, {App("x", "db", "a", "other")});
  Value term = Term("db", "host");
  EXPECT_EQ(Decide(Avoiding(App("p", "web"), term), cluster).node, "a");
  term = term.With("namespaces", Arr({"other"}));
  EXPECT_EQ(Decide(Avoiding(App("p", "web"), term), cluster).message, Refused(1, kAvoids));
}

TEST(InterPodAffinity, LabelKeysDoNotFollowLaterLabels) {
  const Value term = Term("web", "host").With("matchLabelKeys", Arr({"version"}));
  const Value relabelled = Avoiding(App("x", "web", "a"), term).With({"metadata", "labels", "version"}, "2");
  ClusterState cluster = Holding({Host("a", "1")}, {relabelled});
  EXPECT_EQ(Decide(App("p", "web"), cluster).node, "");
}

TEST(InterPodAffinity, APodThatGoesIsAvoidedNoMore) {
  ClusterState cluster = Holding({Host("a", "1")}, {Avoiding(App("x", "web", "a"), Term("web", "host"))});
  cluster.RemovePod("default/x");
  EXPECT_TRUE(cluster.demands().empty());
  EXPECT_EQ(Decide(App("p", "web"), cluster).node, "a");
}

TEST(InterPodAffinity, TakesAPodToTheDomainsOfThoseItWants) {
  ClusterState cluster = Holding({Host("a", "1"), Host("b", "2"), Host("c", "2")}, {App("x", "db", "b")});
  for (uint64_t seed = 1; seed < 10; ++seed) {
    EXPECT_EQ(Decide(Wanting(App("p", "web"), {Term("db", "host")}), cluster, seed).node, "b");
    EXPECT_NE(Decide(Wanting(App("p", "web"), {Term("db", "zone")}), cluster, seed).node, "a");
  }
  EXPECT_EQ(Decide(Wanting(App("p", "web"), {Term("cache", "zone")}), cluster).message, Refused(3, kMisses));
}

TEST(InterPodAffinity, OnlyAPodThatMatchesAllTermsIsWanted) {
  ClusterState cluster = Holding({Host("a", "1")}, {App("x", "db", "a"), App("y", "cache", "a")});
  const Value both = Wanting(App("p", "web"), {Term("db", "host"), Term("cache", "host")});
  EXPECT_EQ(Decide(both, cluster).message, Refused(1, kMisses));
}

TEST(InterPodAffinity, TheFirstOfAGroupIsPlacedWhereTheGroupCanBe) {
  const Value first = Wanting(App("p", "web"), {Term("web", "zone")});
  EXPECT_EQ(Decide(first, Holding({Node("a"), Host("b", "1")})).node, "b");
  // The group has begun elsewhere.
  EXPECT_EQ(Decide(first, Holding({Host("b", "1"), Host("c", "2")}, {App("x", "web", "c")})).node, "c");
}

TEST(InterPodAffinity, NamespacesAreSelectedByTheirLabels) {
  ClusterState cluster = Holding({Host("a", "1")}, {App("x", "db", "a", "other")});
  cluster.SetNamespace(Obj({{"metadata", Obj({{"name", "other"}, {"labels", Obj({{"team", "1"}})}})}}));
  const auto in_team = [](std::string_view team) {
    return Term("db", "host").With("namespaceSelector", Obj({{"matchLabels", Obj({{"team", team}})}}));
  };
  EXPECT_EQ(Decide(Wanting(App("p", "web"), {in_team("1")}), cluster).node, "a");
  EXPECT_EQ(Decide(Wanting(App("p", "web"), {in_team("2")}), cluster).node, "");
  // No condition is every namespace, and the pod's own is no exception.
  const Value all = Term("db", "host").With("namespaceSelector", Value::EmptyObject());
  EXPECT_EQ(Decide(Avoiding(App("p", "web"), all), cluster).message, Refused(1, kAvoids));
}

TEST(InterPodAffinity, PreferencesOfThePodDecideAmongNodesThatFit) {
  ClusterState cluster = Holding({Host("a", "1"), Host("b", "2")}, {App("x", "db", "a"), App("y", "cache", "b")});
  EXPECT_EQ(Decide(Preferring(App("p", "web"), "podAffinity", 10, Term("db", "zone")), cluster).node, "a");
  EXPECT_EQ(Decide(Preferring(App("p", "web"), "podAntiAffinity", 10, Term("db", "zone")), cluster).node, "b");
}

TEST(InterPodAffinity, PreferencesOfOthersCountToo) {
  const auto holding = [](const Value& pod) {
    return Holding({Host("a", "1"), Host("b", "2")}, {pod, App("y", "cache", "b")});
  };
  const Value db = App("x", "db", "a");
  EXPECT_EQ(Decide(App("p", "web"), holding(Preferring(db, "podAffinity", 10, Term("web", "zone")))).node, "a");
  EXPECT_EQ(Decide(App("p", "web"), holding(Preferring(db, "podAntiAffinity", 10, Term("web", "zone")))).node, "b");
  EXPECT_EQ(Decide(App("p", "web"), holding(Wanting(db, {Term("web", "zone")}))).node, "a");
}

TEST(InterPodAffinity, IsExplainedWithTheNamespacesAsTheyAre) {
  const Value in_team = Term("db", "host").With("namespaceSelector", Obj({{"matchLabels", Obj({{"team", "1"}})}}));
  const Value team = Obj({{"metadata", Obj({{"name", "other"}, {"labels", Obj({{"team", "1"}})}})}});
  const Value pod = Avoiding(App("p", "web"), in_team);
  const Decision decision = ExplainPod(pod, {Host("a", "1")}, {App("x", "db", "a", "other")}, {team});
  EXPECT_THAT(FormatExplanation(pod, decision),
              testing::HasSubstr("  a: refused by InterPodAffinity: " + std::string(kAvoids) + "\n"));
}

}  // namespace
}  // namespace kp::scheduler
