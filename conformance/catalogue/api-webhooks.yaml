# Admission webhooks: servers beside the cluster that may change or refuse what clients write.

- id: api/webhook/refuses-writes
  level: must
  source: ["UP:WEBHOOK-VALIDATING", "UP:WEBHOOK-REFUSAL", "UP:WH-03", "UP:WH-06", "RM-10-01"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should be able to deny pod and configmap creation"
  since: "1.16"
  given: a validating webhook that refuses some ConfigMaps
  when: such a ConfigMap is created, replaced, patched or applied
  then: the request is refused with the webhook's code and message, until the configuration is gone
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/refuses-deletions
  level: must
  source: ["UP:WEBHOOK-VALIDATING", "UP:WH-08"]
  since: "1.16"
  given: a validating webhook that refuses the deletion of one of two objects
  when: the object is deleted, alone and with its collection
  then: it stays, and the other one goes
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/receives-the-request
  level: must
  source: ["UP:WEBHOOK-REVIEW", "UP:WEBHOOK-REFUSAL", "UP:WH-02"]
  since: "1.16"
  given: a validating webhook that refuses everything without a reason
  when: a Service is created in a dry run
  then: the webhook has received the object with defaults, its resource, the operation and the user
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-asked-about-what-its-rules-name
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WH-08", "UP:WH-09"]
  since: "1.16"
  given: webhooks for some operations, resources, labels and namespaces
  when: objects with and without the labels are written
  then: only requests that match in everything are refused, by the labels before or after the change
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/follows-its-conditions
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WEBHOOK-VALIDATION", "UP:WH-10"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should be able to create and update validating webhook configurations with match conditions"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should be able to create and update mutating webhook configurations with match conditions"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should reject validating webhook configurations with invalid match conditions"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should reject mutating webhook configurations with invalid match conditions"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate everything except 'skip-me' configmaps"
  since: "1.30"
  given: a webhook with a condition in CEL
  when: objects are created for which the condition holds, does not hold, or fails
  then: the webhook is asked where it holds, a failure refuses the request, and an expression that is none the configuration
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/configurations-come-and-go-together
  level: must
  source: ["UP:WEBHOOK-VALIDATING"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] listing validating webhooks should work"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] listing mutating webhooks should work"
  since: "1.16"
  given: several webhook configurations with a label
  when: they are listed, and deleted as a collection
  then: the list has them all, and none is in effect afterwards
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/follows-its-configuration
  level: must
  source: ["UP:WEBHOOK-VALIDATING", "UP:WH-16"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] patching/updating a validating webhook should work"
  since: "1.16"
  given: a webhook that refuses new objects
  when: its rules are changed to updates, and back
  then: new objects are accepted, and refused again
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/has-no-say-about-webhooks
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WH-11"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should not be able to mutate or prevent deletion of webhook configuration objects"
  since: "1.16"
  given: a webhook that refuses every operation on webhook configurations
  when: a configuration is created and deleted
  then: both succeed, and the webhook is not asked
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/changes-objects-in-turn
  level: must
  source: ["UP:WEBHOOK-MUTATING", "UP:WH-04"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate configmap"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] patching/updating a mutating webhook should work"
  since: "1.16"
  given: two mutating webhooks, of which the second adds a key where the first has added one
  when: a ConfigMap is created, and another is patched
  then: both keys are stored; the configurations are asked in the order of their names
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/changed-objects-get-defaults
  level: must
  source: ["UP:WEBHOOK-MUTATING"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate pod and apply defaults after mutation"
  since: "1.16"
  given: a mutating webhook that adds an init container to pods
  when: a pod is created
  then: the new container has its defaults
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/what-it-makes-must-be-valid
  level: must
  source: ["UP:WEBHOOK-MUTATING", "UP:WH-20"]
  since: "1.16"
  given: mutating webhooks whose patches do not apply
  when: objects are created
  then: the requests fail with code 500
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-asked-again-after-changes
  level: must
  source: ["UP:WEBHOOK-MUTATING", "UP:WH-05"]
  since: "1.16"
  given: a mutating webhook with reinvocationPolicy IfNeeded, and a later one that changes the object
  when: an object is created
  then: the first one is asked again and sees the change; with Never it is not
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/failures-refuse-or-are-ignored
  level: must
  source: ["UP:WEBHOOK-REVIEW", "UP:WEBHOOK-VALIDATING", "UP:WH-07"]
  since: "1.16"
  given: a webhook that answers nonsense, nothing, an error, or another question
  when: an object is created
  then: the request fails with code 500 and the reason, or goes on where failurePolicy is Ignore
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/must-be-who-it-is-trusted-to-be
  level: must
  source: ["UP:WEBHOOK-CLIENT", "UP:WH-13"]
  since: "1.16"
  given: a webhook whose certificate is of another authority than its caBundle
  when: an object is created
  then: the request fails, and the webhook receives nothing
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/that-cannot-be-reached-closes-the-door
  level: must
  source: ["UP:WEBHOOK-CLIENT", "UP:WEBHOOK-VALIDATING"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should unconditionally reject operations on fail closed webhook"
  since: "1.16"
  given: a webhook behind a Service that does not exist, with failurePolicy Fail
  when: an object is created
  then: the request fails with code 500
  runs_on: [sim, process, remote]

- id: api/webhook/has-its-time
  level: must
  source: ["UP:WEBHOOK-VALIDATING", "UP:WH-07"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should honor timeout"
  since: "1.16"
  given: a webhook that takes two seconds to answer
  when: it has one second, with failurePolicy Fail and Ignore, and then more
  then: the request fails, goes on without it, and waits for it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/keeps-nobody-else-waiting
  level: must
  source: ["UP:WEBHOOK-VALIDATING"]
  since: "1.16"
  given: a webhook that never answers
  when: a request waits for it, and another object is created
  then: the other request is answered meanwhile
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/dry-runs-have-no-side-effects
  level: must
  source: ["UP:WEBHOOK-REVIEW", "UP:WH-15"]
  since: "1.16"
  given: a webhook without side effects on dry runs
  when: objects are created in a dry run, and for good
  then: the webhook is told which it is
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/warns-clients
  level: must
  source: ["UP:WEBHOOK-REVIEW", "UP:WH-14"]
  since: "1.19"
  given: a webhook that accepts an object with a warning
  when: it is created
  then: the client receives the warning
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/objects-have-all-versions
  level: must
  source: ["UP:CONVERSION-WEBHOOK", "UP:CRD-15"]
  maps_to:
    - "[sig-api-machinery] CustomResourceConversionWebhook [Privileged:ClusterAdmin] should be able to convert from CR v1 to CR v2"
  since: "1.16"
  given: a custom kind with two versions and a conversion webhook
  when: objects are read, created, replaced, patched and deleted in both versions
  then: each version has them in its own form
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/lists-mix-stored-versions
  level: must
  source: ["UP:CONVERSION-WEBHOOK"]
  maps_to:
    - "[sig-api-machinery] CustomResourceConversionWebhook [Privileged:ClusterAdmin] should be able to convert a non homogeneous list of CRs"
  since: "1.16"
  given: such a kind with objects that were stored in different versions
  when: they are listed in either version
  then: all have the form of that version
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/watches-tell-their-version
  level: must
  source: ["UP:CONVERSION-WEBHOOK"]
  since: "1.16"
  given: a watch of such a kind in the version that is not stored
  when: an object is changed and deleted in the other version
  then: the events have the object in the version of the watch
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/managers-conflict-across-versions
  level: must
  source: [UP:APPLY-VERSIONS]
  since: "1.22"
  given: an object with managers in two versions, between which a webhook moves fields
  when: a write changes a field
  then: it conflicts with, or takes the field from, exactly those managers for whose version an owned field changes
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/apply-removes-fields-across-versions
  level: must
  source: [UP:APPLY-VERSIONS]
  since: "1.22"
  given: a field that two appliers own, in versions in which it has different names
  when: one after the other no longer applies it
  then: it is removed with the last one, also if that one has moved to the other version
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/fails-with-its-webhook
  level: must
  source: ["UP:CONVERSION-WEBHOOK"]
  since: "1.16"
  given: a conversion webhook that refuses, leaves objects out, or renames them
  when: an object is read in the version that is not stored
  then: the request fails with code 500 and the reason; the other version is there all the time
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-asked-about-connections
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WEBHOOK-REVIEW"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should be able to deny attaching pod"
  since: "1.16"
  given: a webhook that refuses CONNECT on pods/attach
  when: a client attaches to a pod
  then: it is refused, and the webhook has received the options of the connection
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-asked-about-subresources
  level: must
  source: ["UP:WEBHOOK-MATCH"]
  since: "1.16"
  given: a webhook that refuses changes of the status of pods, and evictions
  when: a pod is evicted, its status changed, and its labels
  then: only the labels change
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/refuses-custom-objects
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WEBHOOK-REVIEW", "UP:WH-12"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should be able to deny custom resource creation, update and deletion"
  since: "1.16"
  given: a webhook that refuses some custom objects, with a rule for one of their versions
  when: such an object is created, changed in either version, and deleted
  then: it is refused, and the webhook has received it in the version of its rule
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/changes-custom-objects
  level: must
  source: ["UP:WEBHOOK-MUTATING"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate custom resource"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate custom resource with different stored version"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate custom resource with pruning"
  since: "1.16"
  given: a webhook that adds to custom objects what their schema knows, and what it does not
  when: objects are created and changed, also after another version is stored
  then: they have what the schema knows
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/refuses-definitions
  level: must
  source: ["UP:WEBHOOK-MATCH"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should deny crd creation"
  since: "1.16"
  given: a webhook that refuses CustomResourceDefinitions with a label
  when: one is created
  then: it is refused
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-found-by-its-service
  level: must
  source: ["UP:WEBHOOK-CLIENT"]
  since: "1.16"
  given: a webhook behind a Service, with a certificate for the name of the Service
  when: an object is created
  then: the webhook is asked
  needs: [nodes>=1]
  runs_on: [sim, remote]

- id: api/webhook/is-asked-at-a-plain-path
  level: must
  source: ["UP:WEBHOOK-CLIENT", "UP:WEBHOOK-PATH"]
  since: "1.16"
  given: a webhook whose URL has doubled slashes, and one at its end
  when: an object is created
  then: the webhook is asked at the path without them
  runs_on: [sim, process]

- id: api/webhook/configurations-get-defaults-and-are-checked
  level: must
  source: ["UP:WEBHOOK-VALIDATION", "UP:WH-01"]
  given: a webhook with only the fields that are required
  when: it is configured, also with 31 seconds, without sideEffects, or with a query in its URL
  then: the first fails closed, matches equivalent requests and has 10 seconds; the others are refused
  runs_on: [sim, process, remote]
