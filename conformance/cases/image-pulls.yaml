# These cases need `disruption`, because they delay the pulls of a node, or leave images of a few kilobytes on it.
- id: documented/image-pulls/tags-and-digests
  then: >-
    With the policy Always, each start of a container resolves its tag, and fetches only an image that the node lacks. A name without a
    tag means latest, a digest overrides a tag, and an index gives the image for the node's architecture, whose variables a container gets.
  needs: &needs [nodes, real-containers, disruption, fast-time]
  bundled: &loopback pulls images from the network of the machine, and not from that of the node
  steps:
    - &host {create: Pod/r, with: {spec.hostNetwork: true}}
    - &hosted {get: Pod/r, wait: 60s, has: {status.conditions.Ready.status: "True"}, save: host}
    - &tags
      let: {version: one}
      registry: r
      answer: "{'image': request.reference == 'latest' ? 'newest' : request.reference == 'elsewhere' ? 'other' : version}"
    - &runner
      note: the images have no program, so their containers get that of the test image; a write to the termination log ends one
      let:
        logins: ${host.spec.?imagePullSecrets.orValue([])}
        runner:
          command: [/testpod, changed, /dev/termination-log]
          volumeMounts: [{name: program, mountPath: /testpod, subPath: testpod}]
    - create: Pod/a
      with:
        - &pod
          spec.nodeName: ${host.spec.nodeName}
          spec.volumes: [{name: program, emptyDir: {}}]
          spec.initContainers: [{name: install, image: test, args: [install, /v/testpod], volumeMounts: [{name: program, mountPath: /v}]}]
          spec.containers.c: ${runner}
        - {spec.containers.c: {image: "${r.host}/a:moving", imagePullPolicy: Always}, spec.containers.1: "${runner}"}
        - spec.containers.1: {name: untagged, image: "${r.host}/a", env: [{name: OWN, value: mine}]}
    - &reached
      wait: 90s
      expect: size(r.requests) > 0
      otherwise: the registry at a loopback address gets no request, as with a runtime that refuses plain HTTP
      setting: container-runtime/plain-http-registry
    - {<<: &ready {get: Pod/a, wait: 90s, has: {status.conditions.Ready.status: "True"}}, cites: "7db8f14e76"}
    - {get: "Node/${host.spec.nodeName}", save: node}
    - exec: Pod/a
      container: untagged
      steps:
        - {run: [cat, /image], has: {output: "newest\n"}, cites: "dcbcf084df 7db8f14e76"}
        - {run: [env, OWN, IMAGE], has: {output: "mine\nnewest\n"}, cites: "a35f7c4728"}
        - {run: [env, ARCHITECTURE], has: {output: "${node.status.nodeInfo.architecture}\n"}, cites: "698594df8a"}
    - {exec: Pod/a, run: [cat, /image], has: {output: "one\n"}}
    - {let: {seen: "${size(r.requests)}"}, exec: Pod/a, run: &end [write, /dev/termination-log, end]}
    - &restarted {get: Pod/a, wait: 90s, has: {status.containerStatuses.c: {restartCount: 1, ready: true}}}
    - let: {later: "${r.requests.slice(seen, size(r.requests))}"}
      steps:
        - {expect: "later.exists(q, q.reference == 'moving')", cites: "f3fb0842d3"}
        - {expect: "later.all(q, q.kind != 'blobs')", cites: "fe0994912d"}
    - create: Pod/b
      with:
        - *pod
        - spec.containers.c: {image: "${r.host}/a:moving@${r.digests.one}", imagePullPolicy: Always}
          spec.containers.1: ${runner}
        - spec.containers.1: {name: both, image: "${r.host}/a:elsewhere@${r.digests.one}", imagePullPolicy: Always}
    - {<<: *ready, get: Pod/b}
    - {exec: Pod/b, container: both, run: [cat, /image], has: {output: "one\n"}, cites: "5bccf51d64"}
    - {expect: "r.requests.all(q, q.reference != 'elsewhere')", cites: "5bccf51d64"}
    - {exec: Pod/b, run: [cat, /image], has: {output: "one\n"}, cites: "4186a556a0"}
    - {let: {version: two}, each: [a, b], exec: "Pod/${item}", run: *end}
    - {<<: *restarted, has: {status.containerStatuses.c: {restartCount: 2, ready: true}}}
    - {exec: Pod/a, run: [cat, /image], has: {output: "two\n"}, cites: "f3fb0842d3 fe0994912d"}
    - {<<: *restarted, get: Pod/b}
    - {exec: Pod/b, run: [cat, /image], has: {output: "one\n"}, cites: "4186a556a0"}

