// Names with a domain in front, such as example.com/controller.
// Source: k8s.io/apimachinery pkg/util/validation, IsDomainPrefixedPath.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

void CheckDomainPath(const Checked& name);
// Annotations for the signer of a pod's certificate. Each key needs a domain, and the total size is limited.
void CheckUserAnnotations(const Checked& annotations);

}  // namespace kp::apiserver
