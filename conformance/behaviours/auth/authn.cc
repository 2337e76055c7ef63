// Who is asking: tokens, certificates, nobody; and the reviews that tell.
#include <algorithm>
#include <set>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/lost_answers.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kPods;
using client::kSecrets;
using client::kServiceAccounts;
using client::Resource;

namespace {

std::string Token(const Value& request) { return request["status"]["token"].str(); }

Value Claims(Context& t, const std::string& token) {
  std::vector<std::string_view> parts = Split(token, '.');
  t.Expect(parts.size() == 3, "a token of three parts");
  Result<Value> claims = api::ParseJson(Base64UrlDecode(parts[1]).value_or(""));
  if (!claims.ok()) t.Fail("claims are no JSON: " + claims.status().message());
  return *claims;
}

Value Asked(std::string_view verb, std::string_view resource, std::string_view ns, std::string_view group = "") {
  return Obj({{"verb", verb}, {"resource", resource}, {"namespace", ns}, {"group", group}});
}

bool SelfReview(Context& t, const Value& attributes) {
  Value review = Obj({{"apiVersion", "authorization.k8s.io/v1"},
                      {"kind", "SelfSubjectAccessReview"},
                      {"spec", Obj({{"resourceAttributes", attributes}})}});
  return t.Must(t.CreateAt({kSelfReviews, "", "", ""}, review), "ask about oneself")["status"]["allowed"].AsBool();
}

bool SubjectReview(Context& t, const std::string& user, const Value& attributes) {
  Value review = Obj({{"apiVersion", "authorization.k8s.io/v1"},
                      {"kind", "SubjectAccessReview"},
                      {"spec", Obj({{"user", user}, {"resourceAttributes", attributes}})}});
  return t.Must(t.CreateAt({kSubjectReviews, "", "", ""}, review), "ask about a user")["status"]["allowed"].AsBool();
}

int StatusWith(Context& t, const std::string& token) {
  int status = 0;
  t.As({.bearer_token = token}, [&] { status = Send(t, "GET", PathTo(t, kConfigMaps)).status; });
  return status;
}

bool Authenticated(Context& t, const std::string& token) { return ReviewToken(t, token)["authenticated"].AsBool(); }

}  // namespace

BEHAVIOUR("auth/authn/bad-token-is-401") {
  NeedLogins(t);
  std::string real = Token(RequestToken(t, "default"));
  std::string tampered = real;
  // In the middle of the signature, where no bit is padding.
  char& digit = tampered[real.rfind('.') + 10];
  digit = digit == 'A' ? 'B' : 'A';
  t.Cite("07fd6f95be b5fdac04f2 b8d9d5f801 d8171d3276 de9547a258");
  for (const std::string& token : {std::string("nonsense"), std::string("a.b.c"), tampered}) {
    t.As({.bearer_token = token}, [&] {
      Exchange answer = MustSend(t, "GET", PathTo(t, kConfigMaps), 401);
      t.ExpectEq(answer.body["reason"], "Unauthorized", "the reason");
    });
  }
}

BEHAVIOUR("auth/authn/foreign-certificate-names-nobody") {
  t.ns();
  t.Once([&] {
    t.As({.user = "kubernetes-admin", .groups = {"system:masters"}, .foreign = true}, [&] {
      auto answer = t.List(kSecrets);
      t.Expect(!answer.ok(), "a certificate of an unknown CA with an administrator's name has no permissions");
      // Upstream answers; a server that ends the handshake says the same.
      const bool answered = answer.error().message().find("tls") == std::string::npos;
      // A proxy that terminates TLS refuses the certificate with 400, or passes the request on without it.
      const bool is_nobody = answer.error().message().find("system:anonymous") != std::string::npos;
      if (IsRemote(t) && (is_nobody || answer.error().code() == 400)) return;
      if (answered) t.ExpectError(answer, 401, "Unauthorized");
    });
  });
}

BEHAVIOUR("auth/authn/nobody-may-read-objects") {
  NeedLogins(t);
  t.ns();
  const auto binding = t.GetAt({client::kClusterRoleBindings, "", "system:public-info-viewer", ""});
  const bool may_read_version = binding.ok() && std::ranges::any_of((*binding)["subjects"].items(), [](const Value& s) {
                                  return s["name"].AsString() == "system:unauthenticated";
                                });
  t.As({.anonymous = true}, [&] {
    Exchange answer = Send(t, "GET", PathTo(t, kConfigMaps));
    // Upstream lets anonymous requests in as system:anonymous unless that is switched off.
    if (answer.status == 401) return;
    t.ExpectEq(answer.status, 403, "the response without credentials");
    t.ExpectSays(answer.body["message"].AsString(), "User \"system:anonymous\"");
    // An administrator may take this away from everybody.
    if (may_read_version)
      t.ExpectEq(MustSend(t, "GET", "/version", 200).body["major"], "1", "what anonymous users may read");
  });
}

