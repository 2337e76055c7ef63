// The constraints and defaults of single fields of Services, their endpoints, NetworkPolicies and ServiceCIDRs.
// services.cc has the fields of a Service that depend on each other.
#include "conformance/properties/constraint_table.h"

namespace kp::conformance {
namespace {

constexpr Rule kServiceFields{
    "The fields of a Service and of its status have their documented syntax and defaults.",
    "reference/kubernetes-api/service-resources/service-v1/",
    "8ac67acb1c 507ed2d3b8 a41364dc5c a1bd4fc8c4 bf267dcbd3 d9c4a925a8 f43fcca286 022b62364f 2f219595a7 "
    "f939e40af3 08ebc19f47 240cf3c5e4 ce1ba091ca fbc83460ce 912ea29baf 0c9ae11ba8 43563963a7 6adf85df9e "
    "001433b96f"};
constexpr char kServiceTable[] = R"(
object:
  spec: {type: LoadBalancer, loadBalancerClass: kubeproof.test/none, allocateLoadBalancerNodePorts: false,
         ports: [{name: a, port: 80}, {name: b, port: 81}]}
fields:
- {at: [metadata/name], only: create, valid: [{text: 63}, a-1], invalid: [{text: 64}, a.b, Upper, a-]}
- {at: ["spec/ports/*/name"], valid: [123-abc, web, {text: 63}], invalid: [123_abc, "-web", web-, a.b, {text: 64}, null]}
- {at: ["spec/ports/*/port"], valid: [1, 65535], invalid: [0, -1, 65536]}
- {at: ["spec/ports/*/protocol"], valid: [UDP, SCTP], invalid: [tcp, HTTP], becomes: [[null, TCP]]}
- at: ["spec/ports/*/targetPort"]
  valid: [1, 65535, a-1, {text: 15}]
  invalid: [-1, 65536, {text: 16}, a--b, "-a", a-, Web, "1-2"]
- at: ["spec/ports/*/appProtocol"]
  valid: [http, kubernetes.io/wss, mycompany.com/my-custom-protocol, {text: 63}]
  invalid: [a/b/c, "/a", "a b", {text: 64}]
- at: [spec/ports]
  valid: [[{name: a, port: 80}, {name: b, port: 80, protocol: UDP}, {name: c, port: 80, protocol: SCTP}]]
  invalid:
  - [{name: a, port: 80}, {name: b, port: 81}, {name: a, port: 82}]
  - [{name: a, port: 80}, {name: b, port: 81}, {name: c, port: 80, protocol: TCP}]
  - [{name: a, port: 80, nodePort: 30003}, {name: b, port: 81, nodePort: 30003}]
  - [{name: a, port: 80, nodePort: 30003}, {name: b, port: 81}, {name: c, port: 82, nodePort: 30003}]
- {at: [spec/type], invalid: [loadBalancer, Headless]}
- {at: [spec/sessionAffinity], valid: [ClientIP], invalid: [clientIP, Cookie], becomes: [[null, None]]}
- {at: [spec/internalTrafficPolicy], valid: [Local], invalid: [local, Zone], becomes: [[null, Cluster]]}
- {at: [spec/externalTrafficPolicy], invalid: [local, Zone], becomes: [[null, Cluster]]}
- {at: [spec/ipFamilyPolicy], valid: [PreferDualStack], invalid: [DualStack]}
- {at: [spec/ipFamilies], invalid: [[IPv5], [IPv4, IPv4], [IPv6, IPv6], [IPv4, IPv6, IPv4]]}
- {at: [spec/clusterIP], invalid: [none, 192.0.2, 192.0.2.256]}
- at: [spec]
  merge: true
  only: create
  invalid: [{clusterIP: None, clusterIPs: [192.0.2.1], type: ClusterIP, loadBalancerClass: null,
             allocateLoadBalancerNodePorts: null}]
- {at: [spec/externalIPs], invalid: [[example.invalid], [198.51.100.32, 198.51.100.256]]}
- at: [spec/loadBalancerSourceRanges]
  valid: [[192.0.2.0/24, "2001:db8::/64"]]
  invalid: [[192.0.2.0/24, example.invalid], [192.0.2.0/33]]
- {at: [spec/loadBalancerClass], only: create, valid: [internal-vip], invalid: [a/b/c, "-a", {text: 64}]}
- {at: [spec/selector], valid: [{a: "", kubeproof.test/b: {text: 63}}], invalid: [{"a b": c}, {a: {text: 64}}]}
- at: [spec]
  only: create
  valid: [{type: ExternalName, externalName: 192.0.2.1}, {type: ExternalName, externalName: a-1.b.invalid}]
  invalid: [{type: ExternalName, externalName: a_b.invalid}, {type: ExternalName, externalName: "-a.invalid"}]
- {at: [status/loadBalancer/ingress], only: create, becomes: [[[{ip: 192.0.2.1}], null]]}
- {at: [status/loadBalancer/ingress], only: update, becomes: [[[{ip: 192.0.2.1}], null]]}
- {at: [spec/sessionAffinity], only: status, becomes: [[ClientIP, None]]}
- at: [status/loadBalancer/ingress]
  only: status
  since: 30
  valid:
  - [{ip: 192.0.2.1, ipMode: Proxy}, {ip: "2001:db8::1", ipMode: VIP}]
  - [{hostname: a.invalid, ports: [{port: 80, protocol: TCP}]}]
  invalid:
  - [{ip: 192.0.2.1}, {hostname: a.invalid, ipMode: VIP}]
  - [{hostname: a.invalid, ipMode: Proxy}]
  - [{ip: 192.0.2.1, ipMode: vip}]
  - [{ip: 192.0.2.1}, {ip: a.invalid}]
  becomes:
  - - [{hostname: a.invalid}, {ip: 192.0.2.1}, {ip: 192.0.2.2}]
    - [{ipMode: null}, {ipMode: VIP}, {ipMode: VIP}]
)";

constexpr Rule kSliceFields{"The fields of an EndpointSlice have their documented syntax, limits and defaults.",
                            "reference/kubernetes-api/service-resources/endpoint-slice-v1/",
                            "13fae6fc33 34d1466ee6 c64a4f3d27 b96d117d43 07c98377c0 cff5960817 07e9f44dad 758925625b "
                            "db635a4e43 9e6a2847bd 04a43ca554 75eb243762 d662005242 0020f970df 2706d6f210 9a1df6011a "
                            "879e2eae34 f9020ea341 19f997ac2f fa95313095 69bfa81cd3"};
constexpr char kSliceTable[] = R"(
object:
  addressType: IPv4
  endpoints: [{addresses: [192.0.2.1, 192.0.2.2]}, {addresses: [192.0.2.3, 192.0.2.4]}]
  ports: [{name: a, port: 80}, {name: b, port: 81}]
fields:
- {at: [metadata/name], only: create, valid: [1.a-b, {text: 253}], invalid: [Upper, a_b, {text: 254}]}
- {at: [addressType], invalid: [IPv6, IP, null]}
- {at: [addressType], only: update, invalid: [FQDN]}
- at: ["endpoints/*/addresses/*"]
  valid: [126.255.255.254, 128.0.0.1, 169.253.255.254, 169.255.0.1]
  invalid: [127.0.0.1, 127.255.0.1, 169.254.0.1, 169.254.255.1, 224.0.0.1, 224.0.0.255, "2001:db8::1", a.invalid]
- {at: ["endpoints/*/addresses"], valid: [{copies: 100, of: "192.0.2.#"}], invalid: [[], {copies: 101, of: "192.0.2.#"}]}
- at: [endpoints]
  valid: [[], {copies: 1000, of: {addresses: [192.0.2.1], hostname: "h#"}}]
  invalid: [{copies: 1001, of: {addresses: [192.0.2.1], hostname: "h#"}}]
- {at: ["endpoints/*/hostname"], valid: [1-a, {text: 63}], invalid: [Upper, a.b, {text: 64}]}
- {at: ["endpoints/*/conditions"], valid: [{ready: false, serving: true, terminating: true}]}
- {at: ["endpoints/*/deprecatedTopology"], becomes: [[{a: b}, null]]}
- {at: ["endpoints/*/hints/forZones"], valid: [{copies: 8, of: {name: "z#"}}], invalid: [{copies: 9, of: {name: "z#"}}]}
- at: ["endpoints/*/hints/forNodes"]
  since: 34
  valid: [{copies: 8, of: {name: "n#"}}]
  invalid: [{copies: 9, of: {name: "n#"}}, [{}]]
- at: ["ports/*/name"]
  valid: [1-a, {text: 63}]
  invalid: [Upper, "-a", a-, a.b, {text: 64}]
  becomes: [[null, ""]]
- {at: ["ports/*/port"], valid: [null, 65535]}
- {at: ["ports/*/protocol"], valid: [UDP, SCTP], invalid: [tcp], becomes: [[null, TCP]]}
- {at: ["ports/*/appProtocol"], valid: [kubernetes.io/ws], invalid: ["a b"]}
- at: [ports]
  valid: [[], {copies: 100, of: {name: "p#", port: 80}}]
  invalid: [[{name: a}, {name: b}, {name: a, protocol: UDP}], [{port: 80}, {port: 81}]]
)";
constexpr char kSliceTableOfIpv6[] = R"(
only: create
object: {addressType: IPv6, endpoints: [{addresses: ["2001:db8::1"]}, {addresses: ["2001:db8::2"]}]}
fields:
- {at: ["endpoints/*/addresses/0"], valid: ["2001:db8::a"], invalid: ["::1", "fe80::1", 192.0.2.1, "2001:db8::g"]}
)";

