#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

std::string QuotaComplaints(const std::string& spec) {
  return Listed(HooksFor("ResourceQuota").validate(FromYaml("spec: {" + spec + "}")), "spec.");
}

// Source: kubernetes pkg/apis/core/validation ValidateResourceQuota.
TEST(ResourceQuota, LimitsThingsByTheirNames) {
  const auto judge = [](const std::string& limit) { return QuotaComplaints("hard: {" + limit + "}"); };
  ExpectComplaints(judge, {{"requests.cpu: 500m", ""},
                           {"hugepages-2Mi: 2Mi", ""},
                           {"requests.hugepages-2Mi: 2Mi", ""},
                           {"requests.example.com/a: 1", ""},
                           {"example.com/a: 1", ""},
                           {"example.com/a: 500m", "hard[example.com/a] Invalid"},
                           {"services.nodeports: 500m", "hard[services.nodeports] Invalid"},
                           {"storage: 1", "hard[storage] Invalid"},
                           {"gpu: 1", "hard[gpu] Invalid, hard[gpu] Invalid"}});
  EXPECT_EQ(Listed(HooksFor("ResourceQuota").validate(FromYaml("status: {hard: {pods: -1}, used: {secrets: -1}}"))),
            "status.hard[pods] Invalid, status.used[secrets] Invalid");
}

TEST(ResourceQuota, ScopesGoWithWhatTheyAreAbout) {
  ExpectComplaints(QuotaComplaints, {{"scopes: [BestEffort], hard: {pods: 1}", ""},
                                     {"scopes: [Terminating], hard: {pods: 1, requests.cpu: 1, count/pods: 1}", ""},
                                     {"scopes: [Terminating, NotTerminating]", "scopes Invalid"},
                                     {"scopes: [BestEffort, Terminating]", ""},
                                     {"scopes: [Idle], hard: {secrets: 1}", "scopes Invalid"}});
}

TEST(ResourceQuota, ScopesWithValuesAreSelected) {
  const auto judge = [](const std::string& given) {
    return QuotaComplaints("scopeSelector: {matchExpressions: [{" + given + "}]}");
  };
  const std::string path = "scopeSelector.matchExpressions.";
  const std::string priority = "scopeName: PriorityClass, operator: ";
  ExpectComplaints(judge, {{priority + "NotIn, values: [a]", ""},
                           {priority + "DoesNotExist", ""},
                           {priority + "NotIn", path + "values Required"},
                           {priority + "DoesNotExist, values: [a]", path + "values Invalid"},
                           {priority + "Like", path + "operator Invalid"},
                           {"scopeName: VolumeAttributesClass, operator: In, values: [a]", ""},
                           {"scopeName: Terminating, operator: Exists", ""},
                           {"scopeName: Idle, operator: Exists", path + "scopeName Invalid"},
                           {"scopeName: Idle, operator: DoesNotExist", path + "scopeName Invalid"}});
  const std::string of_claims =
      "scopeSelector: {matchExpressions: [{scopeName: VolumeAttributesClass, operator: Exists}]}, ";
  EXPECT_EQ(QuotaComplaints(of_claims + "hard: {persistentvolumeclaims: 1, requests.storage: 1}"), "");
  EXPECT_EQ(QuotaComplaints(of_claims + "hard: {pods: 1}"), "scopeSelector.matchExpressions Invalid");
}

TEST(ResourceQuota, KeepsItsScopesInAnyOrder) {
  const auto of = [](const std::string& scopes) { return FromYaml("spec: {scopes: [" + scopes + "]}"); };
  const api::Value old = of("BestEffort, Terminating");
  EXPECT_EQ(Listed(HooksFor("ResourceQuota").validate_update(of("Terminating, BestEffort"), old)), "");
  EXPECT_EQ(Listed(HooksFor("ResourceQuota").validate_update(of("Terminating"), old)), "spec.scopes Invalid");
}

}  // namespace
}  // namespace kp::apiserver
