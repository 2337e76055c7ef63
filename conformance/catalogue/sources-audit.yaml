# What the ids under `source:` of api-audit.yaml stand for, in our own words, and the page or source file.
- id: "AUDIT:LEVELS"
  words: "The level of a rule says how much of a request is recorded. Each one has what the ones before have: nothing, what it is about, what it brings, and what is answered."
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#audit-policy"
- id: "AUDIT:RULES"
  words: The first rule that matches a request counts. Requests that none matches are not recorded.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/#audit-policy"
- id: "AUDIT:OMISSIONS"
  words: A policy can omit stages, and who manages which fields.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/apis/audit/v1/types.go"
- id: "AUDIT:STAGES"
  words: An event is written when a request arrives and when its answer is complete; of long requests such as watches also when the answer begins.
  page: "https://kubernetes.io/docs/tasks/debug/debug-cluster/audit/"
- id: "AUDIT:EVENTS"
  words: An event has the user, who is impersonated, what was asked for, from where, when, and the status of the answer.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/audit/request.go"
- id: "AUDIT:REASONS"
  words: The annotations authorization.k8s.io/decision and authorization.k8s.io/reason say whether a request was allowed, and why.
  page: "https://kubernetes.io/docs/reference/labels-annotations-taints/audit-annotations/"
- id: "AUDIT:LOGINS"
  words: A request that cannot be authenticated has one event, when its answer begins.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/endpoints/filters/authn_audit.go"
- id: "AUDIT:STANDARDS"
  words: Annotations with the prefix pod-security.kubernetes.io/ say which standard a pod had to meet, and how it breaks the one that is audited.
  page: "https://kubernetes.io/docs/reference/labels-annotations-taints/audit-annotations/"
- id: "AUDIT:POLICIES"
  words: Validating admission policies add annotations of their own, and the rules that are broken where a binding has the action Audit.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/policy/validating/dispatcher.go"
- id: "AUDIT:WEBHOOKS"
  words: Mutating webhooks leave annotations that say whether they changed the object, and by which patch. They can add their own.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.3/pkg/admission/plugin/webhook/mutating/dispatcher.go"
- id: "AUDIT:PANIC"
  words: A request whose handler panics ends with an event of the stage Panic. A proxied answer that breaks off does so.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.0/pkg/endpoints/filters/audit.go"
