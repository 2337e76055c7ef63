# Static pods and their mirror pods.

- id: pods/static/run-from-files
  level: must
  source: [RM-1.6-01, RM-1.6-02, UP:KUBELET-FILES, UP:KUBELET-MIRROR, "https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/"]
  given: a node with a static pod directory
  when: a pod manifest is added to the directory
  then: the pod runs, and the API server has a mirror pod whose name combines the pod name and the node name
  needs: [nodes>=1, static-pods]
  runs_on: [sim, process]

- id: pods/static/follow-their-files
  level: must
  source: [RM-1.6-01, UP:KUBELET-FILES, "https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/"]
  given: a static pod
  when: its manifest is changed and later removed
  then: the pod is replaced by one that matches the new manifest, and is deleted when the manifest is removed
  needs: [nodes>=1, static-pods]
  runs_on: [sim, process]

- id: pods/static/outlive-their-mirrors
  level: must
  source: [RM-1.6-02, UP:KUBELET-MIRROR]
  given: a static pod
  when: its mirror pod is deleted
  then: the static pod's container keeps running, and the mirror pod is recreated
  needs: [nodes>=1, static-pods]
  runs_on: [sim, process]

- id: pods/static/restore-their-status
  level: must
  source: [UP:POD-11, RM-1.6-02, UP:KUBELET-RESTORES]
  basis: implementation
  given: the mirror pod of a ready static pod
  when: another client updates the pod's status to not ready
  then: the kubelet reports the pod as ready again within 30 seconds
  needs: [nodes>=1, static-pods]
  runs_on: [sim, process]

- id: pods/static/are-not-harmed-by-broken-files
  level: must
  source: [RM-1.6-04, UP:KUBELET-FILES]
  given: a static pod directory that contains a malformed manifest
  when: a valid manifest is added to the directory
  then: the pod from the valid manifest runs, and an event names the malformed file and the line of the error
  needs: [nodes>=1, static-pods]
  runs_on: [sim, process]
  profile: roadmap

- id: pods/static/refer-to-nothing-in-the-api
  level: must
  source: [RM-1.6-04]
  given: a node with a static pod directory
  when: a manifest is added whose container takes environment variables from a ConfigMap
  then: no mirror pod is created, and an event reports that static pods may not refer to ConfigMaps
  needs: [nodes>=1, static-pods]
  runs_on: [sim, process]
  profile: roadmap

- id: pods/static/need-no-apiserver
  level: must
  source: [RM-1.6-01, UP:KUBELET-FILES]
  given: a cluster whose API server is down
  when: a manifest is added to a node's static pod directory, and the API server is restarted later
  then: the mirror pod shows that the container started while the API server was still down
  needs: [nodes>=1, static-pods, faults]
  runs_on: [sim, process]
