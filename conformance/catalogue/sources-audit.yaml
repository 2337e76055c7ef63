# Summaries of the sources that api-audit.yaml cites, each with its page or source file.
- id: "AUDIT:LEVELS"
  words: The level of an audit rule (None, Metadata, Request or RequestResponse) sets how much is recorded. Each level includes the previous one.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#audit-policy"
- id: "AUDIT:RULES"
  words: The first rule that matches a request applies. Requests that match no rule are not recorded.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#audit-policy"
- id: "AUDIT:OMISSIONS"
  words: An audit policy can omit stages and managedFields.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/apis/audit/v1/types.go"
- id: "AUDIT:STAGES"
  words: An audit event is written when a request is received and when its response is complete. Long-running requests such as watches also get one when the response starts.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/"
- id: "AUDIT:EVENTS"
  words: An audit event records the user, the impersonated user, the request, the source IPs, the timestamps and the response status.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/audit/request.go"
- id: "AUDIT:REASONS"
  words: The annotations authorization.k8s.io/decision and authorization.k8s.io/reason say whether a request was allowed, and why.
  page: "https://kubernetes.io/docs/reference/labels-annotations-taints/audit-annotations/"
- id: "AUDIT:LOGINS"
  words: A request that fails authentication has one audit event, at the stage ResponseStarted.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/filters/authn_audit.go"
- id: "AUDIT:STANDARDS"
  words: Annotations with the prefix pod-security.kubernetes.io/ record the enforced standard and the violations of the audited standard.
  page: "https://kubernetes.io/docs/reference/labels-annotations-taints/audit-annotations/"
- id: "AUDIT:POLICIES"
  words: ValidatingAdmissionPolicies add their own audit annotations, and record validation failures if a binding has the action Audit.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/policy/validating/dispatcher.go"
- id: "AUDIT:WEBHOOKS"
  words: Audit annotations record whether each mutating webhook changed the object, and its patch. Webhooks can add their own annotations.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/webhook/mutating/dispatcher.go"
- id: "AUDIT:PANIC"
  words: A request whose handler panics gets a final audit event at the stage Panic. This includes a proxied response that is aborted.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.0/pkg/endpoints/filters/audit.go"
