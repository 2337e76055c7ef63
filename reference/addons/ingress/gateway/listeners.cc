#include "reference/addons/ingress/gateway/listeners.h"

#include "reference/addons/ingress/gateway/grants.h"
#include "reference/api/names.h"
#include "reference/api/selectors/selector.h"
#include "reference/base/strings.h"

namespace kp::ingress::gateway {
namespace {

bool SpeaksHttp(const ListenerView& listener) {
  return listener.Protocol() == "HTTP" || (listener.IsHttps() && listener.TerminatesTls());
}

void CheckKinds(CheckedListener& listener) {
  const bool is_http = SpeaksHttp(listener.spec);
  listener.takes_routes = is_http && listener.spec.RouteKinds().empty();
  for (const ReferenceView kind : listener.spec.RouteKinds()) {
    if (is_http && kind.Is(kGroup, "HTTPRoute")) {
      listener.takes_routes = true;
    } else {
      listener.bad_kinds = {"InvalidRouteKinds", "only HTTPRoutes are supported, on listeners for HTTP and HTTPS"};
    }
  }
}

Objection CheckCertificates(CheckedListener& listener, std::string_view ns, const Objects& grants,
                            const ByName<Result<wire::Credential>>& secrets) {
  const auto invalid = [](std::string message) { return Reason{"InvalidCertificateRef", std::move(message)}; };
  if (listener.spec.Certificates().empty()) return invalid("HTTPS needs tls.certificateRefs");
  for (const ReferenceView reference : listener.spec.Certificates()) {
    if (!reference.Is("", "Secret")) return invalid("only Secrets are supported as certificates");
    // Such a Secret could not be watched, and all Gateways would wait for it.
    if (!api::CheckDns1123Subdomain(reference.Name()).empty())
      return invalid(Quote(reference.Name()) + " is no name of a Secret");
    if (Objection denied = CheckGrants(grants, {"Gateway", ns, "Secret", reference})) return denied;
    const std::string& key = listener.secrets.emplace_back(reference.Key(ns));
    const Result<wire::Credential>* read = Lookup(secrets, key);
    if (read == nullptr) return invalid("Secret " + key + " has not been read yet");
    if (!read->ok()) return invalid("Secret " + key + ": " + read->status().message());
  }
  return std::nullopt;
}

// None of the listeners in a conflict wins.
Objection FindConflict(const ListenerView& listener, const GatewayView& gateway) {
  for (const ListenerView other : gateway.Listeners()) {
    if (other.Name() == listener.Name() || other.Port() != listener.Port() || !SpeaksHttp(other)) continue;
    const std::string has = "the listener " + Quote(other.Name()) + " has the same port and ";
    if (other.Protocol() != listener.Protocol()) return Reason{"ProtocolConflict", has + "another protocol"};
    if (other.Hostname() == listener.Hostname()) return Reason{"HostnameConflict", has + "hostname"};
  }
  return std::nullopt;
}

}  // namespace

std::vector<CheckedListener> CheckListeners(const GatewayView& gateway, const Objects& grants,
                                            const ByName<Result<wire::Credential>>& secrets) {
  std::vector<CheckedListener> all;
  for (const ListenerView spec : gateway.Listeners()) {
    CheckedListener& listener = all.emplace_back(CheckedListener{spec});
    CheckKinds(listener);
    if (!SpeaksHttp(spec)) {
      listener.rejected = {"UnsupportedProtocol", "only HTTP, and HTTPS that ends at the Gateway, are supported"};
      continue;
    }
    listener.rejected = listener.conflict = FindConflict(spec, gateway);
    if (spec.IsHttps()) listener.bad_certificate = CheckCertificates(listener, gateway.Namespace(), grants, secrets);
  }
  return all;
}

bool AllowsRoutesOf(const CheckedListener& listener, const GatewayView& gateway, std::string_view ns,
                    const Objects& namespaces) {
  if (!listener.takes_routes) return false;
  const std::string_view from = listener.spec.RoutesFrom();
  if (from != "Selector") return from == "All" || (from == "Same" && ns == gateway.Namespace());
  const auto selector = api::Selector::FromLabelSelector(listener.spec.NamespaceSelector());
  const api::Value* found = Lookup(namespaces, ns);
  return selector.ok() && found != nullptr && selector->Matches(api::MetadataView(*found).Labels());
}

std::vector<std::string> CommonHostnames(const ListenerView& listener, const RouteView& route) {
  if (route.Hostnames().empty()) return {""};
  std::vector<std::string> common;
  for (const api::Value& each : route.Hostnames()) {
    const std::string name = each.str();
    if (Covers(listener.Hostname(), name) || Covers(name, listener.Hostname())) common.push_back(name);
  }
  return common;
}

ListenerReport ReportOf(const CheckedListener& listener, const Objection& unserved) {
  Objection idle = listener.rejected ? listener.rejected : listener.bad_certificate;
  if (!idle) idle = unserved;
  if (idle) idle->name = "Invalid";
  return {
      std::string(listener.spec.Name()),
      listener.takes_routes,
      listener.attached.size(),
      {TrueUnless("Accepted", listener.rejected),
       TrueUnless("Programmed", idle),
       TrueUnless("ResolvedRefs", listener.bad_certificate ? listener.bad_certificate : listener.bad_kinds),
       {"Conflicted", listener.conflict ? "True" : "False", listener.conflict.value_or(Reason{"NoConflicts", ""})}}};
}

}  // namespace kp::ingress::gateway
