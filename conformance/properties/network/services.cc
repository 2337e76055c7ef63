// The creation and the updates of a Service: what is defaulted, allocated, kept, released and rejected.
// A load balancer is stored only with a class that nobody implements. Requests that could affect others are dry runs.
#include <algorithm>
#include <optional>
#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/behaviours/services/dual_stack.h"
#include "conformance/properties/network/service_objections.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance::service_model {
namespace {

using client::kServices;

constexpr std::string_view kServiceSpec = "reference/kubernetes-api/service-resources/service-v1/#ServiceSpec";
constexpr Rule kValidService{"A Service is accepted if, and only if, it meets the constraints of its fields.",
                             kServiceSpec,
                             "0e805f5b72 2376ca2234 d7e65218ab d2debc2473 07c4e8ac1e ea3a6c6b38 ebf0422894 c59c4cb856 "
                             "2801225f51 a6ed12505c ade4e5c791 7bf8e3bbbc 9bec2d6e24 e59b2ff9b1 052ce6103f 4006f11b6c"};
constexpr Rule kStoredService{
    "A Service has the requested or default value of each field. It gets the addresses and node ports that its type "
    "needs, keeps them in updates, and loses the fields that its type does not need.",
    kServiceSpec,
    "466cf4e3c8 baf831b81e 9b0890f1c8 5f839e6c39 ccadc19b3f 7ff76f8643 ad3a884f9c 1e3e058869 84fc617ced eb64296709 "
    "fab1f04444 6ab637609a babc51af5f fd430fb08d 16e23775c6 ffb6d15953 4c93354a4d 096987b0fa a7d142e919 a435e87975 "
    "cfdaa94bd2 1da433c065 6eb7cec6c2 006e7cd46b ae1849b46f 205f7ce0ca 8b1307333c 9fbef39da5"};
constexpr Rule kAllocation{"An address or a node port can be requested if, and only if, no Service uses it.",
                           kServiceSpec, "768aa7f325 00b0836026 bee8faa00f 3fd11eb5e7 a127faa5a2"};

// "free", "taken" and "first" stand for an unused value, for that of another Service, and for the first node port.
Value DrawServicePorts(Draw& draw, bool has_node_ports) {
  int count = 0;
  return draw.List("ports", draw.Flag("maybe-no-ports", 10) ? 0 : 1, 3, [&](Draw& inner) {
    Value port = Obj({{"name", "p" + std::to_string(count)}, {"port", 80 + count}});
    if (inner.Flag("odd-name", 10)) port = port.With("name", inner.Pick("name", {nullptr, nullptr, "p0", "P"}));
    if (inner.Flag("same-port", 5)) port = port.With("port", 80);
    ++count;
    inner.Set(port, "protocol", {nullptr, "TCP", "UDP", "SCTP"});
    if (inner.Flag("has-targetPort", 4)) inner.Set(port, "targetPort", {8080, "web", 1, 65535, 65536});
    if (inner.Flag("has-appProtocol", 8)) inner.Set(port, "appProtocol", {"http", "kubernetes.io/h2c", "no label"});
    if (inner.Flag("has-nodePort", has_node_ports ? 2 : 15)) {
      inner.Set(port, "nodePort", {"kept", "kept", "kept", "first", "free", "free", "taken", 65536});
    }
    return port;
  });
}

// A merge patch of the spec. `type` is the one that earlier changes have asked for, or "" at first.
Value DrawServiceChange(Draw& draw, std::string& type) {
  Value change = Value::EmptyObject();
  const auto vary = [&](const std::string& field, size_t one_in, const std::vector<Value>& options) {
    if (draw.Flag("changes-" + field, one_in)) change = change.With(field, draw.Pick(field, options));
  };
  const std::string before = type;
  vary("type", type.empty() ? 1 : 3,
       {nullptr, "ClusterIP", "NodePort", "NodePort", "LoadBalancer", "LoadBalancer", "ExternalName"});
  if (change.Has("type")) type = change["type"].AsString("ClusterIP");
  const bool is_balancer = type == "LoadBalancer";
  if (change.Has("type"))
    change = change.With("externalName", type == "ExternalName" ? Value("none.invalid") : Value());
  if (change.Has("type") && is_balancer) change = change.With("loadBalancerClass", "kubeproof.test/none");
  if (before.empty() || draw.Flag("changes-ports", 4)) {
    change = change.With("ports", DrawServicePorts(draw, is_balancer || type == "NodePort"));
  }
  const bool is_fresh = before.empty() || before == "ExternalName";
  if (is_fresh && type == "ClusterIP" && draw.Flag("headless", 3)) change = change.With("clusterIP", "None");
  vary("clusterIP", is_fresh ? 5 : 15, {"free", "free", "free", nullptr, "None", "taken", "203.0.113.7"});
  if (change.Has("clusterIP") && draw.Flag("also-clusterIPs")) change = change.With("clusterIPs", "same");
  vary("ipFamilyPolicy", 8, {"SingleStack", "PreferDualStack", "PreferDualStack", "RequireDualStack"});
  vary("ipFamilies", 12, {Yaml("[IPv4]"), Yaml("[IPv6]"), Yaml("[IPv4, IPv6]"), Yaml("[IPv6, IPv4]")});
  vary("externalName", 25, {nullptr, "other.invalid", "Upper.invalid"});
  vary("externalIPs", 40, {Yaml("[198.51.100.32]")});
  vary("sessionAffinity", 4, {"ClientIP", "ClientIP", "None", nullptr});
  if (draw.Flag("changes-timeout", change["sessionAffinity"] == Value("ClientIP") ? 2 : 12)) {
    const Value seconds = draw.Pick("timeoutSeconds", {nullptr, 1, 86400, 0, 86401});
    change = change.With("sessionAffinityConfig",
                         seconds.is_null() ? seconds : Value().With({"clientIP", "timeoutSeconds"}, seconds));
  }
  vary("publishNotReadyAddresses", 10, {true, nullptr});
  vary("internalTrafficPolicy", 8, {"Local", "Cluster", nullptr});
  vary("externalTrafficPolicy",
       is_balancer          ? 2
       : type == "NodePort" ? 4
                            : 25,
       {"Local", "Local", "Local", "Cluster", nullptr});
  vary("healthCheckNodePort", is_balancer ? 6 : 30, {"free", "free", nullptr, "taken"});
  vary("allocateLoadBalancerNodePorts", is_balancer ? 3 : 30, {false, false, true, nullptr});
  vary("loadBalancerClass", is_balancer ? 8 : 30, {nullptr, "kubeproof.test/other", "kubeproof.test/no label"});
  return change;
}

Value DrawServiceChanges(Draw& draw) {
  std::string type;
  return Obj({{"has-selector", !draw.Flag("without-selector", 4)},
              {"changes", draw.List("changes", 1, 20, [&](Draw& inner) { return DrawServiceChange(inner, type); })}});
}

class ServiceTrial {
 public:
  ServiceTrial(Trial& t, const ServiceWorld& world) : t_(t), world_(world), name_(t.Name("s")) {}

