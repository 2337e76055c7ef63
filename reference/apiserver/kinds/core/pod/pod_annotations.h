// The rules of annotations that mean something for pods.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckPodAnnotations(const Checked& annotations, const Checked& spec);
// Some stay as they were when the pod was made.
void CheckPodAnnotationsUpdate(const Checked& annotations, const api::Value& old);

}  // namespace kp::apiserver
