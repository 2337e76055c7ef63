# ConfigMaps and Secrets as API objects. Their use by pods is in the pods area.

- id: config/configmap/immutable-never-changes
  level: must
  source: [UP:CM-02, RM-2.8-01]
  maps_to:
    - "[sig-storage] ConfigMap should be immutable if `immutable` field is set"
  given: an immutable ConfigMap
  when: its data, its immutable field and its labels are changed
  then: changes to data and immutable are rejected with 422; the labels can be changed, and the ConfigMap can be deleted
  runs_on: [sim, process, remote]

- id: config/configmap/keys-are-checked
  level: must
  source: [UP:CM-01]
  maps_to:
    - "[sig-node] ConfigMap should fail to create ConfigMap with empty key"
  given: keys that are not valid file names, or are in both data and binaryData
  when: ConfigMaps with them are created
  then: the API server returns 422 with a cause that names the key
  runs_on: [sim, process, remote]

- id: config/configmap/binary-data-is-base64
  level: must
  source: [UP:CM-11]
  given: binary data
  when: it is stored in binaryData
  then: the data is returned unchanged, and invalid base64 is rejected with 400
  runs_on: [sim, process, remote]

- id: config/configmap/holds-a-mebibyte-at-most
  level: must
  source: [UP:CM-01]
  given: more than 1 MiB of data
  when: a ConfigMap with it is created
  then: the API server returns 422, and nothing is stored
  runs_on: [sim, process, remote]

- id: config/secret/string-data-is-merged-and-never-read
  level: must
  source: [UP:SEC-01, RM-2.8-02]
  given: a Secret with data and stringData
  when: it is created and patched
  then: stringData overrides data, and is never returned
  runs_on: [sim, process, remote]

- id: config/secret/data-is-base64
  level: must
  source: [UP:SEC-02, RM-2.8-02]
  given: data that is not valid base64
  when: a Secret with it is created
  then: the API server returns 400, and nothing is stored
  runs_on: [sim, process, remote]

- id: config/secret/type-is-opaque-by-default-and-never-changes
  level: must
  source: [UP:SEC-01, UP:SEC-10]
  basis: implementation
  given: a Secret without a type
  when: it is created, and its type is changed
  then: the type defaults to Opaque, the change is rejected with 422, and Secrets can be selected by type
  runs_on: [sim, process, remote]

- id: config/secret/types-have-keys-they-must-have
  level: must
  source: [UP:SEC-03, RM-2.8-02]
  given: Secrets of the built-in types
  when: they are created with and without their required keys
  then: a Secret that lacks a required key is rejected with 422 and a cause for that key; the others are accepted
  runs_on: [sim, process, remote]

- id: config/secret/immutable-never-changes
  level: must
  source: [UP:SEC-04]
  maps_to:
    - "[sig-storage] Secrets should be immutable if `immutable` field is set"
  given: an immutable Secret
  when: its data, its immutable field and its labels are changed
  then: changes to data and immutable are rejected with 422; the labels can be changed, and the Secret can be deleted
  runs_on: [sim, process, remote]

- id: config/secret/keys-are-checked
  level: must
  source: [UP:SEC-02]
  maps_to:
    - "[sig-node] Secrets should fail to create secret due to empty secret key"
  given: keys that are not valid file names
  when: Secrets with them are created
  then: the API server returns 422 with a cause that names the key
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
