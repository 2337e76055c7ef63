- name: node-ipam-knows-one-range
  breaks: nodes get a subnet of the first range alone
  by: [services/dual-stack/nodes-have-both-families]
  in: reference/controllers/node_ipam.cc
  replace: free.emplace_back(range, nodes);
  with: if (free.empty()) free.emplace_back(range, nodes);
- name: kubelet-reports-one-pod-address
  breaks: podIPs lacks the second family
  by: [services/dual-stack/pods-have-both-families]
  in: reference/kubelet/pods/pod_ips.cc
  replace: BothIps(worker.state().ip, worker.state().second_ip)
  with: BothIps(worker.state().ip, "")
- name: kubelet-gives-host-pods-one-address
  breaks: a pod on the node's network has the node's first address alone
  by: [services/dual-stack/pods-of-the-host-network-have-the-nodes-addresses]
  in: reference/kubelet/pods/pod_ips.cc
  replace: return host_ips;
  with: return {host_ips[0]};
- name: kubelet-tells-programs-one-address
  breaks: the variable for status.podIPs has the first address alone
  by: [services/dual-stack/programs-know-both-addresses]
  in: reference/kubelet/pods/downward_api.cc
  replace: 'second.empty() ? "" : "," + second'
  with: '""'
- name: kubelet-names-one-address-in-hosts
  breaks: /etc/hosts lacks the second address
  by: [services/dual-stack/the-hosts-file-has-both-addresses]
  in: reference/kubelet/pods/hosts_file.cc
  replace: '!second_ip.empty()'
  with: 'false'
