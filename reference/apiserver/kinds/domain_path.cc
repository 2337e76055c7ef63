#include "reference/apiserver/kinds/domain_path.h"

#include <algorithm>
#include <string_view>

#include "reference/base/strings.h"

namespace kp::apiserver {

void CheckDomainPath(const Checked& name) {
  const std::string_view text = name.text();
  const size_t slash = text.find('/');
  if (text.empty()) return name.Required();
  if (slash == std::string_view::npos || slash == 0 || slash + 1 == text.size()) {
    return name.Invalid(R"(must be a domain-prefixed path (such as "acme.io/foo"))");
  }
  const api::Value host(text.substr(0, slash));
  name.Holding(host).Invalid(api::CheckDns1123Subdomain(host.AsString()));
  const auto belongs_to_path = [](char c) {
    constexpr std::string_view kOthers = "/-._~%!$&'()*+,;=:";
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           kOthers.find(c) != std::string_view::npos;
  };
  const api::Value path(text.substr(slash + 1));
  if (!std::ranges::all_of(path.AsString(), belongs_to_path)) {
    name.Holding(path).Invalid(R"(Invalid path (regex used for validation is '[A-Za-z0-9/\-._~%!$&'()*+,;=:]+'))");
  }
}

void CheckUserAnnotations(const Checked& annotations) {
  size_t bytes = 0;
  for (const api::Member& note : annotations.value().members()) {
    bytes += note.key.text().size() + note.value.AsString().size();
    const std::string key = Lower(note.key.text());
    const api::Value text(key);
    const Checked place = annotations.Holding(text);
    place.Invalid(api::CheckQualifiedName(key));
    if (key.find('/') == std::string::npos) place.Invalid("must be a domain-prefixed key (such as \"acme.io/foo\")");
  }
  if (bytes > api::kMaxAnnotationBytes) annotations.TooLong(api::kMaxAnnotationBytes);
}

}  // namespace kp::apiserver
