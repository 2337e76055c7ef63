# Configuration, access and extension objects for `kubeproof conform compare --fields`. Their rules match nothing that exists.
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  labels: {app: web}
  annotations: {example.test/note: text}
data: {mode: fast}
binaryData: {blob: AQID}
---
apiVersion: v1
kind: Secret
metadata: {name: token}
data: {token: AQID}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
type: kubernetes.io/basic-auth
immutable: true
stringData: {username: nobody}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: robot}
imagePullSecrets: [{name: login}]
---
apiVersion: v1
kind: Namespace
metadata: {name: kubeproof-compare-namespace-other}
status: {phase: Active, conditions: [{type: NamespaceContentRemaining, status: "False"}]}
---
apiVersion: v1
kind: Node
metadata: {name: kubeproof-compare-namespace}
spec:
  unschedulable: true
  podCIDR: 198.51.100.0/24
  podCIDRs: [198.51.100.0/24]
  taints: [{key: example.test/sample, value: "yes", effect: NoSchedule}]
status:
  capacity: {cpu: "2", pods: "10"}
  addresses: [{type: InternalIP, address: 192.0.2.10}]
  conditions: [{type: Ready, status: "False"}]
---
apiVersion: v1
kind: Event
metadata: {name: core}
involvedObject: {kind: ConfigMap, namespace: kubeproof-compare-namespace, name: none}
reason: Sampled
message: text
type: Normal
count: 1
source: {component: sample}
---
apiVersion: events.k8s.io/v1
kind: Event
metadata: {name: newer}
regarding: {kind: ConfigMap, namespace: kubeproof-compare-namespace, name: none}
eventTime: "2025-01-01T00:00:00.000000Z"
series: {count: 2, lastObservedTime: "2025-01-01T00:00:01.000000Z"}
reportingController: example.test/sample
reportingInstance: first
action: Sample
reason: Sampled
note: text
type: Normal
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: leader}
spec: {holderIdentity: first, leaseDurationSeconds: 15, renewTime: "2025-01-01T00:00:00.000000Z"}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: kubeproof-compare-namespace}
value: 1000
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: kubeproof-compare-namespace}
handler: none
overhead: {podFixed: {cpu: 10m}}
scheduling: {nodeSelector: {example.test/pool: none}, tolerations: [{key: example.test/busy, operator: Exists}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [""], resources: [configmaps], resourceNames: [settings], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{kind: ServiceAccount, name: robot}, {kind: User, apiGroup: rbac.authorization.k8s.io, name: kubeproof-compare-namespace}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: kubeproof-compare-namespace}
rules: [{nonResourceURLs: [/healthz], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: kubeproof-compare-namespace}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubeproof-compare-namespace}
subjects: [{kind: ServiceAccount, name: robot, namespace: kubeproof-compare-namespace}]
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: kubeproof-compare-namespace}
spec:
  signerName: example.test/none
  usages: [client auth]
  expirationSeconds: 3600
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlITU1ITUNBUUF3RVRFUE1BMEdBMVVFQXd3R2MyRnRjR3hsTUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowRApBUWNEUWdBRU15T0p4SEZzeEoxNHJZT2I4SDZUbzZEZmRQRVJSTU5URkR0alUwU2ZMeGM3ZlFoa1hiZzZuTi9FCm14dWlxNjZWNy9wd3lPQTZTYm0ydW9FdG1XK3lpYUFBTUFvR0NDcUdTTTQ5QkFNQ0Ewa0FNRVlDSVFERmRWbUwKVzBURzBhdE95N0ZoV29XUkhnenA0dURsUHFlYUdyeXpWbzFrL3dJaEFLOEFDZS9OZlhmTmVaS0w5eGhmd0xLZQpXeEFPWmdHTTVpVEh0MmpqUTZ1agotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
status: {conditions: [{type: Failed, status: "True", reason: Sampled}]}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata: {name: kubeproof-compare-namespace}
spec:
  type: Limited
  limited: {nominalConcurrencyShares: 1, limitResponse: {type: Queue, queuing: {queues: 16, handSize: 4, queueLengthLimit: 10}}}
status: {conditions: [{type: ConcurrencyShared, status: "True"}]}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata: {name: kubeproof-compare-namespace}
spec:
  priorityLevelConfiguration: {name: catch-all}
  matchingPrecedence: 9000
  distinguisherMethod: {type: ByUser}
  rules:
  - subjects: [{kind: ServiceAccount, serviceAccount: {namespace: kubeproof-compare-namespace, name: robot}}]
    resourceRules: [{verbs: [get], apiGroups: [""], resources: [pods], namespaces: [none]}]
    nonResourceRules: [{verbs: [get], nonResourceURLs: [/healthz]}]
status: {conditions: [{type: Dangling, status: "False"}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: kubeproof-compare-namespace}
webhooks:
- name: check.example.test
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  clientConfig: {service: {namespace: none, name: hook, path: /check}}
  rules: [{operations: [CREATE], apiGroups: [example.test], apiVersions: [v1], resources: [nothings]}]
  matchConditions: [{name: named, expression: request.name != ""}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: kubeproof-compare-namespace}
webhooks:
- name: change.example.test
  admissionReviewVersions: [v1]
  sideEffects: NoneOnDryRun
  failurePolicy: Ignore
  clientConfig: {url: "https://hook.example.test/change"}
  rules: [{operations: [UPDATE], apiGroups: [example.test], apiVersions: [v1], resources: [nothings]}]
  objectSelector: {matchLabels: {app: none}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: kubeproof-compare-namespace}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [example.test], apiVersions: [v1], resources: [nothings]}]}
  variables: [{name: limit, expression: "5"}]
  validations: [{expression: object.spec.replicas < variables.limit, message: too many, reason: Invalid}]
  auditAnnotations: [{key: seen, valueExpression: "'yes'"}]
status: {typeChecking: {expressionWarnings: [{fieldRef: "spec.validations[0].expression", warning: text}]}}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: kubeproof-compare-namespace}
spec:
  policyName: none.example.test
  validationActions: [Deny]
  paramRef: {name: settings, parameterNotFoundAction: Allow}
  matchResources: {namespaceSelector: {matchLabels: {team: none}}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: cups.kubeproof-compare-namespace.test}
spec:
  group: kubeproof-compare-namespace.test
  scope: Namespaced
  names: {plural: cups, kind: Cup, shortNames: [cu]}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .size}]
    schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer, minimum: 1}}}}
status: {storedVersions: [v1], acceptedNames: {plural: cups, kind: Cup}}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.kubeproof-compare-namespace.example.test}
spec: {group: kubeproof-compare-namespace.example.test, version: v1, groupPriorityMinimum: 100, versionPriority: 10}
status: {conditions: [{type: Available, status: "True"}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: quota}
spec:
  hard: {pods: "5", requests.cpu: "2"}
  scopes: [NotBestEffort]
  scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [none]}]}
status: {hard: {pods: "5"}, used: {pods: "1"}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: limits}
spec:
  limits:
  - {type: Container, max: {ephemeral-storage: 2Gi}, min: {ephemeral-storage: 1Mi}, defaultRequest: {ephemeral-storage: 1Gi}}
  - {type: PersistentVolumeClaim, max: {storage: 1Ti}}
