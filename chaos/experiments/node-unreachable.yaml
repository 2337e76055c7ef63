apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: node-unreachable}
spec:
  about: No pod is lost or restarted when a node is partitioned for long enough to become NotReady.
  runsOn: [sim, remote]
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
      minReadySeconds: 1
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          terminationGracePeriodSeconds: 1
          containers:
          - name: web
            image: busybox
            imagePullPolicy: IfNotPresent
            command: [sleep, "1000000"]
  steadyState:
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 2m
  - name: no pod was lost or restarted
    object: {apiVersion: v1, kind: Pod, selector: app=web}
    expect: >-
      before.items.all(old, has(old.metadata.deletionTimestamp) || self.items.exists(pod,
      pod.metadata.uid == old.metadata.uid && !has(pod.metadata.deletionTimestamp) &&
      pod.status.containerStatuses.map(c, c.state) == old.status.containerStatuses.map(c, c.state)))
  faults:
  # A node becomes NotReady after 50 seconds without a heartbeat.
  - {fault: partition, objects: {kind: Node, hosting: {selector: app=web}}, at: 1s, for: 70s}
  recoverWithin: 2m
