#include "conformance/catalogue.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <set>
#include <string>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::conformance {

std::vector<CatalogueFile> EmbeddedCatalogue();

namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr std::string_view kSources = R"(
- {id: UP:RS-04, words: a ReplicaSet adopts, page: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/}
)";
constexpr std::string_view kAdopts = R"(
- id: apps/replicaset/adopts-matching-orphan
  level: must
  source: [UP:RS-04]
  since: "1.13"
  until: "1.33"
  maps_to: ["[sig-apps] ReplicaSet should adopt matching pods"]
  given: a running Pod without controller whose labels match
  when: a ReplicaSet selecting it is created
  then: the ReplicaSet becomes its controller
  needs: [nodes>=2, fast-time]
  runs_on: [sim, process]
  profile: roadmap
)";

std::string Problems(std::string_view apps, std::string_view sources = kSources, std::string_view retired = "[]") {
  const auto catalogue = ParseCatalogue(
      {{"catalogue/apps.yaml", apps}, {"catalogue/sources.yaml", sources}, {"catalogue/retired.yaml", retired}});
  return catalogue.status().message();
}

std::string WithLine(std::string line) { return std::string(kAdopts) + "  " + line + "\n"; }

std::string WithReplaced(std::string_view from, std::string_view to) {
  std::string text(kAdopts);
  return text.replace(text.find(from), from.size(), to);
}

TEST(Catalogue, ReadsEveryFieldOfAnEntry) {
  const auto catalogue = ParseCatalogue({{"c/apps.yaml", kAdopts}, {"c/sources.yaml", kSources}});
  ASSERT_TRUE(catalogue.ok()) << catalogue.error().message();
  const Entry& entry = catalogue->entries.at("apps/replicaset/adopts-matching-orphan");
  EXPECT_EQ(entry.area(), "apps");
  EXPECT_EQ(entry.level, Level::kMust);
  EXPECT_THAT(entry.sources, ElementsAre("UP:RS-04"));
  EXPECT_EQ(entry.since, "1.13");
  EXPECT_EQ(entry.until, "1.33");
  EXPECT_THAT(entry.maps_to, ElementsAre("[sig-apps] ReplicaSet should adopt matching pods"));
  EXPECT_EQ(entry.when, "a ReplicaSet selecting it is created");
  EXPECT_THAT(entry.needs, ElementsAre(Need{"nodes", 2}, Need{"fast-time", 1}));
  EXPECT_THAT(entry.runs_on, ElementsAre("sim", "process"));
  EXPECT_EQ(entry.profile, "roadmap");
  EXPECT_EQ(catalogue->sources.at("UP:RS-04").words, "a ReplicaSet adopts");
}

TEST(Catalogue, NamesWhatIsWrongWithAnEntry) {
  EXPECT_THAT(Problems(WithReplaced("level: must", "level: shall")), HasSubstr("level 'shall' is not must"));
  EXPECT_THAT(Problems(WithReplaced("UP:RS-04", "UP:RS-99")), HasSubstr("sources.yaml does not explain UP:RS-99"));
  EXPECT_THAT(Problems(WithReplaced("  given:", "  givne:")), HasSubstr("unknown key 'givne'"));
  EXPECT_THAT(Problems(WithReplaced("  given:", "  givne:")), HasSubstr("given is missing"));
  EXPECT_THAT(Problems(WithReplaced("nodes>=2", "nodes>2")), HasSubstr("need 'nodes>2' is not"));
  EXPECT_THAT(Problems(WithReplaced("process]", "cloud]")), HasSubstr("runs_on 'cloud' is not"));
  EXPECT_THAT(Problems(WithReplaced("apps/", "Apps/")), HasSubstr("an id must be area/topic/fact"));
  EXPECT_THAT(Problems(WithReplaced("apps/", "pods/")), HasSubstr("belongs in the file of its area"));
  EXPECT_THAT(Problems(WithLine("when: again")), HasSubstr("'[0].when' occurs twice"));
  EXPECT_THAT(Problems(std::string(kAdopts) + std::string(kAdopts)), HasSubstr("the id occurs twice"));
  EXPECT_THAT(Problems("- id: [\n"), HasSubstr("catalogue/apps.yaml: "));
}

TEST(Catalogue, TakesALinkAsASourceWithoutAnExplanation) {
  EXPECT_EQ(Problems(WithReplaced("UP:RS-04", "\"https://kubernetes.io/docs/concepts/\""), "[]"), "");
}

constexpr std::string_view kSourcesOfEachBasis = R"(
- {id: DOC, words: w, page: "https://kubernetes.io/docs/concepts/"}
- {id: API, words: w, page: apps/v1 ReplicaSetSpec}
- {id: CODE, words: w, page: "https://github.com/kubernetes/kubernetes/pull/1"}
- {id: RM, words: w, page: roadmap 1.2}
)";

