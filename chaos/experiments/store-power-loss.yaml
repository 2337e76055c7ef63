apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: store-power-loss}
spec:
  about: Acknowledged writes survive when all store members lose power at the same time.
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
  load: {workload: set}
  steadyState:
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
  faults:
  # The disks stop syncing for `amount` before the cut.
  - {fault: power-cut, target: all, at: 2s, for: 3s, amount: 400ms}
