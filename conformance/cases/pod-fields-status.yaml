- id: documented/pod-fields-status/before-start
  then: A pod that no kubelet has taken up has no addresses, even if it is assigned to a node, and its status cannot be set with the pod.
  steps:
    - create: Pod/a
      with: {spec.schedulerName: "${own}", status: &forged {phase: Running, podIP: 192.0.2.1, message: forged}}
      has: &pending {status: {phase: Pending, podIP: null, message: null}}
      cites: "5cab2fcc78"
    - {update: Pod/a, with: {status: *forged}, has: *pending, cites: "5cab2fcc78"}
    - {get: Pod/a, has: {status.hostIP: null}, cites: "45e6d696c8"}
    - {get: Pod/a, has: {status.hostIPs: null}, cites: "490f5ee483"}
    - {get: Pod/a, has: {status.podIP: null}, cites: "2f0957dfba"}
    - {get: Pod/a, has: {status.podIPs: null}, cites: "4166a4d797"}

- id: documented/pod-fields-status/node-without-kubelet
  then: A pod on a node whose kubelet does not work gets no host address, although the Node has one.
  needs: [disruption]
  steps:
    - create: Node/${own}
      with:
        spec.taints: [{key: "${own}", effect: NoSchedule}]
        status.addresses: [{type: InternalIP, address: 192.0.2.1}]
    - {create: Pod/a, with: {spec: {nodeName: "${own}", terminationGracePeriodSeconds: 0}}}
    - {get: Pod/a, stays: 2s, has: {status: {hostIP: null, hostIPs: null}}, cites: "20122f7af4 ef8bff6f30"}

- id: documented/pod-fields-status/written-statuses
  then: The API server accepts repeated statuses and those of unknown containers, and each of the three values of a condition.
  steps:
    - create: Pod/a
      with: &idle {spec.schedulerName: "${own}", spec.initContainers: [{name: i, image: test}]}
    - {update: Pod/a/ephemeralcontainers, with: {spec.ephemeralContainers: [{name: e, image: test}]}}
    - update: Pod/a/status
      dry: true
      with: {"status.${item[0]}": "${[item[1], item[1], 'unknown'].map(n, {'name': n, 'state': {'waiting': {}}})}"}
      expect: size(self.status[item[0]]) == 3
      steps:
        - {each: [[containerStatuses, c]], cites: "21b6dc45d2"}
        - {each: [[initContainerStatuses, i]], cites: "f0cdb5a2c8"}
        - {each: [[ephemeralContainerStatuses, e]], cites: "8874a3c231"}
    - each: ["True", "False", Unknown]
      update: Pod/a/status
      dry: true
      with: {status.conditions: [{type: Custom, status: "${item}"}]}
      has: {status.conditions.Custom.status: "${item}"}
      cites: "7aa0a9c144"

- id: documented/pod-fields-status/status-name-can-change
  then: An update of a pod's status can rename the status of a container.
  contradicts: "851aeb27b2"
  correction: The kubelet never changes the name, but the API server does not prevent another writer of the status from doing so.
  steps:
    - {create: Pod/a, with: *idle}
    - each: [c, d]
      update: Pod/a/status
      with: {status.containerStatuses: [{name: "${item}", state: {waiting: {}}}]}
      has: {status.containerStatuses.0.name: "${item}"}

