# How full volumes are.

- id: storage/statistics/tell-the-room-in-volumes
  level: must
  source: ["UP:VOLUME-STATS"]
  given: a running pod with a claim and an emptyDir
  when: the kubelet's summary and metrics are read through the API server
  then: the summary has both volumes, and the metrics those of the claim
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process]

- id: storage/statistics/come-from-the-driver
  level: must
  source: ["UP:VOLUME-STATS"]
  given: a running pod with a volume of a CSI driver
  when: the kubelet's summary is read
  then: the volume has the size that the driver tells
  needs: [nodes>=1, storage-driver]
  runs_on: [sim]
