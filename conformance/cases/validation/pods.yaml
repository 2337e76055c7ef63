# Validation of the names, the security settings and the subresources of a pod, and of pod templates.

- id: validation/pods/names
  level: must
  source: [UP:POD-RULE-28]
  given: pods with valid and invalid hostname, subdomain and hostAliases
  when: they are created with dryRun
  then: these fields must have the required format; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: spec
      accepts:
        - with: {hostname: a, subdomain: b}
        - with: {hostAliases: [{ip: 10.0.0.1, hostnames: [a.b, c]}, {ip: "::1"}]}
      rejects:
        - {with: {hostname: a.b}, invalid: hostname}
        - {with: {subdomain: A}, invalid: subdomain}
        - {with: {hostAliases: [{hostnames: [a]}]}, invalid: "hostAliases[0].ip|hostAliases.ip"}
        - {with: {hostAliases: [{ip: 10.0.0.1, hostnames: [a b]}]}, invalid: "hostAliases[0].hostnames[0]|hostAliases.hostnames"}

- id: validation/pods/name-servers
  level: must
  source: [UP:POD-RULE-29]
  given: pods with valid and invalid dnsPolicy and dnsConfig
  when: they are created with dryRun
  then: nameservers must be IP addresses, searches must be DNS names, and neither list can exceed its maximum length; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: spec
      steps:
        - cites: "0c6d3b9b22 1a0799b266"
          accepts:
            - with: {dnsPolicy: None, dnsConfig: {nameservers: [10.0.0.1, "::1"]}}
            - with: {dnsConfig: {searches: [a.b, c.], options: [{name: ndots, value: "2"}]}}
            - {if: release >= 33, with: {dnsConfig: {searches: [".", a_b.c.]}}}
        - cites: "1a0799b266 1d305b81f7 948db44d6f 9a9cbbd0be"
          rejects:
            - {with: {dnsPolicy: Some}, invalid: dnsPolicy, cause: NotSupported}
            - {with: {dnsPolicy: None}, invalid: dnsConfig, cause: Required}
            - {with: {dnsPolicy: None, dnsConfig: {searches: [a]}}, invalid: dnsConfig.nameservers, cause: Required}
            - {with: {dnsConfig: {nameservers: [a]}}, invalid: "dnsConfig.nameservers[0]"}
            - {with: {dnsConfig: {nameservers: [1.1.1.1, 1.1.1.2, 1.1.1.3, 1.1.1.4]}}, invalid: dnsConfig.nameservers}
            - {with: {dnsConfig: {searches: "${lists.range(33).map(i, 'a')}"}}, invalid: dnsConfig.searches, note: 33 domains}
            - {with: {dnsConfig: {searches: [a, b c]}}, invalid: "dnsConfig.searches[1]"}
            - {with: {dnsConfig: {options: [{value: "1"}]}}, invalid: "dnsConfig.options[0]", cause: Required}

- id: validation/pods/user-namespaces
  level: must
  source: [UP:POD-RULE-30]
  given: pods with valid and invalid combinations of hostUsers and other settings
  when: they are created with dryRun
  then: a pod with hostUsers false cannot use hostNetwork, hostPID or hostIPC; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.33"
  steps:
    - create: Pod/a
      at: spec
      steps:
        - accepts:
            - with: {hostUsers: false}
            - with: {hostUsers: true, hostNetwork: true, hostPID: true}
        - cites: "46d75ff0c5 85511be788 889598bb5a 9f23852477 c57999992d"
          rejects:
            - {with: {hostUsers: false, hostNetwork: true}, invalid: hostNetwork, cause: Forbidden}
            - {with: {hostUsers: false, hostPID: true}, invalid: HostPID, cause: Forbidden}
            - {with: {hostUsers: false, hostIPC: true}, invalid: HostIPC, cause: Forbidden}
            - {at: "spec.containers[0].securityContext", with: {procMount: Unmasked}, invalid: procMount}

- id: validation/pods/host-names-that-hold
  level: must
  source: [UP:POD-RULE-31]
  given: pods with valid and invalid hostnameOverride
  when: they are created with dryRun
  then: hostnameOverride must be a valid DNS name, and cannot be combined with hostNetwork or setHostnameAsFQDN; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  since: "1.35"
  steps:
    - {create: Pod/a, with: {spec.hostnameOverride: a.example.com}, dry: true, valid: true}
    - create: Pod/a
      at: spec
      cites: "046c55a694 30afcea1e2"
      rejects:
        - {with: {hostnameOverride: a b}, invalid: hostnameOverride}
        - {with: {hostnameOverride: a, hostNetwork: true}, invalid: hostnameOverride, cause: Forbidden}
        - {with: {hostnameOverride: a, setHostnameAsFQDN: true}, invalid: hostnameOverride, cause: Forbidden}

