# The files and variables that programs get from objects and fields.
- name: kubelet-gives-all-files-one-mode
  breaks: the mode of a single item has no effect
  by: [pods/files/have-the-asked-modes]
  in: reference/kubelet/volumes/volume_files.cc
  replace: static_cast<unsigned>(mode.AsInt(mode_))
  with: static_cast<unsigned>(mode_)
- name: kubelet-gives-files-to-no-group
  breaks: files of volumes belong to root alone, whatever fsGroup says
  by: [pods/files/are-for-other-users-too]
  in: reference/kubelet/runner/pod_volumes.cc
  replace: file.group = GroupOfVolumes(pod);
- name: kubelet-shows-no-limit-as-zero
  breaks: the limit of a container without limits is not what the node has
  by: [pods/files/tell-names-and-resources]
  in: reference/kubelet/pods/downward_api.cc
  replace: if (limit && amount.IsZero()) amount = AllOf(name, node);
- name: kubelet-mounts-whole-volumes
  breaks: subPath has no effect
  by: [pods/files/can-be-mounted-alone]
  in: reference/kubelet/pods/container_config.cc
  replace: 'return checked.ok() ? Result<std::string>(std::move(part)) : checked;'
  with: 'return checked.ok() ? Result<std::string>(std::string()) : checked;'
- name: pod-gets-a-token-unasked
  breaks: automountServiceAccountToken of a service account has no effect
  by: [pods/admission/mounts-a-token-where-asked]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: 'pod_says.is_bool() ? pod_says.AsBool() : account["automountServiceAccountToken"].AsBool(true)'
  with: pod_says.AsBool(true)
- name: quota-counts-outside-its-scope
  breaks: the scopes of a ResourceQuota have no effect
  by: [config/quota/follows-the-life-of-pods-by-scope]
  in: reference/api/policy/quota_use.cc
  function: bool IsInScope
  insert: return true;
- name: kubelet-mounts-sixteen-volumes
  breaks: a container has sixteen volumes at most
  by: [pods/files/come-from-many-objects-at-once]
  in: reference/kubelet/pods/container_config.cc
  before: config.mounts.push_back(added);
  insert: if (config.mounts.size() >= 16) continue;
- name: kubelet-takes-parts-outside
  breaks: a subPathExpr may lead out of its volume
  by: [pods/volumes/wait-for-a-part-inside]
  in: reference/kubelet/pods/container_config.cc
  function: Status CheckPart
  insert: return Status::Ok();
- name: kubelet-knows-one-message-file
  breaks: terminationMessagePath has no effect
  by: [pods/last-words/are-in-the-file-that-the-pod-names]
  in: reference/kubelet/pods/container_config.cc
  replace: 'config.message_path = container["terminationMessagePath"].str();'
  with: config.message_path = "/dev/termination-log";
- name: kubelet-takes-no-message-from-logs
  breaks: terminationMessagePolicy has no effect
  by: [pods/last-words/are-the-end-of-the-log-after-a-failure]
  in: reference/kubelet/pods/container_config.cc
  replace: 'config.message_from_log = container["terminationMessagePolicy"].AsString() == "FallbackToLogsOnError";'
- name: resize-ignores-a-new-policy
  breaks: a resize that changes the resizePolicy succeeds without changing it
  by: [pods/resize/cannot-change-the-resize-policy]
  in: reference/apiserver/kinds/core/pod/pod_resize.cc
  replace: 'wanted[i][field] == before[i][field]'
  with: 'wanted[i][field] == before[i][field] || field == std::string_view("resizePolicy")'
- name: resize-may-change-the-class
  breaks: a resize can make another class of service of a pod
  by: [pods/resize/replaces-the-resources-alone]
  in: reference/apiserver/kinds/core/pod/pod_resize.cc
  replace: if (qos != Value(api::QosClassOf(old["spec"])))
  with: if (false)
- name: kubelet-asks-the-pod-for-its-user
  breaks: runAsUser and runAsGroup of a container have no effect
  by: [pods/security/chooses-user-and-group]
  in: reference/kubelet/pods/container_config.cc
  replace: 'return own.Has(field) ? own[field] : all[field];'
  with: return all[field];
- name: kubelet-lets-programs-gain-privileges
  breaks: allowPrivilegeEscalation has no effect
  by: [pods/security/withholds-privileges]
  in: reference/kubelet/pods/container_config.cc
  replace: 'own["allowPrivilegeEscalation"].AsBool(true)'
  with: 'true'
- name: pod-gets-no-logins-of-its-account
  breaks: imagePullSecrets of a service account have no effect
  by: [pods/admission/takes-over-from-its-account]
  in: reference/apiserver/kinds/core/pod/pod.cc
  replace: 'if (spec["imagePullSecrets"].empty() && !account["imagePullSecrets"].empty()) {'
  with: if (false) {
- name: endpoint-slices-hold-a-thousand
  breaks: an EndpointSlice takes more than a hundred endpoints
  by: [services/slices/hold-a-hundred-endpoints, properties/network/slice-sizes]
  in: reference/controllers/endpoints/slice_planner.cc
  changes:
    - replace: slice.size() < kMaxPerSlice
      with: slice.size() < 1000
    - replace: left <= kMaxPerSlice
      with: left <= 1000
- name: downward-api-ignores-init-containers
  breaks: a resourceFieldRef does not find the init container or sidecar that it names
  by: [pods/environment/shows-resources-of-other-containers]
  in: reference/kubelet/pods/downward_api.cc
  replace: '{"containers", "initContainers"}'
  with: '{"containers"}'
- name: probe-successes-add-up-across-failures
  breaks: the successes of a readiness probe add up across failures
  by: [pods/probes/a-failure-resets-the-count-of-successes]
  in: reference/kubelet/pods/container_probes.cc
  replace: 'ok ? run.successes + 1 : 0'
  with: 'ok ? run.successes + 1 : (run.passed ? 0 : run.successes)'
- name: readiness-gate-unknown-passes
  breaks: a readiness gate whose condition is Unknown counts as open
  by: [pods/probes/a-readiness-gate-can-close-again]
  in: reference/kubelet/pods/pod_conditions.cc
  replace: '} else if (status != "True") {'
  with: '} else if (status == "False") {'
- name: startup-success-skips-readiness
  breaks: a container is ready as soon as its startup probe passes, before its readiness probe has run
  by: [pods/probes/startup-success-is-not-readiness]
  in: reference/kubelet/pods/container_probes.cc
  replace: 'state.ready = container.ReadinessProbe().is_null();'
  with: 'state.ready = true;'
