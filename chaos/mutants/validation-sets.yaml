# Rules about workloads, budgets, Ingresses and NetworkPolicies.
- name: jobs-try-five-times
  breaks: the default backoffLimit is 5
  by: [validation/jobs/defaults]
  in: reference/apiserver/kinds/batch/job.cc
  replace: 'std::numeric_limits<int32_t>::max() : 6'
  with: 'std::numeric_limits<int32_t>::max() : 5'
- name: jobs-may-restart-for-ever
  breaks: a Job takes the restartPolicy Always
  by: [validation/jobs/fields]
  in: reference/apiserver/kinds/batch/job_spec.cc
  function: void CheckRestartPolicy(
  insert: return;
- name: jobs-change-their-template
  breaks: the template of a Job can be replaced
  by: [validation/jobs/changes]
  in: reference/apiserver/kinds/batch/job.cc
  function: FieldCauses ValidateUpdate(
  insert: return {};
- name: jobs-have-any-status
  breaks: the status of a Job is not checked
  by: [validation/jobs/status]
  in: reference/apiserver/kinds/batch/job_status.cc
  function: FieldCauses CheckJobStatus(
  insert: return {};
- name: cronjobs-take-any-schedule
  breaks: a schedule is not checked
  by: [validation/cronjobs/fields]
  in: reference/apiserver/kinds/batch/cron_job.cc
  function: void CheckSchedule(
  insert: return;
- name: statefulsets-take-any-strategy
  breaks: the strategy of a StatefulSet is not checked
  by: [validation/statefulsets/fields]
  in: reference/apiserver/kinds/apps/stateful_set.cc
  function: void CheckStrategy(
  insert: return;
- name: daemonsets-take-any-step
  breaks: a DaemonSet may have a surge and unavailable pods
  by: [validation/daemonsets/fields]
  in: reference/apiserver/kinds/apps/daemon_set.cc
  function: void CheckSteps(
  insert: return;
- name: replicationcontrollers-need-a-selector
  breaks: the selector of a ReplicationController has no default
  by: [validation/replicationcontrollers/fields]
  in: reference/apiserver/kinds/core/replication_controller.cc
  replace: 'if (object["spec"]["selector"].empty()) out = out.With({"spec", "selector"}, labels);'
- name: budgets-take-two-numbers
  breaks: a budget may have minAvailable and maxUnavailable
  by: [validation/budgets/fields]
  in: reference/apiserver/kinds/policy/disruption_budget.cc
  replace: 'spec["minAvailable"].is_set() && spec["maxUnavailable"].is_set()'
  with: 'false'
- name: ingresses-take-any-backend
  breaks: the backends of an Ingress are not checked
  by: [validation/ingresses/fields]
  in: reference/apiserver/kinds/networking/ingress.cc
  function: void CheckBackend(
  insert: return;
- name: ingressclasses-take-any-parameters
  breaks: an IngressClass is not checked
  by: [validation/ingressclasses/fields]
  in: reference/apiserver/kinds/networking/ingress.cc
  function: FieldCauses ValidateClass(
  insert: return {};
- name: networkpolicies-take-any-peer
  breaks: the peers of a NetworkPolicy are not checked
  by: [validation/networkpolicies/fields]
  in: reference/apiserver/kinds/networking/network_policy.cc
  function: void CheckPeer(
  insert: return;
