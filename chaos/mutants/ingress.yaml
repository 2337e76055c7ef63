- name: ingress-exact-is-prefix
  breaks: Exact paths match as prefixes
  by: [services/ingress/exact-path-matches-only-itself]
  in: reference/addons/ingress/translate.cc
  replace: "(path.IsExact() ? site.exact : site.prefixes)[text]"
  with: "site.prefixes[text]"
- name: ingress-prefix-matches-characters
  breaks: a prefix matches a part of a path element
  by: [services/ingress/prefix-matches-whole-path-elements]
  in: reference/addons/ingress/table.cc
  replace: "size = path.rfind('/')"
  with: "size = path.size() - 1"
- name: ingress-prefix-beats-exact
  breaks: a prefix has priority over the same Exact path
  by: [services/ingress/longest-path-wins-then-exact]
  in: reference/addons/ingress/table.cc
  replace: "if (const std::string* backend = Lookup(exact, path)) return backend;"
  with: "if (const std::string* backend = Lookup(exact, path); backend && !Lookup(prefixes, path)) return backend;"
- name: ingress-drops-other-path-types
  breaks: paths of the type ImplementationSpecific are ignored
  by: [services/ingress/implementation-specific-path-matches-itself]
  in: reference/addons/ingress/translate.cc
  replace: "AddPath(ingress, std::string(rule.Host()), path);"
  with: "if (path.value()[\"pathType\"] != Value(\"ImplementationSpecific\")) AddPath(ingress, std::string(rule.Host()), path);"
- name: ingress-hosts-are-case-sensitive
  breaks: a host in capitals matches no rule
  by: [services/ingress/routes-by-host]
  in: reference/addons/ingress/message.cc
  replace: "std::string host = Lower("
  with: "std::string host = std::string("
- name: ingress-wildcard-covers-all-labels
  breaks: a wildcard matches any number of labels
  by: [services/ingress/wildcard-covers-one-label]
  in: reference/addons/ingress/table.cc
  replace: "host.find('.');"
  with: "host.rfind('.', host.rfind('.') - 1);"
- name: ingress-has-no-default-backend
  breaks: requests that match no rule get 404
  by: [services/ingress/default-backend-gets-the-rest]
  in: reference/addons/ingress/table.cc
  replace: "return fallback;"
  with: "return nullptr;"
- name: ingress-misses-deletions
  breaks: the hosts of a deleted Ingress stay in the table
  by: [services/ingress/follows-changes-and-deletion]
  in: reference/addons/ingress/proxy.cc
  function: void Proxy::Apply(
  insert: table.sites.merge(routing_.table.sites);
- name: ingress-takes-the-first-port
  breaks: a backend is the first port of its Service
  by: [services/ingress/finds-the-port-by-name-or-number]
  in: reference/addons/ingress/backends.cc
  replace: "if (named && port.Protocol() == \"TCP\")"
  with: "if (named || port.Protocol() == \"TCP\")"
- name: ingress-drops-queries
  breaks: the backend gets no query
  by: [services/ingress/passes-requests-and-responses-on]
  in: reference/addons/ingress/message.cc
  replace: ".append(request.target)."
  with: ".append(request.target.substr(0, request.target.find('?')))."
- name: ingress-believes-forwarded-headers
  breaks: a client's X-Forwarded-For reaches the backend
  by: [services/ingress/sets-forwarded-headers]
  in: reference/addons/ingress/message.cc
  replace: "name == \"x-forwarded-for\" ||"
- name: ingress-uses-one-endpoint
  breaks: all requests go to the same pod
  by: [services/ingress/spreads-requests-over-all-pods]
  in: reference/addons/ingress/balancer.cc
  replace: "endpoints[turn++ % endpoints.size()]"
  with: "endpoints[turn]"
- name: ingress-uses-unready-pods
  breaks: pods that are not ready get requests
  by: [services/ingress/uses-only-ready-pods]
  in: reference/addons/ingress/backends.cc
  replace: "!endpoint.Ready() ||"
- name: ingress-tries-one-endpoint
  breaks: a refused connection fails the request
  by: [services/ingress/passes-over-a-pod-that-refuses]
  in: reference/addons/ingress/forwarding.cc
  replace: "if (stream.status().code() == Code::kUnimplemented)"
  with: "if (!stream.ok())"
- name: ingress-waits-for-all-endpoints
  breaks: a backend has no endpoints while one of its pods is not ready
  by: [services/ingress/loses-no-request-in-a-rollout]
  in: reference/addons/ingress/backends.cc
  before: if (!endpoint.Ready()
  insert: if (!endpoint.Ready()) return addresses.clear();
- name: ingress-prefers-wildcard-certificates
  breaks: a host gets its wildcard's certificate in place of its own
  by: [services/ingress/chooses-the-certificate-by-server-name]
  in: reference/addons/ingress/table.cc
  replace: "if (const std::string* key = Lookup(certificate_of, host)) return key;"
- name: ingress-keeps-old-certificates
  breaks: a certificate is loaded once
  by: [services/ingress/takes-up-a-renewed-certificate]
  in: reference/addons/ingress/proxy.cc
  replace: "certificates_.Update(routing_.table);"
- name: ingress-runs-cookies-together
  breaks: cookies of HTTP/2 are joined without a separator
  by: [services/ingress/speaks-http2]
  in: reference/addons/ingress/message.cc
  replace: ".append(cookies.empty() ? \"\" : \"; \")"
- name: ingress-serves-all-classes
  breaks: the Ingresses of other controllers are served
  by: [services/ingress/leaves-other-classes-alone]
  in: reference/addons/ingress/translate.cc
  replace: "&& api::IngressClassView(found->second).Controller() == controller"
  with: "&& !controller.empty()"
- name: ingress-leaves-its-address
  breaks: an Ingress keeps the address when its class changes
  by: [services/ingress/has-an-address-while-it-is-served]
  in: reference/addons/ingress/controller.cc
  replace: "WriteStatus(ingress, Value());"
  with: "continue;"
- name: ingress-annotation-gets-default-class
  breaks: an Ingress with the class annotation gets the default class
  by: [services/ingress/gets-the-default-class]
  in: reference/apiserver/kinds/networking/ingress.cc
  replace: "if (annotation.is_null() && name.is_null())"
  with: "if (name.is_null())"
- name: ingress-gets-the-oldest-default-class
  breaks: of two default classes the older one counts
  by: [services/ingress/gets-the-newest-default-class]
  in: reference/api/policy/default_ingress_class.cc
  replace: "std::tie(created, chosen) > std::tie(chosen_at, name)"
  with: "created < chosen_at"
- name: ingress-classes-may-disagree
  breaks: the annotation and the field may name different classes
  by: [services/ingress/class-annotation-must-agree-with-the-field]
  in: reference/apiserver/kinds/networking/ingress.cc
  replace: "|| annotation == name) return object;"
  with: "|| name.is_string()) return object;"
