apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: store-split}
spec:
  about: The majority of the store's members keeps serving requests during a network partition.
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
  load: {workload: cas-register}
  steadyState:
  - name: the API answers
    path: /readyz
    mayFailFor: 8s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
  faults:
  - {fault: partition, target: halves, at: 1s-2s, for: 10s}
