# Validation of pods.
# Most tests are tables of invalid objects, each with the field that the error must name, and of similar valid objects.

- id: validation/pods/tolerations
  level: must
  source: [UP:POD-RULE-01]
  given: pods with valid and invalid tolerations
  when: they are created with dryRun
  then: a toleration's key, operator, value, effect and tolerationSeconds must be consistent with each other; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/node-affinity
  level: must
  source: [UP:POD-RULE-02]
  given: pods with valid and invalid node affinity
  when: they are created with dryRun
  then: each expression must have a known operator and the number of values that the operator requires; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/pod-affinity
  level: must
  source: [UP:POD-RULE-03]
  given: pods with valid and invalid pod affinity and anti-affinity
  when: they are created with dryRun
  then: a term must have a topologyKey, and matchLabelKeys requires a labelSelector; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/topology-spread
  level: must
  source: [UP:POD-RULE-04]
  given: pods with valid and invalid topologySpreadConstraints
  when: they are created with dryRun
  then: a constraint must have maxSkew, topologyKey and whenUnsatisfiable, and must not duplicate another constraint; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/gates
  level: must
  source: [UP:POD-RULE-05]
  given: pods with valid and invalid schedulingGates, readinessGates and nodeSelector
  when: they are created with dryRun
  then: gate names and selector labels must be valid, and a pod with scheduling gates must not set nodeName; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/containers
  level: must
  source: [UP:POD-RULE-06]
  given: pods with valid and invalid containers
  when: they are created with dryRun
  then: each container must have a unique name, an image and supported policy values; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/init-containers
  level: must
  source: [UP:POD-RULE-07]
  given: pods with valid and invalid initContainers
  when: they are created with dryRun
  then: only sidecars can have probes and lifecycle hooks, and names must be unique across all containers; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/ports
  level: must
  source: [UP:POD-RULE-08]
  given: pods with valid and invalid container ports
  when: they are created with dryRun
  then: a port must have a valid containerPort, and its name and hostPort must not conflict with another port; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/restart-rules
  level: must
  source: [UP:POD-RULE-09]
  given: pods with valid and invalid restartPolicyRules
  when: they are created with dryRun
  then: a rule must have an action and exitCodes, and its container must set restartPolicy; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.35"
  runs_on: [sim, process, remote]

- id: validation/pods/probes
  level: must
  source: [UP:POD-RULE-10]
  given: pods with valid and invalid probes
  when: they are created with dryRun
  then: a probe must have exactly one valid handler, and its numeric fields must be in range; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/hooks
  level: must
  source: [UP:POD-RULE-11]
  given: pods with valid and invalid lifecycle hooks
  when: they are created with dryRun
  then: a hook must have exactly one handler, and a sleep must not exceed the termination grace period; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/environment
  level: must
  source: [UP:POD-RULE-12]
  given: pods with valid and invalid env and envFrom entries
  when: they are created with dryRun
  then: a variable must have a valid name and at most one value source, and an envFrom entry must refer to exactly one object; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/fields-as-variables
  level: must
  source: [UP:POD-RULE-13]
  given: pods with valid and invalid fieldRef and resourceFieldRef environment variables
  when: they are created with dryRun
  then: only the downward API fields and divisors that are supported for environment variables can be used; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/variables-in-files
  level: must
  source: [UP:POD-RULE-14]
  given: pods with valid and invalid fileKeyRef environment variables
  when: they are created with dryRun
  then: a fileKeyRef must have a valid key and a path inside one of the pod's emptyDir volumes; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.35"
  runs_on: [sim, process, remote]

- id: validation/pods/resources
  level: must
  source: [UP:POD-RULE-15]
  given: pods with valid and invalid container resources
  when: they are created with dryRun
  then: requests must not exceed limits, and extended resources and huge pages must be requested in whole units; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/resize-policies
  level: must
  source: [UP:POD-RULE-16]
  given: pods with valid and invalid resizePolicy entries
  when: they are created with dryRun
  then: each resizable resource can have at most one policy, which must be a supported value; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.33"
  runs_on: [sim, process, remote]

- id: validation/pods/resource-claims
  level: must
  source: [UP:POD-RULE-17]
  given: pods with valid and invalid resourceClaims
  when: they are created with dryRun
  then: a claim must have exactly one source, and containers can refer only to claims that the pod declares; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.34"
  runs_on: [sim, process, remote]

- id: validation/pods/resources-of-the-pod
  level: must
  source: [UP:POD-RULE-18]
  given: pods with valid and invalid pod-level resources
  when: they are created with dryRun
  then: pod-level requests must cover the containers' requests and not exceed the limits, and only resources that are supported at the pod level can be set; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.34"
  runs_on: [sim, process, remote]

