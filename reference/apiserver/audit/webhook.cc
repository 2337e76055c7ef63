// --audit-webhook-config-file: events go to another server, many at a time, or each while its request waits.
// Source: k8s.io/apiserver v0.37.3 plugin/pkg/audit/buffered and plugin/pkg/audit/webhook.
#include <algorithm>
#include <deque>
#include <utility>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/audit/sink.h"
#include "reference/client/server_place.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr int kMostTries = 5;
constexpr int64_t kGrowthInPercent = 150;  // of the pauses between them

class AuditWebhook : public AuditSink {
 public:
  AuditWebhook(runtime::Env& env, AuditWebhookOptions options, std::unique_ptr<client::KubeClient> client)
      : env_(env),
        options_(std::move(options)),
        client_(std::move(client)),
        tokens_(options_.burst),
        filled_(env.Now()),
        timer_(env) {}

  bool Take(const Value& event) override {
    Value kept = event;
    last_ = nullptr;
    if (waiting_.size() >= options_.most_waiting) {
      Complain("an event is lost: too many wait for the webhook");
    } else if (PrintedEvent(options_.truncation, kept).empty()) {
      Complain("event is too large even after truncating");
    } else if (options_.mode != Mode::kBatch) {
      last_ = std::make_shared<Waiter>();
      Send(ListOf({std::move(kept)}), 1, options_.first_retry, last_);
    } else {
      waiting_.push_back(std::move(kept));
      if (waiting_.size() >= options_.most_in_batch) {
        SendSome();
      } else if (!timer_.pending()) {
        timer_.Start(options_.longest_wait, [this] { SendSome(); });
      }
    }
    return true;
  }

  void AfterLast(const std::function<void(bool)>& then) override {
    if (last_ == nullptr) return then(true);
    *std::exchange(last_, nullptr) = then;
  }

 private:
  using Mode = AuditWebhookOptions::Mode;
  using Waiter = std::function<void(bool)>;

  static Value ListOf(std::vector<Value> events) {
    for (Value& event : events) event = event.Without("apiVersion").Without("kind");
    return api::Obj({{"apiVersion", "audit.k8s.io/v1"},
                     {"kind", "EventList"},
                     {"metadata", Value::EmptyObject()},
                     {"items", Value::Array(std::move(events))}});
  }

  void Complain(const std::string& what) { env_.Log(runtime::Severity::kError, "audit", what); }

  // How long until another batch may be sent.
  Duration Pause() {
    if (options_.batches_per_second <= 0) return {};
    const Time now = env_.Now();
    tokens_ = std::min<double>(options_.burst, tokens_ + Seconds(now - filled_) * options_.batches_per_second);
    filled_ = now;
    if (tokens_ >= 1) return {};
    return std::chrono::ceil<std::chrono::milliseconds>(
        std::chrono::duration<double>((1 - tokens_) / options_.batches_per_second));
  }

  void SendSome() {
    if (waiting_.empty()) return;
    if (const Duration pause = Pause(); pause > Duration(0)) return timer_.Start(pause, [this] { SendSome(); });
    tokens_ -= 1;
    std::vector<Value> batch;
    size_t bytes = 0;
    while (!waiting_.empty() && batch.size() < options_.most_in_batch) {
      if (options_.truncation.enabled) bytes += api::ToJson(waiting_.front()).size();
      if (!batch.empty() && bytes > options_.truncation.most_of_batch) break;
      batch.push_back(std::move(waiting_.front()));
      waiting_.pop_front();
    }
    Send(ListOf(std::move(batch)), 1, options_.first_retry, nullptr);
    timer_.Stop();
    if (waiting_.size() >= options_.most_in_batch) return SendSome();
    if (!waiting_.empty()) timer_.Start(options_.longest_wait, [this] { SendSome(); });
  }

  // `waiter` is null for a batch.
  void Send(const Value& list, int tries, Duration pause, const std::shared_ptr<Waiter>& waiter) {
    const auto on_answer = [this, list, tries, pause, waiter](const api::ApiResult<transport::HttpResponse>& answer) {
      const bool is_taken = answer.ok() && answer->status >= 200 && answer->status < 300;
      if (!is_taken && tries < kMostTries) {
        const auto again = [this, list, tries, pause, waiter] {
          Send(list, tries + 1, pause * kGrowthInPercent / 100, waiter);
        };
        env_.After(pause, alive_.Wrap(again));
        return;
      }
      if (!is_taken) {
        const api::ApiStatus why =
            answer.ok() ? api::ApiStatus::FromHttp(answer->status, answer->body) : answer.error();
        Complain(std::to_string(list["items"].size()) + " events are lost: " + why.message());
      }
      if (waiter != nullptr && *waiter) std::exchange(*waiter, nullptr)(is_taken || options_.mode != Mode::kStrict);
    };
    const std::string target = client::PlaceOfServer(options_.server.servers[0]).path.empty() ? "/" : "";
    client_->Raw("POST", target, "application/json", "application/json", api::ToJson(list), alive_.Wrap(on_answer));
  }

  runtime::Env& env_;
  const AuditWebhookOptions options_;
  const std::unique_ptr<client::KubeClient> client_;
  std::deque<Value> waiting_;
  std::shared_ptr<Waiter> last_;  // for the event that was taken last, where it is sent alone
  double tokens_;                 // batches that may be sent now
  Time filled_;                   // when they were counted
  runtime::Timer timer_;
  Alive alive_;
};

}  // namespace

Result<std::unique_ptr<AuditSink>> MakeAuditWebhook(runtime::Env& env, const AuditWebhookOptions& options) {
  auto client = client::KubeClient::Create(env, options.server);
  if (!client.ok()) return client.status();
  return std::unique_ptr<AuditSink>(std::make_unique<AuditWebhook>(env, options, std::move(*client)));
}

}  // namespace kp::apiserver
