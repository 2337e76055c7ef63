// The addresses and ports of Services.
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/lost_answers.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/families.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kServices;

namespace {

const Value& Web() {
  static const auto* labels = new Value(Obj({{"app", "web"}}));
  return *labels;
}

Value TypedService(std::string_view name, std::string_view type) {
  return Service(name, Web()).With({"spec", "type"}, type);
}

Value WithPorts(const Value& service, std::initializer_list<Value> ports) {
  return service.With({"spec", "ports"}, Arr(ports));
}

std::string AddressOf(const Value& service) { return service["spec"]["clusterIP"].str(); }
Value NodePortOf(const Value& service) { return service["spec"]["ports"][0]["nodePort"]; }

// Only a refusal, such as "... The range of valid ports is 30000-32767", shows the range of a cluster.
std::pair<int64_t, int64_t> RangeIn(Context& t, std::string_view message) {
  t.ExpectSays(message, "valid ports is ");
  constexpr std::string_view kDigits = "0123456789";
  for (size_t dash = message.rfind('-'); dash != std::string_view::npos && dash > 0;
       dash = message.rfind('-', dash - 1)) {
    const std::string_view before = message.substr(0, dash);
    const std::string_view after = message.substr(dash + 1);
    const std::optional<int64_t> first = ParseInt(before.substr(before.find_last_not_of(kDigits) + 1));
    const std::optional<int64_t> last = ParseInt(after.substr(0, after.find_first_not_of(kDigits)));
    if (first && last && *first < *last) return {*first, *last};
  }
  t.NotApplicable("the API server does not show its range of node ports: " + std::string(message));
}

// Names the field of a create that must be refused.
void Refused(Context& t, const Value& service, std::string_view field, std::string_view text = "") {
  api::ApiStatus status = t.MustFail(t.Create(kServices, service), 422, "Invalid", text);
  t.Expect(NamesField(status, field), "the cause names " + std::string(field) + ": " + status.ToString());
  t.ExpectError(t.Get(kServices, NameOf(service)), 404, "NotFound");
}

}  // namespace

BEHAVIOUR("services/defaults/of-a-service") {
  Value service = t.MustCreate(kServices, Service("s", Web(), 81));
  const Value& spec = service["spec"];
  t.ExpectEq(spec["type"], "ClusterIP", "type");
  t.Cite("91dbf0b0d1");
  t.ExpectEq(spec["sessionAffinity"], "None", "sessionAffinity");
  t.EndCitation();
  t.ExpectEq(spec["internalTrafficPolicy"], "Cluster", "internalTrafficPolicy");
  t.ExpectEq(spec["ipFamilyPolicy"], "SingleStack", "ipFamilyPolicy");
  t.ExpectEq(spec["ipFamilies"].size(), size_t{1}, "number of ipFamilies");
  t.ExpectEq(spec["ports"][0]["protocol"], "TCP", "protocol of the port");
  t.ExpectEq(spec["ports"][0]["targetPort"], 81, "targetPort of the port");
  t.Expect(spec["externalTrafficPolicy"].is_null(), "externalTrafficPolicy is for other types");
  service = t.MustCreate(kServices, TypedService("n", "NodePort"));
  t.Cite("c1f1c512cc");
  t.ExpectEq(service["spec"]["externalTrafficPolicy"], "Cluster", "externalTrafficPolicy of a NodePort");
}

BEHAVIOUR("services/defaults/are-the-same-in-a-watch") {
  const Value first = t.MustCreate(kServices, Service("first", Web()));
  const auto watcher = t.Watch(kServices, {.resource_version = first["metadata"]["resourceVersion"].str()});
  // An event from before the watch's start might be sent in another way than later ones.
  t.MustDelete(kServices, "first");
  t.Eventually("the watch has begun", [&] { return !watcher->events().empty(); });
  const Value spec =
      Obj({{"type", "ExternalName"}, {"externalName", "a.example.test"}, {"internalTrafficPolicy", "Cluster"}});
  const Value created = t.MustCreate(kServices, Service("s", Web()).With("spec", spec));
  t.Eventually("the watch has reported the Service",
               [&] { return UidOf(watcher->events().back().object) == UidOf(created); });
  t.ExpectEq(watcher->events().back().object["spec"], t.MustGet(kServices, "s")["spec"], "the spec in the watch");
}

BEHAVIOUR("services/defaults/session-affinity-lasts-three-hours") {
  const Value service = t.MustCreate(kServices, Service("s", Web()).With({"spec", "sessionAffinity"}, "ClientIP"));
  t.ExpectEq(service.At({"spec", "sessionAffinityConfig", "clientIP", "timeoutSeconds"}), 10800, "timeoutSeconds");
}

