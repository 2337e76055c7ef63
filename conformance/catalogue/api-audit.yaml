- id: api/requests/answers-tell-an-audit-id
  level: must
  source: ["CL-03"]
  given: a client that sends no audit ID
  when: it reads an existing object, a missing one, a watch and the server's version
  then: every response has its own unique Audit-Id header
  runs_on: [sim, process, remote]

- id: api/audit/levels-decide-how-much-is-recorded
  level: must
  source: ["AUDIT:LEVELS", "RM-8-01"]
  given: an audit policy with a level for each of three users
  when: each of them creates an object
  then: the events have nothing of it but its name, or the object as it was sent, or also as it was answered
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/the-first-matching-rule-counts
  level: must
  source: ["AUDIT:RULES"]
  given: an audit policy that leaves out patches of a user whose other requests it records
  when: this user patches and reads an object, and somebody else reads it
  then: only the user's own read is recorded
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/events-say-who-did-what
  level: must
  source: ["AUDIT:EVENTS"]
  given: a user whose requests are recorded
  when: the user deletes an object that does not exist
  then: the event has the user, the verb, the object, the addresses, the times, and the status that was answered
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/tells-why-requests-are-allowed
  level: must
  source: ["AUDIT:REASONS"]
  given: a user with a role for one of two resources, whose requests are recorded
  when: the user reads both
  then: one event names the binding, the role and the subject that allow it; the other one says that it was forbidden
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/watches-begin-and-end
  level: must
  source: ["AUDIT:STAGES"]
  given: a user whose requests are recorded
  when: the user lists objects, and watches them for a while
  then: the watch has an event of its own when it begins, and the last one when it ends
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/failed-logins-are-recorded
  level: must
  source: ["AUDIT:LOGINS"]
  given: an audit policy that records requests for a path
  when: somebody requests it with a wrong token
  then: there is one event, without a user, with the status 401
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/names-who-is-impersonated
  level: must
  source: ["AUDIT:EVENTS"]
  given: a user whose requests are recorded
  when: the user acts as somebody else
  then: the event has both
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/leaves-out-what-the-policy-omits
  level: must
  source: ["AUDIT:OMISSIONS"]
  given: an audit policy that omits a stage and the managed fields of one user
  when: this user and another one create an object
  then: only the events of the other one have them
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/has-what-patches-and-deletions-ask-for
  level: must
  source: ["AUDIT:LEVELS"]
  given: a user whose requests are recorded with what they bring
  when: the user patches and deletes an object
  then: the events have the patch and the options of the deletion
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/has-what-pod-standards-say
  level: must
  source: ["AUDIT:STANDARDS"]
  given: a namespace that enforces the standard baseline and audits restricted
  when: a pod is created that meets only the former
  then: the event names the standard that is enforced, and the violations of the other one
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/has-what-policies-say
  level: must
  source: ["AUDIT:POLICIES"]
  given: a ValidatingAdmissionPolicy with an audit annotation, and a binding whose only action is Audit
  when: an object is created that breaks its rule
  then: the object is accepted, and the event has the annotation and the broken rule
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/has-what-webhooks-say
  level: must
  source: ["AUDIT:WEBHOOKS"]
  given: a mutating webhook that answers with an audit annotation
  when: it changes a new object
  then: the event has the annotation, the patch, and that the webhook has changed the object
  needs: [audit-webhook]
  runs_on: [sim, process]

- id: api/audit/answers-that-break-off-are-panics
  level: should
  source: ["AUDIT:PANIC"]
  given: a watch that an extension server answers
  when: that server breaks the answer off
  then: the last event has the stage Panic and the code 500
  needs: [audit-webhook]
  runs_on: [sim, process]
