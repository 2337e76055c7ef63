#include "conformance/trials/model.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/catalogue.h"
#include "conformance/fibers.h"
#include "conformance/runner.h"
#include "conformance/trials/contradictions.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "reference/api/codecs/yaml.h"
#include "reports/version_range.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;
using reports::Outcome;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

constexpr Rule kNoSevens{"No number is 7 or more.", "numbers/"};

class Models : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(cluster_.AwaitReady()); }

  reports::TestResult Run(const Model& model, uint64_t seed = 1, bool tolerates_contradictions = true) {
    static const Model* current = nullptr;
    current = &model;
    Job job{.behaviour = {.id = "properties/test/model", .body = [](Context& t) { CheckModel(t, *current); }},
            .seed = seed,
            .salt = ++runs_,
            .tolerates_contradictions = tolerates_contradictions};
    return RunJob(job, cluster_);
  }

  fixtures::SimCluster cluster_{{}};
  uint64_t runs_ = 0;
};

Value DrawNumbers(Draw& draw) {
  return draw.List("numbers", 0, 6, [](Draw& item) { return Value(item.Between("number", 0, 9)); });
}

Model Checking(std::function<void(Trial&, const Value&)> check) {
  return {.generate = DrawNumbers, .check = std::move(check), .outcomes = {"seen"}, .trials = 20, .at_once = 4};
}

void Agree(Trial& t, const Value& /*input*/) {
  t.Equal(kNoSevens, "one", 1, 1);
  t.Saw("seen");
}

void StoreNumbers(Trial& t, const Value& numbers) {
  for (size_t i = 0; i < numbers.size(); ++i) {
    const Value data = Obj({{"number", std::to_string(numbers[i].AsInt())}});
    t.MustCreate(client::kConfigMaps, Obj({{"metadata", Obj({{"name", t.Name(std::to_string(i))}})}, {"data", data}}));
  }
  for (const Value& number : numbers.items()) t.InRange(kNoSevens, "a number", number.AsInt(), 0, 6);
  t.Saw("seen");
}

TEST_F(Models, AFailureIsShrunkToTheSmallestManifests) {
  const reports::TestResult result = Run(Checking(StoreNumbers));
  EXPECT_EQ(result.outcome, Outcome::kFail);
  EXPECT_THAT(result.message, HasSubstr("a number is 7, but must be at most 6"));
  EXPECT_THAT(result.message, HasSubstr("https://kubernetes.io/docs/numbers/"));
  EXPECT_EQ(result.exploration.actual, "7");
  const auto manifests = api::ParseYamlDocuments(result.exploration.counterexample);
  ASSERT_TRUE(manifests.ok());
  ASSERT_EQ(manifests->size(), 2U);
  EXPECT_EQ((*manifests)[0]["kind"], Value("Namespace"));
  EXPECT_EQ((*manifests)[1]["kind"], Value("ConfigMap"));
  EXPECT_EQ((*manifests)[1]["metadata"]["namespace"], (*manifests)[0]["metadata"]["name"]);
  EXPECT_EQ((*manifests)[1]["data"]["number"], Value("7"));
}

TEST_F(Models, TheFirstLineOfAFailureIsWholeEvenWithALargeValue) {
  const reports::TestResult result = Run(Checking([](Trial& t, const Value&) {
    t.Equal(kNoSevens, "the object", Obj({{"a", std::string(200, 'a')}, {"b", 7}}), nullptr);
  }));
  EXPECT_THAT(result.message, testing::StartsWith("this rule does not hold: No number is 7 or more.\nthe object is"));
}

// Half of the trials meet the contradiction.
Model Contradicted(const char* name) {
  return Checking([name](Trial& t, const Value& input) {
    Agree(t, input);
    t.Equal(kNoSevens, "the parity", input.size() % 2, 0, name);
  });
}

TEST_F(Models, AKnownContradictionIsCountedUnlessTheRunIsStrict) {
  const reports::TestResult result = Run(Contradicted("aggregation-keeps-manual-rules"));
  EXPECT_EQ(result.outcome, Outcome::kPass);
  EXPECT_TRUE(result.exploration.contradictions.contains("aggregation-keeps-manual-rules"));
  EXPECT_EQ(Run(Contradicted("aggregation-keeps-manual-rules"), 1, false).outcome, Outcome::kFail);
}

TEST_F(Models, AContradictionThatAPatchReleaseHasFixedFailsTheBundledCluster) {
  EXPECT_EQ(Run(Contradicted("affinity-selects-excluded-namespaces")).outcome, Outcome::kFail);
}

TEST_F(Models, AKnownContradictionDoesNotHideOneThatTheReleaseLacks) {
  const auto meeting = [](const char* name) {
    return Checking([name](Trial& t, const Value& input) {
      Agree(t, input);
      EXPECT_THROW(t.Equal(kNoSevens, "the first number", 7, 0, name), Violation);
      t.Equal(kNoSevens, "the second number", 8, 0, "aggregation-keeps-manual-rules");
    });
  };
  EXPECT_EQ(Run(meeting("finalizers-do-not-cause-202")).outcome, Outcome::kPass);
  const reports::TestResult result = Run(meeting("host-ports-of-sidecars-are-ignored"));
  EXPECT_EQ(result.outcome, Outcome::kFail);
  EXPECT_THAT(result.message, testing::StartsWith("the first number is 7"));
}

