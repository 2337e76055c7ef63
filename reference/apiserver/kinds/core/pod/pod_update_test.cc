#include "reference/apiserver/kinds/core/pod/pod_update.h"

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

// ---- the spec ----

std::string SpecChange(const std::string& before, const std::string& now) {
  return Listed(CheckPodUpdate(FromYaml("spec: {" + now + "}"), FromYaml("spec: {" + before + "}")), "spec.");
}

TEST(PodUpdate, AGracePeriodBelowZeroBecomesASecond) {
  const std::string grace = "terminationGracePeriodSeconds: ";
  EXPECT_EQ(SpecChange(grace + "-1", grace + "1"), "");
  EXPECT_EQ(SpecChange(grace + "-1", grace + "2"), "spec Forbidden");
  EXPECT_EQ(SpecChange(grace + "0", grace + "1"), "spec Forbidden");
}

TEST(PodUpdate, ContainersKeepTheirNumber) {
  const std::string first = "initContainers: [{name: i, image: b}]";
  EXPECT_EQ(SpecChange(first, "initContainers: [{name: i, image: c}]"), "");
  EXPECT_EQ(SpecChange(first, ""), "initContainers Forbidden");
  EXPECT_EQ(SpecChange("", first), "initContainers Forbidden");
  EXPECT_EQ(SpecChange("containers: [{name: c}, {name: d}]", "containers: [{name: c}]"), "containers Forbidden");
}

TEST(PodUpdate, ADeadlineAndANodeMayComeLater) {
  EXPECT_EQ(SpecChange("", "activeDeadlineSeconds: 9"), "");
  EXPECT_EQ(SpecChange("activeDeadlineSeconds: 9", "activeDeadlineSeconds: 9"), "");
  EXPECT_EQ(SpecChange("", "nodeName: one"), "");
  EXPECT_EQ(SpecChange("nodeName: one", "nodeName: two"), "spec Forbidden");
}

// ---- the status ----

// Whether a container that has ended may be said to run again.
bool MayRunAgain(const std::string& container, int exit_code, const std::string& policy, const std::string& list = "") {
  const std::string name = list.empty() ? "containers" : list;
  const std::string statuses = list.empty() ? "containerStatuses" : name.substr(0, name.size() - 1) + "Statuses";
  const auto pod = [&](const std::string& state) {
    return FromYaml("spec: {restartPolicy: " + policy + ", " + name + ": [{name: c, " + container + "}]}\nstatus: {" +
                    statuses + ": [{name: c, state: {" + state + "}}]}");
  };
  const std::string complaint = Listed(
      CheckPodStatusUpdate(pod("running: {}"), pod("terminated: {exitCode: " + std::to_string(exit_code) + "}")));
  EXPECT_TRUE(complaint.empty() || complaint == "status." + statuses + "[0].state Forbidden") << complaint;
  return complaint.empty();
}

// https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
TEST(PodStatus, WhatNothingStartsAgainStaysEnded) {
  EXPECT_TRUE(MayRunAgain("", 0, "Always"));
  EXPECT_FALSE(MayRunAgain("", 0, "OnFailure"));
  EXPECT_TRUE(MayRunAgain("", 1, "OnFailure"));
  EXPECT_FALSE(MayRunAgain("", 1, "Never"));
  EXPECT_TRUE(MayRunAgain("restartPolicy: OnFailure", 1, "Never")) << "its own policy counts";
  EXPECT_FALSE(MayRunAgain("restartPolicy: Never", 1, "Always"));
  EXPECT_FALSE(MayRunAgain("", 1, "Always", "ephemeralContainers")) << "they never start again";
  EXPECT_FALSE(MayRunAgain("", 1, "Never", "initContainers"));
  EXPECT_TRUE(MayRunAgain("", 1, "Always", "initContainers"));
}

