# The calls that a kubelet makes of CSI drivers. The cases play the node plugin, and also the attacher and the resizer.
- id: documented/csi-node-calls/persistent-volume
  then: >-
    A volume is mounted only after its attachment. Its driver alone gets the calls, with the handle, the file system type, the
    attributes, the data of the attachment, and the whole Secret that the volume names for each call.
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
    - let: {info: {node_id: a}, extra: {}, serves: true}
    - each: [{name: disk, spec: {attachRequired: true}}, {name: bystander, spec: {}}]
      steps: &install
        - let: {driver: "${own}.${item.name}", socket: "/var/lib/kubelet/plugins_registry/${own}.${item.name}"}
          create: CSIDriver/${driver}
          from: {spec: {attachRequired: false, volumeLifecycleModes: [Persistent, Ephemeral]}}
          with: {spec: "${item.spec}"}
        - plugin: ${item.name}
          options: {pod: plugin, socket: "${socket}", while: serves}
          answer:
            GetInfo: {type: CSIPlugin, name: "${driver}", supported_versions: [1.0.0]}
            NodeGetInfo: info
            NodeGetCapabilities: {capabilities: [{rpc: {type: STAGE_UNSTAGE_VOLUME}}, {rpc: {type: EXPAND_VOLUME}}]}
            NodePublishVolume: "{'run': ['mkdir', request.target_path]}"
            NodeUnpublishVolume: "{'run': ['remove', request.target_path + '/file']}"
        - {get: "CSINode/${node}", wait: 60s, expect: "self.spec.drivers.exists(d, d.name == driver)"}
    - &secrets {each: [stage, publish, expand], create: "Secret/${item}", from: {stringData: {a: "${item}-a", b: "${item}-b"}}}
    - {create: "StorageClass/${own}", from: {provisioner: "${own}.disk", allowVolumeExpansion: true}}
    - let:
        extra:
          csi:
            fsType: xfs
            volumeAttributes: {tier: gold}
            nodeStageSecretRef: {name: stage, namespace: "${ns}"}
            nodePublishSecretRef: {name: publish, namespace: "${ns}"}
            nodeExpandSecretRef: {name: expand, namespace: "${ns}"}
    - each: [{name: a, driver: disk}]
      steps: &bind
        - create: PersistentVolume/${own}-${item.name}
          with:
            - {spec.csi: {driver: "${own}.${item.driver}", volumeHandle: "handle-${item.name}"}, spec: "${extra}"}
            - {spec.accessModes: ["${item.?mode.orValue('ReadWriteOnce')}"]}
        - create: PersistentVolumeClaim/${item.name}
          with: {spec: {volumeName: "${own}-${item.name}", accessModes: ["${item.?mode.orValue('ReadWriteOnce')}"]}}
        - {get: "PersistentVolumeClaim/${item.name}", wait: 60s, has: {status.phase: Bound}}
    - note: the part of an expansion that precedes the node's
      steps:
        - {patch: PersistentVolumeClaim/a, wait: true, body: {spec: {resources: {requests: {storage: 2Gi}}}}}
        - {patch: "PersistentVolume/${own}-a", body: {spec: {capacity: {storage: 2Gi}}}}
        - patch: PersistentVolumeClaim/a/status
          body: {status: {allocatedResources: {storage: 2Gi}, allocatedResourceStatuses: {storage: NodeResizePending}}}
    - each: [a]
      steps: &use
        - create: Pod/${item}
          with:
            spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution: ${there}
            spec.volumes: [{name: v, persistentVolumeClaim: {claimName: "${item}"}}]
            spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - each: [a]
      steps: &requested
        - list: VolumeAttachment
          wait: 60s
          expect: self.items.exists(a, a.spec.source.?persistentVolumeName.orValue('') == own + '-' + item)
        - let: {attachment: "${self.items.filter(a, a.spec.source.?persistentVolumeName.orValue('') == own + '-' + item)[0]}"}
    - {expect: "attachment.spec.attacher == own + '.disk'", cites: "5cf0b3efd5"}
    - {expect: "disk.NodeStageVolume == [] && disk.NodePublishVolume == []", stays: 15s, cites: "f5f0e2f092"}
    - &attach {patch: "VolumeAttachment/${attachment.metadata.name}/status", body: {status: {attached: true, attachmentMetadata: {lun: "7"}}}}
    - {get: Pod/a, wait: 120s, has: {status.phase: Running}, cites: "f5f0e2f092 5cf0b3efd5"}
    - {expect: "disk.NodeExpandVolume != []", wait: 120s, cites: "ac36694cb3 714f2c0a73"}
    - let: {staged: "${disk.NodeStageVolume[0]}", published: "${disk.NodePublishVolume[0]}"}
      steps:
        - {expect: "[staged, published].all(r, r.publish_context == {'lun': '7'})", cites: "26d71ab396"}
        - {expect: "[staged, published].all(r, r.volume_capability.mount.fs_type == 'xfs')", cites: "259c854eb8 fc1eb3d168"}
        - {expect: "published.volume_context.tier == 'gold'", cites: "2bbbee47a9"}
        - {expect: "staged.secrets == {'a': 'stage-a', 'b': 'stage-b'}", cites: "fc1055d41b d6efd8c90f 4d6823b1d5"}
        - {expect: "published.secrets == {'a': 'publish-a', 'b': 'publish-b'}", cites: "4805aa9763 eeecbed005 87021c0f23"}
        - expect: "disk.NodeExpandVolume[0].secrets == {'a': 'expand-a', 'b': 'expand-b'}"
          cites: "ac36694cb3 523a61b8d1 714f2c0a73 fe89fda1e9"
        - get: PersistentVolume/${own}-a
          expect: ["!self.spec.csi.?readOnly.orValue(false)", "!has(published.readonly)"]
          cites: "3aa7819e68 0fa041d987"
    - {delete: Pod/a}
    - {expect: "disk.NodeUnpublishVolume != [] && disk.NodeUnstageVolume != []", wait: 60s}
    - expect: >-
        (disk.NodeStageVolume + disk.NodePublishVolume + disk.NodeExpandVolume + disk.NodeUnpublishVolume + disk.NodeUnstageVolume)
        .all(r, r.volume_id == 'handle-a')
      cites: "b6c4e482d8 4a077655c8"
    - {expect: "bystander.calls.all(c, !c.method.endsWith('Volume'))", cites: "5cf0b3efd5"}
    - {get: "VolumeAttachment/${attachment.metadata.name}", wait: 120s, status: 404}

