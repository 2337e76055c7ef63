- id: documented/pod-security-modes/only-enforce-rejects
  then: Each mode of Pod Security has a label for its level and one for its version, and only enforce rejects a pod.
  leaveAlone: [security, namespaceLevel]
  steps:
    - each: [enforce, audit, warn]
      patch: Namespace/${ns}
      dry: true
      cites: "f2ec698d14"
      steps:
        - {body: {metadata: {labels: {"pod-security.kubernetes.io/${item}": other}}}, invalid: metadata.labels}
        - {body: {metadata: {labels: {"pod-security.kubernetes.io/${item}-version": other}}}, invalid: metadata.labels}
    - &pod
      let:
        post: POST /api/v1/namespaces/${ns}/pods?dryRun=All
        older: {runAsNonRoot: true, allowPrivilegeEscalation: false}
    - each:
        - {enforce: restricted, warn: privileged, audit: privileged, version: latest, code: 403, warns: false}
        - {enforce: privileged, warn: restricted, audit: privileged, version: latest, code: 201, warns: true}
        - {enforce: privileged, warn: privileged, audit: restricted, version: latest, code: 201, warns: false}
        - {enforce: restricted, warn: restricted, audit: restricted, version: latest, code: 403, warns: false}
        - {enforce: restricted, warn: restricted, audit: restricted, version: v1.18, code: 201, warns: false}
      steps:
        - patch: Namespace/${ns}
          body:
            metadata:
              labels:
                pod-security.kubernetes.io/enforce: ${item.enforce}
                pod-security.kubernetes.io/warn: ${item.warn}
                pod-security.kubernetes.io/audit: ${item.audit}
                pod-security.kubernetes.io/enforce-version: ${item.version}
                pod-security.kubernetes.io/warn-version: ${item.version}
        - request: ${post}
          note: the pod lacks only the seccomp profile and dropped capabilities, which later versions demand
          body: {metadata: {name: a}, spec: {containers: [{name: c, image: test, securityContext: "${older}"}]}}
          wait: true
          status: ${item.code}
          expect: item.code == 403 || ('warning' in self.headers && self.headers.warning.contains('PodSecurity')) == item.warns
          cites: "f2ec698d14 b507466194"

- id: documented/pod-security-modes/audit-labels
  then: The two labels of the mode audit choose the level and the version by which a pod is judged, as the API server's metric shows.
  leaveAlone: [security, namespaceLevel]
  bundled: has no metric pod_security_evaluations_total
  steps:
    - *pod
    - each: [[restricted, v1.21], [baseline, v1.22]]
      let:
        series: 'pod_security_evaluations_total[{]decision="deny",mode="audit",policy_level="${item[0]}",policy_version="${item[1]}".*'
      steps:
        - &metrics {request: GET /metrics, accept: text/plain, save: before}
        - patch: Namespace/${ns}
          body:
            metadata:
              labels:
                pod-security.kubernetes.io/enforce: privileged
                pod-security.kubernetes.io/warn: ${item[0]}
                pod-security.kubernetes.io/audit: ${item[0]}
                pod-security.kubernetes.io/audit-version: ${item[1]}
        - request: ${post}
          note: the warning shows that the labels are in effect
          body: {metadata: {name: a}, spec: {hostPID: true, containers: [{name: c, image: test}]}}
          wait: true
          expect: self.headers.?warning.orValue('').contains(item[0])
        - <<: *metrics
          save: later
          wait: true
          expect: size(self.text.findAll(series)) > 0 && self.text.findAll(series) != before.text.findAll(series)
          cites: "f2ec698d14 b507466194"
