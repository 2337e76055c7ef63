#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kServices;

namespace {

// With a port, unless `spec` says others.
Value ServiceWith(std::string_view spec) {
  const Value said = Json(spec);
  return Named("a").With("spec", said.Has("ports") ? said : said.With("ports", Json(R"([{"port": 80}])")));
}

Value WithPort(std::string_view fields) { return ServiceWith(In(R"({"ports": [{%}]})", fields)); }

}  // namespace

BEHAVIOUR("validation/services/ports") {
  const std::string first = "spec.ports[0]";
  ExpectAccepted(t, kServices,
                 {{"a target by name", WithPort(R"("port": 80, "targetPort": "http")")},
                  {"an appProtocol", WithPort(R"("port": 80, "appProtocol": "kubernetes.io/h2c")")},
                  {"one number for two protocols",
                   WithPort(R"("name": "a", "port": 53}, {"name": "b", "port": 53, "protocol": "UDP")")},
                  {"none of a headless one", ServiceWith(R"({"clusterIP": "None", "ports": []})")}});
  ExpectRefused(
      t, kServices,
      {{"none", ServiceWith(R"({"ports": []})"), "spec.ports", kRequired},
       {"no number", WithPort(R"("name": "a")"), first + ".port"},
       {"a number that is too large", WithPort(R"("port": 65536)"), first + ".port"},
       {"an unknown protocol", WithPort(R"("port": 80, "protocol": "ICMP")"), first + ".protocol", kNotSupported},
       {"an underscore in the target", WithPort(R"("port": 80, "targetPort": "a_b")"), first + ".targetPort"},
       {"a target without a letter", WithPort(R"("port": 80, "targetPort": "80")"), first + ".targetPort"},
       {"a target that is too large", WithPort(R"("port": 80, "targetPort": 65536)"), first + ".targetPort"},
       {"a space in the appProtocol", WithPort(R"("port": 80, "appProtocol": "a b")"), first + ".appProtocol"},
       {"a capital in a name", WithPort(R"("port": 80, "name": "A")"), first + ".name"},
       {"two without names", WithPort(R"("port": 80}, {"port": 81)"), first + ".name", kRequired},
       {"two of one name", WithPort(R"("name": "a", "port": 80}, {"name": "a", "port": 81)"), "spec.ports[1].name",
        kDuplicate},
       {"two of one number", WithPort(R"("name": "a", "port": 80}, {"name": "b", "port": 80)"), "spec.ports[1]",
        kDuplicate}});
}

