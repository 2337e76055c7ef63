#include "reference/apiserver/auth/authn.h"

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reference/api/policy/account_token.h"
#include "reference/base/hmac.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// What is being deleted while a finalizer holds it ends its tokens this much later (service-accounts-admin,
// "Bound service account tokens").
constexpr Duration kTokensOutliveDeletion = 60s;

std::vector<std::string> Shared(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  std::vector<std::string> out;
  for (const std::string& item : a) {
    if (std::find(b.begin(), b.end(), item) != b.end()) out.push_back(item);
  }
  return out;
}

std::vector<std::string> AudiencesOf(const Value& claims) {
  const Value& aud = claims["aud"];
  if (aud.is_string()) return {aud.str()};
  std::vector<std::string> out;
  for (const Value& item : aud.items()) out.push_back(item.str());
  return out;
}

// Fields of one CSV line, without the blanks around them; a quoted field may hold commas.
std::vector<std::string> CsvFields(std::string_view line) {
  std::vector<std::string> fields(1);
  bool quoted = false;
  for (char c : line) {
    if (c == '"')
      quoted = !quoted;
    else if (c == ',' && !quoted)
      fields.emplace_back();
    else
      fields.back() += c;
  }
  for (std::string& field : fields) field = std::string(Trim(field));
  return fields;
}

}  // namespace

User ServiceAccountUser(std::string_view ns, std::string_view name, std::string_view uid) {
  const std::string group(kServiceAccountsGroup);
  return {.name = std::string(kServiceAccountPrefix).append(ns).append(":").append(name),
          .uid = std::string(uid),
          .groups = {group, group + ":" + std::string(ns), std::string(kAuthenticatedGroup)}};
}

User AnonymousUser() { return {.name = std::string(kAnonymousUser), .groups = {std::string(kUnauthenticatedGroup)}}; }

namespace {

// The users of a file, each with the secret of its line.
Result<std::vector<std::pair<std::string, User>>> ParseUsers(std::string_view text, const std::string& secret) {
  std::vector<std::pair<std::string, User>> users;
  size_t number = 0;
  for (std::string_view line : Split(text, '\n')) {
    ++number;
    if (Trim(line).empty()) continue;
    const std::vector<std::string> fields = CsvFields(Trim(line));
    if (fields.size() < 3 || fields[0].empty() || fields[1].empty()) {
      return Status(Code::kInvalidArgument,
                    "line " + std::to_string(number) + ": expected " + secret + ",user,uid[,groups]");
    }
    User user{.name = fields[1], .uid = fields[2]};
    if (fields.size() > 3) {
      for (std::string_view group : Split(fields[3], ',')) {
        if (!Trim(group).empty()) user.groups.emplace_back(Trim(group));
      }
    }
    user.groups.emplace_back(kAuthenticatedGroup);
    users.emplace_back(fields[0], std::move(user));
  }
  return users;
}

// Empty if the header has another scheme.
// Source: k8s.io/apiserver/pkg/authentication/request/bearertoken.
std::string_view Credentials(std::string_view header, std::string_view scheme) {
  const std::vector<std::string_view> parts = Split(Trim(header), ' ');
  return parts.size() > 1 && Lower(parts[0]) == scheme ? parts[1] : std::string_view();
}

}  // namespace

Result<std::map<std::string, User>> ParseTokenFile(std::string_view text) {
  auto users = ParseUsers(text, "token");
  if (!users.ok()) return users.status();
  std::map<std::string, User> tokens;
  for (auto& [token, user] : *users) tokens[token] = std::move(user);
  return tokens;
}

Result<std::map<std::string, User>> ParsePasswordFile(std::string_view text) {
  auto users = ParseUsers(text, "password");
  if (!users.ok()) return users.status();
  std::map<std::string, User> passwords;
  for (const auto& [password, user] : *users) {
    if (user.name.find(':') != std::string::npos) {
      return Status(Code::kInvalidArgument, "the user " + Quote(user.name) + " cannot log in: the name has a colon");
    }
    std::erase_if(passwords, [&name = user.name](const auto& known) { return known.second.name == name; });
    passwords[user.name + ":" + password] = user;
  }
  return passwords;
}

