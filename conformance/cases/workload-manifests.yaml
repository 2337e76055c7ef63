# What the API server requires of the manifests of workloads, and what it fills in.
- id: documented/workload-manifests/type-and-name
  then: The manifest of a workload cannot be applied without its API version or its kind, and cannot be created without metadata.
  steps:
    - each: [DaemonSet, Deployment, ReplicaSet, ReplicationController, Job]
      let:
        group: "${item == 'Job' ? 'batch/v1' : item == 'ReplicationController' ? 'v1' : 'apps/v1'}"
      cites: "921938a014 98a097e6b9 e316ad1a64 b4c4442da8 21b7176413 c2bb589a81"
      steps:
        - create: ${item}/a
          dry: true
          with: "${item == 'Job' ? {'spec.manualSelector': true, 'spec.selector.matchLabels.a': 'a', 'spec.template.metadata.labels.a': 'a'}
            : {}}"
          save: made
          has: {kind: "${item}"}
        - request: "PATCH /${group == 'v1' ? 'api' : 'apis'}/${group}/namespaces/${ns}/${item.lowerAscii()}s/a?fieldManager=a&dryRun=All"
          type: application/apply-patch+yaml
          steps:
            - {body: {apiVersion: "${group}", kind: "${item}", metadata: {name: a}, spec: "${made.spec}"}, status: 201}
            - {body: {kind: "${item}", metadata: {name: a}, spec: "${made.spec}"}, status: 400}
            - {body: {apiVersion: "${group}", metadata: {name: a}, spec: "${made.spec}"}, status: 400}
            - {body: {apiVersion: "${group}", kind: StatefulSet, metadata: {name: a}, spec: "${made.spec}"}, status: 400}
        - {create: "${item}", dry: true, invalid: metadata.name}
- id: documented/workload-manifests/spec-and-template
  then: A workload needs a spec with a template. A ReplicationController needs nothing else in its spec.
  steps:
    - each: [DaemonSet, Deployment, ReplicaSet, ReplicationController, Job]
      create: ${item}/a
      dry: true
      steps:
        - {status: 200}
        - {with: {spec: null}, invalid: spec, cites: "6bccb1d4c5 1e6b7e6b39 45438499c0 07a95275f0 b91066b3c6"}
        - {with: {spec.template: null}, invalid: spec.template, cites: "5119f06072 3a51ae1f76"}
    - {create: ReplicationController/a, dry: true, with: {spec.selector: null}, status: 200, cites: "3a51ae1f76"}
- id: documented/workload-manifests/templates-have-the-schema-of-objects
  then: A template has the metadata and the spec of a pod or of a Job, and neither an API version nor a kind.
  steps:
    - each:
        - {path: apis/apps/v1, owners: [apps.v1.DaemonSetSpec, apps.v1.DeploymentSpec], field: template, of: core.v1.Pod}
        - {path: apis/batch/v1, owners: [batch.v1.JobSpec], field: template, of: core.v1.Pod}
        - {path: api/v1, owners: [core.v1.ReplicationControllerSpec], field: template, of: core.v1.Pod}
        - {path: apis/batch/v1, owners: [batch.v1.CronJobSpec], field: jobTemplate, of: batch.v1.Job}
      request: GET /openapi/v3/${item.path}
      cites: "4136f833db b849e6eb85 26db845a7b 0d9bdf70e8 08255afa6f"
      expect:
        - >-
          item.owners.all(o, self.body.components.schemas['io.k8s.api.' + o].properties[item.field].allOf[0]['$ref']
          .endsWith(item.of + 'TemplateSpec'))
        - >-
          cel.bind(p, self.body.components.schemas['io.k8s.api.' + item.of + 'TemplateSpec'].properties, size(p) == 2 &&
          p.metadata.allOf[0]['$ref'].endsWith('.ObjectMeta') && p.spec.allOf[0]['$ref'].endsWith(item.of + 'Spec'))
    - each: [DaemonSet, Deployment, ReplicationController, Job]
      create: ${item}/a
      dry: true
      with: {spec.template: {apiVersion: v1, kind: Pod, spec: {hostname: h}}}
      has: {spec.template: {apiVersion: null, kind: null, spec: {hostname: h}}}
      cites: "4136f833db b849e6eb85 26db845a7b 0d9bdf70e8"
