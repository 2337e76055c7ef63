// What the versions of a CustomResourceDefinition must be, with their schemas, subresources, columns and fields.
// Source: k8s.io/apiextensions-apiserver v0.37.0 pkg/apis/apiextensions/validation/validation.go.
#pragma once

#include "reference/api/field_cause.h"
#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// `causes` are those that `spec` adds to.
void CheckDefinedVersions(const Checked& spec, api::FieldCauses& causes);

}  // namespace kp::apiserver
