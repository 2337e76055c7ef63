#include "reference/client/patient_client.h"

#include <optional>
#include <utility>
#include <vector>

#include "reference/client/client_options.h"
#include "reference/client/exec_call.h"
#include "reference/client/paging.h"
#include "reference/client/refusal.h"

namespace kp::client {
namespace {

using api::ApiResult;
using api::ApiStatus;
using api::Value;
using transport::HttpResponse;

constexpr int kMostTries = 10;
constexpr int kMostLostReads = 3;
// Whoever is refused again so soon after a renewal has no right to be here.
constexpr Duration kBetweenRenewals = 1min;
// Credentials that the server has accepted may have expired since. A 401 can also come from a proxied pod, though.
constexpr Duration kShortestLifetime = 5s;

const ApiStatus& RefusalIn(const ApiResult<Value>& answer) { return answer.error(); }
ApiStatus RefusalIn(const ApiResult<HttpResponse>& answer) { return answer.ok() ? RefusalOf(*answer) : answer.error(); }
bool IsRefused(const ApiResult<Value>& answer) { return !answer.ok(); }
bool IsRefused(const ApiResult<HttpResponse>& answer) { return !answer.ok() || answer->status >= 400; }

// Of one request.
struct Tries {
  bool is_read = false;
  int lost = 0;
  int count = 1;
  size_t client = 0;  // by which it was sent
};

class PatientClient final : public KubeClient, public StreamingClient, public KeepsOptions {
 public:
  PatientClient(runtime::Env& env, std::unique_ptr<KubeClient> client, Renewal renew)
      : env_(env), renew_(std::move(renew)) {
    clients_.push_back(std::move(client));
  }

  const KubeClientOptions* options() const override { return OptionsOf(*clients_.back()); }

  void Get(const ObjectRef& ref, ObjectDone done) override {
    Ask<Value>([ref](KubeClient& client, ObjectDone told) { client.Get(ref, std::move(told)); }, done,
               {.is_read = true});
  }
  void List(const ObjectRef& ref, const ListOptions& options, ObjectDone done) override {
    const bool names_version = !options.resource_version.empty() && options.resource_version != "0";
    if (options.limit > 0 || !options.continue_token.empty() || names_version) return ListOnce(ref, options, done);
    const auto request = [this, ref, options](const std::string& token, const ObjectDone& on_page) {
      ListOptions page = token.empty() ? options : ListOptions{options.label_selector, options.field_selector};
      page.limit = kListPageSize;
      page.continue_token = token;
      ListOnce(ref, page, on_page);
    };
    JoinPages(request, std::move(done));
  }
  void Create(const ObjectRef& ref, const Value& object, const WriteOptions& options, ObjectDone done) override {
    Ask<Value>([=](KubeClient& client, ObjectDone told) { client.Create(ref, object, options, std::move(told)); },
               done);
  }
  void Update(const ObjectRef& ref, const Value& object, const WriteOptions& options, ObjectDone done) override {
    Ask<Value>([=](KubeClient& client, ObjectDone told) { client.Update(ref, object, options, std::move(told)); },
               done);
  }
  void Patch(const ObjectRef& ref, PatchType type, const Value& patch, const WriteOptions& options,
             ObjectDone done) override {
    Ask<Value>([=](KubeClient& client, ObjectDone told) { client.Patch(ref, type, patch, options, std::move(told)); },
               done);
  }
  void Delete(const ObjectRef& ref, const DeleteOptions& options, ObjectDone done) override {
    Ask<Value>([=](KubeClient& client, ObjectDone told) { client.Delete(ref, options, std::move(told)); }, done);
  }
  void Raw(const std::string& method, const std::string& target, const std::string& content_type,
           const std::string& accept, std::string body, Completion<ApiResult<HttpResponse>> done) override {
    Ask<HttpResponse>(
        [=, body = std::move(body)](KubeClient& client, Completion<ApiResult<HttpResponse>> told) {
          client.Raw(method, target, content_type, accept, body, std::move(told));
        },
        done, {.is_read = method == "GET"});
  }
  void Exec(const ExecRequest& request, ObjectDone done) override {
    Ask<Value>([=](KubeClient& client, ObjectDone told) { client::Exec(client, request, std::move(told)); }, done);
  }
  std::unique_ptr<transport::HttpCall> DialWebSocket(const std::string& target, const std::string& protocols,
                                                     UpgradeDone done) override {
    return std::make_unique<PatientDial>(*this, target, protocols, done);
  }
  // Whoever sent the request decides whether it is worth another try.
  std::unique_ptr<transport::HttpCall> Relay(transport::HttpClientRequest request,
                                             transport::HttpStreamHandler* handler) override {
    return client::Relay(*clients_.back(), std::move(request), handler);
  }
  std::unique_ptr<KubeWatch> Watch(const ObjectRef& ref, const WatchOptions& options,
                                   KubeWatchHandler* handler) override {
    return std::make_unique<PatientWatch>(*this, ref, options, handler);
  }