  void Run(const Value& input) {
    Value manifest = Obj({{"ports", Yaml("[{port: 80}]")}});
    if (input["has-selector"].AsBool()) manifest = manifest.With("selector", Obj({{"trial", t_.prefix()}}));
    for (const Value& change : input["changes"].items()) Apply(Resolved(change), manifest);
    if (!stored_.is_null()) JudgeAllocations();
    if (contradiction_) throw *std::move(contradiction_);
  }

 private:
  Context::ApiResult CreateOther(const Value& spec) {
    return t_.Create(kServices, Named(t_.Name("o" + std::to_string(others_++))).With("spec", spec));
  }

  // The address and the port of a Service that has just been deleted.
  const Value& Free() {
    if (!free_.is_null()) return free_;
    const Value made = t_.Must(CreateOther(Yaml("{type: NodePort, ports: [{port: 80}]}")), "create a Service");
    t_.MustDelete(kServices, NameOf(made));
    t_.EventuallyGone(kServices, NameOf(made));
    return free_ = Obj({{"address", made["spec"]["clusterIP"]}, {"port", made["spec"]["ports"][0]["nodePort"]}});
  }

  Value Resolved(Value change) {
    const auto resolve = [&](const Value& value, const char* kind) {
      return value == Value("free") ? Free()[kind] : value == Value("taken") ? world_.taken[kind] : value;
    };
    if (change.Has("healthCheckNodePort"))
      change = change.With("healthCheckNodePort", resolve(change["healthCheckNodePort"], "port"));
    if (change.Has("clusterIP")) change = change.With("clusterIP", resolve(change["clusterIP"], "address"));
    if (change.Has("clusterIPs"))
      change = change.With("clusterIPs", change["clusterIP"].is_null() ? Value() : Arr({change["clusterIP"]}));
    for (size_t i = 0; i < change["ports"].size(); ++i) {
      Value port = change["ports"][i];
      Value number = resolve(port["nodePort"], "port");
      if (number.is_string()) number = stored_["ports"][number == Value("kept") ? i : 0]["nodePort"];
      port = number.is_null() ? port.Without("nodePort") : port.With("nodePort", number);
      change = change.With("ports", change["ports"].WithItem(i, port["name"].is_null() ? port.Without("name") : port));
    }
    return change;
  }

