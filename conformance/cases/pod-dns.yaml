- id: documented/pod-dns/merged-configuration
  then: The servers, search domains and options of dnsConfig are added to those of the policy without duplicates, and its options win.
  needs: [real-containers]
  steps:
    - &base
      steps:
        - {create: Pod/a}
        - {get: Pod/a, wait: 120s, has: &ready {status.conditions.Ready.status: "True"}, save: a}
        - {exec: Pod/a, run: &resolver [cat, /etc/resolv.conf], save: base}
        - let:
            servers: "${base.output.findAll('nameserver .*').map(l, l.substring(11))}"
            searches: "${base.output.find('search .*').substring(7).split(' ')}"
        - let: {suffix: "${searches[0]}"}
    - create: Pod/b
      with:
        spec.nodeName: ${a.spec.nodeName}
        spec.dnsConfig:
          nameservers: [192.0.2.1, "${servers[0]}"]
          searches: [a.example.com, "${suffix}"]
          options: [{name: edns0}, {name: edns0}]
    - {create: Pod/c, with: {spec.dnsConfig.options: [{name: ndots, value: "2"}]}}
    - {each: [b, c], get: "Pod/${item}", wait: 120s, has: *ready}
    - exec: Pod/b
      run: *resolver
      steps:
        - expect: self.output.findAll('nameserver .*').map(l, l.substring(11)) == servers + ['192.0.2.1']
          cites: "69c19c1bf0 0fb9b96671 0894a11ddd 04e6dde5ce"
        - expect: self.output.find('search .*').substring(7).split(' ') == searches + ['a.example.com']
          cites: "993365f112 d6ee95777d 42440c2acd bc22cfbd54 04e6dde5ce"
        - expect: >-
            self.output.find('options .*').split(' ').sort() ==
            (base.output.find('options .*').split(' ') + ['edns0']).distinct().sort()
          cites: "58a307d57d 38967db04c 5fb16d3a66 c005884110 04e6dde5ce"
    - {exec: Pod/c, run: *resolver, expect: "self.output.findAll('ndots:[0-9]+') == ['ndots:2']", cites: "9a9cc5a219"}

- id: documented/pod-dns/configuration-limits
  then: A pod can list 32 search domains of 2048 characters in all, and an option needs a name but no value.
  steps:
    - create: Pod/a
      dry: true
      steps:
        - with: {spec.dnsConfig.searches: "${lists.range(item).map(i, 'd' + string(i))}"}
          cites: "f88927d2b0 61209b507a"
          steps: [{each: [32], status: 200}, {each: [33], invalid: spec.dnsConfig.searches}]
        - note: the domains count with a space between them
          let: {domains: "${lists.range(31).map(i, lists.range(61).map(j, 'a').join() + string(i + 10))}"}
          with: {spec.dnsConfig.searches: "${domains + ['b.' + lists.range(item).map(j, 'a').join()]}"}
          cites: "61209b507a"
          steps: [{each: [62], status: 200}, {each: [63], invalid: spec.dnsConfig.searches}]
        - {with: {spec.dnsConfig.options: [{name: a}, {name: b, value: c}]}, status: 200, cites: "bb4275347f"}
        - {with: {spec.dnsConfig.options: [{value: c}]}, invalid: spec.dnsConfig.options, cites: "bb4275347f"}

- id: documented/pod-dns/policies
  then: On the host's network, ClusterFirst gives the same settings as Default, and only ClusterFirstWithHostNet gives the cluster's DNS.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - *base
    - {expect: "suffix.startsWith(ns + '.svc.')", cites: "707c586a01"}
    - with: {spec.nodeName: "${a.spec.nodeName}"}
      steps:
        - {create: Pod/b, with: {spec.dnsPolicy: Default}}
        - {create: Pod/c, with: {spec: {hostNetwork: true, dnsPolicy: ClusterFirst}}}
        - {create: Pod/d, with: {spec: {hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet}}}
    - {each: [b, c, d], get: "Pod/${item}", wait: 120s, has: *ready}
    - run: *resolver
      steps:
        - {exec: Pod/b, expect: "!self.output.contains(suffix)", save: plain, cites: "a95ae52f45"}
        - {exec: Pod/c, has: {output: "${plain.output}"}, cites: "5c6a50d93f 707c586a01"}
        - {exec: Pod/d, has: {output: "${base.output}"}, cites: "1d7d7d686d e5fcbccd79"}

