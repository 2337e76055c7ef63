- name: gateway-serves-all-classes
  breaks: the classes of other controllers are served
  by: [services/gateway/serves-only-its-own-classes]
  in: reference/addons/ingress/gateway/translate.cc
  replace: "&& ClassView(*gateway_class).Controller() == kControllerName"
- name: gateway-addresses-are-shared
  breaks: two Gateways get the same address
  by: [services/gateway/each-has-its-own-address]
  in: reference/addons/ingress/gateway/addresses.cc
  replace: "if (demand.unnamed > 0) own->incomplete ="
  with: "next = pool.first; taken.clear(); if (demand.unnamed > 0) own->incomplete ="
- name: gateway-forgets-addresses
  breaks: after a restart, addresses are assigned again
  by: [services/gateway/keeps-its-address-over-a-restart]
  in: reference/addons/ingress/gateway/addresses.cc
  replace: "held.push_back(each.Address());"
  with: "held.push_back(each.Address() + \"?\");"
- name: gateway-observes-the-first-generation
  breaks: observedGeneration is always 1
  by: [services/gateway/conditions-name-their-generation]
  in: reference/addons/ingress/gateway/status.cc
  replace: "api::MetadataView(object).Generation()"
  with: "std::min<int64_t>(1, api::MetadataView(object).Generation())"
- name: gateway-keeps-old-ports
  breaks: the port of a removed listener stays open
  by: [services/gateway/ports-follow-the-listeners]
  in: reference/addons/ingress/proxy.cc
  replace: "wanted == nullptr || wanted->tls != open.first.second"
  with: "wanted != nullptr && wanted->tls != open.first.second"
- name: gateway-ignores-conflicts
  breaks: HTTP and HTTPS on one port are no conflict
  by: [services/gateway/invalid-listeners-are-reported]
  in: reference/addons/ingress/gateway/listeners.cc
  replace: "other.Protocol() != listener.Protocol()"
  with: "false"
- name: gateway-wildcard-covers-one-label
  breaks: a wildcard matches only one label
  by: [services/gateway/most-specific-listener-gets-the-request]
  in: reference/addons/ingress/rules.cc
  replace: "dot = host.find('.', dot + 1)"
  with: "dot = std::string_view::npos"
- name: gateway-rejects-wider-wildcards
  breaks: a route's wildcard does not cover the listener's
  by: [services/gateway/hostnames-of-route-and-listener-intersect]
  in: reference/addons/ingress/gateway/listeners.cc
  replace: "|| Covers(name, listener.Hostname())"
- name: gateway-ignores-section-names
  breaks: a route attaches to listeners that it does not name
  by: [services/gateway/parent-must-name-a-listener]
  in: reference/addons/ingress/gateway/translate.cc
  replace: "!parent.SectionName().empty() && parent.SectionName() != listener.spec.Name()"
  with: "false"
- name: gateway-allows-all-namespaces
  breaks: by default, a listener takes routes of all namespaces
  by: [services/gateway/listener-chooses-the-namespaces-of-routes]
  in: reference/addons/ingress/gateway/listeners.cc
  replace: "from == \"Same\" && ns == gateway.Namespace()"
  with: "from == \"Same\" && !gateway.IsAbsent()"
- name: gateway-ignores-server-names
  breaks: all clients get the certificate of the listener for all hosts
  by: [services/gateway/https-listener-has-its-own-certificate]
  in: reference/addons/ingress/proxy.cc
  replace: "port->ListenerFor(client_.server_name)"
  with: "port->ListenerFor(\"\")"
- name: gateway-serves-misdirected-requests
  breaks: a connection for one listener reaches the routes of another
  by: [services/gateway/misdirected-request-gets-421]
  in: reference/addons/ingress/rules.cc
  replace: "port.tls && listener != port.ListenerFor(client.server_name)"
  with: "false"
- name: gateway-reads-any-secret
  breaks: a Gateway uses Secrets of other namespaces without a grant
  by: [services/gateway/certificate-of-another-namespace-needs-a-grant]
  in: reference/addons/ingress/gateway/listeners.cc
  replace: "return denied;"
  with: "(void)denied;"