- id: documented/csi-node-calls/no-secrets-for-unmounting
  then: A volume is unpublished and unstaged although its Secrets no longer exist.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  contradicts: "b079cf1333 62c678e63e 706f6a03be"
  correction: >-
    The Secret of nodeStageSecretRef is passed only to NodeStageVolume, and that of nodePublishSecretRef only to NodePublishVolume.
    The requests of NodeUnstageVolume and NodeUnpublishVolume have no field for secrets.
  steps:
    - *host
    - &plain {let: {info: {node_id: a}, extra: {}, serves: true}}
    - {each: [{name: disk, spec: {}}], steps: *install}
    - *secrets
    - let: {extra: {csi: {nodeStageSecretRef: {name: stage, namespace: "${ns}"}, nodePublishSecretRef: {name: publish, namespace: "${ns}"}}}}
    - {each: [{name: a, driver: disk}], steps: *bind}
    - create: Pod/a
      with:
        spec.nodeName: ${node}
        spec.volumes:
          - {name: v, persistentVolumeClaim: {claimName: a}}
          - {name: w, csi: {driver: "${own}.disk", nodePublishSecretRef: {name: publish}}}
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /w}]
    - &running {get: Pod/a, wait: 120s, has: {status.phase: Running}, save: pod}
    - expect: (disk.NodeStageVolume + disk.NodePublishVolume).all(r, has(r.secrets))
    - {each: [stage, publish], delete: "Secret/${item}"}
    - {delete: Pod/a}
    - {expect: "disk.NodeUnpublishVolume.size() >= 2 && disk.NodeUnstageVolume != []", wait: 60s}

