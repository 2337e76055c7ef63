- id: documented/events-and-leases/required-fields
  then: A new Event needs an action and an instance of at most 128 characters each, and one of the two types.
  steps:
    - create: Event/a
      apiVersion: events.k8s.io/v1
      dry: true
      from: &event
        eventTime: "2026-01-01T00:00:00.000000Z"
        regarding: {kind: ConfigMap, namespace: "${ns}", name: a}
        reportingController: example.com/test
        reportingInstance: a
        action: Test
        reason: Tested
        type: Normal
      let: {long: "${lists.range(128).map(i, 'a').join()}"}
      steps:
        - each: [action, reportingInstance]
          cites: "32ac06d370 c21bc4c4d7"
          steps:
            - {with: {"${item}": "${long}"}, status: 200}
            - {with: {"${item}": "${long}a"}, invalid: "${item}"}
            - {with: {"${item}": ""}, invalid: "${item}"}
        - with: {type: "${item}"}
          steps:
            - {each: [Normal, Warning], status: 200, cites: "03c90092fc"}
            - {each: [Other], invalid: type, cites: "03c90092fc"}
            - {each: [""], invalid: type, cites: "370d37988b"}
- id: documented/events-and-leases/deprecated-fields
  then: The deprecated fields of an Event show the count, times and source that were written through the core API.
  steps:
    - create: Event/a
      apiVersion: v1
      from:
        involvedObject: {kind: ConfigMap, namespace: "${ns}", name: a}
        count: 3
        firstTimestamp: "2026-01-01T00:00:00Z"
        lastTimestamp: "2026-01-02T00:00:00Z"
        source: {component: a, host: b}
    - get: Event/a
      apiVersion: events.k8s.io/v1
      steps:
        - {has: {deprecatedCount: 3}, cites: "64a69c16c9"}
        - {has: {deprecatedFirstTimestamp: "2026-01-01T00:00:00Z"}, cites: "1d2d675094"}
        - {has: {deprecatedLastTimestamp: "2026-01-02T00:00:00Z"}, cites: "d805ac41e0"}
        - {has: {deprecatedSource: {component: a, host: b}}, cites: "65e3d54872"}
- id: documented/events-and-leases/series
  then: A single Event has no series, and a series counts at least two occurrences and needs the time of the last.
  steps:
    - {create: Event/a, apiVersion: events.k8s.io/v1, from: *event, has: {series: null}, cites: "2e310f6e3f"}
    - {get: Event/a, apiVersion: v1, has: {series: null}, cites: "bb3d29054d"}
    - let: {series: {count: 2, lastObservedTime: "2026-01-02T00:00:00.000000Z"}}
      update: Event/a
      apiVersion: events.k8s.io/v1
      with: {series: "${series}"}
      steps:
        - {with: {series.count: 1}, invalid: series.count, cites: "2e310f6e3f"}
        - {with: {series.lastObservedTime: null}, invalid: series.lastObservedTime}
        - {has: {series: "${series}"}, cites: "2e310f6e3f"}
    - {get: Event/a, apiVersion: v1, has: {series: "${series}"}, cites: "bb3d29054d"}
- id: documented/events-and-leases/kubelet-events
  then: The events of a kubelet name it and its node, and a repeated one keeps its first time and advances its last.
  needs: [nodes]
  steps:
    - create: Pod/a
      with: {spec.containers.c.readinessProbe: {tcpSocket: {port: 81}, periodSeconds: 1}}
    - {get: Pod/a, wait: true, has: {status.phase: Running}, save: pod}
    - &events
      list: Event
      apiVersion: v1
      fields: involvedObject.name=a,reason=Unhealthy
      wait: true
      has: {items.0.type: Warning}
      cites: "6975ffb26f"
    - let: {first: "${self.items[0]}"}
      steps:
        - {expect: "first.source.component == 'kubelet'", cites: "0a3d26b30e dbd738f300"}
        - {expect: first.source.host == pod.spec.nodeName, cites: "632858f259"}
        - {expect: "first.reportingComponent.endsWith('kubelet')", cites: "13d25c71ca"}
        - {expect: first.reportingInstance.contains(pod.spec.nodeName), cites: "7dcae2e630"}
    - get: Event/${first.metadata.name}
      apiVersion: v1
      wait: true
      has: {firstTimestamp: "${first.firstTimestamp}"}
      expect: self.count > first.count && timestamp(self.lastTimestamp) > timestamp(first.lastTimestamp)
      cites: "82e19b1e12 4aaf341d1b"
    - {<<: *events, fields: "involvedObject.name=a,reason=Started", has: {items.0.type: Normal}}
