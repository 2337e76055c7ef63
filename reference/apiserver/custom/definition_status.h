// The status of a CustomResourceDefinition: which of its names it gets, and its conditions.
// Source: k8s.io/apiextensions-apiserver v0.37.0 pkg/controller/status, establish, apiapproval and finalizer.
#pragma once

#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::apiserver {

struct Naming {
  api::Value accepted;        // as status.acceptedNames
  std::string conflict = {};  // a reason, such as KindConflict; "" for none
  std::string message = {};
};

// `others` are the accepted names of the other definitions of its group. A name that it has stays its own.
Naming AcceptNames(const api::Value& definition, const std::vector<api::Value>& others);

// Once established, a definition stays so.
bool IsEstablished(const api::Value& definition);

// The definition with the status that it should have.
api::Value WithStatus(const api::Value& definition, const Naming& naming, WallTime now);

}  // namespace kp::apiserver
