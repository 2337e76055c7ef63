- id: documented/extension-servers/proxy-certificate
  then: The API server shows each extension server the same certificate, which matches the authority and the names that it publishes.
  needs: [nodes, disruption]
  steps:
    - {get: ConfigMap/extension-apiserver-authentication, in: kube-system, save: published}
    - expect: "'requestheader-client-ca-file' in published.data"
      otherwise: the API server has no certificate for extension servers
    - each: [first, second]
      steps:
        - server: ${item}
          options: {apis: ["${own}-${item}.example.com/v1"], clientCA: "${published.data['requestheader-client-ca-file']}"}
          answer: "{'body': {'client': request.client}}"
        - request: GET /apis/${own}-${item}.example.com/v1/namespaces/${ns}/values/a
          wait: true
          save: ${item}Reply
          expect:
            - self.body.client != ''
            - >
              cel.bind(names, published.data['requestheader-allowed-names'],
                !names.contains('"') || names.contains('"' + self.body.client + '"'))
          cites: "73a4da16c4"
    - {expect: firstReply.body.client == secondReply.body.client, cites: "3ca963f9a2"}

- id: documented/extension-servers/port-and-latency
  then: An API is available if the given port of its Service answers discovery over trusted HTTPS within five seconds.
  needs: [nodes, disruption, fast-time]
  steps:
    - let: {delay: 0s, api: "APIService/v1.${own}.example.com"}
      server: behind
      options: {apis: []}
      answer: >
        request.path != '/apis/' + own + '.example.com/v1' ? {'status': request.path.endsWith('/values/a') ? 200 : 404, 'body': {}} :
        {'delay': delay, 'body': {'apiVersion': 'v1', 'kind': 'APIResourceList', 'groupVersion': own + '.example.com/v1',
          'resources': [{'name': 'values', 'singularName': '', 'namespaced': true, 'kind': 'Value', 'verbs': ['get']}]}}
    - {server: stranger, answer: "{'status': 404}"}
    - {get: Service/behind, expect: "has(self.spec.ports)", otherwise: the Service of the test has no ports here}
    - {update: Service/behind, with: {spec.ports.0.port: 1234}}
    - create: ${api}
      from:
        spec:
          group: ${own}.example.com
          version: v1
          groupPriorityMinimum: 100
          versionPriority: 1
          caBundle: ${behind.clientConfig.caBundle}
          service: {namespace: "${ns}", name: behind, port: 1235}
    - {get: "${api}", wait: true, save: before, has: {status.conditions.Available.status: "False"}, cites: "0c47c72eb6"}
    - {sleep: 2s}
    - {update: "${api}", with: {spec.service.port: 1234}}
    - get: ${api}
      wait: 90s
      has: {status.conditions.Available.status: "True"}
      expect: self.status.conditions[0].lastTransitionTime > before.status.conditions[0].lastTransitionTime
      cites: "464ecec9fa"
    - &value {request: "GET /apis/${own}.example.com/v1/namespaces/${ns}/values/a", wait: true, status: 200, cites: "0c47c72eb6 8b0abac1c0"}
    - {update: "${api}", with: {spec.caBundle: "${stranger.clientConfig.caBundle}"}}
    - {<<: *value, status: 503, cites: "8b0abac1c0"}
    - {update: "${api}", with: {spec.caBundle: "${behind.clientConfig.caBundle}"}}
    - {<<: *value, wait: 90s}
    - {let: {delay: 2s}, update: "${api}", with: {spec.versionPriority: 2}}
    - {wait: 90s, expect: "behind.requests.exists(r, r.reply.?delay.orValue('') == '2s')"}
    - {get: "${api}", wait: 60s, stays: 8s, has: {status.conditions.Available.status: "True"}, cites: "e93b7dfd72"}
    - {let: {delay: 8s}, update: "${api}", with: {spec.versionPriority: 3}}
    - {get: "${api}", wait: 90s, has: {status.conditions.Available.status: "False"}, cites: "e93b7dfd72"}
    - {delete: "${api}"}
