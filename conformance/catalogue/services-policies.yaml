# Who may connect to whom, by NetworkPolicies. A cluster's network may leave them without effect.

- id: services/policies/close-the-pods-they-select
  level: must
  source: [UP:NP-03, UP:NETWORK-POLICIES]
  given: two pods that serve a page, and a policy without ingress rules that selects one of them
  when: other pods connect to both, and again when the policy is deleted
  then: nobody reaches the selected pod while the policy exists; the other one is always reached
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/allow-pods-by-their-labels
  level: must
  source: [UP:NP-05, UP:NETWORK-POLICIES, RM-2.6-01]
  given: a policy that allows connections from pods with a label
  when: pods with and without it connect
  then: only those with the label reach the server
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/allow-namespaces-by-their-labels
  level: must
  source: [UP:NP-05, UP:NP-09, UP:NETWORK-POLICIES]
  given: a policy with a peer that has both a namespaceSelector and a podSelector
  when: the namespace gets the label, and loses it again
  then: pods with the label of the podSelector reach the server while the namespace has its own, others never
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/add-up
  level: must
  source: [UP:NP-04, UP:NETWORK-POLICIES]
  given: a pod that a policy without rules selects
  when: other policies that select it allow some pods, and then all
  then: each connection that one of the policies allows succeeds
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/are-about-ports
  level: must
  source: [UP:NP-06, UP:NETWORK-POLICIES]
  given: a server at port 80, for connections and for datagrams
  when: a policy allows ports by number, by name, by range and by protocol
  then: exactly what it allows reaches the server; TCP is the default
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/say-where-pods-may-connect-to
  level: must
  source: [UP:NP-03, UP:NETWORK-POLICIES, RM-2.6-01]
  given: a policy with an egress rule
  when: a pod that it selects and another one connect to several servers
  then: the selected pod reaches only what the rule allows; the other one reaches all
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/allow-what-is-behind-a-service
  level: must
  source: [UP:NETWORK-POLICIES]
  given: a Service whose port is not that of its pods, and an egress rule for the pods and their port
  when: a selected pod connects to the Service
  then: it reaches the pod behind it
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/ask-both-sides
  level: must
  source: [UP:NP-07, UP:NETWORK-POLICIES]
  given: policies for the egress of a client and for the ingress of a server
  when: one of them allows the connection, and then both
  then: it succeeds only when both do
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/follow-the-labels-of-pods
  level: must
  source: [UP:NP-09, UP:NETWORK-POLICIES]
  given: a policy that closes pods with a label
  when: a pod loses the label, and gets it back
  then: it is open without the label, and closed with it
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/leave-the-own-node-out
  level: must
  source: [UP:NP-10, UP:NETWORK-POLICIES]
  given: a namespace whose pods nobody may connect to
  when: a pod with a readiness probe starts there, and a program of its node connects to it
  then: it becomes ready, and answers its node
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/know-addresses-with-exceptions
  level: must
  source: [UP:NP-02, UP:NETWORK-POLICIES]
  given: an egress rule with an ipBlock
  when: the server's address is among its exceptions
  then: it is reached without the exception, and not with it
  runs_on: [sim, process]

- id: services/policies/let-replies-pass
  level: must
  source: [UP:NP-08, UP:NETWORK-POLICIES]
  given: a server that may connect to nobody, and a client to which nobody may connect
  when: the client asks the server, over TCP and UDP
  then: the replies arrive
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/hold-from-the-first-connection
  level: must
  source: [UP:NP-12, UP:NETWORK-POLICIES]
  given: a policy that is in force on a node, and forbids all egress
  when: the init container of a new pod that it selects connects
  then: it does not get through
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]