Authenticator::Authenticator(runtime::Env& env, Storage& storage, AuthenticationOptions options)
    : env_(env), storage_(storage), options_(std::move(options)) {
  if (options_.audiences.empty()) options_.audiences = {options_.issuer};
}

Result<std::unique_ptr<Authenticator>> Authenticator::Create(runtime::Env& env, Storage& storage,
                                                             AuthenticationOptions options) {
  std::unique_ptr<Authenticator> out(new Authenticator(env, storage, std::move(options)));
  if (!out->options_.service_account_keys.empty()) {
    auto verifier = wire::JwtVerifier::Create(out->options_.service_account_keys);
    if (!verifier.ok()) {
      return Status(verifier.status().code(), "service account key: " + verifier.status().message());
    }
    out->verifier_ = std::move(*verifier);
  }
  auto issuers = ForeignIssuers::Create(env, out->options_.issuers);
  if (!issuers.ok()) return issuers.status();
  out->issuers_ = std::move(*issuers);
  if (!out->options_.webhook) return out;
  auto webhook = TokenWebhook::Create(env, *out->options_.webhook);
  if (!webhook.ok()) return webhook.status();
  out->webhook_ = std::move(*webhook);
  return out;
}

void Authenticator::Authenticate(const transport::HttpRequest& request, Completion<ApiResult<User>> done) {
  if (std::optional<User> user = UserBehindProxy(request, options_.proxy)) return done(std::move(*user));
  // A certificate that names nobody counts as none.
  if (request.peer.verified && !request.peer.common_name.empty()) {
    User user{.name = request.peer.common_name, .groups = request.peer.organizations};
    user.groups.emplace_back(kAuthenticatedGroup);
    return done(std::move(user));
  }
  const std::string_view password = Credentials(request.headers.Get("authorization"), "basic");
  if (!password.empty() && !options_.passwords.empty()) return done(CheckPassword(password));
  const std::string token(Credentials(request.headers.Get("authorization"), "bearer"));
  if (token.empty()) {
    const std::vector<std::string>& open = options_.anonymous_paths;
    const bool is_open = open.empty() || std::ranges::count(open, request.path) > 0;
    if (options_.anonymous && is_open && !request.peer.is_proxy) return done(AnonymousUser());
    return done(ApiStatus::Unauthorized());
  }
  CheckToken(token, {}, [done = std::move(done)](ApiResult<TokenVerdict> verdict) {
    if (!verdict.ok()) return done(ApiStatus::Unauthorized());
    done(std::move(verdict->user));
  });
}

// Hashes are compared, so that the time says nothing about the password.
ApiResult<User> Authenticator::CheckPassword(std::string_view encoded) const {
  const std::string given = Base64Decode(encoded).value_or("");
  const std::string name = given.substr(0, given.find(':'));
  for (const auto& [known, user] : options_.passwords) {
    if (user.name == name && HmacSha256(name, known) == HmacSha256(name, given)) return user;
  }
  return ApiStatus::Unauthorized();
}

void Authenticator::CheckToken(std::string_view token, const std::vector<std::string>& audiences,
                               const Completion<ApiResult<TokenVerdict>>& done) {
  if (!webhook_) return CheckKnownToken(token, audiences, done);
  CheckKnownToken(
      token, audiences,
      alive_.Wrap([this, text = std::string(token), audiences, done](const ApiResult<TokenVerdict>& verdict) {
        verdict.ok() ? done(verdict) : AskWebhook(text, audiences, done);
      }));
}

