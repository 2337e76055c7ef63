# Updates to running pods.

- id: pods/resize/changes-running-containers
  level: must
  source: ["UP:POD-31"]
  since: "1.35"
  maps_to:
    - "[sig-node] Pod InPlace Resize Container burstable pods - extended 6 containers - various operations performed (including adding limits and requests) [MinimumKubeletVersion:1.34]"
    - "[sig-node] Pod InPlace Resize Container burstable pods - extended resize with equivalents [MinimumKubeletVersion:1.34]"
  given: "a running pod with six containers"
  when: their requests and limits are increased, decreased and added through the resize subresource
  then: the container statuses report the new resources, and no container is restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/replaces-the-resources-alone
  level: must
  source: ["UP:POD-31"]
  since: "1.35"
  maps_to:
    - "[sig-node] Pod InPlace Resize Container resize pod via the replace endpoint [MinimumKubeletVersion:1.34]"
  given: "a running pod"
  when: its resources are replaced with a PUT to the resize subresource
  then: the container is resized, a GET of the subresource returns the pod, and a resize that would change the QoS class is rejected with 422
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/update/counts-changes-of-the-spec
  level: must
  source: ["UP:POD-36"]
  since: "1.35"
  maps_to:
    - "[sig-node] Pod InPlace Resize Container resize pod via the replace endpoint [MinimumKubeletVersion:1.34]"
    - "[sig-node] Pods Extended (pod generation) Pod Generation custom-set generation on new pods and graceful delete"
    - "[sig-node] Pods Extended (pod generation) Pod Generation issue 500 podspec updates and verify generation and observedGeneration eventually converge [MinimumKubeletVersion:1.34]"
    - "[sig-node] Pods Extended (pod generation) Pod Generation pod generation should start at 1 and increment per update [MinimumKubeletVersion:1.34]"
  given: "a running pod"
  when: its metadata is changed, and its spec is changed 499 times
  then: metadata.generation is incremented for each spec change but not for metadata changes, and status.observedGeneration catches up with it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/is-refused-for-windows
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/apis/core/validation/validation.go"]
  since: "1.33"
  given: a pod whose os.name is windows
  when: a container is resized
  then: the request is rejected with 422
  runs_on: [sim, process]

- id: pods/resize/is-refused-with-pod-level-resources
  level: should
  source: ["https://github.com/kubernetes/kubernetes/blob/v1.34.3/pkg/apis/core/validation/validation.go"]
  since: "1.34"
  until: "1.35"
  given: a pod with pod-level resources
  when: a container is resized
  then: the request is rejected with 422
  runs_on: [sim, process]