- name: services-get-both-families-unasked
  breaks: a Service without ipFamilyPolicy gets both families
  by: [services/dual-stack/a-service-has-one-family-unless-it-asks]
  in: reference/apiserver/kinds/core/service_families.cc
  replace: if (wants_both && families.size() == 1
  with: if (families.size() == 1
- name: services-that-prefer-both-get-one
  breaks: PreferDualStack has no effect
  by: [services/dual-stack/a-service-gets-both-families-in-its-order]
  in: reference/apiserver/kinds/core/service_families.cc
  replace: '.AsString("SingleStack") != "SingleStack"'
  with: == Value("RequireDualStack")
- name: second-addresses-are-never-returned
  breaks: a deleted Service's IPv6 address stays taken
  by: [services/dual-stack/an-address-of-either-family-is-given-once]
  in: reference/apiserver/addresses/service_addresses.cc
  replace: BlockOf(ip).Release(ip.low());
  with: if (ip.is_v4()) BlockOf(ip).Release(ip.low());
- name: services-gain-no-family
  breaks: a change of ipFamilyPolicy adds no family
  by: [services/dual-stack/a-service-can-gain-the-second-family]
  in: reference/apiserver/kinds/core/service_families.cc
  replace: '|| StillPrefersBoth(service, old)) return service;'
  with: '|| !old.is_null()) return service;'
- name: services-keep-their-second-address
  breaks: SingleStack does not take the second address away
  by: [services/dual-stack/a-service-can-give-up-the-second-family]
  in: reference/apiserver/kinds/core/service_update.cc
  replace: '{"ipFamilies", "clusterIPs"}'
  with: '{"ipFamilies"}'
- name: services-drop-families-unchecked
  breaks: a family can be dropped without the policy SingleStack
  by: [services/dual-stack/families-do-not-change-by-accident]
  in: reference/apiserver/kinds/core/service_update.cc
  replace: if (!IsExternalName(service)) CheckRelease(spec, before, causes);
- name: ranges-of-ipv6-are-never-needed
  breaks: a ServiceCIDR of IPv6 goes while its addresses are in use
  by: [services/dual-stack/ranges-of-ipv6-can-be-added]
  in: reference/controllers/service_cidr.cc
  replace: return parsed && parsed->Contains(*number);
  with: return parsed && number->is_v4() && parsed->Contains(*number);
- name: slices-are-of-the-first-family
  breaks: the second family of a Service has no EndpointSlices
  by: [services/dual-stack/each-family-has-its-slices]
  in: reference/controllers/endpointslice.cc
  replace: families = FamiliesOf(service);
  with: families = {FamiliesOf(service)[0]};
- name: slices-outlive-their-family
  breaks: EndpointSlices stay when their Service gives up their family
  by: [services/dual-stack/slices-follow-the-families-of-their-service]
  in: reference/controllers/endpointslice.cc
  replace: plan.writes.push_back(Write::DeleteThis(kEndpointSlices, slice));
- name: endpoints-are-always-of-ipv4
  breaks: Endpoints have a pod's IPv4 address whatever the Service's family
  by: [services/dual-stack/endpoints-are-of-the-first-family]
  in: reference/controllers/endpoints.cc
  replace: FamiliesOf(service)[0]
  with: api::IpFamily::kIpv4
- name: dns-names-one-cluster-address
  breaks: the second address of a Service has no records
  by: [services/dual-stack/a-service-has-a-name-for-both-addresses]
  in: reference/addons/dns/service_records.cc
  replace: service.ClusterIps()
  with: std::vector{Value(service.ClusterIp())}
- name: dns-ignores-slices-of-ipv6
  breaks: pods of headless Services have no AAAA records
  by: [services/dual-stack/headless-pods-have-names-in-both-families]
  in: reference/addons/dns/service_records.cc
  replace: if (!endpoint.Ready()) continue;
  with: if (!endpoint.Ready() || slice.AddressType() == "IPv6") continue;
- name: pods-are-reached-at-one-address
  breaks: nobody answers at the second address of a pod
  by: [services/dual-stack/pods-reach-each-other-by-both-families]
  in: fixtures/clients/service_browser.cc
  replace: api::OfFamily(api::PodIpsOf(pod), address.family()) == address
  with: Ip::Parse(pod["status"]["podIP"].AsString()) == address
- name: proxy-knows-ipv4-alone
  breaks: the IPv6 address of a Service leads nowhere
  by: [services/dual-stack/both-addresses-of-a-service-lead-to-its-pods]
  in: reference/proxy/rules.cc
  replace: AddRules(service, address, slices, node, rules);
  with: if (address.is_v4()) AddRules(service, address, slices, node, rules);
- name: proxy-opens-node-ports-for-ipv4
  breaks: node ports do not answer at IPv6 addresses
  by: [services/dual-stack/node-ports-are-of-the-families-of-their-service]
  in: reference/proxy/rules.cc
  replace: if (node_port != 0) open(address, node_port);
  with: if (node_port != 0 && address.is_v4()) open(address, node_port);
- name: proxy-opens-host-ports-for-ipv4
  breaks: host ports do not answer at IPv6 addresses
  by: [services/dual-stack/host-ports-are-of-both-families]
  in: reference/proxy/host_ports.cc
  replace: if (!address) continue;
  with: if (!address || !front.is_v4()) continue;
- name: firewall-leaves-ipv6-open
  breaks: IPv6 bypasses ingress policies
  by: [services/policies/keep-clients-out-in-both-families]
  in: reference/addons/firewall/policy_book.cc
  replace: if (!ingress.empty()) rules
  with: if (!ingress.empty() && address.is_v4()) rules
- name: firewall-lets-ipv6-out
  breaks: IPv6 bypasses egress policies
  by: [services/policies/keep-clients-in-in-both-families]
  in: reference/addons/firewall/policy_book.cc
  replace: if (!egress.empty()) rules
  with: if (!egress.empty() && address.is_v4()) rules
- name: firewall-mixes-families-up
  breaks: a block of one family allows all of the other
  by: [services/policies/a-block-is-of-one-family]
  in: reference/addons/firewall/node_rules.cc
  replace: if (permit.block) {
  with: if (permit.block && permit.block->family() == peer.family()) {
