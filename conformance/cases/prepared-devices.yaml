# Devices as containers see them. The cases play a DRA driver whose CDI devices each set one environment variable.
- id: documented/prepared-devices/request-names
  then: A container that names one request of a claim gets only the device of that request, and a constraint binds only the requests it names.
  since: "1.34"
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: &elsewhere keeps the directories of its kubelets elsewhere
  steps:
    - &host
      note: a pod with the directory of its kubelet
      steps:
        - create: Pod/plugin
          with:
            spec.volumes: [{name: kubelet, hostPath: {path: /var/lib/kubelet, type: Directory}}]
            spec.containers.c.securityContext: {privileged: true, runAsUser: 0}
            spec.containers.c.volumeMounts: [{name: kubelet, mountPath: /var/lib/kubelet, mountPropagation: HostToContainer}]
        - {get: Pod/plugin, wait: 90s, has: {status.phase: Running}, save: host,
           otherwise: "a pod that mounts /var/lib/kubelet does not run, as with another --root-dir of the kubelet", setting: root-dir}
        - exec: Pod/plugin
          run: [files, "/var/lib/kubelet/pods/${host.metadata.uid}"]
          has: {exitCode: 0}
          otherwise: /var/lib/kubelet lacks the pod's directory, as with another --root-dir of the kubelet
          setting: root-dir
        - let:
            node: ${host.spec.nodeName}
            there: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: ["${host.spec.nodeName}"]}]}]}
    - &driver
      steps:
        - let: {driver: "${own}.example.com", cdi: {}}
          plugin: calls
          options: {pod: plugin, socket: "/var/lib/kubelet/plugins_registry/${own}", while: "true"}
          answer:
            GetInfo: {type: DRAPlugin, name: "${driver}", supported_versions: [v1.DRAPlugin]}
            NodePrepareResources: >-
              {'claims': request.claims.transformMapEntry(i, c, {c.uid: {'devices': cdi.map(r,
              {'request_names': [r], 'pool_name': 'p', 'device_name': cdi[r], 'cdi_device_ids': [driver + '/device=' + cdi[r]]})}})}
            NodeUnprepareResources: "{'claims': request.claims.transformMapEntry(i, c, {c.uid: {}})}"
        - {expect: "calls.NotifyRegistrationStatus.exists(s, s.?plugin_registered.orValue(false))", wait: 60s}
        - {create: "DeviceClass/${own}", from: {spec: {selectors: [{cel: {expression: "device.driver == '${driver}'"}}]}}}
        - create: ResourceSlice/${own}
          from:
            spec:
              driver: ${driver}
              nodeSelector: ${there}
              pool: {name: p, resourceSliceCount: 1}
              devices: "${[['a', 'x'], ['b', 'y'], ['c', 'x']].map(d, {'name': d[0], 'attributes': {'model': {'string': d[1]}}})}"
    - create: Pod/specs
      with:
        spec: {nodeName: "${node}", volumes: [{name: cdi, hostPath: {path: /var/run/cdi, type: DirectoryOrCreate}}]}
        spec.containers.c:
          securityContext: {privileged: true, runAsUser: 0}
          volumeMounts: [{name: cdi, mountPath: /cdi}]
          args:
            - hold
            - /cdi/${own}.json
            - >-
              {"cdiVersion": "0.5.0", "kind": "${driver}/device", "devices": [
              {"name": "a", "containerEdits": {"env": ["DEVICE_a=1"]}}, {"name": "b", "containerEdits": {"env": ["DEVICE_b=1"]}},
              {"name": "c", "containerEdits": {"env": ["DEVICE_c=1"]}}]}
    - {get: Pod/specs, wait: 90s, has: {status.phase: Running},
       otherwise: a pod that writes to /var/run/cdi does not run, setting: node/host-path-access}
    - create: ResourceClaim/a
      from:
        spec:
          devices:
            requests: "${['one', 'two', 'three'].map(r, {'name': r, 'exactly': {'deviceClassName': own}})}"
            constraints: [{requests: [one, two], matchAttribute: "${driver}/model"}]
    - note: the only allocation that is possible, but for the order of the first two
      let: {cdi: {one: a, two: c, three: b}}
      create: Pod/a
      with:
        spec.resourceClaims: [{name: x, resourceClaimName: a}]
        spec.containers:
          - {name: c, image: test, resources: {claims: [{name: x}]}}
          - {name: d, image: test, resources: {claims: [{name: x, request: three}]}}
    - {get: ResourceClaim/a, wait: 60s, expect: "self.status.allocation.devices.results.exists(r, r.request == 'three' && r.device == 'b')",
       cites: "de42625799"}
    - {get: Pod/a, wait: 90s, has: {status.phase: Running},
       otherwise: "the pod with a device does not start, as with a runtime that does not read CDI files in /var/run/cdi",
       setting: container-runtime/cdi}
    - {exec: Pod/a, run: [env], expect: "size(self.output.findAll('DEVICE_.=')) == 3",
       otherwise: "the container lacks its devices, as with a runtime that ignores CDI", setting: container-runtime/cdi}
    - {exec: Pod/a, container: d, run: [env], expect: "self.output.findAll('DEVICE_.=') == ['DEVICE_b=']", cites: "de42625799"}
    - each: [a]
      steps: &remove
        - {delete: "Pod/${item}"}
        - {get: "Pod/${item}", wait: 60s, status: 404}

