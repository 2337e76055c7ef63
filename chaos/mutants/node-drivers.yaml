# Devices, certificates and statistics that kubelets have for pods.
- name: kubelet-starts-pods-without-devices
  breaks: a pod starts although the driver cannot prepare its device
  by: [pods/devices/are-prepared-before-the-pod-starts]
  in: reference/kubelet/runner/pod_sandbox.cc
  replace: if (prepared.ok()) return FindHandler();
  with: return FindHandler();
- name: kubelet-forgets-cdi
  breaks: containers do not get what CDI files say of their devices
  by: [pods/devices/are-prepared-before-the-pod-starts]
  in: reference/kubelet/devices/cdi.cc
  function: void AddVariables
  insert: return;
- name: kubelet-ends-pods-that-have-devices
  breaks: a pod counts as ended before its driver has taken its devices back
  by: [pods/devices/are-returned-before-the-pod-has-ended]
  in: reference/kubelet/runner/pod_runner.cc
  function: void PodRunner::ReleaseDevices
  insert: worker_.SetHoldsDevices(false);
- name: kubelet-hides-devices
  breaks: the status of containers does not list their devices
  by: [pods/devices/are-in-the-containers-status]
  in: reference/kubelet/pods/container_status.cc
  replace: if (!state.devices.is_null())
  with: if (false)
- name: kubelet-reads-trust-bundles-once
  breaks: files do not follow the trust bundles of a signer
  by: [pods/trust-bundles/follow-their-objects]
  in: reference/kubelet/sources/source_watch.cc
  replace: Watch({client::kClusterTrustBundles, "", "spec.signerName=" + signer}, uid, kAnyOfThem);
  with: (void)signer;
- name: kubelet-renews-certificates-late
  breaks: the kubelet asks for the next certificate of a pod when the old one has expired
  by: [pods/certificates/are-renewed]
  in: reference/kubelet/runner/pod_certificates.cc
  replace: certificate.renew_at = WallTimeOf(status["beginRefreshAt"]) + Jitter();
  with: certificate.renew_at = WallTimeOf(status["notAfter"]);
- name: kubelet-asks-again-for-denied-certificates
  breaks: a certificate that was denied is asked for again and again
  by: [pods/certificates/can-be-denied]
  in: reference/kubelet/runner/pod_certificates.cc
  replace: if (type != "Denied" && type != "Failed") continue;
  with: if (type != "Failed") continue;
- name: kubelet-names-no-claims-in-statistics
  breaks: nobody knows which claim the statistics of a volume are about
  by: [storage/statistics/tell-the-room-in-volumes]
  in: reference/kubelet/volumes/volume_meter.cc
  replace: if (volume.claim.empty()) return stats;
  with: return stats;
- name: kubelet-asks-no-driver-for-statistics
  breaks: there are no statistics of volumes that a driver has mounted
  by: [storage/statistics/come-from-the-driver]
  in: reference/kubelet/csi/csi_use.cc
  replace: 'driver == nullptr ||'
  with: 'true ||'
- name: slices-outlive-their-driver
  breaks: the ResourceSlices of a driver that has left stay
  by: [pods/devices/go-with-their-driver]
  in: reference/kubelet/devices/slice_wiper.cc
  function: SliceWiper::OnGone
  insert: return;

- name: kubelet-misnames-the-plugin-registry
  breaks: the kubelet does not create the directory in which drivers register
  by: [storage/driver/volume-comes-and-goes-with-its-claim, pods/devices/go-with-their-driver]
  in: reference/kubelet/plugins/plugin_registry.cc
  replace: 'MakeDirectories(root_ + name)'
  with: 'MakeDirectories(root_ + name + "s")'
