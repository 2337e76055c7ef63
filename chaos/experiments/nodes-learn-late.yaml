apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: nodes-learn-late}
spec:
  about: Deleted pods are replaced even though the kubelets receive watch events several seconds late.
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
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 40s
  faults:
  - {fault: slow-watch, target: kubelet, amount: 3s, at: 1s, for: 15s}
  - {fault: delete-pods, objects: {selector: app=web}, count: 2, at: 2s}
