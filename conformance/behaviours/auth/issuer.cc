// The API server as an issuer of tokens that others verify.
#include "fixtures/servers/issuer.h"

#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

Value PartOf(Context& t, const std::string& token, size_t part) {
  const std::vector<std::string_view> parts = Split(token, '.');
  t.Expect(parts.size() == 3, "a token has three parts");
  const Result<Value> read = api::ParseJson(Base64UrlDecode(parts[part]).value_or(""));
  if (!read.ok()) t.Fail("part of a token: " + read.status().message());
  return *read;
}

Value KeyIn(const Value& keys, const Value& id) {
  for (const Value& key : keys["keys"].items()) {
    if (key["kid"] == id) return key;
  }
  return {};
}

// Administrators bind this role to unauthenticated users so that other systems can verify tokens.
bool AreKeysPublic(Context& t) {
  if (!IsRemote(t)) return false;
  return std::ranges::any_of(t.MustList(client::kClusterRoleBindings), [](const Value& binding) {
    const auto is_anonymous = [](const Value& subject) { return subject["name"] == Value("system:unauthenticated"); };
    return binding["roleRef"]["name"] == Value("system:service-account-issuer-discovery") &&
           std::ranges::any_of(binding["subjects"].items(), is_anonymous);
  });
}

}  // namespace

BEHAVIOUR("auth/issuer/publishes-what-verifies-its-tokens") {
  NeedLogins(t);
  const std::string token = RequestToken(t, "default")["status"]["token"].str();
  if (IsRemote(t) && !PartOf(t, token, 1)["iss"].AsString().starts_with("https://")) {
    t.NotApplicable("the API server publishes no keys, because its --service-account-issuer is not an HTTPS URL");
  }
  Value configuration;
  Value keys;
  t.Cite("18e3bd99e0 4a24802174 637c6c0e0c 7be3c8d367 a309502aa2 c4dc6094c3");
  t.As({.bearer_token = token}, [&] {
    configuration = MustSend(t, "GET", "/.well-known/openid-configuration", 200).body;
    keys = MustSend(t, "GET", "/openid/v1/jwks", 200, {.accept = "application/jwk-set+json"}).body;
  });
  t.Cite("18e3bd99e0 4a24802174 637c6c0e0c 7be3c8d367 a309502aa2 c4dc6094c3 d60b25fbca");
  t.ExpectEq(configuration["issuer"], PartOf(t, token, 1)["iss"], "issuer");
  t.Cite("18e3bd99e0 637c6c0e0c 7be3c8d367 c4dc6094c3");
  t.Expect(configuration["jwks_uri"].AsString().starts_with("https://"), "jwks_uri is an HTTPS URL");
  t.Cite("0272422f41 18e3bd99e0 31786f5835 637c6c0e0c 6b2a80259b 7be3c8d367 c4dc6094c3");
  const Value key = KeyIn(keys, PartOf(t, token, 0)["kid"]);
  t.Expect(!key.is_null(), "the token's key is published");
  t.Expect(fixtures::Verifies(key, token), "the published key verifies the token");
  t.EndCitation();
  if (AreKeysPublic(t)) return;
  const std::string config_maps = PathTo(t, client::kConfigMaps);
  t.As({.anonymous = true}, [&] {
    // With --anonymous-auth=false, every request without credentials gets 401.
    const bool has_anonymous_users = Send(t, "GET", config_maps).status != 401;
    MustSend(t, "GET", "/openid/v1/jwks", has_anonymous_users ? 403 : 401);
  });
}

}  // namespace kp::conformance
