# The Pod Security Standards, to which the labels of a namespace keep its pods.

- id: pods/standards/refuse-what-their-level-forbids
  level: must
  source: ["PSS:LEVELS", UP:NS-13, RM-8-01]
  since: "1.25"
  given: a namespace whose label enforces the level baseline, then restricted
  when: pods are created
  then: those that break the level are refused with the container and the field, and all others accepted
  runs_on: [sim, process, remote]

- id: pods/standards/follow-their-version
  level: must
  source: ["PSS:LABELS"]
  since: "1.25"
  given: a namespace that enforces the rules of an older release
  when: a pod is created that breaks only later rules
  then: it is accepted
  runs_on: [sim, process, remote]

- id: pods/standards/warn-of-templates
  level: must
  source: ["PSS:TEMPLATES"]
  since: "1.25"
  given: a namespace that enforces a level
  when: a Deployment is created whose pods break it
  then: the client is warned, and the Deployment says why it has no pods
  runs_on: [sim, process, remote]

- id: pods/standards/can-warn-only
  level: must
  source: ["PSS:LABELS", UP:NS-13, RM-8-01]
  since: "1.25"
  given: a namespace whose label only warns
  when: a pod is created that breaks the level
  then: it is accepted, and the client is warned
  runs_on: [sim, process, remote]

- id: pods/standards/have-known-levels-and-versions
  level: must
  source: ["PSS:LABELS"]
  since: "1.25"
  given: a namespace
  when: it gets labels with a level or version that does not exist
  then: they are refused
  runs_on: [sim, process, remote]

- id: pods/standards/warn-of-existing-pods
  level: must
  source: ["PSS:LABELS"]
  since: "1.25"
  given: pods that break a level
  when: their namespace begins to enforce it
  then: the client is warned, with a pod's name and the number of others
  runs_on: [sim, process, remote]

- id: pods/standards/judge-changes-of-images
  level: must
  source: ["PSS:UPDATES"]
  since: "1.25"
  given: a pod that is older than the level which it breaks
  when: its labels, its image or its ephemeral containers change
  then: only the labels can
  runs_on: [sim, process, remote]
