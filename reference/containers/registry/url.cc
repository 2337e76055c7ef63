#include "reference/containers/registry/url.h"

#include <algorithm>

#include "reference/base/strings.h"
#include "reference/base/url_credentials.h"

namespace kp::containers {

Result<Url> Url::Parse(std::string_view text) {
  const size_t colon = std::min(text.find("://"), text.size());
  const std::string scheme = Lower(text.substr(0, colon));
  if (colon == text.size() || (scheme != "https" && scheme != "http")) {
    return Status(Code::kInvalidArgument,
                  Quote(RedactedUrl(text)) + " is not the address of a registry: expected http:// or https://");
  }
  std::string_view rest = text.substr(colon + 3);
  rest = rest.substr(0, rest.find('#'));
  const size_t end = std::min(rest.find_first_of("/?"), rest.size());
  Url url;
  url.secure = scheme == "https";
  url.host = rest.substr(0, end);
  url.target = rest.substr(end);
  if (!url.target.starts_with("/")) url.target.insert(0, "/");
  return url;
}

Result<Url> Url::Resolve(std::string_view location) const {
  if (location.starts_with("//")) return Parse((secure ? "https:" : "http:") + std::string(location));
  const bool whole = location.empty() || location.find(':') < location.find_first_of("/?#");
  if (whole) return Parse(location);
  Url url = *this;
  location = location.substr(0, location.find('#'));
  std::string path = location.starts_with("/") ? "" : target.substr(0, target.find('?'));
  if (!path.empty() && !location.starts_with("?")) path.resize(path.rfind('/') + 1);
  while (!path.empty() && (location.starts_with("./") || location.starts_with("../"))) {
    const bool up = location.starts_with("../");
    location.remove_prefix(up ? 3 : 2);
    if (up && path.size() > 1) path.resize(path.rfind('/', path.size() - 2) + 1);
  }
  url.target = path + std::string(location);
  return url;
}

bool Url::HasPort() const { return host.find(':', host.rfind(']') + 1) != std::string::npos; }  // npos + 1 is 0

std::string Url::Address() const { return HasPort() ? host : host + (secure ? ":443" : ":80"); }

}  // namespace kp::containers
