#include "reference/api/policy/egress_domains.h"

#include <algorithm>
#include <optional>

#include "reference/api/views/metadata.h"
#include "reference/base/strings.h"

namespace kp::api {
namespace {

bool IsDomainName(std::string_view name) {
  const std::vector<std::string_view> labels = Split(name, '.');
  const auto is_label = [](std::string_view label) {
    return !label.empty() &&
           label.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") == std::string_view::npos;
  };
  // A number at the end makes it an address.
  return std::ranges::all_of(labels, is_label) && !ParseInt(labels.back());
}

std::optional<EgressDomain> ParseEgressDomain(const std::string& text) {
  const std::vector<std::string_view> parts = Split(text, ':');
  EgressDomain domain{.pattern = std::string(parts[0])};
  if (domain.pattern.ends_with('.')) domain.pattern.pop_back();
  std::string_view name = domain.pattern;
  ConsumePrefix(name, "*.");
  if (!IsDomainName(name) || parts.size() > 2) return std::nullopt;
  if (parts.size() == 1) return domain;
  const size_t slash = std::min(parts[1].find('/'), parts[1].size());
  const std::string_view protocol = parts[1].substr(slash);
  const int64_t port = ParseInt(parts[1].substr(0, slash)).value_or(0);
  if (port < 1 || port > 65535 || (!protocol.empty() && protocol != "/tcp" && protocol != "/udp")) return std::nullopt;
  domain.port = static_cast<uint16_t>(port);
  if (protocol == "/udp") domain.protocol = "UDP";
  return domain;
}

}  // namespace

EgressDomains EgressDomainsOf(const Value& policy) {
  const std::string field = "metadata.annotations[" + std::string(kEgressDomainsAnnotation) + "]: ";
  std::string list = Lower(MetadataView(policy).Annotation(kEgressDomainsAnnotation));
  if (list.empty()) return {};
  const auto types = policy["spec"]["policyTypes"].items();
  if (std::none_of(types.begin(), types.end(), [](const Value& type) { return type.AsString() == "Egress"; })) {
    return {{}, {field + "has no effect unless spec.policyTypes has Egress"}};
  }
  std::ranges::replace(list, '\n', ',');
  EgressDomains domains;
  for (const std::string_view entry : Split(list, ',')) {
    const std::string text(Trim(entry));
    if (text.empty()) continue;
    if (const std::optional<EgressDomain> domain = ParseEgressDomain(text)) {
      domains.allowed.push_back(*domain);
    } else {
      domains.warnings.push_back(field + Quote(text) + " is ignored: expected [*.]NAME[:PORT[/udp]]");
    }
  }
  return domains;
}

std::vector<std::string> PatternsMatching(std::string_view name) {
  std::vector<std::string> patterns = {Lower(name)};
  for (size_t dot = name.find('.'); dot != std::string_view::npos; dot = name.find('.', dot + 1)) {
    patterns.push_back("*" + Lower(name.substr(dot)));
  }
  return patterns;
}

}  // namespace kp::api
