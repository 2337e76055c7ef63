- name: firewall-knows-no-empty-lists
  breaks: a policy without rules closes nothing
  by: [services/policies/close-the-pods-they-select]
  in: reference/addons/firewall/node_rules.cc
  replace: .allowed = false,
  with: .allowed = said.permits.empty(),
- name: firewall-lets-all-pods-in
  breaks: the podSelector of a peer has no effect
  by: [services/policies/allow-pods-by-their-labels]
  in: reference/addons/firewall/policy.cc
  replace: "if (!peer[\"podSelector\"].is_null()) choice.pods = SelectorOf(peer[\"podSelector\"]);"
  with: choice.pods = Selector();
- name: firewall-lets-all-namespaces-in
  breaks: the namespaceSelector of a peer selects all namespaces
  by: [services/policies/allow-namespaces-by-their-labels]
  in: reference/addons/firewall/policy.cc
  replace: "choice.namespaces = SelectorOf(peer[\"namespaceSelector\"]);"
  with: choice.namespaces = Selector();
- name: firewall-follows-the-last-policy
  breaks: only one of several policies for a pod counts
  by: [services/policies/add-up]
  in: reference/addons/firewall/policy_book.cc
  replace: selecting.push_back(policy);
  with: selecting.assign(1, policy);
- name: firewall-ignores-protocols
  breaks: a port that is open for connections is open for datagrams
  by: [services/policies/are-about-ports]
  in: reference/addons/firewall/node_rules.cc
  replace: if (choice.protocol != traffic.protocol) return false;
  with: if (choice.protocol == Protocol::kSctp) return false;
- name: firewall-has-no-egress
  breaks: pods connect to whatever they like
  by: [services/policies/say-where-pods-may-connect-to]
  in: reference/addons/firewall/policy.cc
  replace: "if (type.AsString() == \"Egress\") policy.egress = ReadEgress(object, policy.ns);"
  with: "if (type.AsString() == \"Egress\") policy.egress.reset();"
- name: firewall-looks-at-services
  breaks: a policy is about the port of the Service instead of the pod's
  by: [services/policies/allow-what-is-behind-a-service]
  in: fixtures/clients/service_browser.cc
  replace: "const firewall::Traffic traffic{client, endpoint.address, protocol, endpoint.port};"
  with: "const firewall::Traffic traffic{client, endpoint.address, protocol, 8080};"
- name: firewall-asks-one-side
  breaks: it is enough if the client's policies allow a connection
  by: [services/policies/ask-both-sides]
  in: reference/addons/firewall/judgement.h
  replace: return egress.allowed && ingress.allowed;
  with: return egress.allowed || ingress.allowed;
- name: firewall-closes-pods-for-good
  breaks: a policy still counts for pods that have lost the label
  by: [services/policies/follow-the-labels-of-pods]
  in: reference/addons/firewall/policy_book.cc
  replace: if (policy.pods.Matches(pod.labels))
- name: firewall-shuts-the-node-out
  breaks: a pod that a policy closes does not answer its own node
  by: [services/policies/leave-the-own-node-out]
  in: reference/addons/firewall/judgement.cc
  replace: if (from == to && with_node && !from.empty()) return judgement;
  with: if (from.empty()) return judgement;
- name: firewall-knows-no-exceptions
  breaks: the exceptions of an ipBlock have no effect
  by: [services/policies/know-addresses-with-exceptions, properties/network/policies]
  in: reference/addons/firewall/node_rules.cc
  replace: return has_peer(*permit.block) && std::ranges::none_of(permit.except, has_peer);
  with: return has_peer(*permit.block);
- name: firewall-judges-replies
  breaks: replies need a permit of their own
  by: [services/policies/let-replies-pass]
  in: reference/addons/firewall/judgement.cc
  replace: judgement.ingress = DecideIngress(rules.at(to), seen);
  with: judgement.ingress = DecideEgress(rules.at(to), {traffic.to, traffic.from, traffic.protocol, traffic.port});
- name: firewall-waits-for-ready-pods
  breaks: a new pod is not isolated from its start
  by: [services/policies/hold-from-the-first-connection]
  in: reference/addons/firewall/policy_book.cc
  replace: view.HostNetwork() ||
  with: view.HostNetwork() || view.Phase() == "Pending" ||
- name: firewall-keeps-the-old-labels-of-a-namespace
  breaks: the pods of a namespace stay allowed after it has lost its label
  by: [services/policies/leave-no-old-permission-behind]
  in: reference/addons/firewall/policy_book.cc
  replace: if (each.choice.ns.empty()) each.members = nullptr;
  with: if (each.choice.ns.empty() && ns.is_null()) each.members = nullptr;
- name: firewall-keeps-a-pod-in-its-old-groups
  breaks: a pod stays an allowed destination after it has lost its label
  by: [services/policies/leave-no-old-permission-behind]
  in: reference/addons/firewall/policy_book.cc
  replace: Forget(known->second);
  with: if (!now) Forget(known->second);
