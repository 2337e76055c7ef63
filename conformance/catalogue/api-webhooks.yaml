# Admission webhooks and conversion webhooks.

- id: api/webhook/refuses-writes
  level: must
  source: ["UP:WEBHOOK-VALIDATING", "UP:WEBHOOK-REFUSAL", "UP:WH-03", "UP:WH-06", "RM-10-01", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should be able to deny pod and configmap creation"
  since: "1.16"
  given: a validating webhook that denies some ConfigMaps
  when: such a ConfigMap is created, updated, patched or applied
  then: the request is rejected with the webhook's status code and message until the webhook configuration is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/refuses-deletions
  level: must
  source: ["UP:WEBHOOK-VALIDATING", "UP:WH-08"]
  since: "1.16"
  given: a validating webhook that denies the deletion of one of two objects
  when: the protected object is deleted individually, and then both are deleted as a collection
  then: the protected object remains, and the other object is deleted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/receives-the-request
  level: must
  source: ["UP:WEBHOOK-REVIEW", "UP:WEBHOOK-REFUSAL", "UP:WH-02"]
  since: "1.16"
  given: a validating webhook that denies every request without giving a reason
  when: a Service is created in a dry run
  then: the AdmissionReview contains the defaulted object, its resource, the operation and the user
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-asked-about-what-its-rules-name
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WH-08", "UP:WH-09", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  since: "1.16"
  given: webhooks that deny requests, limited by operation, resource, objectSelector and namespaceSelector
  when: objects with and without the selected label are written
  then: only requests that match every criterion are rejected; the objectSelector matches the labels of the old or the new object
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
  given: a webhook with a CEL expression in matchConditions
  when: objects are created for which the expression is true, is false, or fails to evaluate
  then: the webhook is called only if it is true, an evaluation error rejects the request, and a configuration whose expression does not compile is rejected
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/configurations-come-and-go-together
  level: must
  source: ["UP:WEBHOOK-VALIDATING"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] listing validating webhooks should work"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] listing mutating webhooks should work"
  since: "1.16"
  given: three ValidatingWebhookConfigurations with the same label
  when: they are listed by label, and deleted as a collection
  then: the list returns all three, and none is in effect after the deletion
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/follows-its-configuration
  level: must
  source: ["UP:WEBHOOK-VALIDATING", "UP:WH-16", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] patching/updating a validating webhook should work"
  since: "1.16"
  given: a webhook that denies CREATE requests
  when: its rule is changed to match only UPDATE, and then changed back
  then: creates are accepted after the first change, and rejected again after the second
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/has-no-say-about-webhooks
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WH-11"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should not be able to mutate or prevent deletion of webhook configuration objects"
  since: "1.16"
  given: a webhook that denies every operation on webhook configurations
  when: a webhook configuration is created and deleted
  then: both requests succeed, and the webhook is not called
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/changes-objects-in-turn
  level: must
  source: ["UP:WEBHOOK-MUTATING", "UP:WH-04"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should mutate configmap"
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] patching/updating a mutating webhook should work"
  since: "1.16"
  given: two mutating webhooks, where the second adds a key only if the first has added its key
  when: a ConfigMap is created, and another is patched
  then: both keys are stored, because the webhook configurations are called in the order of their names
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
  then: the added container has its default values
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/what-it-makes-must-be-valid
  level: must
  source: ["UP:WEBHOOK-MUTATING", "UP:WH-20"]
  since: "1.16"
  given: mutating webhooks that return patches that cannot be applied
  when: objects are created
  then: the requests fail with 500
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-asked-again-after-changes
  level: must
  source: ["UP:WEBHOOK-MUTATING", "UP:WH-05", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  since: "1.16"
  given: a mutating webhook with reinvocationPolicy IfNeeded, followed by a webhook that mutates the object
  when: an object is created
  then: the first webhook is called again and sees the mutation; with Never it is not called again
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/failures-refuse-or-are-ignored
  level: must
  source: ["UP:WEBHOOK-REVIEW", "UP:WEBHOOK-VALIDATING", "UP:WH-07"]
  since: "1.16"
  given: a webhook that returns invalid JSON, an empty body, an HTTP error or an invalid AdmissionReview, or closes the connection
  when: an object is created
  then: the request fails with an internal error that gives the cause; with failurePolicy Ignore it succeeds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/must-be-who-it-is-trusted-to-be
  level: must
  source: ["UP:WEBHOOK-CLIENT", "UP:WH-13"]
  since: "1.16"
  given: a webhook whose serving certificate is not signed by its caBundle
  when: an object is created
  then: the request fails with a TLS verification error, and the webhook receives no request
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
  then: the request fails with 500
  runs_on: [sim, process, remote]

- id: api/webhook/has-its-time
  level: must
  source: ["UP:WEBHOOK-VALIDATING", "UP:WH-07", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should honor timeout"
  since: "1.16"
  given: a webhook that takes two seconds to respond
  when: timeoutSeconds is 1 with failurePolicy Fail, then 1 with Ignore, and then 20 with Fail
  then: the first request times out, the second succeeds without the webhook, and the third waits for the webhook and succeeds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/keeps-nobody-else-waiting
  level: must
  source: ["UP:WEBHOOK-VALIDATING"]
  since: "1.16"
  given: a webhook that never responds
  when: one request is waiting for the webhook, and an object that the webhook does not match is created
  then: the second request completes while the first is still waiting
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/dry-runs-have-no-side-effects
  level: must
  source: ["UP:WEBHOOK-REVIEW", "UP:WH-15", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  since: "1.16"
  given: a webhook with sideEffects NoneOnDryRun
  when: an object is created in a dry run, and then without one
  then: the AdmissionReview has dryRun true for the first request and false for the second
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/warns-clients
  level: must
  source: ["UP:WEBHOOK-REVIEW", "UP:WH-14", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  since: "1.19"
  given: a webhook that allows requests and returns a warning
  when: an object is created
  then: the client receives the warning in a Warning header
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/objects-have-all-versions
  level: must
  source: ["UP:CONVERSION-WEBHOOK", "UP:CRD-15", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/"]
  maps_to:
    - "[sig-api-machinery] CustomResourceConversionWebhook [Privileged:ClusterAdmin] should be able to convert from CR v1 to CR v2"
  since: "1.16"
  given: a CRD with two versions and a conversion webhook
  when: custom resources are read, created, updated, patched and deleted through both versions
  then: each version returns the objects converted to its own schema
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/lists-mix-stored-versions
  level: must
  source: ["UP:CONVERSION-WEBHOOK"]
  maps_to:
    - "[sig-api-machinery] CustomResourceConversionWebhook [Privileged:ClusterAdmin] should be able to convert a non homogeneous list of CRs"
  since: "1.16"
  given: a CRD with a conversion webhook, and custom resources stored in different versions
  when: the custom resources are listed in each version
  then: all items are converted to the requested version, and a label selector sees the labels that the webhook adds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/watches-tell-their-version
  level: must
  source: ["UP:CONVERSION-WEBHOOK", "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/"]
  since: "1.16"
  given: a CRD with a conversion webhook, and a watch on the version that is not the storage version
  when: a custom resource is changed and deleted through the storage version
  then: the events contain the object converted to the watched version
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/managers-conflict-across-versions
  level: must
  source: [UP:APPLY-VERSIONS]
  since: "1.22"
  given: a custom resource with field managers in two versions, and a conversion webhook that moves fields between them
  when: a write changes a field
  then: the write conflicts with, or takes ownership from, exactly those managers that own a field that changes in their own version
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/apply-removes-fields-across-versions
  level: must
  source: [UP:APPLY-VERSIONS]
  since: "1.22"
  given: a field that two managers apply through CRD versions in which it has different names
  when: one manager after the other stops applying the field
  then: the field is removed when the last manager omits it, even if that manager has switched to the other version
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/conversion/fails-with-its-webhook
  level: must
  source: ["UP:CONVERSION-WEBHOOK"]
  since: "1.16"
  given: a conversion webhook that returns a failure, omits objects, or renames them
  when: a custom resource is read in the version that is not the storage version
  then: the request fails with 500 and a message that gives the cause; the storage version remains readable
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-asked-about-connections
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WEBHOOK-REVIEW", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should be able to deny attaching pod"
  since: "1.16"
  given: a webhook that denies CONNECT on pods/attach
  when: a client attaches to a pod
  then: the request is rejected, and the AdmissionReview contains the PodAttachOptions
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-asked-about-subresources
  level: must
  source: ["UP:WEBHOOK-MATCH", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  since: "1.16"
  given: a webhook that denies requests to pods/eviction and pods/status
  when: a client evicts a pod, patches its status, and patches its labels
  then: only the patch of the labels succeeds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/refuses-custom-objects
  level: must
  source: ["UP:WEBHOOK-MATCH", "UP:WEBHOOK-REVIEW", "UP:WH-12", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should be able to deny custom resource creation, update and deletion"
  since: "1.16"
  given: a webhook that denies some custom resources, with a rule that names one of two CRD versions
  when: such a custom resource is created, patched through each version, and deleted
  then: each request is rejected, and the webhook receives the object in the version that its rule names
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
  given: a mutating webhook that adds two fields to custom resources, only one of which is in the CRD's schema
  when: a custom resource is created, and is patched after the storage version has changed
  then: the field in the schema is stored, and the unknown field is pruned
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/refuses-definitions
  level: must
  source: ["UP:WEBHOOK-MATCH", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  maps_to:
    - "[sig-api-machinery] AdmissionWebhook [Privileged:ClusterAdmin] should deny crd creation"
  since: "1.16"
  given: a webhook that denies CRDs with a certain label
  when: a CRD with that label is created
  then: the request is rejected
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/webhook/is-found-by-its-service
  level: must
  source: ["UP:WEBHOOK-CLIENT", "https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/"]
  since: "1.16"
  given: a webhook behind a Service, with a certificate for the DNS name of the Service
  when: an object is created
  then: the API server calls the webhook
  needs: [nodes>=1]
  runs_on: [sim, remote]

- id: api/webhook/is-asked-at-a-plain-path
  level: must
  source: ["UP:WEBHOOK-CLIENT", "UP:WEBHOOK-PATH"]
  since: "1.16"
  given: a webhook whose URL path has duplicate and trailing slashes
  when: an object is created
  then: the API server calls the webhook at the normalized path
  runs_on: [sim, process]

- id: api/webhook/configurations-get-defaults-and-are-checked
  level: must
  source: ["UP:WEBHOOK-VALIDATION", "UP:WH-01"]
  given: a webhook with only the required fields
  when: it is configured as is, with timeoutSeconds 31, without sideEffects, and with a query in its URL
  then: the first configuration defaults to failurePolicy Fail, matchPolicy Equivalent and timeoutSeconds 10; the others are rejected with 422
  runs_on: [sim, process, remote]
