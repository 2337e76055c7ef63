#include "chaos/operators/faulty_api.h"

#include <algorithm>

#include "chaos/api/relayed_request.h"

namespace kp::chaos {
namespace {

using transport::Headers;

constexpr Duration kThrottleTime = 1s;
constexpr Duration kLate = 1s;

}  // namespace

// One request under way.
class FaultyApi::Relay : public transport::HttpStreamHandler {
 public:
  Relay(FaultyApi& api, uint64_t id, Call call) : api_(api), id_(id), call_(std::move(call)) {}

  void Begin(transport::HttpClient& client, std::string target) {
    transport::HttpClientRequest request;
    request.method = call_.request.method;
    request.target = std::move(target);
    request.headers = PassedOn(call_.request.headers);
    request.body = call_.request.body;
    request.timeout = Duration(0);
    call_.responder->OnClosed([this, here = std::weak_ptr<char>(here_)] {
      if (!here.expired()) End();
    });
    upstream_ = client.Stream(std::move(request), this);
  }

  void OnHeaders(int status, const Headers& headers) override {
    if (call_.write >= 0 && api_.AfterWrite(call_, status)) {
      dropped_ = true;
      return;
    }
    call_.responder->Start(status, PassedOn(headers));
  }

  void OnData(std::string_view bytes) override {
    if (dropped_) return;
    if (!api_.slow_ && late_.empty()) return call_.responder->Write(wire::Share(std::string(bytes)));
    if (!call_.watches) return call_.responder->Write(wire::Share(std::string(bytes)));
    api_.fired_ = true;
    late_.emplace_back(bytes);
    const std::weak_ptr<char> here = here_;
    api_.env_.After(kLate, [this, here] {
      if (here.expired()) return;
      call_.responder->Write(wire::Share(std::move(late_.front())));
      late_.pop_front();
    });
  }

  void OnEnd(const Status& status) override {
    if (!dropped_ && status.ok()) call_.responder->End();
    End();
  }

  const Call& call() const { return call_; }

 private:
  // Later: this may be called by what would be destroyed.
  void End() {
    api_.Later([&api = api_, id = id_] { api.relays_.erase(id); });
  }

