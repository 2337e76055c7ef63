#include "conformance/compare/api_servers.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "reference/base/strings.h"
#include "reference/client/server_place.h"
#include "reference/transport/http.h"

namespace kp::conformance {
namespace {

using requests::Answer;
using requests::Both;
using requests::Call;

constexpr Duration kCallBudget = 40s;
// How long the events of one server may come after those of the other.
constexpr Duration kWatchBudget = 2s;
// Servers that have too much to do say when to come back.
constexpr int kMostTries = 5;
constexpr int64_t kLongestPause = 10;

class OpenWatch : public transport::HttpStreamHandler {
 public:
  void Open(transport::HttpClient& client, transport::HttpClientRequest request) {
    call_ = client.Stream(std::move(request), this);
  }
  // Taken, or refused with its whole answer.
  bool begun() const { return answer_.status == 200 || ended_; }
  const Answer& answer() const { return answer_; }

 private:
  void OnHeaders(int status, const transport::Headers& headers) override {
    answer_.status = status;
    answer_.headers = headers;
  }
  void OnData(std::string_view bytes) override { answer_.body += bytes; }
  void OnEnd(const Status& status) override {
    ended_ = true;
    if (answer_.status == 0) answer_.body = status.ToString();
  }

  Answer answer_;
  bool ended_ = false;
  std::unique_ptr<transport::HttpCall> call_;
};

class PosixApiServers : public ApiServers {
 public:
  PosixApiServers(runtime::posix::PosixEnv& env, Both<std::unique_ptr<transport::HttpClient>> clients,
                  Both<ApiServer> servers)
      : env_(env), clients_(std::move(clients)), servers_(std::move(servers)) {}

  std::string Name(size_t side) const override { return servers_[side].name; }

  Both<Answer> Ask(const Both<Call>& calls) override {
    Both<Answer> answers = AskOnce(calls);
    Both<Call> again = calls;
    for (int tries = 1; tries < kMostTries; ++tries) {
      for (size_t side : {0, 1}) {
        const bool repeats = !again[side].method.empty() && IsPutOff(side, answers[side]);
        if (!repeats) again[side].method.clear();
      }
      if (again[0].method.empty() && again[1].method.empty()) break;
      const Both<Answer> later = AskOnce(again);
      for (size_t side : {0, 1}) {
        if (!again[side].method.empty()) answers[side] = later[side];
      }
    }
    return answers;
  }

  Both<Answer> Watch(const Both<Call>& calls) override {
    auto& watch = watches_.emplace_back();
    for (size_t side : {0, 1}) {
      watch[side] = std::make_unique<OpenWatch>();
      watch[side]->Open(*clients_[side], RequestOf(side, calls[side]));
    }
    const Status status = env_.RunUntil([&] { return watch[0]->begun() && watch[1]->begun(); }, kCallBudget);
    for (size_t side : {0, 1}) {
      for (int tries = 1; tries < kMostTries && IsPutOff(side, Answer(watch[side]->answer())); ++tries) {
        watch[side] = std::make_unique<OpenWatch>();
        watch[side]->Open(*clients_[side], RequestOf(side, calls[side]));
        (void)env_.RunUntil([&] { return watch[side]->begun(); }, kCallBudget);
      }
    }
    Both<Answer> answers;
    for (size_t side : {0, 1}) {
      answers[side] = watch[side]->answer();
      if (answers[side].status == 200) answers[side].body.clear();  // events, which EndWatches returns
      if (answers[side].status == 0 && answers[side].body.empty()) answers[side].body = status.ToString();
    }
    return answers;
  }

  void Rest(Duration time) override { env_.RunFor(time); }

  Bodies EndWatches(const std::function<bool(const Bodies&)>& complete) override {
    const auto bodies = [&] {
      Bodies all;
      for (const auto& watch : watches_) all.push_back({watch[0]->answer().body, watch[1]->answer().body});
      return all;
    };
    if (watches_.empty()) return {};
    (void)env_.RunUntil([&] { return complete(bodies()); }, kWatchBudget).ok();
    Bodies all = bodies();
    watches_.clear();
    return all;
  }

