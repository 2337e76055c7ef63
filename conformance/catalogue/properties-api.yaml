# Models of the API machinery. conformance/properties/README.md explains what a model is.

- id: properties/api/label-selectors
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors"]
  given: objects with any labels
  when: they are listed and watched with any selector of equality-based and set-based requirements
  then: the result contains exactly the objects that meet all requirements
  runs_on: [sim, process, remote]

- id: properties/api/server-side-apply
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/server-side-apply/"]
  given: a built-in object or a custom resource with maps, structs and lists of each topology
  when: several managers apply and update its fields in any order, with and without force
  then: conflicts, values and managedFields follow the documented rules after each write
  runs_on: [sim, process, remote]

- id: properties/api/custom-resource-schemas
  level: must
  source: ["https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema"]
  given: a CRD with a generated structural schema
  when: custom resources with any values are created, or their spec or status is updated
  then: they are pruned and defaulted as the schema says, and accepted exactly if they then satisfy it
  runs_on: [sim, process, remote]

- id: properties/api/validation-rules
  level: must
  source: ["https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-rules"]
  since: "1.30"
  given: a CRD with CEL rules for values of each type, in fields, maps, lists and embedded resources
  when: custom resources are created and updated
  then: they are accepted exactly if the rules that apply are true, and errors have the reason, path and message of their rule
  runs_on: [sim, process, remote]

- id: properties/api/validation-ratcheting
  level: must
  source: ["https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#validation-ratcheting"]
  since: "1.30"
  given: a stored custom resource that may violate a generated schema
  when: any part of it is changed
  then: the update is accepted exactly if it leaves each invalid part unchanged
  runs_on: [sim, process, remote]

- id: properties/api/cel-expressions
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/cel/#kubernetes-cel-libraries"]
  since: "1.30"
  given: a CRD whose rules call the functions of CEL and of its libraries
  when: custom resources supply ordinary, extreme and invalid arguments
  then: each function has its documented result, or fails as documented
  runs_on: [sim, process, remote]

- id: properties/api/custom-resource-definitions
  level: must
  source: ["https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema"]
  since: "1.31"
  given: allowed and forbidden schemas at any depth, and other settings of a CRD
  when: a CRD with them is created or updated
  then: it is accepted exactly if the documentation allows them, and gets its defaults
  runs_on: [sim, process, remote]

- id: properties/api/custom-subresources
  level: must
  source: ["https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#subresources"]
  since: "1.30"
  given: a CRD whose versions have different subresources
  when: a custom resource, its status and its scale are written in any order
  then: each write changes only its own part, is validated, and counts in the generation as documented
  runs_on: [sim, process, remote]

- id: properties/api/definition-changes
  level: must
  source: ["https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#advanced-topics"]
  since: "1.31"
  given: a CRD that has an object
  when: its settings are changed one at a time, and it is deleted and created again
  then: each change takes effect, and the new CRD has no objects
  runs_on: [sim, process, remote]

- id: properties/api/patches
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#patch-and-apply"]
  given: a custom resource with any JSON value
  when: any JSON patch or JSON merge patch is sent for it
  then: the result is that of RFC 6902 or RFC 7386
  runs_on: [sim, process, remote]

- id: properties/api/strategic-merge-patch
  level: must
  source: ["https://kubernetes.io/docs/tasks/manage-kubernetes-objects/update-api-object-kubectl-patch/"]
  given: a PodTemplate, Deployment, Service or pod status with maps and lists of each patch strategy
  when: any strategic merge patch is sent for it
  then: lists are merged by their keys or replaced, and $retainKeys clears the other fields
  runs_on: [sim, process, remote]

- id: properties/api/field-selectors
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/"]
  since: "1.31"
  given: objects of any kind that has selectable fields, whose values change
  when: they are listed and watched with any field selector
  then: lists and watches show exactly the objects that meet all requirements
  runs_on: [sim, process, remote]

- id: properties/api/object-selectors
  level: must
  source: ["https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/label-selector/"]
  given: any label selector, valid or not
  when: it is used in a workload, a PodDisruptionBudget or another object
  then: it is accepted exactly if it is valid, and matches exactly the objects that meet all its requirements
  runs_on: [sim, process, remote]

- id: properties/api/patch-requests
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/api-concepts/#patch-and-apply"]
  given: a ConfigMap or a custom resource
  when: it is patched with any media type, and with an unusual option, target, precondition or body
  then: the request is refused exactly if it is invalid, and otherwise takes effect under the name of its manager
  runs_on: [sim, process, remote]

- id: properties/api/selectable-fields
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/#supported-fields"]
  since: "1.31"
  given: any built-in resource, or a CRD with any selectable fields
  when: the resource is listed with a field selector, or the CRD is created
  then: exactly the documented fields are accepted
  runs_on: [sim, process, remote]

- id: properties/api/apply-handover
  level: must
  source: ["https://kubernetes.io/docs/reference/using-api/server-side-apply/#transferring-ownership"]
  given: a Deployment, or a custom resource with two versions and a changed topology
  when: applies alternate with writes of the scale subresource and with client-side applies
  then: conflicts, values, managers and the last-applied annotation follow the documented rules after each write
  runs_on: [sim, process, remote]
