apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: all-pods-lost}
spec:
  about: An application recovers after all of its pods are deleted.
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
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
    mayFailFor: 30s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 60s
  faults:
  - {fault: delete-pods, objects: {selector: app=web}, count: all, at: 1s}
