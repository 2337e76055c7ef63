// What objects of custom kinds must be, beside their own metadata.
// Source: k8s.io/apiextensions-apiserver v0.37.0 pkg/registry/customresource and pkg/apiserver/schema/objectmeta.
#pragma once

#include "reference/api/field_cause.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/custom/rule_check.h"

namespace kp::apiserver {

struct CustomWrite {
  const api::Kind& kind;
  const api::Value& object;
  const api::Value& old;  // null for a new object
  bool of_status = false;
  int release = kNewestRelease;
};

// `causes` are those that have been found so far; the result begins with them.
custom::BrokenRules CheckCustomObject(const CustomWrite& write, api::FieldCauses causes);

// The same for all custom kinds.
// The value at a path of the scale subresource, such as ".spec.replicas". Brackets are a part of a field's name.
const api::Value& AtScalePath(const api::Value& object, std::string_view path);

KindHooks CustomObjectHooks();

}  // namespace kp::apiserver
