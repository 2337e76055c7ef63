# CustomResourceDefinitions.
- id: "UP:CRD-SERVED"
  words: How custom resources are served, with their subresources and versions.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go"
- id: "UP:CRD-CLEANUP"
  words: A deleted CRD remains until all its custom resources have been removed.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiextensions-apiserver/pkg/controller/finalizer/crd_finalizer.go"
- id: "UP:CRD-SCHEMA"
  words: Pruning, defaulting and validation by a structural schema.
  page: "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema"
- id: "UP:CRD-RULES"
  words: CEL validation rules, and when transition rules are evaluated.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go"
- id: "UP:CRD-APPLY"
  words: How server-side apply merges the lists and maps of custom resources.
  page: "https://kubernetes.io/docs/reference/using-api/server-side-apply/#merge-strategy"
- id: "UP:CRD-COLUMNS"
  words: "The columns of tables come from additionalPrinterColumns."
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/tableconvertor/tableconvertor.go"
- id: "UP:CRD-VALIDATION"
  words: Validation of CRDs.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go"
- id: "UP:CRD-OWNERS"
  words: Garbage collection and namespace deletion apply to objects of every kind, including custom resources.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/garbagecollector/garbagecollector.go#Sync"
- id: "UP:CRD-FIELDS"
  words: Custom resources can be selected by the selectableFields of their version.
  page: "https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#crd-selectable-fields"
- id: "UP:CRD-01"
  words: A CRD is named PLURAL.GROUP, and has one storage version and a structural schema for each version.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apis/apiextensions/validation"
- id: "UP:CRD-02"
  words: The NamesAccepted and Established conditions report whether a CRD's names are free and whether it is served.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/controller/status"
- id: "UP:CRD-03"
  words: An established CRD appears in discovery and in the OpenAPI documents.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/controller/openapi"
- id: "UP:CRD-04"
  words: A version cannot be removed from a CRD while status.storedVersions lists it.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apis/apiextensions/validation"
- id: "UP:CRD-05"
  words: A custom resource that violates its schema is rejected with 422 and the invalid field.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver/validation"
- id: "UP:CRD-06"
  words: Unknown fields are pruned on write and on read, unless the schema preserves them.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver/schema/pruning"
- id: "UP:CRD-07"
  words: Defaults must be valid. They replace missing fields and non-nullable nulls, including on reads.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver/schema/defaulting"
- id: "UP:CRD-08"
  words: The list type and map type determine what counts as a duplicate and how values are merged.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver/schema/listtype"
- id: "UP:CRD-09"
  words: CEL rules are type-checked and their cost is estimated when the CRD is written. They can refer to oldSelf.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver/schema/cel"
- id: "UP:CRD-10"
  words: "Values that an update leaves unchanged need not meet the schema."
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver/validation"
- id: "UP:CRD-11"
  words: With the status subresource, writes to the object ignore the status, and writes to the status ignore everything else.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/registry/customresource"
- id: "UP:CRD-12"
  words: The scale subresource reads and writes the fields that the CRD specifies.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/registry/customresource"
- id: "UP:CRD-13"
  words: "Tables have the additionalPrinterColumns."
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/registry/customresource/tableconvertor"
- id: "UP:CRD-14"
  words: "Field selectors may name the selectableFields, and no others."
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/registry/customresource"
- id: "UP:CRD-15"
  words: "Objects are converted between versions by a change of apiVersion, or by a webhook."
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver/conversion"
- id: "UP:CRD-16"
  words: A version that is not served returns 404, and a deprecated version returns a warning.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver"
- id: "UP:CRD-17"
  words: A terminating CRD rejects new custom resources, and remains until the existing ones have been removed.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/controller/finalizer"
- id: "UP:CRD-18"
  words: Custom resources do not support strategic merge patch.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver"
- id: "UP:CRD-19"
  words: fieldValidation applies to custom resources.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apiserver"
- id: "UP:CRD-20"
  words: CRDs in the API groups of the Kubernetes project need the annotation api-approved.kubernetes.io.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/apihelpers"
- id: "UP:CRD-21"
  words: The status of a CRD is a subresource.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/registry/customresourcedefinition"
- id: "UP:CRD-22"
  words: An update of a custom resource must specify a resourceVersion.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/registry/customresource"
- id: "UP:CRD-23"
  words: The custom resources of a deleted CRD do not reappear when the CRD is recreated.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/controller/finalizer"
- id: "UP:CRD-24"
  words: The schema is published unchanged.
  page: "https://github.com/kubernetes/apiextensions-apiserver/tree/v0.37.0/pkg/controller/openapi/builder"
- id: "RM-10-01"
  words: CRDs with schemas, versions, subresources and validation rules; admission webhooks; operators.
  page: "roadmap 10"
