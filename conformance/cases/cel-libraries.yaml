# Each fact is a list of expressions, from which a validation is made. A ConfigMap is valid if `holds` says whether all are true.
- id: documented/cel-libraries/lists-and-standard-functions
  then: The standard functions work, and so do sums, extremes and tests of order on lists of every suitable type.
  steps:
    - let:
        facts:
          standard:
            - size('ab') + size(b'a') + size([1]) + size({1:2}) == 5 && 7 / 2 * 2 + 7 % 2 - -1 == 8 && [1] + [2] == [1, 2]
            - "'abc'.contains('b') && 'abc'.startsWith('a') && 'abc'.endsWith('c') && 'abc'.matches('^a.c$') && 1 in [1]"
            - int('1') == 1 && uint(1) == 1u && double('1.5') == 1.5 && string(1) == '1' && bytes('a') == b'a' && bool('true')
            - "type(1) == int && dyn(1) == 1 && !false && (true ? 1 : 2) == 1"
            - "[timestamp('2020-02-03T04:05:06.007Z')].all(t, [t.getFullYear(), t.getMonth(), t.getDate(), t.getDayOfMonth(),
              t.getDayOfWeek(), t.getDayOfYear(), t.getHours(), t.getMinutes(), t.getSeconds(), t.getMilliseconds()] ==
              [2020, 1, 3, 2, 1, 33, 4, 5, 6, 7] && t + duration('1h') - t == duration('60m'))"
          sum:
            - "[1, 2].sum() == 3 && [1u, 2u].sum() == 3u && [0.5, 0.25].sum() == 0.75"
            - "[duration('1s'), duration('2s')].sum() == duration('3s')"
          extremes:
            - "[2, 1].min() == 1 && [1, 2].max() == 2 && [2u, 1u].min() == 1u && [1u, 2u].max() == 2u"
            - "[2.0, 1.0].min() == 1.0 && [1.0, 2.0].max() == 2.0 && ![true, false].min() && [false, true].max()"
            - "['b', 'a'].min() == 'a' && ['a', 'b'].max() == 'b' && [b'b', b'a'].min() == b'a' && [b'a', b'b'].max() == b'b'"
            - "[[duration('2s'), duration('1s')]].all(l, l.min() == l[1] && l.max() == l[0])"
            - "[[timestamp(2), timestamp(1)]].all(l, l.min() == l[1] && l.max() == l[0])"
          sorted:
            - "[1, 2].isSorted() && ![2, 1].isSorted() && [1u, 2u].isSorted() && ![2u, 1u].isSorted()"
            - "[1.0, 2.0].isSorted() && ![2.0, 1.0].isSorted() && [false, true].isSorted() && ![true, false].isSorted()"
            - "['a', 'b'].isSorted() && !['b', 'a'].isSorted() && [b'a', b'b'].isSorted() && ![b'b', b'a'].isSorted()"
            - "[duration('1s'), duration('2s')].isSorted() && ![duration('2s'), duration('1s')].isSorted()"
            - "[timestamp(1), timestamp(2)].isSorted() && ![timestamp(2), timestamp(1)].isSorted()"
          weights: ["[{'weight': 0.25}, {'weight': 0.75}].map(x, x.weight).sum() == 1.0"]
          priorities: ["[{'p': 2}, {'p': 1}].map(x, x.p).max() < [{'p': 4}, {'p': 3}].map(x, x.p).min()"]
          numbers: ["'1, 2, 3, 4'.findAll('[0-9]+') == ['1', '2', '3', '4']", "['1', '2', '3', '4'].map(x, int(x)).sum() < 100"]
          url: ["isURL('https://example.com/a') && !isURL('../a') && !isURL('example.com')"]
      <<: &define
        create: ValidatingAdmissionPolicy/${own}
        from:
          spec:
            matchConstraints:
              resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps], resourceNames: [a]}]
              namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
            validations: >-
              ${facts.map(k, {'expression':
                'object.data.fact != "' + k + '" || object.data.holds == string((' + facts[k].join(') && (') + '))'})}
    - &control
      steps:
        - {create: "ValidatingAdmissionPolicyBinding/${own}", from: {spec: {policyName: "${own}", validationActions: [Deny]}}}
        - {create: ConfigMap/a, dry: true, wait: true, with: {data: {fact: "${facts.map(k, k)[0]}", holds: neither}}, status: 422}
    - <<: &check {create: ConfigMap/a, dry: true, with: {data.holds: "true"}, status: 200}
      steps:
        - {with: {data.fact: standard}, cites: "5b7cb8fb75"}
        - {with: {data.fact: sum}, cites: "80346d3588"}
        - {with: {data.fact: extremes}, cites: "e47bec9482"}
        - {with: {data.fact: sorted}, cites: "781b4983f6"}
        - {with: {data.fact: weights}, cites: "86dc95f835"}
        - {with: {data.fact: priorities}, cites: "5b237802dd"}
        - {with: {data.fact: numbers}, cites: "2971add31d"}
        - {with: {data.fact: url}}