- id: documented/pod-dns/options-on-host-network
  then: The options of dnsConfig apply on the host's network under the default policy too.
  needs: [real-containers]
  leaveAlone: [security]
  contradicts: "e7f657f4d4"
  correction: On the host's network, ClusterFirstWithHostNet is needed for the cluster's DNS. The options of dnsConfig always apply.
  steps:
    - {create: Pod/a, with: {spec: {hostNetwork: true, dnsConfig: {options: [{name: ndots, value: "7"}]}}}}
    - {get: Pod/a, wait: 120s, has: *ready}
    - {exec: Pod/a, run: *resolver, expect: "self.output.contains('ndots:7')"}

- id: documented/pod-dns/default-policy
  then: A pod with the policy Default has the name servers of the file that its kubelet is configured with.
  bundled: does not show its file of DNS settings at /configz
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {spec.dnsPolicy: Default}}
    - {get: Pod/a, wait: 120s, has: *ready, save: a}
    - request: GET /api/v1/nodes/${a.spec.nodeName}/proxy/configz
      expect: self.body.kubeletconfig.resolvConf != ''
      save: config
      otherwise: the kubelet does not show its file of DNS settings
    - create: Pod/b
      with:
        spec: {nodeName: "${a.spec.nodeName}", volumes: [{name: v, hostPath: {path: "${config.body.kubeletconfig.resolvConf}", type: File}}]}
        spec.containers.c.volumeMounts: [{name: v, mountPath: /v, readOnly: true}]
    - {get: Pod/b, wait: 60s, has: *ready,
       otherwise: a pod that mounts the resolver file does not become ready, setting: node/host-path-access}
    - let: {listed: "output.findAll(r'(?m)^nameserver\\s+\\S+').map(l, l.substring(10).trim()).distinct()"}
    - {exec: Pod/b, run: [cat, /v], save: node, expect: "size(self.${listed}) <= 3", otherwise: the file has more servers than a pod gets}
    - exec: Pod/a
      run: *resolver
      note: a runtime may replace empty settings with those of its machine, but not with those of the cluster
      expect: >-
        self.${listed} == node.${listed} ||
        node.${listed} == [] && !sets.intersects(self.${listed}, config.body.kubeletconfig.?clusterDNS.orValue([]))
      cites: "a95ae52f45"

- id: documented/pod-dns/host-names
  then: A pod's host name is its name or its hostname field. It has a domain only with a subdomain, which setHostnameAsFQDN then includes.
  needs: [real-containers]
  steps:
    - *base
    - {create: Pod/b, with: {spec: {hostname: foo, subdomain: bar}}}
    - {create: Pod/c, with: {spec: {hostname: foo, subdomain: bar, setHostnameAsFQDN: true}}}
    - {create: Pod/d, with: {spec: {hostname: foo, setHostnameAsFQDN: true}}}
    - {each: [b, c, d], get: "Pod/${item}", wait: 120s, has: *ready}
    - run: &hostname [cat, /proc/sys/kernel/hostname]
      steps:
        - {exec: Pod/a, has: {output: "a\n\n"}, cites: "a344be7175"}
        - {exec: Pod/b, has: {output: "foo\n\n"}, cites: "a344be7175 d7cbe10653 23f7545b78 0cee3e31f2"}
        - {exec: Pod/c, has: {output: "foo.bar.${suffix}\n\n"}, cites: "95498b48bf"}
        - {exec: Pod/d, has: {output: "foo\n\n"}, cites: "ea3bacf369"}
    - note: the first name after the address is the fully qualified one
      run: &hosts [cat, /etc/hosts]
      steps:
        - {exec: Pod/b, expect: &qualified 'self.output.matches(r"\d\s+foo\.bar\." + suffix)', cites: "23f7545b78 0cee3e31f2"}
        - {exec: Pod/c, expect: *qualified, cites: "95498b48bf"}
        - {exec: Pod/d, expect: "self.output.contains('foo') && !self.output.contains('foo.')", cites: "9c9885488a"}

