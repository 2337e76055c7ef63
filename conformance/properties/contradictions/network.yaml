# Contradictions of Services and the network. conformance/trials/contradictions.h explains the keys.
- name: endpoint-slice-without-ports
  model: properties/network/endpoint-slices
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/service-resources/endpoint-slice-v1/#EndpointSlice
  documented: Every Service has a port, and so has every EndpointSlice that the controller generates.
  observed: >-
    The controller lists a pod in an EndpointSlice without ports if the Service is headless and has no ports, or if the
    pod lacks the named targetPort of the Service's only port.
  proposal: Remove the promise from the description of ports, because consumers that rely on it index an empty list.

- name: headless-service-uses-target-port
  model: properties/network/endpoint-slices
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/service-resources/service-v1/#ServiceSpec
  documented: A Service with the clusterIP None ignores targetPort.
  observed: The EndpointSlice of a headless Service with port 80 and targetPort 8080 has the port 8080.
  proposal: >-
    Say that the EndpointSlices of a headless Service have the targetPort, and that no proxy translates the port.

- name: external-name-with-another-type
  model: properties/network/services
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/service-resources/service-v1/#ServiceSpec
  documented: The field externalName requires the type ExternalName.
  observed: A Service of the type ClusterIP is accepted and stored with any externalName, even with an invalid one.
  proposal: Say that the other types ignore the field.

- name: external-name-service-accepts-a-node-port
  model: properties/network/services
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/service-resources/service-v1/#ServiceSpec
  documented: The creation of a Service fails if it has a nodePort that its type does not need.
  observed: >-
    A Service of the type ExternalName is accepted and stored with a nodePort, whereas one of the type ClusterIP is
    rejected. The port may belong to another Service. Deleting the ExternalName Service then releases it, and a third
    Service can get the same node port.
  proposal: Reject a new nodePort for the type ExternalName too, and release only the node ports that were allocated.

- name: hidden-internal-traffic-policy-returns
  model: properties/network/services
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/service-resources/service-v1/#ServiceSpec
  documented: The default of internalTrafficPolicy is Cluster.
  observed: >-
    A Service of the type ExternalName that was written with the policy Local is read without a policy. A patch of its
    type to ClusterIP then gives it the policy Local, so nodes without an endpoint drop its traffic.
  proposal: Remove the field when such a Service is written, and not only when it is read.

- name: shared-node-port-blocks-an-update
  model: properties/network/services
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/service-resources/service-v1/#ServiceSpec
  documented: A port without a nodePort is given one if the Service needs it.
  observed: >-
    A NodePort Service with the ports 80/TCP and 80/UDP gets one node port for both. An update to 80/TCP and 81/TCP,
    with the same names and without any nodePort, fails with the message "duplicate nodePort".
  proposal: Let an update keep a node port for only one port of each protocol, and allocate the others.

- name: dry-run-accepts-a-cluster-ip-in-use
  model: properties/network/services
  target: "1.29-"
  seen: "1.37.3"
  page: reference/using-api/api-concepts/#make-a-dry-run-request
  documented: >-
    A Service whose clusterIP is in use cannot be created, and a dry run has the status code of the real request.
  observed: >-
    A dry run of a Service with the clusterIP of another Service succeeds, although a dry run does reject a nodePort
    that is in use.
  proposal: Let a dry run look up the requested address, as it does for node ports.

- name: dry-run-accepts-a-node-port-out-of-range
  model: properties/network/services
  target: "1.29-"
  seen: "1.33.4"
  page: reference/using-api/api-concepts/#make-a-dry-run-request
  documented: A nodePort must be in range, and a dry run has the status code of the real request.
  observed: A dry run of a Service with the nodePort 65536 succeeds.
  proposal: Let a dry run check the range of node ports.

- name: headless-service-changes-its-family
  model: properties/network/services
  target: "1.29-"
  seen: "1.37.3"
  page: reference/kubernetes-api/service-resources/service-v1/#ServiceSpec
  documented: >-
    An update cannot change the primary IP family of a Service, and the field ipFamilies applies to headless Services
    too.
  observed: A patch changes the ipFamilies of a headless Service without a selector from [IPv4] to [IPv6].
  proposal: Say that only Services with a cluster IP keep their primary family.

- name: mirroring-stalls-with-both-families
  model: properties/network/mirroring
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/services-networking/endpoint-slices/#endpointslice-mirroring
  documented: The control plane mirrors an Endpoints object that a user has written to EndpointSlices.
  observed: >-
    One edit replaces the subsets with others that have new ports, and both IPv4 and IPv6 addresses. The old
    EndpointSlices can then stay for 30 seconds or longer, while the controller logs that a slice already exists.
  proposal: >-
    In recycleSlices of pkg/controller/endpointslicemirroring, remove the recycled slice from toCreate by identity. It
    is matched by its name, which is empty for every new slice, so a slice of the other family can be removed instead.