- id: documented/cel-libraries/addresses
  then: The functions for IP addresses and networks give the documented results, and fail on what is no address or network.
  steps:
    - let:
        facts:
          canonical: ["ip.isCanonical('2001:db8::abcd') && !ip.isCanonical('2001:DB8::ABCD') && !ip.isCanonical('2001:db8:0::abcd')",
                      "!ip.isCanonical('2001:0db8::abcd') && string(ip('2001:0DB8:0::ABCD')) == '2001:db8::abcd'"]
          library: ["isIP('192.0.2.1') && !isIP('a') && ip('::1').isLoopback() && ip('192.0.2.1').family() == 4"]
          networks: ["isCIDR('192.168.0.0/16') && isCIDR('::1/128') && !isCIDR('192.168.0.0') && !isCIDR('::1') && !isCIDR('a/8')",
                     "cidr('192.168.0.0/16').prefixLength() == 16 && cidr('::1/128').prefixLength() == 128"]
          contains: ["cidr('192.168.0.0/24').containsIP('192.168.0.1') && !cidr('192.168.0.0/24').containsIP('192.168.1.1')",
                     "cidr('2001:db8::/32').containsIP('2001:db8::1') && cidr('2001:db8::/32').containsCIDR('2001:db8::/48')",
                     "cidr('192.168.0.0/16').containsCIDR('192.168.1.0/24')"]
          families: ["cidr('192.168.0.1/24').ip().family() == 4 && cidr('::1/128').ip().family() == 6"]
          masked: ["cidr('192.168.0.0/24') == cidr('192.168.0.0/24').masked() && cidr('192.168.0.1/24') != cidr('192.168.0.1/24').masked()"]
          no-mask: ["cidr('192.168.0.0').prefixLength() > 0"]
          no-address: ["cidr('192.168.0.0/24').containsIP('a')"]
          no-network: ["cidr('192.168.0.0/24').containsCIDR('192.168.0.1')"]
      <<: *define
    - *control
    - <<: *check
      steps:
        - {with: {data.fact: canonical}, cites: "169f3f963c"}
        - {with: {data.fact: library}, cites: "7ab15fb5f9"}
        - {with: {data.fact: networks}, cites: "77bb519064 538924e23f"}
        - {with: {data.fact: contains}, cites: "a03384eeda 116d4b9f10 13e7c49790 edbba9c300"}
        - {with: {data.fact: families}, cites: "ccf6f1c936 933330163c"}
        - {with: {data.fact: masked}, cites: "14ce8cb2fb 78886c1a29"}
        - each: ["true", "false"]
          with: {data.holds: "${item}"}
          status: 422
          steps:
            - {with: {data.fact: no-mask}, cites: "77bb519064"}
            - {with: {data.fact: no-address}, cites: "13e7c49790"}
            - {with: {data.fact: no-network}, cites: "edbba9c300"}

- id: documented/cel-libraries/classes-of-addresses
  then: Link-local multicast in IPv6 is narrower than all multicast, and global unicast in IPv4 excludes loopback and multicast too.
  contradicts: "2d60dfbb76 0767fdb7f7"
  correction: >
    In IPv6, only multicast addresses with the link-local scope, such as ff02::1, are link-local multicast. In IPv4, loopback,
    multicast and link-local addresses are not global unicast either.
  steps:
    - let:
        facts:
          a: ["ip('ff02::1').isLinkLocalMulticast() && !ip('ff05::1').isLinkLocalMulticast()"]
          b: ["ip('192.0.2.1').isGlobalUnicast() && !ip('127.0.0.1').isGlobalUnicast() && !ip('224.0.0.1').isGlobalUnicast()",
              "!ip('169.254.0.1').isGlobalUnicast()"]
      <<: *define
    - *control
    - &all-hold {<<: *check, each: "${facts.map(k, k)}", with: {data: {fact: "${item}", holds: "true"}}}

