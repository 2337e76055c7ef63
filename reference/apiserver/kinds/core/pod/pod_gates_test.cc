#include "reference/apiserver/kinds/core/pod/pod_gates.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kGated[] = R"("schedulingGates":[{"name":"a"}])";

Value Spec(const std::string& text) { return *api::ParseJson("{" + text + "}"); }

// Requirements of its one term.
std::string Affinity(const std::string& requirements) {
  return R"(,"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[)"
         R"({"matchExpressions":[)" +
         requirements + "]}]}}}";
}

constexpr char kFast[] = R"({"key":"disk","operator":"In","values":["ssd"]})";
constexpr char kNear[] = R"({"key":"zone","operator":"Exists"})";

TEST(Gates, WhileThereIsOneAffinityMayBecomeNarrower) {
  const Value old = Spec(kGated + Affinity(kFast));
  const Value narrower = Spec(kGated + Affinity(std::string(kFast) + "," + kNear));
  EXPECT_TRUE(CheckGatesUpdate(narrower, old).empty());
  EXPECT_EQ(WithOldGates(narrower, old), old);
  EXPECT_EQ(CheckGatesUpdate(Spec(kGated + Affinity(kNear)), old).size(), 1U);
  EXPECT_EQ(CheckGatesUpdate(Spec(kGated), old).size(), 1U);
}

TEST(Gates, APodWithoutAffinityMayGetOne) {
  const Value old = Spec(kGated);
  const Value chosen = Spec(kGated + Affinity(kFast));
  EXPECT_TRUE(CheckGatesUpdate(chosen, old).empty());
  EXPECT_EQ(WithOldGates(chosen, old), old);
}

TEST(Gates, WithoutAnyTheChoiceOfTheNodeIsFinal) {
  const Value old = Spec(R"("nodeSelector":{"a":"b"})");
  const Value other = Spec(R"("nodeSelector":{"a":"b","c":"d"})");
  EXPECT_EQ(WithOldGates(other, old), other);
  EXPECT_EQ(Listed(CheckGatesUpdate(Spec(""), old)), "") << "other rules refuse that";
}

TEST(Gates, EachTermKeepsWhatItRequires) {
  const auto judge = [](const std::string& terms) {
    const auto spec = [](const std::string& term) {
      return FromYaml(
          "schedulingGates: [{name: a}]\naffinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution"
          ": {nodeSelectorTerms: [{" +
          term + "}]}}}");
    };
    const size_t arrow = terms.find(" -> ");
    const std::string found = Listed(CheckGatesUpdate(spec(terms.substr(arrow + 4)), spec(terms.substr(0, arrow))));
    return found.substr(found.rfind('.') + 1);
  };
  const std::string label = "matchExpressions: [{key: a, operator: Exists}]";
  const std::string labels = "matchExpressions: [{key: b, operator: Exists}, {key: a, operator: Exists}]";
  const std::string name = "matchFields: [{key: metadata.name, operator: In, values: [one]}]";
  const std::string changed = "nodeSelectorTerms[0] Invalid";
  ExpectComplaints(judge, {{label + " -> " + label, ""},
                           {label + " -> " + labels, changed},
                           {label + " -> " + label + ", " + name, ""},
                           {label + ", " + name + " -> " + label, changed},
                           {name + " -> " + name + ", " + label, ""},
                           {" -> ", ""},
                           {" -> " + label, changed}});
}

TEST(Gates, AConditionSaysThatThePodWaits) {
  const Value condition =
      WithGatedCondition(FromYaml("spec: {schedulingGates: [{name: a}]}"), {})["status"]["conditions"][0];
  EXPECT_EQ(condition["type"], Value("PodScheduled"));
  EXPECT_EQ(condition["status"], Value("False"));
  EXPECT_EQ(condition["reason"], Value("SchedulingGated"));
  EXPECT_EQ(WithGatedCondition(FromYaml("spec: {}"), {}), FromYaml("spec: {}"));
}

}  // namespace
}  // namespace kp::apiserver
