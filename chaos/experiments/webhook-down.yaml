apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: webhook-down}
spec:
  about: Deleted pods are replaced while an admission webhook with failurePolicy Ignore is unreachable.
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
  - apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: kubeproof-chaos-webhook-down}
  steadyState:
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 20s
  faults:
  - fault: change-object
    object:
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      name: kubeproof-chaos-webhook-down
    for: 25s
    patch:
      webhooks:
      - name: down.chaos.kubeproof.dev
        clientConfig:
          service: {name: nobody, namespace: default, path: /}
        objectSelector:
          matchLabels: {app: web}
        rules:
        - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
        failurePolicy: Ignore
        timeoutSeconds: 1
        sideEffects: None
        admissionReviewVersions: [v1]
  - {fault: delete-pods, objects: {selector: app=web}, count: 2, at: 2s}
