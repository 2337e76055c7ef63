apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: node-restart}
spec:
  about: An application stays available while the kubelets on its nodes restart.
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
    mayFailFor: 3s
  - name: all nodes are ready
    object: {apiVersion: v1, kind: Node}
    expect: self.items.all(node, node.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
    mayFailFor: 5s
  faults:
  - {fault: kill, component: kubelet, objects: {kind: Node, hosting: {selector: app=web}}, count: all, at: 1s, for: 1s}
