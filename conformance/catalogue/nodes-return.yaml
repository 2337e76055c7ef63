# Nodes that are deleted and created again.

- id: nodes/deletion/spares-pods-whose-node-comes-back
  level: must
  source: ["UP:POD-35"]
  given: "a pod on a node"
  when: the Node is deleted, and is recreated a few seconds later
  then: the pod is not deleted
  needs: [disruption, fast-time]
  runs_on: [sim, process, remote]
