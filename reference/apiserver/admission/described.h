// A request in the words in which webhooks and expressions of policies read it.
// Source: k8s.io/apiserver/pkg/admission/plugin/webhook/request, CreateV1AdmissionReview; plugin/cel,
// CreateAdmissionRequest.
#pragma once

#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/admission/admission_request.h"
#include "reference/cel/program.h"

namespace kp::apiserver {

// An AdmissionRequest without its uid and its objects. `as` is the kind that the receiver asked for: the request's own
// or an equivalent one.
api::Value Described(const AdmissionRequest& request, const api::Kind& as);

// An object with all fields that Kubernetes writes.
cel::Value ForExpressions(const api::Kind& kind, const api::Value& object);
// The variables of expressions, but for `params` and `variables`.
cel::Variables VariablesOf(const AdmissionRequest& request);
// The same in a version whose objects differ from those of the request only in their apiVersion.
cel::Variables VariablesOf(const AdmissionRequest& request, const api::Kind& as);

}  // namespace kp::apiserver
