#include "reference/apiserver/auth/authz.h"

#include <algorithm>

#include "reference/apiserver/audit/record.h"
#include "reference/apiserver/auth/node_authorizer.h"

namespace kp::apiserver {

using api::ApiStatus;

namespace {

Attributes Asked(const Call& call, std::string verb) {
  Attributes attributes = AttributesOf(call.user, call.info);
  attributes.verb = std::move(verb);
  attributes.field_selector = call.request.Query("fieldSelector");
  return attributes;
}

}  // namespace

ApiStatus RefusalOf(const Attributes& attributes, const std::string& reason) {
  std::string why = DescribeDenial(attributes);
  if (!reason.empty()) why += ": " + reason;
  if (attributes.is_resource) return ApiStatus::Forbidden(attributes.group, attributes.resource, attributes.name, why);
  return ApiStatus(403, "Forbidden", "forbidden: " + why);
}

bool AuthorizationOptions::Has(std::string_view mode) const {
  return std::find(modes.begin(), modes.end(), mode) != modes.end();
}

Attributes AttributesOf(const User& user, const RequestInfo& info) {
  return {.user = user,
          .verb = info.verb,
          .is_resource = info.is_resource,
          .group = info.group,
          .version = info.version,
          .resource = info.resource,
          .subresource = info.subresource,
          .ns = info.ns,
          .name = info.authorized_name,
          .path = info.path};
}

Status Authorizer::ConnectWebhooks(runtime::Env& env) {
  if (options_.webhooks.empty()) return {};
  auto webhooks = AccessWebhooks::Create(env, options_.webhooks);
  if (webhooks.ok()) webhooks_ = std::move(*webhooks);
  return webhooks.status();
}

Verdict Authorizer::Authorize(const Attributes& attributes) const {
  if (attributes.user.InGroup(kMastersGroup)) return {.allowed = true};
  Verdict verdict;
  size_t webhook = 0;
  for (const std::string& mode : options_.modes) {
    Verdict own;
    if (mode == "AlwaysAllow") own.allowed = true;
    if (mode == "Node") own = AuthorizeNode(nodes_, attributes);
    if (mode == "RBAC") own = policy_.Authorize(attributes);
    if (mode == "Webhook") {
      const AccessWebhooks::Answer answer = webhooks_->Ask(webhook++, attributes);
      own = {.allowed = answer.opinion == AccessWebhooks::Opinion::kAllowed, .reason = answer.reason};
      if (!own.allowed && answer.opinion != AccessWebhooks::Opinion::kNone) return own;
    }
    if (own.allowed) return own;
    if (!own.reason.empty()) verdict.reason += (verdict.reason.empty() ? "" : "\n") + own.reason;
  }
  return verdict;
}

ApiStatus Authorizer::Check(const Call& call) const {
  // Probes must not depend on the policy that the server is still reading.
  const std::string& path = call.info.path;
  if (!call.info.is_resource && call.info.verb == "get" &&
      (path == "/healthz" || path == "/livez" || path == "/readyz")) {
    if (call.audit != nullptr) call.audit->SetDecision(true, "");
    return {};
  }
  const Attributes attributes = Asked(call, call.info.verb);
  const Verdict verdict = Authorize(attributes);
  if (call.audit != nullptr) call.audit->SetDecision(verdict.allowed, verdict.reason);
  return verdict.allowed ? ApiStatus() : RefusalOf(attributes, verdict.reason);
}

ApiStatus Authorizer::CheckVerb(const Call& call, std::string verb) const {
  const Attributes attributes = Asked(call, std::move(verb));
  const Verdict verdict = Authorize(attributes);
  return verdict.allowed ? ApiStatus() : RefusalOf(attributes, verdict.reason);
}
}  // namespace kp::apiserver