 private:
  // Asks again where nothing has come before the refusal.
  class PatientWatch final : public KubeWatch, private KubeWatchHandler {
   public:
    PatientWatch(PatientClient& client, ObjectRef ref, WatchOptions options, KubeWatchHandler* handler)
        : client_(client), ref_(std::move(ref)), options_(std::move(options)), handler_(handler), next_(client.env_) {
      Open();
    }

   private:
    void Open() {
      tries_.client = client_.clients_.size();
      watch_ = client_.clients_.back()->Watch(ref_, options_, this);
    }
    void OnEvent(EventType type, Value object) override {
      has_begun_ = true;
      handler_->OnEvent(type, std::move(object));
    }
    void OnEnd(const ApiStatus& status) override {
      const std::optional<Duration> pause =
          has_begun_ || status.ok() ? std::nullopt : client_.PauseAfter(status, tries_);
      if (!pause) return handler_->OnEnd(status);
      next_.Start(*pause, [this] { Open(); });
    }

    PatientClient& client_;
    const ObjectRef ref_;
    const WatchOptions options_;
    KubeWatchHandler* handler_;
    Tries tries_{.is_read = true};
    bool has_begun_ = false;
    std::unique_ptr<KubeWatch> watch_;
    runtime::Timer next_;
  };

  class PatientDial final : public transport::HttpCall {
   public:
    PatientDial(PatientClient& client, std::string target, std::string protocols, UpgradeDone done)
        : client_(client),
          target_(std::move(target)),
          protocols_(std::move(protocols)),
          done_(std::move(done)),
          next_(client.env_) {
      Dial();
    }

   private:
    void Dial() {
      tries_.client = client_.clients_.size();
      dial_ = client::DialWebSocket(*client_.clients_.back(), target_, protocols_,
                                    [this](Result<transport::UpgradeAnswer> answer) { OnAnswer(std::move(answer)); });
    }
    void OnAnswer(Result<transport::UpgradeAnswer> answer) {
      const bool refused = answer.ok() && answer->stream == nullptr;
      const std::optional<Duration> pause =
          refused ? client_.PauseAfter(RefusalOf(answer->response), tries_) : std::nullopt;
      if (pause) return next_.Start(*pause, [this] { Dial(); });
      const auto done = std::exchange(done_, nullptr);  // which may end the call
      done(std::move(answer));
    }

    PatientClient& client_;
    const std::string target_;
    const std::string protocols_;
    UpgradeDone done_;
    Tries tries_;
    std::unique_ptr<transport::HttpCall> dial_;
    runtime::Timer next_;
  };

  void ListOnce(const ObjectRef& ref, const ListOptions& options, const ObjectDone& done) {
    Ask<Value>([=](KubeClient& client, ObjectDone told) { client.List(ref, options, std::move(told)); }, done,
               {.is_read = true});
  }

  template <typename T>
  using Call = std::function<void(KubeClient&, Completion<ApiResult<T>>)>;

  template <typename T>
  void Ask(const Call<T>& call, const Completion<ApiResult<T>>& done, Tries tries = {}) {
    tries.client = clients_.size();
    call(*clients_.back(), alive_.Wrap([this, call, done, tries](ApiResult<T> answer) mutable {
      if (!IsRefused(answer)) accepted_ = std::max(accepted_, tries.client);
      const std::optional<Duration> pause =
          IsRefused(answer) ? PauseAfter(RefusalIn(answer), tries) : std::optional<Duration>();
      if (!pause) return done(std::move(answer));
      env_.After(*pause, alive_.Wrap([this, call, done, tries] { Ask<T>(call, done, tries); }));
    }));
  }

  // When the request is worth another try; nothing where the refusal stands.
  std::optional<Duration> PauseAfter(const ApiStatus& refusal, Tries& tries) {
    if (tries.count++ >= kMostTries) return std::nullopt;
    const bool is_lost = IsUnreachable(refusal) && refusal.message().find("connection lost") != std::string::npos;
    if (is_lost && tries.is_read && ++tries.lost <= kMostLostReads) return Duration(0);
    if (refusal.code() == 429 && refusal.retry_after_seconds() > 0) {
      return std::chrono::seconds(refusal.retry_after_seconds());
    }
    const bool is_renewed = refusal.code() == 401 && (clients_.size() > tries.client || Renew());
    return is_renewed ? std::optional(Duration(0)) : std::nullopt;
  }

  bool Renew() {
    const Time now = env_.Now();
    const Duration pause = accepted_ == clients_.size() ? kShortestLifetime : kBetweenRenewals;
    if (!renew_ || (renewed_ && now < *renewed_ + pause)) return false;
    renewed_ = now;
    auto renewed = renew_();
    if (renewed.ok()) clients_.push_back(std::move(*renewed));
    return renewed.ok();
  }

  runtime::Env& env_;
  const Renewal renew_;
  std::vector<std::unique_ptr<KubeClient>> clients_;  // the last one is in use; others have calls under way
  std::optional<Time> renewed_;
  size_t accepted_ = 0;  // the newest client, counted from 1, whose request has succeeded
  Alive alive_;
};

}  // namespace

std::unique_ptr<KubeClient> MakePatient(runtime::Env& env, std::unique_ptr<KubeClient> client, Renewal renew) {
  return std::make_unique<PatientClient>(env, std::move(client), std::move(renew));
}

}  // namespace kp::client
