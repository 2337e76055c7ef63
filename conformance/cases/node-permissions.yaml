# What the Node authorizer grants to an invented kubelet.
- id: documented/node-permissions/operations
  then: A kubelet may read services and endpoints, write nodes, pods and events, request certificates and delegate its reviews.
  steps:
    - create: SubjectAccessReview
      from: &review {spec: {user: "system:node:${own}", groups: ["system:nodes"]}}
      with: {spec.resourceAttributes: {verb: "${item[0]}", resource: "${item[1]}", namespace: "${within}"}}
      has: {status.allowed: true}
      let: {within: "${ns}"}
      steps:
        - {each: [[get, services], [list, services], [watch, services]], cites: "abd0eb10fd"}
        - {each: [[get, endpoints]], cites: "8c55d1f827"}
        - {each: [[create, events], [update, events], [patch, events]], cites: "30f820ea85"}
        - {each: [[create, pods], [delete, pods]], cites: "2ac46714e9"}
        - {each: [[update, pods], [patch, pods]], with: {spec.resourceAttributes.subresource: status}, cites: "2ac46714e9"}
        - let: {within: ""}
          steps:
            - each: [[create, nodes], [update, nodes], [patch, nodes]]
              with: {spec.resourceAttributes.name: "${own}"}
              cites: "647b16fb2e"
            - each: [[update, nodes], [patch, nodes]]
              with: {spec.resourceAttributes: {name: "${own}", subresource: status}}
              cites: "647b16fb2e"
            - each: [[create, certificatesigningrequests], [get, certificatesigningrequests], [watch, certificatesigningrequests]]
              with: {spec.resourceAttributes.group: certificates.k8s.io}
              cites: "c8eb98025e"
            - {each: [[create, tokenreviews]], with: {spec.resourceAttributes.group: authentication.k8s.io}, cites: "1f6ca9861b"}
            - {each: [[create, subjectaccessreviews]], with: {spec.resourceAttributes.group: authorization.k8s.io}, cites: "1f6ca9861b"}

- id: documented/node-permissions/identity
  then: Only a member of system:nodes whose name has the prefix for nodes is authorized as a kubelet.
  steps:
    - create: SubjectAccessReview
      from: *review
      with: {spec.resourceAttributes: {verb: create, resource: events, namespace: "${ns}"}}
      steps:
        - {has: {status.allowed: true}, cites: "2ec54ae51d"}
        - {with: {spec.groups: ["${own}"]}, has: {status.allowed: false}, cites: "2ec54ae51d d84c14393e"}
        - {with: {spec.user: "${own}"}, has: {status.allowed: false}, cites: "2ec54ae51d 81d6efba5e"}

- id: documented/node-permissions/related-objects
  then: A kubelet may read its own node, its pods, and the secrets, config maps, claims and volumes that they use, but no others.
  since: "1.32"
  steps:
    - each: [mine, other]
      let: {at: "${own}-${item}"}
      steps:
        - create: PersistentVolume/${at}
          with: {spec.claimRef: {namespace: "${ns}", name: "${at}"}}
        - create: Pod/${at}
          with:
            spec: {nodeName: "${at}", terminationGracePeriodSeconds: 0}
            spec.volumes:
              - {name: s, secret: {secretName: "${at}"}}
              - {name: m, configMap: {name: "${at}"}}
              - {name: v, persistentVolumeClaim: {claimName: "${at}"}}
    - each: [mine, other]
      let: {at: "${own}-${item}", allowed: "${item == 'mine'}"}
      create: SubjectAccessReview
      from: *review
      with:
        spec.user: system:node:${own}-mine
        spec.resourceAttributes:
          verb: get
          resource: "${item}"
          name: "${at}"
          namespace: "${item in ['nodes', 'persistentvolumes'] ? '' : ns}"
      wait: true
      has: {status.allowed: "${allowed}"}
      steps:
        - {each: [nodes], cites: "0193119a31 0a7b02cb81"}
        - {each: [pods], cites: "7080832825 0a7b02cb81"}
        - {each: [secrets, configmaps, persistentvolumeclaims, persistentvolumes], cites: "c28f1cac0a"}
    - each: [[nodes, metadata.name], [pods, spec.nodeName]]
      let: {resource: "${item[0]}", field: "${item[1]}"}
      create: SubjectAccessReview
      from: *review
      cites: "0a7b02cb81"
      steps:
        - each: [list, watch]
          let: {verb: "${item}"}
          with: {spec.resourceAttributes: {verb: "${verb}", resource: "${resource}"}}
          steps:
            - {has: {status.allowed: false}}
            - each: ["${own}", "${own}-other"]
              with:
                spec.resourceAttributes.name: "${resource == 'nodes' ? item : ''}"
                spec.resourceAttributes.fieldSelector.requirements: [{key: "${field}", operator: In, values: ["${item}"]}]
              has: {status.allowed: "${item == own}"}

- id: documented/node-permissions/resource-slices
  then: A kubelet may read a ResourceSlice only if the slice names its node.
  since: "1.34"
  steps:
    - each: [mine, other]
      steps:
        - create: ResourceSlice/${own}-${item}
          from: {spec: {driver: "${own}.example.com", nodeName: "${own}-${item}", pool: {name: "${item}", resourceSliceCount: 1}}}
        - create: SubjectAccessReview
          from: *review
          with:
            spec.user: system:node:${own}-mine
            spec.resourceAttributes: {verb: get, group: resource.k8s.io, resource: resourceslices, name: "${own}-${item}"}
          wait: true
          stays: 1s
          has: {status.allowed: "${item == 'mine'}"}
          cites: "8d1ec236d6"
