# Rules of pods and Services that name several resources, sources or types, checked for each of them.
- id: documented/pod-and-service-variants/resize-without-restarts
  then: No container of a pod that never restarts can ask for a restart on a resize, of either resource.
  steps:
    - each: [cpu, memory]
      steps:
        - let: {resource: "${item}"}
          create: Pod/a
          dry: true
          with: {spec.containers.1: {name: d, image: test}}
          cites: "2b206f7295"
          steps:
            - each: [c, d]
              steps:
                - with:
                    spec.restartPolicy: Never
                    spec.containers.${item}.resizePolicy: [{resourceName: "${resource}", restartPolicy: NotRequired}]
                  status: 200
                - with:
                    spec.containers.${item}.resizePolicy: &restart [{resourceName: "${resource}", restartPolicy: RestartContainer}]
                  status: 200
                - with:
                    spec.restartPolicy: Never
                    spec.containers.${item}.resizePolicy: *restart
                  invalid: spec.containers

- id: documented/pod-and-service-variants/subpaths-of-ephemeral-containers
  then: An ephemeral container can mount a whole volume, and no part of it by a fixed path or by an expression.
  steps:
    - {create: Pod/a, with: {spec: {schedulerName: nobody, volumes: [{name: v, emptyDir: {}}]}}}
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: {spec.ephemeralContainers: [{name: e, image: test, volumeMounts: [{name: v, mountPath: /v}]}]}
      cites: "2996190087"
      steps:
        - {status: 200}
        - each: [subPath, subPathExpr]
          with: {"spec.ephemeralContainers.e.volumeMounts.v.${item}": part}
          invalid: spec.ephemeralContainers

- id: documented/pod-and-service-variants/windows-options-on-linux
  then: Neither a Linux pod nor its containers can have options for Windows.
  leaveAlone: [security]
  steps:
    - create: Pod/a
      dry: true
      with: {spec.initContainers: [{name: i, image: test}]}
      cites: "29ca640d00"
      steps:
        - {with: {spec.os.name: linux}, status: 200}
        - each: [[spec, spec.securityContext], [spec.containers.c, spec.containers], [spec.initContainers.i, spec.initContainers]]
          with: {"${item[0]}.securityContext.windowsOptions.runAsUserName": a}
          steps:
            - {status: 200}
            - {with: {spec.os.name: linux}, invalid: "${item[1]}"}

- id: documented/pod-and-service-variants/recursion-of-writable-mounts
  then: A writable mount can disable recursiveReadOnly, and cannot ask for it.
  contradicts: "baa2f082c0"
  correction: If readOnly is false, this field must be unset or Disabled.
  steps:
    - create: Pod/a
      dry: true
      with: {spec.volumes: [{name: v, emptyDir: {}}], spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]}
      steps:
        - with: {spec.containers.c.volumeMounts.v.recursiveReadOnly: Disabled}
          has: {spec.containers.c.volumeMounts.v: {readOnly: null, recursiveReadOnly: Disabled}}
        - each: [IfPossible, Enabled]
          with: {spec.containers.c.volumeMounts.v.recursiveReadOnly: "${item}"}
          invalid: spec.containers

- id: documented/pod-and-service-variants/a-file-for-each-key
  then: Without items, each key of a ConfigMap or a Secret becomes a file, also in a projected volume.
  needs: [nodes]
  steps:
    - {create: ConfigMap/a, with: {data: {x: one, z: two}}}
    - {create: Secret/a, with: {stringData: {x: three, z: four}}}
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.volumes:
          - {name: m, configMap: {name: a}}
          - {name: s, secret: {secretName: a}}
          - {name: pm, projected: {sources: [{configMap: {name: a}}]}}
          - {name: ps, projected: {sources: [{secret: {name: a}}]}}
        spec.containers.c:
          args: [tell, cat, /m/x, /m/z, /s/x, /s/z, /pm/x, /pm/z, /ps/x, /ps/z]
          volumeMounts: [{name: m, mountPath: /m}, {name: s, mountPath: /s}, {name: pm, mountPath: /pm}, {name: ps, mountPath: /ps}]
    - get: Pod/a
      wait: 120s
      has: {status.containerStatuses.c.state.terminated.message: "one\ntwo\nthree\nfour\none\ntwo\nthree\nfour\n"}
      cites: "2a4a0e5d45 5a82508587 698ce28608 c448edf280 00bd3040ff"

