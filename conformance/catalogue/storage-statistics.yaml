# Volume usage statistics.

- id: storage/statistics/tell-the-room-in-volumes
  level: must
  source: ["UP:VOLUME-STATS"]
  given: a running pod with a PersistentVolumeClaim and an emptyDir volume
  when: the kubelet's stats summary and metrics are read through the API server's node proxy
  then: the summary reports both volumes, and the kubelet_volume_stats metrics report the claim
  needs: [nodes>=1, default-storage-class]
  runs_on: [sim, process]

- id: storage/statistics/come-from-the-driver
  level: must
  source: ["UP:VOLUME-STATS"]
  given: a running pod with a CSI volume
  when: the kubelet's stats summary is read
  then: the volume's capacityBytes is the size that the CSI driver reports
  needs: [nodes>=1, storage-driver]
  runs_on: [sim]
