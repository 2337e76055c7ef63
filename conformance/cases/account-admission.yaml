- id: documented/account-admission/names
  then: The name of an account must be a DNS subdomain, and a pod's account has an alias field and cannot be changed.
  steps:
    - {create: ServiceAccount/a.b-1, status: 200, cites: "3ef40cb155"}
    - {each: [A, a_b, -a, "a..b", "${lists.range(254).map(i, 'a').join()}"], create: "ServiceAccount/${item}", dry: true,
       invalid: metadata.name, cites: "3ef40cb155"}
    - each: [serviceAccount, serviceAccountName]
      create: Pod/a
      dry: true
      wait: true
      with: {"spec.${item}": a.b-1}
      has: {spec: {serviceAccount: a.b-1, serviceAccountName: a.b-1}}
      cites: "8e2cfb26a9"
    - {create: Pod/a, with: {spec.schedulerName: "${own}"}}
    - {update: Pod/a, dry: true, with: {spec: {serviceAccount: a.b-1, serviceAccountName: a.b-1}}, invalid: spec, cites: "6d94b5c3ba"}
    - {create: Deployment/d, with: {spec.replicas: 0, spec.template.spec.serviceAccountName: a.b-1}}
    - update: Deployment/d
      dry: true
      with: {spec.template.spec.serviceAccountName: ""}
      cites: "d0c97be471"
      steps:
        - {has: {spec.template.spec.serviceAccountName: a.b-1}}
        - {with: {spec.template.spec.serviceAccount: ""}, has: {spec.template.spec: {serviceAccount: null, serviceAccountName: null}}}

- id: documented/account-admission/pull-secrets
  then: A pod inherits the pull secrets of its account, named or default, and they are not mounted.
  leaveAlone: [pullSecrets]
  steps:
    - {create: ServiceAccount/a, with: {imagePullSecrets: [{name: of-a}]}}
    - {update: ServiceAccount/default, with: {imagePullSecrets: [{name: of-default}]}}
    - create: Pod/a
      dry: true
      wait: true
      with: {spec.containers: [{name: c, image: "${image}"}]}
      cites: "260feb51f1"
      steps:
        - {has: {spec.imagePullSecrets.of-default.name: of-default}}
        - {with: {spec.serviceAccountName: a}, has: {spec.imagePullSecrets.of-a.name: of-a, spec.imagePullSecrets.of-default: null}}

- id: documented/account-admission/token-mount
  then: Each container gets the token mount, unless it already mounts something at that path.
  steps:
    - let: {path: /var/run/secrets/kubernetes.io/serviceaccount}
    - create: Pod/a
      dry: true
      with:
        spec.volumes: [{name: mine, emptyDir: {}}]
        spec.initContainers: [{name: first, image: test}]
        spec.containers.1: {name: other, image: test, volumeMounts: [{name: mine, mountPath: "${path}"}]}
      expect: >-
        (self.spec.containers + self.spec.initContainers).filter(c, c.name in ['first', 'c', 'other']).all(c,
          c.volumeMounts.filter(m, m.mountPath == path).map(m, m.name == 'mine') == [c.name == 'other'])
      cites: "fb575a5f84"

- id: documented/account-admission/mountable-secrets
  then: With the annotation for mountable secrets, a pod may use only the Secrets that its account lists.
  steps:
    - &account
      create: ServiceAccount/a
      with:
        metadata.annotations: {kubernetes.io/enforce-mountable-secrets: "true"}
        secrets: [{name: listed}]
        imagePullSecrets: [{name: pull}]
    - each: [{name: listed, code: 200}, {name: other, code: 403}]
      create: Pod/a
      dry: true
      wait: true
      with: {spec.serviceAccountName: a, spec.containers: [{name: c, image: "${image}"}]}
      status: ${item.code}
      cites: "51dd2c186d"
      steps:
        - with: {spec.volumes: [{name: s, secret: {secretName: "${item.name}"}}]}
        - with: {spec.containers.c.envFrom: [{secretRef: {name: "${item.name}"}}]}
        - {with: {spec.serviceAccountName: default, spec.volumes: [{name: s, secret: {secretName: "${item.name}"}}]}, status: 200}
  leaveAlone: [pullSecrets]

- id: documented/account-admission/mountable-pull-secrets
  then: With the annotation for mountable secrets, a pod's pull secrets are checked against the account's pull secrets.
  contradicts: "3e8d654b0e"
  correction: Each of the pod's imagePullSecrets must be among the imagePullSecrets of its account. The field `secrets` plays no part.
  leaveAlone: [pullSecrets]
  steps:
    - *account
    - each: [{name: pull, code: 200}, {name: listed, code: 403}]
      create: Pod/a
      dry: true
      wait: true
      with: {spec: {serviceAccountName: a, imagePullSecrets: [{name: "${item.name}"}]}}
      status: ${item.code}

- id: documented/account-admission/missing-default-account
  then: A pod is rejected while its namespace lacks the default account.
  bundled: admits a pod although its namespace has no default ServiceAccount
  steps:
    - {create: "Namespace/${own}"}
    - {create: Pod/a, in: "${own}", dry: true, wait: true, status: 200}
    - note: the quota keeps the controller from restoring the account
      create: ResourceQuota/q
      in: ${own}
      with: {spec.hard: {count/serviceaccounts: "0"}}
    - {get: ResourceQuota/q, in: "${own}", wait: true, expect: has(self.status.used)}
    - {create: ServiceAccount/a, in: "${own}", dry: true, wait: true, status: 403}
    - {delete: ServiceAccount/default, in: "${own}"}
    - {create: Pod/a, in: "${own}", dry: true, wait: true, status: 403, cites: "58a22c703f"}

- id: documented/account-admission/pod-priority-and-api-priority
  then: Requests with the tokens of two pods of different priority fall into the same flow schema and priority level.
  contradicts: "0dbcbf5a21 baeb8b4aa7 5ed7f6b45b"
  correction: >-
    API Priority and Fairness classifies a request by its user, groups, verb and resource. To favour a workload, match its service account
    in a FlowSchema. The priority of a pod has no effect.
  steps:
    - let: {classes: []}
    - each: [1, 1000]
      steps:
        - {create: "PriorityClass/${own}-${item}", with: {value: "${item}"}}
        - {create: "Pod/p${item}", wait: true, with: {spec: {schedulerName: "${own}", priorityClassName: "${own}-${item}"}}}
        - {create: ServiceAccount/default/token, from: {spec: {boundObjectRef: {apiVersion: v1, kind: Pod, name: "p${item}"}}},
           save: issued}
        - {request: GET /api, as: {token: "${issued.status.token}"}, wait: true}
        - let: {classes: "${classes + [['flowschema', 'prioritylevel'].map(h, self.headers['x-kubernetes-pf-' + h + '-uid'])]}"}
    - expect: classes[0] == classes[1]
