#include "reference/addons/ingress/backends.h"

#include "reference/api/views/endpoints.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"

namespace kp::ingress {
namespace {

std::string PortText(const BackendName& name) {
  return name.port_name.empty() ? std::to_string(name.port_number) : name.port_name;
}

Result<api::ServicePortView> FindPort(const api::ServiceView& service, const BackendName& name) {
  const auto unusable = [&](const std::string& why) {
    return Status(Code::kNotFound, "Service " + Quote(name.service) + " " + why);
  };
  if (name.service.empty()) return Status(Code::kUnimplemented, "only Services are supported as backends");
  if (service.IsAbsent()) return unusable("does not exist");
  if (service.IsExternalName()) return unusable("has the type ExternalName, which is not supported");
  for (const api::ServicePortView port : service.Ports()) {
    const bool named = name.port_name.empty() ? port.Port() == name.port_number : port.Name() == name.port_name;
    if (named && port.Protocol() == "TCP") return port;
  }
  return unusable("has no TCP port " + PortText(name));
}

void AddEndpoints(const api::EndpointSliceView& slice, std::string_view port_name, std::set<std::string>& addresses) {
  if (slice.AddressType() == "FQDN") return;
  for (const api::EndpointPortView port : slice.Ports()) {
    if (port.Name() != port_name || port.Port() == 0) continue;
    for (const api::EndpointView endpoint : slice.Endpoints()) {
      if (!endpoint.Ready() || endpoint.Addresses().empty()) continue;
      const std::string ip = endpoint.Addresses()[0].str();
      addresses.insert((slice.AddressType() == "IPv6" ? "[" + ip + "]" : ip) + ":" + std::to_string(port.Port()));
    }
  }
}

}  // namespace

std::string BackendName::Key() const { return client::MakeKey(ns, service) + ":" + PortText(*this); }

Backends::Backends(const Objects& services, const Objects& slices) : services_(services) {
  for (const auto& [key, slice] : slices) slices_.emplace(api::EndpointSliceView(slice).ServiceKey(), slice);
}

Result<api::ServicePortView> Backends::Add(const BackendName& name) {
  const std::string key = client::MakeKey(name.ns, name.service);
  used_.insert(key);
  const api::Value* service = Lookup(services_, key);
  auto port = FindPort(api::ServiceView(service == nullptr ? api::Value() : *service), name);
  const auto [entry, is_new] = addresses_.try_emplace(name.Key());
  if (!is_new || !port.ok()) return port;
  std::set<std::string> addresses;
  for (auto [at, end] = slices_.equal_range(key); at != end; ++at) {
    AddEndpoints(api::EndpointSliceView(at->second), port->Name(), addresses);
  }
  entry->second.assign(addresses.begin(), addresses.end());
  return port;
}

}  // namespace kp::ingress
