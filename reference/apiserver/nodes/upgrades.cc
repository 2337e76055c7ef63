#include "reference/apiserver/nodes/upgrades.h"

#include <algorithm>
#include <utility>

#include "reference/base/strings.h"
#include "reference/transport/splice.h"

namespace kp::apiserver {
namespace {

// Before 1.34, client-go reads a WebSocket while it still creates its streams, and discards what comes for the missing
// ones: output and exit code of a short program. Other servers take long enough to start one.
// Source: kubernetes/kubernetes pull request 131203.
constexpr Duration kStreamCreation = 50ms;

// The user agent of a program does not say which release of client-go it has.
bool MayReadTooEarly(const transport::HttpRequest& request) {
  return request.headers.Get("sec-websocket-protocol").find("v5.channel.k8s.io") != std::string_view::npos &&
         request.headers.Get("user-agent").find(" kubernetes/") != std::string_view::npos;
}

}  // namespace

bool IsUpgrade(const transport::HttpRequest& request) {
  return std::ranges::any_of(request.headers.All("connection"),
                             [](std::string_view value) { return Lower(value).find("upgrade") != std::string::npos; });
}

transport::Headers AboutUpgrade(const transport::Headers& all) {
  transport::Headers headers;
  for (const auto& [name, value] : all.fields()) {
    const bool is_about = name == "connection" || name == "upgrade" || name == "x-stream-protocol-version" ||
                          name.starts_with("sec-websocket-");
    if (is_about) headers.Add(name, value);
  }
  return headers;
}

// From the request to the end of the joined connections.
class Upgrades::Conversation {
 public:
  Conversation(runtime::Env& env, SharedCall call, runtime::Task done)
      : env_(env), call_(std::move(call)), done_(std::move(done)), start_(env) {}
  // A client that left before its answer is counted as answered all the same.
  ~Conversation() {
    if (call_ && call_->on_answered) call_->Answer(api::ApiStatus::ServiceUnavailable("the client disconnected"));
  }

  void Start(UpgradeTarget target) {
    target_ = std::move(target);
    call_->responder->OnClosed(done_);
    dial_ = transport::DialUpgrade(env_, target_.address, target_.tls, std::move(target_.request),
                                   [this](Result<transport::UpgradeAnswer> answer) { OnAnswer(std::move(answer)); });
  }

 private:
  void OnAnswer(Result<transport::UpgradeAnswer> answer) {
    if (!answer.ok()) {
      target_.fail(*call_, answer.status());
    } else if (!answer->stream) {
      target_.refuse(*call_, answer->response);
    } else if (auto client = AcceptUpgrade(*call_->responder, AboutUpgrade(answer->response.headers))) {
      call_->Begin(101);
      audit_ = call_->audit;
      const bool waits = MayReadTooEarly(call_->request);
      call_.reset();
      splice_ = std::make_unique<transport::Splice>(std::move(client), std::move(answer->stream), done_);
      return waits ? start_.Start(kStreamCreation, [this] { splice_->Start(); }) : splice_->Start();
    } else {
      call_->Answer(api::ApiStatus::BadRequest("unable to upgrade: the connection does not speak HTTP/1.1"));
    }
    done_();
  }

  runtime::Env& env_;
  SharedCall call_;
  std::shared_ptr<AuditRecord> audit_;  // to the end
  const runtime::Task done_;
  UpgradeTarget target_;
  std::unique_ptr<transport::HttpCall> dial_;
  std::unique_ptr<transport::Splice> splice_;
  runtime::Timer start_;
};

Upgrades::Upgrades(runtime::Env& env) : env_(env) {}
Upgrades::~Upgrades() = default;

void Upgrades::Join(const SharedCall& call, UpgradeTarget target) {
  const uint64_t id = ++last_;
  // Later: it is told from inside of the conversation's own calls.
  auto done = alive_.Wrap([this, id] { env_.Post(alive_.Wrap([this, id] { conversations_.erase(id); })); });
  auto& conversation = conversations_[id];
  conversation = std::make_unique<Conversation>(env_, call, std::move(done));
  conversation->Start(std::move(target));
}

}  // namespace kp::apiserver
