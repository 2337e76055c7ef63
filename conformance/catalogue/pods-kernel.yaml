# Kernel settings of pods: sysctls, the hostname and the OOM score.

- id: pods/kernel/settings-are-the-pods-own
  level: must
  source: [UP:SYSCTLS, UP:KUBELET-LINUX-SANDBOX]
  maps_to:
    - "[sig-node] Sysctls [LinuxOnly] should support sysctls [Environment:NotInUserNS] [NodeConformance]"
  given: a pod that sets a network sysctl
  when: this pod and a pod without the sysctl read the value from /proc/sys
  then: only the pod that sets the sysctl sees the new value
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/kernel/settings-that-reach-others-are-refused
  level: must
  source: [UP:SYSCTLS, UP:KUBELET-SYSCTLS]
  basis: implementation
  given: a node that allows no unsafe sysctls
  when: a pod that sets an unsafe sysctl is created
  then: the pod's phase becomes Failed with the reason SysctlForbidden
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/kernel/host-name-can-be-the-full-one
  level: must
  source: [UP:POD-FQDN, UP:KUBELET-SANDBOX]
  given: a pod with spec.subdomain
  when: its container reads the hostname, with and without setHostnameAsFQDN
  then: the hostname is the pod's FQDN with setHostnameAsFQDN, and the pod's name without it
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/kernel/sure-pods-go-last-when-memory-runs-out
  level: must
  source: [UP:NODE-OOM, UP:KUBELET-OOM]
  given: a Guaranteed pod, a Burstable pod and a BestEffort pod
  when: their containers read /proc/self/oom_score_adj
  then: the value is lowest for the Guaranteed pod and highest for the BestEffort pod, which the OOM killer would kill first
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
