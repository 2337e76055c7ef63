#include "conformance/engine/rights_survey.h"

#include <algorithm>
#include <deque>
#include <utility>

#include "conformance/guest/direct_call.h"
#include "fixtures/backends/cluster/await.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;

constexpr size_t kReviewsAtOnce = 10;
constexpr Duration kReviewsBudget = 10s;

Value ReviewOf(const Permission& permission, const std::string& ns) {
  const size_t slash = permission.resource.find('/');
  const Value spec =
      permission.IsPath()
          ? Obj({{"nonResourceAttributes", Obj({{"verb", permission.verb}, {"path", permission.resource}})}})
          : Obj({{"resourceAttributes",
                  Obj({{"verb", permission.verb},
                       {"group", permission.group},
                       {"resource", permission.resource.substr(0, slash)},
                       {"subresource", slash == std::string::npos ? "" : permission.resource.substr(slash + 1)},
                       {"namespace", permission.ns == kTestNamespace ? ns : permission.ns}})}});
  return Obj({{"apiVersion", "authorization.k8s.io/v1"}, {"kind", "SelfSubjectAccessReview"}, {"spec", spec}});
}

// An authorizer that has failed, such as a webhook that is away for a moment, may allow the test's own request.
bool IsDenial(const Value& status) { return !status["allowed"].AsBool() && status["evaluationError"].empty(); }

}  // namespace

Permissions DeniedPermissions(fixtures::Cluster& cluster, const Permissions& wanted, const std::string& ns) {
  const Time deadline = cluster.env().Now() + kReviewsBudget;
  Permissions denied;
  std::deque<std::pair<Permission, fixtures::Pending<api::ApiResult<Value>>>> asked;
  for (auto next = wanted.begin(); (next != wanted.end() || !asked.empty()) && cluster.env().Now() < deadline;) {
    for (; next != wanted.end() && asked.size() < kReviewsAtOnce; ++next) {
      asked.push_back({*next, {}});
      StartCall(cluster.client(),
                {"POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", ReviewOf(*next, ns)},
                asked.back().second);
    }
    const auto& review = asked.front().second.Await(cluster, std::max(deadline - cluster.env().Now(), Duration(0)));
    if (review && review->ok() && IsDenial((**review)["status"])) denied.insert(asked.front().first);
    asked.pop_front();
  }
  return denied;
}

bool IsAdministrator(fixtures::Cluster& cluster) {
  return DeniedPermissions(cluster, {{"*", "*", "*"}, {"*", "", "/*"}}, "").empty();
}

}  // namespace kp::conformance