BEHAVIOUR("validation/services/node-ports") {
  const auto with = [](std::string_view type, std::string_view ports) {
    return ServiceWith(In(R"({"type": "@", "ports": [{%}]})", ports).replace(10, 1, type));
  };
  ExpectRefused(t, kServices,
                {{"one of a cluster's address alone", with("ClusterIP", R"("port": 80, "nodePort": 30080)"),
                  "spec.ports[0].nodePort", kForbidden},
                 {"one number twice", with("NodePort", R"("name": "a", "port": 80, "nodePort": 30080},
                      {"name": "b", "port": 81, "nodePort": 30080)"),
                  "spec.ports[1].nodePort"}});
  ExpectAccepted(t, kServices, {{"one that is left open", with("NodePort", R"("port": 80)")}});
}

BEHAVIOUR("validation/services/external-names") {
  const auto named = [](std::string_view more) {
    return Named("a").With("spec", Json(In(R"({"type": "ExternalName", %})", more)));
  };
  ExpectAccepted(t, kServices,
                 {{"a domain", named(R"("externalName": "db.example.com")")},
                  {"one with a dot at its end", named(R"("externalName": "db.example.com.")")}});
  ExpectRefused(t, kServices,
                {{"none", named(R"("externalName": "")"), "spec.externalName", kRequired},
                 {"a URL", named(R"("externalName": "http://example.com")"), "spec.externalName"},
                 {"an underscore", named(R"("externalName": "a_b")"), "spec.externalName"},
                 {"families", named(R"("externalName": "a", "ipFamilies": ["IPv4"])"), "spec.ipFamilies", kForbidden},
                 {"a policy for families", named(R"("externalName": "a", "ipFamilyPolicy": "SingleStack")"),
                  "spec.ipFamilyPolicy", kForbidden}});
}

BEHAVIOUR("validation/services/addresses") {
  const std::string field = "spec.clusterIPs";
  ExpectAccepted(t, kServices,
                 {{"none", ServiceWith(R"({"clusterIP": "None"})")},
                  {"none, said twice", ServiceWith(R"({"clusterIP": "None", "clusterIPs": ["None"]})")}});
  t.Cite("2a715ad05f");
  ExpectRefused(
      t, kServices,
      {{"none of a node port", ServiceWith(R"({"type": "NodePort", "clusterIP": "None"})"), field + "[0]"},
       {"none of a load balancer", ServiceWith(R"({"type": "LoadBalancer", "clusterIP": "None"})"), field + "[0]"},
       {"an incomplete address", ServiceWith(R"({"clusterIP": "10.96.0"})"), field + "[0]"},
       {"two that differ", ServiceWith(R"({"clusterIP": "None", "clusterIPs": ["10.96.0.9"]})"), field},
       {"the list alone", ServiceWith(R"({"clusterIPs": ["None"]})"), field},
       {"an unknown family", ServiceWith(R"({"clusterIP": "None", "ipFamilies": ["IPv5"]})"), "spec.ipFamilies[0]",
        kNotSupported},
       {"an unknown policy", ServiceWith(R"({"ipFamilyPolicy": "Both"})"), "spec.ipFamilyPolicy", kNotSupported}});
}

BEHAVIOUR("validation/services/traffic-from-outside") {
  t.Cite("c1f1c512cc e067728898");
  ExpectAccepted(t, kServices,
                 {{"the way to a node port", ServiceWith(R"({"type": "NodePort", "externalTrafficPolicy": "Local"})")},
                  {"the way to further addresses",
                   ServiceWith(R"({"externalIPs": ["192.0.2.1"], "externalTrafficPolicy": "Local"})")}});
  t.Cite("0b25b4da0a c1f1c512cc");
  ExpectRefused(
      t, kServices,
      {{"the way to an address of the cluster", ServiceWith(R"({"externalTrafficPolicy": "Cluster"})"),
        "spec.externalTrafficPolicy"},
       {"an unknown way", ServiceWith(R"({"type": "NodePort", "externalTrafficPolicy": "Near"})"),
        "spec.externalTrafficPolicy", kNotSupported},
       {"an unknown way inside", ServiceWith(R"({"internalTrafficPolicy": "Near"})"), "spec.internalTrafficPolicy",
        kNotSupported},
       {"a check of a node port", ServiceWith(R"({"type": "NodePort", "healthCheckNodePort": 30123})"),
        "spec.healthCheckNodePort"},
       {"a loopback address", ServiceWith(R"({"externalIPs": ["127.0.0.1"]})"), "spec.externalIPs[0]"},
       {"an address of a link", ServiceWith(R"({"externalIPs": ["192.0.2.1", "169.254.1.1"]})"), "spec.externalIPs[1]"},
       {"no address", ServiceWith(R"({"externalIPs": ["0.0.0.0"]})"), "spec.externalIPs[0]"},
       {"a name as address", ServiceWith(R"({"externalIPs": ["a"]})"), "spec.externalIPs[0]"}});
}

BEHAVIOUR("validation/services/load-balancers") {
  const auto balanced = [](std::string_view more) { return ServiceWith(In(R"({"type": "LoadBalancer", %})", more)); };
  const std::string ranges = "spec.LoadBalancerSourceRanges";
  const Value annotated = ServiceWith("{}").With(
      {"metadata", "annotations", "service.beta.kubernetes.io/load-balancer-source-ranges"}, "10.0.0.0/8");
  ExpectAccepted(
      t, kServices,
      {{"allowed source ranges", balanced(R"("loadBalancerSourceRanges": ["10.0.0.0/8", " 192.0.2.0/24 "])")},
       {"no node ports", balanced(R"("allocateLoadBalancerNodePorts": false)")},
       {"which one", balanced(R"("loadBalancerClass": "example.com/fast")")}});
  ExpectRefused(
      t, kServices,
      {{"source ranges without a load balancer", ServiceWith(R"({"loadBalancerSourceRanges": ["10.0.0.0/8"]})"), ranges,
        kForbidden},
       {"the same as an annotation", annotated,
        "metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges]", kForbidden},
       {"an address as range", balanced(R"("loadBalancerSourceRanges": ["10.0.0.1"])"), ranges + "[0]|" + ranges},
       {"a prefix that is too long", balanced(R"("loadBalancerSourceRanges": ["10.0.0.0/33"])"),
        ranges + "[0]|" + ranges},
       {"node ports of none", ServiceWith(R"({"allocateLoadBalancerNodePorts": true})"),
        "spec.allocateLoadBalancerNodePorts", kForbidden},
       {"which of none", ServiceWith(R"({"loadBalancerClass": "example.com/fast"})"), "spec.loadBalancerClass",
        kForbidden},
       {"a space in the class", balanced(R"("loadBalancerClass": "a b")"), "spec.loadBalancerClass"}});
}

BEHAVIOUR("validation/services/selectors-and-affinity") {
  ExpectAccepted(t, kServices,
                 {{"labels", ServiceWith(R"({"selector": {"a.b/c": "d"}})")},
                  {"an hour", ServiceWith(R"({"sessionAffinity": "ClientIP",
                      "sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 3600}}})")}});
  ExpectRefused(
      t, kServices,
      {{"a space in a value", ServiceWith(R"({"selector": {"a": "b c"}})"), "spec.selector"},
       {"a space in a key", ServiceWith(R"({"selector": {"a b": "c"}})"), "spec.selector"},
       {"an unknown affinity", ServiceWith(R"({"sessionAffinity": "Cookie"})"), "spec.sessionAffinity", kNotSupported},
       {"more than a day", ServiceWith(R"({"sessionAffinity": "ClientIP",
            "sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 86401}}})"),
        "spec.sessionAffinityConfig.clientIP.timeoutSeconds"},
       {"an unknown type", ServiceWith(R"({"type": "Anycast"})"), "spec.type", kNotSupported},
       {"an unknown distribution", ServiceWith(R"({"trafficDistribution": "Random"})"), "spec.trafficDistribution",
        kNotSupported, 31}});
}

BEHAVIOUR("validation/services/fields-without-effect") {
  const Value name = Named("a").With("spec", Json(R"({"type": "ExternalName", "externalName": "example.com",
      "externalIPs": ["192.0.2.1"]})"));
  const Value hinted =
      ServiceWith("{}").With({"metadata", "annotations", "service.kubernetes.io/topology-aware-hints"}, "Auto");
  ExpectWarnings(t, kServices,
                 {{ServiceWith(R"({"externalName": "example.com"})"), "spec.externalName is ignored when spec.type is"},
                  {name, "spec.externalIPs is ignored when spec.type is"},
                  {hinted, "please use service.kubernetes.io/topology-mode instead"}});
  t.ExpectEq(WarningsOf(t, kServices, ServiceWith("{}")), "", "warnings of a plain Service");
}

BEHAVIOUR("validation/services/fields-that-go") {
  ExpectWarnings(t, kServices,
                 {{ServiceWith(R"({"externalIPs": ["192.0.2.1"]})"), "spec.externalIPs is deprecated"},
                  {ServiceWith(R"({"trafficDistribution": "PreferClose"})"), "is deprecated; use"},
                  {ServiceWith(R"({"clusterIP": "None", "externalIPs": ["192.0.2.1"]})"),
                   "spec.externalIPs is ignored for headless services"},
                  {ServiceWith(R"({"externalIPs": ["2001:db8:0::1"]})"), "should be in RFC 5952 canonical format"}});
}

}  // namespace kp::conformance
