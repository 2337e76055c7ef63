# For `kubeproof conform --experiment FILE --id apps/replicaset/gets-no-status-of-a-deleted-one`.
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: replicasets-arrive-late}
spec:
  about: The controller manager receives the changes of ReplicaSets later than those of their pods.
  runsOn: [sim, process, stock]
  steadyState:
  - name: the default namespace is active
    object: {apiVersion: v1, kind: Namespace, name: default}
    expect: self.status.phase == "Active"
  faults:
  - {fault: slow-watch, target: controller-manager, resource: replicasets, amount: 3s, for: 10s}
