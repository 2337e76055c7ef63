// What of a Service may change, and what changes with its type.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kServices;
using client::PatchType;

namespace {

Value MakeService(Context& t, std::string_view name, std::string_view spec) {
  return t.MustCreate(kServices, Named(name).With("spec", Json(spec).With("ports", Json(R"([{"port": 80}])"))));
}

}  // namespace

BEHAVIOUR("validation/services/changes") {
  t.Cite("20a1071ab1");
  MakeService(t, "a", R"({"type": "LoadBalancer", "loadBalancerClass": "example.com/none"})");
  const Changed service{kServices, "a"};
  ExpectAccepted(t, service, {{"other pods", Json(R"({"spec": {"selector": {"a": "b"}}})")}});
  t.EndCitation();
  ExpectRefused(
      t, service,
      {{"another address", Json(R"({"spec": {"clusterIP": "10.96.0.77"}})"), "spec.clusterIPs[0]"},
       {"another load balancer", Json(R"({"spec": {"loadBalancerClass": "example.com/other"}})"),
        "spec.loadBalancerClass"},
       {"no load balancer, but another class", Json(R"({"spec": {"type": "ClusterIP", "loadBalancerClass": "a/b"}})"),
        "spec.loadBalancerClass", kForbidden}});
}

BEHAVIOUR("validation/services/status") {
  MakeService(t, "plain", "{}");
  MakeService(t, "balanced", R"({"type": "LoadBalancer", "loadBalancerClass": "example.com/none"})");
  const auto reached_at = [](std::string_view where) {
    return Json(In(R"({"status": {"loadBalancer": {"ingress": [{%}]}}})", where));
  };
  const std::string ingress = "status.loadBalancer.ingress";
  ExpectRefused(t, Changed{kServices, "plain", "status"},
                {{"an address of a load balancer", reached_at(R"("ip": "192.0.2.1")"), ingress, kForbidden}});
  const Changed balanced{kServices, "balanced", "status"};
  ExpectAccepted(
      t, balanced,
      {{"an address", reached_at(R"("ip": "192.0.2.1")")}, {"a name", reached_at(R"("hostname": "lb.example.com")")}});
  ExpectRefused(t, balanced,
                {{"an incomplete address", reached_at(R"("ip": "192.0.2")"), ingress + "[0].ip"},
                 {"an address as name", reached_at(R"("hostname": "192.0.2.1")"), ingress + "[0].hostname"},
                 {"a mode without an address", reached_at(R"("hostname": "a", "ipMode": "VIP")"),
                  ingress + "[0].ipMode", kForbidden, 30},
                 {"an unknown mode", reached_at(R"("ip": "192.0.2.1", "ipMode": "Tunnel")"), ingress + "[0].ipMode",
                  kNotSupported, 30}});
}

BEHAVIOUR("validation/services/drop-what-their-type-has-no-use-for") {
  t.Step("a load balancer becomes an address of the cluster");
  const Value before = MakeService(
      t, "a", R"({"type": "LoadBalancer", "loadBalancerClass": "example.com/none", "externalTrafficPolicy": "Local"})");
  t.Expect(before["spec"]["healthCheckNodePort"].AsInt() > 0, "the load balancer can ask nodes whether they have pods");
  const Value after = t.MustPatch(kServices, "a", PatchType::kMerge, Json(R"({"spec": {"type": "ClusterIP"}})"));
  for (const char* field :
       {"allocateLoadBalancerNodePorts", "externalTrafficPolicy", "healthCheckNodePort", "loadBalancerClass"}) {
    t.Expect(!after["spec"].Has(field), std::string(field) + " is gone");
  }
  t.Expect(!after["spec"]["ports"][0].Has("nodePort"), "the node port is gone");
  t.ExpectEq(after["spec"]["clusterIP"], before["spec"]["clusterIP"], "the address");
  t.Step("and then a name");
  const Value name = t.MustPatch(kServices, "a", PatchType::kMerge,
                                 Json(R"({"spec": {"type": "ExternalName", "externalName": "example.com"}})"));
  for (const char* field : {"clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"}) {
    t.Expect(!name["spec"].Has(field), std::string(field) + " is gone");
  }
}

BEHAVIOUR("validation/services/headless-without-selector-have-both-families") {
  const Value made = t.MustCreate(kServices, Named("a").With("spec", Json(R"({"clusterIP": "None"})")));
  t.ExpectEq(made["spec"]["ipFamilyPolicy"], "RequireDualStack", "the policy");
  t.ExpectEq(made["spec"]["ipFamilies"].size(), 2, "the number of families");
  const Value selects =
      t.MustCreate(kServices, Named("b").With("spec", Json(R"({"clusterIP": "None", "selector": {"a": "b"}})")));
  t.ExpectEq(selects["spec"]["ipFamilyPolicy"], "SingleStack", "the policy of one with a selector");
  t.ExpectEq(selects["spec"]["ipFamilies"].size(), 1, "its number of families");
}

BEHAVIOUR("validation/services/affinity-settings-go-without-affinity") {
  const Value made = MakeService(t, "a", R"({"sessionAffinityConfig": {"clientIP": {"timeoutSeconds": 60}}})");
  t.Expect(!made["spec"].Has("sessionAffinityConfig"), "sessionAffinityConfig is dropped");
}

}  // namespace kp::conformance