  void Apply(const Value& change, const Value& manifest) {
    Value spec = stored_.is_null() ? manifest : stored_;
    for (const api::Member& field : change.members()) {
      spec = field.value.is_null() ? spec.Without(field.key.text()) : spec.With(field.key.text(), field.value);
    }
    // This request makes a handler of the API server panic; see services/address/cannot-become-none.
    if (HasFreeFamilies(spec) && stored_.Has("clusterIP") && !IsHeadless(stored_)) return;
    const Objections no = ObjectionsTo(stored_, spec, world_);
    const bool dry_run = IsDryRun(stored_, spec);
    const auto send = [&] {
      if (stored_.is_null()) return t_.Create(kServices, Named(name_).With("spec", spec), {.dry_run = dry_run});
      return t_.Patch(kServices, name_, client::PatchType::kMerge, Obj({{"spec", change}}), "", {.dry_run = dry_run});
    };
    const std::string what = (stored_.is_null() ? "the Service " + api::ToJson(spec)
                                                : "the patch " + api::ToJson(change) + " of " + api::ToJson(stored_));
    const Value wanted = NodePortsOf(change).Append(change["healthCheckNodePort"]).Append(change["clusterIP"]);
    const bool is_valid = no.reasons.empty() && no.contradiction.empty() && !no.is_open;
    const Context::ApiResult result =
        is_valid && no.known_refusal.empty() ? Insist(kValidService, what, wanted, send) : Answered(send());
    if (is_valid && !result.ok())
      contradiction_ = t_.Met({kValidService, what, "accepted", "rejected", std::string(no.known_refusal)});
    if (!no.reasons.empty()) {
      t_.Equal(kValidService, what + ", where " + no.reasons[0] + ",", result.ok() ? "accepted" : "rejected",
               "rejected");
      t_.Saw("rejected");
    }
    if (!result.ok()) return;
    if (!no.contradiction.empty()) {
      contradiction_ = t_.Met({kValidService, what + ", where " + no.ignored_reason + ",", "rejected", "accepted",
                               std::string(no.contradiction)});
    }
    if (Is(spec, "ExternalName") && spec["ports"] != stored_["ports"]) {
      const Value ports = NodePortsOf((*result)["spec"]);
      t_.Equal(kStoredService, "the list of node ports after " + what, ports, Value::EmptyArray(),
               ports == NodePortsOf(spec) ? "external-name-service-accepts-a-node-port" : "");
    }
    JudgeFields(spec, (*result)["spec"], " after " + what);
    JudgeAddresses(spec, (*result)["spec"], " after " + what);
    JudgeNodePorts(spec, (*result)["spec"], " after " + what, dry_run);
    t_.Saw(stored_.is_null() ? "created" : "updated");
    if (dry_run) return;
    stored_ = (*result)["spec"];
    if (change.Has("internalTrafficPolicy")) has_sent_local_ = change["internalTrafficPolicy"] == Value("Local");
    const Value held = NodePortsOf(stored_).Append(stored_["healthCheckNodePort"]);
    for (const Value& port : held.items()) ever_ports_.insert(port.AsInt());
    if (stored_.Has("clusterIP") && !IsHeadless(stored_)) last_address_ = stored_["clusterIP"];
  }