- name: gateway-grants-cover-all-names
  breaks: a grant for one Service allows all
  by: [services/gateway/backend-of-another-namespace-needs-a-grant]
  in: reference/addons/ingress/gateway/grants.cc
  replace: "&& (to.Name().empty() || to.Name() == referral.to.Name())"
- name: gateway-forgets-reinstalled-kinds
  breaks: a kind is not watched again after its definition was deleted
  by: [services/gateway/serves-again-after-the-kinds-are-reinstalled]
  in: reference/addons/ingress/gateway/custom_kind.cc
  replace: "if (version.empty()) return objects_.reset();"
  with: "if (version.empty() && objects_ != nullptr) objects_ = std::make_unique<client::Informer>(env_, client_, client::Resource(resource())); if (version.empty()) return;"
- name: httproute-rules-count-in-order
  breaks: the first rule that matches wins
  by: [services/httproute/exact-path-then-longest-prefix]
  in: reference/addons/ingress/gateway/translate.cc
  replace: "std::ranges::stable_sort(rules, &Match::Precedes, &Rule::match);"
- name: httproute-header-names-are-case-sensitive
  breaks: a match for a header in capitals fits no request
  by: [services/httproute/all-headers-of-a-match-must-fit]
  in: reference/addons/ingress/gateway/route.cc
  replace: "try_emplace(Lower(header.Name()),"
  with: "try_emplace(header.Name(),"
- name: httproute-methods-come-last
  breaks: a match for a method has no precedence
  by: [services/httproute/method-then-headers-then-query]
  in: reference/addons/ingress/rules.cc
  replace: "!match.method.empty(), match.headers.size()"
  with: "false, match.headers.size()"
- name: httproute-ties-go-by-name
  breaks: the age of routes does not count
  by: [services/httproute/older-route-wins-a-tie]
  in: reference/addons/ingress/gateway/translate.cc
  replace: "each.Metadata()[\"creationTimestamp\"].AsString()"
  with: "each.Name()"
- name: httproute-weights-are-equal
  breaks: all backends with a weight get the same share
  by: [services/httproute/weights-divide-the-requests]
  in: reference/addons/ingress/gateway/route.cc
  replace: "std::max<int64_t>(reference.Weight(), 0)"
  with: "std::min<int64_t>(reference.Weight(), 1)"
- name: httproute-any-kind-is-a-service
  breaks: a backend of an unknown kind is taken for a Service
  by: [services/httproute/invalid-backend-gets-500]
  in: reference/addons/ingress/gateway/route.cc
  replace: "!reference.Is(\"\", \"Service\")"
  with: "false"
- name: httproute-set-keeps-the-old-value
  breaks: a header that the client has sent is not set
  by: [services/httproute/filter-changes-request-headers]
  in: reference/addons/ingress/filters.cc
  replace: "for (const auto& [name, value] : set.fields()) {"
  with: "for (const auto& [name, value] : set.fields()) { if (headers.Has(name)) continue;"
- name: httproute-leaves-responses-alone
  breaks: filters do not change responses
  by: [services/httproute/filter-changes-response-headers]
  in: reference/addons/ingress/forwarding.cc
  replace: "changes_ = std::move(decision.response);"
  with: "if (decision.status != 0) changes_ = std::move(decision.response);"
- name: httproute-redirects-keep-the-port
  breaks: a redirect to another scheme keeps the listener's port
  by: [services/httproute/filter-redirects]
  in: reference/addons/ingress/filters.cc
  replace: "redirect.scheme.empty() ? origin.port : WellKnownPort(scheme)"
  with: "origin.port"
- name: httproute-rewrites-drop-the-query
  breaks: a rewritten request has no query
  by: [services/httproute/filter-rewrites-host-and-prefix]
  in: reference/addons/ingress/filters.cc
  replace: "changed.append(target.substr(sent.size()))"
  with: "changed"
- name: httproute-status-drops-other-parents
  breaks: the entries of other controllers are removed
  by: [services/httproute/status-keeps-the-parents-of-other-controllers]
  in: reference/addons/ingress/gateway/status.cc
  replace: "entries.push_back(old);"
  with: "continue;"