- id: documented/csi-node-calls/registration
  then: A kubelet publishes the node ID and the topology of a driver that registers, and withdraws the driver when its socket is gone.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - let: {info: {node_id: storage-7, accessible_topology: {segments: {"${own}.disk/rack": r1, "${own}.disk/row": r2}}}}
    - {each: [{name: disk, spec: {}}], steps: *install}
    - get: CSINode/${node}
      steps:
        - {expect: "self.spec.drivers.exists(d, d.name == driver && d.nodeID == 'storage-7')", cites: "67cc51bf35 ac48a47bb5"}
        - expect: self.spec.drivers.exists(d, d.name == driver && d.topologyKeys.sort() == [driver + '/rack', driver + '/row'])
          cites: "5c1639d210 d7333cd0e8"
    - let: {others: "${self.spec.drivers.map(d, d.name).filter(name, name != driver)}"}
    - get: Node/${node}
      wait: true
      has: {metadata.labels: {"${driver}/rack": r1, "${driver}/row": r2}}
      cites: "d7333cd0e8"
    - let: {serves: false}
    - get: CSINode/${node}
      wait: 60s
      expect: "!has(self.spec.drivers) || self.spec.drivers == null || self.spec.drivers.all(d, d.name != driver)"
    - if: others == []
      get: CSINode/${node}
      expect: "!has(self.spec.drivers) || self.spec.drivers == null || self.spec.drivers == []"
      cites: "71bbdeb125"

- id: documented/csi-node-calls/inline-volume
  then: >-
    An inline volume is only published, with the fields of its source, after its pod has been scheduled. It is unpublished with the
    pod, and a new pod of the same name gets another volume.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - {each: [{name: first, spec: {attachRequired: true}}, {name: second, spec: {}}], steps: *install}
    - *secrets
    - create: Pod/a
      with: &inline
        spec.schedulingGates: [{name: example.com/gate}]
        spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution: ${there}
        spec.volumes:
          - name: v
            csi: {driver: "${own}.first", fsType: xfs, readOnly: true, volumeAttributes: {a: b, c: d}, nodePublishSecretRef: {name: publish}}
          - {name: w, csi: {driver: "${own}.second"}}
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}, {name: w, mountPath: /w}]
    - {expect: "(first.calls + second.calls).all(c, !c.method.endsWith('Volume'))", stays: 3s, cites: "f2d54eafee"}
    - &release {patch: Pod/a, body: {spec: {schedulingGates: null}}}
    - {<<: *running, cites: "f2d54eafee 94dcf833d7"}
    - {list: PersistentVolumeClaim, has: {items: []}, cites: "f2d54eafee"}
    - expect: >-
        first.NodePublishVolume != [] && first.NodePublishVolume.all(r, r.target_path.contains('/v/')) &&
        second.NodePublishVolume != [] && second.NodePublishVolume.all(r, r.target_path.contains('/w/'))
      cites: "b2af5b5787 f2d54eafee"
    - let: {full: "${first.NodePublishVolume[0]}", bare: "${second.NodePublishVolume[0]}"}
      steps:
        - {expect: "full.volume_capability.mount.fs_type == 'xfs'", cites: "bc7ecc5ab5"}
        - {expect: "!has(bare.volume_capability.mount.fs_type)", cites: "30ab187187"}
        - {expect: "full.readonly && !has(bare.readonly)", cites: "fc5ccb3f70"}
        - {expect: "full.volume_context.a == 'b' && full.volume_context.c == 'd'", cites: "3497cbfead 9d288d4599"}
        - {expect: "full.secrets == {'a': 'publish-a', 'b': 'publish-b'}", cites: "45f1b8da78"}
        - {expect: "first.NodeStageVolume == [] && second.NodeStageVolume == []", cites: "89d1ecf03b"}
        - {list: VolumeAttachment, expect: "self.items.all(a, !a.spec.attacher.startsWith(own))", cites: "89d1ecf03b"}
        - {expect: "first.NodeUnpublishVolume == [] && second.NodeUnpublishVolume == []", cites: "94dcf833d7"}
    - {exec: Pod/a, run: [write, /v/file, text], has: {exitCode: 1}, cites: "fc5ccb3f70"}
    - {exec: Pod/a, run: [write, /w/file, text], has: {exitCode: 0}, cites: "fc5ccb3f70"}
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404}
    - {expect: "second.NodeUnpublishVolume.exists(r, r.volume_id == bare.volume_id)", wait: true, cites: "94dcf833d7 2686a85814"}
    - {create: Pod/a, with: *inline}
    - *release
    - *running
    - {expect: "second.NodePublishVolume.exists(r, r.volume_id != bare.volume_id)", cites: "94dcf833d7 2686a85814"}
    - {exec: Pod/a, run: [files, /w/file], has: {output: "/w/file: none\n"}, cites: "2686a85814"}