void Authenticator::AskWebhook(const std::string& token, const std::vector<std::string>& audiences,
                               const Completion<ApiResult<TokenVerdict>>& done) {
  webhook_->Review(token, audiences, [this, audiences, done](const Value& status) {
    if (!status["authenticated"].AsBool()) return done(ApiStatus::Unauthorized(status["error"].str()));
    const Value& info = status["user"];
    TokenVerdict verdict{.user = {.name = info["username"].str(), .uid = info["uid"].str()}};
    for (const Value& group : info["groups"].items()) verdict.user.groups.push_back(group.str());
    for (const api::Member& extra : info["extra"].members()) {
      for (const Value& value : extra.value.items()) {
        verdict.user.extra[std::string(extra.key.text())].push_back(value.str());
      }
    }
    if (!verdict.user.InGroup(kAuthenticatedGroup)) verdict.user.groups.emplace_back(kAuthenticatedGroup);
    // One that says nothing of audiences speaks for those of this server.
    std::vector<std::string> judged;
    for (const Value& audience : status["audiences"].items()) judged.push_back(audience.str());
    verdict.audiences = Shared(judged.empty() ? options_.audiences : judged, audiences);
    if (!audiences.empty() && verdict.audiences.empty()) {
      return done(ApiStatus::Unauthorized("token audiences are for somebody else"));
    }
    done(std::move(verdict));
  });
}

void Authenticator::CheckForeignToken(const std::string& token, const std::vector<std::string>& audiences,
                                      const Completion<ApiResult<TokenVerdict>>& done) {
  // Its own audience is this server's name at the issuer.
  const std::vector<std::string> shared =
      Shared(options_.audiences, audiences.empty() ? options_.audiences : audiences);
  if (shared.empty()) return done(ApiStatus::Unauthorized("token audiences are for somebody else"));
  issuers_->Check(token, alive_.Wrap([this, shared, done](Result<User> user) {
    if (!user.ok()) {
      env_.Log(runtime::Severity::kInfo, "apiserver", user.status().message());
      return done(ApiStatus::Unauthorized(user.status().message()));
    }
    if (!user->InGroup(kAuthenticatedGroup)) user->groups.emplace_back(kAuthenticatedGroup);
    done(TokenVerdict{std::move(*user), shared});
  }));
}

void Authenticator::CheckKnownToken(std::string_view token, const std::vector<std::string>& audiences,
                                    const Completion<ApiResult<TokenVerdict>>& done) {
  const auto fixed = options_.tokens.find(std::string(token));
  if (fixed != options_.tokens.end()) return done(TokenVerdict{fixed->second, audiences});
  if (const auto parts = api::ParseBootstrapToken(token); parts && options_.bootstrap_tokens) {
    return CheckBootstrapToken(*parts, audiences, done);
  }
  if (issuers_->Knows(std::string(token))) return CheckForeignToken(std::string(token), audiences, done);
  if (!verifier_) return done(ApiStatus::Unauthorized("token is not known"));
  const Result<std::string> text = verifier_->Verify(token);
  if (!text.ok()) return done(ApiStatus::Unauthorized(text.status().message()));
  const Result<Value> claims = api::ParseJson(*text);
  const bool lasts = claims.ok() && (*claims)["iss"].AsString() == api::kAccountTokenIssuer;
  if (!claims.ok() || (!lasts && (*claims)["iss"].AsString() != options_.issuer)) {
    return done(ApiStatus::Unauthorized("token was issued by somebody else"));
  }
  const int64_t now = std::chrono::duration_cast<std::chrono::seconds>(env_.Wall().time_since_epoch()).count();
  if (!lasts && (*claims)["exp"].AsInt() <= now)
    return done(ApiStatus::Unauthorized("service account token has expired"));
  if ((*claims)["nbf"].AsInt() > now) return done(ApiStatus::Unauthorized("service account token is not valid yet"));
  TokenVerdict verdict;
  verdict.audiences =
      Shared(lasts ? options_.audiences : AudiencesOf(*claims), audiences.empty() ? options_.audiences : audiences);
  if (verdict.audiences.empty()) return done(ApiStatus::Unauthorized("token audiences are for somebody else"));
  if (lasts) return CheckLastingToken(std::string(token), *claims, std::move(verdict), done);
  CheckServiceAccount(*claims, std::move(verdict), done);
}

