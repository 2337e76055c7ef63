# ConfigMaps and Secrets as API objects. Their use by pods is in the pods area.

- id: config/secret/string-data-is-merged-and-never-read
  level: must
  source: [UP:SEC-01, RM-2.8-02]
  given: a Secret with data and stringData
  when: it is created and patched
  then: stringData overrides data, and is never returned
  runs_on: [sim, process, remote]

- id: config/secret/values-stay-where-they-are
  level: must
  source: [UP:SEC-11]
  basis: implementation
  given: a Secret
  when: the Secret is patched, and a pod refers to a key that it does not have
  then: no value of the Secret appears in its managedFields or in any Event
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
