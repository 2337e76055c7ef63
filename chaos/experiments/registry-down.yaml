apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: registry-down}
spec:
  about: Existing pods stay available during a rollout to an image that cannot be pulled.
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
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
  - name: no pod waits for its image
    object: {apiVersion: v1, kind: Pod, selector: app=web}
    expect: >-
      !self.items.exists(pod, has(pod.status.containerStatuses) && pod.status.containerStatuses.exists(each,
      has(each.state.waiting) && each.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff']))
    mayFailFor: 30s
  faults:
  # No registry has this name. To cut nodes off from yours: {fault: partition, objects: {kind: Node}, peer: ADDRESS}
  - fault: change-object
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    patch: {spec: {template: {spec: {containers: [{name: web, image: registry.invalid/missing}]}}}}
    at: 1s
    for: 5s
