#include "reference/apiserver/auth/authn.h"

#include <gtest/gtest.h>

#include <utility>

#include "reference/api/policy/account_token.h"
#include "reference/apiserver/test_server.h"
#include "reference/base/strings.h"
#include "reference/wire/certificates.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr int64_t kNow = 1735689601;  // 2025-01-01T00:00:01Z, when the tests start
const std::string kAccounts = "/api/v1/namespaces/default/serviceaccounts";

// A server that knows the key of the test's own tokens.
class OwnTokens : public testing::Test {
 protected:
  OwnTokens() {
    t_.peer = {};
    account_ = Do("POST", kAccounts, R"({"metadata":{"name":"robot","finalizers":["x/y"]}})")->Json()["metadata"];
  }
  ServerOptions WithKey() const {
    ServerOptions options;
    options.authentication.service_account_keys = {*wire::PublicKeyOf(key_)};
    options.authentication.issuer = "us";
    return options;
  }
  // As somebody who may do everything.
  std::shared_ptr<FakeResponder> Do(const std::string& method, const std::string& target,
                                    const std::string& body = "") {
    const auto nobody =
        std::exchange(t_.peer, {.verified = true, .common_name = "a", .organizations = {"system:masters"}});
    const auto reply = t_.Do(method, target, body);
    t_.peer = nobody;
    return reply;
  }
  Value Claims() const {
    const Value account = api::Obj({{"name", "robot"}, {"uid", account_["uid"]}});
    return api::Obj({{"iss", "us"},
                     {"aud", "us"},
                     {"exp", kNow + 100},
                     {"nbf", kNow},
                     {"kubernetes.io", api::Obj({{"namespace", "default"}, {"serviceaccount", account}})}});
  }
  int Ask(const Value& claims) {
    return t_.Do("GET", "/apis", "", {{"authorization", "Bearer " + signer_->Sign(api::ToJson(claims))}})->status;
  }

  const std::string key_ = wire::MakeKey();
  const std::unique_ptr<wire::JwtSigner> signer_ = std::move(*wire::JwtSigner::Create(key_));
  TestServer t_{WithKey()};
  Value account_;
};

int LogIn(const std::string& file, const std::string& header) {
  ServerOptions options;
  options.authentication.passwords = *ParsePasswordFile(file);
  TestServer server(options);
  server.peer = {};
  return server.Do("GET", "/api/v1/nodes", "", {{"authorization", header}})->status;
}

TEST(Passwords, LetTheirUserInWithItsGroups) {
  const std::string file = "old,jane,1\nse:cret,jane,1,system:masters\nse:cret,ann,2\n";
  EXPECT_EQ(LogIn(file, "Basic " + Base64Encode("jane:se:cret")), 200);
  EXPECT_EQ(LogIn(file, "basic " + Base64Encode("ann:se:cret")), 403);
  for (const char* wrong : {"jane:old", "jane:se", "jane:", "jane", "joe:se:cret"}) {
    EXPECT_EQ(LogIn(file, "Basic " + Base64Encode(wrong)), 401) << wrong;
  }
  EXPECT_EQ(LogIn(file, "Basic ?"), 401);
  EXPECT_EQ(LogIn(file, "Bearer se:cret"), 401);
}

TEST(Passwords, AreIgnoredWithoutAFile) { EXPECT_EQ(LogIn("", "Basic " + Base64Encode("jane:secret")), 403); }

TEST(Passwords, FilesWithMistakesAreRefused) {
  EXPECT_EQ(ParsePasswordFile(",jane,1").status().message(), "line 1: expected password,user,uid[,groups]");
  EXPECT_EQ(ParsePasswordFile("p,a:b,1").status().message(), "the user \"a:b\" cannot log in: the name has a colon");
}

// https://datatracker.ietf.org/doc/html/rfc7519#section-4.1
TEST_F(OwnTokens, AreGoodForThoseTheyNameWhileTheyLast) {
  EXPECT_EQ(Ask(Claims()), 200);
  EXPECT_EQ(Ask(Claims().With("aud", api::Arr({"them", "us"}))), 200);
  EXPECT_EQ(Ask(Claims().With("exp", kNow + 1)), 200);
  EXPECT_EQ(Ask(Claims().With("exp", kNow)), 401);
  EXPECT_EQ(Ask(Claims().With("nbf", kNow + 1)), 401);
  EXPECT_EQ(Ask(Claims().With("iss", "them")), 401);
  EXPECT_EQ(Ask(Claims().With("aud", "them")), 401);
  EXPECT_EQ(Ask(Claims().Without("aud")), 401);
  EXPECT_EQ(Ask(Value("text")), 401);
}

TEST_F(OwnTokens, AreGoodWhileAllIsThereThatTheyNeed) {
  const auto with = [&](api::Path path, const Value& value) { return Claims().With(path, value); };
  EXPECT_EQ(Ask(with({"kubernetes.io", "serviceaccount", "uid"}, "other")), 401);
  EXPECT_EQ(Ask(with({"kubernetes.io", "serviceaccount", "name"}, "other")), 401);
  const Value none = api::Obj({{"name", "none"}, {"uid", "u"}});
  EXPECT_EQ(Ask(with({"kubernetes.io", "pod"}, none)), 401);
  EXPECT_EQ(Ask(with({"kubernetes.io", "secret"}, none)), 401);
}

// https://kubernetes.io/docs/reference/access-authn-authz/service-accounts-admin/#bound-service-account-tokens
TEST_F(OwnTokens, OutliveTheDeletionOfTheirAccountByAMinute) {
  Do("DELETE", kAccounts + "/robot");
  EXPECT_EQ(Ask(Claims()), 200);
  t_.env.Run(60s);
  EXPECT_EQ(Ask(Claims()), 200);
  t_.env.Run(1s);
  EXPECT_EQ(Ask(Claims()), 401);
}

