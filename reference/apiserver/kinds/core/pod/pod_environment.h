// The rules of environment variables, and of the fields and resources of a pod that these and volumes may refer to.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// env and envFrom of one container. `volumes` are the pod's.
void CheckEnvironment(const Checked& container, const api::Value& volumes);

// Variables and files have different fields.
enum class FieldUse : unsigned char { kVariable, kFile };
void CheckFieldRef(const Checked& reference, FieldUse use);
// A file has to name the container as well.
void CheckResourceFieldRef(const Checked& reference, FieldUse use);

}  // namespace kp::apiserver
