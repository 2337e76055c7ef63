# A kubelet and the plugins for its devices. The cases play the device plugin or the DRA driver, and a monitoring agent.
- id: documented/device-plugins/registration-to-failure
  then: >-
    A kubelet accepts a device plugin that serves its socket and has a valid version and resource name. It advertises the plugin's
    healthy devices, gives each to one container with the plugin's modifications, and reports them to monitoring agents.
  needs: [nodes, real-containers, disruption, fast-time]
  leaveAlone: [security]
  bundled: has no device plugins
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
    - &paths
      let:
        serves: true
        health: Healthy
        foo: ${own}.example.com/basic
        bar: ${own}.example.com/eager
        baz: ${own}.example.com/placed
        plugins: /var/lib/kubelet/device-plugins
        lister: /var/lib/kubelet/pod-resources/kubelet.sock
    - plugin: reply
      options:
        pod: plugin
        socket: ${plugins}/kubelet.sock
        call: Register
        request: {version: v1beta1, endpoint: "${own}-absent", resource_name: "${own}.example.com/absent"}
      expect: "!reply.ok"
      cites: "2437aa8765 e7aabd24f4"
    - &basic
      plugin: basic
      options: {pod: plugin, socket: "${plugins}/${own}-basic", while: serves}
      answer:
        ListAndWatch: "{'devices': [{'id': 'a', 'health': health}, {'id': 'b', 'health': 'Healthy'}]}"
        Allocate: >-
          {'container_responses': request.container_requests.map(r, {'envs': {'DEVICE': r.ids.join(',')},
          'mounts': [{'container_path': '/mounted', 'host_path': '/dev/null'}],
          'devices': [{'container_path': '/dev/foo', 'host_path': '/dev/null', 'permissions': 'rw'}]})}
    - plugin: eager
      options: {pod: plugin, socket: "${plugins}/${own}-eager", while: serves}
      answer:
        GetDevicePluginOptions: {pre_start_required: true, get_preferred_allocation_available: true}
        ListAndWatch: {devices: [{id: a, health: Healthy}, {id: b, health: Healthy}]}
        GetPreferredAllocation: {container_responses: [{ids: [b]}]}
        Allocate: {container_responses: [{}]}
    - note: no pod asks for these devices, because a policy of the topology manager could reject it
      plugin: placed
      options: {pod: plugin, socket: "${plugins}/${own}-placed", while: serves}
      answer:
        ListAndWatch:
          devices:
            - {id: one, health: Healthy, topology: {nodes: [{id: 5}]}}
            - {id: two, health: Healthy, topology: {nodes: [{id: 6}, {id: 7}]}}
            - {id: unset, health: Healthy}
    - plugin: reply
      options:
        pod: plugin
        socket: ${plugins}/kubelet.sock
        call: Register
        request: {version: "${item[0]}", endpoint: "${own}-${item[1]}", resource_name: "${item[2]}"}
      steps:
        - {each: [["", basic, "${foo}"], [v9, basic, "${foo}"]], expect: "!reply.ok", cites: "2adad24089"}
        - {each: [[v1beta1, basic, ""]], expect: "!reply.ok", cites: "dc366a798b"}
        - {each: [[v1beta1, basic, "${own}"], [v1beta1, basic, "kubernetes.io/${own}"]], expect: "!reply.ok", cites: "cab2625667"}
        - each: [[v1beta1, basic, "${foo}"], [v1beta1, eager, "${bar}"], [v1beta1, placed, "${baz}"]]
          expect: reply.ok
          cites: "c8c3425cd9 77b3167df5 cc0bf86e60 e7aabd24f4 2adad24089 dc366a798b cab2625667 2437aa8765"
    - get: Node/${node}
      wait: 90s
      has: {status.capacity: &counts {"${foo}": "2", "${bar}": "2", "${baz}": "3"}, status.allocatable: *counts}
      cites: "28403d769f dac207d1d4 058216440a 1920e14a59 e7aabd24f4 dc366a798b"
    - &allocatable
      steps:
        - plugin: reply
          options: {pod: plugin, socket: "${lister}", call: GetAllocatableResources}
          expect: reply.ok
          cites: "1e10b76afd"
        - let:
            known: >-
              ${reply.response.devices.filter(d, d.resource_name.startsWith(own)).map(d, d.device_ids.map(i,
              d.resource_name.split('/')[1] + '/' + i + '@' + d.?topology.?nodes.orValue([]).map(m, m.id).join(','))).flatten().sort()}
    - expect: known.filter(d, !d.startsWith('placed')) == ['basic/a@', 'basic/b@', 'eager/a@', 'eager/b@']
      cites: "70f22b732e 3f58734f09"
    - {expect: "known.filter(d, d.startsWith('placed/one')) == ['placed/one@5']", cites: "301eb6b85e d3704869c6 92c7c83ed6"}
    - expect: known.filter(d, d.startsWith('placed/two')) in [['placed/two@6', 'placed/two@7'], ['placed/two@6,7']]
      cites: "9b270ae91d 114cf90e23"
    - {expect: "'placed/unset@' in known", cites: "9b270ae91d"}
    - let: {initial: "${known}"}
    - create: Pod/a
      with:
        spec.containers:
          - {name: c, image: test, resources: {limits: {"${foo}": 1, "${bar}": 1}}}
          - {name: d, image: test, resources: {limits: {"${foo}": 1}}}
    - {get: Pod/a, wait: 120s, has: {status.phase: Running, spec.nodeName: "${node}"}, cites: "16735095dc 058216440a 37f211a162"}
    - {expect: "basic.GetPreferredAllocation == [] && basic.PreStartContainer == []", cites: "37f211a162 58e7e69fce"}
    - expect: eager.calls[0].method == 'GetDevicePluginOptions' && eager.GetPreferredAllocation != [] && eager.PreStartContainer != []
      cites: "58e7e69fce 1920e14a59"
    - {exec: Pod/a, container: d, run: [env, DEVICE], save: other}
    - exec: Pod/a
      steps:
        - run: [env, DEVICE]
          save: mine
          expect: "[self, other].map(o, o.output.trim().replace('DEVICE=', '')).sort() == ['a', 'b']"
          cites: "12ee97c8db 43db0a3702 16735095dc 058216440a b931d55f30 b35e560df0"
        - {run: [files, /dev/foo], expect: "self.output.startsWith('/dev/foo: mode 20')", cites: "d30970797f b931d55f30 b35e560df0"}
        - {run: [write, /dev/foo, text], has: {exitCode: 0}, cites: "d30970797f"}
        - {run: [files, /mounted], expect: "self.output.startsWith('/mounted: mode 20')", cites: "289520e63a b931d55f30 b35e560df0"}
    - {create: Pod/b, with: {spec.containers.c.resources.limits: {"${foo}": 1}}}
    - {get: Pod/b, wait: true, has: {status.conditions.PodScheduled.reason: Unschedulable}, cites: "43db0a3702"}
    - {delete: Pod/b}
    - &listed
      steps:
        - {plugin: reply, options: {pod: plugin, socket: "${lister}", call: List}, expect: reply.ok}
        - {let: {entries: "${reply.response.pod_resources.filter(p, p.name == 'a' && p['namespace'] == ns)}"}, expect: "entries.size() == 1"}
        - &assigned
          expect: >-
            [['c', mine], ['d', other]].all(x, entries[0].containers.exists(c, c.name == x[0] &&
            c.devices.filter(d, d.resource_name == foo).map(d, d.device_ids) == [[x[1].output.trim().replace('DEVICE=', '')]]))
      cites: "bd21f6609d 1e10b76afd"
    - if: release >= 34
      steps:
        - plugin: reply
          options: {pod: plugin, socket: "${lister}", call: Get, request: "${item}"}
          steps:
            - {each: [{pod_name: a}, {pod_namespace: "${ns}"}], expect: "!reply.ok", cites: "2b92f9c939"}
            - {each: [{pod_name: a, pod_namespace: "${ns}"}], expect: reply.ok, cites: "2b92f9c939 4816347797"}
        - {<<: *assigned, let: {entries: ["${reply.response.pod_resources}"]}, cites: "4816347797 3dd3003f74"}
    - *allocatable
    - {expect: known == initial, cites: "5379d3f85b 70f22b732e"}
    - &reported
      if: release >= 36
      get: Pod/a
      wait: 120s
      expect: >-
        [['c', mine], ['d', other]].all(x, cel.bind(id, x[1].output.trim().replace('DEVICE=', ''),
        self.status.containerStatuses.exists(c, c.name == x[0] && c.allocatedResourcesStatus.filter(s, s.name == foo)
        .map(s, s.resources.map(r, [r.resourceID, r.health])) == [[[id, id == 'a' ? health : 'Healthy']]])))
      cites: "ccd59e4703 d64767d46c 4ee18ee1e9 0eae94bd45"
    - let: {health: Unhealthy}
    - *reported
    - {get: "Node/${node}", wait: 90s, has: {status.allocatable: {"${foo}": "1"}}, cites: "2ab7168f55"}
    - {get: "Node/${node}", stays: 3s, has: {status.capacity: {"${foo}": "2"}}, cites: "902673247b"}
    - {<<: *listed, cites: "7ff839c110"}
    - {get: Pod/a, has: {status.phase: Running, metadata.deletionTimestamp: null}, cites: "7ff839c110"}
    - *allocatable
    - {expect: "known == initial.filter(d, d != 'basic/a@')", cites: "5379d3f85b"}
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404}
    - &withdraw
      note: a kubelet reports the resources of a plugin for five minutes after that has gone, and then leaves zeros
      let: {serves: false}
      steps:
        - {get: "Node/${node}", wait: 480s, expect: "[foo, bar, baz].all(r, self.status.capacity[?r].orValue('0') == '0')"}
        - patch: Node/${node}/status
          body: {status: {capacity: &none {"${foo}": null, "${bar}": null, "${baz}": null}, allocatable: *none}}

