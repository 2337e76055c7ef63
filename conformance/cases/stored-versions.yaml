- id: documented/stored-versions/one-storage-version
  then: A CRD cannot have two storage versions.
  steps:
    - create: CustomResourceDefinition
      dry: true
      with: &second
        spec.versions.1:
          name: v2
          served: true
          storage: false
          schema:
            openAPIV3Schema: {type: object, properties: {spec: &any {type: object, x-kubernetes-preserve-unknown-fields: true}, time: *any}}
      steps:
        - {has: {spec.versions.v2.storage: false}}
        - {with: {spec.versions.v2.storage: true}, invalid: spec.versions, cites: "2a058c68ff"}

- id: documented/stored-versions/storage-schema-decides
  then: A field that the schema of the storage version lacks is not stored, until the storage version changes.
  steps:
    - {create: CustomResourceDefinition, with: *second}
    - {create: Thing/a, apiVersion: "${own}.example.com/v2", with: &values {spec.a: 1, time.a: 1}}
    - {get: Thing/a, apiVersion: "${own}.example.com/v2", has: {spec.a: 1, time: null}, cites: "2c5c7a0e00 f1130b3f7b"}
    - &switch
      update: CustomResourceDefinition/things.${own}.example.com
      with: {spec.versions.v1.storage: false, spec.versions.v2.storage: true}
    - {update: Thing/a, apiVersion: "${own}.example.com/v2", with: *values, wait: true, has: *values, cites: "2c5c7a0e00 c487cf1fd3"}

- id: documented/stored-versions/reads-do-not-migrate
  then: After the storage version changes, reads convert an old object each time, and only a write stores it in the new version.
  steps:
    - webhook: hook
      answer: >-
        {'result': {'status': 'Success'}, 'convertedObjects': request.objects.map(o,
        {'apiVersion': request.desiredAPIVersion, 'kind': o.kind, 'metadata': o.metadata, 'spec': {'from': o.apiVersion.split('/')[1]}})}
    - create: CustomResourceDefinition
      with:
        - *second
        - spec.conversion: {strategy: Webhook, webhook: {clientConfig: "${hook.clientConfig}", conversionReviewVersions: [v1]}}
    - {create: Thing/old, with: {spec.from: nothing}, save: old}
    - *switch
    - note: only an object that is stored as v2 comes back without a conversion
      apiVersion: ${own}.example.com/v2
      steps:
        - create: Thing
          with: {metadata.generateName: new-, spec.from: nothing}
          wait: true
          has: {spec.from: nothing}
          cites: "c487cf1fd3"
        - request: GET /apis/${own}.example.com/v2/namespaces/${ns}/things?watch=1&timeoutSeconds=1&fieldSelector=metadata.name%3Dold
          wait: true
          expect: "self.text.matches('\"from\": ?\"v1\"')"
          cites: "d6f2b1963c"
        - get: Thing/old
          stays: 1s
          has: {spec.from: v1, metadata.resourceVersion: "${old.metadata.resourceVersion}"}
          cites: "d6f2b1963c c487cf1fd3"
        - {update: Thing/old, with: {spec.from: nothing}, wait: true, has: {spec.from: nothing}, cites: "c487cf1fd3"}

- id: documented/stored-versions/migration
  then: A migration records a resource version from its start, rewrites the objects of its resource, and cannot be given another resource.
  since: "1.37"
  needs: [fast-time]
  steps:
    - {create: CustomResourceDefinition, with: *second}
    - {create: Thing/a, save: old}
    - *switch
    - {create: Thing, apiVersion: "${own}.example.com/v2", with: {metadata.generateName: new-, time.a: 1}, wait: true, has: {time.a: 1}}
    - {create: "StorageVersionMigration/${own}", from: {spec: {resource: {group: "${own}.example.com", resource: things}}}}
    - {update: "StorageVersionMigration/${own}", dry: true, with: {spec.resource.resource: others}, invalid: spec, cites: "6954fdf9c7"}
    - {get: "StorageVersionMigration/${own}", wait: 150s, has: {status.conditions.Succeeded.status: "True"}, save: migration}
    - get: Thing/a
      expect: self.metadata.resourceVersion != old.metadata.resourceVersion
      cites: "45ebbe0aa7"
      save: new
    - expect:
        - int(migration.status.resourceVersion) >= int(old.metadata.resourceVersion)
        - int(migration.status.resourceVersion) < int(new.metadata.resourceVersion)
      cites: "b7e3b1ef2b"