- id: documented/image-pulls/patterns-of-credentials
  then: >-
    The kubelet tries, one after another, each login whose key matches the image. A path matches as a prefix, and an asterisk matches
    within one label of the host. The labels here are the parts of an IP address.
  needs: *needs
  bundled: *loopback
  steps:
    - *host
    - *hosted
    - note: the delay also keeps the attempts below the kubelet's limit of five pulls a second
      registry: r
      answer: "request.user == '' ? dyn({'status': 401}) : {'delay': '300ms'}"
    - let:
        keys:
          images: ${r.host}/images
          subpath: ${r.host}/images/subpath
          below: "*.0.0.1:${r.port}/images"
          two-below: "*.0.1:${r.port}/images"
          three-below: "*.1:${r.port}/images"
          first: "*.0.0.1:${r.port}/hosts"
          first-two: "*.*.0.1:${r.port}/hosts"
          middle: "127.*.0.1:${r.port}/hosts"
          part: "*7.0.0.1:${r.port}/hosts"
          other-part: "*8.0.0.1:${r.port}/hosts"
          added: "*.127.0.0.1:${r.port}/hosts"
          two-added: "*.*.0.0.1:${r.port}/hosts"
          across: "127*1:${r.port}/hosts"
        paths: [hosts/a, images, images/my-image, images/another-image, images/subpath/my-image]
    - let: {auths: "${keys.map(k, '\"%s\": {\"username\": \"%s\", \"password\": \"a\"}'.format([keys[k], k])).join(', ')}"}
      create: Secret/a
      with: {type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: '{"auths": {${auths}}}'}}
    - create: Pod/a
      with:
        spec: {nodeName: "${host.spec.nodeName}", imagePullSecrets: [{name: a}]}
        spec.containers: "${paths.map(p, {'name': 'c' + string(paths.indexOf(p)), 'image': r.host + '/' + p + ':1'})}"
    - *reached
    - &failed
      get: Pod/a
      wait: 120s
      expect: >-
        size(self.status.containerStatuses.filter(c, c.?state.?waiting.?reason.orValue('') in ['ErrImagePull', 'ImagePullBackOff'])) ==
        size(paths)
    - wait: 60s
      expect: "sets.equivalent(r.requests.filter(q, q.repository == item[0] && q.user != '').map(q, q.user), item[1])"
      steps:
        - each: [[hosts/a, [first, first-two, middle, part]]]
          cites: "77b82835e0 4558464aa1 6a12c04ac0 22543a53cb a364b7cc4c 0fe8ffe636 f617f4bcc9 c9b48d4832"
        - {each: [[images, [images, below]]], cites: "1c035d6329 ac54d91ff8"}
        - {each: [[images/my-image, [images, below]]], cites: "77b82835e0 18eae07a33 6946a49386 42dcbbf0d0 fb6bc48de4 ac54d91ff8"}
        - {each: [[images/another-image, [images, below]]], cites: "b6d1ca9b4c"}
        - {each: [[images/subpath/my-image, [images, subpath, below]]], cites: "e55075cbe5 a28d8e2c64 bc9ed0cfa3"}
    - let: {tries: "${r.requests.filter(q, q.user != '')}"}
      expect: "tries.all(a, tries.all(b, a.repository != b.repository || a.user == b.user || b.time < a.time || b.time >= a.time + 290))"
      cites: "bc9ed0cfa3"

