apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: watches-expire}
spec:
  about: A deleted pod is replaced even though all watches expire and cannot be resumed.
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
  steadyState:
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 30s
  faults:
  - {fault: expired-watch, at: 1s}
  - {fault: delete-pods, objects: {selector: app=web}, at: 1s}
  - {fault: expired-watch, at: 2s}
