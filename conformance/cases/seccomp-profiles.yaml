# Profiles on the node. Most rules are about fchmod, which `write` calls with the mode that it is given.
- id: documented/seccomp-profiles/actions
  then: A container runs under the profile that it names, whose rules choose an action by the system call and its arguments.
  needs: [real-containers, disruption]  # it writes to the kubelet's directory for profiles, and creates that if it is missing
  bundled: &elsewhere keeps its profiles in the directory of each node
  leaveAlone: [security]
  steps:
    - let:
        profile: >-
          ${'{"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["unshare"], "action": "SCMP_ACT_ERRNO", "errnoRet": 71}, ' +
          [[385, 'ERRNO", "errnoRet": 71'], [386, 'ERRNO", "errnoRet": 42'], [387, 'KILL_PROCESS"'], [388, 'TRAP"']].map(rule,
          '{"names": ["fchmod"], "args": [{"index": 1, "op": "SCMP_CMP_EQ", "value": %d}], "action": "SCMP_ACT_%s}'.format(rule)
          ).join(', ') + ']}'}
      steps: &install
        - {create: Pod/guide}
        - {get: Pod/guide, wait: 60s, has: {status.phase: Running}, save: guide}
        - create: Pod/proof
          with:
            spec.nodeName: ${guide.spec.nodeName}
            spec.volumes: [{name: v, hostPath: {path: "/var/lib/kubelet/pods/${guide.metadata.uid}/containers", type: Directory}}]
            spec.containers.c.volumeMounts: [{name: v, mountPath: /v, readOnly: true}]
        - {get: Pod/proof, wait: 60s, has: {status.phase: Running},
           otherwise: "a pod that mounts /var/lib/kubelet does not run, as with another --root-dir of the kubelet", setting: root-dir}
        - create: Pod/holder
          with:
            spec.nodeName: ${guide.spec.nodeName}
            spec.terminationGracePeriodSeconds: 30
            spec.volumes: [{name: v, hostPath: {path: /var/lib/kubelet/seccomp, type: DirectoryOrCreate}}]
            spec.containers.c: {args: [hold, "/v/${own}.json", "${profile}"], volumeMounts: [{name: v, mountPath: /v}]}
        - {get: Pod/holder, wait: 60s, has: {status.phase: Running},
           otherwise: a pod that mounts the directory for profiles does not run, setting: node/host-path-access}
        - {exec: Pod/holder, run: [cat, "/v/${own}.json"], wait: true, has: {exitCode: 0},
           otherwise: a pod cannot write to the directory for profiles, setting: node/host-path-access}
    - create: Pod/a
      with:
        spec.nodeName: ${guide.spec.nodeName}
        spec.containers.c.securityContext.seccompProfile: &local {type: Localhost, localhostProfile: "${own}.json"}
        spec.containers.1: {name: free, image: test}
    - &ready {get: Pod/a, wait: 60s, has: {status.conditions.Ready.status: "True"}, cites: "624af69892"}
    - exec: Pod/a
      run: [write, /tmp/a, a, "${item}"]
      steps:
        - {each: ["601", "602", "603", "604"], container: free, has: {exitCode: 0}}
        - {each: ["600", "605"], has: {exitCode: 0}, cites: "34e266d4b3 a50c7de4b1 ada6ee5d4b"}
        - each: ["601"]
          expect: self.errors.contains('Protocol error')
          cites: >-
            624af69892 da5090ddf6 34e266d4b3 a50c7de4b1 b5e2ae9e94 d2b0e82e32 5b6fe565aa 1ec94cd47d 83235c44fa f3bb25cdde 551dc0ce19
            dabbe6c0df a0f16ea657
        - {each: ["602"], expect: "self.errors.contains('No message of desired type')", cites: "b5e2ae9e94 d2b0e82e32"}
        - note: a process that SIGSYS ends has the code 159, which some runtimes do not pass on
          expect: self.exitCode != 0 && self.exitCode != 1 && !self.errors.contains('/tmp/a')
          steps: [{each: ["603"], cites: "e6977ba9eb"}]
    - {exec: Pod/a, run: [inside], expect: "self.output.contains('a new user namespace: Protocol error')", cites: "1ec94cd47d"}
    - create: Pod/trapped
      with:
        spec: {nodeName: "${guide.spec.nodeName}", restartPolicy: Never, securityContext: {seccompProfile: *local}}
        spec.containers.c.args: [write, /tmp/a, a, "604"]
    - {get: Pod/trapped, wait: 60s, has: {status.containerStatuses.c.state.terminated.exitCode: 159}, cites: "750f6f5e69 1ec94cd47d"}
    - each: ["/var/lib/kubelet/seccomp/${own}.json", "../seccomp/${own}.json"]
      create: Pod/b
      dry: true
      with: {spec.securityContext.seccompProfile: {type: Localhost, localhostProfile: "${item}"}}
      invalid: spec.securityContext.seccompProfile
      cites: "dabbe6c0df"

- id: documented/seccomp-profiles/default-action
  then: A system call that no rule of the profile names gets its default action and error number.
  needs: [real-containers, disruption]  # as above
  bundled: *elsewhere
  leaveAlone: [security]
  steps:
    - let:
        calls: >-
          access arch_prctl brk capget capset chdir clock_gettime clone clone3 close close_range dup dup2 dup3 epoll_create1 epoll_ctl
          epoll_pwait epoll_wait eventfd2 execve execveat exit exit_group faccessat faccessat2 fchdir fchown fchownat fcntl fstat fstatfs
          futex getcwd getdents64 getegid geteuid getgid getgroups getpid getppid getrandom getresgid getresuid getrlimit gettid getuid
          ioctl keyctl lseek lstat madvise mmap mprotect munmap nanosleep newfstatat open openat openat2 pipe2 poll ppoll prctl pread64
          prlimit64 pselect6 read readlink readlinkat recvmsg restart_syscall rseq rt_sigaction rt_sigprocmask rt_sigreturn
          sched_getaffinity sched_yield select sendmsg set_robust_list set_tid_address setgid setgroups setresgid setresuid setrlimit
          setsid setuid sigaltstack signalfd4 stat statfs statx tgkill umask uname wait4 write writev
    - let:
        profile: >-
          ${'{"defaultAction": "SCMP_ACT_ERRNO", "defaultErrnoRet": 38, "syscalls": [{"action": "SCMP_ACT_ALLOW", "names": ["' +
          calls.replace(' ', '", "') + '"]}]}'}
      steps: *install
    - create: Pod/a
      with:
        spec: {nodeName: "${guide.spec.nodeName}", restartPolicy: Never}
        spec.containers:
          - {name: c, image: test, args: [write, /tmp/a, a], securityContext: {seccompProfile: *local}}
          - {name: denied, image: test, args: [write, /tmp/a, a, "600"], securityContext: {seccompProfile: *local}}
    - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.state.terminated.exitCode: 0}, cites: "ada6ee5d4b"}
    - {logs: Pod/a, container: denied, wait: true, has: {text: "/tmp/a: Function not implemented\n"}, cites: "0d2317b7a4 db6d50501c"}
