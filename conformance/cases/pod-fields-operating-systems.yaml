- id: documented/pod-fields-operating-systems/linux-only-fields
  then: A Windows pod is rejected with any of the fields that only Linux has, and a Linux pod is not.
  leaveAlone: [security, resources]
  steps:
    - create: PodTemplate/a
      dry: true
      with: {template.spec.os.name: windows}
      steps:
        - {status: 200}
        - let: {at: template.spec.securityContext}
          steps:
            - each: [&apparmor {appArmorProfile: {type: RuntimeDefault}}]
              cites: "51c0cbe98c 0ebaea2dd0"
              steps: &linux
                - {with: {"${at}": "${item}"}, invalid: template.spec}
                - {with: {"${at}": "${item}", template.spec.os.name: linux}, status: 200}
            - {each: [&selinux {seLinuxOptions: {level: s0}}], steps: *linux, cites: "b338668341 0ebaea2dd0"}
            - {each: [&seccomp {seccompProfile: {type: RuntimeDefault}}], steps: *linux, cites: "7bb05446d7 0ebaea2dd0"}
            - {each: [{fsGroup: 1}, {runAsUser: 1}], steps: *linux, cites: "0ebaea2dd0"}
            - {each: [{fsGroupChangePolicy: Always}], steps: *linux, cites: "96a612fa02 0ebaea2dd0"}
            - {each: [{sysctls: [{name: kernel.shm_rmid_forced, value: "1"}]}], steps: *linux, cites: "82607d5987 0ebaea2dd0"}
            - {each: [{runAsGroup: 1}], steps: *linux, cites: "c112b87fb6 0ebaea2dd0"}
            - {each: [{supplementalGroups: [1]}], steps: *linux, cites: "d2b20a097c 0ebaea2dd0"}
            - {if: release >= 33, each: [{supplementalGroupsPolicy: Merge}], steps: *linux, cites: "8ab82d7614 0ebaea2dd0"}
            - {if: release >= 33, each: [{seLinuxChangePolicy: Recursive}], steps: *linux, cites: "bc66a45675"}
        - let: {at: template.spec.containers.c.securityContext}
          steps:
            - {each: [*apparmor], steps: *linux, cites: "055bf0eb56 0ebaea2dd0"}
            - {each: [*selinux], steps: *linux, cites: "0935db9016 0ebaea2dd0"}
            - {each: [*seccomp], steps: *linux, cites: "0bf3d29ec3 0ebaea2dd0"}
            - {each: [{capabilities: {drop: [ALL]}}, {allowPrivilegeEscalation: false}], steps: *linux, cites: "0ebaea2dd0"}
            - {each: [{readOnlyRootFilesystem: true}], steps: *linux, cites: "9f7938f7ee 0ebaea2dd0"}
            - {each: [{privileged: false}], steps: *linux, cites: "d6481c1cc2 0ebaea2dd0"}
            - {each: [{procMount: Default}], steps: *linux, cites: "361f3349dd 0ebaea2dd0"}
            - {each: [{runAsUser: 1}], steps: *linux, cites: "028ed2d17f 0ebaea2dd0"}
            - {each: [{runAsGroup: 1}], steps: *linux, cites: "2fb846ba0c 0ebaea2dd0"}
        - let: {at: template.spec}
          cites: "0ebaea2dd0"
          steps:
            - {each: [{hostPID: true}, {hostIPC: true}, {shareProcessNamespace: true}], steps: *linux}
            - {if: release >= 33, each: [{hostUsers: true}], steps: *linux}
            - {if: release >= 34, each: [{resources: {limits: {cpu: "1"}}}], steps: *linux}

- id: documented/pod-fields-operating-systems/windows-options
  then: A Linux pod has no Windows options. Host processes need the host's network, and cannot share a pod with other containers.
  leaveAlone: [security]
  steps:
    - create: PodTemplate/a
      dry: true
      with: {template.spec.containers.c.securityContext.windowsOptions.runAsUserName: a}
      steps:
        - {with: {template.spec.os.name: windows}}
        - {with: {template.spec.os.name: linux}, invalid: template.spec.containers, cites: "0b3febb018"}
    - create: PodTemplate/a
      dry: true
      with: {template.spec.hostNetwork: true, template.spec.containers.c.securityContext: &host {windowsOptions: {hostProcess: true}}}
      steps:
        - {with: {template.spec.containers.1: {name: d, image: test, securityContext: *host}}}
        - {with: {template.spec.containers.1: {name: d, image: test}, template.spec.securityContext: *host}}
        - {with: {template.spec.containers.1: {name: d, image: test}}, invalid: template.spec, cites: "c5acc31026"}
        - {with: {template.spec.hostNetwork: false}, invalid: template.spec.hostNetwork, cites: "c0da3b1c41"}