- id: documented/image-pulls/which-secrets-count
  then: A pull uses only those of the pod's pull secrets that are in its namespace, have one of two types, and are for the image's registry.
  needs: *needs
  bundled: *loopback
  steps:
    - *host
    - *hosted
    - {registry: r, answer: "request.user == '' ? dyn({'status': 401}) : {'delay': '300ms'}"}
    - &logins
      let:
        entry: '{"${r.host}": {"username": "USER", "password": "a"}}'
        config: '{"auths": {"${r.host}": {"username": "USER", "password": "a"}}}'
    - {create: "Namespace/${own}"}
    - with: &secret {type: kubernetes.io/dockerconfigjson, stringData: {.dockerconfigjson: "${config.replace('USER', item)}"}}
      create: Secret/${item}
      steps:
        - {each: [json, unlisted]}
        - {each: [foreign], in: "${own}"}
        - {each: [opaque], with: {type: Opaque, stringData: {.dockercfg: "${entry.replace('USER', item)}"}}}
        - {each: [second], with: {stringData: {.dockerconfigjson: "${config.replace('USER', item).replace('127.0.0.1', 'localhost')}"}}}
    - {create: Secret/legacy, with: {type: kubernetes.io/dockercfg, stringData: {.dockercfg: "${entry.replace('USER', 'legacy')}"}}}
    - {create: Secret/basic, with: {type: kubernetes.io/basic-auth, stringData: {username: basic, password: a}}}
    - let: {paths: [a, b]}
      create: Pod/a
      with:
        spec.nodeName: ${host.spec.nodeName}
        spec.imagePullSecrets: "${['opaque', 'basic', 'foreign', 'json', 'legacy', 'second'].map(s, {'name': s})}"
        spec.containers: [{name: a, image: "${r.host}/a:1"}, {name: b, image: "localhost:${r.port}/b:1"}]
    - *reached
    - *failed
    - wait: 60s
      expect: "sets.equivalent(r.requests.filter(q, q.repository == item[0] && q.user != '').map(q, q.user), item[1])"
      steps:
        - {each: [[a, [json, legacy]]], cites: "dff35b9ffe efdd6a58d2 e28f2a2757 ad91c7bf63 0b52919d99"}
        - {each: [[b, [second]]], cites: "0b52919d99"}

- id: documented/image-pulls/private-image
  then: A pod with a pull secret runs a private image, and another pod of its namespace and node cannot pull that image without one.
  needs: *needs
  bundled: *loopback
  steps:
    - *host
    - *hosted
    - &private
      let: {accepted: [first, second]}
      registry: r
      answer: "request.user in accepted ? {'image': request.repository} : {'status': 401}"
    - *runner
    - *logins
    - &secrets {each: [first, second, wrong], create: "Secret/${item}", with: *secret}
    - create: Pod/a
      with: [*pod, {spec.containers.c.image: "${r.host}/private:1", spec.imagePullSecrets: "${logins + [{'name': 'first'}]}"}]
    - *reached
    - cites: "85cad77156 cda2db23c9 70b04f1f75 ced6c6c5a1"
      steps: [*ready, {exec: Pod/a, run: [cat, /image], has: {output: "private\n"}}]
    - {create: Pod/b, with: [*pod, {spec.containers.c: {image: "${r.host}/private:1", imagePullPolicy: Always}}]}
    - &refused
      get: Pod/b
      wait: 90s
      expect: self.status.containerStatuses.exists(c, c.name == 'c' && c.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff'])
      cites: "70b04f1f75 ced6c6c5a1"

- id: documented/image-pulls/credentials-are-verified
  then: >-
    A pod gets a private image that its node already has without a request to the registry only if its credentials have pulled that
    image before. A preloaded image needs no credentials.
  since: "1.35"
  needs: *needs
  bundled: *loopback
  steps:
    - *host
    - *hosted
    - &verifies
      request: GET /api/v1/nodes/${host.spec.nodeName}/proxy/configz
      has: {body.kubeletconfig.imagePullCredentialsVerificationPolicy: NeverVerifyPreloadedImages}
      otherwise: the kubelet does not show that it has the default policy for the verification of credentials
    - *private
    - *runner
    - *logins
    - *secrets
    - &first
      create: Pod/a
      with:
        - *pod
        - &cached {spec.containers.c: {image: "${r.host}/private:1", imagePullPolicy: IfNotPresent}}
        - spec.imagePullSecrets: "${logins + [{'name': 'first'}]}"
      has: {spec.containers.c.imagePullPolicy: IfNotPresent}
      otherwise: the pod has another pull policy, as with the admission plugin AlwaysPullImages
      setting: admission-plugin/AlwaysPullImages
    - *reached
    - *ready
    - let: {seen: "${size(r.requests)}"}
      create: Pod/same
      with: [*pod, *cached, {spec.imagePullSecrets: "${logins + [{'name': 'first'}]}"}]
    - {<<: *ready, get: Pod/same, expect: size(r.requests) == seen, cites: "81cca81a78"}
    - {create: Pod/new, with: [*pod, *cached, {spec.imagePullSecrets: "${logins + [{'name': 'second'}]}"}]}
    - {<<: *ready, get: Pod/new, expect: "r.requests.exists(q, q.user == 'second')", cites: "d58682aa30 8907ea2cd7"}
    - note: the registry no longer accepts the first login, as after a rotation
      let: {seen: "${size(r.requests)}", accepted: [second]}
      create: Pod/old
      with: [*pod, *cached, {spec.imagePullSecrets: "${logins + [{'name': 'first'}]}"}]
    - {<<: *ready, get: Pod/old, expect: size(r.requests) == seen, cites: "21a6a0b7c3"}
    - {create: Pod/none, with: [*pod, *cached]}
    - {create: Pod/wrong, with: [*pod, *cached, {spec.imagePullSecrets: "${logins + [{'name': 'wrong'}]}"}]}
    - {<<: *refused, get: "Pod/${item}", each: [none, wrong], cites: "d58682aa30 8907ea2cd7 c23a3e41da"}
    - if: "host.spec.containers.exists(c, c.name == 'c' && c.imagePullPolicy == 'Never') && size(logins) == 0"
      note: the test image is preloaded
      list: Event
      fields: involvedObject.name=r,reason=Pulling
      expect: "self.items.all(e, e.involvedObject.fieldPath != 'spec.containers{c}')"
      cites: "c23a3e41da 7d11b73c9b"

- id: documented/image-pulls/rotated-secret-is-not-verified
  then: After the login in a Secret has been replaced by a wrong one, a pod with that Secret still gets the image that it once pulled.
  since: "1.35"
  contradicts: "505d122b16"
  correction: >-
    New credentials in another Secret require a pull. If they replace the old ones in the same Secret, the kubelet accepts them without
    asking the registry.
  needs: *needs
  bundled: *loopback
  steps:
    - *host
    - *hosted
    - *verifies
    - *private
    - *runner
    - *logins
    - *secrets
    - *first
    - *reached
    - *ready
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404}
    - {each: [wrong], update: Secret/first, with: *secret}
    - let: {seen: "${size(r.requests)}"}
      create: Pod/b
      with:
        - *pod
        - *cached
        - {spec.imagePullSecrets: "${logins + [{'name': 'first'}]}", spec.containers.1: {name: witness, image: "${r.host}/witness:1"}}
    - {get: Pod/b, wait: 90s, has: {status.containerStatuses.c.ready: true}, expect: "r.requests.exists(q, q.user == 'wrong')"}
    - expect: "r.requests.slice(seen, size(r.requests)).all(q, q.repository == 'witness' && q.user != 'first')"