- id: documented/cel-libraries/host-bits-are-allowed
  then: A network may have bits set after its prefix.
  contradicts: "7116c85a94"
  correction: The last example is no error. cidr() keeps the bits after the prefix, and masked() clears them.
  steps:
    - {let: {facts: {a: ["string(cidr('192.168.0.1/16')) == '192.168.0.1/16'"]}}, <<: *define}
    - *control
    - *all-hold

- id: documented/cel-libraries/is-canonical-is-no-method
  then: The test for a canonical address takes a string, and is not a method of an address.
  contradicts: "abb7bb19d5"
  correction: The example does not compile. The function is written ip.isCanonical('2001:DB8::ABCD'), and that is false.
  steps:
    - {let: {facts: {a: ["ip('2001:DB8::ABCD').isCanonical()"]}}, <<: *define, dry: true, invalid: "*"}

- id: documented/cel-libraries/positions-begin-at-zero
  then: The first item of a list has the index 0.
  contradicts: "16ee93f7ef"
  correction: Indexes begin at 0, so this expression requires the second name to have the value. For the first, compare with 0.
  steps:
    - {let: {facts: {a: ["['should-be-first', 'b'].indexOf('should-be-first') == 0"]}}, <<: *define}
    - *control
    - *all-hold

- id: documented/cel-libraries/a-path-is-a-url
  then: An absolute path counts as a URL.
  contradicts: "51f1d34754"
  correction: The string must be an absolute URL or an absolute path, such as /a.
  steps:
    - {let: {facts: {a: ["isURL('/a') && !isURL('a')"]}}, <<: *define}
    - *control
    - *all-hold

- id: documented/cel-libraries/formats
  then: Each format is available by its name and as a function, and gives a list of errors only for an invalid string.
  steps:
    - let:
        facts:
          named: ["format.named('dns1123Label').value().validate('A').hasValue() && !format.named('other').hasValue()",
                  "!format.named('dns1123Label').value().validate('a').hasValue() && format.dns1123Label().validate('A').hasValue()"]
          every: >-
            ${[['dns1123Label', '1a', 'a.b'], ['dns1123Subdomain', 'a.b', 'a-'], ['dns1035Label', 'a1', '1a'], ['qualifiedName', 'a/B', ''],
            ['dns1123LabelPrefix', '1a-', 'a.b-'], ['dns1123SubdomainPrefix', 'a.b-', 'A-b'], ['dns1035LabelPrefix', 'ab-', '1a-'],
            ['labelValue', '', 'a/b'], ['uri', '/a', 'a'], ['uuid', '123e4567-e89b-12d3-a456-426614174000', 'a'], ['byte', 'YQ==', '!'],
            ['date', '2020-02-03', '2020-13-03'], ['datetime', '2020-02-03T04:05:06Z', '2020-02-03']].map(f,
            '[format.%s(), format.named("%s").value()].all(f, !f.validate("%s").hasValue() && f.validate("%s").hasValue())'.format([f[0]] + f))}
          subdomain: ["!format.dns1123Subdomain().validate('a.b-c').hasValue() && format.dns1123Subdomain().validate('a.b-').hasValue()"]
          qualified: ["!format.qualifiedName().validate('a.b/C_d').hasValue() && format.qualifiedName().validate('a/b/c').hasValue()"]
          prefix:
            - "!format.dns1123SubdomainPrefix().validate('a.b-').hasValue()"
            - "format.dns1123SubdomainPrefix().validate('A-b').hasValue()"
          uri: ["!format.uri().validate('https://example.com/a').hasValue() && size(format.uri().validate('../a').value()) > 0"]
          valid:
            - "format.dns1123Label().validate('a') == optional.none()"
            - "format.dns1123Label().validate('a').orValue([]).join(',') == ''"
      <<: *define
    - *control
    - <<: *check
      steps:
        - {with: {data.fact: named}, cites: "7947ba27f3 79fefebad6"}
        - {with: {data.fact: every}, cites: "7947ba27f3 79fefebad6"}
        - {with: {data.fact: subdomain}, cites: "c8b4b6906a 7947ba27f3"}
        - {with: {data.fact: qualified}, cites: "7102ee24e9"}
        - {with: {data.fact: prefix}, cites: "cc71348ee0"}
        - {with: {data.fact: uri}, cites: "f5b23e6a03"}
        - {with: {data.fact: valid}, cites: "8e1a14ea82"}

