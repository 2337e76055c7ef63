apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: api-lost-answers}
spec:
  about: No surplus pods remain after the responses to the controller manager's requests are lost.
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
    mayFailFor: 40s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 60s
  faults:
  - {fault: lost-answer, target: controller-manager, at: 1s, for: 10s}
  - {fault: delete-pods, objects: {selector: app=web}, count: 2, at: 2s}