constexpr Rule kEndpointsFields{"The fields of an Endpoints object have their documented syntax and defaults.",
                                "reference/kubernetes-api/service-resources/endpoints-v1/",
                                "aa9d63f256 37ffe334c5 58da4e7fc0 88540c79ad 042e787e3a"};
constexpr char kEndpointsTable[] = R"(
object:
  subsets:
  - {addresses: [{ip: 192.0.2.1}, {ip: 192.0.2.2}], notReadyAddresses: [{ip: 192.0.2.3}, {ip: 192.0.2.4}],
     ports: [{name: a, port: 80}, {name: b, port: 81}]}
  - {addresses: [{ip: 192.0.2.5}, {ip: 192.0.2.6}], notReadyAddresses: [{ip: 192.0.2.7}, {ip: 192.0.2.8}],
     ports: [{name: a, port: 82}, {name: b, port: 83}]}
fields:
- at: ["subsets/*/addresses/*/ip", "subsets/*/notReadyAddresses/*/ip"]
  valid: [128.0.0.1, 169.255.0.1, "2001:db8::1"]
  invalid: [127.255.0.1, "::1", 169.254.255.1, "fe80::1", "febf::1", 224.0.0.255, "ff02::1", a.invalid, null]
- {at: ["subsets/*/ports/*/name"], valid: [{text: 63}], invalid: [Upper, a.b, {text: 64}, null]}
- {at: ["subsets/*/ports"], valid: [[{port: 80}]], invalid: [[{name: a}]]}
- {at: ["subsets/*/ports/*/protocol"], valid: [UDP, SCTP], invalid: [tcp], becomes: [[null, TCP]]}
- {at: ["subsets/*/ports/*/appProtocol"], valid: [kubernetes.io/h2c], invalid: ["a b"]}
)";

