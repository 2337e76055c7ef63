# In which order a namespace is emptied, and how its own object changes.

- id: namespaces/delete/takes-pods-first
  level: must
  source: ["UP:NS-07", "UP:NS-12"]
  since: "1.34"
  maps_to:
    - "[sig-api-machinery] Namespaces should ensure that all pods are removed when a namespace is deleted [Serial]"
    - "[sig-api-machinery] OrderedNamespaceDeletion namespace deletion should delete pod first"
  given: "a namespace with a ConfigMap, and a pod that has a finalizer"
  when: "it is deleted"
  then: "the ConfigMap stays until the pod is gone"
  runs_on: [sim, process, remote]

- id: namespaces/delete/waits-for-unavailable-apis
  level: must
  source: [UP:NS-08, UP:AGG-09]
  given: an APIService that is not available
  when: a namespace is deleted
  then: it stays, with the condition NamespaceDeletionDiscoveryFailure, until the API is available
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
  when: "its labels and its status are patched and replaced"
  then: "each write takes effect"
  runs_on: [sim, process, remote]

- id: namespaces/delete/takes-objects-of-aggregated-apis
  level: must
  source: [UP:NS-04, UP:AGG-03]
  given: objects of an aggregated API in a namespace, with and without the verbs watch and deletecollection
  when: the namespace is deleted
  then: they are deleted before it
  needs: [fast-time, alone]
  runs_on: [sim]