 private:
  // Whether the server did nothing and may do it now: it was busy, or knows the user again.
  bool IsPutOff(size_t side, const Answer& answer) {
    if (answer.status == 429) {
      const int64_t seconds = ParseInt(answer.headers.Get("retry-after")).value_or(1);
      env_.RunFor(std::chrono::seconds(std::clamp<int64_t>(seconds, 0, kLongestPause)));
      return true;
    }
    if (answer.status != 401 || !servers_[side].log_in) return false;
    const Result<client::KubeClientOptions> fresh = servers_[side].log_in();
    client::KubeClientOptions& options = servers_[side].options;
    if (!fresh.ok() || fresh->bearer_token == options.bearer_token) return false;
    options.bearer_token = fresh->bearer_token;
    return true;
  }

  Both<Answer> AskOnce(const Both<Call>& calls) {
    using Answers = Both<std::optional<Answer>>;
    const auto answers = std::make_shared<Answers>();
    for (size_t side : {0, 1}) {
      if (calls[side].method.empty()) {
        (*answers)[side] = Answer{};
        continue;
      }
      clients_[side]->Send(RequestOf(side, calls[side]), [answers, side](Result<transport::HttpResponse> response) {
        (*answers)[side] = response.ok() ? Answer{response->status, response->headers, response->body}
                                         : Answer{0, {}, response.status().message()};
      });
    }
    const Status status = env_.RunUntil([&] { return (*answers)[0] && (*answers)[1]; }, kCallBudget);
    const Answer none{0, {}, "no answer " + status.message()};
    return {(*answers)[0].value_or(none), (*answers)[1].value_or(none)};
  }

  transport::HttpClientRequest RequestOf(size_t side, const Call& call) const {
    const client::KubeClientOptions& options = servers_[side].options;
    transport::HttpClientRequest request{.method = call.method,
                                         .target = client::PlaceOfServer(options.servers[0]).path + call.target,
                                         .headers = {},
                                         .body = call.body};
    // tls-server-name is only for TLS.
    if (!options.tls.server_name.empty())
      request.headers.Add("host", client::PlaceOfServer(options.servers[0]).address);
    request.headers.Add("accept", call.accept);
    if (!call.content_type.empty()) request.headers.Add("content-type", call.content_type);
    if (!options.bearer_token.empty()) request.headers.Add("authorization", "Bearer " + options.bearer_token);
    if (!options.impersonate_user.empty()) request.headers.Add("impersonate-user", options.impersonate_user);
    for (const std::string& group : options.impersonate_groups) request.headers.Add("impersonate-group", group);
    return request;
  }

  runtime::posix::PosixEnv& env_;
  Both<std::unique_ptr<transport::HttpClient>> clients_;
  Both<ApiServer> servers_;
  std::vector<Both<std::unique_ptr<OpenWatch>>> watches_;
};

}  // namespace

Result<std::unique_ptr<ApiServers>> ApiServers::Create(runtime::posix::PosixEnv& env, Both<ApiServer> servers) {
  Both<std::unique_ptr<transport::HttpClient>> clients;
  for (size_t side : {0, 1}) {
    const client::KubeClientOptions& options = servers[side].options;
    transport::HttpClientOptions http;
    http.endpoints = {client::PlaceOfServer(options.servers[0]).address};
    http.tls = options.tls;
    http.http2 = options.http2;
    if (http.tls.alpn.empty()) http.tls.alpn = {"h2", "http/1.1"};
    auto client = transport::HttpClient::Create(env, http);
    if (!client.ok()) return Status(client.status().code(), servers[side].name + ": " + client.status().message());
    clients[side] = std::move(*client);
  }
  return std::unique_ptr<ApiServers>(new PosixApiServers(env, std::move(clients), std::move(servers)));
}

}  // namespace kp::conformance
