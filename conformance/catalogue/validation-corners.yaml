# Rules that some releases of Kubernetes did not enforce, enforced twice, or reported for valid objects.
- id: validation/pods/qos-class-is-immutable
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/127744"]
  given: a BestEffort pod
  when: status.qosClass is patched to Guaranteed
  then: the request is rejected with 422
  runs_on: [sim, process, remote]

- id: validation/pods/required-node-affinity-has-label-values
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/128212"]
  given: a pod whose required node affinity has a value that is not a valid label value
  when: it is created
  then: it is rejected with 422 and a cause that names the value
  runs_on: [sim, process, remote]

- id: validation/pods/empty-runtime-class-is-no-server-error
  level: must
  source: ["https://github.com/kubernetes/kubernetes/issues/139462"]
  given: a pod whose runtimeClassName is the empty string
  when: it is created
  then: the response is not a server error
  runs_on: [sim, process, remote]

- id: validation/pods/projected-token-does-not-overlap-itself
  level: should
  source: ["https://github.com/kubernetes/kubernetes/pull/121968"]
  given: a pod with a projected volume of a token, a whole ConfigMap and a downward API file
  when: it is created
  then: the response has no warning about overlapping paths
  runs_on: [sim, process, remote]

- id: validation/services/plain-headless-service-causes-no-warning
  level: should
  source: ["https://github.com/kubernetes/kubernetes/pull/134054"]
  given: a headless Service without session affinity
  when: it is created
  then: the response has no warning
  runs_on: [sim, process, remote]

- id: validation/services/a-health-check-port-outside-the-range-is-invalid
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/registry/core/service/storage/alloc.go"]
  given: the default range of node ports
  when: a LoadBalancer Service is created with a healthCheckNodePort outside that range
  then: the request is rejected with 422 Invalid, as it is for a nodePort
  runs_on: [sim, process]

- id: validation/services/a-repeated-port-is-invalid-in-an-update
  level: should
  source: ["https://kubernetes.io/docs/concepts/services-networking/service/#multi-port-services"]
  given: a Service of the type NodePort with one port
  when: a patch lists that port twice
  then: the request is rejected with 422 Invalid
  runs_on: [sim, process, remote]

- id: validation/statefulsets/service-name-is-a-dns-label
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/130233"]
  given: a StatefulSet whose serviceName is not a DNS label
  when: it is created
  then: it is rejected with 422 and a cause that names spec.serviceName
  runs_on: [sim, process, remote]

- id: validation/statefulsets/pod-template-is-validated
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/131790"]
  given: a StatefulSet whose pod template has an invalid container name
  when: it is created
  then: it is rejected with 422 and a cause that names the field
  runs_on: [sim, process, remote]

- id: validation/controllerrevisions/data-is-an-object
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/125549"]
  given: a ControllerRevision whose data is a string
  when: it is created
  then: it is rejected with 400 or 422
  runs_on: [sim, process, remote]

- id: validation/cronjobs/pod-conditions-default-to-true
  level: must
  source: ["https://github.com/kubernetes/kubernetes/pull/131525"]
  since: "1.26"
  given: a CronJob whose pod failure policy names a pod condition without a status
  when: it is created
  then: it is accepted, and the status defaults to True
  runs_on: [sim, process, remote]

- id: validation/jobs/failure-policy-omits-unset-fields
  level: should
  source: ["https://github.com/kubernetes/kubernetes/pull/126046"]
  since: "1.26"
  given: a Job whose pod failure policy has a rule without containerName and onPodConditions
  when: it is created
  then: the response omits both fields, and does not set them to null
  runs_on: [sim, process, remote]

- id: validation/claims/errors-name-allocated-resource-statuses
  level: should
  source: ["https://github.com/kubernetes/kubernetes/pull/131213"]
  since: "1.32"
  given: a PersistentVolumeClaim
  when: an unknown state is written to status.allocatedResourceStatuses
  then: the request is rejected with 422 and a cause that names that field
  runs_on: [sim, process, remote]

- id: validation/replicasets/update-errors-are-reported-once
  level: should
  source: ["https://github.com/kubernetes/kubernetes/pull/131873"]
  given: a ReplicaSet
  when: a patch makes one field invalid
  then: the request is rejected with 422 and exactly one cause for that field
  runs_on: [sim, process, remote]

- id: validation/daemonsets/update-errors-are-reported-once
  level: should
  source: ["https://github.com/kubernetes/kubernetes/pull/132548"]
  given: a DaemonSet
  when: a patch makes one field invalid
  then: the request is rejected with 422 and exactly one cause for that field
  runs_on: [sim, process, remote]
