# Requests from outside, by Ingresses. `ingress` is a controller whose class is the default, and pods that it can reach.

- id: services/ingress/exact-path-matches-only-itself
  level: must
  source: [UP:ING-09, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  given: an Ingress with Exact paths, one of which ends in a slash
  when: paths that are the same, longer, shorter or in capitals are requested
  then: only the same path reaches the pod, with any query; the others get 404
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/prefix-matches-whole-path-elements
  level: must
  source: [UP:ING-09, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  given: an Ingress with Prefix paths, one of which ends in a slash
  when: paths below them, beside them and in capitals are requested
  then: whole elements match, with or without a slash at the end; the others get 404
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/longest-path-wins-then-exact
  level: must
  source: [UP:ING-09, UP:INGRESS-CONFORMANCE]
  given: an Ingress with nested prefixes, and an Exact path that equals one of them
  when: paths that several of them match are requested
  then: the longest match gets the request, and of two equal ones the Exact one
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/implementation-specific-path-matches-itself
  level: should
  source: [UP:ING-09, RM-2.5-01]
  given: an Ingress with a plain path of the type ImplementationSpecific
  when: this path and another one are requested
  then: this one reaches the pod, and the other gets 404
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/routes-by-host
  level: must
  source: [UP:ING-10, UP:INGRESS-CONFORMANCE, RM-1.2-12, RM-2.5-01]
  given: an Ingress with rules for two hosts, and one without a host
  when: these hosts, also in capitals and with a port, and others are requested
  then: each host reaches its own pod; others reach only what the rule without a host has
  needs: [ingress, nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: services/ingress/wildcard-covers-one-label
  level: must
  source: [UP:ING-10, UP:INGRESS-CONFORMANCE]
  given: an Ingress with a wildcard host, and a precise host that it covers
  when: names with no, one and two labels in place of the wildcard are requested
  then: only those with one label match, and the precise host has priority
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/default-backend-gets-the-rest
  level: must
  source: [UP:ING-10, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  given: an Ingress with a default backend, first without rules and then with one
  when: any hosts and paths are requested
  then: the default backend gets all that no rule matches
  needs: [ingress, nodes>=1, disruption]
  runs_on: [sim, process, remote]

- id: services/ingress/follows-changes-and-deletion
  level: must
  source: [UP:INGRESS, RM-1.2-12]
  given: two Ingresses for different hosts
  when: one gets another backend, and is then deleted
  then: its requests reach the new backend, and then get 404; the other one goes on
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/finds-the-port-by-name-or-number
  level: must
  source: [UP:INGRESS, UP:ING-02]
  given: an Ingress that names a port of a Service by name and by number
  when: the Service is created later, with two ports that lead to others of the pod
  then: both reach the target port; the number of the target port reaches nothing
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/passes-requests-and-responses-on
  level: must
  source: [UP:INGRESS-CONFORMANCE]
  given: an Ingress for a pod that shows what it receives
  when: requests with different methods, a query and a User-Agent are sent
  then: the pod gets them unchanged in HTTP/1.1; responses have its status, Content-Length, Content-Type, Date and Server
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/sets-forwarded-headers
  level: may
  source: [RM-1.2-12]
  given: an Ingress with TLS
  when: requests come by HTTP and HTTPS, one with X-Forwarded headers of its own
  then: the pod learns the client's address, the host and the scheme, and not what the client claims
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/spreads-requests-over-all-pods
  level: must
  source: [UP:INGRESS-CONFORMANCE, RM-2.3-09]
  given: an Ingress for a Service with four pods
  when: many requests are sent
  then: each pod answers some
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/uses-only-ready-pods
  level: must
  source: [UP:INGRESS, RM-2.3-09]
  given: an Ingress for a Service with a ready pod, and one that serves but is not ready
  when: requests are sent
  then: only the ready pod answers
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/passes-over-a-pod-that-refuses
  level: may
  source: [RM-2.3-09]
  given: an Ingress for a Service with two ready pods, one of which does not listen
  when: POST requests are sent
  then: the other pod answers all of them
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/loses-no-request-in-a-rollout
  level: should
  source: [UP:INGRESS, RM-2.3-09]
  given: an Ingress for a Deployment whose pods have a readiness probe
  when: GET requests are sent until a rolling update has replaced all pods
  then: a pod answers each of them
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/chooses-the-certificate-by-server-name
  level: must
  source: [UP:ING-11, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  given: an Ingress with Secrets for a host and for a wildcard, and one that is missing
  when: clients ask for these hosts by HTTPS
  then: each can verify the certificate of its host; the missing Secret harms no other host
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/takes-up-a-renewed-certificate
  level: should
  source: [UP:ING-11]
  given: an Ingress with a Secret for TLS
  when: the Secret gets another certificate
  then: new connections show it
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/speaks-http2
  level: may
  source: [RFC-9113-COOKIES, RM-1.2-12]
  given: an Ingress for a pod that speaks HTTP/1.1
  when: clients use HTTP/2, with TLS and without
  then: they are answered, and the pod gets a Host header and all cookies in one header
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/leaves-other-classes-alone
  level: must
  source: [UP:INGRESS, UP:INGRESS-CONFORMANCE, RM-2.5-01]
  given: Ingresses of another controller's class, by field and by annotation, and of a class that does not exist
  when: one of the default class is served
  then: the others get no requests and no address
  needs: [ingress, nodes>=1]
  runs_on: [sim, process, remote]

- id: services/ingress/has-an-address-while-it-is-served
  level: should
  source: [UP:INGRESS, UP:INGRESS-CONFORMANCE]
  given: an Ingress that answers at the address in its status
  when: it gets a class that no controller has
  then: it loses the address, and its requests get 404
  needs: [ingress]
  runs_on: [sim, process]

- id: services/ingress/gets-the-default-class
  level: must
  source: [UP:ING-04]
  given: an IngressClass that is marked as the default
  when: Ingresses are created without a class, with one, and with the class annotation
  then: only the first gets the default class
  needs: [alone]
  runs_on: [sim, process]

- id: services/ingress/gets-the-newest-default-class
  level: should
  source: [UP:ING-05]
  given: two IngressClasses that are marked as the default
  when: an Ingress is created without a class
  then: it gets the newer one
  needs: [alone]
  runs_on: [sim, process]

- id: services/ingress/class-annotation-must-agree-with-the-field
  level: must
  source: [UP:ING-04]
  given: Ingresses with the annotation kubernetes.io/ingress.class
  when: they are created with the same ingressClassName, another one, and none
  then: the first is accepted, the second gets 422, and the third a warning
  runs_on: [sim, process, remote]
