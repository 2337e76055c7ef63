# What `kubeproof upgrade` checks on the bundled cluster when it is given no experiment.
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: upgrade}
spec:
  about: An application stays available, and clients of the API lose nothing.
  cluster: {members: 1}
  objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: upgrade-canary}
    spec:
      replicas: 2
      selector:
        matchLabels: {app: upgrade-canary}
      template:
        metadata:
          labels: {app: upgrade-canary}
        spec:
          terminationGracePeriodSeconds: 0
          containers:
          - {name: canary, image: busybox, command: [sleep, "1000000"]}
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: upgrade-canary}
    spec:
      minAvailable: 1
      selector:
        matchLabels: {app: upgrade-canary}
  load: {workload: kube-register, clients: 3, rate: 20}
  steadyState:
  - {name: the API answers, path: /readyz, mayFailFor: 30s}
  - name: a pod of the canary is available
    object: {apiVersion: apps/v1, kind: Deployment, name: upgrade-canary}
    expect: has(self.status.availableReplicas) && self.status.availableReplicas >= 1
