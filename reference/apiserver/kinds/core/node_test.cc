#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using api::Value;

std::string NodeComplaints(const std::string& fields) {
  return Listed(HooksFor("Node").validate(FromYaml("{" + fields + "}")));
}

TEST(Node, TaintsMayStandInAnAnnotation) {
  const auto judge = [](const std::string& taints) {
    return NodeComplaints("metadata: {annotations: {scheduler.alpha.kubernetes.io/taints: '" + taints + "'}}");
  };
  const std::string annotation = "metadata.annotations.scheduler.alpha.kubernetes.io/taints[0]";
  ExpectComplaints(judge, {{"", ""},
                           {R"([{"key":"a","effect":"NoSchedule"}])", ""},
                           {R"([{"key":"a"}])", annotation + ".effect Required"},
                           {"[", "metadata.annotations Invalid"},
                           {"{}", "metadata.annotations Invalid"}});
}

// Source: kubernetes pkg/apis/core/validation validateNodeDeclaredFeatures.
TEST(Node, FeaturesAreNamedAndSorted) {
  const auto judge = [](const std::string& features) {
    return NodeComplaints("status: {declaredFeatures: [" + features + "]}");
  };
  const auto wrong = [](int i) { return "status.declaredFeatures[" + std::to_string(i) + "] Invalid"; };
  ExpectComplaints(judge, {{"A, AzZ09/aZ, Z", ""},
                           {std::string(253, 'A'), ""},
                           {std::string(254, 'A'), wrong(0)},
                           {"a", wrong(0)},
                           {"A/0", wrong(0)},
                           {"A/", wrong(0)},
                           {"A_b", wrong(0)},
                           {"'A:'", wrong(0)},
                           {"'A~'", wrong(0)},
                           {"B, A", wrong(1)},
                           {"A, A", "status.declaredFeatures[1] Duplicate"}});
}

TEST(Node, HasNoSwapOfNothing) {
  const auto judge = [](const std::string& capacity) {
    return NodeComplaints("status: {nodeInfo: {swap: {capacity: " + capacity + "}}}");
  };
  ExpectComplaints(judge, {{"1", ""}, {"null", ""}, {"0", "metadata.nodeSwapStatus.capacity Invalid"}});
}

TEST(Node, KeepsWhoProvidesIt) {
  const auto judge = [](const std::string& spec) {
    return Listed(
        HooksFor("Node").validate_update(FromYaml("spec: {" + spec + "}"),
                                         FromYaml("spec: {providerID: a, externalID: b, podCIDRs: [10.0.0.0/24]}")),
        "spec.");
  };
  const std::string range = ", podCIDRs: [10.0.0.0/24]";
  ExpectComplaints(judge, {{"providerID: a, externalID: b" + range, ""},
                           {"externalID: b" + range, "providerID Invalid"},
                           {"providerID: a" + range, "externalID Forbidden"},
                           {"providerID: a, externalID: b", "podCIDRs Forbidden"}});
  const Value bare = FromYaml("spec: {}");
  EXPECT_EQ(Listed(HooksFor("Node").validate_update(FromYaml("spec: {providerID: a, podCIDRs: [10.0.0.0/24]}"), bare)),
            "");
}

TEST(Node, HasOneRangeInTwoFields) {
  const Value both = FromYaml("spec: {podCIDR: 10.0.0.0/24, podCIDRs: [10.0.0.0/24]}");
  EXPECT_EQ(HooksFor("Node").defaults(FromYaml("spec: {podCIDR: 10.0.0.0/24}")), both);
  EXPECT_EQ(HooksFor("Node").defaults(FromYaml("spec: {podCIDRs: [10.0.0.0/24]}")), both);
  EXPECT_EQ(HooksFor("Node").defaults(FromYaml("spec: {podCIDR: a, podCIDRs: [b]}")),
            FromYaml("spec: {podCIDR: a, podCIDRs: [a]}"));
  EXPECT_EQ(HooksFor("Node").defaults(FromYaml("spec: {}")), FromYaml("spec: {}"));
}

TEST(Node, KeepsPodsAwayAtFirst) {
  const auto admitted = [](const std::string& spec) {
    return (*HooksFor("Node").admit_create({}, FromYaml("spec: {" + spec + "}")))["spec"]["taints"];
  };
  const std::string not_ready = "{key: node.kubernetes.io/not-ready, effect: NoSchedule}";
  const std::string evicting = "{key: node.kubernetes.io/not-ready, effect: NoExecute}";
  EXPECT_EQ(admitted(""), FromYaml("[" + not_ready + "]"));
  EXPECT_EQ(admitted("taints: [" + not_ready + "]"), FromYaml("[" + not_ready + "]"));
  EXPECT_EQ(admitted("taints: [" + evicting + "]"), FromYaml("[" + evicting + ", " + not_ready + "]"));
}

TEST(Namespace, ThreeOfThemStay) {
  const auto may_go = [](const char* name) {
    return HooksFor("Namespace").admit_delete({}, api::Obj({{"metadata", api::Obj({{"name", name}})}})).ok();
  };
  for (const char* name : {"default", "kube-system", "kube-public"}) EXPECT_FALSE(may_go(name)) << name;
  EXPECT_TRUE(may_go("kube-node-lease"));
}

TEST(Namespace, ItsPhaseTellsOfItsDeletion) {
  const auto judge = [](const std::string& fields) {
    return Listed(HooksFor("Namespace").validate_status(FromYaml("{" + fields + "}"), Value()));
  };
  const std::string going = "metadata: {deletionTimestamp: '2025-01-01T00:00:00Z'}, ";
  ExpectComplaints(judge, {{"status: {phase: Active}", ""},
                           {"status: {phase: Terminating}", "status.Phase Invalid"},
                           {going + "status: {phase: Terminating}", ""},
                           {going + "status: {phase: Active}", "status.Phase Invalid"}});
}

TEST(Secret, TypesNeedTheirEntries) {
  const auto judge = [](const std::string& given) {
    const size_t blank = given.find(' ');
    return Listed(HooksFor("Secret").validate(
        FromYaml("{type: kubernetes.io/" + given.substr(0, blank) + ", data: {" + given.substr(blank + 1) + "}}")));
  };
  ExpectComplaints(judge, {{"tls tls.crt: '', tls.key: ''", ""},
                           {"tls ", "data[tls.crt] Required, data[tls.key] Required"},
                           {"basic-auth password: ''", ""},
                           {"basic-auth username: ''", ""},
                           {"basic-auth ", "data[username] Required, data[password] Required"},
                           {"dockercfg .dockercfg: bnVsbA==", ""},  // null
                           {"dockercfg .dockercfg: W10=", "data[.dockercfg] Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
