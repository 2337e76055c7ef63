# For `kubeproof conform --experiment FILE --id batch/job/gets-no-pod-after-it-is-complete`.
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: jobs-arrive-late}
spec:
  about: The controller manager receives the changes of Jobs later than those of their pods.
  runsOn: [sim, process, stock]
  steadyState:
  - name: the default namespace is active
    object: {apiVersion: v1, kind: Namespace, name: default}
    expect: self.status.phase == "Active"
  faults:
  - {fault: slow-watch, target: controller-manager, resource: jobs, amount: 3s, for: 25s}
