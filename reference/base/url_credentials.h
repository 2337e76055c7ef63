// Keeps the `USER:PASSWORD@` of a URL out of messages, even if the URL is malformed.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace kp {

inline constexpr char kEncodeCredentials[] = "percent-encode / ? # and @ in the user and password (%2F %3F %23 %40)";

// The position after "://", or 0 without a scheme.
inline size_t AuthorityStart(std::string_view url) {
  const size_t scheme = url.find("://");
  return scheme != std::string_view::npos && scheme == url.find_first_of(":/@") ? scheme + 3 : 0;
}

// Hides everything between the scheme and the last "@".
inline std::string RedactedUrl(std::string_view url) {
  const size_t at = url.rfind('@');
  if (at == std::string_view::npos) return std::string(url);
  return std::string(url.substr(0, AuthorityStart(url))) + "***" + std::string(url.substr(at));
}

// Whether an "@" follows the first "/", "?" or "#". If one of these is in a password, a parser takes the start of the
// password for the host or port, and the rest for the path.
inline bool HasAtAfterAuthority(std::string_view url) {
  return url.find('@', url.find_first_of("/?#", AuthorityStart(url))) != std::string_view::npos;
}

// The same for URLs whose path may contain "@": the authority must also look like the start of credentials.
inline bool HasUnencodedCredentials(std::string_view url) {
  if (!HasAtAfterAuthority(url)) return false;
  url.remove_prefix(AuthorityStart(url));
  const std::string_view authority = url.substr(0, url.find_first_of("/?#"));
  if (authority.find('@') != std::string_view::npos) return true;
  const size_t colon = authority.find(':', authority.starts_with('[') ? authority.find(']') : 0);
  if (colon == std::string_view::npos) return false;
  const std::string_view port = authority.substr(colon + 1);
  return port.empty() || !std::ranges::all_of(port, [](char c) { return c >= '0' && c <= '9'; });
}

}  // namespace kp
