# These cases need `disruption`, because they delay the pulls of a node, or leave images of a few kilobytes on it.
- id: documented/image-reports/secrets-of-pod-and-account
  then: >-
    The pull secrets of a pod, or else those of its ServiceAccount, are sent to the registry for its init containers, its containers and
    its ephemeral containers. They are looked up in the pod's namespace, and they are not mounted in the pod.
  needs: &needs [nodes, real-containers, disruption, fast-time]
  bundled: &loopback pulls images from the network of the machine, and not from that of the node
  leaveAlone: [pullSecrets]
  steps:
    - &host
      steps:
        - {create: Pod/r, with: {spec.hostNetwork: true}}
        - {get: Pod/r, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: host, otherwise: the test image needs a pull secret}
    - note: the delay keeps the attempts below the kubelet's limit of five pulls a second
      registry: r
      answer: "request.user == '' ? dyn({'status': 401}) : {'image': request.repository, 'delay': '100ms'}"
    - &runner
      note: the images have no program, so their containers get that of the test image
      let:
        config: '{"auths": {"${r.host}": {"username": "USER", "password": "a"}}}'
        program: [{name: program, mountPath: /program}]
    - {create: "Namespace/${own}"}
    - create: Secret/${item}
      with: {type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: "${config.replace('USER', item)}"}}
      steps: [{each: [direct, inherited]}, {each: [foreign], in: "${own}"}]
    - {create: ServiceAccount/a, with: {imagePullSecrets: [{name: foreign}, {name: inherited}]}}
    - each: [[direct, {imagePullSecrets: [{name: foreign}, {name: direct}]}], [inherited, {serviceAccountName: a}]]
      create: Pod/${item[0]}
      wait: true
      with:
        - &pod
          spec.nodeName: ${host.spec.nodeName}
          spec.volumes: [{name: program, emptyDir: {}}]
          spec.initContainers: [{name: install, image: test, args: [install, /program/testpod], volumeMounts: "${program}"}]
          spec.containers.c: &run {command: [/program/testpod], volumeMounts: "${program}"}
        - spec: ${item[1]}
          spec.initContainers.1: {<<: *run, name: i, image: "${r.host}/${item[0]}-init:1", args: ["true"]}
          spec.containers.c.image: ${r.host}/${item[0]}-main:1
    - &reached {wait: 90s, expect: size(r.requests) > 0,
       otherwise: "the registry at a loopback address gets no request, as with a runtime that refuses plain HTTP",
       setting: container-runtime/plain-http-registry}
    - steps:
        - each: [direct]
          cites: "d1499b9568 905f15ff36"
          steps: &pulled
            - {get: "Pod/${item}", wait: 90s, has: {status.conditions.Ready.status: "True"}}
            - update: Pod/${item}/ephemeralcontainers
              with: {spec.ephemeralContainers: [{<<: *run, name: e, image: "${r.host}/${item}-debug:1"}]}
              status: 200
            - {get: "Pod/${item}", wait: 90s, has: {status.ephemeralContainerStatuses.e.state.running: {}}, save: pod}
            - expect: >-
                ['-init', '-main', '-debug'].all(kind,
                r.requests.filter(q, q.repository == item + kind && q.user != '').map(q, q.user).distinct() == [item])
        - {each: [inherited], cites: "00fea497f4 6206defd93", steps: *pulled}
    - cites: "6206defd93"
      steps:
        - expect: >-
            pod.spec.volumes.all(v, v.?secret.?secretName.orValue('') != 'inherited' &&
            v.?projected.?sources.orValue([]).all(s, s.?secret.?name.orValue('') != 'inherited'))
        - create: Pod/mounting
          with: {spec.volumes: [{name: v, secret: {secretName: inherited}}], spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]}
          status: 200
        - {get: Pod/mounting, wait: 60s, has: {status.phase: Running}}
        - {exec: Pod/mounting, run: [cat, /v/.dockerconfigjson], expect: "self.output.contains('inherited')"}

- id: documented/image-reports/status-follows-the-image
  then: >-
    The status of a container has the name and the ID of the image that it runs, also after its tag has moved. An ephemeral container
    with the policy Always gets what the tag now means.
  needs: *needs
  bundled: *loopback
  steps:
    - *host
    - {let: {version: one}, registry: r, answer: "{'image': request.repository == 'a' ? version : 'other'}"}
    - *runner
    - create: Pod/a
      with: [*pod, {spec.containers.c.image: "${r.host}/a:moving", spec.containers.1: {<<: *run, name: d, image: "${r.host}/b:1"}}]
    - *reached
    - &ready {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}, save: pod}
    - has: {status.containerStatuses.c.image: "${r.host}/a:moving", status.containerStatuses.d.image: "${r.host}/b:1"}
      get: Pod/a
      cites: "0ced7ff0b1"
    - {let: {version: two}}
    - each: [[cached, IfNotPresent, one], [fresh, Always, two]]
      steps:
        - patch: Pod/a/ephemeralcontainers
          type: strategic
          body:
            spec:
              ephemeralContainers:
                - {<<: *run, name: "${item[0]}", image: "${r.host}/a:moving", imagePullPolicy: "${item[1]}", args: [cat, /image]}
          has: {"spec.ephemeralContainers.${item[0]}.imagePullPolicy": "${item[1]}"}
          otherwise: the pod has another pull policy, as with the admission plugin AlwaysPullImages
          setting: admission-plugin/AlwaysPullImages
        - {get: Pod/a, wait: 90s, has: {"status.ephemeralContainerStatuses.${item[0]}.state.terminated.exitCode": 0}, save: pod}
        - {logs: Pod/a, container: "${item[0]}", wait: true, has: {text: "${item[2]}\n"}, cites: "f89123276d"}
    - let:
        ids: "${(pod.status.containerStatuses + pod.status.ephemeralContainerStatuses).transformMapEntry(i, c, {c.name: c.imageID})}"
      expect: "ids.c == ids.cached && size([ids.c, ids.d, ids.fresh].distinct()) == 3"
      cites: "7d91fdad38"
    - {get: "Node/${host.spec.nodeName}", note: other runtimes may report the digest of the manifest for the platform}
    - if: self.status.nodeInfo.containerRuntimeVersion.startsWith('containerd:')
      expect: "ids.c.endsWith(r.digests.one) && ids.d.endsWith(r.digests.other) && ids.fresh.endsWith(r.digests.two)"
      cites: "7d91fdad38"

