# The container environment: files, environment variables, users and privileges.

- id: pods/files/have-the-asked-modes
  level: must
  source: ["UP:CM-03", "UP:SEC-06", "UP:POD-25"]
  basis: api-reference
  maps_to:
    - "[sig-storage] ConfigMap should be consumable from pods in volume [NodeConformance]"
    - "[sig-storage] ConfigMap should be consumable from pods in volume as non-root [NodeConformance]"
    - "[sig-storage] ConfigMap should be consumable from pods in volume with defaultMode set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] ConfigMap should be consumable from pods in volume with mappings [NodeConformance]"
    - "[sig-storage] ConfigMap should be consumable from pods in volume with mappings and Item mode set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] ConfigMap should be consumable from pods in volume with mappings as non-root [NodeConformance]"
    - "[sig-storage] ConfigMap should be consumable in multiple volumes in the same pod [NodeConformance]"
    - "[sig-storage] Downward API volume should set DefaultMode on files [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Downward API volume should set mode on item file [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir wrapper volumes should not conflict"
    - "[sig-storage] Projected configMap should be consumable from pods in volume [NodeConformance]"
    - "[sig-storage] Projected configMap should be consumable from pods in volume as non-root [NodeConformance]"
    - "[sig-storage] Projected configMap should be consumable from pods in volume with defaultMode set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Projected configMap should be consumable from pods in volume with mappings [NodeConformance]"
    - "[sig-storage] Projected configMap should be consumable from pods in volume with mappings and Item mode set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Projected configMap should be consumable from pods in volume with mappings as non-root [NodeConformance]"
    - "[sig-storage] Projected configMap should be consumable in multiple volumes in the same pod [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should set DefaultMode on files [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should set mode on item file [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Projected secret should be consumable from pods in volume [NodeConformance]"
    - "[sig-storage] Projected secret should be consumable from pods in volume as non-root with defaultMode and fsGroup set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Projected secret should be consumable from pods in volume with defaultMode set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Projected secret should be consumable from pods in volume with mappings [NodeConformance]"
    - "[sig-storage] Projected secret should be consumable from pods in volume with mappings and Item Mode set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Projected secret should be consumable in multiple volumes in a pod [NodeConformance]"
    - "[sig-storage] Secrets should be consumable from pods in volume [NodeConformance]"
    - "[sig-storage] Secrets should be consumable from pods in volume as non-root with defaultMode and fsGroup set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Secrets should be consumable from pods in volume with defaultMode set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Secrets should be consumable from pods in volume with mappings [NodeConformance]"
    - "[sig-storage] Secrets should be consumable from pods in volume with mappings and Item Mode set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Secrets should be consumable in multiple volumes in a pod [NodeConformance]"
  given: configMap, secret and downwardAPI volumes, both plain and projected
  when: a pod mounts them without a file mode, with defaultMode, and with a mode for a single item
  then: each file has the expected content and the requested mode, or 0644 by default
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/files/are-for-other-users-too
  level: must
  source: ["UP:CM-03", "UP:SEC-06", "UP:SEC-08"]
  maps_to:
    - "[sig-storage] ConfigMap should be consumable from pods in volume as non-root [NodeConformance]"
    - "[sig-storage] ConfigMap should be consumable from pods in volume with mappings as non-root [NodeConformance]"
    - "[sig-storage] Projected configMap should be consumable from pods in volume as non-root [NodeConformance]"
    - "[sig-storage] Projected configMap should be consumable from pods in volume with mappings as non-root [NodeConformance]"
    - "[sig-storage] Projected secret should be consumable from pods in volume as non-root with defaultMode and fsGroup set [LinuxOnly] [NodeConformance]"
    - "[sig-storage] Secrets should be able to mount in a volume regardless of a different secret existing with same name in different namespace [NodeConformance]"
    - "[sig-storage] Secrets should be consumable from pods in volume as non-root with defaultMode and fsGroup set [LinuxOnly] [NodeConformance]"
  given: configMap, secret and downwardAPI volumes that map items to other paths, and a Secret with the same name in another namespace
  when: a non-root container reads the files in a pod with fsGroup
  then: every file is readable and contains the data from the pod's own namespace
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/files/tell-names-and-resources
  level: must
  source: ["UP:POD-25", "UP:CM-11"]
  maps_to:
    - "[sig-node] Downward API should provide default limits.cpu/memory from node allocatable [NodeConformance]"
    - "[sig-storage] ConfigMap binary data should be reflected in volume [NodeConformance]"
    - "[sig-storage] Downward API volume should provide container's cpu limit [NodeConformance]"
    - "[sig-storage] Downward API volume should provide container's cpu request [NodeConformance]"
    - "[sig-storage] Downward API volume should provide container's memory limit [NodeConformance]"
    - "[sig-storage] Downward API volume should provide container's memory request [NodeConformance]"
    - "[sig-storage] Downward API volume should provide node allocatable (cpu) as default cpu limit if the limit is not set [NodeConformance]"
    - "[sig-storage] Downward API volume should provide node allocatable (memory) as default memory limit if the limit is not set [NodeConformance]"
    - "[sig-storage] Downward API volume should provide podname only [NodeConformance]"
    - "[sig-storage] Projected combined should project all components that make up the projection API [Projection] [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should provide container's cpu limit [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should provide container's cpu request [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should provide container's memory limit [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should provide container's memory request [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should provide node allocatable (cpu) as default cpu limit if the limit is not set [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should provide node allocatable (memory) as default memory limit if the limit is not set [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should provide podname only [NodeConformance]"
  given: a downwardAPI volume with the pod's name and its containers' requests and limits, and a projected volume that adds a ConfigMap and a Secret
  when: a container reads the files
  then: the files contain those values, and an unset limit is reported as the node's allocatable amount
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/files/follow-optional-sources
  level: must
  source: ["UP:CM-07", "UP:CM-03"]
  maps_to:
    - "[sig-storage] ConfigMap optional updates should be reflected in volume [NodeConformance]"
    - "[sig-storage] Projected configMap optional updates should be reflected in volume [NodeConformance]"
    - "[sig-storage] Projected secret optional updates should be reflected in volume [NodeConformance]"
    - "[sig-storage] Secrets optional updates should be reflected in volume [NodeConformance]"
  given: a running pod with optional configMap and secret volumes, both plain and projected
  when: one source object of each kind is deleted, one is updated and one is created
  then: the files in the volumes are updated accordingly
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/files/follow-labels-and-annotations
  level: must
  source: ["UP:POD-25"]
  maps_to:
    - "[sig-storage] Downward API volume should update annotations on modification [NodeConformance]"
    - "[sig-storage] Downward API volume should update labels on modification [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should update annotations on modification [NodeConformance]"
    - "[sig-storage] Projected downwardAPI should update labels on modification [NodeConformance]"
  given: a running pod that exposes one of its labels and one of its annotations through downwardAPI and projected volumes
  when: the label and the annotation are changed
  then: the files are updated with the new values
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/files/can-be-mounted-alone
  level: must
  source: ["UP:PV-20", "UP:CM-04"]
  maps_to:
    - "[sig-storage] Subpath Atomic writer volumes should support subpaths with configmap pod"
    - "[sig-storage] Subpath Atomic writer volumes should support subpaths with configmap pod with mountPath of existing file"
    - "[sig-storage] Subpath Atomic writer volumes should support subpaths with downward pod"
    - "[sig-storage] Subpath Atomic writer volumes should support subpaths with projected pod"
    - "[sig-storage] Subpath Atomic writer volumes should support subpaths with secret pod"
  given: configMap, secret and downwardAPI volumes, both plain and projected
  when: a container mounts single files from them with subPath, one of them over an existing file
  then: the container reads the expected content at each mount path
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/command/is-the-pods-or-the-images
  level: must
  source: ["UP:POD-41"]
  maps_to:
    - "[sig-node] Containers should be able to override the image's default arguments (container cmd) [NodeConformance]"
    - "[sig-node] Containers should be able to override the image's default command (container entrypoint) [NodeConformance]"
    - "[sig-node] Containers should be able to override the image's default command and arguments [NodeConformance]"
    - "[sig-node] Containers should use the image defaults if command and args are blank [NodeConformance]"
    - "[sig-node] Variable Expansion should allow substituting values in a container's args [NodeConformance]"
    - "[sig-node] Variable Expansion should allow substituting values in a container's command [NodeConformance]"
  given: an image with a default entrypoint
  when: containers set command, args, both or neither
  then: each container runs the specified command and args with $(VAR) references expanded, and uses the image's entrypoint if command is not set
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/from-objects-in-each-way
  level: must
  source: ["UP:CM-05", "UP:SEC-07", "UP:POD-23"]
  basis: api-reference
  since: "1.34"
  maps_to:
    - "[sig-node] ConfigMap should be consumable as environment variable names with various prefixes"
    - "[sig-node] ConfigMap should be consumable via environment variable [NodeConformance]"
    - "[sig-node] ConfigMap should be consumable via the environment [NodeConformance]"
    - "[sig-node] Secrets should be consumable as environment variable names variable names with various prefixes"
    - "[sig-node] Secrets should be consumable from pods in env vars [NodeConformance]"
    - "[sig-node] Secrets should be consumable via the environment [NodeConformance]"
  given: "a ConfigMap and a Secret"
  when: "a container references single keys with valueFrom, and all keys with envFrom and prefixes such as 1- and #@!"
  then: all of these environment variables are set in the container
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/shows-where-a-pod-runs
  level: must
  source: ["UP:POD-25"]
  since: "1.32"
  maps_to:
    - "[sig-node] Downward API should provide container's limits.cpu/memory and requests.cpu/memory as env vars [NodeConformance]"
    - "[sig-node] Downward API should provide default limits.cpu/memory from node allocatable [NodeConformance]"
    - "[sig-node] Downward API should provide host IP as an env var [NodeConformance]"
    - "[sig-node] Downward API should provide hostIPs as an env var [NodeConformance]"
    - "[sig-node] Downward API should provide pod UID as env vars [NodeConformance]"
    - "[sig-node] Downward API should provide pod name, namespace and IP address as env vars [NodeConformance]"
  given: environment variables that use the downward API for names, IP addresses, requests and limits
  when: the container starts
  then: the variables contain the values of its own pod and node
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/names-services
  level: must
  source: ["UP:POD-24", RM-1.4-24]
  maps_to:
    - "[sig-node] Pods should contain environment variables for services [NodeConformance]"
  given: "a Service with a port"
  when: a pod starts in the same namespace
  then: the container has the documented environment variables for the Service's host and port unless enableServiceLinks is false; the variables for the kubernetes Service are always set
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/admission/mounts-a-token-where-asked
  level: must
  source: ["UP:SA-03"]
  maps_to:
    - "[sig-auth] ServiceAccounts should allow opting out of API token automount"
  given: ServiceAccounts and pods with automountServiceAccountToken set to true, set to false or unset
  when: "the pods are created"
  then: the pod's setting takes precedence over the ServiceAccount's, and a token is mounted if neither is set
  runs_on: [sim, process, remote]