BEHAVIOUR("auth/authn/impersonation-needs-its-verb") {
  NeedLogins(t);
  std::string friendly = t.UniqueName("friend");
  std::string role = t.UniqueName("kp-impersonator");
  t.MustCreate(kServiceAccounts, Named("robot"));
  Value rule = Rule({"impersonate"}, {""}, {"users"}).With("resourceNames", Arr({friendly}));
  t.MustCreate(client::kClusterRoles, Role("ClusterRole", role, Arr({rule})));
  t.MustCreate(client::kClusterRoleBindings,
               Binding("ClusterRoleBinding", role, "ClusterRole", role, Arr({AccountSubject(t.ns(), "robot")})));
  Grant(t, friendly, "friend", Arr({Rule({"list"}, {""}, {"configmaps"})}));
  std::string token = Token(RequestToken(t, "robot"));
  auto status_as = [&](const fixtures::Identity& identity, const Resource& resource) {
    Exchange answer;
    t.As(identity, [&] { answer = Send(t, "GET", PathTo(t, resource)); });
    return answer;
  };
  t.Cite("23edf0f531 3fd3fc3e1c 5b6ec0aab3 66cd16e456 9c17cc2717 bd60f37278 d6391c7be6 da101e65be");
  t.Eventually("acting as the friend it may list ConfigMaps",
               [&] { return status_as({.bearer_token = token, .acts_as = friendly}, kConfigMaps).status == 200; });
  t.Cite("23edf0f531 66cd16e456 9c17cc2717 d6391c7be6 da101e65be");
  Exchange more = status_as({.bearer_token = token, .acts_as = friendly}, kSecrets);
  t.ExpectEq(more.status, 403, "what the friend is not allowed to do");
  t.ExpectSays(more.body["message"].AsString(), "User " + Quote(friendly));
  t.ExpectEq(status_as({.bearer_token = token}, kConfigMaps).status, 403, "what the user is not allowed to do itself");
  t.Cite("8da66b1be2 da101e65be");
  Exchange other = status_as({.bearer_token = token, .acts_as = "somebody-else"}, kConfigMaps);
  t.ExpectEq(other.status, 403, "impersonating another user");
  t.ExpectSays(other.text, "impersonate");
  t.EndCitation();
  fixtures::Identity grouped{.bearer_token = token, .acts_as = friendly, .acts_as_groups = {"system:masters"}};
  t.ExpectEq(status_as(grouped, kSecrets).status, 403, "with a group that the user may not impersonate");
}

BEHAVIOUR("auth/authn/impersonation-can-be-limited-to-some-requests") {
  NeedLogins(t);
  const std::string friendly = t.UniqueName("friend");
  const std::string role = t.UniqueName("kp-limited");
  t.MustCreate(kServiceAccounts, Named("robot"));
  const Value whom = Rule({"impersonate:user-info"}, {"authentication.k8s.io"}, {"users"});
  const Value what = Rule({"impersonate-on:user-info:list"}, {""}, {"configmaps"});
  t.MustCreate(client::kClusterRoles,
               Role("ClusterRole", role, Arr({whom.With("resourceNames", Arr({friendly})), what})));
  t.MustCreate(client::kClusterRoleBindings,
               Binding("ClusterRoleBinding", role, "ClusterRole", role, Arr({AccountSubject(t.ns(), "robot")})));
  Grant(t, friendly, "friend", Arr({Rule({"list"}, {""}, {"configmaps", "secrets"})}));
  const std::string token = Token(RequestToken(t, "robot"));
  const auto list_as = [&](const std::string& user, const Resource& resource) {
    Exchange answer;
    t.As({.bearer_token = token, .acts_as = user}, [&] { answer = Send(t, "GET", PathTo(t, resource)); });
    return answer;
  };
  t.Eventually("acting as the friend it may list ConfigMaps",
               [&] { return list_as(friendly, kConfigMaps).status == 200; });
  const Exchange more = list_as(friendly, kSecrets);
  t.ExpectEq(more.status, 403, "what the friend may do, but not the user in the friend's name");
  t.ExpectSays(more.text, "cannot impersonate-on:user-info:list resource");
  t.ExpectEq(list_as("somebody-else", kConfigMaps).status, 403, "acting as somebody else");
}

