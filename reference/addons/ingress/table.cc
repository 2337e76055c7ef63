#include "reference/addons/ingress/table.h"

namespace kp::ingress {

std::string WildcardOf(std::string_view host) {
  const size_t dot = host.find('.');
  return dot == 0 || dot == std::string_view::npos ? "" : std::string("*").append(host.substr(dot));
}

const std::string* Site::Match(std::string_view path) const {
  if (const std::string* backend = Lookup(exact, path)) return backend;
  for (size_t size = path.size(); size != std::string_view::npos; size = path.rfind('/')) {
    path = path.substr(0, size);
    if (const std::string* backend = Lookup(prefixes, path)) return backend;
  }
  return nullptr;
}

const std::string* Table::Route(std::string_view host, std::string_view path) const {
  const std::string* fallback = nullptr;
  const auto match = [&](std::string_view name) -> const std::string* {
    const Site* site = Lookup(sites, name);
    if (site == nullptr) return nullptr;
    if (fallback == nullptr && !site->fallback.empty()) fallback = &site->fallback;
    return site->Match(path);
  };
  if (const std::string* backend = match(host)) return backend;
  if (const std::string* backend = match(WildcardOf(host))) return backend;
  if (const std::string* backend = match("")) return backend;
  return fallback;
}

const std::string* Table::CertificateFor(std::string_view host) const {
  if (const std::string* key = Lookup(certificate_of, host)) return key;
  if (const std::string* key = Lookup(certificate_of, WildcardOf(host))) return key;
  return Lookup(certificate_of, "");
}

}  // namespace kp::ingress
