- id: api/requests/answers-tell-an-audit-id
  level: must
  source: ["CL-03"]
  given: a client that sends no audit ID
  when: the client lists objects, gets a missing object, starts a watch and reads /version
  then: every response has a unique Audit-Id header
  runs_on: [sim, process, remote]

- id: api/audit/levels-decide-how-much-is-recorded
  level: must
  source: ["AUDIT:LEVELS", "RM-8-01"]
  given: an audit policy with the levels Metadata, Request and RequestResponse for three different users
  when: each user creates an object
  then: the audit event has only the object's name at Metadata, adds requestObject at Request, and adds responseObject at RequestResponse
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/the-first-matching-rule-counts
  level: must
  source: ["AUDIT:RULES"]
  given: an audit policy whose first rule excludes a user's patches and whose next rule records that user's requests
  when: the user patches and reads an object, and another user reads it
  then: only the first user's read is recorded
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/events-say-who-did-what
  level: must
  source: ["AUDIT:EVENTS"]
  given: a user whose requests are audited
  when: the user deletes an object that does not exist
  then: the audit event records the user, verb, objectRef, sourceIPs, timestamps and responseStatus
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/tells-why-requests-are-allowed
  level: must
  source: ["AUDIT:REASONS"]
  basis: implementation
  given: an audited user whose Role allows reading ConfigMaps but not Secrets
  when: the user reads a ConfigMap and a Secret
  then: the first audit event names the RoleBinding, Role and subject that allowed the request; the second records the decision forbid
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/watches-begin-and-end
  level: must
  source: ["AUDIT:STAGES"]
  given: a user whose requests are audited
  when: the user lists objects, and then watches them until the watch times out
  then: only the watch has a ResponseStarted audit event, and its ResponseComplete event is recorded when the watch closes
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/failed-logins-are-recorded
  level: must
  source: ["AUDIT:LOGINS"]
  given: an audit policy that records requests for a path
  when: a client requests that path with an invalid bearer token
  then: exactly one audit event is recorded, with an empty user and status code 401
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/names-who-is-impersonated
  level: must
  source: ["AUDIT:EVENTS"]
  given: a user whose requests are audited
  when: the user impersonates another user
  then: the audit event records both user and impersonatedUser
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/leaves-out-what-the-policy-omits
  level: must
  source: ["AUDIT:OMISSIONS"]
  given: an audit policy with omitStages and omitManagedFields for one user
  when: that user and another user each create an object
  then: only the other user's audit events include the RequestReceived stage and managedFields
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/has-what-patches-and-deletions-ask-for
  level: must
  source: ["AUDIT:LEVELS"]
  given: a user whose requests are audited at the Request level
  when: the user patches and deletes an object
  then: the requestObject of the audit events contains the patch and the DeleteOptions, respectively
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/has-what-pod-standards-say
  level: must
  source: ["AUDIT:STANDARDS"]
  given: a namespace that enforces the baseline Pod Security Standard and audits the restricted one
  when: a pod that meets baseline but not restricted is created
  then: the annotations of the audit event name the enforced standard and list the violations of restricted
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/has-what-policies-say
  level: must
  source: ["AUDIT:POLICIES"]
  given: a ValidatingAdmissionPolicy with an audit annotation, and a binding whose only action is Audit
  when: an object that fails the policy's validation is created
  then: the object is accepted, and the audit event contains the annotation and the validation failure
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/has-what-webhooks-say
  level: must
  source: ["AUDIT:WEBHOOKS", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  given: a mutating webhook that returns an audit annotation
  when: the webhook mutates a new object
  then: the audit event contains that annotation and the patch, and records that the webhook mutated the object
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/answers-that-break-off-are-panics
  level: should
  source: ["AUDIT:PANIC"]
  given: a watch that an extension API server serves
  when: the extension server aborts the response
  then: the last audit event has the stage Panic and status code 500
  needs: [audit-webhook]
  runs_on: [sim, process]
