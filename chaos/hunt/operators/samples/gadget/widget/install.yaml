# The installation of widget_operator.py.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.samples.kubeproof.dev}
spec:
  group: samples.kubeproof.dev
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        required: [spec]
        properties:
          spec:
            type: object
            required: [replicas, secretName]
            properties:
              replicas: {type: integer, minimum: 1}
              secretName: {type: string, minLength: 1}
              persistent:
                type: boolean
                default: false
                x-kubernetes-validations: [{rule: self == oldSelf, message: is immutable}]
              config: {type: object, additionalProperties: {type: string}}
              nodeSelector: {type: object, additionalProperties: {type: string}}
              tolerations:
                type: array
                items:
                  type: object
                  properties: {key: {type: string}, operator: {type: string}, effect: {type: string}}
              metrics:
                type: object
                properties: {enabled: {type: boolean}, port: {type: integer, minimum: 1}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: widget-operator}
rules:
- apiGroups: ["", apps, samples.kubeproof.dev]
  resources: [secrets, services, deployments, widgets, widgets/status, widgets/finalizers]
  verbs: ["*"]
- {apiGroups: [""], resources: [pods], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: widget-operator}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: widget-operator}
subjects: [{kind: ServiceAccount, name: default, namespace: default}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: widget-operator, namespace: default}
spec:
  selector: {matchLabels: {app: widget-operator}}
  template:
    metadata: {labels: {app: widget-operator}}
    spec:
      containers: [{name: manager, image: widget-operator}]