// Source: kubernetes plugin/pkg/auth/authenticator/token/bootstrap.
void Authenticator::CheckBootstrapToken(const api::BootstrapTokenText& token, std::vector<std::string> audiences,
                                        const Completion<ApiResult<TokenVerdict>>& done) {
  const ObjectKey key{&api::BuiltinKind("", "v1", "Secret"), std::string(api::kBootstrapTokenNamespace),
                      std::string(api::kBootstrapTokenPrefix) + token.id};
  const WatchCache::Entry* held = storage_.Cache(*key.kind).Find(key.CacheKey());
  const api::BootstrapToken known(held ? held->object : Value());
  const std::optional<std::vector<std::string>> groups = known.Groups();
  const bool good = known.IsOne() && !known.IsBeingDeleted() && known.Id() == token.id &&
                    HmacSha256(token.id, known.Secret()) == HmacSha256(token.id, token.secret) &&
                    !known.HasExpired(env_.Wall()) && known.IsFor("authentication") && groups.has_value();
  if (!good) return done(ApiStatus::Unauthorized("bootstrap token is not known"));
  TokenVerdict verdict{.user = {.name = "system:bootstrap:" + token.id, .groups = *groups},
                       .audiences = std::move(audiences)};
  verdict.user.groups.emplace_back(kAuthenticatedGroup);
  done(std::move(verdict));
}

void Authenticator::CheckServiceAccount(const Value& claims, TokenVerdict verdict,
                                        const Completion<ApiResult<TokenVerdict>>& done) {
  const Value& part = claims["kubernetes.io"];
  const std::string ns = part["namespace"].str();
  const Value& account = part["serviceaccount"];
  verdict.user = ServiceAccountUser(ns, account["name"].AsString(), account["uid"].AsString());
  if (!claims["jti"].empty()) {
    verdict.user.extra["authentication.kubernetes.io/credential-id"] = {"JTI=" + claims["jti"].str()};
  }
  std::vector<std::pair<ObjectKey, std::string>> needed;
  const auto need = [&](std::string_view kind, const std::string& in, const Value& object) {
    needed.push_back({{&api::BuiltinKind("", "v1", kind), in, object["name"].str()}, object["uid"].str()});
  };
  need("ServiceAccount", ns, account);
  if (part["pod"].is_object()) {
    need("Pod", ns, part["pod"]);
    verdict.user.extra["authentication.kubernetes.io/pod-name"] = {part["pod"]["name"].str()};
    verdict.user.extra["authentication.kubernetes.io/pod-uid"] = {part["pod"]["uid"].str()};
  }
  for (const char* field : {"name", "uid"}) {
    const Value& text = part["node"][field];
    if (!text.empty()) verdict.user.extra[std::string("authentication.kubernetes.io/node-") + field] = {text.str()};
  }
  // The node of a pod is only information.
  if (part["node"].is_object() && !part["pod"].is_object()) need("Node", "", part["node"]);
  if (part["secret"].is_object()) need("Secret", ns, part["secret"]);
  auto left = std::make_shared<size_t>(needed.size());
  auto good = std::make_shared<bool>(true);
  for (const auto& [key, uid] : needed) {
    CheckAlive(key, uid, [left, good, verdict, done](bool alive) {
      *good = *good && alive;
      if (--*left > 0) return;
      if (!*good) return done(ApiStatus::Unauthorized("the object that the token is bound to is gone"));
      done(verdict);
    });
  }
}