- id: documented/csi-node-calls/lifecycle-modes
  then: A driver gets no volumes of a mode that its CSIDriver does not list.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - each: [{name: lasting, spec: {volumeLifecycleModes: [Persistent]}}, {name: passing, spec: {volumeLifecycleModes: [Ephemeral]}}]
      steps: *install
    - {each: [{name: allowed, driver: lasting}, {name: refused, driver: passing}], steps: *bind}
    - create: Pod/${item.name}
      each:
        - {name: inline, volumes: [{name: x, csi: {driver: "${own}.lasting"}}]}
        - {name: claim, volumes: [{name: x, persistentVolumeClaim: {claimName: refused}}]}
        - {name: a, volumes: [{name: v, csi: {driver: "${own}.passing"}}, {name: w, persistentVolumeClaim: {claimName: allowed}}]}
      with:
        spec: {nodeName: "${node}", volumes: "${item.volumes}"}
        spec.containers.c.volumeMounts: "${item.volumes.map(v, {'name': v.name, 'mountPath': '/' + v.name})}"
    - {<<: *running, cites: "26e90198c1"}
    - get: Pod/inline
      stays: 10s
      expect: ["self.status.phase != 'Running'", "lasting.NodePublishVolume.all(r, r.volume_id == 'handle-allowed')"]
      cites: "26e90198c1 d6f5f4ec1b"
    - get: Pod/claim
      expect: ["self.status.phase != 'Running'", "passing.NodePublishVolume.all(r, r.volume_id != 'handle-refused')"]
      cites: "26e90198c1"

- id: documented/csi-node-calls/pod-information
  then: A driver is told about the pod of a volume only if the CSIDriver of its name asks for that.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - {each: [{name: told, spec: {podInfoOnMount: true}}, {name: untold, spec: {podInfoOnMount: false}}], steps: *install}
    - {each: [{name: told, driver: told}, {name: untold, driver: untold}], steps: *bind}
    - let:
        volumes:
          - {name: a, persistentVolumeClaim: {claimName: told}}
          - {name: b, persistentVolumeClaim: {claimName: untold}}
          - {name: c, csi: {driver: "${own}.told"}}
          - {name: d, csi: {driver: "${own}.untold"}}
    - &mounting
      create: Pod/a
      with:
        spec: {nodeName: "${node}", volumes: "${volumes}", securityContext: {fsGroup: 2000}}
        spec.containers.c.volumeMounts: "${volumes.map(v, {'name': v.name, 'mountPath': '/' + v.name})}"
    - *running
    - expect:
        - told.NodePublishVolume.exists(r, r.volume_id == 'handle-told') && told.NodePublishVolume.exists(r, r.volume_id != 'handle-told')
        - >-
          told.NodePublishVolume.all(r, r.volume_context['csi.storage.k8s.io/pod.name'] == 'a' &&
          r.volume_context['csi.storage.k8s.io/pod.namespace'] == ns && r.volume_context['csi.storage.k8s.io/pod.uid'] == pod.metadata.uid &&
          r.volume_context['csi.storage.k8s.io/ephemeral'] == string(r.volume_id != 'handle-told'))
      cites: "1720c1ed27 cacb229474 5b66568714 d643a6b923"
    - expect:
        - untold.NodePublishVolume.size() >= 2
        - untold.NodePublishVolume.all(r, r.?volume_context.orValue({}).all(k, !k.startsWith('csi.storage.k8s.io/pod.')))
      cites: "b7bf04a2a2 5b66568714 d643a6b923"

