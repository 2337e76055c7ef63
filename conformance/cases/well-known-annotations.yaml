# Annotations and labels of static pods, volumes, nodes and the control plane.
- id: documented/well-known-annotations/static-pods
  then: The kubelet annotates a static pod with its UID and the kind of its source, and the mirror pod has a copy of that UID.
  steps:
    - {list: Pod, in: kube-system, fields: status.phase=Running, save: pods}
    - let: {mirrors: "${pods.items.filter(p, 'kubernetes.io/config.mirror' in p.metadata.?annotations.orValue({}))}"}
    - {expect: "size(mirrors) > 0", otherwise: the namespace kube-system has no mirror pod}
    - let: {name: "${mirrors[0].metadata.name}", node: "${mirrors[0].spec.nodeName}", notes: "${mirrors[0].metadata.annotations}"}
    - {request: "GET /api/v1/nodes/${node}/proxy/pods", save: kubelet, otherwise: the kubelet does not list its pods}
    - let: {static: "${kubelet.body.items.filter(p, p.metadata.namespace == 'kube-system' && p.metadata.name == name)[0].metadata}"}
    - {expect: "static.annotations['kubernetes.io/config.hash'] == static.uid", cites: "dcccac43e1 9565a132cb 9fdf5e12f3"}
    - {expect: "notes['kubernetes.io/config.mirror'] == static.annotations['kubernetes.io/config.hash']", cites: "9fdf5e12f3"}
    - {request: "GET /api/v1/nodes/${node}/proxy/configz", save: settings, otherwise: the kubelet does not show its configuration}
    - expect: >-
        static.annotations['kubernetes.io/config.source'] in
        [['file', 'staticPodPath'], ['http', 'staticPodURL']].filter(s, s[1] in settings.body.kubeletconfig).map(s, s[0])
      cites: "1510ba0f87"

- id: documented/well-known-annotations/mountable-secrets-on-update
  then: A pod that uses a secret which its account no longer lists can still be updated.
  contradicts: "8482e17349"
  correction: The rules are checked when a pod is created. An ordinary update of the pod is admitted even if the pod violates them.
  steps:
    - {create: ServiceAccount/a, from: {}}
    - create: Pod/a
      wait: true
      with: &uses {spec: {serviceAccountName: a, schedulerName: "${own}"}, spec.containers.c.envFrom: [{secretRef: {name: s}}]}
    - {update: ServiceAccount/a, with: {metadata.annotations: {kubernetes.io/enforce-mountable-secrets: "true"}}}
    - {create: Pod/b, dry: true, wait: true, with: *uses, status: 403}
    - {update: Pod/a, with: {metadata.labels.changed: "yes", spec.activeDeadlineSeconds: 1000}}

- id: documented/well-known-annotations/flow-control-defaults
  then: The API server undoes a change to the spec of a suggested FlowSchema or priority level that asks for automatic updates.
  needs: [disruption, fast-time]
  steps:
    - has: {metadata.annotations: {apf.kubernetes.io/autoupdate-spec: "true"}}
      otherwise: the cluster does not maintain the suggested objects
      steps: [{get: FlowSchema/global-default, save: schema}, {get: PriorityLevelConfiguration/global-default, save: level}]
    - {update: FlowSchema/global-default, with: {spec.matchingPrecedence: "${schema.spec.matchingPrecedence + 1}"}}
    - update: PriorityLevelConfiguration/global-default
      with: {spec.limited.limitResponse.queuing.queueLengthLimit: "${level.spec.limited.limitResponse.queuing.queueLengthLimit + 1}"}
    - {get: FlowSchema/global-default, wait: 150s, expect: "self.spec == schema.spec", cites: "93d2d0f401"}
    - {get: PriorityLevelConfiguration/global-default, wait: 150s, expect: "self.spec == level.spec", cites: "93d2d0f401"}

