// The API server as an issuer of tokens that others verify.
#include "fixtures/servers/issuer.h"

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

}  // namespace

BEHAVIOUR("auth/issuer/publishes-what-verifies-its-tokens") {
  NeedLogins(t);
  const std::string token = RequestToken(t, "default")["status"]["token"].str();
  Value configuration;
  Value keys;
  t.As({.bearer_token = token}, [&] {
    configuration = MustSend(t, "GET", "/.well-known/openid-configuration", 200).body;
    keys = MustSend(t, "GET", "/openid/v1/jwks", 200, {.accept = "application/jwk-set+json"}).body;
  });
  t.ExpectEq(configuration["issuer"], PartOf(t, token, 1)["iss"], "issuer");
  t.Expect(configuration["jwks_uri"].AsString().starts_with("https://"), "jwks_uri is an HTTPS URL");
  const Value key = KeyIn(keys, PartOf(t, token, 0)["kid"]);
  t.Expect(!key.is_null(), "the token's key is published");
  t.Expect(fixtures::Verifies(key, token), "the published key verifies the token");
  t.As({.anonymous = true}, [&] { MustSend(t, "GET", "/openid/v1/jwks", 403); });
}

}  // namespace kp::conformance
