# The official tests outside the conformance suite that are not run, or do not pass. Each item of `tests` is a regular
# expression that is searched in a test's name. The first rule that matches gives the reason.

# `reason` continues "tests that".
left-out:
  - reason: need a cloud
    tests: ['\[Provider:', '\[Driver: (azure|cinder|vsphere|pd\.csi)', gce-localssd, Multi-AZ,
            '\[Feature:(LoadBalancer|StorageProvider|KubeDNSAutoscaler)\]']
  - reason: need Windows or a GPU
    tests: ['\[sig-windows\]', '\[Feature:(Windows|GPUDevicePlugin)']
  - reason: need an alpha feature, or one that is off by default
    tests: ['\[Alpha\]', '\[Feature:OffByDefault\]']
  - reason: restart or reconfigure the components of a node or of the cluster
    tests: ['\[Disruptive\]', DNS configMap nameserver]
  - reason: Kubernetes marks as flaky
    tests: ['\[Flaky\]']
  - reason: need the images of a CSI driver and its sidecars, or of an NFS or iSCSI server
    tests: [CSI Mock, '\[Driver: (csi-hostpath|nfs|nfs3|iscsi)\]', MutableCSINodeAllocatableCount, PersistentVolumes NFS,
            '\[Feature:(Volumes|VolumeSnapshotDataSource|VolumeAttributesClass|StorageCapacityScoring|Flexvolumes)\]',
            '\[Feature:DynamicResourceAllocation\]', Dynamic Provisioning, Volume metrics]
  - reason: need the image of a database
    tests: [StatefulSet Deploy clustered applications]
  - reason: need an add-on that kubeadm lacks, or the internet
    tests: ['\[Feature:(HPA|NetworkPolicy|NodeProblemDetector|Networking-DNS|Networking-IPv4|Networking-IPv6)\]']
  - reason: need block devices or a security module of the machine
    tests: ['\[(LocalVolumeType|Volume type): block', loopback local block volume, VolumeSourceXFS,
            '\[Feature:SELinux', AppArmor]
  - reason: need a cluster that is set up for them
    tests: ['\[Feature:(IPv6DualStack|SCTPConnectivity|NodeLogQuery|DownwardAPIHugePages|RuntimeHandler|Kind)\]',
            '\[Feature:(KubeletCredentialProviders|KubeletInUserNamespace|KubeProxyNFAcct|LocalhostNodePorts)\]',
            '\[Feature:(CBOR|StorageVersionAPI|CoordinatedLeaderElection|HostAccess)\]']
  - reason: measure performance
    tests: ['\[Feature:(\w+ResourceUsageTracking|Networking-Performance|PerformanceDNS)\]',
            '\[Feature:(ComprehensiveNamespaceDraining|PodGarbageCollector)\]']

# These expressions are searched in the message with which a test skips itself. Any other skip is a failure.
skip-on-kubeadm:
  - reason: do not apply to their volume driver
    tests: ["^Driver .* doesn't support", should be covered by block volume case, work with pre-provisioned volume]
  - reason: need zones
    tests: ['^Requires (>= 3 zones|more than one zone)']
  - reason: Kubernetes has disabled
    tests: [until flakiness is resolved]
  - reason: need an API version that is not served by default
    tests: [^expected SelfSubjectReview API group/version]
  - reason: need a node that is set up for them
    tests: [runtime class handler preconfigured, not setup for userns]
  - reason: need cgroup v2
    tests: [not supported on cgroupv1]
  - reason: need three workers, which only the bundled cluster has
    tests: [Need at least 3 schedulable nodes, number of nodes >= 3]

# These fail on kubeadm on the machine of the measurements, so they are no target and run only with --cluster kubeadm.
fail-on-kubeadm:
  - reason: expect a negative oom_score_adj, which needs CAP_SYS_RESOURCE
    tests: ['guaranteed qos - 1 container .*\] cpu & mem restart .*resizing (only pod-level )?(cpu|mem)',
            'guaranteed qos - 1 container .*\] (cpu|mem) restart resizing ((only pod-level )?\1|cpu & mem)']
  - reason: need dummy network devices in the kernel
    tests: [PrivilegedPod should enable privileged commands]
  - reason: need a container runtime with user namespaces
    tests: ['HostUsers (metrics should report|must create the user namespace if set to false|should mount all volumes)']
  - reason: need a second handler of the container runtime
    tests: [RuntimeClass with scheduling with taints]
  - reason: need the registry content that the substitute of agnhost lacks
    tests: [should be able to pull from private registry with secret]

# These pass on kubeadm, but fail or skip themselves on the bundled cluster.
fail-on-bundled:
  - reason: expect the names of kube-apiserver's internal startup hooks
    tests: [health handlers should contain necessary checks]
  - reason: read metrics in the Protobuf format
    tests: [NativeHistograms]
  - reason: expect each node to have its own /var/lib/kubelet
    tests: [Mount propagation should propagate mounts]
  - reason: need the control plane to run in pods
    tests: ['MetricsGrabber should grab all metrics from a (ControllerManager|Scheduler)']
  - reason: need an API server that is not on the loopback address
    tests: [should support exec through an HTTP proxy]