- id: documented/well-known-annotations/provisioned-by
  then: A volume that is provisioned for a claim is annotated with the name of its provisioner.
  needs: [nodes, default-storage-class]
  steps:
    - {list: StorageClass, note: the clusters that the tester starts have the bundled provisioner but no class}
    - let: {bundled: "${self.items.all(c, !('storageclass.kubernetes.io/is-default-class' in c.metadata.?annotations.orValue({})))}"}
    - {if: bundled, create: "StorageClass/${own}", from: {provisioner: local.kubeproof.dev, volumeBindingMode: WaitForFirstConsumer}}
    - create: Pod/a
      with:
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
        spec.volumes:
          - name: v
            ephemeral:
              volumeClaimTemplate:
                spec:
                  storageClassName: "${bundled ? dyn(own) : null}"
                  accessModes: [ReadWriteOnce]
                  resources: {requests: {storage: 1Gi}}
    - {get: PersistentVolumeClaim/a-v, wait: 180s, has: {status.phase: Bound}, save: claim}
    - {get: "StorageClass/${claim.spec.storageClassName}", save: usual}
    - {get: "PersistentVolume/${claim.spec.volumeName}", expect: "self.metadata.name.contains(claim.metadata.uid)", save: volume,
       otherwise: the claim may have been bound to an existing volume}
    - note: the driver of a migrated plugin has another name than the class gives
      expect: >-
        volume.metadata.annotations['pv.kubernetes.io/provisioned-by'] in [usual.provisioner,
        claim.metadata.annotations[?'volume.kubernetes.io/storage-provisioner'].orValue(usual.provisioner)]
      cites: "0d3b50735e 44a51f9c90 f41f203403"
    - {delete: Pod/a}
    - {get: "PersistentVolume/${claim.spec.volumeName}", wait: 180s, status: 404}

- id: documented/well-known-annotations/provisioner-deletes
  then: Kubernetes leaves the deletion of a released volume to the provisioner in its annotation, and fails one that has no deleter.
  steps:
    - with:
        spec: {csi: null, nfs: {server: nfs.invalid, path: /}, persistentVolumeReclaimPolicy: Delete}
        spec.claimRef: {namespace: "${ns}", name: gone, uid: 00000000-0000-0000-0000-000000000001}
      steps:
        - {create: "PersistentVolume/${own}-dynamic", with: {metadata.annotations: {pv.kubernetes.io/provisioned-by: "${own}.example.com"}}}
        - {create: "PersistentVolume/${own}-static"}
    - {get: "PersistentVolume/${own}-static", wait: 60s, has: {status.phase: Failed}}
    - {get: "PersistentVolume/${own}-dynamic", wait: 60s, stays: 3s, has: {status.phase: Released}, cites: "f41f203403"}

- id: documented/well-known-annotations/migrated-plugins
  then: The CSINode of a node is annotated with the names of the in-tree volume plugins that are migrated to CSI.
  needs: [real-containers]
  bundled: has no CSI migration
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: 120s, has: {status.phase: Running}, save: pod}
    - get: CSINode/${pod.spec.nodeName}
      wait: true
      expect: self.metadata.annotations['storage.alpha.kubernetes.io/migrated-plugins'].split(',').all(p, p.startsWith('kubernetes.io/'))
      cites: "3f65b21750 c0f24eafbb"

- id: documented/well-known-annotations/time-to-live
  then: The old label for a node's time to live neither removes the node nor marks it.
  needs: [disruption]
  steps:
    - {request: GET /version, expect: "!self.text.contains('+kubeproof')", otherwise: the bundled cluster has no TTL controller}
    - {create: "Node/${own}-plain", with: &tainted {spec.taints: [{key: "${own}", effect: NoSchedule}]}}
    - {create: "Node/${own}", with: [*tainted, {metadata.labels: {node.alpha.kubernetes.io/ttl: "1"}}]}
    - {get: "Node/${own}-plain", wait: true, expect: "'node.alpha.kubernetes.io/ttl' in self.metadata.annotations", save: plain,
       otherwise: "the test's Node is gone or is not annotated, as without the TTL controller", setting: controller/ttl}
    - {sleep: 3s}
    - {get: "Node/${own}-plain",
       otherwise: "the test's Node is gone, as when a cloud's controller deletes nodes that have no machine",
       setting: controller/cloud-node-lifecycle}
    - get: Node/${own}
      wait: true
      has:
        metadata.deletionTimestamp: null
        metadata.annotations: {node.alpha.kubernetes.io/ttl: "${plain.metadata.annotations['node.alpha.kubernetes.io/ttl']}"}
        spec.unschedulable: null
      cites: "04a9b9679b"

- id: documented/well-known-annotations/leader-leases
  then: A scheduler or controller manager that elects a leader keeps renewing a Lease.
  steps:
    - {list: Pod, in: kube-system, labels: "component in (kube-scheduler, kube-controller-manager)", save: pods}
    - let:
        names: >-
          ${pods.items.filter(p, '--leader-elect=true' in p.spec.containers[0].?command.orValue([]))
          .map(p, p.metadata.labels.component).distinct()}
    - {expect: "size(names) > 0", otherwise: no visible component of the control plane elects a leader}
    - each: ${names}
      in: kube-system
      cites: "da8a26291c"
      steps:
        - {get: "Lease/${item}", wait: true, expect: "self.spec.holderIdentity != ''", save: lease}
        - {get: "Lease/${item}", wait: true, expect: "self.spec.renewTime != lease.spec.renewTime"}
