#include "reference/apiserver/auth/impersonation.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/api/names.h"
#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/kinds/domain_path.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;

namespace {

constexpr int kFirstWithModes = 36;
constexpr std::string_view kGroup = "authentication.k8s.io";
// From so many values on, the right to impersonate all of them is tried first.
constexpr size_t kMany = 4;
constexpr size_t kMostRemembered = 10000;

struct Account {
  std::string ns;
  std::string name;
};

std::optional<Account> AccountOf(std::string_view user) {
  if (!ConsumePrefix(user, kServiceAccountPrefix)) return std::nullopt;
  const std::vector<std::string_view> parts = Split(user, ':');
  if (parts.size() != 2 || !api::CheckDns1123Label(parts[0]).empty() || !api::CheckDns1123Subdomain(parts[1]).empty()) {
    return std::nullopt;
  }
  return Account{std::string(parts[0]), std::string(parts[1])};
}

std::optional<std::string> NodeOf(std::string_view user) {
  if (!ConsumePrefix(user, "system:node:") || !api::CheckDns1123Subdomain(user).empty()) return std::nullopt;
  return std::string(user);
}

bool HasNameOnly(const User& user) { return user.uid.empty() && user.groups.empty() && user.extra.empty(); }

// A pod's ServiceAccount on that node.
bool IsOfNode(const User& requestor, const std::string& node) {
  const auto found = requestor.extra.find("authentication.kubernetes.io/node-name");
  return AccountOf(requestor.name) && found != requestor.extra.end() && found->second == std::vector{node};
}

struct Mode {
  std::string_view name;  // "": the verb `impersonate`
  bool (*fits)(const User& wanted, const User& requestor);
};

constexpr Mode kModes[] = {
    {"associated-node",
     [](const User& wanted, const User& requestor) {
       const auto node = NodeOf(wanted.name);
       return HasNameOnly(wanted) && node && IsOfNode(requestor, *node);
     }},
    {"arbitrary-node", [](const User& wanted, const User&) { return HasNameOnly(wanted) && NodeOf(wanted.name); }},
    {"serviceaccount", [](const User& wanted, const User&) { return HasNameOnly(wanted) && AccountOf(wanted.name); }},
    {"user-info", [](const User& wanted, const User&) { return !NodeOf(wanted.name) && !AccountOf(wanted.name); }},
    {"", [](const User&, const User&) { return true; }},
};

// One user who wants to be another one in one mode.
class Attempt {
 public:
  Attempt(const Authorizer& authorizer, const Call& call, const User& wanted, const Mode& mode)
      : authorizer_(authorizer), call_(call), wanted_(wanted), mode_(mode), requestor_(call.user) {
    if (mode.name != "associated-node") return;
    // What is allowed holds for all nodes: only which fields there are is told.
    std::vector<std::string> keys;
    for (const auto& [key, values] : requestor_.extra) keys.push_back(key);
    requestor_.extra = {{"authentication.kubernetes.io/associated-node-keys", keys}};
  }

  // The other user with all groups.
  ApiResult<User> Run() {
    if (is_constrained()) {
      Attributes request = AttributesOf(requestor_, call_.info);
      request.verb = "impersonate-on:" + std::string(mode_.name) + ":" + request.verb;
      request.field_selector = call_.request.Query("fieldSelector");
      if (ApiStatus status = Ask(request); !status.ok()) return status;
    }
    User actual = wanted_;
    ApiStatus status = CheckName(actual);
    if (status.ok() && !wanted_.uid.empty()) status = Ask(PartOf(kGroup, "uids", wanted_.uid));
    if (status.ok()) status = CheckGroups();
    if (status.ok()) status = CheckExtra();
    if (!status.ok()) return status;
    const bool is_nobody = actual.name == kAnonymousUser;
    const std::string_view common = is_nobody ? kUnauthenticatedGroup : kAuthenticatedGroup;
    if (!actual.InGroup(common) && !actual.InGroup(kUnauthenticatedGroup)) actual.groups.emplace_back(common);
    return actual;
  }

 private:
  bool is_constrained() const { return !mode_.name.empty(); }

  Attributes PartOf(std::string_view group, const std::string& resource, const std::string& name) const {
    const std::string verb = is_constrained() ? "impersonate:" + std::string(mode_.name) : "impersonate";
    return {.user = requestor_,
            .verb = verb,
            .group = std::string(group),
            .version = "v1",
            .resource = resource,
            .name = mode_.name == "associated-node" ? "*" : name};
  }
  std::string_view group_of_users() const { return is_constrained() ? kGroup : std::string_view(); }

  ApiStatus Ask(const Attributes& attributes) const {
    const Verdict verdict = authorizer_.Authorize(attributes);
    return verdict.allowed ? ApiStatus() : RefusalOf(attributes, verdict.reason);
  }

