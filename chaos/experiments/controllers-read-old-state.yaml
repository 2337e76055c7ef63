apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: controllers-read-old-state}
spec:
  about: A controller manager that restarts with stale reads converges on the correct number of pods.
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
  - name: the number of pods is unchanged
    object: {apiVersion: v1, kind: Pod, selector: app=web}
    expect: >-
      self.items.filter(pod, !has(pod.metadata.deletionTimestamp)).size() ==
      before.items.filter(pod, !has(pod.metadata.deletionTimestamp)).size()
    mayFailFor: 60s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 60s
  faults:
  - {fault: stale-reads, target: controller-manager, at: 1s, for: 20s}
  - {fault: delete-pods, objects: {selector: app=web}, count: all, at: 2s}
  - {fault: kill, target: controller-manager, at: 4s, for: 1s}
  recoverWithin: 60s
