# DRA devices, trust bundles and pod certificates during the life of a pod.

- id: pods/devices/are-prepared-before-the-pod-starts
  level: must
  source: ["UP:DEVICE-KUBELET", "UP:DEVICE-CDI"]
  basis: implementation
  since: "1.34"
  given: a node with a DRA driver, and two ResourceClaims of which the driver can prepare only one
  when: a pod is created for each claim
  then: the pod with the prepared claim gets the environment variable that the driver injects; the other pod stays Pending and gets a FailedPrepareDynamicResources event with the driver's error
  needs: [nodes>=1, device-driver]
  runs_on: [sim]

- id: pods/devices/are-returned-before-the-pod-has-ended
  level: must
  source: ["UP:DEVICE-KUBELET"]
  since: "1.34"
  given: a pod with a device that its DRA driver fails to unprepare for several seconds
  when: the pod's container exits
  then: the pod's phase becomes Succeeded only after the driver has unprepared the device
  needs: [nodes>=1, device-driver]
  runs_on: [sim]

- id: pods/devices/go-with-their-driver
  level: must
  source: ["UP:DEVICE-WIPE"]
  since: "1.34"
  given: a node with ResourceSlices from two DRA drivers
  when: one driver unregisters from the kubelet
  then: that driver's ResourceSlice is deleted after about 30 seconds, and the other ResourceSlice is kept
  needs: [nodes>=1, device-driver, fast-time]
  runs_on: [sim]

- id: pods/devices/are-in-the-containers-status
  level: must
  source: ["UP:DEVICE-HEALTH"]
  since: "1.36"
  given: a pod whose container uses a device from a ResourceClaim
  when: the pod becomes ready
  then: the container status lists the device in allocatedResourcesStatus
  needs: [nodes>=1, device-driver]
  runs_on: [sim]

- id: pods/trust-bundles/follow-their-objects
  level: must
  source: ["UP:CSR-14", "UP:TRUST-BUNDLE-FILES"]
  since: "1.37"
  given: running pods that project a ClusterTrustBundle, one by signerName and one without a signer by name
  when: spec.trustBundle of both bundles is changed
  then: the projected file is updated in both pods
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/certificates/are-renewed
  level: must
  source: ["UP:POD-CERTIFICATES"]
  since: "1.37"
  given: a running pod with a podCertificate volume whose signer asks for a refresh after 45 minutes
  when: the refresh time passes
  then: the kubelet creates a new PodCertificateRequest, and updates the projected file once the certificate is issued
  needs: [nodes>=1, fast-time]
  runs_on: [sim]

- id: pods/certificates/can-be-denied
  level: must
  source: ["UP:POD-CERTIFICATES"]
  since: "1.37"
  given: a pod with a podCertificate projected volume
  when: the signer denies the PodCertificateRequest
  then: the pod stays Pending and gets a FailedMount event with the signer's reason
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
