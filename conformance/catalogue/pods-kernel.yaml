# What the kernel tells the programs of a pod.

- id: pods/kernel/settings-are-the-pods-own
  level: must
  source: [UP:SYSCTLS, UP:KUBELET-LINUX-SANDBOX]
  maps_to:
    - "[sig-node] Sysctls [LinuxOnly] should support sysctls [Environment:NotInUserNS] [NodeConformance]"
  given: a pod that sets a network sysctl
  when: programs in this pod and in one without the setting read it
  then: only the first pod has the new value
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/kernel/settings-that-reach-others-are-refused
  level: must
  source: [UP:SYSCTLS, UP:KUBELET-SYSCTLS]
  given: a node that allows no unsafe sysctls
  when: a pod with one is created
  then: it fails with the reason SysctlForbidden
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/kernel/host-name-can-be-the-full-one
  level: must
  source: [UP:POD-FQDN, UP:KUBELET-SANDBOX]
  given: a pod with a subdomain
  when: a program in it reads the host name, without and with setHostnameAsFQDN
  then: it is the pod's name, and the fully qualified name
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/kernel/sure-pods-go-last-when-memory-runs-out
  level: must
  source: [UP:NODE-OOM, UP:KUBELET-OOM]
  given: one pod with a memory request equal to its limit, one with a lower request and one without
  when: programs in them read their OOM score adjustment
  then: the kernel would kill the first pod last and the third pod first
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
