apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: pod-partition}
spec:
  about: An application stays available while one of its pods is cut off from the network.
  runsOn: [sim, process, remote]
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
            image: kubeproof/testpod
            imagePullPolicy: Never
            args: [http]
            readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}
  steadyState:
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
    mayFailFor: 2s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 30s
  faults:
  - {fault: partition, objects: {selector: app=web}, at: 0s-1s, for: 6s}
