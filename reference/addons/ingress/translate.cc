#include "reference/addons/ingress/translate.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "reference/api/policy/default_ingress_class.h"
#include "reference/api/views/ingress.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"

namespace kp::ingress {

using api::IngressBackendView;
using api::IngressView;
using api::Value;

namespace {

class Translator {
 public:
  Translator(const Objects& services, const Objects& slices, const ByName<Result<wire::Credential>>& secrets)
      : backends_(services, slices), secrets_(secrets) {}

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
    result_.table.backends = backends_.addresses();
    result_.services = backends_.services();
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
    const BackendName name{std::string(ingress.Namespace()), std::string(backend.ServiceName()),
                           std::string(backend.PortName()), backend.PortNumber()};
    if (const auto port = backends_.Add(name); !port.ok()) Report(ingress, "BadBackend", port.status().message());
    return name.Key();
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

  Backends backends_;
  const ByName<Result<wire::Credential>>& secrets_;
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
