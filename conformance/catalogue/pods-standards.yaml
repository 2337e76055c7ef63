# Pod Security Admission, which enforces the Pod Security Standards according to namespace labels.

- id: pods/standards/refuse-what-their-level-forbids
  level: must
  source: ["PSS:LEVELS", UP:NS-13, RM-8-01]
  basis: implementation
  since: "1.25"
  given: a namespace that enforces the baseline Pod Security level, and later the restricted level
  when: pods are created in the namespace
  then: pods that violate the level are rejected with 403 and a message that names the container and the field; compliant pods are accepted
  runs_on: [sim, process, remote]

- id: pods/standards/follow-their-version
  level: must
  source: ["PSS:LABELS"]
  since: "1.25"
  given: a namespace whose Pod Security enforce-version label is pinned to an older Kubernetes version
  when: a pod is created that violates only rules added in later versions
  then: the pod is accepted
  runs_on: [sim, process, remote]

- id: pods/standards/warn-of-templates
  level: must
  source: ["PSS:TEMPLATES"]
  since: "1.25"
  given: a namespace that enforces the baseline Pod Security level
  when: a Deployment is created whose pod template violates that level
  then: the response includes a warning, and the Deployment's ReplicaFailure condition reports the violation
  runs_on: [sim, process, remote]

- id: pods/standards/can-warn-only
  level: must
  source: ["PSS:LABELS", UP:NS-13, RM-8-01]
  since: "1.25"
  given: a namespace that sets a Pod Security level in warn mode only
  when: a pod that violates the level is created
  then: the pod is accepted, and the response includes a warning
  runs_on: [sim, process, remote]

- id: pods/standards/have-known-levels-and-versions
  level: must
  source: ["PSS:LABELS"]
  basis: implementation
  since: "1.25"
  given: a namespace
  when: Pod Security labels with an invalid level or version are added to it
  then: the update is rejected with 422, and the error names the label
  runs_on: [sim, process, remote]

- id: pods/standards/warn-of-existing-pods
  level: must
  source: ["PSS:LABELS"]
  basis: implementation
  since: "1.25"
  given: existing pods that violate the baseline Pod Security level
  when: their namespace is labeled to enforce that level
  then: the response includes a warning with the name of one violating pod and the number of others
  runs_on: [sim, process, remote]

- id: pods/standards/judge-changes-of-images
  level: must
  source: ["PSS:UPDATES"]
  since: "1.25"
  given: a privileged pod that was created before its namespace began to enforce the baseline Pod Security level
  when: its labels are changed, its image is changed, and an ephemeral container is added
  then: the label change is accepted, and the other two updates are rejected with 403
  runs_on: [sim, process, remote]