BEHAVIOUR("auth/token/authenticates-a-service-account") {
  NeedLogins(t);
  t.Cite("48bb800e77 73fffec1ea");
  t.MustCreate(kServiceAccounts, Named("robot"));
  t.Cite("02e1e739ab 31a5f7687f 423945acb6 43c68937b0 4c9c876188 526c1e1f82 cfcefc3cdb");
  Value request = RequestToken(t, "robot");
  t.Expect(!request["status"]["expirationTimestamp"].empty(), "the response has the expiry of the token");
  std::string name = "system:serviceaccount:" + t.ns() + ":robot";
  t.Cite(
      "02e1e739ab 07fd6f95be 0adbe4d3ab 2d14a36e30 31786f5835 31a5f7687f 423945acb6 43c68937b0 4c9c876188 526c1e1f82 "
      "5aaea45cc9 73fffec1ea 79518d17a9 8009688995 88c4820d3b a04c5315ed ae144d650e b5fdac04f2 cfcefc3cdb e0c002ff75");
  t.As({.bearer_token = Token(request)},
       [&] { t.ExpectError(t.List(kConfigMaps), 403, "Forbidden", "User \"" + name + "\""); });
  t.EndCitation();
  Value claims = Claims(t, Token(request));
  t.ExpectEq(claims["sub"], name, "the claim sub");
  t.Cite("02e1e739ab 43c68937b0 4c9c876188 86d45c13fc");
  t.ExpectEq(claims["exp"].AsInt() - claims["iat"].AsInt(), int64_t{3600}, "default lifetime in seconds");
  t.EndCitation();
  t.ExpectEq(claims["kubernetes.io"]["namespace"], t.ns(), "the claim of the namespace");
  t.ExpectEq(claims["kubernetes.io"]["serviceaccount"]["name"], "robot", "the claim of the account");
  t.Cite("86d45c13fc");
  for (const char* claim : {"iss", "aud", "nbf"}) t.Expect(claims.Has(claim), "the claim " + std::string(claim));
}

BEHAVIOUR("auth/token/has-an-id-of-its-own") {
  std::set<std::string> ids;
  for (int i = 0; i < 3; ++i) ids.insert(Claims(t, Token(RequestToken(t, "default")))["jti"].str());
  t.ExpectEq(ids.size(), size_t{3}, "the ids of three tokens");
  t.Expect(!ids.contains(""), "each has one");
}

BEHAVIOUR("auth/token/lives-as-long-as-asked") {
  Value longer = RequestToken(t, "default", Obj({{"expirationSeconds", 7200}}));
  const int64_t granted = longer["spec"]["expirationSeconds"].AsInt();
  if (granted < 7200)
    t.NotApplicable(reports::Inferred("service-account-max-token-expiration",
                                      "a token lasts " + std::to_string(granted) +
                                          "s instead of 7200s, as with --service-account-max-token-expiration"));
  t.Cite("8022d833d5");
  Value claims = Claims(t, Token(longer));
  t.ExpectEq(claims["exp"].AsInt() - claims["iat"].AsInt(), int64_t{7200}, "lifetime in seconds");
  t.EndCitation();
  Value request = Obj({{"apiVersion", "authentication.k8s.io/v1"},
                       {"kind", "TokenRequest"},
                       {"spec", Obj({{"expirationSeconds", 599}})}});
  api::ApiStatus status =
      t.MustFail(t.CreateAt({kServiceAccounts, t.ns(), "default", "token"}, request), 422, "Invalid");
  ExpectCause(t, status, "spec.expirationSeconds");
  t.ExpectError(t.CreateAt({kServiceAccounts, t.ns(), "none", "token"}, request.With("spec", Obj({}))), 404,
                "NotFound");
}