- id: validation/pods/volumes
  level: must
  source: [UP:POD-RULE-19]
  given: pods with valid and invalid volumes
  when: they are created with dryRun
  then: a volume must have a unique name and no more than one source, with that source's required fields; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/files-of-volumes
  level: must
  source: [UP:POD-RULE-20]
  given: pods with valid and invalid items in configMap and downwardAPI volumes
  when: they are created with dryRun
  then: each item must have a source and a path that stays inside the volume; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/projected-volumes
  level: must
  source: [UP:POD-RULE-21]
  given: pods with valid and invalid projected volumes
  when: they are created with dryRun
  then: each source must have only one type, and no two sources can project to the same path; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/storage-volumes
  level: must
  source: [UP:POD-RULE-22]
  given: pods with valid and invalid storage volume sources such as nfs, iscsi, rbd and csi
  when: they are created with dryRun
  then: each source must have the fields that are required to access the storage; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/mounts
  level: must
  source: [UP:POD-RULE-23]
  given: pods with valid and invalid volumeMounts
  when: they are created with dryRun
  then: a mount must refer to one of the pod's volumes and have a unique mountPath, and its subPath must stay inside the volume; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/devices
  level: must
  source: [UP:POD-RULE-24]
  given: pods with valid and invalid volumeDevices
  when: they are created with dryRun
  then: a device must have a unique devicePath and refer to a claim-backed volume that is not also in volumeMounts; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/security
  level: must
  source: [UP:POD-RULE-25]
  given: pods with valid and invalid securityContext settings
  when: they are created with dryRun
  then: user and group IDs must be valid, security profiles must have their required fields, and privilege settings must not contradict each other; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/kernel-settings
  level: must
  source: [UP:POD-RULE-26]
  maps_to:
    - "[sig-node] Sysctls [LinuxOnly] should reject invalid sysctls [NodeConformance]"
  given: pods with valid and invalid sysctls
  when: they are created with dryRun
  then: sysctls must have valid, unique names and must not apply to a namespace that the pod shares with the host; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/operating-system
  level: must
  source: [UP:POD-RULE-27]
  given: pods that set spec.os, with valid and invalid OS-specific fields
  when: they are created with dryRun
  then: a pod can set only the fields that its operating system supports; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/names
  level: must
  source: [UP:POD-RULE-28]
  given: pods with valid and invalid hostname, subdomain and hostAliases
  when: they are created with dryRun
  then: these fields must have the required format; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/name-servers
  level: must
  source: [UP:POD-RULE-29]
  given: pods with valid and invalid dnsPolicy and dnsConfig
  when: they are created with dryRun
  then: nameservers must be IP addresses, searches must be DNS names, and neither list can exceed its maximum length; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/user-namespaces
  level: must
  source: [UP:POD-RULE-30]
  given: pods with valid and invalid combinations of hostUsers and other settings
  when: they are created with dryRun
  then: a pod with hostUsers false cannot use hostNetwork, hostPID or hostIPC; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.33"
  runs_on: [sim, process, remote]

- id: validation/pods/host-names-that-hold
  level: must
  source: [UP:POD-RULE-31]
  given: pods with valid and invalid hostnameOverride
  when: they are created with dryRun
  then: hostnameOverride must be a valid DNS name, and cannot be combined with hostNetwork or setHostnameAsFQDN; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.35"
  runs_on: [sim, process, remote]

- id: validation/pods/templates
  level: must
  source: [UP:POD-RULE-32]
  given: Deployments with valid and invalid pod templates
  when: they are created with dryRun
  then: a pod template must follow the validation rules for pods; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/annotations
  level: must
  source: [UP:POD-RULE-33, UP:RS-15]
  given: pods with valid and invalid values for well-known annotations such as pod-deletion-cost
  when: they are created with dryRun
  then: annotations that Kubernetes interprets must have valid values; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/warnings
  level: must
  source: [UP:POD-RULE-34]
  given: pods and Deployments that are valid but contain likely mistakes
  when: they are created with dryRun
  then: the response includes warnings about fractional byte values, duplicate environment variables and duplicate ports
  runs_on: [sim, process, remote]

- id: validation/pods/runtime-classes
  level: must
  source: [UP:POD-RULE-35, UP:RTC-01]
  maps_to:
    - "[sig-node] RuntimeClass should reject a Pod requesting a non-existent RuntimeClass [NodeConformance]"
  given: a pod that refers to a nonexistent RuntimeClass, and a pod that sets overhead without a RuntimeClass
  when: they are created with dryRun
  then: both are rejected with 403
  runs_on: [sim, process, remote]

- id: validation/pods/changes
  level: must
  source: [UP:POD-RULE-36]
  given: an unscheduled pod
  when: valid and invalid updates are sent with dryRun
  then: changing an image, adding a toleration, changing tolerationSeconds and decreasing activeDeadlineSeconds are accepted; the other changes are rejected with a 422 error that names the field
  runs_on: [sim, process, remote]

- id: validation/pods/ephemeral-containers
  level: must
  source: [UP:POD-RULE-37]
  given: an unscheduled pod
  when: valid and invalid ephemeral containers are added to it with dryRun
  then: an ephemeral container must have a unique name and an image, and cannot have ports or probes; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/pods/status
  level: must
  source: [UP:POD-RULE-38]
  given: an unscheduled pod
  when: valid and invalid updates are sent to its status subresource
  then: names and IP addresses must be valid, qosClass is immutable, and a terminated container cannot become running again under restartPolicy Never; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]