- id: documented/workload-manifests/restart-policy
  then: The pods of DaemonSets, Deployments and ReplicationControllers must always restart, which is the default.
  steps:
    - each: [DaemonSet, Deployment, ReplicationController]
      create: ${item}/a
      dry: true
      cites: "d42b4bb64e 849c3dcc33 e88f59bf7e 573bd2903b"
      steps:
        - {has: {spec.template.spec.restartPolicy: Always}}
        - {with: {spec.template.spec.restartPolicy: Always}, status: 200}
        - {with: {spec.template.spec.restartPolicy: Never}, invalid: spec.template.spec.restartPolicy}
        - {with: {spec.template.spec.restartPolicy: OnFailure}, invalid: spec.template.spec.restartPolicy}
- id: documented/workload-manifests/strategy-types
  then: DaemonSets and Deployments each accept their two types of strategy, and no other.
  steps:
    - create: DaemonSet/a
      dry: true
      with: {spec.updateStrategy.type: "${item}"}
      cites: "b7d3d30e16"
      steps:
        - {each: [RollingUpdate, OnDelete], has: {spec.updateStrategy.type: "${item}"}}
        - {each: [Recreate, Other], invalid: spec.updateStrategy}
    - create: Deployment/a
      dry: true
      with: {spec.strategy.type: "${item}"}
      cites: "edefc32599"
      steps:
        - {each: [RollingUpdate, Recreate], has: {spec.strategy.type: "${item}"}}
        - {each: [OnDelete, Other], invalid: spec.strategy}
- id: documented/workload-manifests/names
  then: The names of DaemonSets, CronJobs and autoscalers are DNS subdomains.
  steps:
    - each: [DaemonSet, CronJob, HorizontalPodAutoscaler]
      let: {what: "${item}"}
      dry: true
      with: "${what.startsWith('H') ? {'spec': {'maxReplicas': 1, 'scaleTargetRef': {'apiVersion': 'apps/v1', 'kind': 'Deployment',
        'name': 'a'}}} : {}}"
      cites: "47b9c9adf9 e01d735c80 b3cc1f3272"
      steps:
        - {each: [a, 0-a.b], create: "${what}/${item}", status: 200}
        - each: [A, a_b, -a, a., "a:b", "${lists.range(127).map(i, 'a').join('.')}a"]
          create: ${what}/${item}
          invalid: metadata.name
- id: documented/workload-manifests/selectors-and-labels
  then: A template needs the labels that the selector asks for, and a Deployment takes neither its selector nor its labels from there.
  steps:
    - create: Deployment/a
      dry: true
      steps:
        - {expect: "!has(self.metadata.labels) || !('app' in self.metadata.labels)", cites: "4dc1303398"}
        - {with: {spec.selector: null}, invalid: spec.selector, cites: "4dc1303398"}
    - create: ReplicaSet/a
      dry: true
      cites: "b1badc6f5f"
      steps:
        - {status: 200}
        - {with: {spec.template.metadata: null}, invalid: spec.template.metadata.labels}
    - create: Job/a
      dry: true
      with: {spec.manualSelector: true, spec.selector.matchLabels.app: a, spec.template.metadata.labels.app: a}
      cites: "44ba490954"
      steps:
        - {each: [Never, OnFailure], with: {spec.template.spec.restartPolicy: "${item}"}, status: 200}
        - {each: [Always, null], with: {spec.template.spec.restartPolicy: "${item}"}, invalid: spec.template.spec.restartPolicy}
        - {with: {spec.template.metadata.labels.app: b}, invalid: spec.template.metadata.labels}
- id: documented/workload-manifests/selector-cannot-grow
  then: A label cannot be added to the selector of a Deployment, even if the template gets it too.
  contradicts: "8324f984ee"
  correction: The selector of a Deployment is immutable, so an addition is rejected whether or not the template has the new label.
  steps:
    - {create: Deployment/a, with: {spec.replicas: 0}}
    - {update: Deployment/a, with: {spec.selector.matchLabels.b: b, spec.template.metadata.labels.b: b}, invalid: spec.selector}
