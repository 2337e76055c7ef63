# Labels and annotations that Kubernetes sets or reads.
- id: documented/well-known-labels/job-labels
  then: >-
    A Job and its pods have labels with its name and UID. The controller does not depend on the unprefixed ones or on the old annotation.
  steps:
    - create: Job/a
      with: {metadata.annotations: {batch.kubernetes.io/job-tracking: ""}, spec.template.spec.schedulerName: nobody}
    - {create: Job/b, with: {spec.template.spec.schedulerName: nobody}}
    - each: [a, b]
      steps:
        - {get: "Job/${item}", save: job}
        - get: Job/${item}
          has:
            metadata.labels: &labels
              batch.kubernetes.io/job-name: ${item}
              batch.kubernetes.io/controller-uid: ${job.metadata.uid}
              controller-uid: ${job.metadata.uid}
          cites: "a72ffedd61 ec7af851b3 eef4c7c5dd"
        - list: Pod
          labels: batch.kubernetes.io/job-name=${item}
          wait: true
          has: {items: [{metadata: {labels: *labels, ownerReferences: [{uid: "${job.metadata.uid}"}]}}]}
          save: pods
          cites: "a72ffedd61 ec7af851b3 eef4c7c5dd 04dc653f8a 3a0e0c388a"
        - {expect: "'batch.kubernetes.io/job-tracking' in pods.items[0].metadata.finalizers", cites: "254bd5d374"}
    - {update: "Pod/${pods.items[0].metadata.name}", with: {metadata.labels: {job-name: other, controller-uid: other}}}
    - list: Pod
      labels: batch.kubernetes.io/job-name=b
      stays: 3s
      has: {items: [{metadata: {ownerReferences: [{uid: "${job.metadata.uid}"}]}}]}
      cites: "de7376b0f5 e1724d37c9"

- id: documented/well-known-labels/scheduled-timestamp
  then: A Job of a CronJob has the time for which it was scheduled, but its pods do not.
  needs: [fast-time]
  contradicts: "042896391e"
  correction: The annotation is set on the Jobs of a CronJob, and not on their pods.
  steps:
    - {create: CronJob/a, with: {spec.schedule: "* * * * *", spec.jobTemplate.spec.template.spec.schedulerName: nobody}}
    - {list: Job, wait: 90s, expect: "'batch.kubernetes.io/cronjob-scheduled-timestamp' in self.items[0].metadata.annotations"}
    - list: Pod
      wait: true
      expect: "!('batch.kubernetes.io/cronjob-scheduled-timestamp' in self.items[0].metadata.?annotations.orValue({}))"

- id: documented/well-known-labels/mirror-annotation
  then: The annotation of a mirror pod cannot be changed or removed.
  steps:
    - create: Pod/a
      with:
        metadata.annotations: {kubernetes.io/config.mirror: a}
        spec: {nodeName: "${own}", terminationGracePeriodSeconds: 0}
    - update: Pod/a
      dry: true
      steps:
        - {with: {metadata.annotations.other: a}}
        - each: [b, null]
          with: {metadata.annotations: {kubernetes.io/config.mirror: "${item}"}}
          invalid: metadata.annotations
          cites: "fa071c1e9a"

- id: documented/well-known-labels/mountable-secrets
  then: An account whose annotation is true limits the secrets in the envFrom of all containers, even optional ones.
  steps:
    - each: ["true", "false"]
      create: ServiceAccount/is-${item}
      from: {metadata: {annotations: {kubernetes.io/enforce-mountable-secrets: "${item}"}}, secrets: [{name: listed}]}
    - create: Pod/a
      dry: true
      wait: true
      each: [containers, initContainers, sidecars]
      let:
        at: "spec.${item == 'containers' ? 'containers' : 'initContainers'}.0"
        policy: "${item == 'sidecars' ? dyn('Always') : null}"
      with:
        - {spec: {serviceAccountName: is-true, initContainers: [{name: i, image: test}]}}
        - {"${at}.restartPolicy": "${policy}", "${at}.envFrom": [{secretRef: {name: other}}]}
      steps:
        - {with: {"${at}.envFrom.0.secretRef.name": listed}, status: 200}
        - {with: {spec.serviceAccountName: is-false}, status: 200, cites: "58bc0c8eb5"}
        - {status: 403, cites: "3e7fdcf36f 58bc0c8eb5"}
        - {with: {"${at}.envFrom.0.secretRef.optional": true}, status: 403, expect: "self.message.contains('other')", cites: "4800ecee08"}

