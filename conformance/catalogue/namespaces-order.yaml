# The order in which the contents of a namespace are deleted, and updates of the Namespace object.

- id: namespaces/delete/takes-pods-first
  level: must
  source: ["UP:NS-07", "UP:NS-12"]
  since: "1.34"
  maps_to:
    - "[sig-api-machinery] Namespaces should ensure that all pods are removed when a namespace is deleted [Serial]"
    - "[sig-api-machinery] OrderedNamespaceDeletion namespace deletion should delete pod first"
  given: "a namespace with a ConfigMap, and a pod that has a finalizer"
  when: the namespace is deleted
  then: the ConfigMap is not deleted until the pod has been removed
  runs_on: [sim, process, remote]

- id: namespaces/delete/waits-for-unavailable-apis
  level: must
  source: [UP:NS-08, UP:AGG-09]
  given: an APIService that is not available
  when: a namespace is deleted
  then: the namespace remains, with the condition NamespaceDeletionDiscoveryFailure, until the APIService is available
  needs: [fast-time, alone]
  runs_on: [sim]

- id: namespaces/meta/changes-as-other-objects-do
  level: must
  source: ["UP:NS-11"]
  maps_to:
    - "[sig-api-machinery] Namespaces should apply an update to a Namespace [Serial]"
    - "[sig-api-machinery] Namespaces should apply changes to a namespace status [Serial]"
    - "[sig-api-machinery] Namespaces should patch a Namespace [Serial]"
  given: "a namespace"
  when: its labels and its status are patched and updated
  then: "each write takes effect"
  runs_on: [sim, process, remote]

- id: namespaces/delete/takes-objects-of-aggregated-apis
  level: must
  source: [UP:NS-04, UP:AGG-03]
  basis: implementation
  given: objects of an aggregated API in a namespace, where the API does or does not support watch and deletecollection
  when: the namespace is deleted
  then: the objects are deleted before the namespace is removed
  needs: [fast-time, alone]
  runs_on: [sim]
