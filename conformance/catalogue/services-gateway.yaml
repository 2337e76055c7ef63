# The Gateway API. `ingress` is a controller that serves it too, in a cluster that the test has to itself: it defines the kinds.

- id: services/gateway/serves-only-its-own-classes
  level: must
  source: [UP:GATEWAY-API-CLASS]
  given: a GatewayClass of this controller and one of another, each with a Gateway
  when: they are created
  then: the first two are accepted; the status of the others is left alone
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/each-has-its-own-address
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: two Gateways with the same listener, and a route for each
  when: the same request is sent to the address of each
  then: it reaches the pod of that Gateway's route
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/keeps-its-address-over-a-restart
  level: should
  source: [UP:GATEWAY-API-GATEWAY]
  given: two Gateways with addresses
  when: the older one is deleted while the controller is down
  then: the other one has the same address afterwards, and answers there
  needs: [ingress, alone, faults]
  runs_on: [sim, process]

- id: services/gateway/conditions-name-their-generation
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: a GatewayClass, a Gateway and a route that are accepted
  when: the spec of each is changed
  then: their conditions, and those of the listener, have the new observedGeneration
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/ports-follow-the-listeners
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: a Gateway with a route
  when: its listener is replaced by one at another port, and then it is deleted
  then: the route is served at the new port and the old one is closed; then both are
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/invalid-listeners-are-reported
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: a Gateway with a valid listener, one of an unknown protocol, two that conflict, and one for an unknown kind of routes
  when: it is created
  then: each has a condition that says why; the valid one is served, and neither of the two that conflict
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/most-specific-listener-gets-the-request
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: listeners on one port for a host, for its wildcard and for all hosts, each with a route
  when: hosts with fewer and more labels are requested
  then: the exact listener comes first, then the wildcard, which covers any number of labels
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/hostnames-of-route-and-listener-intersect
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a listener for a wildcard, and routes with a wider one, with hosts inside and outside of it, and with only one outside
  when: these hosts are requested
  then: only the hosts in common are served, by the more specific route; the last route is neither accepted nor counted
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/parent-must-name-a-listener
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a Gateway with one listener
  when: routes name another section, another port, and this listener
  then: only the last is accepted and counted; the others have the reason NoMatchingParent
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/listener-chooses-the-namespaces-of-routes
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: a route in another namespace than its Gateway
  when: the listener allows the same namespace, all, and those with a label, which the namespace then gets
  then: the route is accepted and served exactly while it is allowed
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/https-listener-has-its-own-certificate
  level: must
  source: [UP:GATEWAY-API-GATEWAY]
  given: two HTTPS listeners on one port, with different certificates
  when: clients ask for the name of each, over HTTP/1.1 and HTTP/2
  then: each gets its listener's certificate, and reaches the pod
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/misdirected-request-gets-421
  level: should
  source: [UP:GATEWAY-API-GATEWAY]
  given: HTTPS listeners for a host and for its wildcard
  when: a connection for the wildcard is used for that host, for another one of the wildcard, and for one of no listener
  then: the first gets 421, and the others 404
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/certificate-of-another-namespace-needs-a-grant
  level: must
  source: [UP:GATEWAY-API-GRANT]
  given: a listener whose Secret is in another namespace, and does not exist
  when: a ReferenceGrant is created there, and then the Secret
  then: the reason is RefNotPermitted, then InvalidCertificateRef; then the certificate is served
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/backend-of-another-namespace-needs-a-grant
  level: must
  source: [UP:GATEWAY-API-GRANT]
  given: a route to a Service of another namespace, which has a ReferenceGrant for another Service
  when: a grant for this Service is created, and deleted
  then: requests reach the pod while it exists, and get 500 before and after
  needs: [ingress]
  runs_on: [sim, process]

- id: services/gateway/serves-again-after-the-kinds-are-reinstalled
  level: should
  source: [UP:GATEWAY-API-GATEWAY]
  given: a Gateway that is served
  when: the definitions are deleted, and created again with new objects
  then: its port is closed, and the new Gateway and route are served
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/exact-path-then-longest-prefix
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: rules for two nested prefixes, and last for an exact path that equals the longer one
  when: paths at, below and beside them are requested
  then: the exact path comes first, then the longest prefix of whole elements; others get 404
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/all-headers-of-a-match-must-fit
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a rule for one header, and a later one for that header and another
  when: requests have one, both or the other, or a value in capitals
  then: the rule with the most headers that all fit gets them; names are not case-sensitive, and values are
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/method-then-headers-then-query
  level: should
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: rules for a query parameter, a header and a method
  when: requests fit one, two and all of them
  then: the method comes first, then the header, then the parameter
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/older-route-wins-a-tie
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: two routes with the same match, of which the older one is later in the alphabet
  when: the path is requested, before and after the older one is deleted
  then: the older one gets it, and then the other
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/weights-divide-the-requests
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a rule with backends of the weights 0 and 4, and one without a weight
  when: 300 requests are sent
  then: none reaches the first, and about a fifth the last
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/invalid-backend-gets-500
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a route to an unknown kind, and one to a Service that does not exist
  when: they are requested, and the Service is created
  then: both get 500 and have the reason in their status, until the Service exists
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/filter-changes-request-headers
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a filter that sets one header, adds to another and removes a third
  when: a request has all three
  then: the pod receives the new value of the first, both values of the second, and not the third
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/filter-changes-response-headers
  level: should
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a filter that adds a header to responses and removes another
  when: the pod answers
  then: the client receives the first, and not the second
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/filter-redirects
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a filter that redirects to another host with 301, and one to another scheme
  when: their paths are requested
  then: the first keeps the listener's port; the second has 302 and the port of its scheme
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/filter-rewrites-host-and-prefix
  level: should
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a filter that replaces the host, and the matched prefix by a slash
  when: a path below the prefix is requested with a query
  then: the pod receives the other host, and the rest of the path with the query
  needs: [ingress]
  runs_on: [sim, process]

- id: services/httproute/status-keeps-the-parents-of-other-controllers
  level: must
  source: [UP:GATEWAY-API-HTTPROUTE]
  given: a route whose status has entries of two controllers
  when: its reference to this controller's Gateway is removed
  then: this controller's entry goes, and the other one stays
  needs: [ingress]
  runs_on: [sim, process]