constexpr Rule kPolicyFields{"The fields of a NetworkPolicy have their documented syntax and defaults.",
                             "reference/kubernetes-api/policy-resources/network-policy-v1/",
                             "c8527274d2 788b3e06d8 edac8ddbe7 28ed9e89a5 e3153787a8 22cb1f5b15 c19a0643a5 faf0a1ad18 "
                             "ed140fd904 b967fc24df aeb258db77"};
constexpr char kPolicyTable[] = R"(
object:
  spec:
    podSelector: {matchLabels: {kubeproof.test/none: none}}
    ingress:
    - {from: [{podSelector: {}}, {namespaceSelector: {}}], ports: [{port: 80}, {port: 81}]}
    - {from: [{podSelector: {}}, {namespaceSelector: {}}], ports: [{port: 82}, {port: 83}]}
    egress:
    - {to: [{podSelector: {}}, {namespaceSelector: {}}], ports: [{port: 80}, {port: 81}]}
    - {to: [{podSelector: {}}, {namespaceSelector: {}}], ports: [{port: 82}, {port: 83}]}
fields:
- at: [spec/policyTypes]
  valid: [[Ingress], [Egress]]
  invalid: [[ingress], [Ingress, Both], [Ingress, Egress, Ingress]]
  becomes: [[null, [Ingress, Egress]]]