- id: documented/prepared-devices/no-schedule-taint
  then: >-
    A NoSchedule taint keeps a device from new claims that do not tolerate it. The device's running pod stays, and a pod that names its
    node starts with it.
  since: "1.37"
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *driver
    - each: [[used, []], [plain, []], [tolerant, [{key: k, operator: Exists, effect: NoSchedule}]]]
      create: ResourceClaim/${item[0]}
      from: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: "${own}", tolerations: "${item[1]}"}}]}}}
    - &consumer
      each: [used]
      create: Pod/${item}
      with: {spec.resourceClaims: [{name: x, resourceClaimName: "${item}"}], spec.containers.c.resources.claims: [{name: x}]}
    - {get: Pod/used, wait: 90s, has: {status.phase: Running}}
    - {update: "ResourceSlice/${own}", each: [0, 1, 2], with: {"spec.devices.${item}.taints": [{key: k, effect: NoSchedule}]}}
    - {sleep: 3s, note: the scheduler learns of the taints}
    - {<<: *consumer, each: [plain, tolerant]}
    - {<<: *consumer, create: Pod/direct, with: {spec.nodeName: "${node}", spec.resourceClaims: [{name: x, resourceClaimName: used}],
       spec.containers.c.resources.claims: [{name: x}]}}
    - cites: "198867d4fb"
      steps:
        - {each: [tolerant, direct], get: "Pod/${item}", wait: 120s, has: {status.phase: Running}}
        - {get: Pod/plain, wait: true, stays: 2s, has: {status.conditions.PodScheduled.reason: Unschedulable}}
        - {get: Pod/used, stays: 3s, has: {status.phase: Running, metadata.deletionTimestamp: null}}
    - {each: [plain, used, tolerant, direct], steps: *remove}

- id: documented/prepared-devices/preview-of-a-rule
  then: A rule with the effect None describes the pods that it would evict once for each change of its spec, and not when those pods change.
  since: "1.37"
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *driver
    - {create: ResourceClaim/used, from: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: "${own}"}}]}}}}
    - *consumer
    - {get: Pod/used, wait: 90s, has: {status.phase: Running}}
    - {get: ResourceClaim/used, has: {status.reservedFor: [{apiGroup: null, resource: pods, name: used}]}, cites: "a9c279daa7"}
    - {create: "DeviceTaintRule/${own}", from: {spec: {deviceSelector: {driver: "${driver}"}, taint: {key: k, effect: None}}}}
    - {get: "DeviceTaintRule/${own}", wait: true, has: {status.conditions.EvictionInProgress.observedGeneration: 1}, cites: "dcf15c54cd"}
    - let: {message: "${self.status.conditions.filter(c, c.type == 'EvictionInProgress')[0].message}"}
    - {get: Pod/used, has: {metadata.deletionTimestamp: null}}
    - {each: [used], steps: *remove}
    - {get: "DeviceTaintRule/${own}", stays: 12s, has: {status.conditions.EvictionInProgress.message: "${message}"}, cites: "dcf15c54cd"}
    - {update: "DeviceTaintRule/${own}", with: {spec.taint.key: l}}
    - get: DeviceTaintRule/${own}
      wait: true
      expect: self.status.conditions.exists(c, c.type == 'EvictionInProgress' && c.observedGeneration == 2 && c.message != message)
      cites: "dcf15c54cd"