BEHAVIOUR("auth/token/dies-with-its-account") {
  NeedLogins(t);
  t.MustCreate(kServiceAccounts, Named("robot"));
  std::string token = Token(RequestToken(t, "robot"));
  t.ExpectEq(StatusWith(t, token), 403, "the response while the account exists");
  t.Cite("0577f329c8 684de4a659 e32bb72165");
  t.MustDelete(kServiceAccounts, "robot");
  t.Eventually("the token is rejected", [&] { return StatusWith(t, token) == 401; });
  t.MustCreate(kServiceAccounts, Named("robot"));
  std::string fresh = Token(RequestToken(t, "robot"));
  t.Eventually("a token of the new account is accepted", [&] { return StatusWith(t, fresh) == 403; });
  t.ExpectEq(StatusWith(t, token), 401, "the response to the old token, with an account of the same name");
}

BEHAVIOUR("auth/token/dies-with-the-object-it-is-bound-to") {
  Value secret = t.MustCreate(kSecrets, Named("bound"));
  Value to = Obj({{"apiVersion", "v1"}, {"kind", "Secret"}, {"name", "bound"}, {"uid", UidOf(secret)}});
  std::string token = Token(RequestToken(t, "default", Obj({{"boundObjectRef", to}})));
  t.Expect(Authenticated(t, token), "the token is accepted while the Secret exists");
  Value other = to.With("uid", "11111111-2222-3333-4444-555555555555");
  Value request = Obj({{"apiVersion", "authentication.k8s.io/v1"},
                       {"kind", "TokenRequest"},
                       {"spec", Obj({{"boundObjectRef", other}})}});
  t.Cite("b064cfce1d");
  t.ExpectError(t.CreateAt({kServiceAccounts, t.ns(), "default", "token"}, request), 409, "Conflict");
  t.Cite("071515a465 294a495473 2b9dbd3c71 3b93893d82 684de4a659 b0740fb5d9 ecef7bd129 faf925ecac");
  t.MustDelete(kSecrets, "bound");
  t.Eventually("the token is rejected", [&] { return !Authenticated(t, token); });
}

BEHAVIOUR("auth/token/dies-though-a-finalizer-holds-its-object") {
  Value secret = t.MustCreate(kSecrets, Named("held").With({"metadata", "finalizers"}, Arr({"kubeproof.test/hold"})));
  Value to = Obj({{"apiVersion", "v1"}, {"kind", "Secret"}, {"name", "held"}, {"uid", UidOf(secret)}});
  std::string token = Token(RequestToken(t, "default", Obj({{"boundObjectRef", to}})));
  t.Expect(Authenticated(t, token), "the token is accepted while the Secret exists");
  t.MustDelete(kSecrets, "held");
  t.Sleep(2min);
  t.Expect(IsTerminating(t.MustGet(kSecrets, "held")), "the Secret is still there, being deleted");
  t.Expect(!Authenticated(t, token), "the token is rejected");
  RemoveFinalizers(t, kSecrets, "held");
}

BEHAVIOUR("auth/token/binds-to-pods-of-its-account-only") {
  t.MustCreate(kServiceAccounts, Named("robot"));
  Value pod = t.MustCreate(kPods, Pod("a"));
  Value to = Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"name", "a"}, {"uid", UidOf(pod)}});
  Value request = Obj(
      {{"apiVersion", "authentication.k8s.io/v1"}, {"kind", "TokenRequest"}, {"spec", Obj({{"boundObjectRef", to}})}});
  t.Expect(!Token(RequestToken(t, "default", Obj({{"boundObjectRef", to}}))).empty(), "a token of the pod's account");
  t.ExpectError(t.CreateAt({kServiceAccounts, t.ns(), "robot", "token"}, request), 400, "BadRequest",
                "different serviceaccount");
}

BEHAVIOUR("auth/token/review-tells-who") {
  std::string token = Token(RequestToken(t, "default"));
  Value status = ReviewToken(t, token);
  t.Cite("022c974e70 312dd2aec5 7756512bb2 eda52ee56f");
  t.ExpectEq(status["authenticated"], true, "authenticated");
  t.Cite("022c974e70 22f1e16439 41965be113 70fd2649d4");
  t.ExpectEq(status["user"]["username"], "system:serviceaccount:" + t.ns() + ":default", "username");
  t.Cite("22f1e16439 280a4e8497 5d3bc8cbd4 70fd2649d4");
  std::set<std::string> groups;
  for (const Value& group : status["user"]["groups"].items()) groups.insert(group.str());
  for (const std::string& group : {std::string("system:serviceaccounts"), "system:serviceaccounts:" + t.ns(),
                                   std::string("system:authenticated")}) {
    t.Expect(groups.contains(group), "the group " + group);
  }
  t.Cite("70fd2649d4");
  t.ExpectEq(status["user"]["uid"], UidOf(t.MustGet(kServiceAccounts, "default")), "uid");
  t.Cite("312dd2aec5 7756512bb2 eda52ee56f");
  t.Expect(!Authenticated(t, "nonsense"), "an invalid token is not authenticated");
}

