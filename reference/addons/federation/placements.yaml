apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: placements.federation.kubeproof.dev}
spec:
  group: federation.kubeproof.dev
  scope: Namespaced
  names: {kind: Placement, plural: placements, singular: placement}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      additionalPrinterColumns:
        - {name: Kind, type: string, jsonPath: .spec.template.kind}
        - {name: Placed, type: string, jsonPath: .status.placed}
        - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
      schema:
        openAPIV3Schema:
          description: One object that is placed on several clusters, in the namespace of the Placement.
          type: object
          required: [spec]
          properties:
            spec:
              type: object
              required: [template]
              properties:
                template:
                  description: The object. Its kind must be one with namespaces.
                  type: object
                  x-kubernetes-embedded-resource: true
                  x-kubernetes-preserve-unknown-fields: true
                  x-kubernetes-validations:
                    - rule: has(self.metadata) && has(self.metadata.name)
                      message: metadata.name is required
                    - rule: >-
                        self.apiVersion == oldSelf.apiVersion && self.kind == oldSelf.kind &&
                        self.metadata.name == oldSelf.metadata.name
                      message: apiVersion, kind and metadata.name cannot be changed
                clusters:
                  description: Where it is placed. It is deleted from a cluster that is taken off this list.
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: {type: string, minLength: 1}
                      patch:
                        description: A JSON merge patch of the template, for this cluster alone.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
            status:
              type: object
              properties:
                observedGeneration: {type: integer}
                placed: {type: string, description: "On how many of its clusters the present template is: 2/3."}
                clusters:
                  description: All that have the object, may have it, or are to get it.
                  type: array
                  items:
                    type: object
                    properties:
                      name: {type: string}
                      state: {type: string, enum: [Pending, Placed, Refused, Unreachable, UnknownCluster]}
                      message: {type: string}
                      observedGeneration: {type: integer, description: Of the Placement when it was last placed there.}
                      status:
                        description: That of the object, as it was last seen there.
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
