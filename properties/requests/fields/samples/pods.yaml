# Pods for `kubeproof conform compare --fields`. No scheduler serves them, so they never run.
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}, annotations: {example.test/note: text}}
spec:
  schedulerName: nobody
  initContainers:
  - {name: sidecar, image: "example.test/proxy:1", restartPolicy: Always}
  containers:
  - name: web
    image: "example.test/web:1"
    command: [serve]
    ports: [{name: http, containerPort: 8080, protocol: TCP}]
    env:
    - {name: PLAIN, value: text}
    - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: LIMIT, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
    - {name: MODE, valueFrom: {configMapKeyRef: {name: settings, key: mode}}}
    - {name: TOKEN, valueFrom: {secretKeyRef: {name: token, key: token}}}
    envFrom: [{prefix: APP_, configMapRef: {name: settings}}, {secretRef: {name: token}}]
    resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 200m, memory: 64Mi}}
    resizePolicy: [{resourceName: cpu, restartPolicy: NotRequired}]
    livenessProbe: {httpGet: {path: /healthz, port: http, httpHeaders: [{name: Accept, value: text/plain}]}}
    readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 5}
    startupProbe: {grpc: {port: 9090}}
    lifecycle: {postStart: {exec: {command: [warm]}}, preStop: {sleep: {seconds: 5}}}
status:
  phase: Running
  qosClass: Burstable
  hostIP: 192.0.2.10
  hostIPs: [{ip: 192.0.2.10}]
  podIP: 198.51.100.7
  podIPs: [{ip: 198.51.100.7}]
  conditions: [{type: Ready, status: "True"}]
  containerStatuses:
  - {name: web, ready: true, restartCount: 0, image: "example.test/web:1", imageID: id, state: {running: {}}}
---
apiVersion: v1
kind: Pod
metadata: {name: volumes}
spec:
  schedulerName: nobody
  automountServiceAccountToken: false
  containers:
  - name: reader
    image: example.test/reader
    volumeMounts: [{name: scratch, mountPath: /scratch, subPath: part}, {name: config, mountPath: /config, readOnly: true}]
    volumeDevices: [{name: claim, devicePath: /dev/data}]
  volumes:
  - {name: scratch, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
  - {name: config, configMap: {name: settings, items: [{key: mode, path: mode, mode: 256}]}}
  - {name: secret, secret: {secretName: token}}
  - {name: claim, persistentVolumeClaim: {claimName: missing}}
  - name: projected
    projected:
      sources:
      - serviceAccountToken: {path: token, audience: api}
      - configMap: {name: settings}
      - downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}
---
apiVersion: v1
kind: Pod
metadata: {name: placed, labels: {app: placed}}
spec:
  schedulerName: nobody
  automountServiceAccountToken: false
  containers: [{name: worker, image: "example.test/worker:1"}]
  nodeSelector: {example.test/pool: none}
  schedulingGates: [{name: example.test/gate}]
  readinessGates: [{conditionType: example.test/ready}]
  tolerations: [{key: example.test/busy, operator: Equal, value: "yes", effect: NoExecute, tolerationSeconds: 60}]
  topologySpreadConstraints:
  - {maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: placed}}}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{matchExpressions: [{key: example.test/disk, operator: In, values: [fast]}]}]
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 10, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: placed}}}}
---
apiVersion: v1
kind: Pod
metadata: {name: confined}
spec:
  schedulerName: nobody
  automountServiceAccountToken: false
  restartPolicy: Never
  activeDeadlineSeconds: 3600
  hostname: confined
  dnsPolicy: None
  dnsConfig: {nameservers: [192.0.2.53], searches: [example.test], options: [{name: ndots, value: "2"}]}
  hostAliases: [{ip: 192.0.2.1, hostnames: [peer.example.test]}]
  os: {name: linux}
  securityContext:
    runAsUser: 1000
    runAsNonRoot: true
    fsGroup: 2000
    supplementalGroups: [3000]
    seccompProfile: {type: RuntimeDefault}
    sysctls: [{name: net.ipv4.ip_local_port_range, value: 1024 65535}]
  containers:
  - name: worker
    image: "example.test/worker:1"
    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