BEHAVIOUR("services/address/is-of-a-family-that-the-cluster-has") {
  const Value service = Service("s", Web());
  const Value made =
      t.MustCreate(kServices, Service("both", Web()).With({"spec", "ipFamilyPolicy"}, "PreferDualStack"));
  // Before 1.33, nothing else shows that a cluster has both.
  if (IsRemote(t) && made["spec"]["clusterIPs"].size() == 2) t.NotApplicable("the cluster has both address families");
  t.Cite("147d04e2f8");
  const bool is_ipv6 = made["spec"]["clusterIP"].AsString().find(':') != std::string_view::npos;
  t.Cite("147d04e2f8 9e2cc73d86");
  t.ExpectEq(made["spec"]["ipFamilies"], Arr({is_ipv6 ? "IPv6" : "IPv4"}), "the families of one that would like both");
  t.Cite("1ef54cfb44 9e2cc73d86");
  Refused(t, service.With({"spec", "ipFamilies"}, Arr({is_ipv6 ? "IPv4" : "IPv6"})), "spec.ipFamilies[0]",
          "not configured on this cluster");
  t.Cite("9e2cc73d86");
  Refused(t, service.With({"spec", "ipFamilyPolicy"}, "RequireDualStack"), "spec.ipFamilyPolicy",
          "not configured for dual-stack services");
}

BEHAVIOUR("services/address/is-allocated-and-unique") {
  std::set<std::string> addresses;
  t.Cite("04a6400428 a118cf3c5b b91973d733");
  for (int i = 0; i < 8; ++i) {
    Value service = t.MustCreate(kServices, Service("s-" + std::to_string(i), Web()));
    t.Expect(!AddressOf(service).empty() && AddressOf(service) != "None", "the service has a clusterIP");
    t.ExpectEq(service["spec"]["clusterIPs"], Arr({service["spec"]["clusterIP"]}), "clusterIPs");
    addresses.insert(AddressOf(service));
  }
  t.Cite("04a6400428 b91973d733");
  t.ExpectEq(addresses.size(), size_t{8}, "number of distinct addresses");
}

BEHAVIOUR("services/address/is-immutable") {
  Value service = t.MustCreate(kServices, Service("s", Web()));
  std::string address = AddressOf(service);
  const std::string other = DocumentationAddress(t, 9);
  Value change = Obj({{"spec", Obj({{"clusterIP", other}, {"clusterIPs", Arr({other})}})}});
  t.ExpectInvalid(t.Patch(kServices, "s", client::PatchType::kMerge, change), "spec.clusterIPs",
                  "may not change once set");
  t.Step("an update without the address keeps it");
  Value without = t.MustGet(kServices, "s").Without({"spec", "clusterIP"}).Without({"spec", "clusterIPs"});
  t.ExpectEq(t.MustUpdate(kServices, without)["spec"]["clusterIP"], address, "clusterIP");
  t.ExpectEq(t.MustGet(kServices, "s")["spec"]["clusterIP"], address, "clusterIP at the end");
}

BEHAVIOUR("services/address/can-be-asked-for") {
  std::string address = AddressOf(t.MustCreate(kServices, Service("s", Web())));
  auto asking = [&](std::string_view name) { return Service(name, Web()).With({"spec", "clusterIP"}, address); };
  t.Cite("e9d63b50c4");
  Refused(t, asking("early"), "spec.clusterIPs", "already allocated");
  t.EndCitation();
  // A server that dies between deleting and releasing leaves the address taken, until a repair.
  t.Once([&] {
    t.MustDelete(kServices, "s");
    t.Sleep(200ms);
  });
  t.Cite("e9d63b50c4");
  t.Eventually("the address can be requested once it is free",
               [&] { return t.Create(kServices, asking("again")).ok(); });
  t.ExpectEq(t.MustGet(kServices, "again")["spec"]["clusterIP"], address, "clusterIP");
  Refused(t, asking("late"), "spec.clusterIPs", "already allocated");
}

BEHAVIOUR("services/address/a-dry-run-takes-none") {
  const client::WriteOptions dry{.dry_run = true};
  const Value wanted = Service("s", Web()).With({"spec", "type"}, "NodePort");
  const Value shown = t.Must(t.Create(kServices, wanted, dry), "create it as a dry run");
  t.Expect(!AddressOf(shown).empty(), "the answer has an address");
  t.Expect(shown["spec"]["ports"][0]["nodePort"].AsInt() > 0, "and a port of the nodes");
  const Value made = t.MustCreate(kServices, wanted);
  const Value port = made["spec"]["ports"][0]["nodePort"];
  // See can-be-asked-for.
  t.Once([&] {
    t.MustDelete(kServices, "s");
    t.Sleep(200ms);
  });
  const Value asking = wanted.With({"spec", "clusterIP"}, AddressOf(made))
                           .With({"spec", "ports"}, Arr({Obj({{"port", 80}, {"nodePort", port}})}));
  t.Eventually("a dry run can request free values", [&] { return t.Create(kServices, asking, dry).ok(); });
  t.ExpectEq(t.MustCreate(kServices, asking)["spec"]["ports"][0]["nodePort"], port, "the port is still free then");
}

