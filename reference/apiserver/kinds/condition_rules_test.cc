#include "reference/apiserver/kinds/condition_rules.h"

#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

TEST(Conditions, AreCheckedInSomeKinds) {
  const std::string whole = "{type: Ready, status: 'True', reason: Known, lastTransitionTime: '2025-01-01T00:00:00Z'}";
  for (const auto& [kind, group] :
       {std::pair("PodDisruptionBudget", "policy"), {"ValidatingAdmissionPolicy", "admissionregistration.k8s.io"}}) {
    const auto judge = [&hooks = HooksFor(kind, group)](const std::string& conditions) {
      return Listed(hooks.validate_status(FromYaml("{status: {conditions: [" + conditions + "]}}"), {}),
                    "status.conditions");
    };
    ExpectComplaints(
        judge,
        {{whole, ""},
         {whole + "," + whole, "[1].type Duplicate"},
         {"{type: Ready}", "[0].status NotSupported, [0].lastTransitionTime Required, [0].reason Required"},
         {"{type: a b, status: 'True', reason: a b, lastTransitionTime: x}", "[0].type Invalid, [0].reason Invalid"}});
  }
  EXPECT_EQ(HooksFor("ServiceCIDR", "networking.k8s.io").validate_status, nullptr);
}

}  // namespace
}  // namespace kp::apiserver
