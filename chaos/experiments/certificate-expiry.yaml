apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: certificate-expiry}
spec:
  about: Pods keep running while the API server sees all certificates as expired, and nodes are Ready afterwards.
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
  - name: no pod was lost or restarted
    object: {apiVersion: v1, kind: Pod, selector: app=web}
    expect: >-
      before.items.all(old, has(old.metadata.deletionTimestamp) || self.items.exists(pod,
      pod.metadata.uid == old.metadata.uid && !has(pod.metadata.deletionTimestamp) &&
      pod.status.containerStatuses.map(c, c.state) == old.status.containerStatuses.map(c, c.state)))
  - name: all nodes are ready
    object: {apiVersion: v1, kind: Node}
    expect: self.items.all(node, node.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
    mayFailFor: 60s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
  faults:
  - {fault: clock-skew, target: apiserver, count: all, amount: 100000h, at: 1s, for: 10s}
  # This forces new TLS handshakes. A real API server already rejects each request, including the order for this fault.
  - {fault: reset, target: apiserver, count: all, at: 1100ms, optional: true}
  recoverWithin: 3m