- id: documented/workload-manifests/set-based-selectors
  then: A ReplicaSet accepts a selector with expressions, and a ReplicationController does not.
  steps:
    - dry: true
      with: {spec.selector.matchExpressions: [{key: app, operator: In, values: [a, b]}]}
      cites: "b06480688e"
      steps:
        - {create: ReplicaSet/a, has: {spec.selector.matchExpressions.0.values: [a, b]}}
        - {create: ReplicationController/a, status: 400}
- id: documented/workload-manifests/template-may-have-more-labels
  then: The template of a ReplicationController needs the labels of the selector, and may have others.
  contradicts: "7542087091"
  correction: The labels of the template must include those of the selector. They need not be equal to them.
  steps:
    - {create: ReplicationController/a, dry: true, with: {spec.template.metadata.labels.b: b}, has: {spec.selector: {app: a, b: null}}}
    - {create: ReplicationController/a, dry: true, with: {spec.selector.b: b}, invalid: spec.template.metadata.labels}
- id: documented/workload-manifests/replica-set-gets-no-labels
  then: A ReplicaSet without labels does not get those of its template.
  contradicts: "60d84afbe9"
  correction: In apps/v1, the labels of a ReplicaSet have no default.
  steps:
    - {create: ReplicaSet/a, dry: true, has: {metadata.labels.app: null}}
- id: documented/workload-manifests/on-delete-keeps-rolling-parameters
  then: A DaemonSet with the strategy OnDelete can have parameters for rolling updates.
  contradicts: "3dfa5c7a80"
  correction: The parameters are filled in only for the type RollingUpdate. With OnDelete, they are accepted and kept.
  steps:
    - {create: DaemonSet/a, dry: true, with: {spec.updateStrategy.type: OnDelete}, has: {spec.updateStrategy.rollingUpdate: null}}
    - create: DaemonSet/a
      dry: true
      with: {spec.updateStrategy: {type: OnDelete, rollingUpdate: {maxUnavailable: 2}}}
      has: {spec.updateStrategy.rollingUpdate.maxUnavailable: 2}
- id: documented/workload-manifests/claim-template-needs-no-mount
  then: A StatefulSet may have a claim template that no container mounts.
  contradicts: "5aa1185243"
  correction: A claim template needs no matching mount. The claim is created and becomes a volume of the pod in any case.
  steps:
    - create: StatefulSet/a
      with:
        spec.template.spec.schedulerName: nobody
        spec.volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: "${own}", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - {get: Pod/a-0, wait: true, has: {spec.volumes.data.persistentVolumeClaim.claimName: data-a-0}}
    - {get: PersistentVolumeClaim/data-a-0}
- id: documented/workload-manifests/zero-is-not-absent
  then: An explicit zero is kept where a missing number gets a default. The ordinals of a StatefulSet have no default.
  steps:
    - create: Deployment/a
      dry: true
      cites: "4e5ed1155d"
      steps:
        - {has: {spec.revisionHistoryLimit: 10}}
        - {with: {spec.revisionHistoryLimit: 0}, has: {spec.revisionHistoryLimit: 0}}
    - create: ReplicationController/a
      dry: true
      cites: "7c2b50a92c"
      steps:
        - {has: {spec.replicas: 1}}
        - {with: {spec.replicas: 0}, has: {spec.replicas: 0}}
    - {create: StatefulSet/a, dry: true, has: {spec.ordinals: null}, cites: "b7b8d457e4"}
- id: documented/workload-manifests/status-is-read-only
  then: A status that is sent with a workload or with its scale is ignored.
  steps:
    - each:
        - {kind: DaemonSet, field: numberReady}
        - {kind: ReplicaSet, field: replicas}
        - {kind: ReplicationController, field: replicas}
      with: {spec.template.spec.schedulerName: nobody, "status.${item.field}": 77777}
      expect: self.status[item.field] < 77777
      cites: "340c13fb39 200192e1db 802da4d13f"
      steps: [{create: "${item.kind}/a"}, {update: "${item.kind}/a"}, {delete: "${item.kind}/a", expect: "true"}]
    - {create: Deployment/b, with: {spec.replicas: 0}}
    - {update: Deployment/b/scale, with: {status.replicas: 7}, has: {status.replicas: 0}, cites: "498f52bf75"}