BEHAVIOUR("services/address/lies-in-the-range") {
  t.Cite("447fba39fa e9d63b50c4");
  Refused(t, Service("s", Web()).With({"spec", "clusterIP"}, DocumentationAddress(t, 9)), "spec.clusterIPs");
  t.Cite("447fba39fa");
  Refused(t, Service("s", Web()).With({"spec", "clusterIP"}, "no-address"), "spec.clusterIPs[0]");
}

BEHAVIOUR("services/headless/has-no-address") {
  Value service = t.MustCreate(kServices, Service("s", Web()).With({"spec", "clusterIP"}, "None"));
  t.Cite("193fc54121 614a59b1c5 a118cf3c5b ee840ae0c1 faacc2ac8d");
  t.ExpectEq(service["spec"]["clusterIP"], "None", "clusterIP");
  t.ExpectEq(service["spec"]["clusterIPs"], Arr({"None"}), "clusterIPs");
  t.EndCitation();
  t.Step("it needs no port");
  t.MustCreate(kServices, Service("portless", Web()).With({"spec", "clusterIP"}, "None").Without({"spec", "ports"}));
  Refused(t, Service("with-address", Web()).Without({"spec", "ports"}), "spec.ports");
  Refused(t, TypedService("n", "NodePort").With({"spec", "clusterIP"}, "None"), "spec.clusterIPs[0]");
}

BEHAVIOUR("services/external-name/has-no-address") {
  Value named = Obj({{"apiVersion", "v1"},
                     {"kind", "Service"},
                     {"metadata", Obj({{"name", "e"}})},
                     {"spec", Obj({{"type", "ExternalName"}, {"externalName", "db.example.com"}})}});
  Value service = t.MustCreate(kServices, named);
  t.Expect(service["spec"]["clusterIP"].empty(), "no clusterIP");
  Refused(t, named.With({"metadata", "name"}, "f").Without({"spec", "externalName"}), "spec.externalName");
}

BEHAVIOUR("services/node-port/comes-from-the-range") {
  const Value low = WithPorts(TypedService("low", "NodePort"), {Obj({{"port", 80}, {"nodePort", 1}})});
  const auto [least, most] = RangeIn(t, t.MustFail(t.Create(kServices, low), 422, "Invalid").message());
  std::set<int64_t> ports;
  t.Cite("1a0b7e9c30");
  for (int i = 0; i < 6; ++i) {
    Value service = t.MustCreate(kServices, TypedService("s-" + std::to_string(i), "NodePort"));
    int64_t port = NodePortOf(service).AsInt();
    t.Expect(port >= least && port <= most, "the port is in the range, not " + std::to_string(port));
    t.Expect(!AddressOf(service).empty(), "it has a clusterIP too");
    ports.insert(port);
  }
  t.EndCitation();
  t.ExpectEq(ports.size(), size_t{6}, "number of distinct ports");
  Refused(t, low, "spec.ports[0].nodePort");
}

BEHAVIOUR("services/node-port/is-unique-and-given-back") {
  Value port = NodePortOf(t.MustCreate(kServices, TypedService("s", "NodePort")));
  auto asking = [&](std::string_view name) {
    return WithPorts(TypedService(name, "NodePort"), {Obj({{"port", 80}, {"nodePort", port}})});
  };
  Refused(t, asking("early"), "spec.ports[0].nodePort", "already allocated");
  t.Step("the type changes, which releases the port");
  Value now;
  t.Once([&] {
    now = t.MustPatch(kServices, "s", client::PatchType::kMerge, Obj({{"spec", Obj({{"type", "ClusterIP"}})}}));
    // The release follows the answer.
    t.Sleep(200ms);
  });
  t.Expect(NodePortOf(now).AsInt() == 0, "a ClusterIP service has no node port");
  t.Eventually("the port can be requested", [&] { return t.Create(kServices, asking("again")).ok(); });
  t.ExpectEq(NodePortOf(t.MustGet(kServices, "again")), port, "nodePort");
  t.Step("the Service replaces this port by another one");
  const Value others = Obj({{"spec", Obj({{"ports", Arr({Obj({{"name", "other"}, {"port", 81}})})}})}});
  t.Once([&] {
    now = t.MustPatch(kServices, "again", client::PatchType::kMerge, others);
    t.Sleep(200ms);
  });
  t.Expect(NodePortOf(now).AsInt() != 0 && NodePortOf(now) != port, "it has another port of the nodes");
  t.Eventually("the port can then be requested", [&] { return t.Create(kServices, asking("at-last")).ok(); });
}