- id: documented/pod-dns/long-host-name
  then: A pod whose fully qualified name is to be its host name but has more than 64 characters stays pending and gets warnings.
  needs: [nodes]
  steps:
    - {create: Pod/a, with: {spec: {hostname: &long "${lists.range(60).map(i, 'a').join()}", subdomain: bar, setHostnameAsFQDN: true}}}
    - {create: Pod/b, with: {spec: {hostname: *long, subdomain: bar}}}
    - {get: Pod/b, wait: 120s, has: *ready}
    - {list: Event, fields: "involvedObject.name=a,type=Warning,reason!=FailedScheduling", wait: 120s, expect: "size(self.items) > 0",
       cites: "c5bbd9e272"}
    - get: Pod/a
      wait: true
      stays: 2s
      has: {status.phase: Pending}
      expect: >-
        self.status.containerStatuses.exists(c, c.name == 'c' &&
        c.state.waiting.reason == (has(self.spec.initContainers) ? 'PodInitializing' : 'ContainerCreating'))
      cites: "6b7b1f9c96 c5bbd9e272"

- id: documented/pod-dns/host-name-override
  then: The field hostnameOverride sets the host name but not the DNS record, is a short DNS subdomain, and excludes two other settings.
  since: "1.35"
  needs: [real-containers, dns]
  leaveAlone: [security]
  steps:
    - &headless {create: Service/bar, with: {spec: {clusterIP: None, ports: [{name: http, port: 8080}]}}}
    - create: Pod/b
      with: {metadata.labels.app: a, spec: {hostname: foo, subdomain: bar, hostnameOverride: other}}
    - *base
    - {get: Pod/b, wait: 120s, has: *ready, save: b}
    - {exec: Pod/b, run: *hostname, has: {output: "other\n\n"}, cites: "bf545195c1 737e141b57"}
    - exec: Pod/a
      if: &four "!a.status.podIP.contains(':')"
      cites: "046cc39d36"
      steps:
        - {run: [dns, "foo.bar.${suffix}."], wait: 60s, expect: "self.output.endsWith(' ' + b.status.podIP + '\\n')"}
        - {run: [dns, "other.bar.${suffix}."], has: {exitCode: 1}}
    - create: Pod/c
      dry: true
      with: [{spec.hostnameOverride: "${lists.range(62).map(i, 'a').join()}.b"}, {spec: "${item}"}]
      steps:
        - {each: [{setHostnameAsFQDN: false}], status: 200, cites: "9c652c4484"}
        - {each: [{setHostnameAsFQDN: true}, {hostNetwork: true}], invalid: spec, cites: "737e141b57"}
        - each: [{hostnameOverride: A}, {hostnameOverride: a_b}, {hostnameOverride: "${lists.range(63).map(i, 'a').join()}.b"}]
          invalid: spec.hostnameOverride
          cites: "9c652c4484"

- id: documented/pod-dns/hosts-file
  then: The hosts file has only the standard entries and the pod's name, followed by the aliases, which override other names.
  needs: [real-containers]
  steps:
    - create: Pod/a
      with: {spec.containers.c.args: [http, --port=8080], spec.hostAliases: [{ip: 127.0.0.1, hostnames: [alias]}]}
    - {create: Pod/b}
    - {create: Service/alias}
    - {each: [a, b], get: "Pod/${item}", wait: 120s, has: *ready}
    - exec: Pod/b
      run: *hosts
      expect: >-
        cel.bind(names, self.output.split('\n').filter(l, !l.startsWith('#')).map(l, l.findAll(r'\s\S+')).flatten().map(n, n.trim()),
        names.filter(n, !n.startsWith('ip6-')).distinct().sort() == ['b', 'localhost'])
      cites: "75e6aae0f8"
    - {exec: Pod/a, run: *hosts, expect: 'self.output.matches(r"\n127.0.0.1\s+alias\s*$")', cites: "2c993540c1"}
    - {exec: Pod/a, run: [get, "alias:8080"], wait: true, has: {output: "200\na\n"}, cites: "f62f04f0b1"}

