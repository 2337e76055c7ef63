// Admission webhooks of tests: servers beside the cluster, and their configurations.
#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "conformance/behaviours/api/relayed_service.h"
#include "conformance/behaviours/objects.h"
#include "fixtures/servers/webhook_server.h"

namespace kp::conformance {

using fixtures::WebhookAnswer;

// AdmissionReviews that answer `question`.
WebhookAnswer Allow(const Value& question);
WebhookAnswer Deny(const Value& question, const Value& status = Value());
WebhookAnswer Change(const Value& question, const Value& json_patch);
// A JSON patch that sets a key of a ConfigMap which has data.
Value SetKey(std::string_view key, std::string_view value);

// An element of `webhooks` without its clientConfig, for requests about `resources` of the core group in the test's
// namespace. All others would be slowed down, or worse.
Value HookFor(Context& t, std::string_view name, const Value& operations, const Value& resources);

// A server that keeps what it was asked.
class OwnWebhook {
 public:
  using Decide = std::function<WebhookAnswer(const Value& question)>;
  OwnWebhook(Context& t, Decide decide, const std::string& service = "");

  // A URL, or a Service where the cluster needs a relay.
  Value ClientConfig(const std::string& path) const;
  // HookFor with the clientConfig of this server.
  Value Hook(std::string_view name, const Value& operations, const Value& resources) const;
  const fixtures::WebhookServer& server() const { return *server_; }
  const std::deque<Value>& questions() const { return *questions_; }
  void Forget() { questions_->clear(); }

 private:
  Context& t_;
  std::shared_ptr<std::deque<Value>> questions_ = std::make_shared<std::deque<Value>>();
  std::unique_ptr<fixtures::WebhookServer> server_;
  std::unique_ptr<RelayedService> relay_;
};

enum class WebhookKind : unsigned char { kMutating, kValidating };
// A configuration of these webhooks, which is deleted at the end; its name. `stem` decides who comes first.
std::string Configure(Context& t, WebhookKind kind, const Value& webhooks, std::string_view stem = "hooks");

// What a new object meets; OK when it is accepted. Nothing is stored, and a failure is no reason to try again.
api::ApiStatus RefusalOf(Context& t, const client::Resource& resource, const Value& object);
// Tries until an object of this kind is refused, or changed: all servers know the configuration a moment after it was
// written. Nothing is stored.
api::ApiStatus AwaitWebhookRefusal(Context& t, const client::Resource& resource, const Value& object);
Value AwaitChange(Context& t, const Value& config_map);
// Waits until a ConfigMap is accepted as it is.
void AwaitNoWebhook(Context& t);

}  // namespace kp::conformance
