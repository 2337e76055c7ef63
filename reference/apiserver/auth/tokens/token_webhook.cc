#include "reference/apiserver/auth/tokens/token_webhook.h"

#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/base/hmac.h"
#include "reference/client/server_place.h"

namespace kp::apiserver {

using api::ApiResult;
using api::Obj;
using api::Value;

namespace {

// Whoever sends one bad token after the other must not fill the memory.
constexpr size_t kMostKnown = 4096;

// Tokens are secrets: the memory has none of them.
std::string NameOfQuestion(const std::string& token, const std::vector<std::string>& audiences) {
  std::string text = token;
  for (const std::string& audience : audiences) text += "\n" + audience;
  return HmacSha256("token", text);
}

}  // namespace

void AskReviewer(client::KubeClient& client, const client::KubeClientOptions& server, const Value& review,
                 Completion<ApiResult<Value>> done) {
  const std::string target = client::PlaceOfServer(server.servers[0]).path.empty() ? "/" : "";
  client.Raw("POST", target, "application/json", "application/json", api::ToJson(review),
             [done = std::move(done)](const ApiResult<transport::HttpResponse>& answer) {
               if (!answer.ok()) return done(answer.error());
               if (answer->status < 200 || answer->status >= 300) {
                 return done(api::ApiStatus::FromHttp(answer->status, answer->body));
               }
               const Result<Value> read = api::ParseJson(answer->body);
               done(read.ok() ? ApiResult<Value>(*read) : api::ApiStatus::InternalError("the answer is no JSON"));
             });
}

Result<std::unique_ptr<TokenWebhook>> TokenWebhook::Create(runtime::Env& env, const TokenWebhookOptions& options) {
  std::unique_ptr<TokenWebhook> made(new TokenWebhook(env, options));
  auto client = client::KubeClient::Create(env, options.webhook.server);
  if (!client.ok()) return client.status();
  made->client_ = std::move(*client);
  return made;
}

void TokenWebhook::Review(const std::string& token, const std::vector<std::string>& audiences, Completion<Value> done) {
  const std::string name = NameOfQuestion(token, audiences);
  const auto known = known_.find(name);
  if (known != known_.end() && known->second.until > env_.Now()) return done(known->second.status);
  Value spec = Obj({{"token", token}});
  if (!audiences.empty()) spec = spec.With("audiences", Value::Array({audiences.begin(), audiences.end()}));
  const Value review = Obj({{"apiVersion", "authentication.k8s.io/" + options_.webhook.version},
                            {"kind", "TokenReview"},
                            {"metadata", Value::EmptyObject()},
                            {"spec", spec}});
  AskReviewer(*client_, options_.webhook.server, review,
              alive_.Wrap([this, name, done = std::move(done)](const ApiResult<Value>& answer) {
                if (!answer.ok()) {
                  env_.Log(runtime::Severity::kWarning, "apiserver",
                           "Failed to make webhook authenticator request: " + answer.error().message());
                  return done(Value::EmptyObject());
                }
                const Value status = (*answer)["status"];
                if (known_.size() >= kMostKnown) known_.clear();
                known_[name] = {status, env_.Now() + options_.kept};
                done(status);
              }));
}

}  // namespace kp::apiserver
