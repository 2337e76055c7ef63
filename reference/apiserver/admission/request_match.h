// Which requests a policy, a binding or a webhook is about.
// Source: k8s.io/apiserver/pkg/admission/plugin/policy/matching and plugin/webhook/predicates.
#pragma once

#include "reference/apiserver/admission/admission_request.h"

namespace kp::apiserver {

// `criteria` is a MatchResources; a null one is about all requests.
bool IsAbout(const api::Value& criteria, const AdmissionRequest& request);

// The version of the request's kind for which `criteria`, which are about the request, have a rule. It is the request's
// own unless the kind is a custom one whose versions differ only in their apiVersion.
const api::Kind& MatchedKind(const api::Value& criteria, const AdmissionRequest& request);

// The parts of IsAbout. A namespace is chosen by its own labels; what is in none always counts.
bool IsNamespaceSelected(const api::Value& selector, const AdmissionRequest& request);
// By the labels that the object has, or had.
bool IsObjectSelected(const api::Value& labels, const AdmissionRequest& request);
// `as` is the kind of the resource, or another that has the same objects.
bool IsRuleFor(const api::Value& rule, const AdmissionRequest& request, const api::Kind& as);

}  // namespace kp::apiserver