- id: documented/image-pulls/parallel-only-between-nodes
  then: Two nodes pull the same image at the same time, and each pulls the images of one pod one after another.
  needs: [nodes>=2, real-containers, disruption, fast-time]
  bundled: *loopback
  steps:
    - *host
    - *hosted
    - create: Pod/r2
      with:
        spec.hostNetwork: true
        spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms:
          - matchFields: [{key: metadata.name, operator: NotIn, values: ["${host.spec.nodeName}"]}]
    - {<<: *hosted, get: Pod/r2, save: other}
    - {each: [r, r2], registry: "${item}", answer: "{'delay': '15s'}"}
    - each: [[a, "${host}"], [b, "${other}"]]
      create: Pod/${item[0]}
      with:
        spec.nodeName: ${item[1].spec.nodeName}
        spec.containers: [{name: a, image: "${r.host}/a:1"}, {name: b, image: "${r.host}/b:1"}]
    - *reached
    - wait: 180s
      note: the registries hold each request for 15 seconds
      expect: "r.requests.exists(a, r2.requests.exists(b, a.repository == b.repository && a.time - b.time < 14000 &&
        b.time - a.time < 14000))"
      cites: "d477e7fa59 f94cc45c35"
    - {wait: 90s, expect: "[r, r2].all(each, size(each.requests.map(q, q.repository).distinct()) == 2)"}
    - expect: >-
        [r, r2].all(each, each.requests.all(a, each.requests.all(b,
        a.repository == b.repository || b.time < a.time || b.time >= a.time + 14900)))
      cites: "926e81f555"

- id: documented/image-pulls/back-off-grows
  then: The kubelet keeps trying to pull an image that is missing, with longer and longer pauses.
  needs: *needs
  bundled: *loopback
  steps:
    - *host
    - *hosted
    - {registry: r, answer: "{}"}
    - {create: Pod/a, with: {spec: {nodeName: "${host.spec.nodeName}"}, spec.containers.c.image: "${r.host}/a:1"}}
    - *reached
    - wait: 400s
      note: the requests of one attempt are less than five seconds apart
      expect: >-
        size(r.requests.filter(b, !r.requests.exists(a, a.time < b.time && b.time < a.time + 5000)).map(q, q.time).distinct()) >= 5
      cites: "8c202caafc"
    - let: {times: "${r.requests.filter(b, !r.requests.exists(a, a.time < b.time && b.time < a.time + 5000)).map(q, q.time).distinct()}"}
    - {expect: "times[4] - times[3] > times[1] - times[0] + 15000", cites: "8c202caafc"}