- id: documented/device-plugins/health-without-a-plugin
  then: The health of a pod's device does not become Unknown when its device plugin has gone.
  since: "1.36"
  needs: [nodes, real-containers, disruption, fast-time]
  leaveAlone: [security]
  bundled: has no device plugins
  contradicts: "7f3f208c56"
  correction: If a device plugin is no longer registered, its devices keep the health that it last reported.
  steps:
    - *host
    - *paths
    - *basic
    - plugin: reply
      options:
        pod: plugin
        socket: ${plugins}/kubelet.sock
        call: Register
        request: {version: v1beta1, endpoint: "${own}-basic", resource_name: "${foo}"}
      expect: reply.ok
    - {create: Pod/a, with: {spec.containers.c.resources.limits: {"${foo}": 1}}}
    - &healthy {get: Pod/a, wait: 180s, has: {status.containerStatuses.c.allocatedResourcesStatus.0.resources.0.health: Healthy}}
    - let: {serves: false}
    - {get: "Node/${node}", wait: 60s, has: {status.allocatable: {"${foo}": "0"}}}
    - {<<: *healthy, wait: 1s, stays: 180s}
    - {delete: Pod/a}
    - *withdraw

- id: documented/device-plugins/prepared-claim
  then: >-
    A DRA driver is asked to prepare the claim of a pod, whose allocation has the configuration. The containers and pods that name the
    claim share its device, and the kubelet reports that to monitoring agents.
  since: "1.34"
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: &elsewhere keeps the directories of its kubelets elsewhere
  steps:
    - *host
    - &names {let: {driver: "${own}.example.com", lister: /var/lib/kubelet/pod-resources/kubelet.sock, firstServes: true, laterServes: true}}
    - each: [first]
      steps: &start
        - plugin: ${item}
          options: {pod: plugin, socket: "/var/lib/kubelet/plugins_registry/${own}-${item}", while: "${item}Serves"}
          answer:
            GetInfo: {type: DRAPlugin, name: "${driver}", supported_versions: [v1.DRAPlugin]}
            NodePrepareResources: >-
              {'claims': request.claims.transformMapEntry(i, c, {c.uid: {'devices': [{'pool_name': 'p', 'device_name': 'for-' + c.name}]}})}
            NodeUnprepareResources: "{'claims': request.claims.transformMapEntry(i, c, {c.uid: {}})}"
        - {expect: "${item}.NotifyRegistrationStatus.exists(s, s.?plugin_registered.orValue(false))", wait: 60s}
    - &offer
      steps:
        - create: DeviceClass/${own}
          from:
            spec:
              selectors: [{cel: {expression: "device.driver == '${driver}'"}}]
              config: [{opaque: {driver: "${driver}", parameters: {from: class}}}, {opaque: {driver: example.org, parameters: {}}}]
        - note: a kubelet deletes the slices of an absent driver only if they have a nodeName
          create: ResourceSlice/${own}
          from:
            spec:
              driver: ${driver}
              nodeSelector: ${there}
              pool: {name: p, resourceSliceCount: 1}
              devices: "${['c', 'b', 'a'].map(d, {'name': 'for-' + d, 'attributes': {'model': {'string': d}}})}"
    - &operations
      request: GET /api/v1/nodes/${node}/proxy/metrics
      accept: text/plain
      metrics:
        prepared: dra_operations_duration_seconds_bucket{operation_name="PrepareResources",le="+Inf"}
        unprepared: dra_operations_duration_seconds_bucket{operation_name="UnprepareResources",le="+Inf"}
      save: earlier
    - each: [{name: a, model: a}]
      steps: &consume
        - create: ResourceClaim/${item.name}
          from:
            spec:
              devices:
                requests:
                  - name: r
                    exactly:
                      deviceClassName: ${own}
                      selectors: [{cel: {expression: "device.attributes['${driver}'].model == '${item.model}'"}}]
                config: [{opaque: {driver: "${driver}", parameters: {from: claim}}}]
        - create: Pod/${item.name}
          with:
            spec.resourceClaims: [{name: x, resourceClaimName: "${item.name}"}]
            spec.containers.c.resources.claims: [{name: x}]
    - create: Pod/more
      with:
        spec.resourceClaims: [{name: x, resourceClaimName: a}]
        spec.containers: [{name: c, image: test, resources: {claims: [{name: x}]}}, {name: d, image: test, resources: {claims: [{name: x}]}}]
    - {each: [a, more], get: "Pod/${item}", wait: 120s, has: {status.phase: Running}, cites: "d20e9e1f50 953a24983f"}
    - get: ResourceClaim/a
      steps:
        - {has: {status.allocation.devices.results: [{device: for-a}]}, cites: "ad52c25d43 e342ca458f"}
        - expect:
            - "first.NodePrepareResources[0].claims == [{'namespace': ns, 'name': 'a', 'uid': self.metadata.uid}]"
            - >-
              self.status.allocation.devices.config.filter(c, c.opaque.driver == driver)
              .map(c, c.opaque.parameters.from).sort() == ['claim', 'class']
          cites: "953a24983f e342ca458f"
    - {plugin: reply, options: {pod: plugin, socket: "${lister}", call: List}, expect: reply.ok, cites: "bb3103cdb8"}
    - let:
        used: [{claim_name: a, claim_namespace: "${ns}", claim_resources: [{driver_name: "${driver}", pool_name: p, device_name: for-a}]}]
      each: [[a, c], [more, c], [more, d]]
      steps:
        - expect: >-
            reply.response.pod_resources.exists(p, p.name == item[0] && p['namespace'] == ns &&
            p.containers.exists(c, c.name == item[1] && c.dynamic_resources == used))
          cites: "d20e9e1f50 e342ca458f d644f0c825 36a6679630 bb3103cdb8 3a7bb429ac"
    - plugin: reply
      options: {pod: plugin, socket: "${lister}", call: Get, request: {pod_name: a, pod_namespace: "${ns}"}}
      expect: reply.response.pod_resources.containers.exists(c, c.name == 'c' && c.dynamic_resources == used)
      cites: "4c7aa7c6ff 12ce830f15"
    - <<: *operations
      save: running
      wait: true
      expect: self.types.prepared == 'histogram' && self.metrics.prepared > earlier.metrics.prepared
      cites: "156a8e061d"
    - {each: [a, more], delete: "Pod/${item}"}
    - <<: *operations
      wait: 60s
      expect: self.types.unprepared == 'histogram' && self.metrics.unprepared > running.metrics.unprepared
      cites: "6733dcb24e"

