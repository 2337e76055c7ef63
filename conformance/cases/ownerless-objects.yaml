- id: documented/ownerless-objects/are-not-collected
  then: The garbage collector deletes an object whose owner is gone, and keeps one that has no owner reference.
  contradicts: "ee6ec60b38"
  correction: Garbage collection removes objects whose owners no longer exist. An object without owner references is not collected.
  steps:
    - {create: ConfigMap/free}
    - {create: ConfigMap/owner, save: owner}
    - create: ConfigMap/owned
      with: {metadata.ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: "${owner.metadata.uid}"}]}
    - {delete: ConfigMap/owner}
    - {get: ConfigMap/owned, wait: 60s, status: 404}
    - {get: ConfigMap/free, stays: 3s, has: {metadata.deletionTimestamp: null}}
