// Tokens by which nodes join, and what they sign.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/certificates.h"
#include "conformance/behaviours/auth/grants.h"
#include "reference/base/hmac.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kSecrets;

namespace {

constexpr char kSystem[] = "kube-system";
constexpr char kPublic[] = "kube-public";
constexpr char kInfo[] = "cluster-info";

struct Token {
  std::string id;
  std::string secret;
  std::string text() const { return id + "." + secret; }
  std::string name() const { return "bootstrap-token-" + id; }
};

// Generated names have no letters that such a token may not have.
Token NewToken(Context& t) { return {t.random().NameSuffix(6), t.random().NameSuffix(16)}; }

// `data` beside the id, the secret and the right to log in and to sign.
void Publish(Context& t, const Token& token, const Value& data = Value::EmptyObject()) {
  Value all = Obj({{"token-id", token.id},
                   {"token-secret", token.secret},
                   {"usage-bootstrap-authentication", "true"},
                   {"usage-bootstrap-signing", "true"}});
  for (const api::Member& member : data.members()) all = all.With(member.key.text(), member.value);
  const Value secret = Named(token.name()).With("type", "bootstrap.kubernetes.io/token").With("stringData", all);
  t.Must(t.CreateAt({kSecrets, kSystem, "", ""}, secret), "create the token");
}

void Withdraw(Context& t, const Token& token) { (void)t.DeleteAt({kSecrets, kSystem, token.name(), ""}); }

bool IsKnown(Context& t, const std::string& token) { return ReviewToken(t, token)["authenticated"].AsBool(); }

bool IsGone(Context& t, const Token& token) {
  const auto secret = t.GetAt({kSecrets, kSystem, token.name(), ""});
  return !secret.ok() && secret.error().code() == 404;
}

std::string In(Context& t, Duration time) { return FormatRfc3339(t.cluster().env().Wall() + time); }

}  // namespace

BEHAVIOUR("auth/bootstrap-tokens/log-in") {
  const Token token = NewToken(t);
  const Token silent = NewToken(t);
  Publish(t, token, Obj({{"auth-extra-groups", "system:bootstrappers:racks"}}));
  Publish(t, silent, Obj({{"usage-bootstrap-authentication", "false"}}));
  t.Eventually("the token is accepted", [&] { return IsKnown(t, token.text()); });
  const Value user = ReviewToken(t, token.text())["user"];
  t.ExpectEq(user["username"], "system:bootstrap:" + token.id, "the user");
  t.Cite("5d3bc8cbd4");
  t.ExpectEq(user["groups"], Arr({"system:bootstrappers", "system:bootstrappers:racks", "system:authenticated"}),
             "the groups");
  t.EndCitation();
  t.Expect(!IsKnown(t, token.id + "." + silent.secret), "another secret is refused");
  t.Expect(!IsKnown(t, silent.text()), "a token that is not for authentication is refused");
  Withdraw(t, token);
  Withdraw(t, silent);
  t.Eventually("the token is refused when its Secret is gone", [&] { return !IsKnown(t, token.text()); });
}

BEHAVIOUR("auth/bootstrap-tokens/end-in-time") {
  const Token over = NewToken(t);
  const Token good = NewToken(t);
  const Token soon = NewToken(t);
  Publish(t, good, Obj({{"expiration", In(t, 1h)}}));
  Publish(t, soon, Obj({{"expiration", In(t, 3s)}}));
  Publish(t, over, Obj({{"expiration", In(t, -1h)}}));
  // A controller whose clock was behind for a moment has set its timer too late.
  t.InTime([&] {
    t.Eventually("the Secret of a token that has expired is deleted", [&] { return IsGone(t, over); });
    t.Eventually("so is one whose time comes to an end", [&] { return IsGone(t, soon); });
  });
  t.Expect(!IsKnown(t, over.text()), "a token that has expired is refused");
  t.Expect(!IsGone(t, good), "the others stay");
  t.Eventually("and are accepted", [&] { return IsKnown(t, good.text()); });
  Withdraw(t, good);
}

BEHAVIOUR("auth/bootstrap-tokens/sign-the-cluster-info") {
  const Token token = NewToken(t);
  const std::string content = "apiVersion: v1\nkind: Config\n";
  const Value info = Named(kInfo).With({"data", "kubeconfig"}, content);
  t.Must(t.CreateAt({kConfigMaps, kPublic, "", ""}, info), "publish cluster-info");
  Publish(t, token);
  const std::string key = "jws-kubeconfig-" + token.id;
  const auto signature = [&] {
    return t.Must(t.GetAt({kConfigMaps, kPublic, kInfo, ""}), "read cluster-info")["data"][key].str();
  };
  t.Eventually("it is signed with the token", [&] { return !signature().empty(); });
  const std::string header = Base64UrlEncode(R"({"alg":"HS256","kid":")" + token.id + "\"}");
  const std::string mac = HmacSha256(token.secret, header + "." + Base64UrlEncode(content));
  t.ExpectEq(signature(), header + ".." + Base64UrlEncode(mac), "the signature");
  Withdraw(t, token);
  t.Eventually("the signature goes with the token", [&] { return signature().empty(); });
  (void)t.DeleteAt({kConfigMaps, kPublic, kInfo, ""});
}

}  // namespace kp::conformance