- id: documented/pod-dns/edited-hosts-file
  then: A change that a container makes to its hosts file is gone after a restart.
  needs: [real-containers]
  leaveAlone: [security]
  steps:
    - {create: Pod/a, with: {spec.containers.c.args: [await, /etc/hosts, edited]}}
    - {get: Pod/a, wait: 120s, has: *ready}
    - {exec: Pod/a, run: [write, /etc/hosts, edited]}
    - get: Pod/a
      wait: 120s
      has: {status.containerStatuses.c: {restartCount: 1, state: {running: {}}}}
      cites: "a8a721574a"
    - {exec: Pod/a, run: *hosts, expect: "self.output.contains('localhost') && !self.output.contains('edited')", cites: "a8a721574a"}

- id: documented/pod-dns/search-domains
  then: A short name finds the Service in the pod's own namespace, and a name with a namespace finds the Service there.
  needs: [real-containers, dns]
  steps:
    - {create: "Namespace/${own}"}
    - {create: Service/data, in: "${own}", save: other}
    - {create: "Service/${own}-only", in: "${own}", save: only}
    - {create: Service/data, save: here}
    - *base
    - exec: Pod/a
      if: *four
      run: [dns, "${item}"]
      wait: 60s
      steps:
        - {each: ["data.${suffix}.", data], has: {output: "${item}: ${here.spec.clusterIP}\n"}, cites: "91d38d4731 7449cf41bf"}
        - each: ["data.${suffix.replace(ns, own)}.", "data.${own}"]
          has: {output: "${item}: ${other.spec.clusterIP}\n"}
          cites: "76e20e9e52 7449cf41bf"
        - {each: ["${own}-only.${own}"], has: {output: "${item}: ${only.spec.clusterIP}\n"}}
        - {each: ["${own}-only"], expect: "!self.output.contains(only.spec.clusterIP)", cites: "91d38d4731"}

- id: documented/pod-dns/pod-records
  then: A pod has a record of its own only with a hostname, and only while it is ready unless its Service publishes unready addresses.
  needs: [real-containers, dns]
  steps:
    - *headless
    - {create: Service/all, with: {spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: all}}}}
    - {create: Pod/nameless, with: {metadata.labels.app: a, spec.subdomain: bar, spec.containers.c.args: [http, --port=8080]}}
    - with: {spec.hostname: unready, spec.readinessGates: [{conditionType: example.com/never}]}
      steps:
        - {create: Pod/hidden, with: {metadata.labels.app: a, spec.subdomain: bar}}
        - {create: Pod/published, with: {metadata.labels.app: all, spec.subdomain: all}}
    - *base
    - {get: Pod/nameless, wait: 120s, has: *ready, save: nameless}
    - {each: [hidden, published], get: "Pod/${item}", wait: 120s, has: {status.phase: Running}, save: published}
    - exec: Pod/a
      if: *four
      run: [dns, "${item}.${suffix}."]
      wait: 60s
      steps:
        - {each: [bar], has: {output: "bar.${suffix}.: ${nameless.status.podIP}\n"}, cites: "7fe48b6fa6 205624b5db b47f48e521"}
        - {each: [nameless.bar], has: {exitCode: 1}, cites: "19fc996394 7fe48b6fa6"}
        - {each: [unready.all], expect: "self.output.endsWith(' ' + published.status.podIP + '\\n')", cites: "cb4218c316"}
        - {each: [unready.bar], has: {exitCode: 1}, cites: "cb4218c316"}
        - {run: [get, "bar.${suffix}.:8080"], has: {output: "200\nnameless\n"}, cites: "b47f48e521"}
    - {get: Service/bar, has: {spec.clusterIPs: [None]}, cites: "205624b5db"}

