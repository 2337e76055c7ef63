apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: clock-jump}
spec:
  about: A clock that is an hour off on the API server's machine stops no pod.
  runsOn: [sim, process, stock, remote]
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 3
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
  - name: all nodes are ready
    object: {apiVersion: v1, kind: Node}
    expect: self.items.all(node, node.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
    mayFailFor: 60s
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
    mayFailFor: 60s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 60s
  faults:
  - {fault: clock-skew, target: apiserver, amount: 1h, at: 1s, for: 10s}
  recoverWithin: 3m
