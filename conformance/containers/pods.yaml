# Pods whose programs look around (`testpod inside`), each on both runtimes. Every container is given the image and the
# command that it lacks.
plain:
  containers: [{name: c}]

user:
  securityContext: {runAsUser: 1000, runAsGroup: 7, supplementalGroups: [9, 8], fsGroup: 2000}
  containers: [{name: c, workingDir: /deep/folder}]

# Its image says what user it has, in which groups, folder and environment, and which folders can be written.
image:
  containers: [{name: c, image: looker}]

groups:
  securityContext: {runAsUser: 33, supplementalGroups: [9]}
  containers: [{name: c, image: looker, env: [{name: HOME, value: /mine}, {name: FROM, value: the pod}]}]

confined:
  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: c
      image: looker
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [all], add: [net_bind_service]}

capable:
  containers:
    - name: c
      securityContext:
        seccompProfile: {type: RuntimeDefault}
        capabilities: {add: [SYS_ADMIN, NET_ADMIN], drop: [CHOWN]}

privileged:
  containers: [{name: c, securityContext: {privileged: true}}]

guaranteed:
  containers: [{name: c, resources: {limits: {cpu: 500m, memory: 64Mi}}}]

burstable:
  containers: [{name: c, resources: {requests: {cpu: 100m, memory: 1Gi}, limits: {memory: 2Gi}}}]

volumes:
  securityContext: {runAsUser: 1000, fsGroup: 2000}
  volumes:
    - {name: disk, emptyDir: {}}
    - {name: memory, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
    - {name: fields, downwardAPI: {items: [{path: name, fieldRef: {fieldPath: metadata.name}}]}}
    - {name: host, hostPath: {path: /srv}}
  containers:
    - name: c
      volumeMounts:
        - {name: disk, mountPath: /volumes/outer/inner, subPath: a/b}
        - {name: disk, mountPath: /volumes/outer}
        - {name: memory, mountPath: /volumes/memory}
        - {name: fields, mountPath: /volumes/fields}
        - {name: host, mountPath: /volumes/host, readOnly: true}
      args: [inside, /volumes]

node:
  hostNetwork: true
  hostPID: true
  hostIPC: true
  containers: [{name: c}]

together:
  shareProcessNamespace: true
  containers: [{name: c}]

named:
  hostname: robin
  subdomain: nest
  setHostnameAsFQDN: true
  securityContext:
    sysctls: [{name: net.ipv4.ip_local_port_range, value: 2000 3000}, {name: kernel.shm_rmid_forced, value: "1"}]
  containers: [{name: c}]

terminal:
  containers: [{name: c, tty: true, stdin: true}]

# It is stopped by its liveness probe, and tells the signals of its former run.
stopped:
  restartPolicy: Always
  containers:
    - name: c
      image: looker
      securityContext: {runAsUser: 0}
      args: [signals, /ready]
      # The first process of a container loses the signals that come before it listens for them.
      startupProbe: {exec: {command: [/testpod, cat, /ready]}, periodSeconds: 1, failureThreshold: 60}
      livenessProbe: {exec: {command: [/testpod, "false"]}, periodSeconds: 1, failureThreshold: 1,
                      terminationGracePeriodSeconds: 5}
