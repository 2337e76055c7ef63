# DNS configuration and the hosts file of pods.

- id: pods/dns/searches-its-namespace-first
  level: must
  source: [UP:POD-27, RM-1.4-23, UP:KUBELET-DNS]
  given: a pod with the default dnsPolicy and no dnsConfig
  when: its container reads /etc/resolv.conf
  then: the file has a nameserver, the option ndots:5, and a search list that starts with the pod's own namespace
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/dns/none-has-what-the-pod-says
  level: must
  source: [UP:POD-27, UP:KUBELET-DNS]
  maps_to:
    - "[sig-network] DNS should support configurable pod DNS nameservers"
  given: "a pod with dnsPolicy None and a dnsConfig"
  when: its container reads /etc/resolv.conf
  then: the file contains exactly the nameservers, search domains and options of the dnsConfig
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/dns/on-the-hosts-network-as-the-host
  level: must
  source: [UP:POD-27, UP:KUBELET-DNS]
  given: a pod with hostNetwork, the default dnsPolicy and no dnsConfig
  when: its container reads /etc/resolv.conf
  then: the file does not contain the cluster's search domains, because the pod uses the node's DNS settings
  needs: [nodes>=1]
  runs_on: [sim, process, remote]

- id: pods/dns/knows-itself-and-its-host-aliases
  level: must
  source: [UP:POD-27, UP:KUBELET-HOSTS]
  maps_to:
    - "[sig-network] DNS should provide /etc/hosts entries for the cluster"
    - "[sig-node] Kubelet when scheduling an agnhost Pod with hostAliases should write entries to /etc/hosts [NodeConformance]"
  given: a pod with hostAliases
  when: its container reads /etc/hosts
  then: the file has entries for localhost, the pod's own IP address and the aliases
  needs: [nodes>=1]
  runs_on: [sim, process, remote]
