apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: store-network-delay}
spec:
  about: The store tolerates network delays of 50 ms and more between its members.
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
  load: {workload: register, rate: 50}
  steadyState:
  - name: the API answers
    path: /readyz
    mayFailFor: 5s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
  faults:
  - {fault: delay, target: all, amount: 50ms, at: 1s, for: 15s}
  - {fault: jitter, target: all, amount: 50ms, at: 5s, for: 5s}
