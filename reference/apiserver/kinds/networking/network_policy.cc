// Source: kubernetes pkg/apis/networking/validation, ValidateNetworkPolicySpec; pkg/apis/networking/v1/defaults.go.
#include "reference/api/policy/egress_domains.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/networking/network_checks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

// Rules for a direction put it into effect; without any, all that arrives is refused.
Value Defaults(const Value& object) {
  const Value& spec = object["spec"];
  if (!spec["policyTypes"].empty()) return object;
  const Value types = spec["egress"].empty() ? api::Arr({"Ingress"}) : api::Arr({"Ingress", "Egress"});
  return object.With({"spec", "policyTypes"}, types);
}

void CheckPort(const Checked& rule) {
  const Checked protocol = rule["protocol"];
  if (protocol.is_set() && protocol.text() != "TCP" && protocol.text() != "UDP" && protocol.text() != "SCTP") {
    protocol.NotSupported({"TCP", "UDP", "SCTP"});
  }
  const Checked port = rule["port"];
  const Checked last = rule["endPort"];
  if (port.value().is_int()) {
    CheckPortNumber(port);
    if (!last.is_set()) return;
    if (last.number() < port.number()) last.Holding(port.value()).Invalid("must be greater than or equal to `port`");
    return CheckPortNumber(last);
  }
  if (last.is_set()) {
    last.Invalid(port.is_set() ? "may not be specified when `port` is non-numeric"
                               : "may not be specified when `port` is not specified");
  }
  if (port.is_set()) port.Invalid(api::CheckPortName(port.text()));
}

void CheckBlock(const Checked& block) {
  const Checked whole = block["cidr"];
  if (whole.empty()) return;
  const std::optional<AddressRange> range = AddressRange::Parse(whole.text());
  constexpr std::string_view kNoRange = "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)";
  if (!range) return whole.Invalid(kNoRange);
  for (const Checked& part : block["except"]) {
    const std::optional<AddressRange> excepted = AddressRange::Parse(part.text());
    if (!excepted) {
      part.Invalid(kNoRange);
    } else if (!range->IsWiderThan(*excepted)) {
      part.Invalid("must be a strict subset of `cidr`");
    }
  }
}

void CheckPeer(const Checked& peer) {
  const Checked block = peer["ipBlock"];
  const bool selects = peer["podSelector"].is_set() || peer["namespaceSelector"].is_set();
  if (block.is_set()) CheckBlock(block);
  if (!selects && !block.is_set()) peer.Required("must specify a peer");
  if (selects && block.is_set()) peer.Forbidden("may not specify both ipBlock and another peer");
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  for (const auto& [rules, peers] : {std::pair("ingress", "from"), {"egress", "to"}}) {
    for (const Checked& rule : spec[rules]) {
      for (const Checked& port : rule["ports"]) CheckPort(port);
      for (const Checked& peer : rule[peers]) CheckPeer(peer);
    }
  }
  const Checked types = spec["policyTypes"];
  if (types.size() > 2) {
    types.Invalid("may not specify more than two policyTypes");
    return causes;
  }
  for (const Checked& type : types) {
    if (type.text() != "Ingress" && type.text() != "Egress") type.NotSupported({"Ingress", "Egress"});
  }
  return causes;
}

std::vector<std::string> Warn(const Value& object, const Value&) { return api::EgressDomainsOf(object).warnings; }

}  // namespace

KindHooks NetworkPolicyHooks() { return {.defaults = Defaults, .validate = Validate, .warn = Warn}; }

}  // namespace kp::apiserver
