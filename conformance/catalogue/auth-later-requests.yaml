# Permissions that depend on more than the request line.
- id: auth/node/reads-what-ephemeral-containers-refer-to
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/129670"]
  given: a pod on a node, and a Secret that the pod does not use
  when: an ephemeral container that refers to the Secret is added
  then: the node's kubelet can read the Secret
  needs: [identities, disruption]
  runs_on: [sim, process, remote]

- id: auth/rbac/apply-says-that-create-is-missing
  level: should
  source: ["https://github.com/kubernetes/kubernetes/pull/126523"]
  given: a user who may patch ConfigMaps but not create them
  when: the user applies a ConfigMap that does not exist
  then: the request is rejected with 403 and a message that names the verb create
  runs_on: [sim, process, remote]
