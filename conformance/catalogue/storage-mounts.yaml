- id: storage/volume/is-not-mounted-on-another-node
  level: must
  source: [UP:PV-17]
  basis: implementation
  given: a PersistentVolume with node affinity to a single node
  when: a pod that uses its claim names another node in spec.nodeName
  then: the pod stays Pending and gets a FailedMount event
  needs: [nodes>=2]
  runs_on: [sim, process, remote]

- id: storage/volume/local-gets-the-group-of-its-first-writer
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/volume/local/local.go"]
  given: a directory of a node that contains a file
  when: pods with an fsGroup mount it as a hostPath volume, as a read-only local volume, and twice as a writable local volume
  then: only the first pod that mounts the writable local volume changes the group of the file
  needs: [nodes>=1, disruption]  # it leaves a directory in the node's /tmp
  runs_on: [sim, process, remote]