TEST_F(Models, TheInputsDependOnlyOnTheSeed) {
  const auto inputs_of = [&](uint64_t seed) {
    std::vector<Value> inputs;
    Run(Checking([&](Trial& t, const Value& input) { inputs.push_back(input), Agree(t, input); }), seed);
    return inputs;
  };
  const std::vector<Value> first = inputs_of(1);
  EXPECT_EQ(first.size(), 20U);
  EXPECT_TRUE(first == inputs_of(1));
  EXPECT_FALSE(first == inputs_of(2));
}

TEST_F(Models, APassNeedsEveryOutcome) {
  Model model = Checking(Agree);
  EXPECT_EQ(Run(model).outcome, Outcome::kPass);
  model.outcomes.emplace_back("never");
  EXPECT_EQ(Run(model).outcome, Outcome::kInconclusive);
}

TEST_F(Models, ATrialWithoutAnExpectationShowsNothing) {
  const reports::TestResult result = Run(Checking([](Trial& t, const Value&) { t.Saw("seen"); }));
  EXPECT_EQ(result.outcome, Outcome::kInconclusive);
  EXPECT_EQ(result.exploration.trials, 0);
}

TEST_F(Models, AModelWhoseTrialsAPolicyRejectsIsNotApplicable) {
  EXPECT_EQ(Run(Checking([](Trial& t, const Value&) { t.NotApplicable("rejected"); })).outcome,
            Outcome::kNotApplicable);
}

TEST_F(Models, AValueThatNeverComesIsATimeout) {
  const reports::TestResult result = Run(Checking([](Trial& t, const Value&) {
    t.Becomes(
        kNoSevens, "the number", [] { return Value(7); }, 6);
  }));
  EXPECT_EQ(result.outcome, Outcome::kFail);
  EXPECT_TRUE(result.timed_out);
  EXPECT_THAT(result.message, HasSubstr("the number stays 7, but must be 6"));
}

TEST_F(Models, ATrialLeavesNoObjectEvenWithAFinalizer) {
  Model model = Checking([](Trial& t, const Value& input) {
    t.Equal(kNoSevens, "the objects of earlier trials", t.MustList(client::kSecrets).size(), 0);
    t.MustCreate(client::kSecrets, t.Filled(Yaml("{metadata: {name: $T-a, finalizers: [kubeproof.test/hold]}}")));
    Agree(t, input);
  });
  model.own_namespaces = true;
  const reports::TestResult result = Run(model);
  EXPECT_EQ(result.outcome, Outcome::kPass) << result.message;
}

TEST_F(Models, TheSchemaShowsWhatWasNeverGenerated) {
  Model model = Checking([](Trial& t, const Value& input) {
    t.Must(t.Create(client::kPods, t.Filled(Yaml(R"({metadata: {name: $T}, spec: {containers: [{name: c, image: i}],
                                                     tolerations: [{operator: Exists}]}})")),
                    {.dry_run = true}),
           "create");
    Agree(t, input);
  });
  model.covers = {{client::kPods, "spec.tolerations"}};
  const std::vector<std::string> unused = Run(model).exploration.never_generated;
  EXPECT_THAT(unused, Contains("pods spec.tolerations.tolerationSeconds"));
  EXPECT_THAT(unused, Not(Contains("pods spec.tolerations.operator")));
  EXPECT_THAT(unused, Not(Contains("pods spec.tolerations.operator=Exists")));
}

TEST_F(Models, FibersInterleaveAndKeepTheirOwnExceptions) {
  FiberCluster fibers(cluster_);
  std::vector<int> ends;
  fibers.Concurrently(3, [&](int number) {
    try {
      try {
        throw number;
      } catch (int) {
        fibers.Pump([] { return false; }, number == 1 ? 3s : 1s + number * 100ms);
        throw;
      }
    } catch (int caught) {
      EXPECT_EQ(caught, number);
      ends.push_back(number);
    }
  });
  EXPECT_THAT(ends, ElementsAre(0, 2, 1));
  EXPECT_THROW(fibers.Concurrently(2, [](int number) { throw number; }), int);
}

TEST(Contradictions, EachIsACompleteDraftAboutAModel) {
  std::set<std::string> names;
  for (const Contradiction& each : KnownContradictions()) {
    EXPECT_TRUE(names.insert(each.name).second) << each.name;
    EXPECT_TRUE(BuiltinCatalogue().entries.contains(each.model)) << each.name;
    EXPECT_TRUE(reports::HasVersion(each.target, each.seen.substr(0, each.seen.find(',')))) << each.name;
    for (const std::string& text : {each.name, each.page, each.documented, each.observed, each.proposal}) {
      EXPECT_FALSE(text.empty()) << each.name;
    }
  }
}

}  // namespace
}  // namespace kp::conformance