- id: documented/well-known-labels/running-pod-is-left-alone
  then: A running pod is affected neither by new limits on its account's secrets nor by the annotation of a rollout restart.
  needs: [nodes]
  steps:
    - {create: Secret/s, from: {}}
    - {create: ServiceAccount/a, from: {secrets: [{name: s}]}}
    - {create: Pod/a, wait: true, with: &uses {spec.serviceAccountName: a, spec.containers.c.envFrom: [{secretRef: {name: s}}]}}
    - {get: Pod/a, wait: 60s, has: &running {status.containerStatuses.c: {ready: true, restartCount: 0}, metadata.deletionTimestamp: null}}
    - {update: ServiceAccount/a, with: {secrets: null, metadata.annotations: {kubernetes.io/enforce-mountable-secrets: "true"}}}
    - {create: Pod/b, dry: true, wait: true, with: *uses, status: 403}
    - {get: Pod/a, stays: 3s, has: *running, cites: "31ac937402"}
    - {update: Pod/a, with: {metadata.annotations: {kubectl.kubernetes.io/restartedAt: "${now}"}}}
    - {get: Pod/a, stays: 3s, has: *running, cites: "7ce7ffe507"}

- id: documented/well-known-labels/endpoints
  then: The old annotation for unready endpoints has no effect, and only Endpoints that Kubernetes creates are labelled as managed.
  since: "1.33"
  steps:
    - {create: Service/a, with: {metadata.annotations: {service.alpha.kubernetes.io/tolerate-unready-endpoints: "true"}}}
    - {create: Pod/a, with: {metadata.labels.app: a, spec: {nodeName: "${own}", terminationGracePeriodSeconds: 0}}}
    - {get: Service/a}
    - let: {ip: "${self.spec.ipFamilies[0] == 'IPv4' ? '192.0.2.1' : '2001:db8::1'}"}
      update: Pod/a/status
      with: {status: {phase: Running, podIP: "${ip}", podIPs: [{ip: "${ip}"}]}}
    - get: Endpoints/a
      wait: true
      steps:
        - {has: {subsets: [{addresses: null, notReadyAddresses: [{ip: "${ip}"}]}]}, cites: "83b1ac6bdb"}
        - {expect: "'endpoints.kubernetes.io/managed-by' in self.metadata.labels", cites: "8d12019afd"}
    - {create: Service/b, with: {spec.selector: null}}
    - {create: Endpoints/b, from: {}}
    - get: Endpoints/b
      stays: 1s
      expect: "!('endpoints.kubernetes.io/managed-by' in self.metadata.?labels.orValue({}))"
      cites: "8d12019afd"

- id: documented/well-known-labels/legacy-tokens
  then: The Secret of a token gets the date of its last use, and a label can make the token invalid.
  needs: [real-containers]
  steps:
    - {create: ServiceAccount/a, from: {}}
    - {create: Secret/opaque, from: {metadata: {annotations: &account {kubernetes.io/service-account.name: a}}}}
    - each: [used, stale, invalid]
      create: "Secret/${item}"
      from: {type: kubernetes.io/service-account-token, metadata: {annotations: *account}}
    - {update: ServiceAccount/a, with: {secrets: [{name: invalid}]}}
    - {update: Secret/invalid, with: {metadata.labels: {kubernetes.io/legacy-token-invalid-since: "2020-01-01"}}}
    - {update: Secret/stale, with: {metadata.labels: {kubernetes.io/legacy-token-last-used: "2020-01-01"}}}
    - {each: [invalid, stale, used], get: "Secret/${item}", wait: true, expect: "has(self.data.token)", save: used}
    - create: Pod/a
      note: the pod decodes the tokens
      with:
        spec.containers.c.env: >-
          ${['used', 'stale', 'invalid'].map(s, {'name': s, 'valueFrom': {'secretKeyRef': {'name': s, 'key': 'token'}}})}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}}
    - each: [used, stale]
      steps:
        - {exec: Pod/a, run: [env, "${item}"], save: token}
        - {create: SelfSubjectReview, wait: true, as: {token: "${token.output.trim()}"}}
    - each: [used, stale]
      get: Secret/${item}
      wait: true
      expect: >-
        self.metadata.labels['kubernetes.io/legacy-token-last-used'] in
        ['0s', '10m'].map(d, string(timestamp(used.metadata.creationTimestamp) + duration(d)).substring(0, 10))
      cites: "9f7bbb433a 3b05121687"
    - get: Secret/opaque
      expect: "!('kubernetes.io/legacy-token-last-used' in self.metadata.?labels.orValue({}))"
      cites: "3b05121687"
    - {exec: Pod/a, run: [env, invalid], save: token}
    - {create: SelfSubjectReview, as: {token: "${token.output.trim()}"}, status: 401, cites: "d0c9020d36"}

