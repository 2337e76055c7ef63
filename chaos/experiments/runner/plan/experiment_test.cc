#include "chaos/experiments/runner/plan/experiment.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/plan/coverage.h"
#include "chaos/experiments/runner/plan/experiment_library.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

using ::testing::HasSubstr;

constexpr std::string_view kHead = "apiVersion: chaos.kubeproof/v1\nkind: Experiment\nmetadata: {name: x}\n";

std::string Spec(const std::string& probe, const std::string& fault) {
  return std::string(kHead) + "spec:\n  steadyState:\n  - " + probe + "\n  faults:\n  - " + fault + "\n";
}

constexpr char kProbe[] = "{name: answers, path: /readyz}";

std::string ErrorOf(const std::string& text) { return Experiment::Parse(text).status().message(); }

TEST(Experiment, HasDefaults) {
  const auto experiment = Experiment::Parse(Spec(kProbe, "{fault: kill}"));
  ASSERT_TRUE(experiment.ok()) << experiment.status().message();
  EXPECT_EQ(experiment->members, 3);
  EXPECT_EQ(experiment->recover_within, 30s);
  const PlannedBreak& fault = experiment->faults.at(0);
  EXPECT_EQ(fault.ToString(), "kill one");
  EXPECT_EQ(fault.at, TimeRange());
  EXPECT_EQ(fault.lasts, (TimeRange{2s, 2s}));
}

TEST(Experiment, SaysWhatIsWrongAndWhere) {
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: kill, targt: leader}")), "unknown field \"spec.faults[0].targt\"");
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{target: leader}")), "spec.faults[0].fault: Required value");
  EXPECT_THAT(ErrorOf(Spec(kProbe, "{fault: kil}")),
              HasSubstr("spec.faults[0].fault: unknown fault \"kil\"; expected one of kill,"));
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: kill, at: soon}")),
            "spec.faults[0].at: expected a time like 2s, or 1s-3s, not \"soon\"");
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: delete-pods, count: 0}")),
            "spec.faults[0].count: expected a number, a percentage such as 50%, or all");
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: drain, target: leader}")),
            "spec.faults[0].target: drain has no target: use objects and count");
  EXPECT_THAT(ErrorOf(Spec("{name: a}", "{fault: kill}")),
              HasSubstr("needs one of object, path, http, prometheus, dns, key and command"));
  EXPECT_THAT(ErrorOf(Spec("{name: a, object: {apiVersion: v1, kind: Pod}, expect: self.}", "{fault: kill}")),
              HasSubstr("spec.steadyState[0].expect: ERROR: <input>:1:6: Syntax error"));
  EXPECT_THAT(ErrorOf(Spec("{name: a, command: [a], expect: self}", "{fault: kill}")),
              HasSubstr("expect needs something that answers"));
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: stale-reads, probability: 0.5}")),
            "spec.faults[0].probability: stale-reads does not take this field");
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: kill, resource: pods}")),
            "spec.faults[0].resource: only API faults take this field");
  EXPECT_THAT(ErrorOf("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"), HasSubstr("spec"));
  EXPECT_EQ(ErrorOf("- a\n- b\n"), "expected one experiment in the file");
}

TEST(Experiment, RefusesWhatNoBackEndHasByName) {
  for (const char* name : {"jvm", "gpu", "kernel", "block-device", "cloud"}) {
    EXPECT_THAT(ErrorOf(Spec(kProbe, "{fault: " + std::string(name) + "}")),
                HasSubstr(std::string(name) + " is not supported: "));
  }
}

TEST(Experiment, RefusesFieldsThatWouldLimitNothing) {
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: partition, direction: in}")),
            "spec.faults[0].direction: partition does not take this field here");
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: tampered-read, resource: pods}")),
            "spec.faults[0].patch: tampered-read needs one");
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: change-object, patch: {a: b}}")),
            "spec.faults[0].object: change-object needs one");
  EXPECT_THAT(ErrorOf(Spec(kProbe, "{fault: delete-object, object: {apiVersion: v1, kind: Namespace, name: shop}}")),
              HasSubstr("only an object from spec.objects can be deleted"));
  EXPECT_THAT(ErrorOf(Spec(kProbe, "{fault: kill, when: {entry: 4, kind: Pod}}")), HasSubstr("needs either entry, or"));
  EXPECT_EQ(ErrorOf(Spec(kProbe, "{fault: clock-skew, objects: {}, amount: -1h}")), "");
}

