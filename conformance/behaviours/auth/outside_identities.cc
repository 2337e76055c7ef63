// Users whom others know: an issuer of tokens, and webhooks.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "fixtures/servers/identity_server.h"

namespace kp::conformance {

using fixtures::IdentityServer;

namespace {

Value Nothing(const Value&) { return Value::EmptyObject(); }

std::unique_ptr<IdentityServer> StartIdentities(Context& t, IdentityServer::Opinion of_tokens = Nothing,
                                                IdentityServer::Opinion of_access = Nothing) {
  auto server = IdentityServer::Start(t.cluster(), std::move(of_tokens), std::move(of_access));
  if (!server.ok()) t.NotApplicable(server.status().message());
  return std::move(*server);
}

// What the API server says of the bearer; {"code": 401} when it does not let the token in.
Value WhoIs(Context& t, const std::string& token) {
  Value info;
  t.As({.bearer_token = token}, [&] {
    const Exchange answer = Send(t, "POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews",
                                 {.content_type = "application/json",
                                  .body = R"({"apiVersion":"authentication.k8s.io/v1","kind":"SelfSubjectReview"})"});
    info = answer.status == 201 ? answer.body.At({"status", "userInfo"}) : Obj({{"code", answer.status}});
  });
  return info;
}

// Kubernetes looks for an issuer that was away at its start every ten seconds.
void AwaitIssuer(Context& t, const IdentityServer& identities) {
  t.Eventually("the API server accepts the issuer's tokens", [&] {
    return WhoIs(t, identities.Issue(Obj({{"sub", "jane"}})))["username"] == Value("outside:jane");
  });
}

}  // namespace

BEHAVIOUR("auth/oidc/tokens-of-a-known-issuer-name-users") {
  const auto identities = StartIdentities(t);
  AwaitIssuer(t, *identities);
  const Value jane = WhoIs(t, identities->Issue(Obj({{"sub", "jane"}, {"roles", Arr({"a", "b"})}, {"team", "red"}})));
  t.ExpectEq(jane["username"], "outside:jane", "username");
  t.ExpectEq(jane["groups"], Arr({"a", "b", "system:authenticated"}), "groups");
  t.ExpectEq(jane["extra"]["example.com/team"], Arr({"red"}), "extra");
  for (const auto& [what, claims] : {std::pair("expired", Obj({{"sub", "jane"}, {"exp", 1}})),
                                     {"for another service", Obj({{"sub", "jane"}, {"aud", "other"}})},
                                     {"of a reserved name", Obj({{"sub", "root"}})}}) {
    t.Step(std::string("a token that is ") + what);
    t.ExpectEq(WhoIs(t, identities->Issue(claims))["code"], 401, "status");
  }
}

BEHAVIOUR("auth/oidc/new-keys-of-an-issuer-are-found") {
  const auto identities = StartIdentities(t);
  AwaitIssuer(t, *identities);
  t.Step("the issuer changes its key");
  identities->ChangeKey();
  AwaitIssuer(t, *identities);
}

BEHAVIOUR("auth/webhooks/say-whose-a-token-is") {
  const auto identities = StartIdentities(t, [](const Value& spec) {
    if (spec["token"] != Value("open-sesame")) return Obj({{"authenticated", false}});
    return Obj({{"authenticated", true}, {"user", Obj({{"username", "ali"}, {"groups", Arr({"forty"})}})}});
  });
  t.Once([&] {
    for (int i = 0; i < 3; ++i) {
      const Value ali = WhoIs(t, "open-sesame");
      t.ExpectEq(ali["username"], "ali", "username");
      t.ExpectEq(ali["groups"], Arr({"forty", "system:authenticated"}), "groups");
    }
    t.ExpectEq(identities->asked("/tokens"), 1, "questions");
    t.ExpectEq(WhoIs(t, "open-barley")["code"], 401, "status of a token that nobody knows");
  });
}

BEHAVIOUR("auth/webhooks/say-what-users-may-do") {
  const std::string user = NewUser(t);
  const auto identities = StartIdentities(t, Nothing, [&](const Value& spec) {
    const bool is_allowed =
        spec["user"] == Value(user) && spec["resourceAttributes"]["resource"] == Value("configmaps");
    return Obj({{"allowed", is_allowed}, {"reason", "the-webhook-says-so"}});
  });
  const std::string path = PathTo(t, client::kConfigMaps);
  t.Cite("be6fc33b7f");
  t.Once([&] {
    t.As({.user = user}, [&] {
      for (int i = 0; i < 3; ++i) MustSend(t, "GET", path, 200);
      t.ExpectEq(identities->asked("/access"), 1, "questions");
      const Exchange refused = MustSend(t, "GET", PathTo(t, client::kSecrets), 403);
      t.Expect(refused.text.find("the-webhook-says-so") != std::string::npos, "the refusal has the webhook's reason");
    });
    const Value attributes = Obj({{"verb", "create"}, {"resource", "configmaps"}, {"namespace", t.ns()}});
    const Value review = Obj({{"apiVersion", "authorization.k8s.io/v1"},
                              {"kind", "SubjectAccessReview"},
                              {"spec", Obj({{"user", user}, {"resourceAttributes", attributes}})}});
    const Value status = t.Must(t.CreateAt({kSubjectReviews, "", "", ""}, review), "ask about the user")["status"];
    t.ExpectEq(status["allowed"], true, "allowed");
  });
}

}  // namespace kp::conformance
