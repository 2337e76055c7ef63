#include "reference/addons/ingress/filters.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::ingress {
namespace {

// What follows the prefix, with the client's own escapes where they mean the same as the normalized path.
std::string RestOfPath(std::string_view sent, std::string_view path, size_t prefix_size) {
  if (PercentDecode(sent, false) == path) {
    for (size_t i = 0; i < prefix_size; ++i) sent.remove_prefix(sent[0] == '%' ? 3 : 1);
    if (sent.empty() || sent[0] == '/') return std::string(sent);
  }
  std::vector<std::string> elements;
  for (const std::string_view element : Split(path.substr(prefix_size), '/'))
    elements.push_back(PercentEncode(element));
  return Join(elements, "/");
}

int WellKnownPort(std::string_view scheme) { return scheme == "https" ? 443 : 80; }

std::string WithoutWellKnownPort(std::string_view origin) {
  const std::string port = ":" + std::to_string(WellKnownPort(origin.substr(0, origin.find(':'))));
  if (origin.ends_with(port)) origin.remove_suffix(port.size());
  return Lower(origin);
}

// A wildcard stands for labels of the host, and never for a port.
bool AllowsOrigin(std::string_view allowed, std::string_view sent) {
  if (allowed == "*") return true;
  const std::string pattern = WithoutWellKnownPort(allowed);
  const std::string origin = WithoutWellKnownPort(sent);
  const size_t star = pattern.find('*');
  if (star == std::string::npos) return pattern == origin;
  if (origin.size() < pattern.size()) return false;
  const std::string_view labels = std::string_view(origin).substr(star, origin.size() - pattern.size() + 1);
  return origin.starts_with(pattern.substr(0, star)) && origin.ends_with(pattern.substr(star + 1)) &&
         labels.find_first_of(":/") == std::string_view::npos;
}

}  // namespace

void HeaderChanges::ApplyTo(wire::Headers& headers) const {
  for (const std::string& name : remove) headers.Remove(name);
  for (const auto& [name, value] : set.fields()) {
    // In the place of the old one: Host should be the first header.
    const auto old = std::ranges::find(headers.fields(), name, [](const auto& field) { return field.first; });
    const auto place = old - headers.fields().begin();
    headers.Remove(name);
    headers.Insert(static_cast<size_t>(place), name, value);
  }
  for (const auto& [name, value] : add.fields()) headers.Add(name, value);
}

std::string ChangePath(const PathChange& change, std::string_view target, std::string_view path,
                       std::string_view prefix) {
  const std::string_view sent = target.substr(0, target.find('?'));
  std::string changed = change.replacement;
  if (change.is_of_prefix) {
    while (changed.ends_with('/')) changed.pop_back();
    changed += RestOfPath(sent, path, prefix.size());
  }
  return (changed.starts_with('/') ? "" : "/") + changed.append(target.substr(sent.size()));
}

std::string LocationOf(const Redirect& redirect, const Redirect& origin, std::string_view target) {
  const std::string& scheme = redirect.scheme.empty() ? origin.scheme : redirect.scheme;
  const int implied_port = redirect.scheme.empty() ? origin.port : WellKnownPort(scheme);
  const int port = redirect.port == 0 ? implied_port : redirect.port;
  std::string location = scheme + "://" + (redirect.host.empty() ? origin.host : redirect.host);
  if (port != WellKnownPort(scheme)) location += ":" + std::to_string(port);
  return location.append(target);
}

bool IsPreflight(const Request& request) {
  return request.method == "OPTIONS" && request.headers.Has("origin") &&
         request.headers.Has("access-control-request-method");
}

HeaderChanges CorsHeaders(const Cors& cors, const Request& request) {
  HeaderChanges changes{.add = {{"vary", "Origin"}},
                        .remove = {"access-control-allow-origin", "access-control-allow-credentials"}};
  const std::string_view origin = request.headers.Get("origin");
  const auto allows = [origin](const std::string& allowed) { return AllowsOrigin(allowed, origin); };
  if (origin.empty() || std::ranges::none_of(cors.origins, allows)) return changes;
  const auto set = [&changes](const char* name, std::string_view value) {
    if (!value.empty()) changes.set.Add(name, std::string(value));
  };
  // With credentials, browsers take no wildcards.
  const auto or_asked = [&request](std::string_view allowed, const char* asked) {
    return allowed == "*" ? request.headers.Get(asked) : allowed;
  };
  set("access-control-allow-origin", origin);
  if (cors.credentials) set("access-control-allow-credentials", "true");
  if (!cors.credentials || cors.exposed != "*") set("access-control-expose-headers", cors.exposed);
  if (!IsPreflight(request)) return changes;
  set("access-control-allow-methods", or_asked(cors.methods, "access-control-request-method"));
  set("access-control-allow-headers", or_asked(cors.headers, "access-control-request-headers"));
  set("access-control-max-age", std::to_string(cors.max_age_seconds));
  return changes;
}

}  // namespace kp::ingress
