# Since 1.36, /flagz shows the flags of the API server, so a case can tell whether they have their defaults.
- id: documented/api-defaults/unstable-versions
  then: Unless its flags enable them, the API server serves no alpha or beta version of a built-in group.
  since: "1.36"
  bundled: has no endpoint /flagz
  steps:
    - &flags {request: GET /flagz, accept: text/plain, save: flags, otherwise: the flags of the API server cannot be read}
    - expect:
        - flags.text.matches('\nruntime-config[ :=]*\n')
        - "!flags.text.matches('\\nemulation-forward-compatible[ :=]*true')"
      otherwise: the flags of the API server choose its API versions
    - list: APIService
      let:
        builtin: self.items.filter(s, s.metadata.?labels[?'kube-aggregator.kubernetes.io/automanaged'].orValue('') == 'onstart')
      steps:
        - {expect: "${builtin}.exists(s, s.metadata.name == 'v1.apps')"}
        - {expect: "${builtin}.all(s, !s.spec.version.contains('alpha'))", cites: "98100e1632"}
        - {expect: "${builtin}.all(s, !s.spec.version.contains('beta'))", cites: "eb93f738b2"}
- id: documented/api-defaults/total-seats
  then: The priority levels share the sum of the API server's two limits on requests in flight.
  since: "1.36"
  bundled: has no endpoint /flagz
  steps:
    - *flags
    - let:
        total: >-
          ${['max-requests', 'max-mutating-requests'].map(f, int(flags.text.find('\n' + f + '-inflight[ :=]*[0-9]+').find('[0-9]+'))).sum()}
        divided: false
    - note: others may add or remove a level between the two reads
      each: ${lists.range(20)}
      steps:
        - if: "!divided"
          steps:
            - {list: PriorityLevelConfiguration, save: listed}
            - {sleep: 500ms}
            - {request: GET /metrics, accept: text/plain, metrics: {seats: apiserver_flowcontrol_nominal_limit_seats}, save: page}
            - let:
                divided: >-
                  ${cel.bind(rows, listed.items.map(l, [l.metadata.name,
                  (has(l.spec.limited) ? l.spec.limited : l.spec.exempt).nominalConcurrencyShares]),
                  cel.bind(sum, rows.map(r, r[1]).sum(), rows.all(r, page.samples.seats.exists(s,
                  s.labels.priority_level == r[0] && int(s.value) == (total * r[1] + sum - 1) / sum))))}
    - {expect: divided, cites: "b43deb82d0 260b933b68"}
