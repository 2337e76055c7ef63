- name: pod-tolerations-are-unchecked
  breaks: a toleration without a key compares a value
  by: [validation/pods/tolerations, properties/scheduling/validation]
  in: reference/apiserver/kinds/core/pod/pod_tolerations.cc
  function: void CheckTolerations(
  insert: return;
- name: pod-node-affinity-is-unchecked
  breaks: conditions on nodes have any operator and any number of values
  by: [validation/pods/node-affinity]
  in: reference/apiserver/kinds/core/pod/pod_affinity.cc
  function: void CheckNodeTerm(
  insert: return;
- name: pod-affinity-is-unchecked
  breaks: a topology with a blank is taken
  by: [validation/pods/pod-affinity]
  in: reference/apiserver/kinds/core/pod/pod_affinity.cc
  function: void CheckPodTerm(
  insert: return;
- name: pod-topology-spread-is-unchecked
  breaks: a constraint stands there twice
  by: [validation/pods/topology-spread]
  in: reference/apiserver/kinds/core/pod/pod_affinity.cc
  function: void CheckTopologySpread(
  insert: return;
- name: pod-gate-names-are-unchecked
  breaks: a scheduling gate needs no name
  by: [validation/pods/gates]
  in: reference/apiserver/kinds/core/pod/pod_spec.cc
  function: void CheckGates(
  insert: return;
- name: pod-images-are-not-needed
  breaks: a container needs no image
  by: [validation/pods/containers]
  in: reference/apiserver/kinds/core/pod/pod_containers.cc
  function: void CheckAny(
  insert: return;
- name: pod-init-containers-have-probes
  breaks: init containers that end by themselves have probes and hooks
  by: [validation/pods/init-containers]
  in: reference/apiserver/kinds/core/pod/pod_containers.cc
  function: void CheckInit(
  insert: return;
- name: pod-ports-are-unchecked
  breaks: two ports of a container have one name
  by: [validation/pods/ports]
  in: reference/apiserver/kinds/core/pod/pod_containers.cc
  function: void CheckPorts(
  insert: return;
- name: pod-restart-rules-are-unchecked
  breaks: a restart rule needs no exit codes
  by: [validation/pods/restart-rules]
  in: reference/apiserver/kinds/core/pod/pod_containers.cc
  function: void CheckRestartRules(
  insert: return;
- name: pod-probes-do-nothing
  breaks: a probe need not say what it does
  by: [validation/pods/probes]
  in: reference/apiserver/kinds/core/pod/pod_probes.cc
  function: void CheckProbesAndHooks(
  insert: return;
- name: pod-hooks-rest-for-ever
  breaks: a hook may rest longer than the pod's grace period
  by: [validation/pods/hooks]
  in: reference/apiserver/kinds/core/pod/pod_probes.cc
  function: void CheckSleep(
  insert: return;
- name: pod-variables-come-from-nowhere
  breaks: a variable may have a text and a source
  by: [validation/pods/environment]
  in: reference/apiserver/kinds/core/pod/pod_environment.cc
  function: 'void CheckSource(const Checked& variable'
  insert: return;
- name: pod-every-field-is-a-variable
  breaks: a variable may refer to any field of the pod
  by: [validation/pods/fields-as-variables]
  in: reference/apiserver/kinds/core/pod/pod_environment.cc
  function: void CheckFieldRef(
  insert: return;
- name: pod-variables-are-in-any-file
  breaks: a variable may refer to a file of any volume
  by: [validation/pods/variables-in-files]
  in: reference/apiserver/kinds/core/pod/pod_environment.cc
  function: void CheckFileKeyRef(
  insert: return;
- name: pod-resources-are-unchecked
  breaks: a resource of nobody is taken
  by: [validation/pods/resources]
  in: reference/apiserver/kinds/core/pod/pod_resources.cc
  function: void CheckResources(
  insert: return;
- name: pod-resize-policies-are-unchecked
  breaks: a resource may have two resize policies
  by: [validation/pods/resize-policies]
  in: reference/apiserver/kinds/core/pod/pod_resources.cc
  function: void CheckResizePolicy(
  insert: return;
- name: pod-claims-are-unchecked
  breaks: a container may use claims that its pod does not have
  by: [validation/pods/resource-claims]
  in: reference/apiserver/kinds/core/pod/pod_resources.cc
  function: void CheckClaims(
  insert: return;
- name: pod-is-smaller-than-its-containers
  breaks: a pod may ask for less than its containers
  by: [validation/pods/resources-of-the-pod]
  in: reference/apiserver/kinds/core/pod/pod_resources.cc
  function: void CheckPodResources(
  insert: return;
- name: pod-volumes-have-two-sources
  breaks: a volume may have two sources
  by: [validation/pods/volumes]
  in: reference/apiserver/kinds/core/pod/pod_volumes.cc
  function: void CheckVolumes(
  insert: return;
- name: pod-files-are-outside-of-volumes
  breaks: a file of a volume may be outside of it
  by: [validation/pods/files-of-volumes]
  in: reference/apiserver/kinds/core/pod/pod_paths.cc
  function: void CheckFilePath(
  insert: return;
- name: pod-projections-are-unchecked
  breaks: two sources of a volume may write one file
  by: [validation/pods/projected-volumes]
  in: reference/apiserver/kinds/core/pod/pod_projections.cc
  function: void CheckProjections(
  insert: return;
- name: pod-storage-volumes-are-unchecked
  breaks: a disk may have a name of nobody
  by: [validation/pods/storage-volumes]
  in: reference/apiserver/kinds/core/pod/pod_storage_sources.cc
  function: void CheckStorageSource(
  insert: return;
- name: pod-mounts-are-unchecked
  breaks: a container may mount a volume that is not there
  by: [validation/pods/mounts]
  in: reference/apiserver/kinds/core/pod/pod_mounts.cc
  function: void CheckVolumeMounts(
  insert: return;
- name: pod-devices-are-unchecked
  breaks: a folder may be seen as a device
  by: [validation/pods/devices]
  in: reference/apiserver/kinds/core/pod/pod_mounts.cc
  function: void CheckVolumeDevices(
  insert: return;
- name: pod-privileges-contradict
  breaks: a container may be privileged and not allowed to gain privileges
  by: [validation/pods/security]
  in: reference/apiserver/kinds/core/pod/pod_security.cc
  function: void CheckContainerSecurity(
  insert: return;
- name: pod-kernel-settings-of-the-node
  breaks: a pod may change the kernel settings of its node's network
  by: [validation/pods/kernel-settings]
  in: reference/apiserver/kinds/core/pod/pod_security.cc
  function: void CheckSysctls(
  insert: return;
- name: pod-windows-has-users-of-linux
  breaks: a pod for Windows may have a user of Linux
  by: [validation/pods/operating-system]
  in: reference/apiserver/kinds/core/pod/pod_os.cc
  function: void CheckOs(
  insert: return;
- name: pod-hosts-file-is-unchecked
  breaks: a line of the hosts file may have a blank in a name
  by: [validation/pods/names]
  in: reference/apiserver/kinds/core/pod/pod_network.cc
  function: void CheckPodNetwork(
  insert: return;
- name: pod-name-servers-are-unchecked
  breaks: a pod may have any number of name servers, and none
  by: [validation/pods/name-servers]
  in: reference/apiserver/kinds/core/pod/pod_network.cc
  function: void CheckDns(
  insert: return;
- name: pod-own-users-on-the-nodes-network
  breaks: a pod with own users may use the node's network
  by: [validation/pods/user-namespaces]
  in: reference/apiserver/kinds/core/pod/pod_security.cc
  function: void CheckHostUsers(
  insert: return;
- name: pod-host-names-contradict
  breaks: a pod may have two host names
  by: [validation/pods/host-names-that-hold]
  in: reference/apiserver/kinds/core/pod/pod_network.cc
  function: void CheckHostname(
  insert: return;
- name: pod-templates-are-unchecked
  breaks: a Deployment may make pods that no server takes
  by: [validation/pods/templates]
  in: reference/apiserver/kinds/core/pod/pod_spec.cc
  function: FieldCauses CheckPodTemplate(
  insert: return {};
- name: pod-annotations-are-unchecked
  breaks: the deletion cost of a pod may be a word
  by: [validation/pods/annotations]
  in: reference/apiserver/kinds/core/pod/pod_annotations.cc
  function: void CheckPodAnnotations(
  insert: return;
- name: pod-nobody-is-warned
  breaks: what is hardly meant so passes without a warning
  by: [validation/pods/warnings]
  in: reference/apiserver/kinds/core/pod/pod_warnings.cc
  function: 'void Warn(const Checked& pod'
  insert: return;
- name: pod-runtime-classes-are-unchecked
  breaks: a pod may have a RuntimeClass that is not there
  by: [validation/pods/runtime-classes]
  in: reference/apiserver/kinds/core/pod/pod_runtime.cc
  function: ApiResult<Value> WithRuntimeClass(
  insert: return spec;
- name: pod-containers-come-and-go
  breaks: an update may add containers
  by: [validation/pods/changes]
  in: reference/apiserver/kinds/core/pod/pod_update.cc
  function: void CheckNumber(
  insert: return;
- name: pod-ephemeral-containers-have-ports
  breaks: ephemeral containers have ports and probes
  by: [validation/pods/ephemeral-containers]
  in: reference/apiserver/kinds/core/pod/pod_containers.cc
  function: void CheckEphemeral(
  insert: return;
- name: pod-status-is-unchecked
  breaks: a container that has ended for good runs again
  by: [validation/pods/status]
  in: reference/apiserver/kinds/core/pod/pod_status.cc
  function: FieldCauses CheckPodStatusUpdate(
  insert: return {};