- id: documented/device-plugins/driver-downtime
  then: >-
    While a DRA driver is absent, its running pods continue, new ones do not start, and deleted ones keep their devices. The kubelet
    completes the delayed work when the driver returns.
  since: "1.34"
  needs: [nodes, real-containers, disruption, fast-time]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *names
    - {each: [first], steps: *start}
    - *offer
    - {each: [{name: a, model: a}, {name: b, model: b}], steps: *consume}
    - {each: [b, a], get: "Pod/${item}", wait: 120s, has: {status.phase: Running}, save: before}
    - let: {firstServes: false}
    - &stopped {exec: Pod/plugin, run: [files, "/var/lib/kubelet/plugins_registry/${own}-first"], wait: true, has: {exitCode: 1}}
    - {delete: Pod/b}
    - {each: [{name: c, model: c}, {name: heir, model: b}], steps: *consume}
    - {get: Pod/c, wait: true, has: {spec.nodeName: "${node}"}}
    - get: Pod/c
      stays: 20s
      has: {status.phase: Pending}
      expect: self.status.?containerStatuses.orValue([]).all(c, has(c.state.waiting))
      cites: "67dac62a90"
    - {get: Pod/b, expect: "!(self.status.phase in ['Succeeded', 'Failed'])", cites: "db2bd684e1 45364bf80c cfc592a056"}
    - {get: ResourceClaim/b, has: {status.reservedFor: [{name: b}]}, cites: "aa38f667e3 45364bf80c cfc592a056"}
    - {get: Pod/heir, has: {spec.nodeName: null}, cites: "aa38f667e3"}
    - get: Pod/a
      has: {status.phase: Running, status.containerStatuses.c.state: "${before.status.containerStatuses.filter(c, c.name == 'c')[0].state}"}
      cites: "07e0ba8ea0"
    - {exec: Pod/a, run: ["true"], has: {exitCode: 0}, cites: "07e0ba8ea0"}
    - let: {firstServes: true}
    - {expect: "first.NodeUnprepareResources.exists(r, r.claims[0].name == 'b')", wait: 180s, cites: "45364bf80c cfc592a056"}
    - {get: Pod/b, wait: 60s, status: 404, cites: "45364bf80c db2bd684e1"}
    - {get: Pod/c, wait: 180s, has: {status.phase: Running}, cites: "67dac62a90"}
    - {get: Pod/heir, wait: 180s, has: {spec.nodeName: "${node}"}, cites: "aa38f667e3"}

- id: documented/device-plugins/two-instances-of-a-driver
  then: Two instances of a DRA driver can be registered at once, and either of them serves new pods when the other has gone.
  since: "1.34"
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *names
    - {each: [first, later], steps: *start}
    - *offer
    - let: {laterServes: false}
    - {<<: *stopped, run: [files, "/var/lib/kubelet/plugins_registry/${own}-later"]}
    - {each: [{name: a, model: a}], steps: *consume}
    - {get: Pod/a, wait: 180s, has: {status.phase: Running}, expect: "first.NodePrepareResources != []", cites: "5c5cc153d9"}
    - let: {laterServes: true, registrations: "${later.NotifyRegistrationStatus.size()}"}
    - {expect: "later.NotifyRegistrationStatus.size() > registrations", wait: 60s}
    - let: {firstServes: false}
    - *stopped
    - {each: [{name: b, model: b}], steps: *consume}
    - {get: Pod/b, wait: 180s, has: {status.phase: Running}, expect: "later.NodePrepareResources != []", cites: "5c5cc153d9"}