- id: documented/pod-and-service-variants/pods-of-users-and-controllers
  then: A pod gets a node whether a user or a controller has created it.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - {create: ReplicaSet/b}
    - list: Pod
      wait: 60s
      save: pods
      expect: "size(self.items) == 2 && self.items.all(p, has(p.spec.nodeName))"
      cites: "a6e4ed65ba"
    - {each: "${pods.items}", get: "Node/${item.spec.nodeName}", status: 200, cites: "a6e4ed65ba"}

- id: documented/pod-and-service-variants/requests-of-init-containers
  then: For each resource, a pod needs the larger of its largest init container and the sum of its other containers.
  needs: [disruption]
  leaveAlone: [scheduling, resources]
  steps:
    - &node
      note: a node without a kubelet, and the spec of pods that only it takes
      let:
        pinned: {nodeSelector: {kubeproof.test/case: "${own}"}, tolerations: [{operator: Exists}], terminationGracePeriodSeconds: 0}
      create: Node/${own}
      from:
        metadata: {labels: {kubeproof.test/case: "${own}", node.kubernetes.io/exclude-from-external-load-balancers: ""}}
        spec: {taints: [{key: kubeproof.test/case, effect: NoSchedule}]}
        status:
          capacity: {cpu: "100", memory: 100Gi, ephemeral-storage: 100Gi, pods: "100"}
          conditions: [{type: Ready, status: "True"}]
    - each:
        - {name: fits, first: {cpu: "80", memory: 1Gi}, second: {cpu: "80", memory: 80Gi}, app: {cpu: "40", memory: 40Gi}}
        - {name: init-cpu, first: {cpu: "120", memory: 1Gi}, second: {cpu: "1", memory: 80Gi}, app: &small {cpu: "1", memory: 1Gi}}
        - {name: init-memory, first: {cpu: "80", memory: 1Gi}, second: {cpu: "1", memory: 120Gi}, app: *small}
        - {name: sum-cpu, first: {cpu: "1", memory: 80Gi}, second: *small, app: {cpu: "60", memory: 1Gi}}
        - {name: sum-memory, first: {cpu: "80", memory: 1Gi}, second: *small, app: {cpu: "1", memory: 60Gi}}
      steps:
        - create: Pod/${item.name}
          with:
            spec: ${pinned}
            spec.initContainers:
              - {name: i, image: test, resources: {requests: "${item.first}"}}
              - {name: j, image: test, resources: {limits: "${item.second}"}}
            spec.containers:
              - {name: c, image: test, resources: {requests: "${item.app}"}}
              - {name: d, image: test, resources: {requests: "${item.app}"}}
        - {if: "item.name == 'fits'", get: "Pod/${item.name}", wait: 60s, has: {spec.nodeName: "${own}"}, cites: "51275d9123"}
        - if: item.name != 'fits'
          get: Pod/${item.name}
          wait: 60s
          stays: 2s
          has: &unschedulable {spec.nodeName: null, status.conditions.PodScheduled.reason: Unschedulable}
          cites: "51275d9123"
        - {delete: "Pod/${item.name}", grace: 0}
        - note: a small pod shows that the scheduler has seen the deletion
          steps:
            - {create: "Pod/after-${item.name}", with: {spec: "${pinned}"}}
            - {get: "Pod/after-${item.name}", wait: 60s, has: {spec.nodeName: "${own}"}}
            - {delete: "Pod/after-${item.name}", grace: 0}