- id: documented/pod-fields-status/running-pod
  then: The status of a running pod has one entry for each container, with its state, times, identifiers and mounts, and the node's address.
  needs: [nodes]
  steps:
    - {watch: Pod, save: events}
    - create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.initContainers: [{name: i, image: test, args: [sleep, "2"]}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v, readOnly: true}]
    - &ready {get: Pod/a, wait: 120s, has: {status.conditions.Ready.status: "True"}, save: a}
    - {get: "Node/${a.spec.nodeName}", save: node}
    - let:
        main: "${a.status.containerStatuses.filter(s, s.name == 'c')[0]}"
        init: "${a.status.initContainerStatuses.filter(s, s.name == 'i')[0]}"
        runtime: "${node.status.nodeInfo.containerRuntimeVersion.split('://')[0]}"
      steps:
        - expect: a.status.containerStatuses.map(s, s.name).sort() == a.spec.containers.map(s, s.name).sort()
          cites: "caf97c2abb 5611d9bcf5"
        - expect: "a.status.initContainerStatuses.map(s, s.name).sort() == a.spec.initContainers.map(s, s.name).sort()"
          cites: "3aabc69f3e"
        - expect: "main.containerID.matches('^' + runtime + '://.+') && main.containerID != init.containerID"
          cites: "1f740097bc 595cda19a5"
        - {expect: "init.state.terminated.containerID == init.containerID && init.containerID.matches('^.+://.+')", cites: "d16cfdbd98"}
        - {expect: "init.ready && has(main.state.running.startedAt) && has(init.state.terminated.startedAt)", cites: "4957f9627b"}
        - expect: timestamp(init.state.terminated.finishedAt) - timestamp(init.state.terminated.startedAt) >= duration('1s')
          cites: "d0e133b160 f31eb7264f"
        - {expect: "timestamp(main.state.running.startedAt) >= timestamp(init.state.terminated.finishedAt)", cites: "d0e133b160"}
        - expect:
            - timestamp(a.status.startTime) >= timestamp(a.metadata.creationTimestamp) - duration('30s')
            - timestamp(a.status.startTime) <= timestamp(init.state.terminated.startedAt)
          cites: "a2f6193fc8"
        - {expect: "main.volumeMounts.exists(m, m.name == 'v' && m.mountPath == '/v' && m.readOnly)", cites: "fc649fb99a"}
        - expect: size(a.status.hostIPs) > 0 && a.status.hostIPs.all(h, node.status.addresses.exists(x, x.address == h.ip))
          cites: "b9b7870d2a 71b051630e"
        - expect: events.all(e, e.object.status.?containerStatuses.orValue([]).all(s, size(s.state) <= 1))
          cites: "e00cfd7a3b"

- id: documented/pod-fields-status/restarted-container
  then: After a restart, the status has the times of the new run and of the previous one, and a count that was never negative.
  needs: [real-containers]
  steps:
    - {watch: Pod, save: events}
    - create: Pod/a
      with:
        spec.containers.c: {args: [http, --port=8080],
                            livenessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 1, timeoutSeconds: 10}}
    - *ready
    - {exec: Pod/a, run: [get, "localhost:8080/set/healthz/500"], wait: true, has: {exitCode: 0}}
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c: {restartCount: 1, state: {running: {}}}}, save: b}
    - let: {runs: "${[a, b].map(p, p.status.containerStatuses.filter(s, s.name == 'c')[0])}"}
      steps:
        - {expect: "timestamp(runs[1].state.running.startedAt) > timestamp(runs[0].state.running.startedAt)", cites: "a38dee7526"}
        - {expect: "runs[1].lastState.terminated.startedAt == runs[0].state.running.startedAt", cites: "f31eb7264f"}
        - {expect: "events.all(e, e.object.status.?containerStatuses.orValue([]).all(s, s.restartCount >= 0))", cites: "d87d116640"}

- id: documented/pod-fields-status/unused-fields
  then: The kubelet reports neither the signal that ended a container nor when it last probed a condition.
  needs: [real-containers]
  contradicts: "bb8afd0b40 c553c8858f"
  correction: The kubelet leaves this field empty. A signal shows only in the exit code, and probes leave no time in the conditions.
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.containers.c: {args: [stubborn], livenessProbe: {tcpSocket: {port: 8099}, periodSeconds: 1}}
    - get: Pod/a
      wait: 120s
      has: {status.containerStatuses.c.state.terminated: {exitCode: 137, signal: null}, status.conditions.Ready.lastProbeTime: null}

