# For `kubeproof conform --experiment FILE --id services/endpoints/follow-a-change-that-is-undone`.
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: endpoints-arrive-late}
spec:
  about: The controller manager receives the changes of Endpoints later than those of their pods.
  runsOn: [sim, process, stock]
  steadyState:
  - name: the default namespace is active
    object: {apiVersion: v1, kind: Namespace, name: default}
    expect: self.status.phase == "Active"
  faults:
  - {fault: slow-watch, target: controller-manager, resource: endpoints, amount: 3s, for: 8s}
