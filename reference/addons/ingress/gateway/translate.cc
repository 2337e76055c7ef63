#include "reference/addons/ingress/gateway/translate.h"

#include <algorithm>

#include "reference/addons/ingress/gateway/listeners.h"
#include "reference/addons/ingress/gateway/route.h"
#include "reference/base/strings.h"

namespace kp::ingress::gateway {
namespace {

using api::Value;

// Those of the same second are in the order of their keys.
template <typename View>
std::vector<View> OldestFirst(const Objects& objects) {
  std::vector<View> all;
  for (const auto& [key, object] : objects) all.emplace_back(object);
  std::ranges::stable_sort(all, {}, [](const View& each) { return each.Metadata()["creationTimestamp"].AsString(); });
  return all;
}

void NoteStatus(const Value& object, const Value& status, std::vector<StatusChange>& changes) {
  if (status != object["status"]) changes.push_back({object, status});
}

Objection CheckClass(const ClassView& gateway_class) {
  if (!gateway_class.HasParameters()) return std::nullopt;
  return Reason{"InvalidParameters", "the parametersRef of a GatewayClass is not supported"};
}

Objection CheckGateway(const GatewayView& gateway, const ClassView& gateway_class) {
  if (gateway.HasParameters()) return Reason{"InvalidParameters", "infrastructure.parametersRef is not supported"};
  if (gateway.ValidatesClients()) return Reason{"Invalid", "tls.frontend is not supported"};
  if (!std::ranges::all_of(gateway.RequestedAddresses(), [](const AddressView& each) { return each.IsIp(); })) {
    return Reason{"UnsupportedAddress", "only addresses of the type IPAddress are supported"};
  }
  return CheckClass(gateway_class);
}

struct OwnGateway {
  GatewayView view;
  Objection rejected;
  std::vector<CheckedListener> listeners;
};

// `unserved` is why the whole Gateway is not served.
std::vector<Condition> GatewayConditions(const OwnGateway& gateway, const Objection& unserved) {
  std::vector<std::string> unusable;
  for (const CheckedListener& each : gateway.listeners) {
    if (!each.IsUsable()) unusable.emplace_back(each.spec.Name());
  }
  const std::string message = "these listeners are not valid: " + Join(unusable, ", ");
  Condition accepted = TrueUnless("Accepted", gateway.rejected);
  if (!gateway.rejected && !unusable.empty()) {
    const bool has_one = std::ranges::any_of(gateway.listeners, [](const auto& each) { return !each.rejected; });
    accepted = {"Accepted", has_one ? "True" : "False", {"ListenersNotValid", message}};
  }
  const bool has_none = !unserved && unusable.size() == gateway.listeners.size();
  return {accepted, TrueUnless("Programmed", has_none ? Reason{"Invalid", message} : unserved)};
}

class GatewayTranslator {
 public:
  explicit GatewayTranslator(const Inputs& inputs) : in_(inputs), backends_(inputs.services, inputs.slices) {}

  Translation Run() && {
    for (const auto& [name, each] : in_.classes) {
      if (IsOwn(&each)) NoteStatus(each, ClassStatus(each, CheckClass(ClassView(each)), in_.now), result_.classes);
    }
    AddGateways();
    for (const RouteView& route : OldestFirst<RouteView>(in_.routes)) AddRoute(route);
    for (auto& [key, gateway] : gateways_) Finish(gateway);
    result_.table.backends = backends_.addresses();
    result_.services = backends_.services();
    return std::move(result_);
  }

 private:
  static bool IsOwn(const Value* gateway_class) {
    return gateway_class != nullptr && ClassView(*gateway_class).Controller() == kControllerName;
  }

  void AddGateways() {
    std::vector<GatewayView> accepted;
    for (const GatewayView& view : OldestFirst<GatewayView>(in_.gateways)) {
      const Value* gateway_class = Lookup(in_.classes, view.ClassName());
      if (!IsOwn(gateway_class)) {
        Release(view);
        continue;
      }
      OwnGateway gateway{view, CheckGateway(view, ClassView(*gateway_class)),
                         CheckListeners(view, in_.grants, in_.secrets)};
      if (!gateway.rejected) accepted.push_back(view);
      gateways_.emplace(view.NamespacedName(), std::move(gateway));
    }
    result_.assigned = AssignAddresses(accepted, in_.pool, in_.assigned);
  }

