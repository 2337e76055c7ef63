# What kubelets report about their nodes, compared with what their pods see.
- id: documented/node-reports/machine
  then: The status of a node has the kernel version and the operating system of its machine.
  needs: [real-containers]
  steps:
    - steps: &host
        - {create: Pod/a}
        - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
        - {get: "Node/${pod.spec.nodeName}", save: node}
    - exec: Pod/a
      steps:
        - {run: [cat, /proc/sys/kernel/osrelease], expect: "self.output.trim() == node.status.nodeInfo.kernelVersion", cites: "676e2041cc"}
        - run: [cat, /proc/version]
          expect: "self.output.startsWith('Linux') && node.status.nodeInfo.operatingSystem == 'linux'"
          cites: "aa3c33a030"

- id: documented/node-reports/capacity
  then: The capacity of a node is the memory and the processors of its machine.
  needs: [real-containers]
  bundled: has no machine for each node, and gives its nodes a configured capacity
  steps:
    - steps: *host
    - exec: Pod/a
      run: [cat, /proc/meminfo, /proc/cpuinfo]
      expect:
        - "quantity(node.status.capacity.memory) == quantity(self.output.find('MemTotal: *[0-9]+').find('[0-9]+') + 'Ki')"
        - "int(node.status.capacity.cpu) == size(self.output.findAll('\\nprocessor'))"
      cites: "25353fea8e 4edc61c5c1"

- id: documented/node-reports/boot-id
  then: The status of a node has the boot ID of its kernel.
  needs: [real-containers]
  steps:
    - steps: *host
    - exec: Pod/a
      run: [cat, /proc/sys/kernel/random/boot_id]
      expect: "self.output.trim() == node.status.nodeInfo.bootID"
      cites: "b6b73ec5b8"

- id: documented/node-reports/standard-labels
  then: A node has labels for its host name, its operating system and its architecture, which has the name that Go uses.
  needs: [nodes]
  steps:
    - steps: *host
    - expect: "['hostname', 'os', 'arch'].all(key, node.metadata.labels['kubernetes.io/' + key] != '')"
      cites: "f580064a87 73cd39d747"
    - expect:
        - "node.metadata.labels['kubernetes.io/arch'] == node.status.nodeInfo.architecture"
        - "node.status.nodeInfo.architecture in ['amd64', 'arm64', 'arm', '386', 'ppc64le', 's390x', 'riscv64', 'loong64']"
      cites: "f1a398efb5 e04b138614"
    - {expect: "node.status.nodeInfo.containerRuntimeVersion.matches('^[^:/]+://.+')", cites: "a10caad7e5"}
    - {expect: "node.status.conditions.all(c, c.status in ['True', 'False', 'Unknown'])", cites: "220b36d2f7"}
    - {expect: "!has(node.status.phase)", cites: "ed3ae44bda"}

- id: documented/node-reports/kubelet
  then: The status of a node has the port at which the API server reaches its kubelet.
  needs: [real-containers]
  steps:
    - steps: *host
    - request: GET /api/v1/nodes/${node.metadata.name}:${node.status.daemonEndpoints.kubeletEndpoint.Port}/proxy/pods
      expect: "self.body.items.exists(p, p.metadata.uid == pod.metadata.uid)"
      cites: "a5b95c359b"

- id: documented/node-reports/kubelet-version
  then: The status of a node has the version that its kubelet reports in its metrics.
  needs: [real-containers]
  steps:
    - steps: *host
    - request: GET /api/v1/nodes/${node.metadata.name}/proxy/metrics
      accept: text/plain
      expect: "self.text.find('kubernetes_build_info.build_date.*').contains('git_version=\"' + node.status.nodeInfo.kubeletVersion + '\"')"
      cites: "c0d1de3725"

- id: documented/node-reports/source-of-a-pod
  then: The kubelet marks its copy of a pod from the API server with the source api.
  needs: [real-containers]
  steps:
    - steps: *host
    - request: GET /api/v1/nodes/${node.metadata.name}/proxy/pods
      expect: >-
        self.body.items.exists(p, p.metadata.uid == pod.metadata.uid && p.metadata.annotations['kubernetes.io/config.source'] == 'api')
      cites: "31540337a2 338a68779e"

- id: documented/node-reports/runtime-features
  then: A node lists its runtime handlers, the default one without a name, and the features that it reports are those that pods get.
  since: "1.33"
  needs: [real-containers]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, emptyDir: {}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v, readOnly: true, recursiveReadOnly: IfPossible}]
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, save: pod}
    - {get: "Node/${pod.spec.nodeName}", save: node}
    - let: {status: "${pod.status.containerStatuses.filter(c, c.name == 'c')[0]}"}
    - expect: "node.status.?features.?supplementalGroupsPolicy.orValue(false) == has(status.user)"
      cites: "1c3a18546d 58d932e00d"
    - if: has(node.status.runtimeHandlers)
      let: {unnamed: "${node.status.runtimeHandlers.filter(h, h.?name.orValue('') == '')}"}
      steps:
        - {expect: "size(unnamed) == 1", cites: "525e060ba2"}
        - expect: >-
            unnamed[0].?features.?recursiveReadOnlyMounts.orValue(false) ==
            status.volumeMounts.exists(m, m.name == 'v' && m.recursiveReadOnly == 'Enabled')
          cites: "8a4230785b"

- id: documented/node-reports/heartbeats
  then: A kubelet renews the Lease of its node about every ten seconds, without writing the status of the node each time.
  needs: [nodes, fast-time]
  steps:
    - steps: *host
    - <<: &lease {get: "Lease/${node.metadata.name}", in: kube-node-lease}
      has: {metadata.ownerReferences: [{kind: Node, uid: "${node.metadata.uid}"}]}
      save: previous
      cites: "f3499f70ae"
    - let: {gaps: [], beats: []}
    - each: [1, 2, 3]
      steps:
        - {<<: *lease, wait: true, expect: "self.spec.renewTime != previous.spec.renewTime", cites: "73dec1aef2"}
        - let: {latest: "${self}"}
        - let: {gaps: "${gaps + [(timestamp(latest.spec.renewTime) - timestamp(previous.spec.renewTime)).getSeconds()]}"}
        - let: {previous: "${latest}"}
        - {get: "Node/${node.metadata.name}"}
        - {let: {beats: "${beats + [self.status.conditions.filter(c, c.type == 'Ready')[0].lastHeartbeatTime]}"}}
    - {expect: "gaps.exists(g, g >= 9 && g <= 11)", cites: "73dec1aef2"}
    - {expect: "size(beats.distinct()) < 3", cites: "43e3778a24"}