- id: documented/pod-and-service-variants/shared-volumes-count-once
  then: A volume that two pods of a node share counts once towards the limit of its driver.
  needs: [disruption]
  leaveAlone: [scheduling]
  steps:
    - *node
    - create: CSINode/${own}
      from: {spec: {drivers: [{name: "${own}.example.com", nodeID: a, allocatable: {count: 2}}]}}
    - each: [a, b, c]
      steps:
        - {create: "PersistentVolume/${own}-${item}", with: {spec.csi.volumeHandle: "${item}"}}
        - {create: "PersistentVolumeClaim/${item}", with: {spec.volumeName: "${own}-${item}"}}
    - {each: [a, b, c], get: "PersistentVolumeClaim/${item}", wait: 60s, has: {status.phase: Bound}}
    - each: [[first, a], [second, a], [third, b], [fourth, b], [fifth, c]]
      steps:
        - create: Pod/${item[0]}
          with: {spec: "${pinned}", spec.volumes: [{name: v, persistentVolumeClaim: {claimName: "${item[1]}"}}]}
        - {if: "item[1] != 'c'", get: "Pod/${item[0]}", wait: 60s, has: {spec.nodeName: "${own}"}, cites: "c6d18b296b"}
    - {get: Pod/fifth, wait: 60s, stays: 2s, has: *unschedulable, cites: "c6d18b296b"}
    - {each: [fifth, first, second, third, fourth], delete: "Pod/${item}", grace: 0}
    - {each: [a, b, c], delete: "PersistentVolumeClaim/${item}"}

- id: documented/pod-and-service-variants/families-by-type
  then: Each Service but an alias has IP families, also a headless one.
  steps:
    - create: Service/a
      dry: true
      cites: "32a51bf766"
      steps:
        - each:
            - {type: ClusterIP}
            - {type: NodePort}
            - {type: LoadBalancer, loadBalancerClass: kubeproof.test/none}
            - {clusterIP: None}
          with: {spec: "${item}"}
          expect: "size(self.spec.ipFamilies) == 1"
        - with: {spec: {type: ExternalName, externalName: a.example.com, selector: null}}
          steps:
            - {has: {spec.ipFamilies: null}}
            - {each: [IPv4, IPv6], with: {spec.ipFamilies: ["${item}"]}, invalid: spec.ipFamilies}

- id: documented/pod-and-service-variants/wildcard-is-a-whole-label
  then: The wildcard in the host of an Ingress is the whole first label, and no other.
  steps:
    - create: Ingress/a
      dry: true
      cites: "ca9316582b"
      steps:
        - {with: {spec.rules: [{host: "*.${ns}.example.com"}]}, status: 200}
        - each: ["*a", "a*", "a.*", "*.*"]
          with: {spec.rules: [{host: "${item}.${ns}.example.com"}]}
          invalid: spec.rules

- id: documented/pod-and-service-variants/srv-records-by-protocol
  then: The SRV record of a named port has the name and the protocol of that port in its own name.
  needs: [real-containers, dns]
  steps:
    - {create: Service/web, with: {spec.ports: [{name: one, port: 8081}, {name: two, port: 8082, protocol: UDP}]}}
    - {create: Pod/a}
    - {get: Pod/a, wait: 120s, has: {status.conditions.Ready.status: "True"}}
    - {exec: Pod/a, run: [cat, /etc/resolv.conf], save: resolver}
    - let: {suffix: "${resolver.output.find('search .*').substring(7).split(' ')[0]}"}
    - note: the answer has the port in hexadecimal, and then the length of the label "web"
      each: [[_one._tcp, 1f9103], [_two._udp, 1f9203]]
      steps:
        - let: {name: "${item[0]}.web.${suffix}"}
          exec: Pod/a
          run:
            - query
            - >-
              123401000001000000000000${name.split('.').map(l, (size(l) < 16 ? '0' : '') + '%x%x'.format([size(l), l])).join()}0000210001
          wait: 120s
          expect: self.output.contains(item[1] + '%x'.format(['web']))
          cites: "c2318bc917"
