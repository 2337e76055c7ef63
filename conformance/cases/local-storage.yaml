- id: documented/local-storage/quantities
  then: Ephemeral storage is a quantity of bytes, with decimal or binary suffixes or an exponent, and a quota counts it so.
  steps:
    - each:
        - {name: decimal, sizes: [1E, 2P, 3T, 4G, 5M, 6k, "7"], bytes: "1002003004005006007"}
        - {name: binary, sizes: [1Ei, 1Pi, 1Ti, 1Gi, 1Mi, 1.5Ki], bytes: "1154048505100109312"}
        - {name: exponent, sizes: ["129e6", 1.5k], bytes: "129001500"}
        - {name: fraction, sizes: [400m, 400m, 400m, 400m, 400m], bytes: "2"}
      steps:
        - create: Pod/${item.name}
          with:
            spec.schedulingGates: [{name: example.com/a}]
            spec.containers: >-
              ${[0, 1, 2, 3, 4, 5, 6].filter(i, i < size(item.sizes)).map(i,
              {'name': 'c' + string(i), 'image': 'test', 'resources': {'limits': {'ephemeral-storage': item.sizes[i]}}})}
        - {create: "ResourceQuota/${item.name}", from: {spec: {hard: {requests.ephemeral-storage: 4Ei, limits.ephemeral-storage: 4Ei}}}}
        - get: ResourceQuota/${item.name}
          wait: 60s
          expect: size(self.status.used) == 2 && self.status.used.all(k, quantity(self.status.used[k]).compareTo(quantity(item.bytes)) == 0)
          cites: "ad92c83ce1 079575c19d ac8f6a8222 7fe8894feb 4e6a27f62a"
        - {delete: "ResourceQuota/${item.name}"}
        - {delete: "Pod/${item.name}"}
        - {get: "Pod/${item.name}", wait: true, status: 404}

- id: documented/local-storage/eviction
  then: >-
    A pod is evicted when its writable layers and its emptyDir exceed the sum of its containers' limits. Memory volumes, hostPath
    volumes and deleted files do not count.
  needs: [nodes, real-containers, fast-time]
  leaveAlone: [resources, security]
  steps:
    - create: Pod/${item.name}
      with:
        - spec.restartPolicy: Never
          spec.containers.c:
            args: [fill, /v/file, --megabytes=6]
            resources: {limits: {ephemeral-storage: 4Mi}}
            volumeMounts: [{name: v, mountPath: /v}]
          spec.volumes: [{name: v, emptyDir: {}}]
        - ${item.change}
      each:
        - {name: memory, change: {spec.volumes.v.emptyDir.medium: Memory}}
        - {name: host, change: {spec.volumes.v: {emptyDir: null, hostPath: {path: "/tmp/${own}", type: DirectoryOrCreate}}}}
        - {name: deleted, change: {spec.containers.c.args: [fill, /v/file, --megabytes=6, --deleted, --after=3s]}}
        - {name: within-sum, change: {spec.containers.1: {name: d, image: test, resources: {limits: {ephemeral-storage: 4Mi}}}}}
        - name: over-sum
          change:
            spec.containers.1: {name: d, image: test, args: [fill, /tmp/file, --megabytes=3], resources: {limits: {ephemeral-storage: 4Mi}}}
        - {name: volume, change: {}}
    - get: Pod/${item}
      wait: 240s
      note: only an eviction ends these containers, and they then exit with 0
      expect: self.status.phase in ['Failed', 'Succeeded']
      steps:
        - {each: [volume], cites: "7a419a61a5 04bd7f7936 ebcd576fa9 2e1e862aaa"}
        - {each: [over-sum], cites: "8eb53964fb e5db546c43"}
    - list: Event
      each: [volume, over-sum]
      fields: "involvedObject.name=${item},reason=Evicted"
      wait: true
      expect: size(self.items) > 0
    - get: Pod/${item}
      has: {status.phase: Running}
      steps:
        - {each: [memory], stays: 15s, cites: "7a419a61a5 62015f53ba"}
        - {each: [within-sum], cites: "8eb53964fb"}
        - {each: [host], cites: "ded40cac14"}
        - {each: [deleted], cites: "456c62edf7"}
    - {exec: Pod/host, run: [write, /v/file, ""], note: clean up}

- id: documented/local-storage/logs-count
  then: The log of a container counts toward its limit of ephemeral storage.
  needs: [nodes, real-containers, fast-time]
  leaveAlone: [resources, security]
  steps:
    - create: Pod/${item}
      each: [quiet, loud]
      with:
        spec.restartPolicy: Never
        spec.containers.c: {resources: {limits: {ephemeral-storage: 1Mi}}}
        spec.containers.1: {name: d, image: test, resources: {limits: {ephemeral-storage: 64Mi}}}
    - {get: "Pod/${item}", each: [quiet, loud], wait: 60s, has: {status.conditions.Ready.status: "True"}}
    - note: two megabytes go to the output of the container's first process
      let: {x8: xxxxxxxx}
      exec: Pod/loud
      run: [repeat, "64", write, /proc/1/fd/1, "${x8.replace('x', x8).replace('x', x8).replace('x', x8).replace('x', x8)}\n"]
    - {get: Pod/loud, wait: 180s, expect: "self.status.phase in ['Failed', 'Succeeded']", cites: "b94272f1ed"}
    - {get: Pod/quiet, has: {status.phase: Running}}

- id: documented/local-storage/memory-volume-counts-as-memory
  then: A container that writes more than its memory limit to a memory volume is killed, and one that writes less is not.
  needs: [nodes, real-containers]
  steps:
    - create: Pod/a
      with:
        spec.restartPolicy: Never
        spec.volumes: [{name: v, emptyDir: {medium: Memory}}]
        spec.containers:
          - &writer
            name: c
            image: test
            args: [fill, /v/c, --megabytes=48, --after=1s]
            resources: {limits: {memory: 32Mi, ephemeral-storage: 1Gi}}
            volumeMounts: [{name: v, mountPath: /v}]
          - {<<: *writer, name: d, args: [fill, /v/d, --megabytes=8], resources: {limits: {memory: 96Mi}}}
    - get: Pod/a
      wait: 60s
      has: {status.containerStatuses.c.state.terminated.exitCode: 137, status.containerStatuses.d.state.running: {}}
      cites: "7bb205f16d 62015f53ba"
