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
    tests: ["^Driver \\S+ (doesn't|does not) support"]

fail-on-kubeadm: []

fail-on-bundled: []
