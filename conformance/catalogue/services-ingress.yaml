# Ingress traffic. The `ingress` capability is a controller for the default IngressClass that can reach the pods.

- id: services/ingress/exact-path-matches-only-itself
  level: must
  source: [UP:ING-09, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  given: an Ingress with Exact paths, one of which ends in a slash
  when: requests are sent for identical, longer, shorter and upper-case paths
  then: only an identical path reaches the backend, with or without a query string; the others return 404
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/prefix-matches-whole-path-elements
  level: must
  source: [UP:ING-09, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  given: an Ingress with Prefix paths, one of which ends in a slash
  when: requests are sent for subpaths, for paths that share only part of a path element, and for upper-case paths
  then: prefixes match complete path elements, with or without a trailing slash; the other paths return 404
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/longest-path-wins-then-exact
  level: must
  source: [UP:ING-09, UP:INGRESS-CONFORMANCE]
  given: an Ingress with nested Prefix paths, and an Exact path that equals one of them
  when: requests are sent for paths that match more than one of them
  then: the longest matching path wins, and Exact takes precedence over a Prefix of the same length
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/implementation-specific-path-matches-itself
  level: should
  source: [UP:ING-09, RM-2.5-01]
  basis: implementation
  given: an Ingress with a literal path of pathType ImplementationSpecific
  when: requests are sent for that path and for an unrelated path
  then: the configured path reaches the backend, and the unrelated path returns 404
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/routes-by-host
  level: must
  source: [UP:ING-10, UP:INGRESS-CONFORMANCE, RM-1.2-12, RM-2.5-01]
  basis: implementation
  given: an Ingress with rules for two hosts and a rule without a host
  when: requests are sent for those hosts, also in mixed case and with a port, and for other hosts
  then: each configured host reaches its own backend, and other hosts match only the rule without a host
  needs: [ingress, nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: services/ingress/wildcard-covers-one-label
  level: must
  source: [UP:ING-10, UP:INGRESS-CONFORMANCE]
  basis: implementation
  given: an Ingress with a wildcard host and an exact host that the wildcard covers
  when: requests are sent for hostnames with zero, one or two DNS labels in place of the wildcard
  then: the wildcard matches exactly one label, and the exact host takes precedence
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/default-backend-gets-the-rest
  level: must
  source: [UP:ING-10, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  given: an Ingress with a defaultBackend, first with no rules and later with one rule
  when: requests are sent for various hosts and paths
  then: every request that matches no rule reaches the default backend
  needs: [ingress, nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: services/ingress/follows-changes-and-deletion
  level: must
  source: [UP:INGRESS, RM-1.2-12]
  given: two Ingresses for different hosts
  when: one Ingress is changed to a new backend and is later deleted
  then: its requests reach the new backend and return 404 after the deletion; the other Ingress is not affected
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/finds-the-port-by-name-or-number
  level: must
  source: [UP:INGRESS, UP:ING-02]
  basis: implementation
  given: an Ingress whose backends refer to a Service port by name, by number, and by the number of its targetPort
  when: the Service is created afterwards, with two ports that map to different target ports
  then: the port name and the port number both reach the pod, and the targetPort number does not
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/passes-requests-and-responses-on
  level: must
  source: [UP:INGRESS-CONFORMANCE]
  given: an Ingress for a backend that echoes the request it receives
  when: requests are sent with different methods, a query string and a User-Agent header
  then: the backend receives them unchanged over HTTP/1.1, and the response has the backend's status code and the Content-Length, Content-Type, Date and Server headers
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/sets-forwarded-headers
  level: may
  source: [RM-1.2-12]
  given: an Ingress with TLS
  when: requests are sent over HTTP and HTTPS, one of them with spoofed X-Forwarded headers
  then: the backend receives the real client address, host and scheme in X-Forwarded-For, X-Forwarded-Host and X-Forwarded-Proto, not the spoofed values
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/spreads-requests-over-all-pods
  level: must
  source: [UP:INGRESS-CONFORMANCE, RM-2.3-09]
  given: an Ingress for a Service with four pods
  when: many requests are sent
  then: every pod receives at least one request
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/uses-only-ready-pods
  level: must
  source: [UP:INGRESS, RM-2.3-09]
  given: an Ingress for a Service with one ready pod and one pod that is listening but not ready
  when: requests are sent
  then: only the ready pod receives requests
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/passes-over-a-pod-that-refuses
  level: may
  source: [RM-2.3-09]
  given: an Ingress for a Service with two ready pods, one of which refuses connections
  when: POST requests are sent
  then: the other pod serves all of the requests
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/loses-no-request-in-a-rollout
  level: should
  source: [UP:INGRESS, RM-2.3-09]
  basis: implementation
  given: an Ingress for a Deployment whose pods have a readiness probe
  when: GET requests are sent until a rolling update has replaced all pods
  then: every request is served by a pod
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/chooses-the-certificate-by-server-name
  level: must
  source: [UP:ING-11, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  basis: implementation
  given: an Ingress with TLS Secrets for an exact host and a wildcard host, and a TLS entry whose Secret does not exist
  when: clients connect to those hosts over HTTPS
  then: each client is presented with a valid certificate for its host, and the missing Secret does not affect the other hosts
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/balances-each-secure-host
  level: should
  source: ["https://kubernetes.io/docs/concepts/services-networking/ingress/#what-is-ingress"]
  given: an Ingress with rules for two hosts, one of which has a TLS Secret and a Service with two pods
  when: a client outside of the cluster sends requests for both hosts
  then: each host reaches its own Service, and both pods answer the requests over HTTPS
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/takes-up-a-renewed-certificate
  level: should
  source: [UP:ING-11]
  basis: implementation
  given: an Ingress with a TLS Secret
  when: the certificate in the Secret is replaced
  then: new connections are served with the new certificate
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/speaks-http2
  level: may
  source: [RFC-9113-COOKIES, RM-1.2-12]
  given: an Ingress for an HTTP/1.1 backend
  when: clients send HTTP/2 requests with and without TLS
  then: the requests succeed, and the backend receives a Host header and all cookies in a single Cookie header
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/leaves-other-classes-alone
  level: must
  source: [UP:INGRESS, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  basis: implementation
  given: Ingresses that select another controller's IngressClass by ingressClassName or by annotation, and an Ingress whose class does not exist
  when: the controller serves an Ingress of the default class
  then: the other Ingresses get no address in their status, and requests for their hosts return 404
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/has-an-address-while-it-is-served
  level: should
  source: [UP:INGRESS, UP:INGRESS-CONFORMANCE]
  basis: implementation
  given: an Ingress that serves requests on the address in its status
  when: its ingressClassName is changed to a nonexistent class
  then: the address is removed from its status, and requests for its host return 404
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/gets-the-default-class
  level: must
  source: [UP:ING-04]
  basis: implementation
  given: an IngressClass that is marked as the default
  when: Ingresses are created with no class, with an ingressClassName, and with the kubernetes.io/ingress.class annotation
  then: only the Ingress with no class is assigned the default class
  needs: [alone]
  runs_on: [sim, process]

- id: services/ingress/gets-the-newest-default-class
  level: should
  source: [UP:ING-05]
  given: two IngressClasses that are marked as the default
  when: an Ingress is created without a class
  then: the Ingress is assigned the most recently created default class
  needs: [alone]
  runs_on: [sim, process]

- id: services/ingress/class-annotation-must-agree-with-the-field
  level: must
  source: [UP:ING-04]
  basis: implementation
  given: Ingresses with the annotation kubernetes.io/ingress.class
  when: they are created with a matching ingressClassName, a different one, or none
  then: the first is accepted, the second is rejected with 422, and the third is accepted with a deprecation warning
  runs_on: [sim, process, remote]
