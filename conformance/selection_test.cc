#include "conformance/selection.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace kp::conformance {
namespace {

using testing::ElementsAre;

Catalogue Sample() {
  Catalogue catalogue;
  for (std::string id : {"apps/deployment/rolls", "apps/replicaset/adopts", "pods/phase/runs", "store/txn/atomic"}) {
    Entry entry;
    entry.id = id;
    entry.runs_on = {"sim", "process"};
    if (id == "store/txn/atomic") entry.profile = "roadmap";
    entry.basis = kBases[catalogue.entries.size()];
    catalogue.entries[id] = entry;
  }
  catalogue.retired["apps/gone/fact"] = "merged";
  return catalogue;
}

std::vector<std::string> Ids(const Selection& selection) {
  static const Catalogue catalogue = Sample();
  const auto chosen = Select(catalogue, selection);
  if (!chosen.ok()) return {chosen.error().message()};
  std::vector<std::string> ids;
  for (const Entry* entry : *chosen) ids.push_back(entry->id);
  return ids;
}

TEST(Selection, EachChoiceNarrows) {
  EXPECT_EQ(Ids({}).size(), 4u);
  EXPECT_THAT(Ids({.focus = {"replica", "phase"}}), ElementsAre("apps/replicaset/adopts", "pods/phase/runs"));
  EXPECT_THAT(Ids({.skip = {"apps/"}}), ElementsAre("pods/phase/runs", "store/txn/atomic"));
  EXPECT_THAT(Ids({.skip = {"rolls"}, .areas = {"apps"}}), ElementsAre("apps/replicaset/adopts"));
  EXPECT_THAT(Ids({.ids = {"store/txn/atomic", "pods/phase/runs"}}),
              ElementsAre("pods/phase/runs", "store/txn/atomic"));
  EXPECT_THAT(Ids({.rerun = std::set<std::string>{"apps/deployment/rolls"}}), ElementsAre("apps/deployment/rolls"));
}

TEST(Selection, RefusesANameThatItsAreasWouldDrop) {
  EXPECT_THAT(Ids({.focus = {"replica", "phase"}, .areas = {"apps"}}), ElementsAre("'phase' is not in the area apps"));
  EXPECT_THAT(Ids({.areas = {"apps"}, .ids = {"apps/deployment/rolls", "pods/phase/runs"}}),
              ElementsAre("'pods/phase/runs' is not in the area apps"));
  EXPECT_THAT(Ids({.focus = {"*s/*/r"}, .areas = {"apps"}}), ElementsAre("apps/deployment/rolls"));
}

TEST(Selection, DocumentationIncludesTheApiReference) {
  EXPECT_THAT(Ids({.bases = {"documentation"}}), ElementsAre("apps/deployment/rolls", "apps/replicaset/adopts"));
  EXPECT_THAT(Ids({.bases = {"api-reference"}}), ElementsAre("apps/replicaset/adopts"));
  EXPECT_THAT(Ids({.bases = {"roadmap", "implementation"}}), ElementsAre("pods/phase/runs", "store/txn/atomic"));
}

TEST(Selection, RefusesAnUnknownBasisAndOneThatLeavesNothing) {
  EXPECT_THAT(
      Ids({.bases = {"documentation", "docs"}}),
      ElementsAre("unknown basis 'docs'; expected one of documentation, api-reference, implementation, roadmap"));
  EXPECT_THAT(Ids({.areas = {"apps"}, .bases = {"roadmap"}}), ElementsAre("no behaviour is selected"));
}

TEST(Selection, AProfileLeavesOutEntriesOfTheOther) {
  EXPECT_EQ(Ids({.profile = "roadmap"}).size(), 4u);
  EXPECT_THAT(Ids({.skip = {"apps/"}, .profile = "upstream"}), ElementsAre("pods/phase/runs"));
}

TEST(Selection, ShardsAreDisjointAndTogetherTheWhole) {
  std::vector<std::string> all;
  for (int64_t index = 1; index <= 3; ++index) {
    for (const std::string& id : Ids({.shard = {index, 3}})) all.push_back(id);
  }
  std::ranges::sort(all);
  EXPECT_EQ(all, Ids({}));
}

TEST(Selection, RefusesWhatWouldRunNothing) {
  EXPECT_THAT(Ids({.areas = {"aps"}}), ElementsAre(testing::StartsWith("unknown area 'aps'; expected one of a")));
  EXPECT_THAT(Ids({.ids = {"apps/a/b"}}), ElementsAre("unknown behaviour 'apps/a/b'"));
  EXPECT_THAT(Ids({.ids = {"apps/gone/fact"}}), ElementsAre("behaviour 'apps/gone/fact' is retired: merged"));
  EXPECT_THAT(Ids({.ids = {"apps/gone/fact", "store/txn/atomic"}}), ElementsAre("store/txn/atomic"));
  EXPECT_THAT(Ids({.focus = {"nothing-like-it"}}), ElementsAre("no behaviour is selected"));
}

TEST(Selection, ParsesShards) {
  EXPECT_EQ(ParseShard("2/3")->index, 2);
  for (const char* text : {"", "2", "0/3", "4/3", "1/0", "1/2/3", "a/b", "-1/2"}) {
    EXPECT_FALSE(ParseShard(text).ok()) << text;
  }
}

TEST(Selection, PatternsMatchAnywhereWithStars) {
  struct {
    const char* pattern;
    const char* text;
    bool matches;
  } cases[] = {
      {"replica", "apps/replicaset/adopts", true},
      {"apps*adopts", "apps/replicaset/adopts", true},
      {"adopts*apps", "apps/replicaset/adopts", false},
      {"*", "x", true},
      {"aa", "a", false},
      {"a*a", "a", false},
  };
  for (const auto& c : cases) EXPECT_EQ(MatchesAnywhere(c.pattern, c.text), c.matches) << c.pattern;
}

TEST(NotApplicable, SaysWhichNeedOrBackEndIsMissing) {
  Entry entry;
  entry.runs_on = {"sim", "process"};
  entry.needs = {{"nodes", 2}, {"fast-time", 1}};
  EXPECT_EQ(NotApplicable(entry, "remote", {}).value().message, "does not run on remote");
  EXPECT_EQ(NotApplicable(entry, "sim", {{"nodes", 1}, {"fast-time", 1}}).value().message, "needs nodes>=2");
  EXPECT_EQ(NotApplicable(entry, "sim", {{"nodes", 2}}).value().message, "needs fast-time");
  EXPECT_EQ(NotApplicable(entry, "sim", {{"nodes", 3}, {"fast-time", 1}}), std::nullopt);
}

TEST(NotApplicable, NodesThatRunPodsAreRegistered) {
  const Entry entry{.needs = {{"registered-nodes", 2}}, .runs_on = {"remote"}};
  EXPECT_EQ(NotApplicable(entry, "remote", {{"nodes", 2}}), std::nullopt);
  EXPECT_EQ(NotApplicable(entry, "remote", {{"nodes", 1}}).value().message, "needs registered-nodes>=2");
}

TEST(NotApplicable, SaysWithWhichReleaseItCame) {
  Entry entry;
  entry.runs_on = {"remote"};
  EXPECT_EQ(NotApplicable(entry, "remote", {{"minor-release", 1}}), std::nullopt) << "without a release";
  entry.since = "1.10";
  EXPECT_EQ(NotApplicable(entry, "remote", {{"minor-release", 9}}).value().message, "new in Kubernetes 1.10");
  EXPECT_EQ(NotApplicable(entry, "remote", {{"minor-release", 10}}), std::nullopt);
  EXPECT_EQ(NotApplicable(entry, "remote", {{"minor-release", 11}}), std::nullopt);
  EXPECT_EQ(NotApplicable(entry, "remote", {}), std::nullopt) << "a cluster that does not say its release";
}

TEST(NotApplicable, SaysWithWhichReleaseItEnded) {
  const Entry entry{.until = "1.33", .runs_on = {"remote"}};
  EXPECT_EQ(NotApplicable(entry, "remote", {{"minor-release", 33}}), std::nullopt);
  EXPECT_EQ(NotApplicable(entry, "remote", {{"minor-release", 34}}).value().message, "removed after Kubernetes 1.33");
  EXPECT_EQ(NotApplicable(entry, "remote", {}), std::nullopt) << "a cluster that does not say its release";
}

TEST(MinorRelease, IsReadFromWhatServersSay) {
  EXPECT_EQ(MinorRelease("1.9"), 9);
  EXPECT_EQ(MinorRelease("v1.33.2 at https://host:6443"), 33);
  EXPECT_EQ(MinorRelease("v1.34.1-gke.1829001 at https://host"), 34);
  EXPECT_EQ(MinorRelease("v1.29.3-eks-1234"), 29);
  EXPECT_EQ(MinorRelease("v1.30.5+k3s1"), 30);
  EXPECT_EQ(MinorRelease("1.31+"), 31);
  EXPECT_EQ(MinorRelease("v1.37.0+kubeproof at http://127.0.0.1:1"), 37);
  for (const char* text : {"", "v", "1", "1.", "v2.1", "unknown version at https://1.33", " at https://host"}) {
    EXPECT_EQ(MinorRelease(text), std::nullopt) << text;
  }
}

TEST(MinorRelease, IsKnownOfAllThatCameLater) {
  for (const auto& [id, entry] : BuiltinCatalogue().entries) {
    EXPECT_TRUE(entry.since.empty() || MinorRelease(entry.since)) << id << ": " << entry.since;
    EXPECT_TRUE(entry.until.empty() || MinorRelease(entry.until)) << id << ": " << entry.until;
  }
}

}  // namespace
}  // namespace kp::conformance
