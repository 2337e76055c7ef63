#include "reference/apiserver/auth/proxy_identity.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

// How this server speaks for users to the servers behind it.
// Source: SetAuthProxyHeaders, client-go v0.37.0 transport/round_trippers.go.
constexpr std::string_view kUserHeader = "x-remote-user";
constexpr std::string_view kUidHeader = "x-remote-uid";
constexpr std::string_view kGroupHeader = "x-remote-group";
constexpr std::string_view kExtraPrefix = "x-remote-extra-";

std::string FirstOf(const transport::Headers& all, const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    if (const std::string_view value = all.Get(Lower(name)); !value.empty()) return std::string(value);
  }
  return "";
}

bool IsAmong(std::string_view header, const std::vector<std::string>& names) {
  return std::ranges::any_of(
      names, [&](const std::string& name) { return header.size() == name.size() && header == Lower(name); });
}

}  // namespace

std::optional<User> UserBehindProxy(const transport::HttpRequest& request, const ProxyHeaders& headers) {
  const std::string& proxy = request.peer.common_name;
  const bool is_allowed = headers.allowed_names.empty() || std::ranges::count(headers.allowed_names, proxy) > 0;
  if (!request.peer.is_proxy || !is_allowed) return std::nullopt;
  User user{.name = FirstOf(request.headers, headers.user), .uid = FirstOf(request.headers, headers.uid)};
  if (user.name.empty()) return std::nullopt;
  for (const std::string& name : headers.groups) {
    for (const std::string_view group : request.headers.All(Lower(name))) {
      if (!group.empty()) user.groups.emplace_back(group);
    }
  }
  for (const std::string& prefix : headers.extra_prefixes) {
    for (const auto& [name, value] : request.headers.fields()) {
      std::string_view key = name;
      if (!ConsumePrefix(key, Lower(prefix))) continue;
      user.extra[PercentDecode(key, false).value_or(std::string(key))].emplace_back(value);
    }
  }
  const bool is_complete =
      user.name == kAnonymousUser || user.InGroup(kAuthenticatedGroup) || user.InGroup(kUnauthenticatedGroup);
  if (!is_complete) user.groups.emplace_back(kAuthenticatedGroup);
  return user;
}

void ForgetIdentity(transport::Headers& request, const ProxyHeaders& headers) {
  const auto says_who = [&headers](const transport::Headers::Field& field) {
    const std::string_view name = field.first;
    return name == "authorization" || name == kUserHeader || name == kUidHeader || name == kGroupHeader ||
           name.starts_with(kExtraPrefix) || IsAmong(name, headers.user) || IsAmong(name, headers.uid) ||
           IsAmong(name, headers.groups) || std::ranges::any_of(headers.extra_prefixes, [&](const std::string& prefix) {
             return name.size() >= prefix.size() && name.starts_with(Lower(prefix));
           });
  };
  request.RemoveIf(says_who);
}

void SpeakFor(const User& user, transport::Headers& headers) {
  headers.Add(std::string(kUserHeader), user.name);
  if (!user.uid.empty()) headers.Add(std::string(kUidHeader), user.uid);
  for (const std::string& group : user.groups) headers.Add(std::string(kGroupHeader), group);
  for (const auto& [key, values] : user.extra) {
    for (const std::string& value : values) {
      headers.Add(std::string(kExtraPrefix) + Lower(wire::EscapeHeaderName(key)), value);
    }
  }
}

}  // namespace kp::apiserver
