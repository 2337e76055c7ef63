#include "conformance/guest/refusal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

using api::ApiStatus;
using testing::HasSubstr;
using Kind = TestEnd::Kind;

TEST(IsRefusalAfterValidation, NeedsOnlyTheWordsOfTheApiServer) {
  for (const char* message :
       {"maximum cpu usage per Container is 1, but limit is 2", "exceeded quota: company",
        "Use of external IPs is denied by admission control", "violates PodSecurity \"baseline"}) {
    EXPECT_TRUE(IsRefusalAfterValidation(message)) << message;
    EXPECT_TRUE(IsRefusalAfterValidation(ForeignPolicyIn(message, "a/b/c", "mark", {}))) << message;
  }
  EXPECT_FALSE(IsRefusalAfterValidation(PolicyIn("pod node label selector conflicts with its namespace")));
  EXPECT_FALSE(IsRefusalAfterValidation("a LimitRange: plugin DenyServiceExternalIPs"));
}

TEST(EndOfGuest, IsForWhatOwnersRefuse) {
  const struct {
    ApiStatus refusal;
    Kind kind;
    const char* words;
  } cases[] = {
      {ApiStatus(400, "", "admission webhook \"a.example\" denied the request: no"), Kind::kInapplicable, "a.example"},
      {ApiStatus(422, "", "pods \"p\" is forbidden: ValidatingAdmissionPolicy 'a' denied request: no"),
       Kind::kInapplicable, "ValidatingAdmissionPolicy 'a'"},
      {ApiStatus(403, "", "pods \"p\" is forbidden: violates PodSecurity \"restricted:latest\": hostPID"),
       Kind::kInapplicable, "restricted:latest"},
      {ApiStatus(403, "", "pods is forbidden: User \"jane\" cannot list resource \"pods\""), Kind::kInapplicable,
       "user cannot list"},
      {ApiStatus(400, "", "Upgrade request required"), Kind::kInapplicable, "WebSockets"},
      {ApiStatus::Unauthorized(), Kind::kInconclusive, "credentials"},
  };
  for (const auto& c : cases) {
    const auto end = EndOfGuest(c.refusal, false);
    ASSERT_TRUE(end) << c.refusal.message();
    EXPECT_EQ(end->kind, c.kind) << end->message;
    EXPECT_THAT(end->message, HasSubstr(c.words));
  }
  EXPECT_FALSE(EndOfGuest(ApiStatus(403, "", "exceeded quota: small"), false)) << "Kubernetes refuses this itself";
  EXPECT_FALSE(EndOfGuest(ApiStatus::Unauthorized(), true)) << "a stranger's";
}

TEST(PolicyIn, NamesTheAdmissionPlugin) {
  EXPECT_THAT(PolicyIn("services \"a\" is forbidden: Use of external IPs is denied by admission control"),
              testing::StartsWith("admission plugin DenyServiceExternalIPs: "));
  EXPECT_EQ(PolicyIn("pods \"a\" is forbidden: no PriorityClass with name b was found"), "");
}

TEST(ForeignLimitIn, IsOnlyForWhatTheTestHasNotCreated) {
  const api::Value few = api::Obj({{"metadata", api::Obj({{"name", "few"}})}});
  const std::vector<Creation> own = {{client::kResourceQuotas, few, few, ""}, {client::kLimitRanges, few, few, ""}};
  EXPECT_EQ(ForeignLimitIn("pods \"a\" is forbidden: exceeded quota: few, requested: pods=1", own), "");
  EXPECT_EQ(ForeignLimitIn("pods \"a\" is forbidden: failed quota: few: must specify cpu", own), "");
  EXPECT_EQ(ForeignLimitIn("pods \"a\" is forbidden: exceeded quota: fewer, requested: pods=1", own),
            "exceeded quota: fewer, requested: pods=1");
  const std::string limit = "pods \"a\" is forbidden: maximum cpu usage per Container is 1, but limit is 2";
  EXPECT_EQ(ForeignLimitIn(limit, own), "");
  EXPECT_EQ(ForeignLimitIn(limit, {}), "a LimitRange: maximum cpu usage per Container is 1, but limit is 2");
}

TEST(IsPassing, IsWhatAnotherTryMayChange) {
  EXPECT_TRUE(IsPassing(ApiStatus::TooManyRequests("later", 1)));
  EXPECT_TRUE(IsPassing(ApiStatus::ServiceUnavailable("starting")));
  EXPECT_TRUE(IsPassing(ApiStatus::InternalError("failed calling webhook \"a\": timeout")));
  EXPECT_FALSE(IsPassing(ApiStatus::InternalError("it cannot be done")));
  EXPECT_TRUE(IsPassing(ApiStatus(403, "Forbidden", "status unknown for quota: company, resources: pods")));
  EXPECT_FALSE(IsPassing(ApiStatus(409, "Conflict", "")));
}

}  // namespace
}  // namespace kp::conformance
