apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: api-conflicts}
spec:
  about: Controllers retry updates that fail with a conflict.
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
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 25s
  faults:
  - {fault: conflict, target: controller-manager, at: 1s, for: 6s}
  - fault: change-object
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    patch: {spec: {replicas: 4}}
    at: 2s
    for: 27s