  // A request that was repeated may have allocated its values twice.
  Context::ApiResult Answered(Context::ApiResult result) {
    if (std::ranges::count(t_.steps(), reports::Reason::kRetried, &StepRecord::reason) > 0)
      t_.Discard("a request was repeated");
    return result;
  }

  // An address that a Service has held only briefly sometimes stays allocated for about a minute.
  bool IsLeftToRepair(const Value& address) {
    if (!address.is_string() || address == Value("None") || !HasStockApiserver(t_)) return false;
    return t_.Get({"networking.k8s.io", "v1", "ipaddresses", false}, address.str()).ok();
  }

  // Sends a request that must succeed. Other Services may be given the `wanted` values at any time, so it is repeated.
  Context::ApiResult Insist(const Rule& rule, const std::string& what, const Value& wanted,
                            FunctionRef<Context::ApiResult()> send) {
    Context::ApiResult result = Answered(send());
    const auto read = [&]() -> Value {
      if (result.ok()) return "accepted";
      const Value all = t_.Must(t_.ListAt({kServices, "", "", ""}, {}), "list all Services");
      for (const Value& service : all["items"].items()) {
        const Value& spec = service["spec"];
        const Value held = NodePortsOf(spec)
                               .Append(spec["healthCheckNodePort"])
                               .Append(spec["clusterIPs"][0])
                               .Append(spec["clusterIPs"][1]);
        const auto is_held = [&](const Value& each) {
          return !each.is_null() && each != Value("None") && Lists(held, each);
        };
        if (NameOf(service) != name_ && std::ranges::any_of(wanted.items(), is_held))
          t_.Discard("another Service was given the value");
      }
      if (std::ranges::any_of(wanted.items(), [&](const Value& each) { return IsLeftToRepair(each); })) {
        t_.Discard("an IPAddress outlives its Service, until the API server collects it");
      }
      if (t_.UnderFaults() && !free_.is_null()) t_.Discard("a fault may have kept a value from being released");
      result = Answered(send());
      return result.ok() ? "accepted" : "rejected with " + result.error().ToString();
    };
    t_.Becomes(rule, what, read, "accepted");
    return result;
  }

  void JudgeFields(const Value& sent, const Value& got, const std::string& after) {
    const auto expect = [&](std::string_view field, const Value& otherwise) {
      t_.Equal(kStoredService, std::string(field) + after, got[field], sent.Has(field) ? sent[field] : otherwise);
    };
    for (const std::string_view field : kFieldsOfTypes) {
      if (!Needs(sent, field)) t_.Equal(kStoredService, std::string(field) + after, got[field], Value());
    }
    expect("type", "ClusterIP");
    expect("sessionAffinity", "None");
    expect("publishNotReadyAddresses", Value());
    if (sent["sessionAffinity"] == Value("ClientIP"))
      expect("sessionAffinityConfig", Yaml("{clientIP: {timeoutSeconds: 10800}}"));
    if (Is(sent, "ExternalName")) expect("externalName", Value());
    if (!Is(sent, "ExternalName")) {
      const bool was_hidden =
          Is(stored_, "ExternalName") && has_sent_local_ && got["internalTrafficPolicy"] == Value("Local");
      t_.Equal(kStoredService, "internalTrafficPolicy" + after, got["internalTrafficPolicy"],
               sent["internalTrafficPolicy"].AsString("Cluster"),
               was_hidden ? "hidden-internal-traffic-policy-returns" : "");
    }
    if (HasNodePorts(sent)) expect("externalTrafficPolicy", "Cluster");
    if (Is(sent, "LoadBalancer")) expect("allocateLoadBalancerNodePorts", true);
    if (Is(sent, "LoadBalancer") && (sent.Has("loadBalancerClass") || stored_.Has("loadBalancerClass"))) {
      expect("loadBalancerClass", stored_["loadBalancerClass"]);
    }
    t_.Equal(kStoredService, "the number of ports" + after, got["ports"].size(), sent["ports"].size());
    for (size_t i = 0; i < sent["ports"].size(); ++i) {
      Value port = sent["ports"][i].Without("nodePort").With("protocol", sent["ports"][i]["protocol"].AsString("TCP"));
      if (!port.Has("targetPort")) port = port.With("targetPort", port["port"]);
      t_.Equal(kStoredService, "a port" + after, got["ports"][i].Without("nodePort"), port);
    }
  }

