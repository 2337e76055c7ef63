apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: store-leader-slow-disk}
spec:
  about: The API stays available when the disk of the store's leader stalls.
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
  - name: the API answers
    path: /readyz
    mayFailFor: 5s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 12s
  faults:
  # Replacing a pod takes writes, which /readyz does not.
  - {fault: delete-pods, objects: {selector: app=web}, at: 1s}
  - {fault: stall-disk, target: leader, at: 1500ms, for: 15s}
