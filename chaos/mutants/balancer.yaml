# Load balancers: the cloud's controller, the rules and health check ports of nodes, and the algorithms.
- name: proxy-ignores-load-balancer-addresses
  breaks: nodes have no rules for the address of a load balancer
  by: [services/load-balancer/address-leads-to-its-pods]
  in: reference/proxy/rules.cc
  replace: if (each["ipMode"].AsString("VIP") != "VIP") continue;
  with: if (each["ipMode"].AsString("VIP") == "VIP") continue;

- name: proxy-ignores-external-ips
  breaks: nodes have no rules for external IPs
  by: [services/load-balancer/external-ips-lead-to-its-pods]
  in: reference/proxy/rules.cc
  replace: Only(family, ExternalAddresses(service));
  with: '{};'

- name: cloud-keeps-its-finalizer
  breaks: a Service with a load balancer cannot be deleted
  by: [services/load-balancer/has-a-finalizer]
  in: reference/controllers/cloud/service.cc
  replace: if (!AddressOf(service).empty()) {
  with: if (!AddressOf(service).empty() || service.IsBeingDeleted()) {

- name: proxy-ignores-source-ranges
  breaks: everybody reaches a load balancer with source ranges
  by: [services/load-balancer/admits-only-its-source-ranges]
  in: reference/proxy/rules.cc
  replace: outside.allowed = allowed;

- name: health-port-counts-all-nodes
  breaks: nodes without endpoints ask for the traffic of a load balancer
  by: [services/load-balancer/health-check-port-counts-local-endpoints]
  in: reference/proxy/health_ports.cc
  replace: '|| endpoint.NodeName() != node'

- name: health-port-stays-open
  breaks: a health check node port outlives its use
  by: [services/load-balancer/health-check-port-goes-with-the-local-policy]
  in: reference/proxy/health_ports.cc
  replace: if (known != ports_.end() && known->second.check.port != check.port) ports_.erase(known);
  with: (void)known;

- name: balancer-forgets-turns
  breaks: round robin always picks the first endpoint
  by: [services/balancing/round-robin-takes-turns]
  in: reference/addons/balancer/picker.cc
  replace: picked->second.last_pick = ++picks_;

- name: balancer-ignores-weights
  breaks: all endpoints have the same weight
  by: [services/balancing/weights-decide-the-shares]
  in: reference/addons/balancer/picker.cc
  replace: endpoints_[address].weight = weight;
  with: endpoints_[address].weight = std::min<int64_t>(weight, 1);

- name: balancer-ignores-the-source
  breaks: the algorithm source takes turns
  by: [services/balancing/source-keeps-a-client-with-one-pod]
  in: reference/addons/balancer/picker.cc
  replace: return HashOf(FormatIpv4(client.address), address);
  with: return 0;

- name: balancer-ignores-the-network
  breaks: the algorithm ip-hash takes turns
  by: [services/balancing/ip-hash-keeps-a-network-with-one-pod]
  in: reference/addons/balancer/picker.cc
  replace: return HashOf(FormatIpv4(client.address & kFirstThreeOctets), address);
  with: return kFirstThreeOctets;

- name: balancer-hashes-the-query
  breaks: the query changes the endpoint of a path
  by: [services/balancing/uri-hash-keeps-a-path-with-one-pod]
  in: reference/addons/balancer/request_head.cc
  replace: words[1].substr(0, words[1].find('?'))
  with: words[1]

- name: balancer-ignores-connections
  breaks: the algorithm least-connections takes turns
  by: [services/balancing/least-connections-avoids-busy-pods]
  in: reference/addons/balancer/picker.cc
  replace: 'case Algorithm::kLeastConnections: return ConnectionsTo(address);'
  with: 'case Algorithm::kLeastConnections: return 0;'

- name: balancer-uses-unready-pods
  breaks: a load balancer connects to pods that are not ready
  by: [services/balancing/leaves-out-pods-that-are-not-ready]
  in: reference/addons/balancer/plan.cc
  changes:
    - replace: if (!endpoint.Ready() && !(endpoint.Serving() && endpoint.Terminating())) continue;
    - replace: "(endpoint.Ready() ? ready : terminating)[address]"
      with: ready[address]

- name: balancer-opens-for-ranges-of-ipv6
  breaks: source ranges that are all of IPv6 admit everybody
  by: [services/balancing/admits-only-the-source-ranges]
  in: reference/addons/balancer/frontend.cc
  replace: '!plan_.allows_all &&'
  with: '!plan_.sources.empty() &&'

- name: cloud-keeps-the-mode
  breaks: the ipMode of an address does not follow the algorithm
  by: [services/balancing/an-algorithm-changes-the-mode-of-the-address]
  in: reference/controllers/cloud/service.cc
  replace: if (keeps && service.LoadBalancerIngress()[0]["ipMode"].str() == mode) return;
  with: if (keeps) return;

- name: cloud-hides-wrong-algorithms
  breaks: an unknown algorithm is not reported
  by: [services/balancing/an-unknown-algorithm-is-reported]
  in: reference/controllers/cloud/service.cc
  replace: return Fail(service, algorithm.status().message(), plan);
  with: return;
