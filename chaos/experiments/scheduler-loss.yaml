apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: scheduler-loss}
spec:
  about: A pod that is deleted while the scheduler is down is replaced after it restarts.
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
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 60s
  faults:
  - {fault: kill, target: scheduler, at: 1s, for: 10s}
  - {fault: delete-pods, objects: {selector: app=web}, at: 2s}
  recoverWithin: 6m  # a kubelet waits up to five minutes before it restarts a static pod