- id: validation/pods/security
  level: must
  source: [UP:POD-RULE-25]
  given: pods with valid and invalid securityContext settings
  when: they are created with dryRun
  then: user and group IDs must be valid, security profiles must have their required fields, and privilege settings must not contradict each other; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  leaveAlone: [security]
  steps:
    - create: Pod/a
      at: spec.securityContext
      accepts:
        - with: {runAsUser: 0, fsGroup: 2147483647, supplementalGroups: [1]}
        - with: {seccompProfile: {type: RuntimeDefault}}
        - {at: &container "spec.containers[0].securityContext", with: {privileged: true, allowPrivilegeEscalation: true}}
        - {at: *container, with: {allowPrivilegeEscalation: false}}
        - {at: *container, with: {seccompProfile: {type: Localhost, localhostProfile: a/b}}}
    - create: Pod/a
      cites: "7d9363e075 b1b51b91f7 eb88237170"
      steps:
        - at: spec.securityContext
          rejects:
            - {with: {runAsUser: -1}, invalid: runAsUser}
            - {with: {runAsGroup: 2147483648}, invalid: runAsGroup}
            - {with: {fsGroup: -1}, invalid: fsGroup}
            - {with: {supplementalGroups: [1, -1]}, invalid: "supplementalGroups[1]"}
            - {with: {fsGroupChangePolicy: Some}, invalid: fsGroupChangePolicy, cause: NotSupported}
            - {with: {seccompProfile: {type: Some}}, invalid: seccompProfile.type, cause: NotSupported}
            - {with: {seccompProfile: {type: Localhost}}, invalid: seccompProfile.localhostProfile, cause: Required}
            - {with: {seccompProfile: {type: Localhost, localhostProfile: ../a}}, invalid: seccompProfile.localhostProfile}
            - {with: {seccompProfile: {type: Unconfined, localhostProfile: a}}, invalid: seccompProfile.localhostProfile}
        - at: *container
          rejects:
            - {with: {runAsUser: -1}, invalid: runAsUser}
            - {with: {privileged: true, allowPrivilegeEscalation: false}, invalid: .}
            - {with: {capabilities: {add: [CAP_SYS_ADMIN]}, allowPrivilegeEscalation: false}, invalid: .}
            - {if: release >= 30, with: {appArmorProfile: {type: Localhost}}, invalid: appArmorProfile.localhostProfile, cause: Required}

- id: validation/pods/runtime-classes
  level: must
  source: [UP:POD-RULE-35, UP:RTC-01]
  maps_to:
    - "[sig-node] RuntimeClass should reject a Pod requesting a non-existent RuntimeClass [NodeConformance]"
  given: a pod that refers to a nonexistent RuntimeClass, and a pod that sets overhead without a RuntimeClass
  when: they are created with dryRun
  then: both are rejected with 403
  steps:
    - {create: Pod/a, dry: true}
    - create: Pod/a
      dry: true
      status: 403
      has: {reason: Forbidden}
      steps:
        - {with: {spec.runtimeClassName: of-nobody}, says: {message: of-nobody}, cites: "6fe719f6ef"}
        - {with: {spec.overhead.cpu: 1m}, says: {message: Overhead}}

