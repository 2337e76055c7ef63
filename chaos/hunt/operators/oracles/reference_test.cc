#include "chaos/hunt/operators/oracles/reference.h"

#include <gtest/gtest.h>

#include "chaos/hunt/operators/hunted_operator.h"
#include "chaos/hunt/operators/oracles/change_oracles.h"
#include "chaos/hunt/operators/oracles/health.h"
#include "chaos/hunt/operators/oracles/signature.h"
#include "chaos/hunt/search/finding.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos::operators {
namespace {

using search::LinesOf;
using Problems = std::vector<std::string>;

RunRecord RunEndingWith(Observation end) { return {.steps = {{std::move(end)}}}; }
Fields FieldsOfYaml(std::string_view text) { return FieldsOf(true, *api::ParseYaml(text)); }

TEST(Fields, IgnoreTheOrderOfListsAndTheValuesOfOneRun) {
  EXPECT_EQ(
      FieldsOfYaml("{ports: [{name: a, port: 1}, {name: b, port: 2}], args: [x, z], at: '2026-01-02T03:04:05Z'}"),
      FieldsOfYaml("{ports: [{name: b, port: 2}, {name: a, port: 1}], args: [z, x], at: '2027-01-02T03:04:06Z'}"));
  EXPECT_EQ(FieldsOfYaml("url: http://10.128.0.7:80"), FieldsOfYaml("url: http://10.128.1.9:80"));
  EXPECT_NE(FieldsOfYaml("url: http://10.128.0.7:80"), FieldsOfYaml("url: http://10.128.0.7:81"));
  EXPECT_NE(FieldsOfYaml("cidr: 10.1.0.0/16"), FieldsOfYaml("cidr: 10.2.0.0/16"));
}

TEST(Reference, LearnsAPathThatVaries) {
  const auto with = [](const std::string& pod, const char* data = "1") {
    return Observation{.state = {{"configmaps a/lock", {{{"owners[" + pod + "].kind", "Pod"}, {"data.a", data}}}}}};
  };
  const Reference reference({RunEndingWith(with("op-b2c")), RunEndingWith(with("op-x9z"))});
  EXPECT_EQ(LinesOf(reference.WrongState(0, with("op-k7l"))), Problems{});
  EXPECT_EQ(LinesOf(reference.WrongState(0, with("op-k7l", "2"))), Problems{"configmaps a/lock: data.a is 2, not 1"});
}

TEST(Questions, AreNotNewForAnotherAddressOrPod) {
  const std::set<std::string> known = {"exec: cli -h 10.128.0.7 info", "logs: db-0-x7bcd/db"};
  EXPECT_EQ(NewQuestion(known, {"exec: cli -h 10.128.2.19 info", "logs: db-1-zzqrt/db"}), "");
  EXPECT_EQ(NewQuestion(known, {"exec: cli -h 10.128.0.7 failover"}), "exec: cli -h 10.128.0.7 failover");
}

TEST(Causes, TellObjectsApartButNotSamples) {
  const auto of = [](const std::string& key, const std::string& owner) {
    return CausesOf(WithCauses({AboutObject(rule::kMissing, key, "is missing")}, owner));
  };
  EXPECT_NE(of("configmaps a/db-users", "db"), of("configmaps a/db-grants", "db"));
  EXPECT_EQ(of("configmaps a/db-users", "db"), of("configmaps b/shop-users", "shop"));
}

TEST(Reference, LearnsRandomNames) {
  const auto with = [](const std::vector<std::string>& suffixes) {
    Observation seen;
    for (const std::string& suffix : suffixes) seen.state["deployments a/worker-" + suffix] = {{{"id", suffix}}};
    return seen;
  };
  const Reference reference({RunEndingWith(with({"0a1b2c3d4e"})), RunEndingWith(with({"5f6a7b8c9d"}))});
  EXPECT_EQ(LinesOf(reference.WrongState(0, reference.General(with({"ffffffff00"})))), Problems{});
  EXPECT_EQ(LinesOf(reference.WrongState(0, reference.General(with({"ffffffff00", "eeeeeeee11"})))),
            Problems{"deployments a/worker-* exists 2 times, not 1"});
}

TEST(Reference, ComparesAClaimOfKubernetesOnlyIfTheOperatorWritesIt) {
  const std::string key = "persistentvolumeclaims a/data-0";
  Observation known{.state = {{key, {{{"size", "2"}}}}}};
  const Observation found{.state = {{key, {{{"size", "1"}}}}}};
  EXPECT_EQ(LinesOf(Reference({RunEndingWith(known)}).WrongState(0, found)), Problems{});
  known.written = {key};
  EXPECT_EQ(LinesOf(Reference({RunEndingWith(known)}).WrongState(0, found)), Problems{key + ": size is 1, not 2"});
}

TEST(Reference, AllowsTheDeletionsOfAnyRunWithoutFaults) {
  const Reference reference({RunEndingWith({}), RunEndingWith({.replaced = {{"pods a/db-0", 1}}})});
  EXPECT_EQ(LinesOf(reference.NeedlessDeletions(0, {.replaced = {{"pods a/db-0", 1}}}, false)), Problems{});
  const Observation more{.replaced = {{"pods a/db-0", 2}, {"secrets a/key", 1}}, .deleted = {{"pods a/copy-*", 1}}};
  EXPECT_EQ(LinesOf(reference.NeedlessDeletions(0, more, false)),
            (Problems{"pods a/db-0 is replaced 2 times, not 1", "secrets a/key is needlessly deleted"}));
  EXPECT_EQ(LinesOf(reference.NeedlessDeletions(0, more, true)), Problems{"secrets a/key is needlessly deleted"});
}

TEST(Leaks, AreOnlyWhatTheOperatorCreatedAfterItsStart) {
  Observation now;
  for (const char* key : {"secrets a/ca", "services a/web", "persistentvolumeclaims a/data", "configmaps a/users"})
    now.state[key] = {Fields()};
  now.created = {"secrets a/ca", "services a/web", "persistentvolumeclaims a/data"};
  EXPECT_EQ(LinesOf(Leaks({.state = {{"secrets a/ca", {Fields()}}}}, now)), Problems{"services a/web is left behind"});
}

TEST(Leaks, IncludeACustomResourceThatTheOperatorHasBroughtBack) {
  const Observation now{.state = {{"notes a/b", {Fields()}}}, .given = {"notes a/b"}, .created = {"notes a/b"}};
  EXPECT_EQ(LinesOf(Leaks({}, now)), Problems{"notes a/b is created again by the operator after its deletion"});
}

Finding FieldDiffers(const std::string& key, const std::string& field, const std::string& value = "1") {
  return Differences({{key, {{{field, "0"}}}}}, {{key, {{{field, value}}}}}, {}).at(0);
}

TEST(Signature, IsThatOfTheSymptomAndNotOfTheObjectOrValue) {
  EXPECT_EQ(SignatureOf(FieldDiffers("services a/web", "spec.ports[http].port", "80")),
            SignatureOf(FieldDiffers("services b/db", "spec.ports[sql].port", "5432")));
  EXPECT_EQ(SignatureOf(FieldDiffers("services a/web", "metadata.labels.a")),
            SignatureOf(FieldDiffers("services a/web", "metadata.labels.b")));
  EXPECT_NE(SignatureOf(FieldDiffers("services a/web", "spec.type")),
            SignatureOf(FieldDiffers("services a/web", "spec.selector")));
  const auto of = [](const char* rule, const char* key) { return SignatureOf({.rule = rule, .object = key}); };
  EXPECT_NE(of(rule::kMissing, "services a/web"), of(rule::kMissing, "secrets a/web"));
  EXPECT_NE(of(rule::kMissing, "services a/web"), of(rule::kLeftBehind, "services a/web"));
  EXPECT_NE(of(rule::kMissing, "clusterroles reader"), of(rule::kMissing, "clusterroles writer"));
}

TEST(Causes, AreThoseOfAStatusOnlyIfThereAreNoOthers) {
  const Finding spec = FieldDiffers("notes a/b", "spec.size");
  const Finding status = FieldDiffers("notes a/b", "status.size");
  EXPECT_EQ(CausesOf({spec, status}), CausesOf({spec}));
  EXPECT_EQ(CausesOf({status}).size(), 1U);
}

TEST(Causes, OfAPanicDependOnItsFrameAndNotOnItsStep) {
  const auto causes = [](const char* frame, const char* step) {
    Finding panic = Panics("nil map", {"main.Reconcile()", frame});
    panic.check = step;
    return CausesOf({panic});
  };
  EXPECT_EQ(causes("  main.go:1 +0x1", "step 1"), causes("  main.go:1 +0x2", "step 2"));
  EXPECT_NE(causes("  main.go:1 +0x1", "step 1"), causes("  main.go:2 +0x1", "step 1"));
}

TEST(Health, AValueThatReadsLikeAStatusIsADifference) {
  const auto with = [](const char* value) {
    return StepRecord{{.state = {{"configmaps a/b", {{{"data.a", value}}}}}}};
  };
  const RunRecord run{.steps = {{}, with("log: info"), with("log: status")}};
  const Scenario scenario{"a", {{Step::Kind::kApply}, {Step::Kind::kRestart}}};
  EXPECT_EQ(LinesOf(ProblemsWithoutFaults(scenario, run, Reference({run})).at(2)),
            Problems{"configmaps a/b: data.a is log: status, not log: info"});
}

Problems LeftBy(std::string_view file) {
  const HuntedOperator hunted{.acceptance = *reports::Acceptance::Parse(file, {.allows_patterns = true})};
  return LinesOf(hunted.Unaccepted(
      {Panics("a nil map", {"main.go:1"}), AboutObject(rule::kMissing, "pods a/b", "is missing")}, "step 1"));
}

TEST(Unaccepted, AreTheProblemsThatNoPatternOfAnEarlierReleaseMatches) {
  EXPECT_EQ(LeftBy("# why\r\n\r\n  panics: * nil \r\n"), Problems{"pods a/b is missing"});
  EXPECT_EQ(LeftBy("pods a/b is missing"), (Problems{"the operator panics: a nil map", "  main.go:1"}));
}

TEST(Unaccepted, AreTheProblemsThatNoEntryMatches) {
  EXPECT_EQ(LeftBy(reports::Acceptance::EntryFor(Panics("a nil map", {"main.go:1"}))), Problems{"pods a/b is missing"});
  EXPECT_EQ(LeftBy(reports::Acceptance::EntryFor(Panics("another", {"main.go:1"}))).size(), 3U);
  EXPECT_EQ(LeftBy("- {finding: panics, check: step 1, reason: a}").size(), 1U);
  EXPECT_EQ(LeftBy("- {finding: panics, check: step 2, reason: a}").size(), 3U);
}

TEST(Reference, TheOutcomeOfAJobIsItsStatusAndTheObjectsThatExist) {
  const auto with = [](const std::string& text) {
    return Observation{
        .state = {{"configmaps a/hosts", {{{"data.hosts", text}}}},
                  {"runs a/pi", {{{"status.phase", text}, {"status.conditions[Running].message", text}}}}},
        .given = {"runs a/pi"}};
  };
  const Reference reference({{.steps = {{.end = with("1")}}}});
  Observation late = with("2");
  ASSERT_EQ(reference.WrongOutcome(0, late).size(), 1);
  EXPECT_EQ(reference.WrongOutcome(0, late)[0].object, "runs a/pi");
  late.state.erase("configmaps a/hosts");
  EXPECT_EQ(reference.WrongOutcome(0, late).at(0).rule, rule::kMissing);
}

}  // namespace
}  // namespace kp::chaos::operators