  void JudgeAddresses(const Value& sent, const Value& got, const std::string& after) {
    if (Is(sent, "ExternalName")) return;
    const Value& families = got["ipFamilies"];
    const Value& addresses = got["clusterIPs"];
    const Value& address = stored_.Has("clusterIP") ? stored_["clusterIP"] : sent["clusterIP"];
    if (!address.is_null()) t_.Equal(kStoredService, "clusterIP" + after, got["clusterIP"], address);
    t_.Equal(kStoredService, "clusterIPs[0]" + after, addresses[0], got["clusterIP"]);
    const std::string_view policy =
        sent["ipFamilyPolicy"].AsString(HasFreeFamilies(got) ? "RequireDualStack" : "SingleStack");
    t_.Equal(kStoredService, "ipFamilyPolicy" + after, got["ipFamilyPolicy"], policy);
    t_.Equal(kStoredService, "the primary IP family" + after, families[0],
             sent.Has("ipFamilies") ? sent["ipFamilies"][0] : world_.families[0]);
    if (HasFreeFamilies(got)) return;
    t_.Equal(kStoredService, "the number of ipFamilies" + after, families.size(),
             policy == "SingleStack" ? 1 : world_.families.size());
    t_.Equal(kStoredService, "the number of clusterIPs" + after, addresses.size(),
             IsHeadless(got) ? 1 : families.size());
    if (address == Value("None")) return;
    for (size_t i = 0; i < families.size(); ++i) {
      t_.Equal(kStoredService, "the family of a cluster IP" + after,
               IsHeadless(got) ? "None" : FamilyOf(addresses[i].AsString()), families[i]);
      if (i < sent["clusterIPs"].size())
        t_.Equal(kStoredService, "a cluster IP" + after, addresses[i], sent["clusterIPs"][i]);
    }
  }

  // A dry run need not invent unique values.
  void JudgeNodePorts(const Value& sent, const Value& got, const std::string& after, bool dry_run) {
    std::set<std::string> used;
    const auto expect = [&](const std::string& what, const Value& actual, const Value& wanted, bool is_allocated,
                            const std::vector<std::string>& protocols) {
      if (!wanted.is_null() || !is_allocated) t_.Equal(kStoredService, what + after, actual, wanted);
      if (wanted.is_null() && is_allocated) t_.InRange(kStoredService, what + after, actual.AsInt(), 1, 65535);
      if (actual.is_null() || dry_run) return;
      bool is_unique = actual != world_.taken["port"];
      for (const std::string& protocol : protocols) is_unique &= used.insert(api::ToJson(actual) + protocol).second;
      t_.Equal(kAllocation, what + after, is_unique ? "unique" : "in use", "unique");
    };
    const bool allocates =
        Is(sent, "NodePort") || (Is(sent, "LoadBalancer") && sent["allocateLoadBalancerNodePorts"].AsBool(true));
    for (size_t i = 0; i < sent["ports"].size(); ++i) {
      const Value wanted = HasNodePorts(sent) ? sent["ports"][i]["nodePort"] : Value();
      expect("the nodePort of port " + std::to_string(i), got["ports"][i]["nodePort"], wanted, allocates,
             {got["ports"][i]["protocol"].str()});
    }
    if (!Needs(sent, "healthCheckNodePort")) return;
    const Value& health = (stored_.Has("healthCheckNodePort") ? stored_ : sent)["healthCheckNodePort"];
    expect("healthCheckNodePort", got["healthCheckNodePort"], health, true, {"TCP"});
  }

