- id: documented/pod-security-metrics/evaluations
  then: Pod Security counts its evaluations, but not the requests that it ignores. It audits workloads too, and warns about them.
  bundled: &no-metrics has no metrics for Pod Security
  leaveAlone: [security, namespaceLevel]
  steps:
    - &one-server
      list: Lease
      in: kube-system
      labels: apiserver.kubernetes.io/identity=kube-apiserver
      expect: size(self.items) == 1
      otherwise: each of several API servers has its own metrics
    - note: hardly any other namespace has this old version, so the counters belong to this case
      patch: Namespace/${ns}
      body:
        metadata:
          labels:
            pod-security.kubernetes.io/enforce: privileged
            pod-security.kubernetes.io/warn: restricted
            pod-security.kubernetes.io/warn-version: v1.3
            pod-security.kubernetes.io/audit: restricted
            pod-security.kubernetes.io/audit-version: v1.3
    - {create: Pod/old, wait: true, with: {spec.schedulerName: nobody}}
    - let:
        template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: test, securityContext: {runAsNonRoot: false}}]}}
    - &workload
      request: POST /apis/apps/v1/namespaces/${ns}/deployments?dryRun=All
      body: {metadata: {name: a}, spec: {selector: {matchLabels: {app: a}}, template: "${template}"}}
      wait: true
      expect: self.headers.warning.contains('PodSecurity')
      cites: "5bd84119c4"
    - let:
        selected: {selector: {matchLabels: {app: a}}, template: "${template}"}
        job: {template: {spec: {restartPolicy: Never, containers: "${template.spec.containers}"}}}
    - each:
        - [api/v1, replicationcontrollers, {template: "${template}"}]
        - [apis/apps/v1, replicasets, "${selected}"]
        - [apis/apps/v1, statefulsets, "${selected}"]
        - [apis/apps/v1, daemonsets, "${selected}"]
        - [apis/batch/v1, jobs, "${job}"]
        - [apis/batch/v1, cronjobs, {schedule: "0 0 1 1 *", jobTemplate: {spec: "${job}"}}]
      let: {lines: 'pod_security_evaluations_total[{]decision="deny",mode="audit",.*"v1.3".*resource="controller".*'}
      steps:
        - &shown {request: GET /metrics, accept: text/plain, expect: "self.text.contains('pod_security_')",
                  otherwise: the API server shows no metrics of Pod Security, setting: disabled-metrics}
        - &count {let: {before: "${(self.text.findAll(lines).map(l, double(l.split(' ')[1])) + [0.0]).sum()}"}}
        - <<: *workload
          request: POST /${item[0]}/namespaces/${ns}/${item[1]}?dryRun=All
          body: {metadata: {name: a}, spec: "${item[2]}"}
        - request: GET /metrics
          accept: text/plain
          expect: "(self.text.findAll(lines).map(l, double(l.split(' ')[1])) + [0.0]).sum() > double(before)"
          cites: "5bd84119c4"
    - each:
        - {resource: controller, more: 2, step: workload}
        - {resource: pod, more: 2, step: pod}
        - {resource: pod, more: 0, step: ignored}
      let: {lines: 'pod_security_evaluations_total[{]decision="deny",mode="audit",.*"v1.3".*resource="${item.resource}".*'}
      steps:
        - *shown
        - *count
        - {if: item.step == 'workload', steps: [*workload, *workload]}
        - if: item.step == 'pod'
          create: Pod/a
          dry: true
          with: {spec: "${template.spec}"}
          steps: [{status: 200}, {status: 200}]
        - {if: item.step == 'ignored', update: Pod/old/status, with: {status.message: a}}
        - request: GET /metrics
          accept: text/plain
          expect: "(self.text.findAll(lines).map(l, double(l.split(' ')[1])) + [0.0]).sum() == double(before) + double(item.more)"
          steps:
            - {if: item.step == 'workload', cites: "5bd84119c4"}
            - {if: item.step != 'workload'}

- id: documented/pod-security-metrics/errors
  then: A namespace whose level cannot be parsed is treated as restricted, and each evaluation in it counts as an error.
  bundled: *no-metrics
  leaveAlone: [security, namespaceLevel]
  steps:
    - *one-server
    - {create: "Namespace/${own}", with: {metadata.labels: {pod-security.kubernetes.io/enforce: baseline}}}
    - &plain {create: Pod/a, in: "${own}", dry: true, wait: true, with: {spec.containers.c.securityContext.runAsNonRoot: false}}
    - update: Namespace/${own}/status
      with: &unknown {metadata.labels: {pod-security.kubernetes.io/enforce: unknown}}
      has: *unknown
      otherwise: a namespace cannot get an invalid level
    - {<<: *plain, status: 403, cites: "f669128f40"}
    - let: {lines: 'pod_security_errors_total[{]fatal="false".*'}
    - {request: GET /metrics, accept: text/plain, expect: "self.text.contains('pod_security_')",
       otherwise: the API server shows no metrics of Pod Security, setting: disabled-metrics}
    - *count
    - <<: *plain
      with:
        spec.containers.c.securityContext:
          {runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}, seccompProfile: {type: RuntimeDefault}}
      steps:
        - {status: 200, cites: "f669128f40"}
        - {with: {spec.containers.c.securityContext.capabilities: null}, status: 403, note: older versions allow it, cites: "f669128f40"}
    - request: GET /metrics
      accept: text/plain
      expect: "(self.text.findAll(lines).map(l, double(l.split(' ')[1])) + [0.0]).sum() >= double(before) + 2.0"
      cites: "3bf8dd6e01"
