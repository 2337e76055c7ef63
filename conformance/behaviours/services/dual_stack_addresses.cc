// The addresses of nodes, pods and Services on a cluster with IPv4 and IPv6, and the endpoints that follow from them.
#include <map>

#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/open_nodes.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/connections.h"
#include "conformance/behaviours/services/dual_stack.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kPods;
using client::kServices;

namespace {

Value With(const Value& service, const Value& spec) {
  Value changed = service;
  for (const api::Member& field : spec.members()) changed = changed.With({"spec", field.key.text()}, field.value);
  return changed;
}

Context::ApiResult Change(Context& t, const std::string& name, const Value& spec) {
  return t.Patch(kServices, name, client::PatchType::kMerge, Obj({{"spec", spec}}));
}

void ExpectRefused(Context& t, const Context::ApiResult& result, std::string_view field) {
  const api::ApiStatus status = t.MustFail(result, 422, "Invalid");
  t.Expect(NamesField(status, field), "the cause names " + std::string(field) + ": " + status.ToString());
}

void ExpectFamilies(Context& t, const Value& service, const Value& families) {
  const Value& spec = service["spec"];
  t.ExpectEq(spec["ipFamilies"], families, "ipFamilies of " + NameOf(service));
  Value of_addresses = Value::EmptyArray();
  for (const std::string& address : AddressesIn(spec["clusterIPs"]))
    of_addresses = of_addresses.Append(FamilyOf(address));
  t.ExpectEq(of_addresses, families, "the families of its clusterIPs");
  t.ExpectEq(spec["clusterIP"], spec["clusterIPs"][0], "its clusterIP");
}

// What the pod's only container has printed when it has ended, and the pod.
std::pair<std::string, Value> RunToEnd(Context& t, const Value& container) {
  t.KeepContainersAlive();
  t.MustCreate(kPods, WithPolicy(PodOf("p", {container}), "Never"));
  const Value pod = AwaitPhase(t, "p", "Succeeded");
  return {StatusOf(pod, "c")["state"]["terminated"]["message"].str(), pod};
}

// By address type, with "" for a slice without endpoints.
using Sliced = std::map<std::string, std::string>;
void AwaitSlices(Context& t, const Sliced& expected, std::string_view what) {
  t.Eventually(what, [&] {
    Sliced found;
    for (const Value& slice : t.MustList(client::kEndpointSlices, {.label_selector = "kubernetes.io/service-name=s"})) {
      std::string& addresses = found[slice["addressType"].str()];
      for (const Value& endpoint : slice["endpoints"].items())
        addresses += Join(AddressesIn(endpoint["addresses"]), ",");
    }
    return found == expected;
  });
}

// Starts a server; its addresses by family.
Sliced ServeOnBoth(Context& t) {
  t.KeepContainersAlive();
  t.MustCreate(kPods, Server("web"));
  Sliced addresses;
  for (const std::string& each : ExpectBothFamilies(t, AwaitReadyPod(t, "web")["status"]["podIPs"], "podIPs")) {
    addresses[FamilyOf(each)] = each;
  }
  return addresses;
}

}  // namespace

BEHAVIOUR("services/dual-stack/nodes-have-both-families") {
  std::set<std::string> subnets;
  for (const Value& listed : NodesWithSubnets(t)) {
    const Value node = t.EventuallyObject(client::kNodes, NameOf(listed), "it has subnets",
                                          [](const Value& now) { return !now["spec"]["podCIDRs"].empty(); });
    for (const std::string& subnet : ExpectBothFamilies(t, node["spec"]["podCIDRs"], "podCIDRs")) {
      t.Expect(subnets.insert(subnet).second, "no other node has " + subnet);
    }
    t.ExpectEq(node["spec"]["podCIDR"], node["spec"]["podCIDRs"][0], "podCIDR");
    Value internal = Value::EmptyArray();
    for (const Value& each : node["status"]["addresses"].items()) {
      if (each["type"] == Value("InternalIP")) internal = internal.Append(each["address"]);
    }
    ExpectBothFamilies(t, internal, "the list of InternalIPs");
  }
}

