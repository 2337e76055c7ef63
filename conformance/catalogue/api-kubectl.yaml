# The API requests that kubectl commands rely on. conformance/kubectl runs kubectl itself.

- id: api/kubectl/label-marks-and-unmarks
  level: must
  source: ["OFFICIAL:KUBECTL"]
  maps_to:
    - "[sig-cli] Kubectl client Kubectl label should update the label on a resource"
  given: a pod
  when: one merge patch adds a label, and another removes it
  then: a label selector matches the pod only while it has the label
  runs_on: [sim, process, remote]

- id: api/kubectl/run-and-replace-a-pod
  level: must
  source: ["OFFICIAL:KUBECTL", RM-1.1-04]
  maps_to:
    - "[sig-cli] Kubectl client Kubectl replace should update a single-container pod's image"
    - "[sig-cli] Kubectl client Kubectl run pod should create a pod from an image when restart is Never"
  given: a running pod with restartPolicy Never
  when: the pod is updated with a different image
  then: the pod keeps its UID and has the new image
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/kubectl/diff-shows-what-would-change
  level: must
  source: ["OFFICIAL:KUBECTL"]
  maps_to:
    - "[sig-cli] Kubectl client Kubectl diff should check if kubectl diff finds a difference for Deployments"
  given: a Deployment
  when: its image is patched in a dry run
  then: the response has the new image, and the Deployment still has the old one
  runs_on: [sim, process, remote]

- id: api/kubectl/expose-leads-to-the-pods-of-a-controller
  level: must
  source: ["OFFICIAL:KUBECTL"]
  maps_to:
    - "[sig-cli] Kubectl client Kubectl expose should create services for rc"
  given: a ReplicationController with a pod
  when: a Service is created with the controller's selector, and a second Service with the selector of the first
  then: the EndpointSlices of both Services list the pod with the target port
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/kubectl/scale-of-a-controller-that-serves
  level: must
  source: ["OFFICIAL:KUBECTL"]
  maps_to:
    - "[sig-cli] Kubectl client Update Demo should create and stop a replication controller"
    - "[sig-cli] Kubectl client Update Demo should scale a replication controller"
  given: a ReplicationController with two pods that serve HTTP
  when: it is scaled to one replica, scaled back to two, and deleted
  then: after each step the requested number of pods is ready and responds, and no pod remains after the deletion
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: api/kubectl/describe-finds-what-belongs-to-an-object
  level: must
  source: ["OFFICIAL:KUBECTL"]
  maps_to:
    - "[sig-cli] Kubectl client Kubectl describe should check if kubectl describe prints relevant information for rc and pods"
  given: a ReplicationController with a pod on a node
  when: the Events of the controller and of the pod, and the pods on the node, are listed with field selectors
  then: each list of Events contains only those of the selected object, and the list of pods includes the pod
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
