# The Gateway API. The `ingress` capability is a controller that also implements this API. Each test installs the CRDs,
# so it needs a cluster of its own.

- id: services/gateway/serves-only-its-own-classes
  level: must
  source: [UP:GATEWAY-API-CLASS]
  given: a GatewayClass for the controller under test and one for another controller, each with a Gateway
  when: they are created
  then: the controller accepts its own GatewayClass and Gateway, and writes no status to the others
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/each-has-its-own-address
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: two Gateways with identical listeners, each with its own HTTPRoute
  when: the same request is sent to each Gateway's address
  then: each request reaches the backend of that Gateway's route
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/keeps-its-address-over-a-restart
  level: should
  source: [UP:GATEWAY-API-GATEWAY]
  basis: implementation
  given: two Gateways that each have an address
  when: the older Gateway is deleted while the controller is down
  then: after the controller restarts, the remaining Gateway keeps its address and serves requests on it
  needs: [ingress, alone, faults]
  runs_on: [sim, process]

- id: services/gateway/conditions-name-their-generation
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: an accepted GatewayClass, Gateway and HTTPRoute
  when: the spec of each is changed
  then: their conditions, including the listener's, report the new observedGeneration
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/ports-follow-the-listeners
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: a Gateway with an HTTPRoute
  when: its listener is replaced by one on a different port, and the Gateway is then deleted
  then: the route is served on the new port and the old port is closed; after the deletion, the new port is closed too
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/invalid-listeners-are-reported
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: a Gateway with one valid listener, one with an unsupported protocol, two that conflict, and one that allows an unknown route kind
  when: the Gateway is created
  then: the invalid listeners report UnsupportedProtocol, ProtocolConflict and InvalidRouteKinds; the valid listener is served, and the conflicting listeners are not
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/most-specific-listener-gets-the-request
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: three listeners on one port, with an exact hostname, a wildcard hostname and no hostname, each with an HTTPRoute
  when: requests are sent for hostnames with different numbers of DNS labels
  then: the exact hostname takes precedence over the wildcard, which matches one or more labels; other hosts go to the listener without a hostname
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/hostnames-of-route-and-listener-intersect
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a listener with a wildcard hostname, and HTTPRoutes whose hostnames are a broader wildcard, partly within the listener's wildcard, or entirely outside it
  when: requests are sent for those hostnames
  then: only hostnames that match both the listener and a route are served, by the most specific route; the route with no matching hostname is not accepted or counted in attachedRoutes
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/parent-must-name-a-listener
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a Gateway with one listener
  when: HTTPRoutes refer to it with an unknown sectionName, with an unknown port, and with the listener's name and port
  then: only the last route is accepted and counted in attachedRoutes; the others report the reason NoMatchingParent
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/listener-chooses-the-namespaces-of-routes
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: an HTTPRoute in a different namespace from its Gateway
  when: the listener's allowedRoutes changes from Same to All to Selector, and the route's namespace then gets the selected label
  then: the route is accepted and served only while the listener allows its namespace
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/https-listener-has-its-own-certificate
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: two HTTPS listeners on one port, with different certificates
  when: clients connect with each listener's server name (SNI), one over HTTP/1.1 and one over HTTP/2
  then: each client is presented with its listener's certificate and reaches the backend
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/misdirected-request-gets-421
  level: should
  source: [UP:GATEWAY-API-GATEWAY]
  given: HTTPS listeners for an exact hostname and for a wildcard that covers it, with no routes
  when: a TLS connection to the wildcard listener carries requests for the exact hostname, for another hostname under the wildcard, and for a hostname that matches no listener
  then: the first request returns 421, and the other two return 404
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/certificate-of-another-namespace-needs-a-grant
  level: must
  source: [UP:GATEWAY-API-GRANT]
  given: a listener whose certificateRef points to a nonexistent Secret in another namespace
  when: a ReferenceGrant is created in that namespace, and then the Secret
  then: the listener's ResolvedRefs condition reports RefNotPermitted, then InvalidCertificateRef, and finally becomes True, and the certificate is served
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/backend-of-another-namespace-needs-a-grant
  level: must
  source: [UP:GATEWAY-API-GRANT]
  given: an HTTPRoute whose backend Service is in another namespace, where a ReferenceGrant covers only a different Service
  when: a ReferenceGrant for the backend Service is created and later deleted
  then: requests reach the backend while the grant exists, and return 500 before and after
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/serves-again-after-the-kinds-are-reinstalled
  level: should
  source: [UP:GATEWAY-API-GATEWAY]
  basis: implementation
  given: a Gateway that is serving requests
  when: the Gateway API CRDs are deleted and reinstalled, and a new Gateway and HTTPRoute are created
  then: the old Gateway's port is closed, and the new Gateway and route are served
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/exact-path-then-longest-prefix
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: an HTTPRoute with two nested PathPrefix matches, followed by an Exact match for the longer path
  when: requests are sent for paths that equal, extend or differ from these
  then: the Exact match takes precedence, followed by the longest prefix of complete path elements; other paths return 404
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/all-headers-of-a-match-must-fit
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: an HTTPRoute with a rule that matches one header, and a later rule that matches that header and a second one
  when: requests are sent with the first header, both headers, only the second header, or a value in upper case
  then: a rule matches only if all of its headers match, and the rule with the most headers wins; header names are case-insensitive, and values are case-sensitive
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/method-then-headers-then-query
  level: should
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: an HTTPRoute with rules that match a query parameter, a header and a method
  when: requests are sent that match one, two or all three rules
  then: the method match takes precedence over the header match, which takes precedence over the query parameter match
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/older-route-wins-a-tie
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: two HTTPRoutes with the same match, where the older route's name sorts last alphabetically
  when: a matching request is sent before and after the older route is deleted
  then: the older route serves the request at first, and the newer route serves it after the deletion
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/weights-divide-the-requests
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: an HTTPRoute rule with three backends that have weight 0, weight 4 and the default weight
  when: 300 requests are sent
  then: the backend with weight 0 receives no requests, and the backend with the default weight receives about one fifth
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/invalid-backend-gets-500
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: an HTTPRoute whose backendRef has an unknown kind, and one whose backend Service does not exist
  when: requests are sent to both routes, and the Service is then created
  then: the routes return 500 and report InvalidKind and BackendNotFound; the second route recovers once the Service exists
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/filter-changes-request-headers
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a RequestHeaderModifier filter that sets one header, adds a value to a second and removes a third
  when: a request is sent with all three headers
  then: the backend receives the new value of the first header and both values of the second, and does not receive the third
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/filter-changes-response-headers
  level: should
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a ResponseHeaderModifier filter that adds one header and removes another
  when: the backend responds to a request
  then: the client receives the added header but not the removed one
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/filter-redirects
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a RequestRedirect filter that sets a hostname and statusCode 301, and another that sets only the scheme
  when: a request is sent to each rule's path
  then: the first redirect returns 301 and keeps the listener's port; the second returns 302 and uses the default port of the new scheme
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/filter-rewrites-host-and-prefix
  level: should
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a URLRewrite filter that replaces the hostname and replaces the matched path prefix with /
  when: a request is sent for a path under the prefix, with a query string
  then: the backend receives the rewritten Host header, the remainder of the path and the query string
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/status-keeps-the-parents-of-other-controllers
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: an HTTPRoute whose status.parents has entries from two controllers
  when: the parentRef to the Gateway of the controller under test is removed
  then: that controller's status entry is removed, and the other controller's entry is kept
  needs: [ingress]
  runs_on: [sim, process]