- at: [spec]
  becomes:
  - [{}, {policyTypes: [Ingress]}]
  - [{egress: []}, {policyTypes: [Ingress]}]
  - [{egress: [{}]}, {policyTypes: [Ingress, Egress]}]
- at: ["spec/ingress/*/ports/*", "spec/egress/*/ports/*"]
  valid: [{port: 1, endPort: 65535}, {port: 80, endPort: 80}, {port: web, protocol: SCTP}, {protocol: UDP}]
  invalid: [{port: 80, endPort: 79}, {endPort: 80}, {port: web, endPort: 80}, {port: 65536}, {port: 1, endPort: 65536},
            {protocol: ICMP}, {port: Web}]
  becomes: [[{}, {protocol: TCP}], [{port: web}, {protocol: TCP}]]
- at: ["spec/ingress/*/from/*", "spec/egress/*/to/*"]
  invalid: [{ipBlock: {cidr: 192.0.2.0/24}, podSelector: {}}, {ipBlock: {cidr: 192.0.2.0/24}, namespaceSelector: {}}]
- at: ["spec/ingress/*/from/*", "spec/egress/*/to/*"]
  valid:
  - {ipBlock: {cidr: 192.0.2.0/25, except: [192.0.2.0/26, 192.0.2.127/32]}}
  - {ipBlock: {cidr: "2001:db8::/64", except: ["2001:db8::/65"]}}
  invalid:
  - {ipBlock: {}}
  - {ipBlock: {cidr: 192.0.2.1}}
  - {ipBlock: {cidr: 192.0.2.0/33}}
  - {ipBlock: {cidr: 192.0.2.0/25, except: [192.0.2.0/26, 192.0.2.128/32]}}
  - {ipBlock: {cidr: 192.0.2.0/25, except: [192.0.2.0/24]}}
  - {ipBlock: {cidr: 192.0.2.0/25, except: [192.0.2.1]}}
  - {ipBlock: {cidr: 192.0.2.0/25, except: ["2001:db8::/64"]}}
  - {ipBlock: {cidr: "2001:db8::/64", except: ["2001:db8:0:1::/65"]}}
- at: [spec/podSelector, "spec/ingress/*/from/*/podSelector", "spec/egress/*/to/*/namespaceSelector"]
  valid: [{matchExpressions: [{key: a, operator: Exists}]}]
  invalid: [{matchExpressions: [{key: a, operator: In}]}, {matchExpressions: [{key: a, operator: Gt, values: ["1"]}]}]
)";

constexpr Rule kRangeFields{"A ServiceCIDR has at most one range of each IP family.",
                            "reference/kubernetes-api/cluster-resources/service-cidr-v1/"};
constexpr char kRangeTable[] = R"(
since: 33
only: create
object: {spec: {cidrs: [192.0.2.0/24]}}
fields:
- at: [spec/cidrs]
  invalid: [[192.0.2.1], [192.0.2.0/24, 198.51.100.0/24], ["2001:db8::/112", "2001:db8:1::/112"],
            [192.0.2.0/24, "2001:db8::/112", 198.51.100.0/24]]
)";

}  // namespace

BEHAVIOUR("properties/network/fields") {
  CheckConstraintTables(t, {{client::kServices, kServiceFields, kServiceTable},
                            {client::kEndpointSlices, kSliceFields, kSliceTable},
                            {client::kEndpointSlices, kSliceFields, kSliceTableOfIpv6},
                            {client::kEndpoints, kEndpointsFields, kEndpointsTable},
                            {client::kNetworkPolicies, kPolicyFields, kPolicyTable},
                            {client::kServiceCIDRs, kRangeFields, kRangeTable}});
}

}  // namespace kp::conformance
