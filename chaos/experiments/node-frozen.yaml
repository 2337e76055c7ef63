apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: node-frozen}
spec:
  about: No pod is lost or restarted when a kubelet is paused for 20 seconds.
  runsOn: [sim, process, stock, remote]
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
  - name: no pod was lost or restarted
    object: {apiVersion: v1, kind: Pod, selector: app=web}
    expect: >-
      before.items.all(old, has(old.metadata.deletionTimestamp) || self.items.exists(pod,
      pod.metadata.uid == old.metadata.uid && !has(pod.metadata.deletionTimestamp) &&
      pod.status.containerStatuses.map(c, c.state) == old.status.containerStatuses.map(c, c.state)))
  faults:
  - {fault: pause, component: kubelet, objects: {kind: Node, hosting: {selector: app=web}}, at: 1s, for: 20s}
