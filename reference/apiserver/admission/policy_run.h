// What policies of all kinds have in common while their expressions are evaluated.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/apiserver/admission/admission_request.h"
#include "reference/apiserver/admission/policy_program.h"
#include "reference/cel/program.h"

namespace kp::apiserver {

// The limit for one expression. Source: PerCallLimit in k8s.io/apiserver/pkg/apis/cel.
inline constexpr uint64_t kMostCostOfExpression = 1'000'000;

// The resource of a built-in or custom kind, such as "configmaps"; "" if the kind is not served.
std::string ResourceOfParameters(const api::GroupVersionKind& gvk, const Storage& storage);

// Compiled once for each version of a policy.
const PolicyProgram& ProgramOf(const api::Value& policy);

// The objects that set the parameters of a policy; a null one where it has none. `problem` says why there are none to
// go by.
std::vector<api::Value> ParametersOf(const AdmissionRequest& request, const api::Value& policy,
                                     const api::Value& binding, std::string& problem);

std::string FailedExpression(std::string_view expression, const cel::Value& error);

// One policy with one object of parameters.
class PolicyRun {
 public:
  PolicyRun(const PolicyProgram& program, cel::Variables variables);

  // False when a condition does not hold. `errors` are of those that could not be evaluated.
  bool IsMet(std::vector<std::string>& errors);
  // Those of the policy. One that fails does so where an expression uses it.
  void SetVariables();
  // After it was changed: the policy's variables may depend on it.
  void SetObject(cel::Value object);
  cel::Value ValueOf(const cel::Program& program);

 private:
  const PolicyProgram& program_;
  cel::Variables variables_;
  uint64_t left_;
};

}  // namespace kp::apiserver
