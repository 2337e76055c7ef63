# Volumes that share the lifetime of their pod.

- id: pods/volumes/are-shared-by-all-containers
  level: must
  source: [UP:PV-23, RM-2.7-01, UP:KUBELET-MOUNTS]
  maps_to:
    - "[sig-storage] EmptyDir volumes pod should support shared volumes between containers"
  given: a disk-backed or memory-backed emptyDir volume that contains a file written by an init container
  when: an app container in the same pod reads the file
  then: it gets the content that the init container wrote
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/outlive-a-crashed-container
  level: must
  source: [UP:PV-23, RM-2.7-02, UP:KUBELET-MOUNTS]
  given: a container that wrote a file to an emptyDir volume and then failed
  when: the container is restarted
  then: the file still exists
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/refuse-writes-when-read-only
  level: must
  source: [UP:PV-20, RM-2.7-01, UP:KUBELET-MOUNTS]
  basis: api-reference
  given: a volume mounted with readOnly
  when: the container writes to the volume
  then: the write fails
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/show-a-part
  level: must
  source: [UP:PV-20, RM-2.7-01, UP:KUBELET-MOUNTS]
  maps_to:
    - "[sig-node] Variable Expansion should allow substituting values in a volume subpath"
    - "[sig-node] Variable Expansion should succeed in writing subpaths in container"
  given: a volume with a subdirectory that contains a file
  when: a container mounts the subdirectory with subPath, and with a subPathExpr that references an environment variable
  then: the container can read the file under both mount paths
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/show-an-image
  level: must
  source: [UP:IMAGE-VOLUME]
  since: "1.35"
  maps_to:
    - "[sig-node] ImageVolume should succeed with pod and pull policy of Always [LinuxOnly] [MinimumKubeletVersion:1.35]"
  given: pods with an image volume
  when: one pod reads a file from the volume, and another pod writes to the volume
  then: the read returns the file from the image, and the write fails
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/wait-for-their-image
  level: must
  source: [UP:IMAGE-VOLUME]
  since: "1.35"
  given: a pod with an image volume whose image cannot be pulled
  when: the pod is created
  then: its container is waiting with the reason ErrImagePull or ImagePullBackOff
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/wait-for-a-part-inside
  level: must
  source: ["UP:PV-20"]
  basis: implementation
  maps_to:
    - "[sig-node] Variable Expansion should fail substituting values in a volume subpath with absolute path"
    - "[sig-node] Variable Expansion should fail substituting values in a volume subpath with backticks"
    - "[sig-node] Variable Expansion should verify that a failing subpath expansion can be modified during the lifecycle of a container [Slow]"
  given: a volume mount whose subPathExpr expands to the value of a pod annotation
  when: "the annotation is empty, '..' or an absolute path"
  then: the container is waiting with the reason CreateContainerConfigError, and starts once the annotation is changed to a valid relative path
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/have-no-parts-outside
  level: must
  source: [UP:PV-20, UP:MOUNT-RULES]
  basis: implementation
  given: a pod with a volume mount whose subPath contains '..'
  when: the pod is created
  then: the request is rejected with 422, and the error names the subPath field
  runs_on: [sim, process, remote]

- id: pods/volumes/are-devices-by-claims-alone
  level: must
  source: [RM-2.7-04, UP:DEVICE-RULES]
  basis: api-reference
  given: a pod that lists an emptyDir volume in volumeDevices
  when: the pod is created
  then: the request is rejected with 422, and the error names the volumeDevices entry
  runs_on: [sim, process, remote]

- id: pods/volumes/follow-their-config-map
  level: must
  source: [UP:CM-03, UP:CM-08, RM-2.7-05, UP:VOLUME-WRITER]
  basis: implementation
  maps_to:
    - "[sig-storage] ConfigMap updates should be reflected in volume [NodeConformance]"
    - "[sig-storage] Projected configMap updates should be reflected in volume [NodeConformance]"
  given: a running pod with a configMap volume
  when: two keys of the ConfigMap are changed in one update
  then: both files are updated atomically
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/keep-what-is-immutable
  level: must
  source: [UP:CM-09]
  given: a running pod with a volume from an immutable ConfigMap
  when: the ConfigMap is deleted and recreated with different data
  then: the running pod keeps the old files, and a pod created after that pod is deleted gets the new data
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/follow-the-pods-labels
  level: must
  source: [UP:POD-25, RM-2.7-05, UP:VOLUME-WRITER]
  given: a running pod that exposes one of its labels through a downwardAPI volume
  when: the label is changed
  then: the file is updated with the new value
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/renew-tokens
  level: must
  source: [UP:SA-09, RM-2.7-05, UP:KUBELET-TOKEN]
  maps_to:
    - "[sig-auth] ServiceAccounts should mount projected service account token"
  given: a running pod with a projected service account token that is valid for ten minutes
  when: the token approaches its expiration
  then: the kubelet replaces the token in the file before it expires
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/volumes/evict-a-pod-that-exceeds-its-limit
  level: must
  source: [UP:PV-23, RM-2.7-01, UP:KUBELET-EMPTYDIR]
  basis: implementation
  given: a pod with an emptyDir volume that has a sizeLimit
  when: the volume's usage exceeds the limit
  then: the pod is evicted, with a message that names the volume
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/volumes/wait-for-what-they-are-made-from
  level: must
  source: [UP:CM-06, UP:POD-12, UP:KUBELET-VOLUMES, RM-2.1-07]
  basis: implementation
  given: a pod with a configMap volume whose ConfigMap does not exist
  when: the pod is scheduled
  then: a FailedMount event names the missing ConfigMap, and the container starts once the ConfigMap is created
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/volumes/are-tried-again-soon
  level: should
  source: [UP:CM-06, UP:KUBELET-VOLUMES]
  basis: implementation
  given: a pod whose volume has just failed to mount because its ConfigMap does not exist
  when: the ConfigMap is created
  then: the kubelet retries the mount, and the container starts within a few seconds
  needs: [nodes>=1]
  runs_on: [sim, process]

- id: pods/volumes/check-the-type-of-host-paths
  level: must
  source: [UP:PV-20, RM-2.7-01, UP:VOLUME-HOSTPATH]
  basis: implementation
  given: a pod with a hostPath volume of type Directory whose path does not exist on the node
  when: the pod is scheduled
  then: a FailedMount event reports that the hostPath type check failed, and the container is not created
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/belong-to-the-group-that-the-pod-says
  level: must
  source: [UP:SECURITY-CONTEXT, UP:VOLUME-OWNER, UP:PV-21]
  given: a secret volume with defaultMode 0400
  when: a non-root container reads a file from it in a pod with fsGroup
  then: the read succeeds
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
