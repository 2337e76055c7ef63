# Field selectors, by the documentation's table of supported fields.
- id: api/selector/fields-of-pods
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/#list-of-supported-fields"]
  given: a pod with a status
  when: pods are listed by each supported field
  then: its value selects the object, and the negation does not
  runs_on: [sim, process, remote]
- id: api/selector/fields-of-events
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/#list-of-supported-fields"]
  given: an event with all fields
  when: events are listed by each supported field, in both API groups
  then: its value selects the object, and the negation does not
  runs_on: [sim, process, remote]
- id: api/selector/source-of-an-event-defaults-to-its-reporter
  level: must
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/registry/core/event/strategy.go"]
  given: an event with a reportingComponent and no source
  when: events are listed by source
  then: the reporting component selects it
  runs_on: [sim, process, remote]
- id: api/selector/fields-of-other-kinds
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/#list-of-supported-fields"]
  given: a Secret, a namespace, a Job and a ReplicationController
  when: each kind is listed by its supported field
  then: its value selects the object, and the negation does not
  runs_on: [sim, process, remote]
- id: api/selector/fields-of-replicasets
  level: must
  source: ["https://kubernetes.io/docs/concepts/overview/working-with-objects/field-selectors/#list-of-supported-fields"]
  given: a ReplicaSet with one pod
  when: ReplicaSets are listed by status.replicas
  then: its value selects the object, and the negation does not
  runs_on: [sim, process, remote]