- id: documented/image-pulls/image-volumes
  then: >-
    The reference of an image volume has the forms of a container's image. With the policy Always, a new pod gets what the tag now means,
    although its node has an image of that name.
  since: "1.35"
  needs: *needs
  bundled: *loopback
  steps:
    - *host
    - *hosted
    - *tags
    - &volumes
      create: Pod/a
      with:
        spec.nodeName: ${host.spec.nodeName}
        spec.volumes: "${references.map(n, {'name': n, 'image': {'reference': r.host + references[n], 'pullPolicy': 'Always'}})}"
        spec.containers.c.volumeMounts: "${references.map(n, {'name': n, 'mountPath': '/' + n})}"
      let: {references: {moving: "/a:moving", untagged: /a}}
    - *reached
    - *ready
    - {exec: Pod/a, run: [cat, /moving/image, /untagged/image], has: {output: "one\nnewest\n"}, cites: "8feaf2cce4 49369da061"}
    - note: the upper layer replaces the file image of the lower one
      exec: Pod/a
      run: [cat, /moving/image, /moving/run-id]
      has: {output: "one\n${own}\n"}
      cites: "b0f322f7d4"
    - {delete: Pod/a}
    - {get: Pod/a, wait: 60s, status: 404}
    - <<: *volumes
      let: {version: two, references: {moving: "/a:moving", digest: "/a@${r.digests.one}", both: "/a:elsewhere@${r.digests.one}"}}
    - *ready
    - {exec: Pod/a, run: [cat, /moving/image], has: {output: "two\n"}, cites: "f7dcd247e2 925e91697c a7b42a06af 1081bcf081 4b1581a217"}
    - {exec: Pod/a, run: [cat, /digest/image, /both/image], has: {output: "one\none\n"}, cites: "8feaf2cce4 49369da061"}

- id: documented/image-pulls/default-registry
  then: An image name without a registry and without a tag means the tag latest in Docker's registry.
  needs: [nodes, real-containers]
  steps:
    - {create: Pod/r}
    - *hosted
    - expect: "image == 'kubeproof/testpod:latest' && host.spec.containers.exists(c, c.name == 'c' && c.imagePullPolicy == 'Never')"
      otherwise: the test image is not preloaded
    - note: the policy Never keeps the node from asking any registry
      create: Pod/a
      with:
        spec.nodeName: ${host.spec.nodeName}
        spec.containers:
          - {name: full, image: "docker.io/kubeproof/testpod:latest", imagePullPolicy: Never}
          - {name: short, image: kubeproof/testpod, imagePullPolicy: Never}
          - {name: tag, image: "kubeproof/testpod:${own}", imagePullPolicy: Never}
          - {name: registry, image: "kubeproof.invalid/kubeproof/testpod:latest", imagePullPolicy: Never}
    - get: Pod/a
      wait: 60s
      has: {status.containerStatuses.full.ready: true, status.containerStatuses.short.ready: true}
      cites: "ebc1d0bdc6 a6b733fbe1"
    - get: Pod/a
      each: [tag, registry]
      wait: true
      has: {"status.containerStatuses.${item}.state.waiting.reason": ErrImageNeverPull}
      cites: "ebc1d0bdc6 a6b733fbe1"

- id: documented/image-pulls/volume-failure-is-reported-for-the-container
  then: If the image of a volume cannot be pulled, the state of the container says so. The pod gets neither a reason nor a message.
  since: "1.35"
  contradicts: "4e2bbeae74 d19c355d7b"
  correction: A failed pull is retried with the back-off of image pulls, and is reported in the waiting state of the container.
  needs: [nodes]
  steps:
    - create: Pod/a
      with:
        spec.volumes: [{name: v, image: {reference: "${missingImage}", pullPolicy: IfNotPresent}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - get: Pod/a
      wait: 120s
      has: {status: {reason: null, message: null}}
      expect: self.status.containerStatuses.exists(c, c.name == 'c' && c.state.waiting.reason in ['ErrImagePull', 'ImagePullBackOff'])
      stays: 3s
