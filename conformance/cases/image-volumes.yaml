- id: documented/image-volumes/fields
  then: An image volume has one of three pull policies, with a default by its tag, and needs a reference in a pod.
  since: "1.35"
  steps:
    - create: Deployment/a
      dry: true
      with: {spec.template.spec.volumes: [{name: v, image: {reference: "example.invalid/a:1"}}]}
      steps:
        - each: [["example.invalid/a:latest", Always], ["example.invalid/a:1", IfNotPresent]]
          with: {spec.template.spec.volumes.v.image.reference: "${item[0]}"}
          has: {spec.template.spec.volumes.v.image.pullPolicy: "${item[1]}"}
        - with: {spec.template.spec.volumes.v.image.pullPolicy: "${item}"}
          cites: "df7bd0722f"
          steps:
            - {each: [Always, Never, IfNotPresent], has: {spec.template.spec.volumes.v.image.pullPolicy: "${item}"}}
            - {each: [Sometimes], invalid: spec.template.spec.volumes}
    - {create: Pod/a, dry: true, with: {spec.volumes: [{name: v, image: {reference: "${image}", pullPolicy: Never}}]}}
    - {create: Pod/a, dry: true, with: {spec.volumes: [{name: v, image: {pullPolicy: Never}}]}, invalid: spec.volumes, cites: "4b127ff0fa"}

- id: documented/image-volumes/template-needs-a-reference
  then: The template of a workload is rejected if its image volume has no reference.
  since: "1.37"
  contradicts: "372e52de61 fb299bb303"
  correction: In 1.37, the reference is required in the pod templates of Deployments and StatefulSets, as it is in pods.
  steps:
    - create: ${item}/a
      each: [Deployment, StatefulSet]
      dry: true
      steps:
        - {with: {spec.template.spec.volumes: [{name: v, image: {reference: "example.invalid/a:1"}}]}, has: {metadata.name: a}}
        - {with: {spec.template.spec.volumes: [{name: v, image: {}}]}, invalid: spec.template.spec.volumes}

- id: documented/image-volumes/pull-policy-without-tag
  then: An image volume whose reference has no tag gets the pull policy Always.
  since: "1.35"
  contradicts: "d87ad150f9 4b110a8acc"
  correction: The default is Always if the tag is latest, or if the reference has neither a tag nor a digest. Otherwise, it is IfNotPresent.
  steps:
    - create: Deployment/a
      dry: true
      with: {spec.template.spec.volumes: [{name: v, image: {reference: example.invalid/a}}]}
      has: {spec.template.spec.volumes.v.image.pullPolicy: Always}

- id: documented/image-volumes/shows-the-image
  then: An image volume shows the files that a container of the same image has, also through a subPath, and fsGroup does not change them.
  since: "1.35"
  needs: [nodes, real-containers]
  leaveAlone: [security]
  steps:
    - create: Pod/a
      with:
        spec.securityContext: {fsGroup: 4321, fsGroupChangePolicy: Always}
        spec.volumes: [{name: v, image: {reference: "${image}", pullPolicy: IfNotPresent}}]
        spec.containers.c.env: [{name: PART, value: bin}]
        spec.containers.c.volumeMounts:
          - {name: v, mountPath: /v}
          - {name: v, mountPath: /part, subPath: bin}
          - {name: v, mountPath: /expression, subPathExpr: $(PART)}
    - {get: Pod/a, wait: 60s, has: {status.phase: Running}, cites: "99d7124860 6555205d9a"}
    - {exec: Pod/a, run: [files, /bin], has: {exitCode: 0}, save: root}
    - exec: Pod/a
      run: [files, "${item}"]
      expect: >-
        self.exitCode == 0 &&
        sets.equivalent(self.output.split('\n').filter(l, l.startsWith('  ')), root.output.split('\n').filter(l, l.startsWith('  ')))
      steps:
        - {each: [/v/bin], cites: "99d7124860 6555205d9a 4b676b37b4 ec9cabaac5"}
        - {each: [/part, /expression], cites: "6cd12fd0fa"}
    - exec: Pod/a
      run: [files, /v, /v/bin]
      expect: "self.exitCode == 0 && !self.output.contains(':4321 ')"
      cites: "b9bfe4cc3c 2da50d49dc"
    - {get: Pod/a, save: first}
    - create: Pod/local
      with:
        spec.nodeName: ${first.spec.nodeName}
        spec.volumes: [{name: v, image: {reference: "${image}", pullPolicy: Never}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - cites: "a9c5705c78 5a4b439b6a 9828b7293e"
      steps:
        - {get: Pod/local, wait: 60s, has: {status.phase: Running}}
        - {exec: Pod/local, run: [files, /v/bin], has: {exitCode: 0}}

- id: documented/image-volumes/missing-image
  then: The container of an image volume whose image is missing is not created, and the status tells whether a pull was tried.
  since: "1.35"
  needs: [nodes]
  steps:
    - &missing
      create: Pod/${item.lowerAscii()}
      each: [Always, IfNotPresent, Never]
      with:
        spec.volumes: [{name: v, image: {reference: "${missingImage}", pullPolicy: "${item}"}}]
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v}]
    - get: Pod/${item}
      wait: 5m
      let: {pulled: [ErrImagePull, ImagePullBackOff]}
      expect: >-
        self.status.containerStatuses.exists(c, c.name == 'c' && has(c.state.waiting.message) &&
        c.state.waiting.reason in (item == 'never' ? ['ErrImageNeverPull'] : pulled))
      steps:
        - {each: [always], cites: "20de2b3cd5 9828b7293e"}
        - {each: [ifnotpresent], cites: "8c1bf4a592 d13b50368b ade20aef59"}
        - {each: [never], cites: "a9c5705c78 ea26c5761a 5a4b439b6a 9828b7293e ade20aef59"}

- id: documented/image-volumes/missing-image-leaves-the-pod-pending
  then: A pod whose image volume cannot be resolved stays Pending.
  since: "1.35"
  contradicts: "98b6e6cf59 82234da93a 947010fdb4"
  correction: If the image is not available, the pod stays Pending and its container waits, while the kubelet keeps trying.
  needs: [nodes]
  steps:
    - *missing
    - get: Pod/${item}
      each: [always, ifnotpresent, never]
      wait: 5m
      stays: 2s
      has: {status.phase: Pending}
      expect: self.status.containerStatuses.exists(c, c.name == 'c' && c.state.waiting.reason.contains('Pull'))
