#include "reference/kubelet/simulated/sim_pages.h"

#include <algorithm>
#include <utility>

#include "reference/base/strings.h"

namespace kp::kubelet {
namespace {

constexpr Duration kVisitLimit = 5s;
constexpr char kLinks[] = "<a href=\"/rewriteme\">test</a>";

std::string HeadOf(const transport::HttpRequest& request) {
  std::string head = request.method + " " + request.target + " HTTP/1.1\r\n";
  for (const auto& [name, value] : request.headers.fields()) head.append(name).append(": ").append(value) += "\r\n";
  return head;
}

}  // namespace

std::unique_ptr<SimPages> SimPages::Serve(runtime::Env& env, const std::string& address, std::string hostname,
                                          const PodFaults& faults, const PodPort& port) {
  auto pages = std::unique_ptr<SimPages>(new SimPages(std::move(hostname)));
  pages->server_ = std::make_unique<PodServer>(
      env, faults, port, [self = pages.get()](const transport::HttpRequest& request) { return self->Answer(request); });
  return pages->server_->http().Listen(address).ok() ? std::move(pages) : nullptr;
}

std::string SimPages::Resolve(const std::string& path) const {
  const auto told = told_.find(path);
  return told == told_.end() ? path : "/status/" + std::to_string(told->second);
}

int SimPages::StatusOf(const std::string& path) {
  std::string_view rest = path;
  if (ConsumePrefix(rest, "/status/")) return static_cast<int>(ParseInt(rest).value_or(404));
  if (ConsumePrefix(rest, "/set/")) {
    const size_t end = rest.find('/');
    if (end == std::string_view::npos) return 404;
    told_["/" + std::string(rest.substr(0, end))] = static_cast<int>(ParseInt(rest.substr(end + 1)).value_or(404));
    return 200;
  }
  const auto told = told_.find(path);
  return told == told_.end() ? 200 : told->second;
}

transport::HttpResponse SimPages::Answer(const transport::HttpRequest& request) {
  std::string_view target = request.target;
  if (ConsumePrefix(target, "/redirect?loc=")) {
    return {302, {{"content-type", "text/plain"}, {"location", std::string(target)}}, hostname_ + "\n"};
  }
  const int status = StatusOf(request.path);
  if (request.path == "/links") return {status, {{"content-type", "text/html"}}, kLinks};
  const std::string body = request.path == "/request" ? HeadOf(request) + "\n" : hostname_ + "\n";
  return {status, {{"content-type", "text/plain"}}, body};
}

std::string PageOfHook(const api::Value& handler) {
  const api::Value& get = handler["httpGet"];
  if (!get["host"].empty()) {
    const std::string path = get["path"].str();
    return get["host"].str() + ":" + std::to_string(get["port"].AsInt()) + (path.starts_with('/') ? "" : "/") + path;
  }
  const auto command = handler["exec"]["command"].items();
  const bool gets =
      command.size() == 3 && command[0].AsString().ends_with("testpod") && command[1] == api::Value("get");
  return gets ? command[2].str() : "";
}

void SimVisits::Get(const std::string& page, Completion<Status> done) {
  const size_t slash = std::min(page.find('/'), page.size());
  auto client = transport::HttpClient::Create(env_, {.endpoints = {page.substr(0, slash)}, .tls = {}, .http2 = false});
  CHECK(client.ok()) << client.status().ToString();
  const uint64_t id = ++last_;
  transport::HttpClient& asking = *(clients_[id] = std::move(*client));
  transport::HttpClientRequest request;
  request.target = slash == page.size() ? "/" : page.substr(slash);
  request.timeout = kVisitLimit;
  asking.Send(std::move(request), [this, id, done = std::move(done)](const Result<transport::HttpResponse>& answer) {
    env_.Post(alive_.Wrap([this, id] { clients_.erase(id); }));  // its code is on the stack
    done(answer.ok() && answer->status >= 400 ? Status(Code::kUnknown, "answered " + std::to_string(answer->status))
                                              : answer.status());
  });
}

}  // namespace kp::kubelet
