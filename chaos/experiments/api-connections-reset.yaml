apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: api-connections-reset}
spec:
  about: All components reconnect after their connections to the API server are reset.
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
  - name: the API answers
    path: /readyz
    # kube-apiserver also loses its connections to etcd, one for each resource. It answers nothing while it opens them
    # again, which took Kubernetes 1.34.3 and etcd about two seconds of CPU time.
    mayFailFor: 10s
  - name: all nodes are ready
    object: {apiVersion: v1, kind: Node}
    expect: self.items.all(node, node.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True'))
    mayFailFor: 5s
  - name: all pods are available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.availableReplicas >= self.spec.replicas
    mayFailFor: 30s
  faults:
  - {fault: reset, target: apiserver, count: all, at: 1s}
  - {fault: reset, target: apiserver, count: all, at: 3s-5s}
  # Replacing a pod needs the watches of the controllers, the scheduler and a kubelet.
  - {fault: delete-pods, objects: {selector: app=web}, at: 10s}