  FaultyApi& api_;
  const uint64_t id_;
  Call call_;
  std::unique_ptr<transport::HttpCall> upstream_;
  std::deque<std::string> late_;
  bool dropped_ = false;
  std::shared_ptr<char> here_ = std::make_shared<char>();
};

Result<std::unique_ptr<FaultyApi>> FaultyApi::Start(runtime::Env& env, const client::KubeClientOptions& server,
                                                    runtime::Task kill) {
  std::unique_ptr<FaultyApi> api(new FaultyApi(env, std::move(kill)));
  auto client = transport::HttpClient::Create(env, {.endpoints = server.servers, .tls = server.tls, .user_agent = ""});
  if (!client.ok()) return client.status();
  api->process_ = std::move(*client);
  auto listener = transport::HttpServer::Create(
      env, {}, [api = api.get()](transport::HttpRequest request, std::shared_ptr<transport::HttpResponder> responder) {
        api->Handle(std::move(request), std::move(responder));
      });
  if (!listener.ok()) return listener.status();
  api->server_ = std::move(*listener);
  const Status listening = api->server_->Listen("127.0.0.1:0");
  if (!listening.ok()) return listening;
  return api;
}

FaultyApi::FaultyApi(runtime::Env& env, runtime::Task kill) : env_(env), kill_(std::move(kill)) {}

FaultyApi::~FaultyApi() = default;

void FaultyApi::BeginStep(const std::vector<TimedApiFault>& faults, const std::string& revision) {
  faults_ = faults;
  revision_ = revision;
  writes_.clear();
  last_write_ = env_.Now();
}

void FaultyApi::HoldEvents() {
  holds_ = true;
  CutWatches();
}

void FaultyApi::ReleaseEvents() {
  holds_ = false;
  for (Call& call : std::exchange(held_, {})) Handle(std::move(call.request), std::move(call.responder));
}

bool FaultyApi::IsDue(FaultKind fault, int write) {
  return std::ranges::any_of(faults_,
                             [&](const TimedApiFault& each) { return each.fault == fault && each.write == write; });
}

void FaultyApi::Handle(transport::HttpRequest request, std::shared_ptr<transport::HttpResponder> responder) {
  Call call{std::move(request), std::move(responder)};
  call.watches = call.request.Query("watch") == "true" || call.request.Query("watch") == "1";
  const bool reads = call.request.method == "GET";
  if (!last_new_path_ || (reads && paths_.insert(call.request.path).second)) last_new_path_ = env_.Now();
  if (call.watches && call.request.HasQuery("sendInitialEvents")) {
    return Refuse(*call.responder, 422, "Invalid", "sendInitialEvents: Forbidden: lists are not streamed here");
  }
  if (holds_ && reads && (call.watches || call.request.HasQuery("resourceVersion"))) {
    held_.push_back(std::move(call));
    return;
  }
  if (const auto expired = expired_.find(call.request.path); call.watches && expired != expired_.end()) {
    expired_.erase(expired);
    return Refuse(*call.responder, 410, "Expired", "too old resource version");
  }
  if (IsWrite(call.request)) {
    call.write = static_cast<int>(writes_.size());
    writes_.push_back({call.request.method, call.request.path});
    last_write_ = env_.Now();
  }
  if (!RefusesWrite(call)) Forward(std::move(call));
}

bool FaultyApi::RefusesWrite(const Call& call) {
  const int number = call.write + 1;
  if (number > 0 && IsDue(FaultKind::kConflict, number)) {
    fired_ = true;
    Refuse(*call.responder, 409, "Conflict",
           "the object has been modified; please apply your changes to the latest version");
    return true;
  }
  if (number > 0 && IsDue(FaultKind::kThrottle, number)) throttled_until_ = env_.Now() + kThrottleTime;
  if (call.watches || env_.Now() >= throttled_until_) return false;
  fired_ = true;
  Refuse(*call.responder, 429, "TooManyRequests", "too many requests, please try again later");
  return true;
}

void FaultyApi::Forward(Call call) {
  std::string target = TargetOf(call);
  const uint64_t id = next_relay_++;
  auto& relay = relays_[id] = std::make_unique<Relay>(*this, id, std::move(call));
  relay->Begin(*client_, std::move(target));
}

// A first list that any cache may answer is answered by one that is behind.
std::string FaultyApi::TargetOf(const Call& call) {
  std::string target = call.request.target;
  const std::string any = "resourceVersion=0";
  const size_t at = target.find(any);
  const bool lists = call.request.method == "GET" && !call.watches && at != target.npos;
  if (!lists || !stale_ || !listed_.insert(call.request.path).second) return target;
  if (const size_t match = target.find("&resourceVersionMatch="); match != target.npos) {
    target.erase(match, target.find('&', match + 1) - match);
  }
  return target.replace(target.find(any), any.size(), "resourceVersion=" + revision_ + "&resourceVersionMatch=Exact");
}

bool FaultyApi::AfterWrite(const Call& call, int status) {
  const int number = call.write + 1;
  if (static_cast<size_t>(call.write) < writes_.size()) writes_[call.write].status = status;
  if (IsDue(FaultKind::kLostAnswer, number)) {
    fired_ = true;
    Refuse(*call.responder, 504, "Timeout", "request did not complete within the allotted timeout");
    return true;
  }
  if (IsDue(FaultKind::kExpiredWatch, number)) {
    fired_ = true;
    Later([this] { CutWatches(); });
  }
  const bool stale = IsDue(FaultKind::kStaleReads, number);
  if (!stale && !IsDue(FaultKind::kCrash, number)) return false;
  fired_ = true;
  stale_ = stale;
  listed_.clear();
  Later(kill_);
  return true;
}

void FaultyApi::CutWatches() {
  std::vector<uint64_t> cut;
  for (const auto& [id, relay] : relays_) {
    if (!relay->call().watches) continue;
    expired_.insert(relay->call().request.path);
    cut.push_back(id);
  }
  fired_ = fired_ || !cut.empty();
  for (const uint64_t id : cut) relays_.erase(id);
}

void FaultyApi::Later(runtime::Task task) {
  env_.Post([here = std::weak_ptr<char>(here_), task = std::move(task)] {
    if (!here.expired()) task();
  });
}

}  // namespace kp::chaos
