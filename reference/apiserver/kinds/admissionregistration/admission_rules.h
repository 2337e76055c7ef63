// Which requests a webhook or an admission policy is for.
// Source: kubernetes pkg/apis/admissionregistration/validation.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckOneOf(const Checked& value, const std::vector<std::string>& supported);
// Operations on resources.
void CheckAdmissionRule(const Checked& rule);
void CheckMatchConditions(const Checked& conditions);

}  // namespace kp::apiserver