- id: documented/csi-node-calls/group-ownership
  then: >-
    The policy of a driver decides whether a volume is given to the pod's fsGroup. By default, that needs a file system type and the
    mode ReadWriteOnce.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - each: [{name: usual, spec: {}}, {name: always, spec: {fsGroupPolicy: File}}, {name: never, spec: {fsGroupPolicy: None}}]
      steps: *install
    - {get: "CSIDriver/${own}.usual", has: {spec.fsGroupPolicy: ReadWriteOnceWithFSType}, cites: "8e94de6e4a"}
    - {each: [{name: untyped, driver: usual}, {name: always, driver: always, mode: ReadWriteMany}], steps: *bind}
    - let: {extra: {csi: {fsType: ext4}}}
    - {each: [{name: typed, driver: usual}, {name: shared, driver: usual, mode: ReadWriteMany}, {name: never, driver: never}], steps: *bind}
    - let: {volumes: "${['untyped', 'always', 'typed', 'shared', 'never'].map(v, {'name': v, 'persistentVolumeClaim': {'claimName': v}})}"}
    - *mounting
    - *running
    - exec: Pod/a
      run: [files, "/${item[0]}"]
      expect: self.output.contains(item[1])
      steps:
        - {each: [[always, "mode 42775 owner 0:2000 "], [never, "mode 40755 owner 0:0 "]], cites: "08b72f01e7"}
        - each: [[typed, "mode 42775 owner 0:2000 "], [untyped, "mode 40755 owner 0:0 "], [shared, "mode 40755 owner 0:0 "]]
          cites: "8e94de6e4a 0cf3917115"

- id: documented/csi-node-calls/tokens
  then: A driver gets a token of the pod's ServiceAccount for each of its requests, with that request's audience and duration.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - {each: [{name: vault, spec: {tokenRequests: [{audience: vault, expirationSeconds: 1200}, {audience: ""}]}}], steps: *install}
    - &vault {let: {key: csi.storage.k8s.io/serviceAccount.tokens, volumes: [{name: v, csi: {driver: "${own}.vault"}}]}}
    - *mounting
    - *running
    - {expect: "key in vault.NodePublishVolume[0].volume_context", cites: "644390f732 52715d3c0b"}
    - let: {text: "${vault.NodePublishVolume[0].volume_context[key]}"}
    - create: ServiceAccount/default/token
      from: {apiVersion: authentication.k8s.io/v1, kind: TokenRequest, spec: {}}
      save: usual
    - each:
        - {audience: vault, accepted: [vault], refused: "${usual.spec.audiences}", seconds: 1200}
        - {audience: "", accepted: "${usual.spec.audiences}", refused: [vault], seconds: "${usual.spec.expirationSeconds}"}
      steps:
        - let: {entry: "${text.find('\"' + item.audience + '\" *: *[{][^}]*')}"}
        - let:
            token: ${entry.find('"token" *:\\s*"[^"]+').split('"')[3]}
            expiry: ${entry.find('"expirationTimestamp" *:\\s*"[^"]+').split('"')[3]}
          cites: "76e3e22cdd"
          expect: token != ''
        - create: TokenReview
          from: {spec: {token: "${token}", audiences: "${item.accepted}"}}
          has: {status: {authenticated: true, audiences: "${item.accepted}", user: {username: "system:serviceaccount:${ns}:default"}}}
          cites: "644390f732 52715d3c0b 76e3e22cdd b56fd3e905 53515a3388"
        - create: TokenReview
          from: {spec: {token: "${token}", audiences: "${item.refused}"}}
          expect: "!self.status.?authenticated.orValue(false)"
          cites: "b56fd3e905 53515a3388"
        - let: {lasts: "${(timestamp(expiry) - timestamp(pod.metadata.creationTimestamp)).getSeconds()}"}
          expect: lasts > item.seconds - 60 && lasts < item.seconds + 180
          cites: "76e3e22cdd 7af5fb6e41 1bc6a9b97f"

