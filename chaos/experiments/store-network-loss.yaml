apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: store-network-loss}
spec:
  about: The store tolerates 2% packet loss on the links of its members.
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
  # TCP doubles its timeout after each loss, so five losses of one packet stall a connection for 6 s. At a probability of 0.1,
  # that happens often enough to fail a sound cluster.
  faults:
  - {fault: loss, target: all, probability: 0.02, at: 1s, for: 15s}
