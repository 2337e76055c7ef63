# Volumes that live with a pod.

- id: pods/volumes/are-shared-by-all-containers
  level: must
  source: [UP:PV-23, RM-2.7-01, UP:KUBELET-MOUNTS]
  maps_to:
    - "[sig-storage] EmptyDir volumes pod should support shared volumes between containers"
  given: an emptyDir, on disk or in memory, with a file written by an init container
  when: another container reads it
  then: it finds the file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/outlive-a-crashed-container
  level: must
  source: [UP:PV-23, RM-2.7-02, UP:KUBELET-MOUNTS]
  given: a container that wrote a file to an emptyDir and failed
  when: it restarts
  then: it finds the file
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/refuse-writes-when-read-only
  level: must
  source: [UP:PV-20, RM-2.7-01, UP:KUBELET-MOUNTS]
  given: a volume mounted with readOnly
  when: a program writes to it
  then: the write fails
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/show-a-part
  level: must
  source: [UP:PV-20, RM-2.7-01, UP:KUBELET-MOUNTS]
  maps_to:
    - "[sig-node] Variable Expansion should allow substituting values in a volume subpath"
    - "[sig-node] Variable Expansion should succeed in writing subpaths in container"
  given: a folder in a volume
  when: it is mounted with subPath, and with a subPathExpr that uses a variable
  then: the program finds the folder's files in both places
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/show-an-image
  level: must
  source: [UP:IMAGE-VOLUME]
  since: "1.35"
  maps_to:
    - "[sig-node] ImageVolume should succeed with pod and pull policy of Always [LinuxOnly] [MinimumKubeletVersion:1.35]"
  given: a volume from an image
  when: a program reads a file there, and another one writes
  then: the first finds the file as the image has it; the second fails
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/wait-for-their-image
  level: must
  source: [UP:IMAGE-VOLUME]
  since: "1.35"
  given: a volume from an image that cannot be pulled
  when: the pod is created
  then: its container waits with the reason ErrImagePull or ImagePullBackOff
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/wait-for-a-part-inside
  level: must
  source: ["UP:PV-20"]
  maps_to:
    - "[sig-node] Variable Expansion should fail substituting values in a volume subpath with absolute path"
    - "[sig-node] Variable Expansion should fail substituting values in a volume subpath with backticks"
    - "[sig-node] Variable Expansion should verify that a failing subpath expansion can be modified during the lifecycle of a container [Slow]"
  given: "a volume whose subPathExpr names an annotation of the pod"
  when: "the annotation is empty, '..' or an absolute path"
  then: "the container waits with CreateContainerConfigError until the annotation names a folder inside"
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/have-no-parts-outside
  level: must
  source: [UP:PV-20, UP:MOUNT-RULES]
  given: a mount whose subPath leaves its volume
  when: the pod is created
  then: 422 that names the field
  runs_on: [sim, process, remote]

- id: pods/volumes/are-devices-by-claims-alone
  level: must
  source: [RM-2.7-04, UP:DEVICE-RULES]
  given: no pod
  when: one is created that uses an emptyDir as a block device
  then: 422 that names the field
  runs_on: [sim, process, remote]

- id: pods/volumes/follow-their-config-map
  level: must
  source: [UP:CM-03, UP:CM-08, RM-2.7-05, UP:VOLUME-WRITER]
  maps_to:
    - "[sig-storage] ConfigMap updates should be reflected in volume [NodeConformance]"
    - "[sig-storage] Projected configMap updates should be reflected in volume [NodeConformance]"
  given: a running program with a volume from a ConfigMap
  when: two entries of the ConfigMap change in one write
  then: both files change, at the same moment
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/keep-what-is-immutable
  level: must
  source: [UP:CM-09]
  given: a running program with a volume from an immutable ConfigMap
  when: the ConfigMap is deleted and recreated with other data
  then: the program keeps its files, and a pod that starts after its end gets the new ones
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/follow-the-pods-labels
  level: must
  source: [UP:POD-25, RM-2.7-05, UP:VOLUME-WRITER]
  given: a running program with one of its pod's labels as a file
  when: the label changes
  then: the file changes too
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/renew-tokens
  level: must
  source: [UP:SA-09, RM-2.7-05, UP:KUBELET-TOKEN]
  maps_to:
    - "[sig-auth] ServiceAccounts should mount projected service account token"
  given: a token in a projected volume that is valid for ten minutes
  when: it is close to expiry
  then: the file contains a new token
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/volumes/evict-a-pod-that-exceeds-its-limit
  level: must
  source: [UP:PV-23, RM-2.7-01, UP:KUBELET-EMPTYDIR]
  given: an emptyDir with a sizeLimit
  when: its content exceeds the limit
  then: the pod is evicted, with a message that names the volume
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/volumes/wait-for-what-they-are-made-from
  level: must
  source: [UP:CM-06, UP:POD-12, UP:KUBELET-VOLUMES, RM-2.1-07]
  given: a volume from a ConfigMap that does not exist
  when: the pod is scheduled
  then: an event gives the reason why it waits, and the program starts once the ConfigMap exists
  needs: [nodes>=1, fast-time]
  runs_on: [sim, process, remote]

- id: pods/volumes/are-tried-again-soon
  level: should
  source: [UP:CM-06, UP:KUBELET-VOLUMES]
  given: a pod that has just started to wait for a ConfigMap
  when: the ConfigMap is created
  then: the container runs within a few seconds
  needs: [nodes>=1]
  runs_on: [sim, process]

- id: pods/volumes/check-the-type-of-host-paths
  level: must
  source: [UP:PV-20, RM-2.7-01, UP:VOLUME-HOSTPATH]
  given: a hostPath of type Directory that does not exist on the node
  when: the pod is scheduled
  then: an event gives the reason, and the container is not created
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/volumes/belong-to-the-group-that-the-pod-says
  level: must
  source: [UP:SECURITY-CONTEXT, UP:VOLUME-OWNER, UP:PV-21]
  given: a volume from a Secret whose files only their owner may read
  when: a user other than root accesses it in a pod with fsGroup
  then: this user can read the files
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
