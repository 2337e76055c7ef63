# Admission webhooks and conversion webhooks.
- id: "UP:WEBHOOK-REVIEW"
  words: The content of an AdmissionReview, and which responses are valid.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/request/admissionreview.go"
- id: "UP:WEBHOOK-VALIDATING"
  words: Validating webhooks are called in parallel, and one denial rejects the request.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/validating/dispatcher.go#Dispatch"
- id: "UP:WEBHOOK-MUTATING"
  words: Mutating webhooks are called in sequence, and can be reinvoked if a later one changes the object.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go#Dispatch"
- id: "UP:WEBHOOK-MATCH"
  words: Rules, selectors, matchPolicy and matchConditions determine which requests are sent to a webhook.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/generic/webhook.go#ShouldCallHook"
- id: "UP:WEBHOOK-REFUSAL"
  words: The error that a client receives when a webhook denies its request.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go#ToStatusErr"
- id: "UP:WEBHOOK-CLIENT"
  words: How the API server locates a webhook and verifies its certificate.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiserver/pkg/util/webhook/client.go#HookClient"
- id: "UP:WEBHOOK-VALIDATION"
  words: Validation of webhook configurations.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/apis/admissionregistration/validation/validation.go#validateMatchConditions"
- id: "UP:CONVERSION-WEBHOOK"
  words: How a webhook converts custom resources between versions, and which responses are valid.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go#Convert"
- id: "UP:WEBHOOK-PATH"
  words: The client joins and normalizes the paths of its requests.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/client-go/rest/request.go#NewRequest"
- id: "UP:WH-01"
  words: Webhooks have defaults and a timeout of at most 30 seconds, and must declare sideEffects.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-02"
  words: An AdmissionReview describes the request, and the response must contain the same uid.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-03"
  words: A denied request returns the status code and message from the webhook.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-04"
  words: Mutating webhooks are called in sequence, and each sees the earlier mutations.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-05"
  words: A webhook with reinvocationPolicy IfNeeded is called again after later mutations.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-06"
  words: A denial by any validating webhook rejects the request.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-07"
  words: failurePolicy determines what happens when a webhook fails or times out.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-08"
  words: "Rules select requests by operation, group, version, resource and scope."
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-09"
  words: namespaceSelector and objectSelector restrict a webhook to namespaces and objects with matching labels.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-10"
  words: CEL expressions in matchConditions further restrict the requests that a webhook receives.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-11"
  words: Webhooks are not called for requests on webhook configurations.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-12"
  words: With matchPolicy Equivalent, a webhook is also called for other versions of its resources.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-13"
  words: "A webhook has a URL or a Service, and its certificate is verified."
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-14"
  words: "The warnings of a webhook reach the client."
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-15"
  words: The AdmissionReview indicates a dry run, during which the webhook must have no side effects.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-16"
  words: A change to a webhook configuration takes effect shortly afterwards.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:WH-20"
  words: Objects are first mutated, then validated by the API server, and then checked by validating webhooks.
  page: "https://github.com/kubernetes/apiserver/tree/v0.37.0/pkg/admission/plugin/webhook"
- id: "UP:APPLY-VERSIONS"
  words: The fields of each manager are compared and pruned in the API version that the manager used.
  page: "https://github.com/kubernetes-sigs/structured-merge-diff/blob/v4.6.0/merge/update.go (update, prune)"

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