- id: documented/csi-node-calls/tokens-in-secrets
  then: Tokens are passed in the secrets of the call if the driver asks for that, and otherwise in its volume context.
  since: "1.35"
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - each:
        - {name: vault, spec: {tokenRequests: [{audience: vault}], serviceAccountTokenInSecrets: true}}
        - {name: declined, spec: {tokenRequests: [{audience: vault}], serviceAccountTokenInSecrets: false}}
        - {name: unset, spec: {tokenRequests: [{audience: vault}]}}
      steps: *install
    - *vault
    - let: {volumes: "${['vault', 'declined', 'unset'].map(v, {'name': v, 'csi': {'driver': own + '.' + v}})}"}
    - *mounting
    - *running
    - let: {call: "${vault.NodePublishVolume[0]}"}
      expect: call.secrets[key].contains('"token"') && !(key in call.?volume_context.orValue({}))
      cites: "7a736c6908 fbe7f4c128"
    - each: ["${declined.NodePublishVolume[0]}", "${unset.NodePublishVolume[0]}"]
      expect: item.volume_context[key].contains('"token"') && !(key in item.?secrets.orValue({}))
      cites: "7a736c6908 50227577ad"

- id: documented/csi-node-calls/republishing
  then: A volume is published again and again if its driver asks for that, which renews its token before that expires.
  needs: [nodes, real-containers, disruption, fast-time]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - each: [{name: vault, spec: {requiresRepublish: true, tokenRequests: [{audience: vault, expirationSeconds: 600}]}}, {name: once, spec: {}}]
      steps: *install
    - *vault
    - let: {volumes: "${['vault', 'once'].map(v, {'name': v, 'csi': {'driver': own + '.' + v}})}"}
    - *mounting
    - *running
    - let: {initial: "${once.NodePublishVolume.size()}"}
    - each: [1, 2, 3]
      steps:
        - {sleep: 10s}
        - {let: {count: "${vault.NodePublishVolume.size()}"}, expect: "vault.NodePublishVolume.size() > count", wait: 240s, cites: "49148f585b"}
    - expect: vault.NodePublishVolume.exists(r, r.volume_context[key] != vault.NodePublishVolume[0].volume_context[key])
      wait: 720s
      cites: "87af941429"
    - {expect: "once.NodePublishVolume.size() == initial", cites: "49148f585b"}

- id: documented/csi-node-calls/inline-volume-is-not-limited
  then: The files in an inline volume do not count towards the pod's limit of ephemeral storage, unlike those in an emptyDir.
  needs: [nodes, real-containers, disruption, fast-time]
  leaveAlone: [security, resources]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - {each: [{name: disk, spec: {}}], steps: *install}
    - each: [{name: a, volume: {csi: {driver: "${own}.disk"}}}, {name: control, volume: {emptyDir: {}}}]
      steps:
        - create: Pod/${item.name}
          with:
            - spec: {nodeName: "${node}", volumes: [{name: v}]}
              spec.containers.c:
                args: [fill, /v/file, --megabytes=8]
                resources: {limits: {ephemeral-storage: 4Mi}}
                volumeMounts: [{name: v, mountPath: /v}]
            - {spec.volumes.v: "${item.volume}"}
        - *running
    - {exec: Pod/plugin, run: [files, "${disk.NodePublishVolume[0].target_path}"], expect: "self.output.contains('  file')", wait: true}
    - {get: Pod/control, wait: 240s, has: {status.reason: Evicted},
       otherwise: "the pod is not evicted, as on a node that does not enforce limits of ephemeral storage",
       setting: local-storage-capacity-isolation}
    - {get: Pod/a, stays: 130s, has: {status.phase: Running}, cites: "687f7fae7d"}

- id: documented/csi-node-calls/volume-limit
  then: The scheduler gives a node no more volumes of a driver than the driver has reported as its maximum.
  needs: [nodes, real-containers, disruption]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - let: {info: {node_id: a, max_volumes_per_node: 2}}
    - {each: [{name: disk, spec: {attachRequired: true}}], steps: *install}
    - {each: [{name: a, driver: disk}, {name: b, driver: disk}, {name: c, driver: disk}], steps: *bind}
    - each: [a, b]
      steps:
        - steps: *use
        - {get: "Pod/${item}", wait: 60s, has: {spec.nodeName: "${node}"}, cites: "d25431d469"}
        - steps: *requested
        - *attach
    - {each: [c], steps: *use}
    - {get: Pod/c, wait: true, stays: 3s, has: {status.conditions.PodScheduled.reason: Unschedulable}, cites: "d25431d469"}
    - {delete: Pod/a}
    - {get: Pod/c, wait: 360s, has: {spec.nodeName: "${node}"}, cites: "d25431d469"}
    - {each: [c], steps: [{steps: *requested}, *attach]}