// The name of the entry's basis, or the problems of the catalogue.
std::string BasisWith(std::string_view sources, std::string_view line = "") {
  const std::string entry = "- {id: apps/a/b, level: must, given: g, when: w, then: t, runs_on: [sim], " +
                            std::string(line) + "source: [" + std::string(sources) + "]}";
  const auto catalogue = ParseCatalogue({{"c/apps.yaml", entry}, {"c/sources.yaml", kSourcesOfEachBasis}});
  return catalogue.ok() ? std::string(BasisName(*catalogue->entries.at("apps/a/b").basis))
                        : catalogue.error().message();
}

TEST(Catalogue, DerivesTheBasisFromTheStrongestSource) {
  EXPECT_EQ(BasisWith("RM"), "roadmap");
  EXPECT_EQ(BasisWith("CODE, RM"), "implementation");
  EXPECT_EQ(BasisWith("CODE, API, RM"), "api-reference");
  EXPECT_EQ(BasisWith("API, CODE, DOC"), "documentation");
  EXPECT_EQ(BasisWith("DOC, RM", "profile: roadmap, "), "roadmap");
}

TEST(Catalogue, LetsAnEntryDeclareOnlyAWeakerBasis) {
  EXPECT_EQ(BasisWith("DOC, CODE", "basis: implementation, "), "implementation");
  EXPECT_EQ(BasisWith("CODE", "basis: documentation, "),
            "apps/a/b: basis must be weaker than the derived one, implementation");
  EXPECT_THAT(BasisWith("DOC", "basis: documentation, "), HasSubstr("must be weaker"));
  EXPECT_THAT(BasisWith("DOC", "basis: code, "), HasSubstr("apps/a/b: unknown basis 'code'"));
}

TEST(Catalogue, RefusesASourceWithoutABasis) {
  EXPECT_THAT(BasisWith("DOC, 'https://example.com/blog'"), HasSubstr("gives the basis of 'https://example.com/blog'"));
  EXPECT_THAT(Problems(kAdopts, "[{id: 'UP:RS-04', words: w, page: hearsay}]"), HasSubstr("UP:RS-04: no rule"));
}

TEST(Catalogue, RefusesARetiredId) {
  EXPECT_THAT(Problems(kAdopts, kSources, "[{id: apps/replicaset/adopts-matching-orphan, reason: split}]"),
              HasSubstr("the id is retired"));
}

TEST(Catalogue, ReadsSourcesFromSeveralFiles) {
  const auto catalogue = ParseCatalogue({{"c/apps.yaml", kAdopts}, {"c/sources-apps.yaml", kSources}});
  ASSERT_TRUE(catalogue.ok()) << catalogue.status().message();
  EXPECT_TRUE(catalogue->sources.contains("UP:RS-04"));
}

TEST(Catalogue, ListsAllProblemsAtOnce) {
  const std::string problems = Problems(WithReplaced("level: must", "level: shall"), "[]");
  EXPECT_THAT(problems, HasSubstr("is not must"));
  EXPECT_THAT(problems, HasSubstr("does not explain"));
}

TEST(Catalogue, ReadsWhatOfficialTestsNeed) {
  const auto read = [](std::string_view text) { return ParseCatalogue({{"c/official.yaml", text}}); };
  const auto catalogue = read("[{tests: [one]}, {needs: webhooks, tests: [two, three]}]");
  ASSERT_TRUE(catalogue.ok()) << catalogue.status().message();
  EXPECT_EQ(catalogue->official.at("one"), "");
  EXPECT_EQ(catalogue->official.at("three"), "webhooks");
  EXPECT_THAT(read("[{tests: [one]}, {tests: [one]}]").status().message(), HasSubstr("one: listed twice"));
}

TEST(Catalogue, TheBuiltinOneIsValid) { EXPECT_NO_FATAL_FAILURE(BuiltinCatalogue()); }

TEST(Catalogue, TheConversionToJsonLosesNothing) {
  ASSERT_FALSE(EmbeddedCatalogue().empty());
  for (const auto& [name, json] : EmbeddedCatalogue()) {
    std::ifstream file{std::string(name)};
    const std::string yaml(std::istreambuf_iterator<char>(file), {});
    std::vector<std::string> repeated;
    EXPECT_TRUE(api::ParseYaml(yaml, {.duplicate_keys = &repeated}).value() == api::ParseJson(json).value()) << name;
    EXPECT_THAT(repeated, testing::IsEmpty()) << name;
  }
}

TEST(Catalogue, EachOfficialTestIsCoveredOrNeedsSomething) {
  const Catalogue& catalogue = BuiltinCatalogue();
  std::set<std::string> covered;
  for (const auto& [id, entry] : catalogue.entries) {
    for (const std::string& test : entry.maps_to) {
      EXPECT_TRUE(catalogue.official.contains(test)) << id << " maps to an unknown test: " << test;
      covered.insert(test);
    }
  }
  for (const auto& [test, needs] : catalogue.official) {
    EXPECT_TRUE(covered.contains(test) || !needs.empty()) << test << ": official.yaml does not say what it needs";
  }
}

}  // namespace
}  // namespace kp::conformance
