- id: documented/pod-fields-resources/effective-limits
  then: The limit of a pod is the larger of its largest init container and the sum of its containers. stdinOnce is off by default.
  leaveAlone: [resources]
  steps:
    - {create: ResourceQuota/q, with: {spec.hard: {limits.cpu: "10", limits.memory: 10Gi}}}
    - {get: ResourceQuota/q, wait: 60s, has: {status.used: {limits.cpu: "0"}}}
    - create: Pod/a
      wait: true
      with:
        spec.schedulerName: ${own}
        spec.initContainers:
          - {name: i, image: test, resources: {limits: {cpu: 500m, memory: 30Mi}}}
          - {name: j, image: test, resources: {limits: {cpu: 400m, memory: 30Mi}}}
        spec.containers:
          - {name: c, image: test, resources: &small {limits: {cpu: 100m, memory: 20Mi}}}
          - {name: d, image: test, resources: *small}
      save: a
    - if: size(a.spec.containers) == 2 && size(a.spec.initContainers) == 2
      get: ResourceQuota/q
      wait: 60s
      has: {status.used: {limits.cpu: 500m, limits.memory: 40Mi}}
      cites: "846b4f1781"
    - update: Pod/a/ephemeralcontainers
      dry: true
      with: {spec.ephemeralContainers: [{name: e, image: test}]}
      steps:
        - {with: {spec.ephemeralContainers.e.resources: *small}, invalid: spec.ephemeralContainers}
        - {expect: "!self.spec.ephemeralContainers[0].?stdinOnce.orValue(false)", cites: "b3280dd23d"}
    - {expect: "a.spec.containers.all(c, !c.?stdinOnce.orValue(false))", cites: "f3f622ffec"}

- id: documented/pod-fields-resources/device-health-entries
  then: A container's status reports health only for its own claims and requests, and lists each device once.
  since: "1.36"
  steps:
    - create: Pod/a
      with:
        spec: {schedulerName: "${own}", resourceClaims: [{name: r, resourceClaimName: r}, {name: s, resourceClaimName: s}]}
        spec.containers.c.resources.claims: [{name: r, request: one}, {name: s}]
    - update: Pod/a/status
      dry: true
      with:
        status.containerStatuses:
          - name: c
            state: {waiting: {}}
            allocatedResourcesStatus: [{name: "claim:s", resources: [&device {resourceID: a, health: Healthy}]}]
      steps:
        - with: {status.containerStatuses.c.allocatedResourcesStatus.0.name: "${item}"}
          cites: "28b23bf9e7 f72638dea2"
          steps:
            - {each: ["claim:r/one", "claim:s"], status: 200}
            - {each: ["claim:r", "claim:r/two", "claim:s/one", "claim:t", r], invalid: status.containerStatuses}
        - with: {status.containerStatuses.c.allocatedResourcesStatus.0.resources: "${item}"}
          cites: "69bc401174"
          steps:
            - {each: [[*device, {resourceID: b, health: Unhealthy}]], status: 200}
            - {each: [[*device, *device], [{resourceID: a, health: Other}]], invalid: status.containerStatuses}
