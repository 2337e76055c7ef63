// The plan and the results of an audit as text, as JSON and as a run record.
#pragma once

#include <string>

#include "chaos/experiments/audit/verdict.h"

namespace kp::chaos::audit {

std::string PlanText(const AuditPlan& plan);
api::Value PlanValue(const AuditPlan& plan);

// `findings` has one entry for each check of the plan.
std::string ResultText(const AuditPlan& plan, const std::vector<Finding>& findings);
api::Value ResultValue(const AuditPlan& plan, const std::vector<Finding>& findings);
reports::RunRecord WithResults(reports::RunRecord record, const AuditPlan& plan, const std::vector<Finding>& findings);

}  // namespace kp::chaos::audit
