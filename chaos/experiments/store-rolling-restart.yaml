apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: store-rolling-restart}
spec:
  about: The API stays available during a rolling restart of the store under load.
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
  load: {workload: register}
  steadyState:
  - name: the API answers
    path: /readyz
    mayFailFor: 5s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
  faults:
  - {fault: restarts, target: all, at: 1s}
