# What an experiment may say. It has the form of a CustomResourceDefinition's schema, is read by the same code, and works
# in editors (`kubeproof chaos schema`).
type: object
required: [apiVersion, kind, metadata, spec]
properties:
  apiVersion:
    type: string
    enum: [chaos.kubeproof/v1]
  kind:
    type: string
    enum: [Experiment]
  metadata:
    type: object
  spec:
    type: object
    required: [steadyState]
    properties:
      about:
        type: string
        description: What the experiment shows, in a sentence.
      namespace:
        type: string
        pattern: ^(\.context|[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)$
        description: >-
          The namespace of all objects, probes and faults that name none, and of the journal. The value .context means the
          namespace of the kubeconfig's context.
      runsOn:
        type: array
        minItems: 1
        description: >-
          The clusters that the experiment is meant for. The value stock means --kubernetes, and remote means --kubeconfig.
          If remote is not listed, the experiment is refused there.
        items:
          type: string
          enum: [sim, process, stock, remote]
      seed:
        type: integer
        minimum: 1
        default: 1
        description: Decides all that is drawn, such as targets and times in ranges.
      cluster:
        type: object
        default: {}
        description: The bundled cluster that is started for the experiment. Without effect on other clusters.
        properties:
          members:
            type: integer
            minimum: 1
            maximum: 9
            default: 3
            description: Members of the store.
          nodes:
            type: integer
            minimum: 0
            maximum: 1000
            default: 3
          storeOnly:
            type: boolean
            description: The members of the store, and nothing else.
      objects:
        type: array
        description: Objects that are created before the experiment, and deleted afterwards.
        items:
          type: object
          x-kubernetes-embedded-resource: true
          x-kubernetes-preserve-unknown-fields: true
      load:
        type: object
        required: [workload]
        description: Clients that work meanwhile. What they saw is checked, so that nothing is lost or done twice.
        properties:
          workload:
            type: string
            minLength: 1
            description: Such as register. `kubeproof run --help` lists them.
          clients:
            type: integer
            minimum: 1
            maximum: 1000
            default: 5
          rate:
            type: integer
            minimum: 1
            default: 100
            description: Operations a second, of all clients together.
      steadyState:
        type: array
        minItems: 1
        description: What has to hold before, during and after the faults.
        items:
          type: object
          required: [name]
          properties:
            name:
              type: string
              minLength: 1
              description: What holds, for people.
            object: &object
              type: object
              required: [apiVersion, kind]
              description: An object, or all of a kind if it has no name. `expect` calls it self.
              properties:
                apiVersion:
                  type: string
                  minLength: 1
                kind:
                  type: string
                  minLength: 1
                name:
                  type: string
                  default: ""
                namespace:
                  type: string
                  default: default
                selector:
                  type: string
                  default: ""
                  description: Labels of the objects, such as app=web.
              x-kubernetes-validations:
              - rule: self.name == '' || self.selector == ''
                message: has either a name or a selector
            path: &path
              type: string
              pattern: ^/
              description: >-
                A path of the API server, such as /readyz, that must answer with 200. `expect` calls its answer self. The
                API server leads to Services, too: /api/v1/namespaces/default/services/web:80/proxy/.
            http: &http
              type: object
              required: [url]
              description: A server that must answer. `expect` calls its answer self, read as JSON where it is some.
              properties:
                url:
                  type: string
                  pattern: ^https?://
                status:
                  type: integer
                  minimum: 100
                  maximum: 599
                  description: With which it has to answer. By default, any status of success.
            prometheus: &prometheus
              type: object
              required: [url, query]
              description: >-
                A query in PromQL. `expect` calls its result self, which is a list of {metric, value}, such as
                self.all(each, each.value < 0.01).
              properties:
                url:
                  type: string
                  pattern: ^(https?://|/)
                  description: >-
                    Such as http://prometheus:9090, or a path of the API server that leads there:
                    /api/v1/namespaces/monitoring/services/prometheus:9090/proxy.
                query:
                  type: string
                  minLength: 1
            dns: &dns
              type: object
              required: [name]
              description: A name that must have an IPv4 address. `expect` calls the list of its addresses self.
              properties:
                name:
                  type: string
                  minLength: 1
                  description: A whole one, such as kubernetes.default.svc.cluster.local.
                server:
                  type: string
                  pattern: :[0-9]+$
                  description: Such as 10.96.0.10:53, asked over TCP. By default, the DNS of the bundled cluster.
            key: &key
              type: string
              minLength: 1
              description: A key whose linearizable read the store must answer. `expect` calls its value self, or null.
            command: &command
              type: array
              minItems: 1
              description: A program that must exit with 0. KUBECONFIG leads it to the cluster.
              items:
                type: string
            expect: &expect
              type: string
              minLength: 1
              description: An expression in CEL, such as self.status.availableReplicas >= 2. before is what self was when the faults began.
            mayFailFor:
              type: string
              format: duration
              default: 0s
              description: For how long it may fail during the faults.
          x-kubernetes-validations: &probeRules
          - rule: >-
              [has(self.object), has(self.path), has(self.http), has(self.prometheus), has(self.dns), has(self.key),
              has(self.command)].filter(given, given).size() == 1
            message: needs one of object, path, http, prometheus, dns, key and command
          - rule: "!has(self.command) || !has(self.expect)"
            message: expect needs something that answers
          - rule: "!has(self.prometheus) || has(self.expect)"
            message: prometheus needs expect
      abortIf:
        type: array
        description: The experiment ends at once, and has no verdict, when one of these holds.
        items:
          type: object
          required: [name]
          properties:
            name:
              type: string
              minLength: 1
              description: What must not come, for people.
            object: *object
            path: *path
            http: *http
            prometheus: *prometheus
            dns: *dns
            key: *key
            command: *command
            expect: *expect
          x-kubernetes-validations: *probeRules
      limits:
        type: object
        description: How much faults of pods and nodes may break. One that would go beyond does not begin.
        properties:
          nodes:
            x-kubernetes-int-or-string: true
            description: How many may be broken at a time, such as 1 or 30%.
          pods:
            x-kubernetes-int-or-string: true
            description: How many may be deleted or evicted in all, such as 5 or 10% of those in the namespace.
          time:
            type: string
            format: duration
            description: When all faults end, whatever was planned.
      protected:
        type: object
        description: Faults leave these pods and nodes alone.
        properties:
          namespaces:
            type: array
            description: By default kube-system, on clusters that are not started for the experiment.
            items:
              type: string
          selector:
            type: string
            minLength: 1
            description: Labels of pods and nodes, such as tier=payment.
      contexts:
        type: array
        description: >-
          Of a kubeconfig. On clusters that are not started for it, the experiment runs in these contexts alone, and needs no
          --allow-disruptive there.
        items:
          type: string
          minLength: 1
      programs:
        type: array
        description: Programs of yours that run meanwhile. Their KUBECONFIG leads them through the faults of the API.
        items:
          type: object
          required: [name, command]
          properties:
            name:
              type: string
              minLength: 1
            command:
              type: array
              minItems: 1
              items:
                type: string
      faults:
        type: array
        description: What is broken. Only a file for `kubeproof upgrade` does without.
        minItems: 1
        items:
          type: object
          required: [fault]
          properties:
            name:
              type: string
              minLength: 1
              description: Tells it from others of its kind, and decides what is drawn for it. By default, its place in the list.
            fault:
              type: string
              minLength: 1
              description: Such as kill. `kubeproof chaos faults` lists them.
            target:
              type: string
              minLength: 1
              description: >-
                Such as leader, one, store, kubelet-node-1, or the shape of a partition. For faults of the API, its client:
                controller-manager, or a part of a user agent.
            resource:
              type: string
              minLength: 1
              description: Such as pods. Faults of the API then leave requests for others alone.
            objects:
              type: object
              description: The pods or nodes that a fault chooses from.
              properties:
                kind:
                  type: string
                  enum: [Pod, Node]
                  description: Of faults that agents carry out. Pod by default.
                hosting:
                  type: object
                  required: [selector]
                  description: Selects only the nodes that run such pods when the experiment's faults begin.
                  properties:
                    namespace:
                      type: string
                      minLength: 1
                      default: default
                    selector:
                      type: string
                      minLength: 1
                container:
                  type: string
                  description: The one that such a fault hits. By default, all containers of the pods. .first is the first of each.
                names:
                  type: array
                  minItems: 1
                  description: Only those with one of these names.
                  items:
                    type: string
                namespace:
                  type: string
                  default: default
                selector:
                  type: string
                  default: ""
            object:
              type: object
              required: [apiVersion, kind, name]
              description: The one that change-object, delete-object or restart-workload hits.
              properties:
                apiVersion:
                  type: string
                  minLength: 1
                kind:
                  type: string
                  minLength: 1
                name:
                  type: string
                  minLength: 1
                namespace:
                  type: string
                  default: default
            patch:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              description: A JSON merge patch, for change-object, tampered-read and tampered-write.
            effect:
              type: string
              enum: [NoSchedule, PreferNoSchedule, NoExecute]
              description: Of a taint. NoExecute by default.
            optional:
              type: boolean
              description: The run has a verdict even if this fault has no effect or ends early, provided that another one has an effect.
            force:
              type: boolean
              description: >-
                Allows drain and taint to evict pods without an owner, which are then lost for good. Allows full-disk and
                memory of pods to exhaust the disk or the memory of their node.
            gracePeriod:
              type: string
              format: duration
              description: Of delete-pods, such as 0s. By default, that of each pod.
            draw:
              type: string
              minLength: 1
              description: Faults that have the same word here draw the same targets and times. By default, its name.
            count:
              x-kubernetes-int-or-string: true
              description: How many of the objects, such as 1, 50% or all. For a component as the target, the default is all.
              default: 1
            at:
              type: string
              default: 0s
              description: When it begins, such as 2s, or 1s-5s for a time that is drawn.
            for:
              type: string
              default: 2s
              description: How long it lasts, in the same form.
            amount:
              type: string
              format: duration
              description: How late packets or answers are, how far a clock is off, and the like.
            component:
              type: string
              enum: [kubelet, runtime]
              description: The program of a node that is hit.
            peer:
              type: string
              description: Addresses, ranges or hosts, such as 10.0.0.0/8,db.example.com, whose packets are hit. By default, all.
            peers:
              type: object
              description: Instead of peer, the pods or nodes whose addresses are meant, as they are when the fault begins.
              properties:
                kind:
                  type: string
                  enum: [Pod, Node]
                  default: Pod
                namespace:
                  type: string
                  minLength: 1
                  default: default
                selector:
                  type: string
                  default: ""
                names:
                  type: array
                  minItems: 1
                  items:
                    type: string
                count:
                  x-kubernetes-int-or-string: true
                  default: all
            port:
              type: integer
              minimum: 1
              maximum: 65535
              description: At either end of a connection.
            direction:
              type: string
              enum: [in, out]
              description: Only packets or connections that come to the target, or only those that leave it.
            host:
              type: string
              minLength: 1
              description: The names that wrong-dns hits, such as *.example.com. By default, all.
            answer:
              type: string
              minLength: 1
              description: What they get. An address, that of another host, SERVFAIL, or by default NXDOMAIN.
            path:
              type: string
              minLength: 1
              description: Of the HTTP requests that are hit, such as /cart/*. By default, all.
            method:
              type: string
              pattern: ^[A-Z]+$
              description: Of the HTTP requests that are hit, such as POST. By default, all.
            status:
              type: integer
              minimum: 200
              maximum: 599
              description: Of their responses. 503 by default for http-error.
            headers:
              type: object
              description: Set in their responses.
              additionalProperties:
                type: string
            body:
              type: string
              description: Of their responses.
            calls:
              type: array
              minItems: 1
              description: System calls, such as connect. For io-error and io-delay, some of open, read, write and sync.
              items:
                type: string
            error:
              type: string
              minLength: 1
              description: With which calls fail, such as ENOSPC. EIO by default.
            after:
              type: integer
              minimum: 0
              description: So many of the calls pass before the first one is hit.
            folder:
              type: string
              pattern: ^/
              description: On the disk that is hit, as the container sees it.
            size:
              x-kubernetes-int-or-string: true
              description: >-
                How many CPUs, how many bytes such as 200Mi, or how many bytes a second. For memory and full-disk also a
                share, such as 80%, of the container's limit or the node's capacity.
            probability:
              type: number
              exclusiveMinimum: true
              minimum: 0
              maximum: 1
              description: Of each packet, request or call to be hit.
            when:
              type: object
              description: Begins with an event, and `at` counts from there.
              x-kubernetes-validations:
              - rule: >-
                  [has(self.apiVersion), has(self.kind), has(self.name), has(self.expect)]
                  .all(given, given != has(self.entry))
                message: needs either entry, or apiVersion, kind, name and expect
              properties:
                entry:
                  type: integer
                  minimum: 1
                  description: The leader of the store has committed so many entries of its log since the faults began.
                apiVersion:
                  type: string
                  minLength: 1
                kind:
                  type: string
                  minLength: 1
                name:
                  type: string
                  minLength: 1
                namespace:
                  type: string
                  default: default
                expect:
                  type: string
                  minLength: 1
                  description: An expression in CEL about the object, which it calls self.
                times:
                  type: integer
                  minimum: 1
                  default: 1
                  description: How many changes of the object have to fulfil it.
      settle:
        type: string
        format: duration
        description: >-
          How long the steady state must hold after the faults to count as recovered. The default is 1s on clusters that are
          started for the experiment, and 5s on others, or 15s if a kubelet may have been unable to report.
      recoverWithin:
        type: string
        format: duration
        default: 30s
        description: How long it may take until the steady state holds again after the last fault.
