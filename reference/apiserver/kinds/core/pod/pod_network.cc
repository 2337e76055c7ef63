// Source: kubernetes pkg/apis/core/validation validatePodDNSConfig, ValidateHostAliases, validatePodHostName,
// validatePodHostNetworkDeps; k8s.io/apimachinery/pkg/util/validation IsDNS1123SubdomainWithUnderscore.
#include "reference/apiserver/kinds/core/pod/pod_network.h"

#include <algorithm>

namespace kp::apiserver {

namespace {

// A domain whose names may have underscores; "." is the root.
void CheckSearch(const Checked& search) {
  std::string domain = search.value().str();
  if (domain == ".") return;
  if (domain.ends_with('.')) domain.pop_back();
  std::ranges::replace(domain, '_', 'a');
  search.Invalid(api::CheckDns1123Subdomain(domain));
}

void CheckDns(const Checked& spec) {
  constexpr size_t kMaxServers = 3;
  constexpr size_t kMaxSearches = 32;
  constexpr size_t kMaxLength = 2048;
  const Checked config = spec["dnsConfig"];
  const Checked servers = config["nameservers"];
  const Checked searches = config["searches"];
  if (spec["dnsPolicy"].text() == "None") {
    if (!config.is_set()) return config.Required("must provide `dnsConfig` when `dnsPolicy` is None");
    if (servers.empty()) {
      return servers.Required("must provide at least one DNS nameserver when `dnsPolicy` is None");
    }
  }
  if (servers.size() > kMaxServers) servers.Invalid("must not have more than 3 nameservers");
  if (searches.size() > kMaxSearches) searches.Invalid("must not have more than 32 search paths");
  size_t length = 0;
  for (const Checked& search : searches) {
    length += search.text().size() + 1;  // a blank between them
    CheckSearch(search);
  }
  if (length > kMaxLength + 1) {
    searches.Invalid("must not have more than 2048 characters (including spaces) in the search list");
  }
  for (const Checked& option : config["options"]) {
    if (option["name"].empty()) option.Required("must not be empty");
  }
}

void CheckHostname(const Checked& spec) {
  constexpr size_t kMaxLength = 64;
  const Checked name = spec["hostnameOverride"];
  if (!name.is_set()) return;
  if (spec["setHostnameAsFQDN"].flag()) name.Forbidden("may not be specified when setHostnameAsFQDN is true");
  if (spec["hostNetwork"].flag()) name.Forbidden("may not be specified when hostNetwork is true");
  if (name.text().size() > kMaxLength) name.TooLong(kMaxLength);
  name.Invalid(api::CheckDns1123Subdomain(name.text()));
}

}  // namespace

void CheckPodNetwork(const Checked& spec) {
  CheckDns(spec);
  CheckHostname(spec);
  for (const Checked& alias : spec["hostAliases"]) {
    for (const Checked& name : alias["hostnames"]) name.Invalid(api::CheckDns1123Subdomain(name.text()));
  }
  if (!spec["hostNetwork"].flag()) return;
  for (const Checked& container : spec["containers"]) {
    for (const Checked& port : container["ports"]) {
      const Checked host = port["hostPort"];
      if (host.number() == 0 || host.value() == port["containerPort"].value()) continue;
      host.Invalid("must match `containerPort` when `hostNetwork` is true");
    }
  }
}

}  // namespace kp::apiserver
