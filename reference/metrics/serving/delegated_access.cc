#include "reference/metrics/serving/delegated_access.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::metrics {

using api::ApiResult;
using api::ApiStatus;
using api::Arr;
using api::Obj;
using api::Value;

namespace {

const client::ObjectRef kTokenReviews{{"authentication.k8s.io", "v1", "tokenreviews", false}, "", "", ""};
const client::ObjectRef kAccessReviews{{"authorization.k8s.io", "v1", "subjectaccessreviews", false}, "", "", ""};

Value UserOf(const transport::PeerIdentity& peer) {
  if (!peer.verified) return Obj({{"username", "system:anonymous"}, {"groups", Arr({"system:unauthenticated"})}});
  std::vector<Value> groups(peer.organizations.begin(), peer.organizations.end());
  groups.emplace_back("system:authenticated");
  return Obj({{"username", peer.common_name}, {"groups", Value::Array(std::move(groups))}});
}

// "" without one.
std::string_view BearerTokenOf(const transport::HttpRequest& request) {
  constexpr std::string_view kScheme = "bearer ";
  const std::string_view header = request.headers.Get("authorization");
  return Lower(header.substr(0, kScheme.size())) == kScheme ? Trim(header.substr(kScheme.size())) : "";
}

ApiStatus ForbiddenTo(const Value& user, const Value& wanted) {
  const Value& path = wanted["nonResourceAttributes"]["path"];
  const std::string resource = "nodes/" + wanted["resourceAttributes"]["subresource"].str();
  const std::string what = path.is_null() ? "resource " + Quote(resource) : "path " + Quote(path.AsString());
  return {403, "Forbidden", "forbidden: User " + Quote(user["username"].AsString()) + " cannot get " + what};
}

}  // namespace

Value ReadingPath(const std::string& path) {
  return Obj({{"nonResourceAttributes", Obj({{"verb", "get"}, {"path", path}})}});
}

// Source: kubernetes v1.37.0 pkg/kubelet/server/auth.go.
Value ReadingNodeMetrics(const std::string& node) {
  return Obj({{"resourceAttributes",
               Obj({{"verb", "get"}, {"resource", "nodes"}, {"subresource", "metrics"}, {"name", node}})}});
}

void DelegatedAccess::Check(const transport::HttpRequest& request, const Value& wanted, Completion<ApiStatus> done) {
  const std::string_view token = BearerTokenOf(request);
  if (request.peer.verified || token.empty() || authentication_ == nullptr) {
    return Authorize(UserOf(request.peer), wanted, done);
  }
  authentication_->Create(kTokenReviews, Obj({{"spec", Obj({{"token", token}})}}), {},
                          alive_.Wrap([this, wanted, done = std::move(done)](const ApiResult<Value>& review) {
                            if (!review.ok()) return done(ApiStatus::InternalError(review.error().message()));
                            const Value& status = (*review)["status"];
                            if (!status["authenticated"].AsBool()) return done(ApiStatus::Unauthorized());
                            Authorize(status["user"], wanted, done);
                          }));
}

void DelegatedAccess::Authorize(const Value& user, const Value& wanted, const Completion<ApiStatus>& done) {
  const auto groups = user["groups"].items();
  if (std::find(groups.begin(), groups.end(), Value("system:masters")) != groups.end()) return done({});
  if (authorization_ == nullptr) return done(ForbiddenTo(user, wanted));
  Value spec = wanted.With("user", user["username"]);
  for (const char* same : {"groups", "uid", "extra"}) {
    if (!user[same].is_null()) spec = spec.With(same, user[same]);
  }
  authorization_->Create(kAccessReviews, Obj({{"spec", spec}}), {},
                         alive_.Wrap([user, wanted, done](const ApiResult<Value>& review) {
                           if (!review.ok()) return done(ApiStatus::InternalError(review.error().message()));
                           done((*review)["status"]["allowed"].AsBool() ? ApiStatus() : ForbiddenTo(user, wanted));
                         }));
}

}  // namespace kp::metrics