BEHAVIOUR("services/dual-stack/pods-have-both-families") {
  t.MustCreate(kPods, Pod("p"));
  const Value status = AwaitReadyPod(t, "p")["status"];
  t.ExpectEq(status["podIP"], ExpectBothFamilies(t, status["podIPs"], "podIPs")[0], "podIP");
  t.Cite("95432f97e6");
  t.ExpectEq(status["hostIP"], ExpectBothFamilies(t, status["hostIPs"], "hostIPs")[0], "hostIP");
  t.EndCitation();
  t.ExpectEq(FamilyOf(status["podIP"].AsString()), FamilyOf(status["hostIP"].AsString()), "the family of podIP");
}

BEHAVIOUR("services/dual-stack/pods-of-the-host-network-have-the-nodes-addresses") {
  t.MustCreate(kPods, Pod("p").With({"spec", "hostNetwork"}, true));
  const Value status = AwaitReadyPod(t, "p")["status"];
  ExpectBothFamilies(t, status["podIPs"], "podIPs");
  t.ExpectEq(status["podIPs"], status["hostIPs"], "podIPs");
}

BEHAVIOUR("services/dual-stack/programs-know-both-addresses") {
  const auto variable = [](const char* name, const char* path) {
    return Obj({{"name", name}, {"valueFrom", Obj({{"fieldRef", Obj({{"fieldPath", path}})}})}});
  };
  const Value variables = Arr({variable("POD", "status.podIPs"), variable("NODE", "status.hostIPs")});
  const auto [printed, pod] = RunToEnd(t, Container("c", {"tell", "env", "POD", "NODE"}).With("env", variables));
  const std::string own = Join(ExpectBothFamilies(t, pod["status"]["podIPs"], "podIPs"), ",");
  t.ExpectEq(printed, own + "\n" + Join(AddressesIn(pod["status"]["hostIPs"]), ",") + "\n", "what the program prints");
}

BEHAVIOUR("services/dual-stack/the-hosts-file-has-both-addresses") {
  const auto [file, pod] = RunToEnd(t, Container("c", {"tell", "cat", "/etc/hosts"}));
  for (const std::string& address : ExpectBothFamilies(t, pod["status"]["podIPs"], "podIPs")) {
    t.Expect(file.find("\n" + address + "\tp\n") != std::string::npos, "it names " + address + ": " + file);
  }
}

BEHAVIOUR("services/dual-stack/a-service-has-one-family-unless-it-asks") {
  const auto [primary, second] = FamiliesOfCluster(t);
  t.Cite("48a23f538a 6d0c6dc614");
  const Value plain = t.MustCreate(kServices, Service("plain", Web()));
  t.Cite(
      "17fb093662 1fdc4170c0 3eb096ae9a 48a23f538a 5457953393 6d0c6dc614 98791042aa 9e2cc73d86 a0d642aca0 c1a226f4eb");
  t.ExpectEq(plain["spec"]["ipFamilyPolicy"], "SingleStack", "ipFamilyPolicy");
  ExpectFamilies(t, plain, Arr({primary}));
  t.Cite(
      "1ef54cfb44 3eb096ae9a 48a23f538a 5457953393 6d0c6dc614 98791042aa 9e2cc73d86 9ebbf9971c a0d642aca0 c1a226f4eb");
  const Value other = t.MustCreate(kServices, With(Service("other", Web()), Obj({{"ipFamilies", Arr({second})}})));
  t.ExpectEq(other["spec"]["ipFamilyPolicy"], "SingleStack", "ipFamilyPolicy");
  ExpectFamilies(t, other, Arr({second}));
  t.Cite("1ef54cfb44 48a23f538a 6d0c6dc614 9ebbf9971c");
  const Value both = With(Service("both", Web()), Obj({{"ipFamilies", Arr({primary, second})}}));
  ExpectRefused(t, t.Create(kServices, both), "spec.ipFamilyPolicy");
}