- id: documented/image-reports/one-pull-at-a-time
  then: Unless it is configured otherwise, a kubelet pulls one image at a time, also for different pods.
  since: "1.36"
  needs: *needs
  bundled: *loopback
  leaveAlone: [security]
  steps:
    - *host
    - &file
      note: sets `settings` to the text of the kubelet's only configuration file
      steps:
        - request: GET /api/v1/nodes/${host.spec.nodeName}/proxy/flagz
          accept: text/plain
          expect: self.text.matches('(?m)^config-dir[:= ]*$') && self.text.matches('(?m)^config[:= ]+/')
          otherwise: the kubelet hides its flags, or does not have exactly one configuration file
          save: flags
        - create: Pod/reader
          with:
            spec.nodeName: ${host.spec.nodeName}
            spec.volumes: [{name: v, hostPath: {path: "${flags.text.find('(?m)^config[:= ].*').find('/.*')}", type: File}}]
            spec.containers.c.volumeMounts: [{name: v, mountPath: /v, readOnly: true}]
        - {get: Pod/reader, wait: 60s, has: {status.phase: Running},
           otherwise: a pod that mounts the kubelet's configuration does not run, setting: node/host-path-access}
        - {exec: Pod/reader, run: [cat, /v], expect: "self.output.contains('KubeletConfiguration')",
           otherwise: a pod cannot read the kubelet's configuration, setting: node/host-path-access}
        - let: {settings: "${self.output}"}
    - expect: "!settings.contains('ImagePulls') && flags.text.matches('(?m)^serialize-image-pulls[:= ]+true')"
      otherwise: the kubelet is configured for parallel pulls
    - {registry: r, answer: "{'delay': '3s'}"}
    - {each: [a, b, c], create: "Pod/${item}", with: {spec.nodeName: "${host.spec.nodeName}", spec.containers.c.image: "${r.host}/${item}:1"}}
    - *reached
    - note: the registry holds each request for three seconds
      wait: 120s
      expect: size(r.requests.map(q, q.repository).distinct()) == 3
    - expect: r.requests.all(a, r.requests.all(b, a.repository == b.repository || b.time < a.time || b.time >= a.time + 2900))
      cites: "00ee090251"

- id: documented/image-reports/default-verification
  then: A kubelet whose configuration names no policy verifies the credentials for all images but the preloaded ones.
  since: "1.36"
  needs: [nodes, real-containers]
  bundled: has no configuration file for its kubelets
  leaveAlone: [security]
  steps:
    - *host
    - *file
    - expect: "!(settings + flags.text).matches('imagePullCredentialsVerificationPolicy|KubeletEnsureSecretPulledImages.{1,4}false')"
      otherwise: the kubelet is configured with a policy, or without the feature
    - request: GET /api/v1/nodes/${host.spec.nodeName}/proxy/configz
      steps:
        - {otherwise: the kubelet does not show its configuration}
        - {has: {body.kubeletconfig.imagePullCredentialsVerificationPolicy: NeverVerifyPreloadedImages}, cites: "59f8df8b56"}

- id: documented/image-reports/preloaded-image-is-for-all
  then: Pods of any namespace and ServiceAccount can run an image that was preloaded on their node, without credentials or a pull.
  needs: [nodes, real-containers]
  leaveAlone: [pullSecrets]
  steps:
    - {create: Pod/r}
    - {get: Pod/r, wait: 60s, has: {status.phase: Running}, save: host, otherwise: the test image needs a pull secret}
    - expect: "host.spec.containers.exists(c, c.name == 'c' && c.imagePullPolicy == 'Never') && !has(host.spec.imagePullSecrets)"
      otherwise: the test image is not preloaded
    - {create: "Namespace/${own}"}
    - in: ${own}
      steps:
        - {create: ServiceAccount/a}
        - create: Pod/a
          wait: true
          with:
            spec: {nodeName: "${host.spec.nodeName}", serviceAccountName: a}
            spec.containers.1: {name: d, image: "${image}", imagePullPolicy: IfNotPresent}
        - {get: Pod/a, wait: 60s, has: {status.containerStatuses.c.ready: true, status.containerStatuses.d.ready: true}, cites: "096508d7cb"}
        - list: Event
          fields: involvedObject.name=a,reason=Pulling
          expect: self.items.all(e, !(e.involvedObject.fieldPath in ['spec.containers{c}', 'spec.containers{d}']))
          cites: "096508d7cb"
