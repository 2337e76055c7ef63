#include "reference/addons/ingress/gateway/status.h"

#include <algorithm>

#include "reference/addons/ingress/gateway/views.h"
#include "reference/api/views/conditions.h"

namespace kp::ingress::gateway {

using api::Obj;
using api::Value;

namespace {

// Sorted, as the API demands. The conformance suite runs the tests of these.
// Source: sigs.k8s.io/gateway-api v1.6.3 pkg/features.
constexpr const char* kSupportedFeatures[] = {"Gateway",
                                              "GatewayAddressEmpty",
                                              "GatewayHTTPListenerIsolation",
                                              "GatewayHTTPSListenerDetectMisdirectedRequests",
                                              "GatewayPort8080",
                                              "GatewayStaticAddresses",
                                              "HTTPRoute",
                                              "HTTPRoute303RedirectStatusCode",
                                              "HTTPRoute307RedirectStatusCode",
                                              "HTTPRoute308RedirectStatusCode",
                                              "HTTPRouteBackendProtocolWebSocket",
                                              "HTTPRouteBackendRequestHeaderModification",
                                              "HTTPRouteBackendTimeout",
                                              "HTTPRouteCORS",
                                              "HTTPRouteDestinationPortMatching",
                                              "HTTPRouteHostRewrite",
                                              "HTTPRouteMethodMatching",
                                              "HTTPRouteNamedRouteRule",
                                              "HTTPRouteParentRefPort",
                                              "HTTPRoutePathRedirect",
                                              "HTTPRoutePathRewrite",
                                              "HTTPRoutePortRedirect",
                                              "HTTPRouteQueryParamMatching",
                                              "HTTPRouteRequestMirror",
                                              "HTTPRouteRequestMultipleMirrors",
                                              "HTTPRouteRequestPercentageMirror",
                                              "HTTPRouteRequestTimeout",
                                              "HTTPRouteResponseHeaderModification",
                                              "HTTPRouteSchemeRedirect",
                                              "ReferenceGrant"};

// `part` is a status, or that of a listener or a parent.
Value WithConditions(const Value& part, const std::vector<Condition>& conditions, const Value& object, WallTime now) {
  std::vector<Value> all(part["conditions"].items().begin(), part["conditions"].items().end());
  for (const Condition& condition : conditions) {
    auto place = std::ranges::find(all, condition.type, [](const Value& each) { return each["type"].AsString(); });
    if (place == all.end()) place = all.emplace(all.end());
    const api::ConditionView old(*place);
    const std::string since =
        old.Status() == condition.status ? std::string(old.LastTransitionTime()) : FormatRfc3339(now);
    *place = Obj({{"type", condition.type},
                  {"status", condition.status},
                  {"reason", condition.reason.name},
                  {"message", condition.reason.message},
                  {"observedGeneration", api::MetadataView(object).Generation()},
                  {"lastTransitionTime", since}});
  }
  return part.With("conditions", Value::Array(std::move(all)));
}

Value WithList(const Value& status, std::string_view key, std::vector<Value> items) {
  return items.empty() ? status.Without(key) : status.With(key, Value::Array(std::move(items)));
}

}  // namespace

Condition TrueUnless(const std::string& type, const Objection& objection) {
  return {type, objection ? "False" : "True", objection.value_or(Reason{type, ""})};
}

Value ClassStatus(const Value& gateway_class, const Objection& rejected, WallTime now) {
  std::vector<Value> features;
  for (const char* name : kSupportedFeatures) features.push_back(Obj({{"name", name}}));
  return WithConditions(gateway_class["status"], {TrueUnless("Accepted", rejected)}, gateway_class, now)
      .With("supportedFeatures", Value::Array(std::move(features)));
}

Value GatewayStatus(const Value& gateway, const GatewayReport& report, WallTime now) {
  std::vector<Value> addresses;
  for (const std::string& ip : report.addresses) addresses.push_back(Obj({{"type", "IPAddress"}, {"value", ip}}));
  std::vector<Value> listeners;
  for (const ListenerReport& listener : report.listeners) {
    Value status = Obj({{"name", listener.name}});
    for (const Value& old : gateway["status"]["listeners"].items()) {
      if (old["name"].AsString() == listener.name) status = old;
    }
    const Value kinds =
        listener.takes_routes ? api::Arr({Obj({{"group", kGroup}, {"kind", "HTTPRoute"}})}) : api::Arr({});
    status = status.With("supportedKinds", kinds).With("attachedRoutes", listener.attached_routes);
    listeners.push_back(WithConditions(status, listener.conditions, gateway, now));
  }
  const Value status = WithConditions(gateway["status"], report.conditions, gateway, now);
  return WithList(WithList(status, "addresses", std::move(addresses)), "listeners", std::move(listeners));
}

// Entries keep their places, or two controllers would take turns at moving theirs to the end.
Value RouteStatus(const Value& route, std::vector<ParentReport> parents, WallTime now) {
  const Value& status = route["status"];
  if (parents.empty() && status["parents"].empty()) return status;
  std::vector<Value> entries;
  for (const Value& old : status["parents"].items()) {
    const auto report = std::ranges::find(parents, old["parentRef"], &ParentReport::reference);
    if (old["controllerName"].AsString() != kControllerName) {
      entries.push_back(old);
    } else if (report != parents.end()) {
      entries.push_back(WithConditions(old, report->conditions, route, now));
      parents.erase(report);
    }
  }
  for (const ParentReport& report : parents) {
    const Value entry = Obj({{"parentRef", report.reference}, {"controllerName", kControllerName}});
    entries.push_back(WithConditions(entry, report.conditions, route, now));
  }
  return status.With("parents", Value::Array(std::move(entries)));
}

}  // namespace kp::ingress::gateway