BEHAVIOUR("services/dual-stack/a-service-gets-both-families-in-its-order") {
  const auto [primary, second] = FamiliesOfCluster(t);
  t.Cite(
      "1006f63eb8 2bc4ee8b55 424dbd04d9 48a23f538a 5ae7138536 6d0c6dc614 76e9fffbba 8057a2cd76 9ddbc94e85 9e2cc73d86 "
      "9ebbf9971c a0d642aca0 ac0ca8443a b76b1a2f4f c6e4995840");
  ExpectFamilies(t, t.MustCreate(kServices, DualStackService("requires")), Arr({primary, second}));
  t.Cite(
      "1006f63eb8 147d04e2f8 2bc4ee8b55 424dbd04d9 48a23f538a 5ae7138536 6d0c6dc614 76e9fffbba 8057a2cd76 9ddbc94e85 "
      "9e2cc73d86 9ebbf9971c a0d642aca0 ac0ca8443a b76b1a2f4f c6e4995840");
  const Value prefers = With(Service("prefers", Web()), Obj({{"ipFamilyPolicy", "PreferDualStack"}}));
  ExpectFamilies(t, t.MustCreate(kServices, prefers), Arr({primary, second}));
  t.Cite(
      "2bc4ee8b55 424dbd04d9 48a23f538a 5ae7138536 6d0c6dc614 8057a2cd76 9ddbc94e85 9e2cc73d86 9ebbf9971c a0d642aca0 "
      "ac0ca8443a b76b1a2f4f");
  const Value turned = With(DualStackService("turned"), Obj({{"ipFamilies", Arr({second})}}));
  ExpectFamilies(t, t.MustCreate(kServices, turned), Arr({second, primary}));
}

BEHAVIOUR("services/dual-stack/an-address-of-either-family-is-given-once") {
  const auto [primary, second] = FamiliesOfCluster(t);
  const Value addresses = t.MustCreate(kServices, DualStackService("first"))["spec"]["clusterIPs"];
  const auto asks_for = [](const Value& address) {
    return With(Service("next", Web()), Obj({{"clusterIP", address}}));
  };
  for (const Value& address : {addresses[0], addresses[1], Value("2001:db8::1")}) {
    ExpectRefused(t, t.Create(kServices, asks_for(address)), "spec.clusterIPs");
  }
  t.MustDelete(kServices, "first");
  const Value turned = Arr({addresses[1], addresses[0]});
  const Value next = With(DualStackService("next"), Obj({{"clusterIP", turned[0]}, {"clusterIPs", turned}}));
  t.Eventually("another Service can have both", [&] { return t.Create(kServices, next).ok(); });
  const Value made = t.MustGet(kServices, "next");
  t.ExpectEq(made["spec"]["clusterIPs"], turned, "clusterIPs");
  ExpectFamilies(t, made, Arr({second, primary}));
}

BEHAVIOUR("services/dual-stack/a-service-can-gain-the-second-family") {
  const auto [primary, second] = FamiliesOfCluster(t);
  const Value before = t.MustCreate(kServices, Service("s", Web()));
  t.Cite("66221cdbc1");
  const Value after = t.Must(Change(t, "s", Obj({{"ipFamilyPolicy", "PreferDualStack"}})), "ask for both families");
  ExpectFamilies(t, after, Arr({primary, second}));
  t.EndCitation();
  t.ExpectEq(after["spec"]["clusterIP"], before["spec"]["clusterIP"], "clusterIP");
  t.Step("replace it by a manifest that names neither addresses nor families");
  const Value replaced = t.MustUpdate(kServices, Service("s", Web()));
  t.ExpectEq(replaced["spec"]["clusterIPs"], after["spec"]["clusterIPs"], "clusterIPs");
  ExpectFamilies(t, replaced, Arr({primary, second}));
}

BEHAVIOUR("services/dual-stack/a-service-can-give-up-the-second-family") {
  const Value before = t.MustCreate(kServices, DualStackService("s"))["spec"];
  t.Cite("66221cdbc1");
  const Value after = t.Must(Change(t, "s", Obj({{"ipFamilyPolicy", "SingleStack"}})), "ask for one family");
  ExpectFamilies(t, after, Arr({before["ipFamilies"][0]}));
  t.EndCitation();
  t.ExpectEq(after["spec"]["clusterIP"], before["clusterIP"], "clusterIP");
  const Value next = With(Service("next", Web()), Obj({{"clusterIP", before["clusterIPs"][1]}}));
  t.Eventually("another Service can have the second address", [&] { return t.Create(kServices, next).ok(); });
}