void Authenticator::CheckAlive(const ObjectKey& key, const std::string& uid, std::function<void(bool)> done) {
  const auto fits = [uid, now = env_.Wall()](const Value& object) {
    const Value& meta = object["metadata"];
    const Result<WallTime> deleted = ParseRfc3339(meta["deletionTimestamp"].AsString());
    const bool over = deleted.ok() && now > *deleted + kTokensOutliveDeletion;
    return meta["uid"].AsString() == uid && !over;
  };
  Find(key, fits, [done = std::move(done)](const Value& object) { done(!object.is_null()); });
}

void Authenticator::Find(const ObjectKey& key, Fits fits, std::function<void(const Value& object)> done) {
  const WatchCache::Entry* cached = storage_.Cache(*key.kind).Find(key.CacheKey());
  if (cached && fits(cached->object)) return done(cached->object);
  storage_.Get(key, alive_.Wrap([fits = std::move(fits), done = std::move(done)](const ApiResult<Value>& object) {
    done(object.ok() && fits(*object) ? *object : Value());
  }));
}

// Source: kubernetes pkg/serviceaccount/legacy.go.
void Authenticator::CheckLastingToken(const std::string& token, const Value& claims, TokenVerdict verdict,
                                      const Completion<ApiResult<TokenVerdict>>& done) {
  const std::string ns = claims[api::kNamespaceClaim].str();
  const std::string name = claims[api::kAccountClaim].str();
  const std::string uid = claims[api::kAccountUidClaim].str();
  verdict.user = ServiceAccountUser(ns, name, uid);
  if (claims["sub"] != Value(verdict.user.name)) return done(ApiStatus::Unauthorized("sub claim is invalid"));
  const ObjectKey secret_key{&api::BuiltinKind("", "v1", "Secret"), ns, claims[api::kSecretClaim].str()};
  const ObjectKey account_key{&api::BuiltinKind("", "v1", "ServiceAccount"), ns, name};
  const auto holds_token = [held = Value(Base64Encode(token))](const Value& object) {
    const api::AccountToken secret(object);
    return !secret.IsBeingDeleted() && object["data"]["token"] == held;
  };
  const auto is_account = [uid](const Value& object) {
    const api::MetadataView account(object);
    return !account.IsBeingDeleted() && account.Uid() == uid;
  };
  Find(secret_key, holds_token, [this, secret_key, account_key, is_account, verdict, done](const Value& secret) {
    if (secret.is_null()) return done(ApiStatus::Unauthorized("the Secret of the token is gone or has another one"));
    const std::string secret_uid(api::MetadataView(secret).Uid());
    if (api::AccountToken(secret).IsInvalid()) {
      NoteUse(secret_key, secret_uid);
      return done(ApiStatus::Unauthorized("the token has been marked as invalid"));
    }
    Find(account_key, is_account, [this, secret_key, secret_uid, verdict, done](const Value& account) {
      if (account.is_null()) return done(ApiStatus::Unauthorized("the service account of the token is gone"));
      NoteUse(secret_key, secret_uid);
      done(verdict);
    });
  });
}

void Authenticator::NoteUse(const ObjectKey& key, const std::string& uid) {
  const std::string today = FormatRfc3339(env_.Wall()).substr(0, std::string_view("2025-01-01").size());
  const auto is_noted = [uid, today](const Value& object) {
    const api::AccountToken secret(object);
    return secret.Uid() != uid || secret.LastUsed() >= today;
  };
  const WatchCache::Entry* cached = storage_.Cache(*key.kind).Find(key.CacheKey());
  if (cached && is_noted(cached->object)) return;
  const Decide note = [is_noted, today](const Value& current) -> ApiResult<Decision> {
    if (current.is_null() || is_noted(current)) return Decision::Keep(current);
    return Decision::Write(current.With({"metadata", "labels", api::kLastUsedLabel}, today));
  };
  storage_.Modify(key, note, {}, [](const ApiResult<Outcome>&) {});
}

}  // namespace kp::apiserver
