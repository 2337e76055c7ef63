#include "reference/apiserver/kinds/admissionregistration/webhook_rules.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr int64_t kMaxPort = 65535;

void CheckAddress(const Checked& url) {
  const std::string form = "; desired format: https://host[/path]";
  const std::string_view text = url.text();
  const size_t colon = text.find("://");
  const Value scheme(colon == std::string_view::npos ? "" : text.substr(0, colon));
  if (scheme.AsString() != "https") {
    url.Holding(scheme).Invalid("'https' is the only allowed URL scheme" + form);
  }
  const std::string_view rest = colon == std::string_view::npos ? "" : text.substr(colon + 3);
  const std::string_view authority = rest.substr(0, rest.find_first_of("/?#"));
  const size_t at = authority.rfind('@');
  const Value host(at == std::string_view::npos ? authority : authority.substr(at + 1));
  if (host.empty()) url.Holding(host).Invalid("host must be specified" + form);
  const Value user(at == std::string_view::npos ? "" : authority.substr(0, at));
  if (!user.empty()) url.Holding(user).Invalid("user information is not permitted in the URL");
  const size_t hash = rest.find('#');
  const Value fragment(hash == std::string_view::npos ? "" : rest.substr(hash + 1));
  if (!fragment.empty()) url.Holding(fragment).Invalid("fragments are not permitted in the URL");
  const std::string_view before = rest.substr(0, hash);
  const size_t mark = before.find('?');
  const Value query(mark == std::string_view::npos ? "" : before.substr(mark + 1));
  if (!query.empty()) url.Holding(query).Invalid("query parameters are not permitted in the URL");
}

void CheckPath(const Checked& path) {
  std::string_view text = path.text();
  if (text.empty() || text == "/") return;
  if (text == "//") return path.Invalid("segment[0] may not be empty");
  if (!text.starts_with('/')) path.Invalid("must start with a '/'");
  text.remove_prefix(1);
  if (text.ends_with('/')) text.remove_suffix(1);
  const std::vector<std::string_view> steps = Split(text, '/');
  for (size_t i = 0; i < steps.size(); ++i) {
    const std::string where = "segment[" + std::to_string(i) + "]";
    if (steps[i].empty()) {
      path.Invalid(where + " may not be empty");
      continue;
    }
    for (const std::string& error : api::CheckDns1123Subdomain(steps[i])) path.Invalid(where + ": " + error);
  }
}

}  // namespace

void CheckWebhookServer(const Checked& server) {
  const Checked url = server["url"];
  const Checked service = server["service"];
  if (url.is_set() == service.is_set()) return server.Required("exactly one of url or service is required");
  if (url.is_set()) return CheckAddress(url);
  const Checked port = service["port"];
  if (port.number() < 1 || port.number() > kMaxPort) {
    port.Invalid("port is not valid: must be between 1 and 65535, inclusive");
  }
  CheckPath(service["path"]);
}

void CheckReviewVersions(const Checked& versions) {
  std::set<std::string_view> seen;
  for (const Checked& version : versions) {
    if (!seen.insert(version.text()).second) {
      version.Invalid("duplicate version");
    } else {
      version.Invalid(api::CheckDns1035Label(version.text()));
    }
  }
  if (versions.empty() || seen.count("v1") != 0 || seen.count("v1beta1") != 0) return;
  versions.Invalid("must include at least one of v1, v1beta1");
}

}  // namespace kp::apiserver