TEST(Experiment, RunsWithUnusedFieldsThatEarlierReleasesTook) {
  for (const std::string fault : {"partition", "delete-pods", "stale-reads"}) {
    const auto experiment = Experiment::Parse(Spec(kProbe, "{fault: " + fault + ", port: 80}"));
    ASSERT_TRUE(experiment.ok()) << experiment.status().message();
    EXPECT_THAT(experiment->about, HasSubstr("ignored: spec.faults[0].port"));
  }
  EXPECT_EQ(Experiment::Parse(Spec(kProbe, "{fault: partition, objects: {}, port: 80}"))->about, "");
}

TEST(Experiment, KeepsTheDrawsOfFaultsThatStay) {
  const auto experiment = Experiment::Parse(Spec(kProbe, "{fault: kill}\n  - {fault: pause}"));
  ASSERT_TRUE(experiment.ok());
  const auto fewer = Experiment::Parse(api::ToYaml(experiment->With({experiment->faults.at(1)}, 7)));
  ASSERT_TRUE(fewer.ok()) << fewer.status().message();
  ASSERT_EQ(fewer->faults.size(), 1U);
  EXPECT_EQ(fewer->faults.at(0).name, "2") << "by its name a fault draws its targets and times";
  EXPECT_EQ(fewer->seed, 7U);
}

TEST(Experiment, BreaksTheApiForItsClients) {
  const auto experiment = Experiment::Parse(Spec(kProbe, "{fault: throttle, target: shop, resource: pods}"));
  ASSERT_TRUE(experiment.ok()) << experiment.status().message();
  EXPECT_TRUE(experiment->BreaksApi());
  EXPECT_EQ(experiment->faults.at(0).ToString(), "throttle shop pods");
  EXPECT_FALSE(Experiment::Parse(Spec(kProbe, "{fault: kill}"))->BreaksApi());
}

TEST(Experiment, CoversFaultsOfComponents) {
  const auto experiment = Experiment::Parse(
      Spec(kProbe, "{fault: kill, target: leader}\n  - {fault: kill, target: scheduler-0}\n  - {fault: conflict}"));
  ASSERT_TRUE(experiment.ok());
  std::vector<std::string> covered;
  for (const CoverageCell& cell : CoverageOf({*experiment})) {
    if (!cell.experiments.empty()) covered.push_back(cell.fault + " " + cell.component);
  }
  EXPECT_THAT(covered, ::testing::ElementsAre("kill store", "kill scheduler", "conflict controller-manager",
                                              "conflict scheduler", "conflict kubelet", "conflict programs"));
}

TEST(Experiment, LibraryIsValid) {
  EXPECT_FALSE(Library().empty());
  for (const auto& [name, text] : Library()) {
    const auto experiment = Experiment::Parse(text);
    ASSERT_TRUE(experiment.ok()) << name << ": " << experiment.status().message();
    EXPECT_EQ(experiment->name, name);
    EXPECT_FALSE(experiment->about.empty()) << name;
  }
}

TEST(Share, IsANumberOrAPart) {
  EXPECT_EQ(Share::Parse(2)->Of(5), 2U);
  EXPECT_EQ(Share::Parse(9)->Of(5), 5U);
  EXPECT_EQ(Share::Parse("50%")->Of(5), 2U);
  EXPECT_EQ(Share::Parse("10%")->Of(5), 1U) << "an experiment that breaks nothing shows nothing";
  EXPECT_EQ(Share::Parse("all")->Of(5), 5U);
  EXPECT_FALSE(Share::Parse("101%").ok());
  EXPECT_FALSE(Share::Parse(0).ok());
  EXPECT_FALSE(Share::Parse("some").ok());
}

}  // namespace
}  // namespace kp::chaos
