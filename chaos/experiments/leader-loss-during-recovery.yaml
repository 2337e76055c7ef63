apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: leader-loss-during-recovery}
spec:
  about: The API stays available when the store's leader is killed just after a pod is deleted.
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
    mayFailFor: 10s
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 60s
  faults:
  - {fault: delete-pods, objects: {selector: app=web}, at: 1s}
  - {fault: kill, target: leader, for: 15s, when: {apiVersion: apps/v1, kind: Deployment, name: web, expect: self.status.availableReplicas == 2}}
