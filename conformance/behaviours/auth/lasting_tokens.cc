// Tokens of ServiceAccounts that last: people create a Secret for one, and it ends with that Secret.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kSecrets;
using client::kServiceAccounts;

namespace {

Value SecretFor(std::string_view name, std::string_view account) {
  return Named(name)
      .With({"metadata", "annotations"}, Obj({{"kubernetes.io/service-account.name", account}}))
      .With("type", "kubernetes.io/service-account-token");
}

std::string EntryOf(const Value& secret, std::string_view key) {
  return Base64Decode(secret["data"][key].AsString()).value_or("");
}

Value AwaitFilled(Context& t, const std::string& name) {
  return t.EventuallyObject(kSecrets, name, "it has a token",
                            [](const Value& secret) { return !EntryOf(secret, "token").empty(); });
}

bool IsAccepted(Context& t, const std::string& token) { return ReviewToken(t, token)["authenticated"].AsBool(); }

}  // namespace

BEHAVIOUR("auth/token/a-secret-can-ask-for-one") {
  NeedLogins(t);
  const Value account = t.MustCreate(kServiceAccounts, Named("robot"));
  t.MustCreate(kSecrets, SecretFor("token-of-robot", "robot"));
  t.Cite("423945acb6 957204548e f5e023233d fabd86726b fdcbeaaf6f");
  const Value secret = AwaitFilled(t, "token-of-robot");
  t.Cite("423945acb6 f5e023233d fabd86726b fdcbeaaf6f");
  t.ExpectEq(EntryOf(secret, "namespace"), t.ns(), "the entry namespace");
  t.Expect(EntryOf(secret, "ca.crt").starts_with("-----BEGIN CERTIFICATE-----"), "the entry ca.crt is a certificate");
  t.Cite("423945acb6 c3abfe5f4e f5e023233d fabd86726b fdcbeaaf6f");
  t.ExpectEq(secret["metadata"]["annotations"]["kubernetes.io/service-account.uid"], UidOf(account),
             "the annotation with the account's uid");
  t.Cite("423945acb6 f5e023233d fabd86726b fdcbeaaf6f");
  const std::string name = "system:serviceaccount:" + t.ns() + ":robot";
  t.Cite("0af5318e26 3ec6c8249a 423945acb6 9a585243cd f5e023233d fabd86726b fdcbeaaf6f");
  t.As({.bearer_token = EntryOf(secret, "token")},
       [&] { t.ExpectError(t.List(kConfigMaps), 403, "Forbidden", "User \"" + name + "\""); });
  t.EndCitation();
  t.Step("remove the token");
  t.MustPatch(kSecrets, "token-of-robot", client::PatchType::kMerge, Obj({{"data", Obj({{"token", Value()}})}}));
  t.Expect(IsAccepted(t, EntryOf(AwaitFilled(t, "token-of-robot"), "token")), "there is another one, which works");
}

BEHAVIOUR("auth/token/of-a-secret-ends-with-it") {
  t.MustCreate(kServiceAccounts, Named("robot"));
  t.MustCreate(kSecrets, SecretFor("a", "robot"));
  t.MustCreate(kSecrets, SecretFor("b", "robot"));
  const std::string first = EntryOf(AwaitFilled(t, "a"), "token");
  const std::string second = EntryOf(AwaitFilled(t, "b"), "token");
  t.Expect(IsAccepted(t, first) && IsAccepted(t, second), "both tokens are accepted");
  t.Cite("053348a2d4 5efa9a93af 891312052d");
  t.MustDelete(kSecrets, "a");
  t.Eventually("the token of the deleted Secret is rejected", [&] { return !IsAccepted(t, first); });
  t.Expect(IsAccepted(t, second), "the other one is not");
  t.Cite("004747973f");
  t.MustDelete(kServiceAccounts, "robot");
  t.EventuallyGone(kSecrets, "b");
  t.EndCitation();
  t.Eventually("its token is rejected", [&] { return !IsAccepted(t, second); });
  t.Step("a Secret for an account that does not exist");
  t.Cite("957204548e 9cde49739f");
  t.MustCreate(kSecrets, SecretFor("c", "nobody"));
  t.EventuallyGone(kSecrets, "c");
}

BEHAVIOUR("auth/token/of-a-secret-notes-its-last-use") {
  t.MustCreate(kServiceAccounts, Named("robot"));
  t.MustCreate(kSecrets, SecretFor("a", "robot"));
  const Value filled = AwaitFilled(t, "a");
  constexpr std::string_view kLastUsed = "kubernetes.io/legacy-token-last-used";
  t.Expect(!filled["metadata"]["labels"].Has(kLastUsed), "no label before it is used");
  t.Expect(IsAccepted(t, EntryOf(filled, "token")), "the token is accepted");
  const Value used = t.EventuallyObject(kSecrets, "a", "it has the label",
                                        [&](const Value& s) { return s["metadata"]["labels"].Has(kLastUsed); });
  t.ExpectEq(used["metadata"]["labels"][kLastUsed].str().size(), std::string_view("2025-01-01").size(),
             "length of the day in it");
}

}  // namespace kp::conformance
