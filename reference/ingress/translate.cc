#include "reference/ingress/translate.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "reference/api/policy/default_ingress_class.h"
#include "reference/api/views/endpoints.h"
#include "reference/api/views/ingress.h"
#include "reference/api/views/service.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"

namespace kp::ingress {

using api::IngressBackendView;
using api::IngressView;
using api::Value;

namespace {

std::string PortText(const IngressBackendView& backend) {
  return backend.PortName().empty() ? std::to_string(backend.PortNumber()) : std::string(backend.PortName());
}

// The name of the port, by which EndpointSlices know it.
Result<std::string> FindPort(const api::ServiceView& service, const IngressBackendView& backend) {
  const auto unusable = [&](const std::string& why) {
    return Status(Code::kNotFound, "Service " + Quote(backend.ServiceName()) + " " + why);
  };
  if (backend.ServiceName().empty()) return Status(Code::kUnimplemented, "only Services are supported as backends");
  if (service.IsAbsent()) return unusable("does not exist");
  if (service.IsExternalName()) return unusable("has the type ExternalName, which is not supported");
  for (const api::ServicePortView port : service.Ports()) {
    const bool named =
        backend.PortName().empty() ? port.Port() == backend.PortNumber() : port.Name() == backend.PortName();
    if (named && port.Protocol() == "TCP") return std::string(port.Name());
  }
  return unusable("has no TCP port " + PortText(backend));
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

class Translator {
 public:
  Translator(const Objects& services, const Objects& slices, const ByName<Result<wire::Credential>>& secrets)
      : services_(services), secrets_(secrets) {
    for (const auto& [key, slice] : slices) slices_.emplace(api::EndpointSliceView(slice).ServiceKey(), slice);
  }

  void Add(const IngressView& ingress) {
    for (const api::IngressRuleView rule : ingress.Rules()) {
      for (const api::IngressPathView path : rule.Paths()) AddPath(ingress, std::string(rule.Host()), path);
    }
    if (!ingress.DefaultBackend().IsAbsent()) AddDefaultBackend(ingress);
    for (const api::IngressTlsView tls : ingress.Tls()) AddTls(ingress, tls);
  }

  Translation Finish() && {
    Site& all = result_.table.sites[""];
    if (all.fallback.empty()) all.fallback = last_resort_;
    return std::move(result_);
  }

 private:
  // The type ImplementationSpecific is Prefix.
  void AddPath(const IngressView& ingress, const std::string& host, const api::IngressPathView& path) {
    const std::string backend = AddBackend(ingress, path.Backend());
    std::string text = PercentDecode(path.Path(), false).value_or(std::string(path.Path()));
    const size_t written = text.size();
    while (!path.IsExact() && text.ends_with('/')) text.pop_back();
    Site& site = result_.table.sites[host];
    std::string& routed = (path.IsExact() ? site.exact : site.prefixes)[text];
    Claim& claim = claims_[{host, path.IsExact(), text}];
    // "/a/" and "/a" match the same requests; within one Ingress the longer one has priority.
    if (routed.empty() || (claim.ingress == ingress.NamespacedName() && written > claim.written)) {
      routed = backend;
      claim = {ingress.NamespacedName(), written};
    } else if (claim.ingress != ingress.NamespacedName()) {
      Report(ingress, "Conflict", "Ingress " + claim.ingress + " already has " + host + std::string(path.Path()));
    }
  }

  // It serves the hosts of its own Ingress, and others only if no Ingress for all hosts has a default backend.
  void AddDefaultBackend(const IngressView& ingress) {
    const std::string backend = AddBackend(ingress, ingress.DefaultBackend());
    std::set<std::string> hosts;
    for (const api::IngressRuleView rule : ingress.Rules()) hosts.emplace(rule.Host());
    if (hosts.empty()) hosts.emplace();
    for (const std::string& host : hosts) {
      std::string& fallback = result_.table.sites[host].fallback;
      if (fallback.empty()) fallback = backend;
      if (fallback == backend) continue;
      Report(ingress, "Conflict",
             "an older Ingress has the default backend for " + (host.empty() ? "all hosts" : host));
    }
    if (last_resort_.empty()) last_resort_ = backend;
  }

  // One that is unusable has no endpoints.
  std::string AddBackend(const IngressView& ingress, const IngressBackendView& backend) {
    const std::string service = client::MakeKey(ingress.Namespace(), backend.ServiceName());
    std::string key = service + ":" + PortText(backend);
    result_.services.insert(service);
    const auto found = services_.find(service);
    const auto port = FindPort(api::ServiceView(found == services_.end() ? Value() : found->second), backend);
    if (!port.ok()) Report(ingress, "BadBackend", port.status().message());
    const auto [entry, is_new] = result_.table.backends.try_emplace(key);
    if (!is_new || !port.ok()) return key;
    std::set<std::string> addresses;
    for (auto [at, end] = slices_.equal_range(service); at != end; ++at) {
      AddEndpoints(api::EndpointSliceView(at->second), *port, addresses);
    }
    entry->second.assign(addresses.begin(), addresses.end());
    return key;
  }

  void AddTls(const IngressView& ingress, const api::IngressTlsView& tls) {
    const auto secret = secrets_.find(client::MakeKey(ingress.Namespace(), tls.SecretName()));
    if (secret == secrets_.end()) return;
    const auto& [key, credential] = *secret;
    if (!credential.ok()) {
      return Report(ingress, "BadCertificate",
                    "Secret " + Quote(tls.SecretName()) + ": " + credential.status().message());
    }
    result_.table.certificates[key] = *credential;
    if (tls.Hosts().empty()) result_.table.certificate_of.try_emplace("", key);
    for (const Value& host : tls.Hosts()) {
      const std::string& owner = result_.table.certificate_of.try_emplace(host.str(), key).first->second;
      if (owner != key)
        Report(ingress, "Conflict", "Secret " + owner + " already has the certificate for " + host.str());
    }
  }

  void Report(const IngressView& ingress, std::string reason, std::string message) {
    result_.problems.insert({ingress.NamespacedName(), std::move(reason), std::move(message)});
  }

  struct Claim {
    std::string ingress;
    size_t written = 0;  // the length of the path, with slashes at its end
  };

  const Objects& services_;
  const ByName<Result<wire::Credential>>& secrets_;
  std::multimap<std::string, Value> slices_;                            // by their Services
  std::map<std::tuple<std::string, bool, std::string>, Claim> claims_;  // by host, exactness and path
  std::string last_resort_;
  Translation result_;
};

}  // namespace

std::vector<Value> IngressesOf(std::string_view controller, const Objects& ingresses, const Objects& classes) {
  std::vector<Value> all_classes;
  for (const auto& [name, each] : classes) all_classes.push_back(each);
  const std::string default_class = api::DefaultIngressClassOf(all_classes);
  std::vector<Value> own;
  for (const auto& [key, object] : ingresses) {
    const IngressView ingress(object);
    const auto found = classes.find(ingress.ClassName().empty() ? default_class : ingress.ClassName());
    if (found != classes.end() && api::IngressClassView(found->second).Controller() == controller)
      own.push_back(object);
  }
  std::ranges::stable_sort(own, {}, [](const Value& object) { return IngressView(object).CreationTimestamp(); });
  return own;
}

std::set<std::string> SecretsOf(const Value& ingress) {
  const IngressView view(ingress);
  std::set<std::string> keys;
  for (const api::IngressTlsView tls : view.Tls()) {
    if (!tls.SecretName().empty()) keys.insert(client::MakeKey(view.Namespace(), tls.SecretName()));
  }
  return keys;
}

Translation Translate(const std::vector<Value>& ingresses, const Objects& services, const Objects& slices,
                      const ByName<Result<wire::Credential>>& secrets) {
  Translator translator(services, slices, secrets);
  for (const Value& ingress : ingresses) translator.Add(IngressView(ingress));
  return std::move(translator).Finish();
}

}  // namespace kp::ingress