  // Other Services ask for each value that this one has, and then for those that it has given up or was refused.
  void JudgeAllocations() {
    const Value plain = Yaml("{ports: [{port: 80}]}");
    const auto expect_refusal = [&](const Value& value, const Value& spec) {
      t_.Equal(kAllocation, "another Service with " + api::ToJson(value) + " of " + api::ToJson(stored_),
               Answered(CreateOther(spec)).ok() ? "accepted" : "rejected", "rejected");
      t_.Saw("kept");
    };
    const auto with_ports = [](const Value& spec, const std::set<int64_t>& numbers) {
      Value ports;
      for (const int64_t number : numbers)
        ports = ports.Append(Obj({{"name", "p" + std::to_string(number)}, {"port", number}, {"nodePort", number}}));
      return ports.empty() ? spec : spec.With("type", "NodePort").With("ports", ports);
    };
    if (!free_.is_null()) ever_ports_.insert(free_["port"].AsInt());
    ever_ports_.erase(0);
    const Value held = NodePortsOf(stored_).Append(stored_["healthCheckNodePort"]);
    for (const Value& port : held.items()) {
      if (ever_ports_.erase(port.AsInt()) > 0) expect_refusal(port, with_ports(plain, {port.AsInt()}));
    }
    const bool has_address = !last_address_.is_null() && last_address_ == stored_["clusterIP"];
    if (has_address) expect_refusal(last_address_, plain.With("clusterIP", last_address_));
    Value address = has_address ? Value() : last_address_;
    if (address.is_null() && free_["address"] != stored_["clusterIP"]) address = free_["address"];
    // A server that fails before it releases a value leaves that to a repair, which takes minutes.
    if (t_.UnderFaults() || (address.is_null() && ever_ports_.empty())) return;
    Value spec = with_ports(plain, ever_ports_);
    if (!address.is_null()) spec = spec.With("clusterIP", address);
    (void)Insist(kAllocation, "another Service with the released values in " + api::ToJson(spec),
                 NodePortsOf(spec).Append(address), [&] { return CreateOther(spec); });
    t_.Saw("released");
  }

  Trial& t_;
  const ServiceWorld& world_;
  std::string name_;
  Value stored_;  // the spec; null until a creation succeeds
  Value free_;
  int others_ = 0;
  bool has_sent_local_ = false;  // as the last internalTrafficPolicy
  std::set<int64_t> ever_ports_;
  Value last_address_;
  std::optional<Violation> contradiction_;  // reported last, so that it hides no other check
};

}  // namespace

BEHAVIOUR("properties/network/services") {
  const Value spec = Yaml("{type: NodePort, ipFamilyPolicy: PreferDualStack, ports: [{port: 80}]}");
  const Value holder = t.MustCreate(kServices, Named("holder").With("spec", spec))["spec"];
  const ServiceWorld world{holder["ipFamilies"],
                           Obj({{"address", holder["clusterIP"]}, {"port", holder["ports"][0]["nodePort"]}})};
  std::vector<std::string> outcomes = {"created", "updated", "rejected", "kept"};
  if (!t.UnderFaults()) outcomes.emplace_back("released");
  const bool is_simulated = t.cluster().backend() == fixtures::Backend::kSim;
  CheckModel(t, {.generate = DrawServiceChanges,
                 .check = [&](Trial& trial, const Value& input) { ServiceTrial(trial, world).Run(input); },
                 .outcomes = outcomes,
                 .covers = {{kServices, "spec"}},
                 .trials = is_simulated ? 200 : 35,
                 .at_once = 5});
}

}  // namespace kp::conformance::service_model
