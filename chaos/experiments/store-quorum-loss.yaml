apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: store-quorum-loss}
spec:
  about: No pod or acknowledged write is lost when the store loses its quorum.
  runsOn: [sim, process, stock]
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
  load: {workload: register, rate: 50}
  steadyState:
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
  - name: no pod was lost or restarted
    object: {apiVersion: v1, kind: Pod, selector: app=web}
    expect: >-
      before.items.all(old, has(old.metadata.deletionTimestamp) || self.items.exists(pod,
      pod.metadata.uid == old.metadata.uid && !has(pod.metadata.deletionTimestamp) &&
      pod.status.containerStatuses.map(c, c.state) == old.status.containerStatuses.map(c, c.state)))
  faults:
  - {fault: kill, target: majority, at: 1s, for: 15s}
