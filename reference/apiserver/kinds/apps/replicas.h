// Rules of workloads apart from their pods: how a roll-out goes, and what a status may say.
// Source: kubernetes pkg/apis/apps/validation/validation.go.
#pragma once

#include <initializer_list>

#include "reference/api/field_cause.h"
#include "reference/api/value.h"
#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// A number of pods, or a percentage: 5 or "25%".
void CheckAmount(const Checked& amount);
void CheckAtMostWhole(const Checked& percentage);
int64_t AmountOf(const api::Value& amount);

// Counts in a status. A count that is too high is told that it "cannot be greater than NAME".
struct Limited {
  const char* count;
  const char* most;
  const char* name;
};
api::FieldCauses CheckCounts(const api::Value& status, std::initializer_list<Limited> limits);
void CheckCollisions(const api::Value& object, const api::Value& old, api::FieldCauses& causes);

api::FieldCauses CheckRollout(const api::Value& deployment);
api::FieldCauses CheckDeploymentStatus(const api::Value& object, const api::Value& old);
api::FieldCauses CheckReplicaSetStatus(const api::Value& object, const api::Value& old);

}  // namespace kp::apiserver