BEHAVIOUR("services/node-port/is-one-for-both-protocols") {
  const auto port = [](std::string_view protocol, std::string_view name) {
    return Obj({{"name", name}, {"port", 53}, {"protocol", protocol}});
  };
  const Value dns = WithPorts(TypedService("dns", "NodePort"), {port("UDP", "dns"), port("TCP", "dns-tcp")});
  const Value ports = t.MustCreate(kServices, dns)["spec"]["ports"];
  t.Expect(ports[0]["nodePort"].AsInt() > 0, "it has a port of the nodes");
  t.ExpectEq(ports[1]["nodePort"], ports[0]["nodePort"], "that of the other protocol");
}

BEHAVIOUR("services/address/comes-back-after-a-refusal") {
  const Value taken = NodePortOf(t.MustCreate(kServices, TypedService("s", "NodePort")));
  const std::string address = AddressOf(t.MustCreate(kServices, Service("before", Web())));
  const Value asking = TypedService("after", "NodePort").With({"spec", "clusterIP"}, address);
  const Value refused = WithPorts(asking, {Obj({{"port", 80}, {"nodePort", taken}})});
  // See can-be-asked-for.
  t.Once([&] {
    t.MustDelete(kServices, "before");
    t.Sleep(200ms);
    t.Eventually("it is refused for its port alone, once the address is free", [&] {
      const Context::ApiResult made = t.Create(kServices, refused);
      return !made.ok() && NamesField(made.error(), "spec.ports[0].nodePort");
    });
    t.Eventually("the address is free again", [&] { return t.Create(kServices, asking).ok(); });
  });
}

BEHAVIOUR("services/node-port/stays-on-update") {
  Value port = NodePortOf(t.MustCreate(kServices, TypedService("s", "NodePort")));
  t.Cite("20a1071ab1");
  Value service = t.MustGet(kServices, "s");
  t.EndCitation();
  Value without = WithPorts(service, {service["spec"]["ports"][0].Without("nodePort")});
  t.ExpectEq(NodePortOf(t.MustUpdate(kServices, without)), port, "nodePort after an update without it");
}

BEHAVIOUR("services/ports/have-names-of-their-own") {
  auto port = [](const Value& name, int number) {
    Value p = Obj({{"port", number}});
    return name.is_null() ? p : p.With("name", name);
  };
  Refused(t, WithPorts(Service("s", Web()), {port(Value(), 80), port("b", 81)}), "spec.ports[0].name");
  Refused(t, WithPorts(Service("s", Web()), {port("a", 80), port("a", 81)}), "spec.ports[1].name");
  Refused(t, WithPorts(Service("s", Web()), {port("Not_A_Label", 80), port("b", 81)}), "spec.ports[0].name");
  t.MustCreate(kServices, WithPorts(Service("s", Web()), {port("a", 80), port("b", 81)}));
}

BEHAVIOUR("services/default/leads-to-the-apiserver") {
  auto at = [&](const client::Resource& resource) {
    return t.Must(t.GetAt({resource, "default", "kubernetes", ""}), "get " + resource.plural + " default/kubernetes");
  };
  Value service = at(kServices);
  t.ExpectEq(service["spec"]["type"], "ClusterIP", "type");
  t.Expect(!AddressOf(service).empty(), "it has a clusterIP");
  t.ExpectEq(service["spec"]["ports"][0]["name"], "https", "name of the port");
  t.ExpectEq(service["spec"]["ports"][0]["port"], 443, "port");
  t.Expect(service["spec"]["selector"].empty(), "it has no selector");
  Value endpoints;
  t.Eventually("its endpoints list an apiserver", [&] {
    endpoints = at(client::kEndpoints);
    return !endpoints["subsets"][0]["addresses"].empty();
  });
  t.ExpectEq(endpoints["subsets"][0]["ports"][0]["name"], "https", "name of their port");
}

BEHAVIOUR("services/address/cannot-become-none") {
  t.MustCreate(kServices,
               Service("s", Web()).Without({"spec", "selector"}).With({"spec", "ipFamilyPolicy"}, "PreferDualStack"));
  const auto result = SendAbortable(t, [&](const auto& done) {
    t.cluster().client().Patch({kServices, t.ns(), "s", ""}, client::PatchType::kMerge,
                               Obj({}).With({"spec", "clusterIP"}, "None"), {}, done);
  });
  t.ExpectInvalid(result, "spec.clusterIP|spec.clusterIPs");
}

}  // namespace kp::conformance
