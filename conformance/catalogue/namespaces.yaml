# Namespaces.

- id: namespaces/content/default-account-is-made-and-remade
  level: must
  source: [UP:NS-10, UP:SA-01, RM-2.8-04]
  given: a new namespace
  when: its default ServiceAccount is read, and then deleted
  then: the ServiceAccount is created automatically, and is recreated after the deletion
  runs_on: [sim, process, remote]

- id: namespaces/content/root-certificate-is-published-and-restored
  level: must
  source: [UP:NS-10]
  basis: implementation
  maps_to:
    - "[sig-auth] ServiceAccounts should guarantee kube-root-ca.crt exist in any namespace"
  given: a new namespace
  when: its ConfigMap kube-root-ca.crt is read, changed, and deleted
  then: the ConfigMap is created automatically, and is restored after the change and after the deletion
  runs_on: [sim, process, remote]

- id: namespaces/meta/name-label-always-holds-the-name
  level: must
  source: [UP:NS-01]
  given: a namespace
  when: its label kubernetes.io/metadata.name is changed or removed
  then: the label keeps the namespace's name
  runs_on: [sim, process, remote]

- id: namespaces/meta/starts-active-with-its-finalizer
  level: must
  source: [UP:NS-02, UP:NS-03]
  basis: implementation
  given: a new namespace
  when: it is read, and its spec.finalizers are patched
  then: it is Active with the finalizer kubernetes, which a patch cannot change
  runs_on: [sim, process, remote]

- id: namespaces/initial/exist-and-stay
  level: must
  source: [UP:NS-02]
  given: a cluster
  when: its four initial namespaces are read and deleted
  then: all four are Active, and deleting default, kube-system or kube-public is rejected with 403
  runs_on: [sim, process, remote]

- id: namespaces/delete/empties-it-and-it-goes
  level: must
  source: [UP:NS-04, RM-1.2-16]
  maps_to:
    - "[sig-api-machinery] Namespaces should ensure that all pods are removed when a namespace is deleted [Serial]"
    - "[sig-api-machinery] Namespaces should ensure that all services are removed when a namespace is deleted [Serial]"
  given: a namespace with objects of several kinds
  when: the namespace is deleted
  then: the objects and the namespace are removed, and a new namespace with the same name is empty
  runs_on: [sim, process, remote]

- id: namespaces/finalize/changes-what-must-be-done-first
  level: must
  source: [UP:NS-03]
  basis: implementation
  maps_to:
    - "[sig-api-machinery] Namespaces should apply a finalizer to a Namespace [Serial]"
  given: a namespace
  when: a finalizer is added through its finalize subresource, and the namespace is deleted
  then: spec.finalizers and metadata are updated, a finalizer without a domain is rejected with 422, and the added finalizer blocks the deletion
  runs_on: [sim, process, remote]

- id: namespaces/delete/foreign-finalizer-holds-it
  level: must
  source: [UP:NS-09, UP:NS-06]
  basis: api-reference
  given: a namespace with an object that has a finalizer
  when: the namespace is deleted
  then: the namespace stays Terminating until the finalizer is removed, and its conditions give the reason
  runs_on: [sim, process, remote]

- id: namespaces/delete/takes-nothing-new
  level: must
  source: [UP:NS-05, UP:API-01]
  basis: implementation
  given: a terminating namespace
  when: an object is created in it, and an existing object is updated
  then: the create is rejected with 403 and the cause NamespaceTerminating; the update succeeds
  runs_on: [sim, process, remote]

- id: namespaces/delete/goes-on-when-its-controller-is-back
  level: must
  source: [UP:NS-04]
  given: a namespace with an object
  when: the namespace is deleted while the controller manager is down, and the controller manager restarts
  then: the object and the namespace are deleted
  needs: [alone, faults]
  runs_on: [sim, process]

- id: namespaces/delete/takes-objects-of-custom-kinds
  level: must
  source: ["UP:CRD-OWNERS"]
  given: a namespace with a custom resource that has a finalizer
  when: the namespace is deleted
  then: the custom resource is marked for deletion, and the namespace remains until the finalizer is removed
  runs_on: [sim, process, remote]

- id: namespaces/delete/reports-five-conditions
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/controller/namespace/deletion/status_condition_utils.go"]
  given: a namespace with an object that has a finalizer
  when: the namespace is deleted
  then: it gets conditions for discovery, the parsing of group versions, the deletion of content, remaining content and remaining finalizers
  runs_on: [sim, process, remote]
