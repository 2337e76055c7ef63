- id: documented/claim-requests/devices-of-one-request
  then: A container that names a request of a claim gets only the device of that request. One that names just the claim gets all its devices.
  since: "1.34"
  needs: [nodes, real-containers, disruption]  # it creates the node's directory for CDI files if that is missing
  leaveAlone: [security]
  bundled: keeps the directories of its kubelets elsewhere
  steps:
    - let: {driver: "${own}.example.com"}
    - note: each device sets a variable in its containers; the second container removes that description when it ends
      let:
        description: >-
          {"cdiVersion": "0.5.0", "kind": "${driver}/device", "devices": [{"name": "one", "containerEdits": {"env": ["DEVICE_ONE=given"]}},
          {"name": "two", "containerEdits": {"env": ["DEVICE_TWO=given"]}}]}
      create: Pod/plugin
      with:
        spec.terminationGracePeriodSeconds: 30
        spec.securityContext.runAsUser: 0
        spec.volumes:
          - {name: kubelet, hostPath: {path: /var/lib/kubelet, type: Directory}}
          - {name: cdi, hostPath: {path: /var/run/cdi, type: DirectoryOrCreate}}
        spec.containers.c.securityContext.privileged: true
        spec.containers.c.volumeMounts: [{name: kubelet, mountPath: /var/lib/kubelet, mountPropagation: HostToContainer}]
        spec.containers.1: {name: d, image: test, args: [hold, "/cdi/${own}.json", "${description}"], volumeMounts: [{name: cdi, mountPath: /cdi}]}
    - {get: Pod/plugin, wait: 90s, has: {status.conditions.Ready.status: "True"}, save: host,
       otherwise: "a pod that mounts /var/lib/kubelet and /var/run/cdi does not start, as with another --root-dir of the kubelet",
       setting: root-dir}
    - exec: Pod/plugin
      otherwise: the CDI file or the pod's directory in /var/lib/kubelet is missing, as with another --root-dir of the kubelet
      setting: root-dir
      has: {exitCode: 0}
      steps: [{run: [files, "/var/lib/kubelet/pods/${host.metadata.uid}"]}, {container: d, run: [cat, "/cdi/${own}.json"], wait: true}]
    - let:
        devices: "${['one', 'two'].map(d, {'request_names': [d], 'pool_name': 'p', 'device_name': d, 'cdi_device_ids': [driver + '/device=' + d]})}"
    - plugin: calls
      options: {pod: plugin, socket: "/var/lib/kubelet/plugins_registry/${own}"}
      answer:
        GetInfo: {type: DRAPlugin, name: "${driver}", supported_versions: [v1.DRAPlugin]}
        NodePrepareResources: "{'claims': request.claims.transformMapEntry(i, c, {c.uid: {'devices': devices}})}"
        NodeUnprepareResources: "{'claims': request.claims.transformMapEntry(i, c, {c.uid: {}})}"
    - {expect: "calls.NotifyRegistrationStatus.exists(s, s.?plugin_registered.orValue(false))", wait: 60s}
    - {create: "DeviceClass/${own}", from: {spec: {selectors: [{cel: {expression: "device.driver == '${driver}'"}}]}}}
    - create: ResourceSlice/${own}
      from:
        spec:
          driver: ${driver}
          nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: ["${host.spec.nodeName}"]}]}]}
          pool: {name: p, resourceSliceCount: 1}
          devices: [{name: one}, {name: two}]
    - create: ResourceClaim/a
      from: {spec: {devices: {requests: "${['one', 'two'].map(r, {'name': r, 'exactly': {'deviceClassName': own}})}"}}}
    - create: Pod/a
      with:
        spec.resourceClaims: [{name: x, resourceClaimName: a}]
        spec.containers:
          - {name: all, image: test, resources: {claims: [{name: x}]}}
          - {name: one, image: test, resources: {claims: [{name: x, request: one}]}}
          - {name: two, image: test, resources: {claims: [{name: x, request: two}]}}
    - {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"},
       otherwise: "the pod with a device does not start, as with a runtime that does not read CDI files in /var/run/cdi",
       setting: container-runtime/cdi}
    - let: {seen: []}
    - each: [all, one, two]
      steps:
        - {exec: Pod/a, container: "${item}", run: [env]}
        - let: {seen: "${seen + [self.output.findAll('DEVICE_(ONE|TWO)').sort()]}"}
    - {expect: "seen != [[], [], []]",
       otherwise: "the container lacks its devices, as with a runtime that ignores CDI", setting: container-runtime/cdi}
    - {expect: "seen == [['DEVICE_ONE', 'DEVICE_TWO'], ['DEVICE_ONE'], ['DEVICE_TWO']]", cites: "f3adb7d4f0 24a0cca29a"}
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404}