- id: documented/well-known-labels/flow-control-autoupdate
  then: The API server deletes an unknown FlowSchema or priority level that asks for automatic updates, and leaves others alone.
  needs: [disruption, fast-time]
  steps:
    - each: ["false", "true"]
      with: {metadata.annotations: {apf.kubernetes.io/autoupdate-spec: "${item}"}}
      steps:
        - create: FlowSchema/${own}-${item}
          from: {spec: {priorityLevelConfiguration: {name: "${own}"}, matchingPrecedence: 9000}}
        - create: PriorityLevelConfiguration/${own}-${item}
          from: {spec: {type: Limited, limited: {nominalConcurrencyShares: 0, limitResponse: {type: Reject}}}}
    - {each: [FlowSchema, PriorityLevelConfiguration], get: "${item}/${own}-true", wait: 150s, status: 404, cites: "7d76052722"}
    - {get: "FlowSchema/${own}-false", has: {spec.matchingPrecedence: 9000}, cites: "364f038211"}
    - {get: "PriorityLevelConfiguration/${own}-false", has: {spec.limited.nominalConcurrencyShares: 0}, cites: "364f038211"}

- id: documented/well-known-labels/binding-annotations
  then: The annotations of a binding count by their presence, whatever their values are.
  steps:
    - create: PersistentVolumeClaim/a
      with: {metadata.annotations: {pv.kubernetes.io/bind-completed: "no"}, spec.volumeName: "${own}-missing"}
    - {create: PersistentVolumeClaim/b, with: {spec.volumeName: "${own}-missing"}}
    - {get: PersistentVolumeClaim/a, wait: true, has: {status.phase: Lost}, cites: "ad19499068"}
    - {get: PersistentVolumeClaim/b, has: {status.phase: Pending}}
    - {create: "PersistentVolume/${own}", with: {spec.storageClassName: "${own}-2"}}
    - {create: PersistentVolumeClaim/c, with: {spec.storageClassName: "${own}-2"}}
    - {get: PersistentVolumeClaim/c, wait: true, has: {status.phase: Bound}, save: claim}
    - create: PersistentVolume/${own}-surplus
      with:
        metadata.annotations: {pv.kubernetes.io/bound-by-controller: "no"}
        spec: {storageClassName: "${own}-2", claimRef: {namespace: "${ns}", name: c, uid: "${claim.metadata.uid}"}}
    - {get: "PersistentVolume/${own}-surplus", wait: true, has: {spec.claimRef: null}, cites: "392f356da8"}

- id: documented/well-known-labels/migrated-volumes
  then: A volume and a claim of a migrated in-tree plugin are marked with the CSI driver.
  bundled: has no CSI migration
  steps:
    - create: PersistentVolume/${own}
      with:
        metadata.annotations: {pv.kubernetes.io/provisioned-by: kubernetes.io/cinder}
        spec: {storageClassName: "${own}-other", csi: null, cinder: {volumeID: "${own}"}}
    - get: PersistentVolume/${own}
      wait: true
      has: {metadata.annotations: {pv.kubernetes.io/migrated-to: cinder.csi.openstack.org}}
      cites: "93f67c9200"
    - create: PersistentVolumeClaim/a
      with:
        metadata.annotations: {volume.kubernetes.io/storage-provisioner: kubernetes.io/cinder}
        spec.storageClassName: ${own}-none
    - get: PersistentVolumeClaim/a
      wait: true
      has: {metadata.annotations: {pv.kubernetes.io/migrated-to: cinder.csi.openstack.org}}
      cites: "93f67c9200"

- id: documented/well-known-labels/audit-level
  then: The audit level of a namespace admits a violating pod, and does not annotate it.
  leaveAlone: [security, namespaceLevel]
  contradicts: "b2cbfb12b3"
  correction: The audit label does not prevent the creation of the pod. The annotation goes to the audit event, and not to the pod.
  steps:
    - {create: "Namespace/${own}", from: {metadata: {labels: {pod-security.kubernetes.io/audit: restricted}}}}
    - create: Pod/a
      in: ${own}
      dry: true
      stays: 1s
      expect: "self.metadata.?annotations.orValue({}).all(key, !key.startsWith('pod-security.kubernetes.io/'))"

- id: documented/well-known-labels/behavior-annotation
  then: The old annotation for the behavior of an autoscaler still sets that behavior through autoscaling/v1.
  contradicts: "e13bc7ce24"
  correction: In autoscaling/v1, the annotation carries spec.behavior of autoscaling/v2, and setting it there sets that field.
  steps:
    - create: HorizontalPodAutoscaler/a
      apiVersion: autoscaling/v1
      from:
        metadata:
          annotations:
            autoscaling.alpha.kubernetes.io/behavior: >-
              {"ScaleDown": {"StabilizationWindowSeconds": 17, "SelectPolicy": "Max",
              "Policies": [{"Type": "Pods", "Value": 1, "PeriodSeconds": 5}]}}
        spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}
    - {get: HorizontalPodAutoscaler/a, has: {spec.behavior.scaleDown.stabilizationWindowSeconds: 17}}