- id: documented/csi-node-calls/changing-limit
  then: >-
    If a driver has an update period, its volume limit is read again at that interval, and after an attachment has failed for lack of
    capacity. The pod of that attachment fails. Without a period, the limit never changes.
  since: "1.35"
  needs: [nodes, real-containers, disruption, fast-time]
  leaveAlone: [security]
  bundled: *elsewhere
  steps:
    - *host
    - *plain
    - &five {let: {info: {node_id: a, max_volumes_per_node: 5}}}
    - each:
        - &rare {name: rare, spec: {attachRequired: true, nodeAllocatableUpdatePeriodSeconds: 3600}}
        - {name: fixed, spec: {attachRequired: true}}
        - {name: often, spec: {nodeAllocatableUpdatePeriodSeconds: 20}}
      steps: *install
    - {each: [{name: fixed, driver: fixed}, {name: rare, driver: rare}], steps: *bind}
    - &settle {sleep: 5s, note: the first update follows the registration}
    - &three {let: {info: {node_id: a, max_volumes_per_node: 3}}}
    - get: CSINode/${node}
      wait: 60s
      expect: self.spec.drivers.exists(d, d.name == own + '.often' && d.allocatable.count == 3)
      cites: "9c040837e9 822924cda6 c021583fc8 4ce63c35d3"
    - &unchanged
      get: CSINode/${node}
      expect: self.spec.drivers.exists(d, d.name == own + '.rare' && d.allocatable.count == 5)
    - each: [fixed, rare]
      steps: &exhausted
        - steps: *use
        - steps: *requested
        - patch: VolumeAttachment/${attachment.metadata.name}/status
          body: {status: {attached: false, attachError: {errorCode: 8, message: full}}}
    - {get: Pod/rare, wait: 300s, has: {status.phase: Failed}, cites: "e73acf97c2"}
    - get: CSINode/${node}
      wait: true
      expect: self.spec.drivers.exists(d, d.name == own + '.rare' && d.allocatable.count == 3)
      cites: "4ce63c35d3"
    - get: CSINode/${node}
      stays: 10s
      expect: self.spec.drivers.exists(d, d.name == own + '.fixed' && d.allocatable.count == 5)
      cites: "1c1d26cbc4"
    - {expect: "often.NodeGetInfo.size() >= 6", wait: 150s, cites: "822924cda6 c021583fc8"}
    - let: {times: "${often.calls.filter(c, c.method == 'NodeGetInfo').map(c, c.seconds)}"}
      expect: times[5] - times[2] >= 45 && times[5] - times[2] <= 85
      cites: "822924cda6 c021583fc8"

- id: documented/csi-node-calls/limit-after-a-failure
  then: After an attachment has failed for lack of capacity, the volume limit stays as it is for more than a minute.
  since: "1.35"
  needs: [nodes, real-containers, disruption, fast-time]
  leaveAlone: [security]
  bundled: *elsewhere
  contradicts: "5b6bc9e2f2"
  correction: >-
    If an attachment fails with ResourceExhausted, the kubelet updates the node's volume limit when its wait for the pod's volumes
    times out, which takes about two minutes.
  steps:
    - *host
    - *plain
    - *five
    - {each: [*rare], steps: *install}
    - {each: [{name: rare, driver: rare}], steps: *bind}
    - *settle
    - *three
    - {each: [rare], steps: *exhausted}
    - {<<: *unchanged, stays: 60s}
    - {get: "CSINode/${node}", wait: 240s, expect: "self.spec.drivers.exists(d, d.name == own + '.rare' && d.allocatable.count == 3)"}