- id: documented/pod-fields-status/pull-policies
  then: The kubelet tries to pull a missing image, and the container waits if that fails. The pod has a start time by then.
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.containers.1: &always {name: always, image: "${missingImage}", imagePullPolicy: Always}
        spec.containers.2: &absent {name: absent, image: "${missingImage}", imagePullPolicy: IfNotPresent}
    - get: Pod/a
      wait: 120s
      expect: self.status.containerStatuses.exists(s, s.name == item && s.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff'])
      steps:
        - {each: [always], cites: "398ca9a4bf"}
        - {each: [absent], cites: "958c78f9d9 f235464858"}
    - {create: Pod/b, with: {spec.containers: [*absent]}}
    - get: Pod/b
      wait: 120s
      has: {status.containerStatuses.absent.state.waiting: {}}
      expect: "has(self.status.startTime)"
      cites: "fe413a62b3"

- id: documented/pod-fields-status/ephemeral-pull-policies
  then: An ephemeral container's image is pulled as its policy says, and the container waits if it does not get the image.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - *ready
    - update: Pod/a/ephemeralcontainers
      with:
        spec.ephemeralContainers:
          - {name: local, image: test, imagePullPolicy: Never}
          - {name: never, image: "${missingImage}", imagePullPolicy: Never}
          - *always
          - *absent
    - get: Pod/a
      wait: 120s
      steps:
        - {has: {status.ephemeralContainerStatuses.local.state.running: {}}, cites: "d756ef4d65 8620682d29"}
        - {has: {status.ephemeralContainerStatuses.never.state.waiting.reason: ErrImageNeverPull}, cites: "5645126ad3 d756ef4d65"}
        - expect: >-
            self.status.ephemeralContainerStatuses.exists(s, s.name == item &&
            s.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff'])
          steps:
            - {each: [always], cites: "0ac2cf0770"}
            - {each: [absent], cites: "7818213e90 3185a9a9a1 8620682d29"}

- id: documented/pod-fields-status/always-has-no-fallback
  then: With the policy Always, a regular or an ephemeral container does not start if the pull fails, even if the node has the image.
  needs: [nodes, real-containers, disruption, fast-time]  # it leaves an image of a few kilobytes on the node
  bundled: pulls images from the network of the machine, and not from that of the node
  steps:
    - {create: Pod/r, with: {spec.hostNetwork: true}}
    - {<<: *ready, get: Pod/r, save: host}
    - {let: {down: false}, registry: r, answer: "down ? dyn({'status': 404}) : {'image': 'one'}"}
    - note: the image has no program, so a container with an ID is all that a successful pull gives
      let: {pulling: {name: always, image: "${r.host}/${own}:a", imagePullPolicy: Always, command: [/none]}}
      create: Pod/first
      with: &near {spec: {nodeName: "${host.spec.nodeName}", restartPolicy: Never}, spec.containers.1: "${pulling}"}
    - {wait: 90s, expect: "size(r.requests) > 0",
       otherwise: "the registry at a loopback address gets no request, as with a runtime that refuses plain HTTP",
       setting: container-runtime/plain-http-registry}
    - {get: Pod/first, wait: 90s, expect: &created "self.status.containerStatuses.all(s, has(s.containerID))"}
    - {let: {down: true}, create: Pod/a, with: *near}
    - {create: Pod/b, with: [*near, {spec.containers.1.imagePullPolicy: IfNotPresent}]}
    - {get: Pod/b, wait: 90s, expect: *created,
       otherwise: "a pod does not start from the cached image, as on a node that pulls or verifies every image",
       setting: image-pull-credentials-verification-policy}
    - {update: Pod/b/ephemeralcontainers, with: {spec.ephemeralContainers: ["${pulling}"], spec.ephemeralContainers.0.name: debug}}
    - wait: 90s
      stays: 2s
      expect: >-
        self.status[item].exists(s, s.name in ['always', 'debug'] && !has(s.containerID) &&
        s.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff'])
      steps:
        - {get: Pod/a, each: [containerStatuses], cites: "398ca9a4bf"}
        - {get: Pod/b, each: [ephemeralContainerStatuses], cites: "0ac2cf0770"}

- id: documented/pod-fields-status/resized-resources
  then: The status shows the requests that the node has admitted and the resources that are in force, before and after a resize.
  since: "1.33"
  needs: [nodes]
  leaveAlone: [resources]
  steps:
    - &sized
      create: Pod/a
      with:
        spec.containers.c.resources: &before {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 200m, memory: 64Mi}}
        spec.containers.1: {name: d, image: test, resources: *before}
    - *ready
    - get: Pod/a
      wait: 60s
      steps:
        - {has: {status.containerStatuses.c.allocatedResources: {cpu: 10m, memory: 16Mi}}, cites: "9ec56e29d8"}
        - {has: {status.containerStatuses.c.resources: *before}, cites: "91f5e4947c"}
        - {has: {status.resize: null}, cites: "48608f654a"}
        - if: "release >= 36 && size(a.spec.containers) == 2 && !has(a.spec.initContainers)"
          has: {status.allocatedResources: {cpu: 20m, memory: 32Mi}}
          cites: "8053cb5dc7"
    - &resize {update: Pod/a/resize, with: {spec.containers.c.resources: &after {requests: {cpu: 20m}, limits: {cpu: 300m}}}}
    - get: Pod/a
      wait: 120s
      steps:
        - {has: {status.containerStatuses.c.allocatedResources: {cpu: 20m, memory: 16Mi}}, cites: "9ec56e29d8"}
        - {has: {status.containerStatuses.c.resources: *after}, cites: "91f5e4947c"}
        - {has: {status.resize: null}, cites: "48608f654a"}

- id: documented/pod-fields-status/resize-field
  then: The resources of a container can be changed through the resize subresource, and that does not set the old field of the status.
  since: "1.33"
  needs: [nodes]
  leaveAlone: [resources]
  contradicts: "c3d1a2deec a14391b35a 92b8f5dd92"
  correction: >-
    Since 1.33, CPU and memory can be changed through the resize subresource. The field status.resize stays empty; only the
    conditions PodResizePending and PodResizeInProgress report on a resize.
  steps:
    - *sized
    - *ready
    - {watch: Pod, save: events}
    - *resize
    - {get: Pod/a, wait: 120s, has: {status.containerStatuses.c.resources: *after}}
    - {expect: "size(events) > 0 && events.all(e, !has(e.object.status.resize))"}

- id: documented/pod-fields-status/generated-claim
  then: A claim from a template is named after the pod and its entry, is recorded in the status, and ignores later changes of the template.
  since: "1.34"
  steps:
    - create: ResourceClaimTemplate/t
      with: {spec.spec.devices.requests: [{name: one, exactly: {deviceClassName: "${own}"}}]}
    - {create: Pod/pod, with: {spec: {schedulerName: "${own}", resourceClaims: [{name: entry, resourceClaimTemplateName: t}]}}}
    - get: Pod/pod
      wait: 60s
      expect: self.status.resourceClaimStatuses[0].resourceClaimName.matches('^pod-entry-.+')
      save: pod
      cites: "1a18cec4ed"
    - get: "ResourceClaim/${pod.status.resourceClaimStatuses[0].resourceClaimName}"
      has: {spec.devices.requests.0.name: one}
      cites: "1a18cec4ed"
    - {update: Pod/pod, dry: true, with: {spec.resourceClaims.0.resourceClaimTemplateName: u}, invalid: spec, cites: "014d73f59c"}
    - {delete: ResourceClaimTemplate/t}
    - create: ResourceClaimTemplate/t
      with: {spec.spec.devices.requests: [{name: two, exactly: {deviceClassName: "${own}"}}]}
    - {list: ResourceClaim, stays: 2s, has: {items: [{spec: {devices: {requests: [{name: one}]}}}]}, cites: "014d73f59c"}

- id: documented/pod-fields-status/extended-resource-claim
  then: The scheduler creates a claim for an extended resource from DRA, and the status maps the container's resource to its request.
  since: "1.36"
  needs: [disruption]
  leaveAlone: [resources, scheduling]
  bundled: ignores extendedResourceName
  steps:
    - create: Node/${own}
      with:
        metadata.labels: {"${own}": "true"}
        spec.taints: [{key: "${own}", effect: NoSchedule}]
        status: {capacity: &room {cpu: "1", memory: 1Gi, pods: "10"}, allocatable: *room}
    - let: {device: "${own}.example.com/device"}
      create: DeviceClass/${own}
      with: {spec: {extendedResourceName: "${device}", selectors: [{cel: {expression: "device.driver == '${own}.example.com'"}}]}}
    - create: ResourceSlice/${own}
      with:
        spec: {driver: "${own}.example.com", nodeName: "${own}", pool: {name: a, generation: 1, resourceSliceCount: 1},
               devices: [{name: a}]}
    - create: Pod/a
      with:
        - {spec: {nodeSelector: {"${own}": "true"}, tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}}
        - {spec.containers.1: {name: d, image: test, resources: {limits: {"${device}": "1"}}}}
    - get: Pod/a
      wait: 60s
      has: {status.extendedResourceClaimStatus.requestMappings: [{containerName: d, resourceName: "${device}"}]}
      save: a
      cites: "59e9697dc0 6891518f69 99c030d69d 2998e36f5d 5bc7ed3697"
    - let: {recorded: "${a.status.extendedResourceClaimStatus}"}
      get: ResourceClaim/${recorded.resourceClaimName}
      has:
        metadata.ownerReferences: [{uid: "${a.metadata.uid}"}]
        spec.devices.requests: [{name: "${recorded.requestMappings[0].requestName}", exactly: {deviceClassName: "${own}"}}]
      cites: "9bff5bebde ee6153b701 c82c29f6da 5bc7ed3697"
