# NetworkPolicies. They have no effect if the cluster's network plugin does not enforce them.

- id: services/policies/close-the-pods-they-select
  level: must
  source: [UP:NP-03, UP:NETWORK-POLICIES]
  given: two server pods, and an Ingress NetworkPolicy with no rules that selects one of them
  when: client pods connect to the servers before and after the policy is deleted
  then: the selected pod is unreachable while the policy exists and reachable afterwards; the other pod is not affected
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/allow-pods-by-their-labels
  level: must
  source: [UP:NP-05, UP:NETWORK-POLICIES, RM-2.6-01]
  given: a NetworkPolicy that allows ingress to a server pod from pods with a certain label
  when: client pods with and without the label connect to the server
  then: only the clients with the label can connect
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/allow-namespaces-by-their-labels
  level: must
  source: [UP:NP-05, UP:NP-09, UP:NETWORK-POLICIES]
  given: a NetworkPolicy with an ingress peer that has both a namespaceSelector and a podSelector
  when: the selected label is added to the clients' namespace and later removed
  then: a client can connect only while it matches the podSelector and its namespace matches the namespaceSelector
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/add-up
  level: must
  source: [UP:NP-04, UP:NETWORK-POLICIES]
  given: a pod isolated by a NetworkPolicy with no ingress rules
  when: additional policies for the pod allow ingress from some pods, and then from all sources
  then: a connection succeeds if at least one of the policies allows it
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/are-about-ports
  level: must
  source: [UP:NP-06, UP:NETWORK-POLICIES]
  given: a server pod that listens on TCP and UDP port 80
  when: a NetworkPolicy allows ingress ports by number, by name, by range (endPort) and by protocol
  then: only traffic to an allowed port and protocol reaches the server, and the protocol defaults to TCP
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/say-where-pods-may-connect-to
  level: must
  source: [UP:NP-03, UP:NETWORK-POLICIES, RM-2.6-01]
  given: a NetworkPolicy with an egress rule
  when: a pod that the policy selects and a pod that it does not select connect to server pods
  then: the selected pod can reach only the destinations that the rule allows, and the other pod is not restricted
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/allow-what-is-behind-a-service
  level: must
  source: [UP:NETWORK-POLICIES]
  basis: implementation
  given: a Service whose port differs from its targetPort, and a NetworkPolicy that allows egress to the backend pods on the target port
  when: a pod that the policy selects connects to the Service
  then: the connection reaches the backend pod
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/ask-both-sides
  level: must
  source: [UP:NP-07, UP:NETWORK-POLICIES]
  given: NetworkPolicies that isolate a client pod for egress and a server pod for ingress
  when: the connection is allowed by only one side's policy, or by both
  then: the connection succeeds only when both sides allow it
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/follow-the-labels-of-pods
  level: must
  source: [UP:NP-09, UP:NETWORK-POLICIES]
  given: a NetworkPolicy that denies all ingress to pods with a certain label
  when: a pod's label is changed so that it no longer matches, and is then restored
  then: the pod is reachable while its label does not match, and unreachable while it does
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/leave-no-old-permission-behind
  level: must
  source: [UP:NP-09, UP:NETWORK-POLICIES]
  given: a NetworkPolicy that allows connections to a pod by its label and by the label of its namespace
  when: the pod or the namespace loses that label after a connection has succeeded
  then: new connections from the same node are blocked
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/leave-the-own-node-out
  level: must
  source: [UP:NP-10, UP:NETWORK-POLICIES]
  given: a NetworkPolicy that denies all ingress to the pods in a namespace
  when: a pod with a readiness probe starts in the namespace, and a hostNetwork pod on the same node connects to it
  then: the pod becomes ready and accepts the connection from its own node
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/know-addresses-with-exceptions
  level: must
  source: [UP:NP-02, UP:NETWORK-POLICIES]
  given: a NetworkPolicy with an egress rule for the ipBlock 0.0.0.0/0
  when: a server pod's IP address is added to the except list
  then: the server is reachable before the change and unreachable afterwards
  runs_on: [sim, process]

- id: services/policies/let-replies-pass
  level: must
  source: [UP:NP-08, UP:NETWORK-POLICIES]
  given: NetworkPolicies that deny all egress from a server pod and all ingress to a client pod
  when: the client sends allowed requests to the server over TCP and UDP
  then: the client receives the replies
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]

- id: services/policies/hold-from-the-first-connection
  level: must
  source: [UP:NP-12, UP:NETWORK-POLICIES]
  given: a NetworkPolicy that denies all egress and is already enforced on a node
  when: a new pod that the policy selects starts on that node, and its init container opens a connection
  then: the connection is blocked
  needs: [nodes>=1, network-policies]
  runs_on: [sim, process, remote]