- id: validation/pods/kernel-settings
  level: must
  source: [UP:POD-RULE-26]
  maps_to:
    - "[sig-node] Sysctls [LinuxOnly] should reject invalid sysctls [NodeConformance]"
  given: pods with valid and invalid sysctls
  when: they are created with dryRun
  then: sysctls must have valid, unique names and must not apply to a namespace that the pod shares with the host; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  leaveAlone: [security]
  steps:
    - create: Pod/a
      at: spec.securityContext.sysctls
      steps:
        - accepts:
            - with: [{name: net.ipv4.ip_local_port_range, value: "1"}]
            - with: [{name: net/ipv4/ip_local_port_range, value: "1"}]
            - {at: spec, with: {hostNetwork: true, securityContext: &ipc {sysctls: [{name: kernel.shm_rmid_forced, value: "1"}]}}}
        - cites: "2c7825bcf0"
          rejects:
            - {with: [{name: "", value: "1"}], invalid: "[0].name", cause: Required}
            - {with: [{name: a b, value: "1"}], invalid: "[0].name"}
            - {with: [{name: Kernel.a, value: "1"}], invalid: "[0].name"}
            - {with: [{name: a, value: "1"}, {name: a, value: "2"}], invalid: "[1].name", cause: Duplicate}
            - at: spec
              with: {hostNetwork: true, securityContext: {sysctls: [{name: net.ipv4.tcp_syncookies, value: "1"}]}}
              invalid: securityContext.sysctls[0].name
            - {at: spec, with: {hostIPC: true, securityContext: *ipc}, invalid: "securityContext.sysctls[0].name"}

- id: validation/pods/operating-system
  level: must
  source: [UP:POD-RULE-27]
  given: pods that set spec.os, with valid and invalid OS-specific fields
  when: they are created with dryRun
  then: a pod can set only the fields that its operating system supports; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  leaveAlone: [security]
  steps:
    - create: Pod/a
      at: spec
      cites: "1bd06e5958 5c4c352c3b 9b08674e40 c9f996584a"
      accepts:
        - with: {os: {name: linux}, securityContext: {runAsUser: 1}}
        - with: {os: {name: windows}, securityContext: {windowsOptions: {runAsUserName: 'A\b'}}}
    - create: Pod/a
      at: spec
      cites: "092c4f203d 1bd06e5958 1fb639e6d6 4cd9683a7b 5c4c352c3b 9cb71e5f13 adc80de6d1 bb15f86589 c9f996584a cefc369320 ef7ba5c28a"
      rejects:
        - {with: {os: {}}, invalid: os.name, cause: Required}
        - {with: {os: {name: plan9}}, invalid: os, cause: NotSupported}
        - {with: {os: {name: windows}, securityContext: {runAsUser: 1}}, invalid: securityContext.runAsUser, cause: Forbidden}
        - {with: {os: {name: windows}, securityContext: {fsGroup: 1}}, invalid: securityContext.fsGroup, cause: Forbidden}
        - {with: {os: {name: windows}, hostPID: true}, invalid: hostPID, cause: Forbidden}
        - with: {os: {name: windows}, containers: [{name: c, image: test, securityContext: {capabilities: {add: [A]}}}]}
          invalid: containers[0].securityContext.capabilities
          cause: Forbidden
        - with: {os: {name: linux}, securityContext: {windowsOptions: {runAsUserName: a}}}
          invalid: securityContext.windowsOptions
          cause: Forbidden
        - {with: {securityContext: {windowsOptions: {runAsUserName: "a:b"}}}, invalid: securityContext.windowsOptions.runAsUserName}

- id: validation/pods/ephemeral-containers
  level: must
  source: [UP:POD-RULE-37]
  given: an unscheduled pod
  when: valid and invalid ephemeral containers are added to it with dryRun
  then: an ephemeral container must have a unique name and an image, and cannot have ports or probes; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: Pod/p, with: {spec.nodeSelector: {"no": node}, spec.volumes: [{name: v, emptyDir: {}}]}}
    - patch: Pod/p/ephemeralcontainers
      at: spec.ephemeralContainers[0]
      steps:
        - accepts:
            - with: {name: e, image: b, targetContainerName: c}
            - with: {name: e, image: b, volumeMounts: [{name: v, mountPath: /a}]}
        - cites: "03e6a86c2b 1e1b892c46 52117022b8 700e291ac1 da8fdabe44 e69f1af1cd f1b0979673"
          rejects:
            - {with: {image: b}, invalid: name, cause: Required}
            - {with: {name: e}, invalid: image, cause: Required}
            - {with: {name: c, image: b}, invalid: name, cause: Duplicate}
            - {with: {name: e, image: b, targetContainerName: x}, invalid: targetContainerName, cause: NotFound}
            - {with: {name: e, image: b, ports: [{containerPort: 1}]}, invalid: ports, cause: Forbidden}
            - {with: {name: e, image: b, livenessProbe: {exec: {command: [a]}}}, invalid: livenessProbe, cause: Forbidden}
            - {with: {name: e, image: b, lifecycle: {preStop: {exec: {command: [a]}}}}, invalid: lifecycle, cause: Forbidden}
            - {with: {name: e, image: b, resources: {limits: {cpu: "1"}}}, invalid: resources, cause: Forbidden}
            - with: {name: e, image: b, volumeMounts: [{name: v, mountPath: /a, subPath: b}]}
              invalid: volumeMounts[0].subPath
              cause: Forbidden

