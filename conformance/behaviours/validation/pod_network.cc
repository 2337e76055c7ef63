#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value Resolving(std::string_view config) { return PodWith(In(R"({"dnsConfig": {%}})", config)); }

}  // namespace

BEHAVIOUR("validation/pods/names") {
  ExpectAccepted(t, kPods,
                 {{"a host of a domain", PodWith(R"({"hostname": "a", "subdomain": "b"})")},
                  {"a line of the hosts file",
                   PodWith(R"({"hostAliases": [{"ip": "10.0.0.1", "hostnames": ["a.b", "c"]}, {"ip": "::1"}]})")}});
  ExpectRefused(
      t, kPods,
      {{"a host with a dot", PodWith(R"({"hostname": "a.b"})"), "spec.hostname"},
       {"a domain in capitals", PodWith(R"({"subdomain": "A"})"), "spec.subdomain"},
       {"a line without an address", PodWith(R"({"hostAliases": [{"hostnames": ["a"]}]})"),
        "spec.hostAliases[0].ip|spec.hostAliases.ip"},
       {"a host alias with a space", PodWith(R"({"hostAliases": [{"ip": "10.0.0.1", "hostnames": ["a b"]}]})"),
        "spec.hostAliases[0].hostnames[0]|spec.hostAliases.hostnames"}});
}

BEHAVIOUR("validation/pods/name-servers") {
  t.Cite("0c6d3b9b22 1a0799b266");
  ExpectAccepted(
      t, kPods,
      {{"own servers", PodWith(R"({"dnsPolicy": "None", "dnsConfig": {"nameservers": ["10.0.0.1", "::1"]}})")},
       {"domains", Resolving(R"("searches": ["a.b", "c."], "options": [{"name": "ndots", "value": "2"}])")},
       {"the root, and an underscore", Resolving(R"("searches": [".", "a_b.c."])"), 33}});
  t.Cite("1a0799b266");
  std::string many = R"("a")";
  for (int i = 1; i < 33; ++i) many += R"(, "a")";
  t.Cite("1a0799b266 1d305b81f7 948db44d6f 9a9cbbd0be");
  ExpectRefused(t, kPods,
                {{"an unknown policy", PodWith(R"({"dnsPolicy": "Some"})"), "spec.dnsPolicy", kNotSupported},
                 {"none at all", PodWith(R"({"dnsPolicy": "None"})"), "spec.dnsConfig", kRequired},
                 {"no server", PodWith(R"({"dnsPolicy": "None", "dnsConfig": {"searches": ["a"]}})"),
                  "spec.dnsConfig.nameservers", kRequired},
                 {"a name of a server", Resolving(R"("nameservers": ["a"])"), "spec.dnsConfig.nameservers[0]"},
                 {"four servers", Resolving(R"("nameservers": ["1.1.1.1", "1.1.1.2", "1.1.1.3", "1.1.1.4"])"),
                  "spec.dnsConfig.nameservers"},
                 {"33 domains", Resolving(In(R"("searches": [%])", many)), "spec.dnsConfig.searches"},
                 {"a domain with a space", Resolving(R"("searches": ["a", "b c"])"), "spec.dnsConfig.searches[1]"},
                 {"an option without a name", Resolving(R"("options": [{"value": "1"}])"), "spec.dnsConfig.options[0]",
                  kRequired}});
}

BEHAVIOUR("validation/pods/user-namespaces") {
  ExpectAccepted(t, kPods,
                 {{"its own", PodWith(R"({"hostUsers": false})")},
                  {"the node's", PodWith(R"({"hostUsers": true, "hostNetwork": true, "hostPID": true})")}});
  t.Cite("46d75ff0c5 85511be788 889598bb5a 9f23852477 c57999992d");
  ExpectRefused(
      t, kPods,
      {{"the node's network", PodWith(R"({"hostUsers": false, "hostNetwork": true})"), "spec.hostNetwork", kForbidden},
       {"the node's processes", PodWith(R"({"hostUsers": false, "hostPID": true})"), "spec.HostPID", kForbidden},
       {"the node's messages", PodWith(R"({"hostUsers": false, "hostIPC": true})"), "spec.HostIPC", kForbidden},
       {"an open /proc without it", ContainerWith(R"({"securityContext": {"procMount": "Unmasked"}})"),
        "spec.containers[0].securityContext.procMount"}});
}

BEHAVIOUR("validation/pods/host-names-that-hold") {
  constexpr char kName[] = "spec.hostnameOverride";
  ExpectAccepted(t, kPods, {{"a full name", PodWith(R"({"hostnameOverride": "a.example.com"})")}});
  t.Cite("046c55a694 30afcea1e2");
  ExpectRefused(
      t, kPods,
      {{"a space", PodWith(R"({"hostnameOverride": "a b"})"), kName},
       {"the node's network", PodWith(R"({"hostnameOverride": "a", "hostNetwork": true})"), kName, kForbidden},
       {"a name of the domain too", PodWith(R"({"hostnameOverride": "a", "setHostnameAsFQDN": true})"), kName,
        kForbidden}});
}

}  // namespace kp::conformance