BEHAVIOUR("services/dual-stack/families-do-not-change-by-accident") {
  const Value spec = t.MustCreate(kServices, DualStackService("s"))["spec"];
  const Value& families = spec["ipFamilies"];
  ExpectRefused(t, Change(t, "s", Obj({{"ipFamilies", Arr({families[0]})}})), "spec.ipFamilyPolicy");
  ExpectRefused(t, Change(t, "s", Obj({{"clusterIPs", Arr({spec["clusterIP"]})}})), "spec.ipFamilyPolicy");
  t.Cite("66221cdbc1");
  t.ExpectError(Change(t, "s", Obj({{"ipFamilies", Arr({families[1], families[0]})}})), 422, "Invalid");
  const Value second_alone = Obj({{"ipFamilyPolicy", "SingleStack"},
                                  {"ipFamilies", Arr({families[1]})},
                                  {"clusterIP", spec["clusterIPs"][1]},
                                  {"clusterIPs", Arr({spec["clusterIPs"][1]})}});
  ExpectRefused(t, Change(t, "s", second_alone), "spec.clusterIPs[0]");
  t.EndCitation();
  t.ExpectEq(t.MustGet(kServices, "s")["spec"], spec, "the Service");
}

BEHAVIOUR("services/dual-stack/ranges-of-ipv6-can-be-added") {
  constexpr char kAddress[] = "fd00:201:77:0:1:2:3:4";
  const Value service = With(Service("s", Web()), Obj({{"clusterIP", kAddress}}));
  ExpectRefused(t, t.Create(kServices, service), "spec.clusterIPs");
  const std::string range = t.UniqueName("range");
  t.MustCreate(client::kServiceCIDRs, Named(range).With("spec", Obj({{"cidrs", Arr({"fd00:201:77::/64"})}})));
  t.Eventually("a Service can have an address of it", [&] { return t.Create(kServices, service).ok(); });
  const Value address = t.EventuallyObject(client::kIPAddresses, kAddress, "the address is an object",
                                           [](const Value& now) { return !now.is_null(); });
  t.ExpectEq(address["metadata"]["labels"]["ipaddress.kubernetes.io/ip-family"], "IPv6", "its family");
  t.MustDelete(client::kServiceCIDRs, range);
  t.EventuallyObject(client::kServiceCIDRs, range, "it waits for the Service",
                     [](const Value& now) { return HasCondition(now, "Ready", "False"); });
  t.MustDelete(kServices, "s");
  t.EventuallyGone(client::kServiceCIDRs, range, 60s);
}

BEHAVIOUR("services/dual-stack/each-family-has-its-slices") {
  const auto [primary, second] = FamiliesOfCluster(t);
  t.MustCreate(kServices, DualStackService("s"));
  AwaitSlices(t, {{primary, ""}, {second, ""}}, "without pods each family has an empty slice");
  const Sliced pod = ServeOnBoth(t);
  AwaitSlices(t, pod, "each family has the pod's address");
}

BEHAVIOUR("services/dual-stack/slices-follow-the-families-of-their-service") {
  const std::string primary = FamiliesOfCluster(t).primary;
  const Sliced pod = ServeOnBoth(t);
  const Sliced first = {{primary, pod.at(primary)}};
  t.MustCreate(kServices, Service("s", Web()));
  AwaitSlices(t, first, "the primary family alone has a slice");
  t.Must(Change(t, "s", Obj({{"ipFamilyPolicy", "RequireDualStack"}})), "ask for both families");
  AwaitSlices(t, pod, "both families have one");
  t.Must(Change(t, "s", Obj({{"ipFamilyPolicy", "SingleStack"}})), "ask for one family");
  AwaitSlices(t, first, "the second family's is gone");
}

BEHAVIOUR("services/dual-stack/endpoints-are-of-the-first-family") {
  for (const auto& [family, address] : ServeOnBoth(t)) {
    const std::string name = Lower(family);
    t.MustCreate(kServices, With(DualStackService(name), Obj({{"ipFamilies", Arr({family})}})));
    const Value endpoints = t.EventuallyObject(client::kEndpoints, name, "it has the pod", [](const Value& now) {
      return !now["subsets"][0]["addresses"].empty();
    });
    t.ExpectEq(Join(AddressesIn(endpoints["subsets"][0]["addresses"]), ","), address, "the addresses of " + name);
  }
}

}  // namespace kp::conformance
