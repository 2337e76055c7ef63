- name: proxy-ignores-readiness
  breaks: unready pods get connections
  by: [services/traffic/reaches-all-ready-pods]
  in: reference/proxy/rules.cc
  replace: const bool ready = each.Ready();
  with: const bool ready = true;
- name: proxy-drops-what-nobody-serves
  breaks: clients of a Service without pods wait for nothing
  by: [services/traffic/is-refused-without-pods]
  in: reference/proxy/rules.cc
  replace: if (others_have) target.nobody = Target::Nobody::kDrop;
  with: target.nobody = Target::Nobody::kDrop;
- name: proxy-forgets-ending-pods
  breaks: pods that end get no connections though there are no others
  by: [services/traffic/uses-ending-pods-when-there-are-no-others]
  in: reference/proxy/rules.cc
  before: return first.empty()
  insert: return first;
- name: proxy-forgets-its-clients
  breaks: ClientIP affinity has no effect
  by: [services/traffic/clients-can-stay-with-a-pod, services/traffic/affinity-can-be-switched]
  in: reference/proxy/rules.cc
  replace: if (!service.KeepsClients()) return 0;
  with: return 0;
- name: proxy-ignores-the-internal-policy
  breaks: internalTrafficPolicy Local has no effect
  by: [services/traffic/can-stay-on-the-node]
  in: reference/proxy/rules.cc
  replace: const bool local_inside = service.InternalTrafficPolicy() == "Local";
  with: const bool local_inside = false;
- name: proxy-ignores-the-external-policy
  breaks: externalTrafficPolicy Local has no effect
  by: [services/traffic/node-ports-can-stay-on-the-node]
  in: reference/proxy/rules.cc
  replace: const bool local_outside = service.ExternalTrafficPolicy() == "Local";
  with: const bool local_outside = false;
- name: proxy-keeps-its-own-clients-on-the-node
  breaks: externalTrafficPolicy Local also keeps the cluster's own traffic on the node
  by: [services/traffic/the-external-policy-is-not-for-the-clusters-own]
  in: reference/proxy/rules.cc
  replace: if (local_outside) outside.cluster_endpoints = candidates.Of(false);
- name: proxy-mixes-ports-up
  breaks: a Service's port leads to the targets of all
  by: [services/traffic/ports-lead-to-their-own-targets]
  in: reference/proxy/rules.cc
  replace: if (port.Name() != api::ServicePortView(service_port).Name()) continue;
- name: proxy-opens-no-node-ports
  breaks: nobody answers at a node port
  by: [services/traffic/node-ports-lead-there-too]
  in: reference/proxy/rules.cc
  replace: if (node_port != 0) open(address, node_port);
- name: proxy-opens-no-host-ports
  breaks: nobody answers at a pod's host port
  by: [pods/host-port/leads-to-the-pod]
  in: reference/proxy/host_ports.cc
  replace: if (pod.NodeName() != node.name) return rules;
  with: return rules;
- name: proxy-opens-host-ports-everywhere
  breaks: hostIP has no effect
  by: [pods/host-port/is-at-one-address-when-asked]
  in: reference/proxy/host_ports.cc
  replace: Ip::Parse(port.HostIp())
  with: std::nullopt
- name: proxy-passes-no-datagrams
  breaks: ports for UDP lead nowhere
  by: [services/traffic/protocols-share-a-port]
  in: reference/proxy/rules.cc
  function: Candidates FindEndpoints(
  insert: if (ProtocolOf(service_port) == Protocol::kUdp) return {};
- name: proxy-forgets-clients-from-outside
  breaks: ClientIP affinity has no effect at node ports
  by: [services/traffic/clients-of-node-ports-can-stay-with-a-pod]
  in: reference/proxy/rules.cc
  replace: TargetOf(candidates, local_outside, affinity)
  with: TargetOf(candidates, local_outside, 0)
- name: proxy-adds-to-the-rules-it-finds
  breaks: Services that went while a proxy was away are answered for ever
  by: [services/traffic/follows-changes-while-its-node-was-away]
  in: reference/proxy/proxy.cc
  replace: if (whole_) return backend_->Replace(book_.All(), std::move(done));

- name: proxy-keeps-stale-udp-flows
  breaks: a UDP flow stays with an endpoint that its Service has lost
  by: [services/traffic/udp-flows-follow-the-endpoints]
  in: reference/proxy/udp_flows.cc
  replace: 'entry.after ? AllOf(*entry.after)'
  with: 'entry.before ? AllOf(*entry.before)'

- name: proxy-clears-udp-flows-only-without-endpoints
  breaks: UDP flows are cleared only when a Service loses its last endpoint
  by: [services/traffic/udp-flows-follow-the-endpoints]
  in: reference/proxy/udp_flows.cc
  replace: 'std::ranges::find(endpoints->second, destination) == endpoints->second.end()'
  with: 'endpoints->second.empty()'

- name: proxy-uses-headless-slices
  breaks: an EndpointSlice with the headless label gets traffic
  by: [services/traffic/labels-turn-the-proxy-off]
  in: reference/proxy/rules.cc
  replace: 'if (slice.Labels().Has(kHeadlessLabel)) continue;'

- name: proxy-serves-services-of-other-proxies
  breaks: a Service that names another proxy gets traffic
  by: [services/traffic/labels-turn-the-proxy-off]
  in: reference/proxy/rules.cc
  replace: '|| service.Labels().Has(kOtherProxy)'

- name: proxy-health-ignores-the-autoscaler
  breaks: a node that is about to be deleted still reports that it takes traffic
  by: [services/load-balancer/proxy-health-drains-a-node]
  in: reference/proxy/status_ports.cc
  replace: '&& !is_drained'

- name: proxy-liveness-follows-the-node
  breaks: the proxy of a node that is about to be deleted fails its liveness check
  by: [services/load-balancer/proxy-health-drains-a-node]
  in: reference/proxy/status_ports.cc
  replace: 'path == "/livez" ||'