- id: pods/files/in-scratch-volumes-keep-their-modes
  level: must
  source: ["UP:PV-20"]
  basis: implementation
  maps_to:
    - "[sig-storage] EmptyDir volumes should support (non-root,0644,default) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (non-root,0644,tmpfs) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (non-root,0666,default) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (non-root,0666,tmpfs) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (non-root,0777,default) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (non-root,0777,tmpfs) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (root,0644,default) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (root,0644,tmpfs) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (root,0666,default) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (root,0666,tmpfs) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (root,0777,default) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes should support (root,0777,tmpfs) [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes volume on default medium should have the correct mode [LinuxOnly] [NodeConformance]"
    - "[sig-storage] EmptyDir volumes volume on tmpfs should have the correct mode [LinuxOnly] [NodeConformance]"
  given: disk-backed and memory-backed emptyDir volumes, in pods that run as root and as a non-root user
  when: init containers create files with different modes in the volume
  then: another container in the pod sees the same content and modes, and the volume's directory has mode 0777
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/files/come-from-many-objects-at-once
  level: must
  source: ["UP:PV-20"]
  maps_to:
    - "[sig-storage] EmptyDir wrapper volumes should not cause race condition when used for configmaps [Serial]"
  given: 50 ConfigMaps
  when: five pods each mount all of them as volumes
  then: all pods start and can read the mounted files
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/last-words/are-in-the-file-that-the-pod-names
  level: must
  source: ["UP:KUBELET-MESSAGE"]
  maps_to:
    - "[sig-node] Container Runtime blackbox test on terminated container should report termination message if TerminationMessagePath is set as non-root user and at a non-default path [NodeConformance]"
  given: a non-root container with a custom terminationMessagePath
  when: the container writes to that path, or to a different path, and exits
  then: the termination message in the container status contains only what was written to terminationMessagePath
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/last-words/are-the-end-of-the-log-after-a-failure
  level: must
  source: ["UP:KUBELET-MESSAGE"]
  maps_to:
    - "[sig-node] Container Runtime blackbox test on terminated container should report termination message as empty when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set [NodeConformance]"
    - "[sig-node] Container Runtime blackbox test on terminated container should report termination message from file when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set [NodeConformance]"
    - "[sig-node] Container Runtime blackbox test on terminated container should report termination message from log output if TerminationMessagePolicy FallbackToLogsOnError is set [NodeConformance]"
  given: "a container with terminationMessagePolicy FallbackToLogsOnError"
  when: the container writes to its log and fails, writes to its log and succeeds, or writes a termination message
  then: the status reports the end of the log after the failure, no message after the success, and the termination message if one was written
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/network/is-one-for-pods-and-nodes
  level: must
  source: ["UP:POD-NETWORK"]
  maps_to:
    - "[sig-network] Networking Granular Checks: Pods should function for intra-pod communication: http [NodeConformance]"
    - "[sig-network] Networking Granular Checks: Pods should function for intra-pod communication: udp [NodeConformance]"
    - "[sig-network] Networking Granular Checks: Pods should function for node-pod communication: http [LinuxOnly] [NodeConformance]"
    - "[sig-network] Networking Granular Checks: Pods should function for node-pod communication: udp [LinuxOnly] [NodeConformance]"
  given: a pod that runs a server
  when: another pod, on another node if there is one, and a hostNetwork pod send requests to its pod IP over TCP and UDP, one of which needs several packets
  then: the server responds to all of them, and sees the other pod's own IP address
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/security/chooses-user-and-group
  level: must
  source: ["UP:POD-32"]
  maps_to:
    - "[sig-node] Security Context When creating a container with runAsUser should run the container with uid 65534 [LinuxOnly] [NodeConformance]"
    - "[sig-node] Security Context should support container.SecurityContext.RunAsUser And container.SecurityContext.RunAsGroup [LinuxOnly]"
    - "[sig-node] Security Context should support pod.Spec.SecurityContext.RunAsUser And pod.Spec.SecurityContext.RunAsGroup [LinuxOnly]"
  given: pods that set runAsUser and runAsGroup in the pod's securityContext, with and without a container-level override
  when: the containers start
  then: each process runs with the container's UID and GID if they are set, and otherwise with the pod's
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/security/withholds-privileges
  level: must
  source: ["UP:POD-32"]
  maps_to:
    - "[sig-node] Kubelet when scheduling a read only busybox container should not write to root filesystem [LinuxOnly] [NodeConformance]"
    - "[sig-node] Security Context When creating a pod with privileged should run the container as unprivileged when false [LinuxOnly] [NodeConformance]"
    - "[sig-node] Security Context When creating a pod with readOnlyRootFilesystem should run the container with writable rootfs when readOnlyRootFilesystem=false [NodeConformance]"
    - "[sig-node] Security Context when creating containers with AllowPrivilegeEscalation should not allow privilege escalation when false [LinuxOnly] [NodeConformance]"
  given: containers with allowPrivilegeEscalation false, privileged false or readOnlyRootFilesystem true
  when: the containers run
  then: the first has no_new_privs set, the second lacks CAP_SYS_ADMIN, and the third cannot write to its root filesystem
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/admission/takes-over-from-its-account
  level: must
  source: ["UP:SA-02"]
  given: a ServiceAccount with imagePullSecrets
  when: pods are created with that serviceAccountName, with none, and with one that does not exist
  then: the first pod inherits the imagePullSecrets unless it sets its own, the second uses the default ServiceAccount, and the third is rejected with 403
  runs_on: [sim, process, remote]

- id: pods/admission/gives-each-container-the-files-of-its-account
  level: must
  source: ["UP:SA-11", RM-1.4-24]
  maps_to:
    - "[sig-auth] ServiceAccounts should mount an API token into pods"
  given: a pod with an init container and an app container
  when: the containers read /var/run/secrets/kubernetes.io/serviceaccount
  then: both find the pod's namespace and the cluster's CA certificate, and the mounted token authenticates as the pod's ServiceAccount
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/environment/shows-resources-of-other-containers
  level: must
  source: ["UP:POD-25", "UP:KUBELET-ENV"]
  basis: api-reference
  since: "1.29"
  given: environment variables whose resourceFieldRef names an init container, a sidecar and another container
  when: the container starts
  then: each variable contains the request of the named container
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
