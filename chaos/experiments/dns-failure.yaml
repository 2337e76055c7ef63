apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: dns-failure}
spec:
  about: Pods are replaced while cluster DNS is down, and DNS returns all pod addresses after it recovers.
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
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      clusterIP: None
      selector: {app: web}
  steadyState:
  - name: the Service has the addresses of three pods
    dns: {name: web.default.svc.cluster.local}
    expect: self.size() == 3
    mayFailFor: 15s
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 60s
  faults:
  - {fault: kill, target: dns, at: 1s, for: 4s}
  - {fault: delete-pods, objects: {selector: app=web}, count: 2, at: 2s}