- id: documented/pod-dns/endpoint-records
  then: A headless Service without a selector has address records for its ready endpoints, also under their possibly shared host names.
  needs: [real-containers, dns]
  steps:
    - steps:
        - create: Service/bar
          with: {spec: {clusterIP: None, selector: null, ports: [{name: http, port: 8080}]}}
        - create: EndpointSlice/four
          with:
            - &slice {metadata.labels: {kubernetes.io/service-name: bar}, ports: [{name: http, port: 8080}]}
            - addressType: IPv4
              endpoints:
                - {addresses: [192.0.2.1], hostname: one}
                - {addresses: [192.0.2.2], hostname: two}
                - {addresses: [192.0.2.3], hostname: two}
                - {addresses: [192.0.2.4], conditions: {ready: false}}
    - {create: EndpointSlice/six, with: [*slice, {addressType: IPv6, endpoints: [{addresses: ["2001:db8::1"]}]}]}
    - *base
    - exec: Pod/a
      run: [dns, "${item[0]}.${suffix}."]
      wait: 60s
      expect: self.output.findAll('192.0.2.[0-9]').sort() == item[1]
      steps:
        - {each: [[bar, [192.0.2.1, 192.0.2.2, 192.0.2.3]]], cites: "8c24a736fb"}
        - {each: [[one.bar, [192.0.2.1]]], cites: "7a6b1428b9 d2427c4f99"}
        - {each: [[two.bar, [192.0.2.2, 192.0.2.3]]], cites: "8f15f3a52b"}
    - note: a query for AAAA records
      let: {name: "bar.${suffix}", kind: 001c}
      exec: Pod/a
      run: &query
        - query
        - >-
          123401000001000000000000${name.split('.').map(l, (size(l) < 16 ? '0' : '') + '%x%x'.format([size(l), l])).join()}00${kind}0001
      wait: 60s
      expect: self.output.contains('20010db8000000000000000000000001')
      cites: "f4cd0071d8"

- id: documented/pod-dns/cluster-ip-without-selector
  then: A Service with a cluster IP and without a selector resolves to that IP, and not to its endpoints.
  needs: [real-containers, dns]
  contradicts: "652d802b6d"
  correction: Only a headless Service resolves to the addresses of its ready endpoints. A Service with a cluster IP resolves to that IP.
  steps:
    - {create: Service/bar, with: {spec: {selector: null, ports: [{name: http, port: 8080}]}}, save: svc}
    - {create: EndpointSlice/four, with: [*slice, {addressType: IPv4, endpoints: [{addresses: [192.0.2.1]}]}]}
    - *base
    - {if: *four, exec: Pod/a, run: [dns, "bar.${suffix}."], wait: 60s, has: {output: "bar.${suffix}.: ${svc.spec.clusterIP}\n"}}

- id: documented/pod-dns/service-records
  then: A named port has an SRV record with its number, which names the Service, or for a headless Service each of its pods.
  needs: [real-containers, dns]
  steps:
    - *headless
    - {create: Service/web, with: {spec.ports: [{name: http, port: 8081}]}, save: web}
    - {each: [one, two], create: "Pod/pod-${item}", with: {metadata.labels.app: a, spec: {hostname: "${item}", subdomain: bar}}}
    - *base
    - exec: Pod/a
      run: *query
      wait: 120s
      let:
        kind: "0021"
        domain: "${suffix.split('.').map(l, (size(l) < 16 ? '0' : '') + '%x%x'.format([size(l), l])).join()}00"
      steps:
        - note: 1f91 is 8081, and the target follows it
          let: {name: "_http._tcp.web.${suffix}"}
          expect: self.output.contains('1f9103%x'.format(['web']) + domain)
          cites: "d583bd53e5 2d26b6daa4"
        - note: two answers for the port 8080
          let: {name: "_http._tcp.bar.${suffix}"}
          expect:
            - self.output.substring(12, 16) == '0002'
            - "['one', 'two'].all(h, self.output.contains('1f9003%x03%x'.format([h, 'bar']) + domain))"
          cites: "d583bd53e5 263be25550"
        - {if: *four, run: [dns, "web.${suffix}."], has: {output: "web.${suffix}.: ${web.spec.clusterIP}\n"}, cites: "2d26b6daa4"}

- id: documented/pod-dns/external-name
  then: An ExternalName Service leads to its target through DNS alone.
  needs: [real-containers, dns]
  steps:
    - *headless
    - {create: Pod/b, with: {metadata.labels.app: a, spec.containers.c.args: [http, --port=8080]}}
    - *base
    - create: Service/alias
      with: {spec: {type: ExternalName, externalName: "bar.${suffix}", selector: null}}
      has: {spec.clusterIP: null}
    - {get: Pod/b, wait: 120s, has: *ready, save: b}
    - exec: Pod/a
      if: *four
      wait: 60s
      cites: "3a827dff7c"
      steps:
        - {run: [dns, "alias.${suffix}."], has: {output: "alias.${suffix}.: ${b.status.podIP}\n"}}
        - {run: [get, "alias.${suffix}.:8080"], has: {output: "200\nb\n"}}
