#include "reference/apiserver/kinds/core/pod/pod_affinity.h"

#include <algorithm>

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

const std::string kNow = "requiredDuringSchedulingIgnoredDuringExecution";
const std::string kRather = "preferredDuringSchedulingIgnoredDuringExecution";

TEST(PodAffinity, LabelsOfNodesAreComparedByValuesThatFit) {
  const auto judge = [](const std::string& term) {
    const api::Value selector = FromYaml("nodeSelectorTerms: [{" + term + "}]");
    api::FieldCauses causes;
    CheckNodeSelector({selector, "", causes});
    return Listed(causes, "nodeSelectorTerms[0].");
  };
  const std::string values = "matchExpressions[0].values ";
  ExpectComplaints(
      judge, {{"matchExpressions: [{key: a, operator: NotIn}]", values + "Required"},
              {"matchExpressions: [{key: a, operator: DoesNotExist}]", ""},
              {"matchExpressions: [{key: a, operator: DoesNotExist, values: [b]}]", values + "Forbidden"},
              {"matchExpressions: [{key: a, operator: Lt, values: ['1']}]", ""},
              {"matchExpressions: [{key: a, operator: Gt}]", values + "Required"},
              {"matchExpressions: [{key: a, operator: In, values: [b c]}]", "matchExpressions[0].values[0] Invalid"},
              {"matchFields: [{key: metadata.name, operator: NotIn, values: [a]}]", ""},
              {"matchFields: [{key: metadata.name, operator: In, values: [A]}]", "matchFields[0].values[0] Invalid"}});
  EXPECT_EQ(PodComplaints("affinity: {nodeAffinity: {" + kRather +
                          ": [{weight: 1, preference: {matchExpressions: [{key: a, operator: In, values: [b c]}]}}]}}"),
            "")
      << "no node is better then";
}

TEST(PodAffinity, APodsOwnLabelsAreNotSelectedTwice) {
  const auto judge = [](const std::string& term) {
    const std::string found =
        PodComplaints("affinity: {podAffinity: {" + kNow + ": [{topologyKey: a, " + term + "}]}}");
    return found.substr(std::min(found.size(), ("affinity.podAffinity." + kNow + "[0]").size()));
  };
  const std::string exists = "{key: v, operator: Exists}";
  ExpectComplaints(
      judge,
      {{"mismatchLabelKeys: [v]", ".mismatchLabelKeys Forbidden"},
       {"labelSelector: {}, matchLabelKeys: [a b]", ".matchLabelKeys[0] Invalid"},
       {"labelSelector: {matchExpressions: [" + exists + "]}, matchLabelKeys: [v]", ""},
       {"labelSelector: {matchExpressions: [" + exists + ", " + exists + "]}, matchLabelKeys: [w]", ""},
       {"labelSelector: {matchExpressions: [" + exists + ", " + exists + "]}, matchLabelKeys: [w, v]", "[1] Invalid"},
       {"labelSelector: {matchLabels: {v: x}, matchExpressions: [" + exists + "]}, matchLabelKeys: [v]",
        "[0] Invalid"}});
}

// https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#matchlabelkeys
TEST(PodAffinity, SelectorsGetThePodsOwnLabels) {
  const api::Value labels = FromYaml("{v: one, w: two}");
  const std::string keys = "matchLabelKeys: [v, none], mismatchLabelKeys: [w]";
  const std::string own =
      "labelSelector: {matchExpressions: [{key: v, operator: In, values: [one]}, {key: w, operator: NotIn, values: "
      "[two]}]}";
  const auto spec = [&](const std::string& selector) {
    const std::string rule = "{" + selector + ", " + keys + "}";
    return FromYaml("affinity: {podAffinity: {" + kNow + ": [" + rule + "]}, podAntiAffinity: {" + kRather +
                    ": [{weight: 1, podAffinityTerm: " + rule + "}]}}\ntopologySpreadConstraints: [" + rule + ", {" +
                    keys + "}]");
  };
  EXPECT_EQ(WithOwnLabelsSelected(spec("labelSelector: {}"), labels), spec(own));
  EXPECT_EQ(WithOwnLabelsSelected(FromYaml("{hostname: a}"), labels), FromYaml("{hostname: a}"));
}

}  // namespace
}  // namespace kp::apiserver