TEST_F(OwnTokens, AreGoodForAnAccountThatTheServerHasNotHeardOf) {
  t_.store->HoldWatches(true);
  t_.store->Erase("/registry/serviceaccounts/default/robot");
  account_ = Do("POST", kAccounts, R"({"metadata":{"name":"robot"}})")->Json()["metadata"];
  EXPECT_EQ(Ask(Claims()), 200);
}

// https://kubernetes.io/docs/concepts/configuration/secret/#serviceaccount-token-secrets
TEST_F(OwnTokens, OfASecretLastAsLongAsItAndItsAccount) {
  const Value claims = api::Obj({{"iss", "kubernetes/serviceaccount"},
                                 {"sub", "system:serviceaccount:default:robot"},
                                 {api::kNamespaceClaim, "default"},
                                 {api::kSecretClaim, "s"},
                                 {api::kAccountClaim, "robot"},
                                 {api::kAccountUidClaim, account_["uid"]}});
  const std::string token = signer_->Sign(api::ToJson(claims));
  const auto ask = [&] { return t_.Do("GET", "/apis", "", {{"authorization", "Bearer " + token}})->status; };
  const auto secret = [](const std::string& held) {
    return R"({"metadata":{"name":"s","annotations":{"kubernetes.io/service-account.name":"robot"}},
        "type":"kubernetes.io/service-account-token","data":{"token":")" +
           Base64Encode(held) + "\"}}";
  };
  constexpr char kSecrets[] = "/api/v1/namespaces/default/secrets";
  EXPECT_EQ(ask(), 401);
  Do("POST", kSecrets, secret("another"));
  EXPECT_EQ(ask(), 401);
  Do("PUT", kSecrets + std::string("/s"), secret(token));
  EXPECT_EQ(ask(), 200);
  const auto last_used = [&] {
    return Do("GET", kSecrets + std::string("/s"))->Json()["metadata"]["labels"][api::kLastUsedLabel];
  };
  EXPECT_EQ(last_used(), Value("2025-01-01"));
  t_.env.Run(24h);
  EXPECT_EQ(ask(), 200);
  EXPECT_EQ(last_used(), Value("2025-01-02"));
  EXPECT_EQ(Ask(claims.With("sub", "system:serviceaccount:default:other")), 401);
  EXPECT_EQ(Ask(claims.With(api::kAccountUidClaim, "other")), 401);
  Do("DELETE", kAccounts + "/robot");
  EXPECT_EQ(ask(), 401) << "though a finalizer holds the account";
}

TEST_F(OwnTokens, StandBehindTheWordBearer) {
  const std::string token = signer_->Sign(api::ToJson(Claims()));
  const auto who = [&](const std::string& header) {
    const auto reply = t_.Do("GET", "/api/v1/nodes", "", {{"authorization", header}});
    return reply->status == 401                                        ? "bad"
           : reply->body.find("system:anonymous") != std::string::npos ? "nobody"
                                                                       : "robot";
  };
  EXPECT_STREQ(who("Bearer " + token), "robot");
  EXPECT_STREQ(who(" bearer " + token), "robot");
  EXPECT_STREQ(who("Bearer"), "nobody");
  EXPECT_STREQ(who("Token " + token), "nobody");
  EXPECT_STREQ(who("Bearer x"), "bad");
}

TEST(Authentication, MayBeAskedOfEverybody) {
  ServerOptions options;
  options.authentication.anonymous = false;
  options.authentication.tokens["t"] = {.name = "jane", .groups = {"system:masters"}};
  TestServer t(options);
  t.peer = {};
  EXPECT_EQ(t.Do("GET", "/version")->status, 401);
  EXPECT_EQ(t.Do("GET", "/version", "", {{"authorization", "Bearer t"}})->status, 200);
}

TEST(Authentication, NamesAKeyThatIsNone) {
  const auto refusal = [](const ServerOptions& options) {
    TestEnv env;
    return Server::CreateOver(env, options, std::make_unique<FakeEtcd>(env)).status().message();
  };
  ServerOptions options;
  options.service_account_signing_key = "?";
  EXPECT_TRUE(refusal(options).starts_with("service account signing key: ")) << refusal(options);
  options.authentication.service_account_keys = {"?"};
  EXPECT_TRUE(refusal(options).starts_with("service account key: ")) << refusal(options);
}

// https://kubernetes.io/docs/reference/access-authn-authz/authentication/#static-token-file
TEST(TokenFile, HasALineForEachToken) {
  const auto users = ParseTokenFile("\n t , jane,1\n\n u,\"ann, of us\",2,\"a, ,b\" \n");
  ASSERT_TRUE(users.ok());
  ASSERT_EQ(users->size(), 2U);
  EXPECT_EQ(users->at("t").uid, "1");
  EXPECT_EQ(users->at("t").groups, std::vector<std::string>{"system:authenticated"});
  EXPECT_EQ(users->at("u").name, "ann, of us");
  EXPECT_EQ(users->at("u").groups, (std::vector<std::string>{"a", "b", "system:authenticated"}));
  for (const char* bad : {"t,jane", ",jane,1", "t,,1"}) {
    EXPECT_EQ(ParseTokenFile(std::string("t,jane,1\n") + bad).status().message(),
              "line 2: expected token,user,uid[,groups]")
        << bad;
  }
}

}  // namespace
}  // namespace kp::apiserver
