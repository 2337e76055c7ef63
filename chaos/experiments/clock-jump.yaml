apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: clock-jump}
spec:
  about: Nodes stay Ready and pods stay available when control plane clocks are off by an hour.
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
  - name: all nodes are ready
    object: {apiVersion: v1, kind: Node}
    expect: self.items.all(node, node.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
  faults:
  - {fault: clock-skew, target: controller-manager, amount: 1h, at: 500ms, for: 10s}
  - {fault: clock-skew, target: apiserver, amount: 1h, at: 1s, for: 10s}
  recoverWithin: 3m