- id: documented/workload-manifests/revision-data-is-immutable
  then: The data of a ControllerRevision cannot be changed by an update or a patch.
  steps:
    - &revision {create: ControllerRevision/a, from: {revision: 1, data: {a: 1}}}
    - {update: ControllerRevision/a, dry: true}
    - dry: true
      invalid: data
      cites: "ca624908f6"
      steps:
        - {update: ControllerRevision/a, with: {data.a: 2}}
        - {patch: ControllerRevision/a, body: {data: {b: 1}}}
        - {patch: ControllerRevision/a, body: [{op: remove, path: /data/a}]}
- id: documented/workload-manifests/revision-number-is-mutable
  then: The number and the labels of a ControllerRevision can be changed.
  contradicts: "5d9af71124"
  correction: Only the data of a ControllerRevision is immutable. Its revision number and its metadata can be updated.
  steps:
    - *revision
    - {update: ControllerRevision/a, with: {revision: 2, metadata.labels.a: a}, has: {revision: 2, metadata.labels.a: a}}
- id: documented/workload-manifests/apply-overrides-scaling
  then: A manifest with a number of replicas undoes scaling when it is applied. If the number is then removed, one pod remains.
  steps:
    - each: [Deployment, StatefulSet]
      let: {what: "${item}"}
      steps:
        - &apply
          patch: ${what}/a
          type: apply
          force: true
          body:
            spec: &manifest
              selector: {matchLabels: {app: "${what}"}}
              template:
                metadata: {labels: {app: "${what}"}}
                spec: {schedulerName: nobody, containers: [{name: c, image: test}]}
          with: "${what == 'Deployment' ? {'spec.replicas': 2} : {'spec.replicas': 2, 'spec.podManagementPolicy': 'Parallel'}}"
        - {update: "${what}/a/scale", with: {spec.replicas: 3}}
        - {list: Pod, labels: "app=${what}", wait: true, expect: "size(self.items) == 3"}
        - *apply
        - {list: Pod, labels: "app=${what}", wait: true, expect: "size(self.items) == 2", cites: "326e1791c7 526491058b b3652bf267"}
        - patch: ${what}/a
          type: apply
          body: {spec: *manifest}
          with: "${what == 'Deployment' ? {} : {'spec.podManagementPolicy': 'Parallel'}}"
          has: {spec.replicas: 1}
          cites: "ff2e658b36"
        - {list: Pod, labels: "app=${what}", wait: true, expect: "size(self.items) == 1", cites: "ff2e658b36 01f780bb58"}
- id: documented/workload-manifests/apply-without-replicas
  then: A manifest without a number of replicas leaves the scale alone, and its new template is rolled out within the surge.
  steps:
    - {let: {what: a}, patch: Deployment/a, type: apply, body: {spec: *manifest}}
    - {update: Deployment/a/scale, with: {spec.replicas: 3}}
    - {get: Deployment/a, wait: true, has: {status.replicas: 3}}
    - {patch: Deployment/a, type: apply, body: {spec: *manifest}, with: {spec.template.metadata.labels.v: "2"}}
    - {get: Deployment/a, wait: true, stays: 1s, has: {spec.replicas: 3, status: {replicas: 4, updatedReplicas: 1}}, cites: "b67567851e"}
- id: documented/workload-manifests/table-columns
  then: The tables of Deployments and ReplicaSets show names and ages, and ReplicationControllers have the short name rc.
  steps:
    - each: [Deployment, ReplicaSet]
      steps:
        - create: ${item}/a
          with: {spec.replicas: 0, spec.selector.matchLabels.app: "${item}", spec.template.metadata.labels.app: "${item}"}
        - request: GET /apis/apps/v1/namespaces/${ns}/${item.lowerAscii()}s?fieldSelector=metadata.name%3Da
          accept: application/json;as=Table;g=meta.k8s.io;v=v1
          steps:
            - {has: {body.columnDefinitions.0.name: Name, body.rows.0.cells.0: a}, cites: "b95eba9316"}
            - {sleep: 3s}
            - has: {body.columnDefinitions.4.name: Age}
              expect: self.body.rows[0].cells[4].matches('^([2-9]|[1-9][0-9]+)s$')
              cites: "8f9875a051 aa8110f024"
    - request: GET /api/v1
      expect: "self.body.resources.exists(r, r.name == 'replicationcontrollers' && 'rc' in r.shortNames)"
      cites: "151951b444"
