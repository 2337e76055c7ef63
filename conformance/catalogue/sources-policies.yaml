# Admission policies.
- id: "UP:POLICY-DISPATCH"
  words: The effect of each of a binding's validationActions when a validation fails.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/dispatcher.go#Dispatch"
- id: "UP:POLICY-RULES"
  words: How validations, messages, match conditions and variables are evaluated, and how failurePolicy handles errors.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/validator.go#Validate"
- id: "UP:POLICY-MATCH"
  words: Which requests a policy and its binding match.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/matching/matching.go#Matches"
- id: "UP:POLICY-PARAMS"
  words: "Where the parameters of a policy come from."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/generic/policy_dispatcher.go#CollectParams"
- id: "UP:POLICY-VALIDATION"
  words: "The expressions of a policy have to compile."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/admissionregistration/validation/validation.go#ValidateValidatingAdmissionPolicy"
- id: "UP:POLICY-AUTHORIZER"
  words: How expressions can check a user's permissions with the authorizer.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/cel/library/authz.go"
- id: "UP:POLICY-MUTATIONS"
  words: How policies mutate objects, and which policies are reinvoked.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating/dispatcher.go#dispatchInvocations"
- id: "UP:WH-17"
  words: "A validating policy acts through bindings, with parameters of any kind; its status warns of type errors."
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/policy"
- id: "UP:WH-18"
  words: A policy rejects a request with 422 unless it sets a reason, and failurePolicy determines how errors are handled.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/policy"
- id: "UP:WH-19"
  words: "A mutating policy changes objects by an apply configuration or a JSON patch."
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/policy"
