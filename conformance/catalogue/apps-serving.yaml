# Replicas that serve requests.

- id: apps/replicaset/each-replica-serves
  level: must
  source: ["OFFICIAL:REPLICAS-SERVE"]
  maps_to:
    - "[sig-apps] ReplicaSet should serve a basic image on each replica with a public image"
  given: a ReplicaSet with two replicas that serve HTTP
  when: a request is sent to each pod through its proxy subresource
  then: each pod responds with its own name
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: apps/replicationcontroller/each-replica-serves
  level: must
  source: ["OFFICIAL:REPLICAS-SERVE"]
  maps_to:
    - "[sig-apps] ReplicationController should serve a basic image on each replica with a public image"
  given: a ReplicationController with two replicas that serve HTTP
  when: a request is sent to each pod through its proxy subresource
  then: each pod responds with its own name
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
