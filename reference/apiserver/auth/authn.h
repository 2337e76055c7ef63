// Who is asking: a client certificate, a bearer token (service account, bootstrap or static), a password, or nobody.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/policy/bootstrap_token.h"
#include "reference/api/schema.h"
#include "reference/apiserver/auth/proxy_identity.h"
#include "reference/apiserver/auth/tokens/foreign_issuers.h"
#include "reference/apiserver/auth/tokens/token_webhook.h"
#include "reference/apiserver/auth/user.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/runtime/env.h"
#include "reference/transport/http.h"
#include "reference/wire/jwt.h"

namespace kp::apiserver {

struct AuthenticationOptions {
  std::map<std::string, User> tokens;             // static ones
  std::map<std::string, User> passwords;          // by "user:password"
  std::vector<std::string> service_account_keys;  // PEM, for verification
  std::string issuer = "https://kubernetes.default.svc.cluster.local";
  std::vector<std::string> audiences;  // of this server; the issuer when empty
  bool anonymous = true;
  std::vector<std::string> anonymous_paths;  // those that nobody may ask for; empty: all
  bool bootstrap_tokens = false;             // Secrets by which nodes join
  ProxyHeaders proxy;                        // whom proxies speak for
  ForeignIssuerOptions issuers;              // whose tokens count besides this server's own
  // Who is asked about a token that nobody here knows.
  std::optional<TokenWebhookOptions> webhook;
};

// Lines of --token-auth-file: token,user,uid[,"group,group"]. kInvalidArgument names the line.
Result<std::map<std::string, User>> ParseTokenFile(std::string_view text);
// The same for --basic-auth-file, where a password takes the token's place. The last line for a user counts.
Result<std::map<std::string, User>> ParsePasswordFile(std::string_view text);

// The answer about one token, as TokenReview gives it.
struct TokenVerdict {
  User user;
  std::vector<std::string> audiences;  // that token and asker share
};

class Authenticator {
 public:
  static Result<std::unique_ptr<Authenticator>> Create(runtime::Env& env, Storage& storage,
                                                       AuthenticationOptions options);

  // Unauthorized when credentials were given and are not good.
  void Authenticate(const transport::HttpRequest& request, Completion<api::ApiResult<User>> done);
  // `audiences`: those that the asker speaks for; the server's own when empty.
  void CheckToken(std::string_view token, const std::vector<std::string>& audiences,
                  const Completion<api::ApiResult<TokenVerdict>>& done);

 private:
  api::ApiResult<User> CheckPassword(std::string_view encoded) const;
  void CheckKnownToken(std::string_view token, const std::vector<std::string>& audiences,
                       const Completion<api::ApiResult<TokenVerdict>>& done);
  void CheckForeignToken(const std::string& token, const std::vector<std::string>& audiences,
                         const Completion<api::ApiResult<TokenVerdict>>& done);
  void AskWebhook(const std::string& token, const std::vector<std::string>& audiences,
                  const Completion<api::ApiResult<TokenVerdict>>& done);
  Authenticator(runtime::Env& env, Storage& storage, AuthenticationOptions options);
  void CheckBootstrapToken(const api::BootstrapTokenText& token, std::vector<std::string> audiences,
                           const Completion<api::ApiResult<TokenVerdict>>& done);
  void CheckServiceAccount(const api::Value& claims, TokenVerdict verdict,
                           const Completion<api::ApiResult<TokenVerdict>>& done);
  // Of a Secret, which it does not outlive.
  void CheckLastingToken(const std::string& token, const api::Value& claims, TokenVerdict verdict,
                         const Completion<api::ApiResult<TokenVerdict>>& done);
  // Notes in the Secret when its token was last used, by the day.
  void NoteUse(const ObjectKey& key, const std::string& uid);
  using Fits = std::function<bool(const api::Value& object)>;
  // Gives the object if it fits, else null; asks the store when the cache has none that does.
  void Find(const ObjectKey& key, Fits fits, std::function<void(const api::Value& object)> done);
  // Whether the object with this uid is there and not on its way out; asks the store when the cache does not know.
  void CheckAlive(const ObjectKey& key, const std::string& uid, std::function<void(bool)> done);

  runtime::Env& env_;
  Storage& storage_;
  AuthenticationOptions options_;
  std::unique_ptr<wire::JwtVerifier> verifier_;
  std::unique_ptr<ForeignIssuers> issuers_;
  std::unique_ptr<TokenWebhook> webhook_;
  Alive alive_;
};

User ServiceAccountUser(std::string_view ns, std::string_view name, std::string_view uid);
User AnonymousUser();

}  // namespace kp::apiserver
