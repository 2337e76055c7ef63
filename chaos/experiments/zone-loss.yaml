apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: zone-loss}
spec:
  about: An application survives a short zone outage that stops one store member and the kubelet of one of its nodes.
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
          topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: DoNotSchedule
            nodeTaintsPolicy: Honor
            labelSelector:
              matchLabels: {app: web}
          containers:
          - name: web
            image: busybox
            imagePullPolicy: IfNotPresent
            command: [sleep, "1000000"]
  steadyState:
  - name: the API answers
    path: /readyz
    mayFailFor: 8s
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= 1
    mayFailFor: 8s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 60s
  faults:
  - {fault: kill, target: one, at: 1s, for: 15s}
  - {fault: kill, component: kubelet, objects: {kind: Node, hosting: {selector: app=web}}, at: 1s, for: 15s}