  // A Gateway whose class has gone, or has changed, must not keep an address that another one will get.
  void Release(const GatewayView& gateway) {
    const auto is_ours = [this](const AddressView& each) { return IsInPool(in_.pool, each.Address()); };
    if (std::ranges::none_of(gateway.Addresses(), is_ours)) return;
    const Reason pending{"Pending", "its GatewayClass is not one of " + std::string(kControllerName)};
    const GatewayReport report{{{"Accepted", "Unknown", pending}, {"Programmed", "Unknown", pending}}};
    NoteStatus(gateway.object(), GatewayStatus(gateway.object(), report, in_.now), result_.gateways);
  }

  void AddRoute(const RouteView& route) {
    std::optional<RouteRules> rules;
    std::vector<ParentReport> reports;
    for (const ReferenceView parent : route.Parents()) {
      const auto gateway = gateways_.find(parent.Key(route.Namespace()));
      if (!parent.Is(kGroup, "Gateway") || gateway == gateways_.end()) continue;
      if (!rules) rules = RulesOf(route, in_.grants, backends_);
      const Objection rejected =
          rules->unsupported ? rules->unsupported : Attach(route, *rules, parent, gateway->second);
      reports.push_back(
          {parent.value(), {TrueUnless("Accepted", rejected), TrueUnless("ResolvedRefs", rules->unresolved)}});
    }
    NoteStatus(route.object(), RouteStatus(route.object(), std::move(reports), in_.now), result_.routes);
  }

  Objection Attach(const RouteView& route, const RouteRules& rules, const ReferenceView& parent,
                   OwnGateway& gateway) const {
    bool is_named = false;
    bool is_allowed = false;
    bool is_attached = false;
    for (CheckedListener& listener : gateway.listeners) {
      if (!parent.SectionName().empty() && parent.SectionName() != listener.spec.Name()) continue;
      if (parent.Port() != 0 && parent.Port() != listener.spec.Port()) continue;
      is_named = true;
      if (!AllowsRoutesOf(listener, gateway.view, route.Namespace(), in_.namespaces)) continue;
      is_allowed = true;
      const std::vector<std::string> hostnames = CommonHostnames(listener.spec, route);
      if (hostnames.empty()) continue;
      is_attached = true;
      if (!listener.attached.insert(route.NamespacedName()).second) continue;
      for (const std::string& name : hostnames)
        std::ranges::copy(rules.rules, std::back_inserter(listener.rules[name]));
    }
    if (!is_named) return Reason{"NoMatchingParent", "no listener has this name and port"};
    if (!is_allowed) return Reason{"NotAllowedByListeners", "no listener allows HTTPRoutes of this namespace"};
    if (!is_attached) return Reason{"NoMatchingListenerHostname", "no listener has one of these hostnames"};
    return std::nullopt;
  }

  void Finish(OwnGateway& gateway) {
    GatewayReport report;
    Objection unserved;
    if (gateway.rejected) {
      unserved = {"Invalid", gateway.rejected->message};
    } else if (const Assignment& own = *Lookup(result_.assigned, gateway.view.Uid()); own.incomplete) {
      unserved = own.incomplete;
    } else {
      report.addresses = own.addresses;
    }
    for (CheckedListener& listener : gateway.listeners) {
      result_.secrets.insert(listener.secrets.begin(), listener.secrets.end());
      if (listener.IsUsable()) Serve(listener, report.addresses);
      report.listeners.push_back(ReportOf(listener, unserved));
    }
    report.conditions = GatewayConditions(gateway, unserved);
    NoteStatus(gateway.view.object(), GatewayStatus(gateway.view.object(), report, in_.now), result_.gateways);
  }

  // Rules with the same precedence stay in the order of their routes' age, and then in that of the route.
  void Serve(CheckedListener& listener, const std::vector<std::string>& addresses) {
    for (auto& [hostname, rules] : listener.rules) {
      std::ranges::stable_sort(rules, &Match::Precedes, &Rule::match);
    }
    const std::string certificate = listener.spec.IsHttps() ? listener.secrets.front() : "";
    if (!certificate.empty()) result_.table.certificates[certificate] = **Lookup(in_.secrets, certificate);
    for (const std::string& ip : addresses) {
      const std::string address = ip + ":" + std::to_string(listener.spec.Port());
      Port& port = result_.table.ports[address];
      port.number = listener.spec.Port();
      port.tls = listener.spec.IsHttps();
      port.listeners[std::string(listener.spec.Hostname())] = {certificate, listener.rules};
      if (const Status* failure = Lookup(in_.unavailable, address)) {
        listener.rejected = {"PortUnavailable", failure->message()};
      }
    }
  }

  const Inputs& in_;
  Backends backends_;
  ByName<OwnGateway> gateways_;
  Translation result_;
};

}  // namespace

Translation Translate(const Inputs& inputs) { return GatewayTranslator(inputs).Run(); }

}  // namespace kp::ingress::gateway
