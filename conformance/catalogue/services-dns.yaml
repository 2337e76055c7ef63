# What DNS tells of Services and their pods.

- id: services/dns/resolves-a-service
  level: must
  source: [UP:SVC-22, RM-1.4-23]
  maps_to:
    - "[sig-network] DNS should provide DNS for services"
  given: a Service with a clusterIP
  when: its name is resolved, before and after it is deleted
  then: first to its address, then NXDOMAIN
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/names-ports
  level: must
  source: [UP:SVC-22, RM-1.4-23]
  maps_to:
    - "[sig-network] DNS should provide DNS for services"
  given: a Service with named ports
  when: the SRV records of the ports are resolved
  then: each has the port's number and the Service's name
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/names-addresses
  level: must
  source: [UP:SVC-22, RM-1.4-23]
  maps_to:
    - "[sig-network] DNS should provide DNS for services"
  given: a Service with a clusterIP
  when: a reverse lookup (PTR) of the address is made
  then: it returns the Service's name
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/headless-is-its-ready-pods
  level: must
  source: [UP:SVC-22, RM-2.4-02, RM-4-03]
  maps_to:
    - "[sig-network] DNS should provide DNS for services"
  given: a headless Service with one pod that is ready and one that never will be
  when: another pod becomes ready
  then: its name resolves to the addresses of the ready pods
  needs: [dns, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/dns/headless-pods-have-names
  level: must
  source: [UP:SVC-22, UP:POD-27, RM-2.4-02, UP:STS-16]
  maps_to:
    - "[sig-network] DNS should provide DNS for pods for Hostname"
    - "[sig-network] DNS should provide DNS for pods for Subdomain"
  given: a headless Service, and pods with hostname and subdomain, one of them with another subdomain
  when: the name of a pod below the Service's name is resolved
  then: it resolves to the pod whose subdomain is the Service, and a reverse lookup of the address returns the name
  needs: [dns, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/dns/external-name-is-an-alias
  level: must
  source: [UP:SVC-22, RM-2.3-05]
  given: a Service of type ExternalName
  when: its name is resolved
  then: it is a CNAME of the external name
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/tells-missing-names-from-missing-records
  level: must
  source: [UP:SVC-22]
  given: a Service
  when: a record type that it does not have and a missing name are resolved
  then: an empty response for the first, NXDOMAIN for the second
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/pods-have-names
  level: should
  source: [UP:SVC-22]
  given: a namespace
  when: a name made of an address, such as 10-244-3-7, is resolved below the namespace's pod domain
  then: it resolves to that address; below a missing namespace, NXDOMAIN
  needs: [dns]
  runs_on: [sim, process, remote]

- id: services/dns/tells-its-version
  level: must
  source: [UP:SVC-22]
  given: a cluster with DNS
  when: the TXT record of dns-version is resolved
  then: it is the version of the DNS specification
  needs: [dns]
  runs_on: [sim, process, remote]