TEST(PodStatus, RestartRulesGoByTheExitCode) {
  const auto rule = [](const std::string& op, const std::string& action = "Restart") {
    return "restartPolicyRules: [{action: " + action + ", exitCodes: {operator: " + op + ", values: [42]}}]";
  };
  EXPECT_TRUE(MayRunAgain(rule("In"), 42, "Never"));
  EXPECT_FALSE(MayRunAgain(rule("In"), 41, "Never"));
  EXPECT_TRUE(MayRunAgain(rule("NotIn"), 41, "Never"));
  EXPECT_FALSE(MayRunAgain(rule("NotIn"), 42, "Never"));
  EXPECT_TRUE(MayRunAgain(rule("In", "RestartAllContainers"), 1, "Never")) << "another container may end so";
  EXPECT_TRUE(MayRunAgain(rule("In", "RestartAllContainers"), 1, "Never", "initContainers"));
}

TEST(PodStatus, WhatGoesOrStaysEndedIsNoStart) {
  const std::string ended = "containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}]";
  const auto pod = [](const std::string& status) {
    return FromYaml("{spec: {restartPolicy: Never}, status: {" + status + "}}");
  };
  EXPECT_EQ(Listed(CheckPodStatusUpdate(pod(ended), pod(ended))), "");
  EXPECT_EQ(Listed(CheckPodStatusUpdate(pod(""), pod(ended))), "");
}

TEST(PodStatus, NamesWhatThePodHas) {
  const api::Value old = FromYaml(
      "{spec: {nodeName: one, resourceClaims: [{name: a}, {name: b}]}, status: "
      "{nominatedNodeName: m}}");
  const auto judge = [&](const std::string& status) {
    return Listed(CheckPodStatusUpdate(FromYaml("status: {" + status + "}"), old), "status.");
  };
  const std::string claims = "resourceClaimStatuses";
  ExpectComplaints(judge, {{"nominatedNodeName: m", ""},
                           {"nominatedNodeName: o", "nominatedNodeName Forbidden"},
                           {"qosClass: Burstable", ""},
                           {claims + ": [{name: a, resourceClaimName: x}, {name: b}]", ""},
                           {claims + ": [{name: c}]", claims + "[0].name Invalid"},
                           {claims + ": [{name: a}, {name: a}]", claims + "[1].name Duplicate"},
                           {claims + ": [{name: a, resourceClaimName: X}]", claims + "[0].resourceClaimName Invalid"}});
}

TEST(PodStatus, HasOneAddressOfEachFamily) {
  for (const std::string list : {"podIPs", "hostIPs"}) {
    const auto judge = [&](const std::string& addresses) {
      const api::Value pod = FromYaml("status: {" + list + ": [" + addresses + "]}");
      const api::Value with_first = pod.With({"status", list.substr(0, list.size() - 1)}, pod["status"][list][0]["ip"]);
      return Listed(CheckPodStatusUpdate(with_first, FromYaml("{}")), "status.");
    };
    ExpectComplaints(judge, {{"{ip: 10.0.0.1}", ""},
                             {"{ip: 10.0.0.1}, {ip: 'fd00::1'}", ""},
                             {"{ip: 'fd00::1'}, {ip: 10.0.0.1}", ""},
                             {"{ip: 10.0.0.1}, {ip: 10.0.0.2}", list + " Invalid"},
                             {"{ip: 10.0.0.1}, {ip: 'fd00::1'}, {ip: 'fd00::2'}", list + " Invalid"},
                             {"{ip: 10.0.0}", list + "[0] Invalid"}});
  }
}

TEST(PodStatus, KeepsAnnotationsThatStayAsMade) {
  const api::Value mirror = FromYaml("{metadata: {annotations: {kubernetes.io/config.mirror: a}}}");
  EXPECT_EQ(Listed(CheckPodStatusUpdate(FromYaml("{}"), mirror)),
            "metadata.annotations[kubernetes.io/config.mirror] Forbidden");
  EXPECT_EQ(Listed(CheckPodStatusUpdate(mirror, mirror)), "");
}

}  // namespace
}  // namespace kp::apiserver
