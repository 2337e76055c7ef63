# Pods whose resources change while they run.

- id: pods/resize/containers-run-on
  level: must
  source: [UP:RESIZE-ACTION, UP:RESIZE-API]
  since: "1.33"
  given: a running container
  when: its requests grow by a write to the subresource resize
  then: the status shows the new ones, and the container was not restarted
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/containers-restart-that-ask-for-it
  level: must
  source: [UP:RESIZE-ACTION]
  since: "1.33"
  given: a container whose resizePolicy wants a restart for memory
  when: its CPU grows, and then its memory
  then: it is restarted once, for the memory
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/too-much-for-the-node-is-infeasible
  level: must
  source: [UP:RESIZE-FIT]
  since: "1.33"
  given: a running pod
  when: it is to get more than its node has at all
  then: the condition PodResizePending has the reason Infeasible, and the container keeps what it had
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/resize/waits-for-room
  level: must
  source: [UP:RESIZE-FIT]
  since: "1.33"
  given: two pods that leave little of their node
  when: one is to get what the other has, and the other is deleted
  then: the condition PodResizePending has the reason Deferred; afterwards the first pod gets it
  needs: [nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: pods/resize/is-a-generation-of-the-pod
  level: must
  source: [UP:POD-GENERATION]
  since: "1.34"
  given: a running pod
  when: its resources change, and then its labels
  then: metadata.generation counts the first change alone, and status.observedGeneration follows
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