- id: documented/cel-libraries/conversions-of-quantities
  then: A quantity converts to an integer only without overflow or loss, and to an infinite number beyond the range of a double.
  steps:
    - let:
        facts:
          integer: ["quantity('50k').isInteger() && quantity('50k').asInteger() == 50000",
                    "!quantity('1500m').isInteger() && !quantity('1e30').isInteger()"]
          fraction: ["quantity('1500m').asInteger() > 0"]
          overflow: ["quantity('1e30').asInteger() > 0"]
          infinite: ["quantity('1e400').asApproximateFloat() == 1.0 / 0.0 && quantity('-1e400').asApproximateFloat() == -1.0 / 0.0"]
      <<: *define
    - *control
    - <<: *check
      steps:
        - {with: {data.fact: integer}, cites: "39716ec96c dec0a096d9"}
        - {each: [fraction, overflow], with: {data.fact: "${item}"}, status: 422, cites: "39716ec96c dec0a096d9"}
        - {with: {data.fact: infinite}, cites: "82e62408c2"}

- id: documented/cel-libraries/arithmetic-of-quantities
  then: Quantities have a sign, and can be added and subtracted in a chain.
  steps:
    - let:
        facts:
          sign: ["sign(quantity('0')) == 0 && sign(quantity('1m')) == 1 && sign(quantity('-1')) == -1"]
          chain: ["quantity('50k').add(20).sub(quantity('100k')).sub(-50000).compareTo(quantity('20')) == 0"]
      <<: *define
    - *control
    - {<<: *check, steps: [{with: {data.fact: sign}, cites: "b6e68b089c"}, {with: {data.fact: chain}, cites: "7bc009e005"}]}

- id: documented/cel-libraries/available-everywhere
  then: The libraries of Kubernetes can be used in the rules of CRDs, admission policies, device selectors and match conditions.
  steps:
    - let:
        cel: >-
          [1].isSorted() && 'a'.find('a') == 'a' && isURL('/') && isIP('::1') && isCIDR('::1/128') && isQuantity('1') &&
          format.named('uri').hasValue()
        scope: {matchLabels: {kubernetes.io/metadata.name: "${ns}"}}
        rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
      dry: true
      status: 200
      cites: "395704adf0"
      steps:
        - {create: CustomResourceDefinition, with: {spec.versions.0.schema.openAPIV3Schema.x-kubernetes-validations: [{rule: "${cel}"}]}}
        - create: ValidatingAdmissionPolicy/${own}
          from:
            spec: {matchConstraints: {resourceRules: "${rules}", namespaceSelector: "${scope}"}, validations: [{expression: "${cel}"}]}
        - create: ValidatingWebhookConfiguration/${own}
          from:
            webhooks:
              - name: a.example.com
                clientConfig: {service: {namespace: "${ns}", name: hook}}
                namespaceSelector: ${scope}
                matchConditions: [{name: a, expression: "${cel}"}]
                sideEffects: None
                admissionReviewVersions: [v1]
        - if: release >= 34
          create: DeviceClass/${own}
          from: {spec: {selectors: [{cel: {expression: "${cel}"}}]}}
        - if: release >= 36
          create: MutatingAdmissionPolicy/${own}
          from:
            spec:
              matchConstraints: {resourceRules: "${rules}", namespaceSelector: "${scope}"}
              reinvocationPolicy: Never
              mutations: [{patchType: JSONPatch, jsonPatch: {expression: "[JSONPatch{op: 'add', path: '/immutable', value: ${cel}}]"}}]