BEHAVIOUR("auth/token/is-for-its-audience-only") {
  NeedLogins(t);
  std::string token = Token(RequestToken(t, "default", Obj({{"audiences", Arr({"vault"})}})));
  t.Cite("84c9cea73d 96ebc59e18 c6e05ae7e7 ce052ccfcc");
  t.ExpectEq(StatusWith(t, token), 401, "the API server's response to a token for another audience");
  t.Cite("96ebc59e18 c6e05ae7e7 d3b34512f7 f9fbb97441");
  Value status = ReviewToken(t, token, Arr({"vault", "other"}));
  t.ExpectEq(status["authenticated"], true, "authenticated for its audience");
  t.Cite("22e20d8414 96ebc59e18 a9100c8824 c6e05ae7e7 d3b34512f7 f9fbb97441");
  t.ExpectEq(status["audiences"], Arr({"vault"}), "the audiences that fit");
  t.Cite("96ebc59e18 c6e05ae7e7 d3b34512f7 f9fbb97441");
  t.Expect(!ReviewToken(t, token, Arr({"other"}))["authenticated"].AsBool(), "not for another");
}

BEHAVIOUR("auth/token/no-secret-is-made-by-itself") {
  t.MustCreate(kServiceAccounts, Named("robot"));
  t.Always(
      "no Secret with a token is created for it or the default account",
      [&] {
        const std::vector<Value> tokens =
            t.MustList(kSecrets, {.field_selector = "type=kubernetes.io/service-account-token"});
        return std::ranges::none_of(tokens, [](const Value& secret) {
          const std::string whose = secret.At({"metadata", "annotations", "kubernetes.io/service-account.name"}).str();
          // Other controllers sign their Secrets, such as the one of OpenShift that creates pull secrets.
          const bool is_foreign = secret["metadata"]["annotations"].Has("kubernetes.io/created-by");
          return !is_foreign && (whose == "robot" || whose == "default");
        });
      },
      1s);
}

BEHAVIOUR("auth/review/agrees-with-the-decision") {
  std::string user = NewUser(t);
  Grant(t, user, "r", Arr({Rule({"get", "list"}, {""}, {"configmaps"}), Rule({"patch"}, {"apps"}, {"replicasets"})}));
  AwaitMayGet(t, user, {kConfigMaps, t.ns(), "a", ""}, true, "the policy has arrived");
  struct Row {
    const char* verb;
    const char* group;
    const char* resource;
    bool allowed;
  };
  t.Cite("09374b1052 700fbe05aa ab80932e33");
  for (const Row& row : std::initializer_list<Row>{{"get", "", "configmaps", true},
                                                   {"list", "", "configmaps", true},
                                                   {"delete", "", "configmaps", false},
                                                   {"get", "", "secrets", false},
                                                   {"patch", "apps", "replicasets", true},
                                                   {"patch", "", "replicasets", false}}) {
    Value asked = Asked(row.verb, row.resource, t.ns(), row.group);
    std::string what = std::string(row.verb) + " " + row.resource + "." + row.group;
    bool own = false;
    t.As({.user = user}, [&] { own = SelfReview(t, asked); });
    t.ExpectEq(own, row.allowed, "own review of " + what);
    t.Cite("09374b1052 700fbe05aa a279bd6d3e ab80932e33");
    t.ExpectEq(SubjectReview(t, user, asked), row.allowed, "review by another of " + what);
    t.Cite("09374b1052 700fbe05aa ab80932e33");
  }
  t.Cite("09374b1052");
  t.Expect(!SubjectReview(t, user, Asked("get", "configmaps", "kube-system")), "not in another namespace");
  t.EndCitation();
  t.As({.user = user}, [&] {
    t.MustList(kConfigMaps);
    t.ExpectError(t.Delete(kConfigMaps, "a"), 403, "Forbidden");
    Value review = Obj({{"spec", Obj({{"user", "x"}, {"resourceAttributes", Asked("get", "pods", "default")}})}});
    t.ExpectError(t.CreateAt({kSubjectReviews, "", "", ""}, review), 403, "Forbidden");
  });
}

}  // namespace kp::conformance