- id: documented/events-and-leases/scheduler-events
  then: The event of a scheduling decision has its time and the name of the scheduler.
  steps:
    - {create: Pod/a, with: {spec.nodeSelector: {example.com/none: "${own}"}}, save: pod}
    - &decisions
      list: Event
      apiVersion: events.k8s.io/v1
      fields: regarding.name=a,reason=FailedScheduling
      wait: true
      expect: size(self.items) > 0
    - &newer
      list: Event
      apiVersion: events.k8s.io/v1
      fields: regarding.name=a,reason=FailedScheduling
      expect: self.items.all(e, e.eventTime != null)
      otherwise: the event has no eventTime, as with a scheduler that uses the older API of Events
      setting: scheduler/events-api
    - let: {event: "${self.items[0]}"}
      steps:
        - {expect: event.reportingController == pod.spec.schedulerName, cites: "aad2690667"}
        - expect:
            - timestamp(event.eventTime) >= timestamp(pod.metadata.creationTimestamp) - duration('5s')
            - timestamp(event.eventTime) <= timestamp(event.metadata.creationTimestamp) + duration('5s')
          cites: "77b18150f9"
        - {get: "Event/${event.metadata.name}", apiVersion: v1, has: {eventTime: "${event.eventTime}"}, cites: "7f495e312d"}
- id: documented/events-and-leases/node-leases
  then: The node of a running pod has a Lease of its name in kube-node-lease, which it owns and keeps renewing.
  needs: [nodes]
  steps:
    - {create: Pod/a}
    - {get: Pod/a, wait: true, has: {status.phase: Running}, save: pod}
    - get: Lease/${pod.spec.nodeName}
      in: kube-node-lease
      steps:
        - {has: {spec.holderIdentity: "${pod.spec.nodeName}"}, save: first, cites: "d0e5a8fd18 0311c1d299 6c565db594"}
        - {has: {metadata.ownerReferences: [{kind: Node, name: "${pod.spec.nodeName}"}]}, cites: "b6f84421c8"}
        - {wait: 60s, expect: timestamp(self.spec.renewTime) > timestamp(first.spec.renewTime), cites: "41104d91b4"}
    - {list: Node, save: nodes}
    - note: only the nodes of a running kubelet have a Lease
      list: Lease
      in: kube-node-lease
      wait: true
      expect: >-
        nodes.items.filter(n, n.status.?nodeInfo.?kubeletVersion.orValue('') != '' &&
        n.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.?reason.orValue('') == 'KubeletReady'))
        .all(n, self.items.exists(l, l.metadata.name == n.metadata.name))
      cites: "d0e5a8fd18 0311c1d299 6c565db594 f3499f70ae"
- id: documented/events-and-leases/server-identity
  then: Each API server holds a labelled Lease in kube-system, which is named by a hash and tells its host.
  bundled: has no identity Lease of the API server
  steps:
    - list: Lease
      in: kube-system
      labels: apiserver.kubernetes.io/identity=kube-apiserver
      steps:
        - {expect: "size(self.items) > 0 && self.items.all(l, l.spec.holderIdentity != '')", cites: "98b86af49b 599c030e4b"}
        - {expect: "self.items.all(l, l.metadata.name.matches('^apiserver-[a-z0-9]{26,}$'))", cites: "e7edf1279b"}
        - {expect: "self.items.all(l, l.metadata.labels['kubernetes.io/hostname'] != '')"}
- id: documented/events-and-leases/lease-of-a-deleted-node
  then: The Lease that a Node owns is collected with the Node.
  needs: [disruption]
  steps:
    - {create: "Node/${own}", with: {spec.taints: [{key: "${own}", effect: NoSchedule}]}, save: node}
    - create: Lease/${own}
      with: {metadata.ownerReferences: [{apiVersion: v1, kind: Node, name: "${own}", uid: "${node.metadata.uid}"}]}
    - {get: "Lease/${own}", stays: 1s}
    - {delete: "Node/${own}"}
    - {get: "Lease/${own}", wait: true, status: 404, cites: "b6f84421c8"}
- id: documented/events-and-leases/container-of-an-event
  then: An event about a container names it in the field path of its reference.
  needs: [nodes]
  steps:
    - {create: Pod/a, with: {spec.containers.c.readinessProbe: {tcpSocket: {port: 81}, periodSeconds: 1}}}
    - {get: Pod/a, wait: true, has: {status.phase: Running}}
    - {<<: *events, has: {items.0.involvedObject.fieldPath: "spec.containers{c}"}, cites: "b74a79831e"}
- id: documented/events-and-leases/scheduler-instance
  then: The event of a scheduling decision tells which instance of the scheduler made it.
  steps:
    - {create: Pod/a, with: {spec.nodeSelector: {example.com/none: "${own}"}}}
    - *decisions
    - *newer
    - {<<: *decisions, expect: "self.items.all(e, !(e.reportingInstance in ['', e.reportingController]))", cites: "98e769cf48"}