- id: validation/pods/status
  level: must
  source: [UP:POD-RULE-38]
  given: an unscheduled pod
  when: valid and invalid updates are sent to its status subresource
  then: names and IP addresses must be valid, qosClass is immutable, and a terminated container cannot become running again under restartPolicy Never; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - {create: Pod/p, with: {spec.nodeSelector: {"no": node}, spec.restartPolicy: Never}}
    - patch: Pod/p/status
      at: status
      cites: "424c4a7c49 f40c032c9d"
      accepts:
        - with: {conditions: [{type: a.b/c, status: "True"}]}
        - with: {podIP: 10.0.0.1, podIPs: [{ip: 10.0.0.1}, {ip: "fd00::1"}]}
      rejects:
        - at: ""
          with: {status.conditions: [{type: a b, status: "True"}]}
          invalid: status.conditions[0].Type|metadata.conditions[0].Type
        - {with: {nominatedNodeName: a b}, invalid: nominatedNodeName}
        - {if: release >= 33, with: {qosClass: Guaranteed}, invalid: qosClass}
        - {with: {podIP: a, podIPs: [{ip: a}]}, invalid: "podIPs[0]"}
        - {with: {podIP: 10.0.0.1, podIPs: [{ip: 10.0.0.1}, {ip: 10.0.0.2}]}, invalid: podIPs}
    - patch: Pod/p/status
      with: {status.containerStatuses: [{name: c, ready: false, restartCount: 0, image: b, imageID: ""}]}
      steps:
        - with: {status.containerStatuses.0.state.terminated.exitCode: 1}
        - at: status.containerStatuses[0].state
          rejects:
            - {with: {running: {}}, invalid: ., cause: Forbidden, note: a start after the container has ended}

- id: validation/pods/templates
  level: must
  source: [UP:POD-RULE-32]
  given: Deployments with valid and invalid pod templates
  when: they are created with dryRun
  then: a pod template must follow the validation rules for pods; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Deployment/d
      at: spec.template.spec
      steps:
        - accepts:
            - with: {containers: [{name: c, image: " b"}]}
            - with: {serviceAccountName: nobody}
            - with: {restartPolicy: Always}
        - cites: "f2164289a6"
          rejects:
            - {with: {restartPolicy: Never}, invalid: restartPolicy, cause: NotSupported}
            - {with: {activeDeadlineSeconds: 1}, invalid: activeDeadlineSeconds, cause: Forbidden}
            - {with: {ephemeralContainers: [{name: e, image: b}]}, invalid: ephemeralContainers, cause: Forbidden}
            - {with: {containers: []}, invalid: containers, cause: Required}
            - {with: {containers: [{name: c, image: ""}]}, invalid: "containers[0].image", cause: Required}
            - {at: "spec.template.spec.containers[0].volumeMounts[0]", with: {name: x, mountPath: /}, invalid: name, cause: NotFound}
            - {with: {tolerations: [{value: a}]}, invalid: "tolerations[0].operator"}
            - {with: {serviceAccountName: a b}, invalid: serviceAccountName}
            - {with: {priorityClassName: a b}, invalid: priorityClassName}
            - {at: spec.template, with: {metadata: {labels: {c: d e}}}, invalid: labels}

- id: validation/pods/annotations
  level: must
  source: [UP:POD-RULE-33, UP:RS-15]
  given: pods with valid and invalid values for well-known annotations such as pod-deletion-cost
  when: they are created with dryRun
  then: annotations that Kubernetes interprets must have valid values; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  steps:
    - create: Pod/a
      at: metadata.annotations
      cites: "cd562d4c32"
      accepts:
        - with: {controller.kubernetes.io/pod-deletion-cost: "-5"}
        - with: {a.b/c: d e}
      rejects:
        - each: [much, "+5", "2147483648"]
          with: {controller.kubernetes.io/pod-deletion-cost: "${item}"}
          invalid: "[controller.kubernetes.io/pod-deletion-cost]"
        - {with: {kubernetes.io/config.mirror: a}, invalid: "[kubernetes.io/config.mirror]", note: a mirror pod without a node}
