# Admission policies.
- name: policies-refuse-nothing
  breaks: an object that breaks a rule is stored
  by: [api/policy/refuses-what-breaks-a-rule, api/policy/decides-about-rules-that-fail]
  in: reference/apiserver/admission/policies.cc
  replace: if (IsAction(binding, "Deny"))
  with: if (false)
- name: policies-allow-deletions
  breaks: a rule about deletions has no effect
  by: [api/policy/refuses-what-breaks-a-rule]
  in: reference/apiserver/rest/object_delete.cc
  replace: context.request != nullptr && context.request->subresource.empty()
  with: 'false'
- name: policies-have-no-conditions
  breaks: a policy counts for objects that do not meet its conditions
  by: [api/policy/is-about-the-requests-that-it-names]
  in: reference/apiserver/admission/policy_run.cc
  replace: if (holds.IsFalse()) return false;
- name: policies-are-about-all-objects
  breaks: a binding is in effect for objects without its labels
  by: [api/policy/is-about-the-requests-that-it-names]
  in: reference/apiserver/admission/request_match.cc
  replace: if (!labels.empty() && !has_labels(request.object) && !has_labels(request.old)) return false;
- name: policies-keep-their-first-parameters
  breaks: a policy does not follow its parameters
  by: [api/policy/takes-parameters]
  in: reference/apiserver/admission/policies.cc
  replace: variables["params"] = cel::Value::FromJson(parameters);
  with: 'static const Value first = parameters; variables["params"] = cel::Value::FromJson(first);'
- name: policies-warn-nobody
  breaks: the action Warn does nothing
  by: [api/policy/warns-where-the-binding-says-so, properties/admission/policy-matching]
  in: reference/apiserver/admission/policies.cc
  replace: IsAction(binding, "Warn")
  with: 'false'
- name: policies-always-fail-closed
  breaks: failurePolicy Ignore has no effect
  by: [api/policy/decides-about-rules-that-fail, properties/admission/policy-matching]
  in: reference/apiserver/admission/policies.cc
  replace: policy_["spec"]["failurePolicy"].AsString("Fail") == "Fail"
  with: 'true'
- name: policies-have-any-expression
  breaks: a policy is stored with an expression that cannot be evaluated
  by: [api/policy/has-only-valid-expressions]
  in: reference/apiserver/kinds/admissionregistration/admission_policy.cc
  replace: causes.push_back(api::InvalidCause(place, api::AtDottedPath(policy, place), why));
- name: policies-think-that-all-may
  breaks: expressions learn that every user may do everything
  by: [api/policy/asks-what-users-may-do]
  in: reference/apiserver/admission/described.cc
  replace: .allowed = verdict.allowed
  with: .allowed = true
- name: policies-change-nothing
  breaks: MutatingAdmissionPolicies have no effect
  by: [api/policy/changes-objects]
  in: reference/apiserver/admission/mutating_policies.cc
  replace: if (*changed != now.object) now.object = *changed;
- name: policies-change-once
  breaks: no policy runs again after a later one has changed the object
  by: [api/policy/changes-objects-again]
  in: reference/apiserver/admission/mutating_policies.cc
  replace: if (policy["reinvocationPolicy"].AsString() == "IfNeeded") curious_.insert(key);
- name: policies-replace-whole-lists
  breaks: a policy may replace a list that has no keys
  by: [api/policy/changes-must-be-possible]
  in: reference/apiserver/admission/mutating_policies.cc
  replace: if (is_atomic) found.push_back(place);
- name: policies-know-no-custom-parameters
  breaks: parameters must be of a built-in kind
  by: [api/policy/takes-parameters-of-custom-kinds]
  in: reference/apiserver/admission/policy_run.cc
  replace: 'if (!is_served ||'
  with: 'if (is_served ||'
- name: policies-are-not-type-checked
  breaks: the status of a policy never has a warning
  by: [api/policy/warns-of-fields-that-do-not-exist]
  in: reference/controllers/policy_type_check.cc
  replace: 'if (expression.empty()) continue;'
  with: 'continue;'
