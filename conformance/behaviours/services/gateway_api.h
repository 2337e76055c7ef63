// The Gateway API in a cluster that has a controller for it, and not yet its kinds.
#pragma once

#include <string>
#include <string_view>

#include "conformance/behaviours/services/visits.h"

namespace kp::conformance::gateway_api {

inline const client::Resource kClasses{"gateway.networking.k8s.io", "v1", "gatewayclasses", false};
inline const client::Resource kGateways{kClasses.group, "v1", "gateways", true};
inline const client::Resource kRoutes{kClasses.group, "v1", "httproutes", true};
inline const client::Resource kGrants{kClasses.group, "v1", "referencegrants", true};

inline constexpr char kClass[] = "tested";
inline constexpr char kGateway[] = "edge";
inline constexpr char kHost[] = "shop.example.com";
// Any user may listen there, and servers of the machine are unlikely to.
inline constexpr int kPort = 18080;

// Defines the four kinds, without schemas, and creates kClass. Not applicable if the cluster has them already.
void Install(Context& t);
// Returns when the definitions have gone.
void Uninstall(Context& t);

// `spec` and the others are YAML.
Value Object(const client::Resource& resource, std::string_view name, const std::string& spec);
Value Create(Context& t, const client::Resource& resource, std::string_view name, const std::string& spec,
             const std::string& ns = "");
// A merge patch.
Value ChangeSpec(Context& t, const client::Resource& resource, const std::string& name, const std::string& spec);

// For HTTP at kPort, unless `more` says otherwise.
Value Listener(std::string_view name, const std::string& more = "");
Value CreateGateway(Context& t, const Value& listeners, std::string_view name = kGateway);
// When it is programmed for its current generation.
std::string AwaitAddress(Context& t, const std::string& name = kGateway);
Entrance EntranceAt(const std::string& ip, int port = kPort);
// Installs the API, and creates kGateway.
Entrance Open(Context& t, const Value& listeners = Arr({Listener("http")}));

// The field backendRefs, for the port 80 of a Service.
std::string To(const std::string& service);
// A route of kGateway. `more` adds to its spec.
Value CreateRoute(Context& t, std::string_view name, const std::string& rules, const std::string& more = "");

// `wanted` is a condition's type, status and reason: "Accepted False NoMatchingParent". Each waits until that is
// reported for the object's current generation, and returns the part of the status that has it.
Value AwaitCondition(Context& t, const client::Resource& resource, const std::string& name, const std::string& wanted);
Value AwaitListener(Context& t, const std::string& listener, const std::string& wanted);
Value AwaitRoute(Context& t, const Value& route, const std::string& wanted);

}  // namespace kp::conformance::gateway_api