  ApiStatus CheckName(User& actual) const {
    Attributes asked = PartOf(group_of_users(), "users", wanted_.name);
    if (const auto node = NodeOf(wanted_.name); node && is_constrained()) {
      asked = PartOf(group_of_users(), "nodes", *node);
      actual.groups = {"system:nodes"};
    }
    if (const auto account = AccountOf(wanted_.name)) {
      asked = PartOf(group_of_users(), "serviceaccounts", account->name);
      asked.ns = account->ns;
      if (wanted_.groups.empty()) {
        const std::string all(kServiceAccountsGroup);
        actual.groups = {all, all + ":" + account->ns};
      }
    }
    return Ask(asked);
  }

  ApiStatus CheckGroups() const {
    if (is_constrained()) {
      for (const auto& [group, what] :
           {std::pair(std::string_view(), "empty string"), {kMastersGroup, kMastersGroup.data()}}) {
        if (!wanted_.InGroup(group)) continue;
        return RefusalOf(PartOf(kGroup, "groups", std::string(group)),
                         "impersonating the " + std::string(what) + " group is not allowed");
      }
      if (wanted_.groups.size() >= kMany && Ask(PartOf(kGroup, "groups", "*")).ok()) return {};
    }
    for (const std::string& group : wanted_.groups) {
      if (ApiStatus status = Ask(PartOf(group_of_users(), "groups", group)); !status.ok()) return status;
    }
    return {};
  }

  ApiStatus CheckExtra() const {
    size_t values = 0;
    for (const auto& [key, texts] : wanted_.extra) {
      values += texts.size();
      api::FieldCauses causes;
      CheckDomainPath({api::Value(key), "extra", causes});
      const bool is_good = causes.empty() && key == Lower(key) && std::ranges::find(texts, "") == texts.end();
      if (is_constrained() && !is_good) {
        return RefusalOf(PartOf(kGroup, "userextras", ""),
                         "impersonating an invalid key or value in extra is not allowed");
      }
    }
    if (is_constrained() && values >= kMany) {
      Attributes all = PartOf(kGroup, "userextras", "*");
      all.subresource = "*";
      if (Ask(all).ok()) return {};
    }
    for (const auto& [key, texts] : wanted_.extra) {
      for (const std::string& text : texts) {
        Attributes asked = PartOf(kGroup, "userextras", text);
        asked.subresource = key;
        if (ApiStatus status = Ask(asked); !status.ok()) return status;
      }
    }
    return {};
  }

  const Authorizer& authorizer_;
  const Call& call_;
  const User& wanted_;
  const Mode& mode_;
  User requestor_;
};

// As the headers have it: nobody without a name.
User WantedUser(const transport::Headers& headers) {
  User wanted{.name = std::string(headers.Get("impersonate-user")), .uid = std::string(headers.Get("impersonate-uid"))};
  for (std::string_view group : headers.All("impersonate-group")) wanted.groups.emplace_back(group);
  for (const auto& [name, value] : headers.fields()) {
    std::string_view key = name;
    if (!ConsumePrefix(key, "impersonate-extra-")) continue;
    wanted.extra[PercentDecode(key, false).value_or(std::string(key))].emplace_back(value);
  }
  return wanted;
}

}  // namespace

ApiStatus Impersonation::Apply(Call& call) {
  const User wanted = WantedUser(call.request.headers);
  if (wanted.name.empty()) {
    if (HasNameOnly(wanted)) return {};
    return ApiStatus::BadRequest("requested groups, a uid or extra fields without impersonating a user name");
  }
  // The mode that was successful the last time is tried first.
  std::vector<size_t> order;
  const auto last = last_modes_.find(call.user.name);
  if (last != last_modes_.end()) order.push_back(last->second);
  for (size_t mode = release_ < kFirstWithModes ? std::size(kModes) - 1 : 0; mode < std::size(kModes); ++mode) {
    if (order.empty() || order[0] != mode) order.push_back(mode);
  }
  ApiStatus refusal;
  for (const size_t index : order) {
    const Mode& mode = kModes[index];
    if (!mode.fits(wanted, call.user)) continue;
    ApiResult<User> user = Attempt(authorizer_, call, wanted, mode).Run();
    if (!user.ok()) {
      if (refusal.ok()) refusal = user.error();
      continue;
    }
    if (last_modes_.size() >= kMostRemembered) last_modes_.clear();
    last_modes_[call.user.name] = index;
    call.user = std::move(*user);
    if (call.audit != nullptr) call.audit->SetImpersonated(call.user, mode.name);
    // Whoever is asked in the user's name must not be told to act as somebody else.
    call.request.headers.RemoveIf([](const auto& field) { return field.first.starts_with("impersonate-"); });
    return {};
  }
  return refusal;
}

}  // namespace kp::apiserver
