# What drivers and signers do for pods while they are on their node.

- id: pods/devices/are-prepared-before-the-pod-starts
  level: must
  source: ["UP:DEVICE-KUBELET", "UP:DEVICE-CDI"]
  since: "1.34"
  given: a node with a driver of devices, and claims of which it can prepare one
  when: a pod uses each
  then: one finds what the driver gives to it; the other does not start, and gets an event with the driver's reason
  needs: [nodes>=1, device-driver]
  runs_on: [sim]

- id: pods/devices/are-returned-before-the-pod-has-ended
  level: must
  source: ["UP:DEVICE-KUBELET"]
  since: "1.34"
  given: a pod with a device that its driver cannot take back for some seconds
  when: the container of the pod ends
  then: the pod counts as running until the driver has taken the device back
  needs: [nodes>=1, device-driver]
  runs_on: [sim]

- id: pods/devices/go-with-their-driver
  level: must
  source: ["UP:DEVICE-WIPE"]
  since: "1.34"
  given: a node with ResourceSlices of two drivers
  when: one driver leaves
  then: its slice is deleted after half a minute, and the other one stays
  needs: [nodes>=1, device-driver, fast-time]
  runs_on: [sim]

- id: pods/devices/are-in-the-containers-status
  level: must
  source: ["UP:DEVICE-HEALTH"]
  since: "1.36"
  given: a pod whose container has a claimed device
  when: it runs
  then: the container's status lists the device under allocatedResourcesStatus
  needs: [nodes>=1, device-driver]
  runs_on: [sim]

- id: pods/trust-bundles/follow-their-objects
  level: must
  source: ["UP:CSR-14", "UP:TRUST-BUNDLE-FILES"]
  since: "1.37"
  given: running pods with the certificates of a ClusterTrustBundle, chosen by name and by signer
  when: the bundle changes
  then: the files do, too
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/certificates/are-renewed
  level: must
  source: ["UP:POD-CERTIFICATES"]
  since: "1.37"
  given: a running pod with a certificate that its signer wants to be renewed after 45 minutes
  when: this time has passed
  then: the kubelet asks for another one, and the pod's file has it once it is issued
  needs: [nodes>=1, fast-time]
  runs_on: [sim]

- id: pods/certificates/can-be-denied
  level: must
  source: ["UP:POD-CERTIFICATES"]
  since: "1.37"
  given: a pod with a podCertificate volume
  when: the signer denies its certificate
  then: the pod gets an event with the signer's reason and does not start
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
