#include "bindings/tools/bench/api_load.h"

#include <algorithm>
#include <optional>

namespace kp::cli {
namespace {

constexpr size_t kApiConnections = 16;
constexpr Duration kLoadPatience = 20min;

}  // namespace

// Sends one request after the other.
class ApiLoad::Client final : public transport::HttpStreamHandler {
 public:
  using Next = std::function<std::optional<transport::HttpClientRequest>()>;

  Client(ApiLoad& load, transport::HttpClient& connection, Next next)
      : load_(load), connection_(connection), next_(std::move(next)) {
    SendNext();
  }
  bool is_done() const { return call_ == nullptr; }

 private:
  void SendNext() {
    std::optional<transport::HttpClientRequest> request = next_();
    if (request) request->timeout = kLoadPatience;
    call_ = request ? connection_.Stream(std::move(*request), this) : nullptr;
  }
  void OnHeaders(int status, const transport::Headers&) override { status_ = status; }
  void OnData(std::string_view bytes) override {
    load_.received_bytes_ += bytes.size();
    if (status_ > 201) refusal_ += bytes;
  }
  void OnEnd(const Status& status) override {
    if (!status.ok()) load_.failure_ = status;
    if (status_ > 201) load_.failure_ = {Code::kUnknown, "status " + std::to_string(status_) + ": " + refusal_};
    load_.env_.Post(alive_.Wrap([this] { SendNext(); }));
  }

  ApiLoad& load_;
  transport::HttpClient& connection_;
  Next next_;
  std::unique_ptr<transport::HttpCall> call_;
  int status_ = 0;
  std::string refusal_;
  Alive alive_;
};

class ApiLoad::Watcher final : public transport::HttpStreamHandler {
 public:
  Watcher(ApiLoad& load, transport::HttpClient& connection, const std::string& target)
      : load_(load), call_(connection.Stream({.target = target}, this)) {}

 private:
  void OnHeaders(int status, const transport::Headers&) override {
    ++load_.open_watches_;
    if (status != 200) load_.failure_ = {Code::kUnknown, "a watch got the status " + std::to_string(status)};
  }
  void OnData(std::string_view bytes) override {
    load_.received_bytes_ += bytes.size();
    for (size_t at = bytes.find('\n'); at != std::string_view::npos; at = bytes.find('\n', at + 1)) ++load_.events_;
  }
  void OnEnd(const Status&) override { load_.failure_ = {Code::kUnknown, "the server ended a watch"}; }

  ApiLoad& load_;
  std::unique_ptr<transport::HttpCall> call_;
};

ApiLoad::ApiLoad(runtime::posix::PosixEnv& env) : env_(env) {}
ApiLoad::~ApiLoad() = default;

Result<std::unique_ptr<ApiLoad>> ApiLoad::Create(runtime::posix::PosixEnv& env,
                                                 const transport::HttpClientOptions& options) {
  std::unique_ptr<ApiLoad> load(new ApiLoad(env));
  while (load->connections_.size() < kApiConnections) {
    auto connection = transport::HttpClient::Create(env, options);
    if (!connection.ok()) return connection.status();
    load->connections_.push_back(std::move(*connection));
  }
  return load;
}

Status ApiLoad::Await(const std::function<bool()>& is_done, const std::string& what) {
  if (env_.RunUntil([&] { return !failure_.ok() || is_done(); }, kLoadPatience).ok()) return failure_;
  return {Code::kDeadlineExceeded, "timed out while waiting for " + what};
}

Result<int64_t> ApiLoad::Run(const Plan& plan) {
  int64_t sent = 0;
  const Time end = env_.Now() + plan.duration;
  const auto next = [&]() -> std::optional<transport::HttpClientRequest> {
    if (plan.requests > 0 ? sent == plan.requests : env_.Now() >= end) return std::nullopt;
    return plan.request(sent++);
  };
  std::vector<std::unique_ptr<Client>> clients(static_cast<size_t>(plan.clients));
  for (size_t i = 0; i < clients.size(); ++i) {
    clients[i] = std::make_unique<Client>(*this, *connections_[i % kApiConnections], next);
  }
  const Status status = Await([&] { return std::ranges::all_of(clients, &Client::is_done); }, "responses");
  return status.ok() ? Result<int64_t>(sent) : status;
}

Result<std::string> ApiLoad::Get(const std::string& target) {
  const auto response = std::make_shared<std::optional<Result<transport::HttpResponse>>>();
  connections_[0]->Send({.target = target}, [response](const auto& given) { *response = given; });
  if (Status status = Await([&] { return response->has_value(); }, target); !status.ok()) return status;
  const Result<transport::HttpResponse>& given = **response;
  if (!given.ok()) return given.status();
  return given->status == 200 ? Result<std::string>(given->body) : Status(Code::kUnknown, given->body);
}

Status ApiLoad::OpenWatches(const std::string& target, int count) {
  events_ = open_watches_ = 0;
  for (size_t i = 0; i < static_cast<size_t>(count); ++i) {
    watchers_.push_back(std::make_unique<Watcher>(*this, *connections_[i % kApiConnections], target));
  }
  return Await([&] { return open_watches_ == count; }, "watches");
}

Status ApiLoad::AwaitEvents(int64_t count) {
  const Status status = Await([&] { return events_ >= count; }, "events");
  watchers_.clear();
  return status;
}

}  // namespace kp::cli
