# DNS records for Services and pods.

- id: services/dns/resolves-a-service
  level: must
  source: [UP:SVC-22, RM-1.4-23]
  maps_to:
    - "[sig-network] DNS should provide DNS for services"
  given: a Service with a clusterIP
  when: its DNS name is resolved before and after the Service is deleted
  then: the first lookup returns the cluster IP, and the second returns NXDOMAIN
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/names-ports
  level: must
  source: [UP:SVC-22, RM-1.4-23]
  maps_to:
    - "[sig-network] DNS should provide DNS for services"
  given: a Service with named ports
  when: the SRV record of each port is resolved
  then: each record contains the port number and the Service's DNS name
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/names-addresses
  level: must
  source: [UP:SVC-22, RM-1.4-23]
  maps_to:
    - "[sig-network] DNS should provide DNS for services"
  given: a Service with a clusterIP
  when: a reverse (PTR) lookup is made for the cluster IP
  then: the lookup returns the Service's DNS name
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/headless-is-its-ready-pods
  level: must
  source: [UP:SVC-22, RM-2.4-02, RM-4-03]
  maps_to:
    - "[sig-network] DNS should provide DNS for services"
  given: a headless Service with one ready pod and one pod that never becomes ready
  when: another pod becomes ready
  then: the Service's DNS name resolves to the IP addresses of the ready pods only
  needs: [dns, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/dns/headless-pods-have-names
  level: must
  source: [UP:SVC-22, UP:POD-27, RM-2.4-02, UP:STS-16]
  maps_to:
    - "[sig-network] DNS should provide DNS for pods for Hostname"
    - "[sig-network] DNS should provide DNS for pods for Subdomain"
  given: a headless Service, and two pods with the same hostname, only one of which has the Service's name as its subdomain
  when: that hostname is resolved under the Service's DNS name
  then: the lookup returns only the IP address of the pod with the matching subdomain, and a reverse lookup of that address returns the pod's DNS name
  needs: [dns, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/dns/external-name-is-an-alias
  level: must
  source: [UP:SVC-22, RM-2.3-05]
  given: a Service of type ExternalName
  when: its DNS name is resolved
  then: the lookup returns a CNAME record for spec.externalName
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/tells-missing-names-from-missing-records
  level: must
  source: [UP:SVC-22]
  given: a Service
  when: DNS is queried for a record type that the Service does not have, and for a name that does not exist
  then: the first query returns an empty answer, and the second returns NXDOMAIN
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/pods-have-names
  level: should
  source: [UP:SVC-22]
  basis: implementation
  given: a namespace
  when: a pod DNS name such as 10-244-3-7.NAMESPACE.pod.cluster.local is resolved
  then: the lookup returns the IP address in the name, or NXDOMAIN if the namespace does not exist
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/tells-its-version
  level: must
  source: [UP:SVC-22]
  given: a cluster with DNS
  when: the TXT record for dns-version in the cluster domain is resolved
  then: the record contains a released version of the Kubernetes DNS specification
  needs: [dns]
  runs_on: [sim, process, remote]
- id: services/dns/ignores-the-case-of-names
  level: must
  source: ["https://www.rfc-editor.org/rfc/rfc4343"]
  given: a Service with a clusterIP
  when: its DNS name is resolved with some letters in upper case
  then: the lookup returns the cluster IP
  needs: [dns]
  runs_on: [sim, process, remote]
