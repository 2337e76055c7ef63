# What `kubeproof upgrade` checks on somebody else's cluster when it is given no experiment. It has no pods of its own,
# which could be in the way of the upgrade.
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: upgrade}
spec:
  about: The API server and the Deployments of kube-system stay available.
  steadyState:
  - {name: the API answers, path: /readyz, mayFailFor: 2m}
  - name: each Deployment of kube-system has a pod
    object: {apiVersion: apps/v1, kind: Deployment, namespace: kube-system}
    expect: self.items.size() == 0 || self.items.all(each, each.spec.replicas == 0 || has(each.status.availableReplicas))
    mayFailFor: 2m
  recoverWithin: 2m
