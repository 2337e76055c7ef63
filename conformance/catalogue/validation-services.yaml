# Validation of Services, Endpoints and EndpointSlices.
# Most tests are tables of invalid objects, each with the field that the error must name, and of similar valid objects.

- id: validation/services/names-with-a-digit-first
  level: must
  source: [UP:RULE-SERVICE-NAME, UP:SVC-10]
  since: "1.36"
  given: a Service whose name starts with a digit
  when: it is created with dryRun
  then: the Service is accepted
  runs_on: [sim, process, remote]

- id: validation/services/ports
  level: must
  source: [UP:RULE-SERVICE]
  given: Services with valid and invalid ports
  when: they are created with dryRun
  then: each port must have a valid number and protocol, and a unique name if the Service has several ports; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/node-ports
  level: must
  source: [UP:RULE-SERVICE]
  given: Services with valid and invalid nodePort values
  when: they are created with dryRun
  then: node ports must be unique, and cannot be set on a Service of type ClusterIP; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/external-names
  level: must
  source: [UP:RULE-SERVICE]
  given: valid and invalid Services of type ExternalName
  when: they are created with dryRun
  then: externalName must be a DNS name, and cannot be combined with ipFamilies or ipFamilyPolicy; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/addresses
  level: must
  source: [UP:RULE-SERVICE-IPS]
  given: Services with valid and invalid clusterIP, clusterIPs and ipFamilies
  when: they are created with dryRun
  then: these fields must be consistent with each other and with the Service's type; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/traffic-from-outside
  level: must
  source: [UP:RULE-SERVICE-TRAFFIC]
  given: Services with valid and invalid settings for external traffic, such as externalTrafficPolicy
  when: they are created with dryRun
  then: these settings are allowed only on Services that are externally accessible; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/load-balancers
  level: must
  source: [UP:RULE-SERVICE, UP:SVC-09]
  given: Services with valid and invalid load balancer settings, such as loadBalancerSourceRanges
  when: they are created with dryRun
  then: these settings are allowed only on Services of type LoadBalancer; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/selectors-and-affinity
  level: must
  source: [UP:RULE-SERVICE]
  given: Services with valid and invalid selector and session affinity settings
  when: they are created with dryRun
  then: the selector must contain valid labels, and the session affinity timeout must not exceed one day; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/changes
  level: must
  source: [UP:RULE-SERVICE-UPDATE]
  given: a Service of type LoadBalancer
  when: valid and invalid updates are sent with dryRun
  then: clusterIP and loadBalancerClass are immutable; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/status
  level: must
  source: [UP:RULE-SERVICE-STATUS]
  given: a Service of type LoadBalancer and one of type ClusterIP
  when: valid and invalid updates are sent to their status subresources with dryRun
  then: only a LoadBalancer Service can have status.loadBalancer.ingress entries, and each entry's ip, hostname and ipMode must be valid; invalid updates are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/services/drop-what-their-type-has-no-use-for
  level: must
  source: [UP:RULE-SERVICE-TYPE]
  given: a Service of type LoadBalancer
  when: its type is changed to ClusterIP, and then to ExternalName
  then: the API server clears the fields that do not apply to the new type
  runs_on: [sim, process, remote]

- id: validation/services/headless-without-selector-have-both-families
  level: must
  source: [UP:RULE-SERVICE-FAMILIES]
  given: a headless Service without a selector
  when: the Service is created
  then: its ipFamilyPolicy defaults to RequireDualStack, and ipFamilies lists both families
  runs_on: [sim, process, remote]

- id: validation/services/affinity-settings-go-without-affinity
  level: must
  source: [UP:RULE-SERVICE-DEFAULTS]
  given: a Service that sets sessionAffinityConfig but not sessionAffinity
  when: the Service is created
  then: the API server drops sessionAffinityConfig
  runs_on: [sim, process, remote]

- id: validation/services/fields-without-effect
  level: must
  source: [UP:WARN-SERVICE]
  given: Services that set fields that are ignored for their type, or a deprecated annotation
  when: they are created with dryRun
  then: they are accepted, and the responses include warnings
  runs_on: [sim, process, remote]

- id: validation/services/fields-that-go
  level: must
  source: [UP:WARN-SERVICE]
  since: "1.36"
  given: Services that set externalIPs or the deprecated trafficDistribution value PreferClose
  when: they are created with dryRun
  then: they are accepted, and the responses include warnings
  runs_on: [sim, process, remote]

- id: validation/endpoints/subsets
  level: must
  source: [UP:RULE-ENDPOINTS, UP:EP-05]
  given: Endpoints with valid and invalid subsets
  when: they are created with dryRun
  then: a subset must have at least one address, addresses cannot be loopback or link-local, and ports must be named if there are several; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/endpointslices/addresses
  level: must
  source: [UP:RULE-SLICES, UP:EPS-07]
  given: EndpointSlices with valid and invalid addresses
  when: they are created with dryRun
  then: an endpoint must have 1 to 100 addresses that match the slice's addressType and are reachable from other hosts; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/endpointslices/ports
  level: must
  source: [UP:RULE-SLICES, UP:EPS-07]
  given: EndpointSlices with valid and invalid ports
  when: they are created with dryRun
  then: each port must have a unique, valid name and a supported protocol; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]

- id: validation/endpointslices/places
  level: must
  source: [UP:RULE-SLICES]
  given: EndpointSlices with valid and invalid nodeName, hostname and zone hints
  when: they are created with dryRun
  then: these names must have the required format; invalid objects are rejected with a 422 error that names the field, and valid ones are accepted
  runs_on: [sim, process, remote]
