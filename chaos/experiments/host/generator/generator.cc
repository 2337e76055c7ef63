#include "chaos/experiments/host/generator/generator.h"

#include <algorithm>

#include "chaos/agent/host/host_names.h"
#include "chaos/agent/host/node_load.h"
#include "chaos/experiments/host/generator/steady_load.h"
#include "chaos/experiments/runner/traffic/traffic_log.h"
#include "fixtures/host/secrets/sources.h"
#include "reference/base/network_error.h"
#include "reference/base/strings.h"
#include "reference/transport/handshake.h"

namespace kp::chaos {
namespace {

constexpr Duration kLookUpPeriod = 1s;
// The network of a new pod, and the rules for a new Service, may need a moment.
constexpr Duration kSearchTime = 10s;
constexpr Duration kStartTime = 30s;   // of a server without a readiness probe
constexpr Duration kLookUpTime = 40s;  // longer than CoreDNS caches that a name does not exist
constexpr Duration kSearchPause = 500ms;
constexpr Duration kSearchPoll = 5ms;
constexpr size_t kMostRedirects = 3;
constexpr size_t kLongestError = 300;
constexpr int64_t kMostResultCharacters = 500;
constexpr int64_t kNewConnectionsPerSecond = 250;

// Returns the path that a redirect leads to, or "" if it leads to another server.
std::string PathOfRedirect(std::string_view location, const TrafficRequest& request, const std::string& host) {
  const std::string origin = std::string(request.tls ? "https://" : "http://");
  if (!ConsumePrefix(location, origin + host)) ConsumePrefix(location, origin + host.substr(0, host.rfind(':')));
  const bool is_clean = std::ranges::all_of(location, [](char c) { return c > ' ' && c < 127; });
  const bool is_path = location.starts_with('/') && !location.starts_with("//");
  return is_clean && is_path ? std::string(location.substr(0, location.find('#'))) : "";
}

void AddResult(const CallResult& result, Duration at, int64_t rate, TrafficBatch& batch) {
  batch.pause = std::max(batch.pause, at - batch.to);
  batch.to = at;
  const char mark = result.error.empty() ? '.' : 'x';
  const int64_t place = batch.requests++ * std::min(rate, kMostResultCharacters) / rate;
  if (place == std::ssize(batch.results)) batch.results += mark;
  if (batch.results.back() != mark) batch.results.back() = 'p';
  if (result.error.empty()) {
    batch.slowest = std::max(batch.slowest, result.latency);
    batch.latencies.Add(result.latency);
    batch.bytes += result.bytes;
    batch.redirects += result.is_redirect ? 1 : 0;
    return;
  }
  if (batch.failed++ == 0) {
    batch.error = result.error;
    batch.timed_out = result.timed_out;
  }
  batch.cut += result.is_cut ? 1 : 0;
  batch.rejected += result.status != 0 && !result.is_unknown ? 1 : 0;
}

class Generator : public runtime::Actor {
 public:
  Generator(runtime::Env& env, GeneratorSettings settings, TrafficCredentials credentials,
            std::function<void(const std::string&)> print)
      : env_(env),
        settings_(std::move(settings)),
        credentials_(std::move(credentials)),
        print_(std::move(print)),
        began_(env.Now()),
        look_up_(env),
        next_(env) {
    if (IsHostName(transport::HostOfAddress(settings_.address))) {
      LookUp();
    } else {
      addresses_ = {settings_.address};
      Begin();
    }
  }

 private:
  // Like most clients, it keeps the old addresses if a lookup fails.
  void LookUp() {
    const auto found = std::make_shared<std::vector<std::string>>();
    const std::string name = transport::HostOfAddress(settings_.address);
    const auto work = [found, name] {
      if (auto addresses = AddressesOfHost(name); addresses.ok()) *found = *std::move(addresses);
    };
    env_.Compute(work, alive_.Wrap([this, found, name] {
      if (found->empty() && addresses_.empty() && env_.Now() - began_ > kLookUpTime)
        return Refuse("the name " + name + " cannot be resolved");
      look_up_.Start(kLookUpPeriod, [this] { LookUp(); });
      if (!found->empty()) OnAddresses(*found);
    }));
  }

  void OnAddresses(const std::vector<std::string>& found) {
    const bool is_first = addresses_.empty();
    addresses_.clear();
    const std::string port = settings_.address.substr(settings_.address.rfind(':'));
    for (const std::string& ip : found)
      addresses_.push_back((ip.find(':') == std::string::npos ? ip : "[" + ip + "]") + port);
    if (caller_) caller_->KeepOnly(addresses_);
    if (!is_first) return;
    began_ = env_.Now();
    Begin();
  }

  void Begin() {
    if (!settings_.tries_offline) return BeginRound();
    caller_ = MakeCommandCaller(env_, settings_, credentials_, CommandNetwork::kNone);
    Try([this](const CallResult& result) { result.error.empty() ? Refuse(kSucceedsOffline) : BeginRound(); });
  }

  void BeginRound() {
    left_.assign(settings_.requests.begin(), settings_.requests.end());
    errors_.clear();
    redirects_ = 0;
    TryNext();
  }

  void TryNext() {
    call_.reset();
    if (has_tls_) std::erase_if(left_, [](const TrafficRequest& each) { return !each.tls; });
    if (left_.empty()) {
      const bool may_be_starting = IsRefusedConnection(errors_.back());
      if (env_.Now() - began_ > (may_be_starting ? kStartTime : kSearchTime)) return Refuse(Join(errors_, "; "));
      return next_.Start(kSearchPause, [this] { BeginRound(); });
    }
    request_ = left_.front();
    left_.pop_front();
    auto caller = MakeCaller();
    if (!caller.ok()) return Refuse(caller.status().message());
    caller_ = std::move(*caller);
    if (settings_.requests.size() == 1 && !request_.may_be_redirected && redirects_ == 0) return Run();
    Try([this](const CallResult& result) { OnTried(result); });
  }

  Result<std::unique_ptr<TrafficCaller>> MakeCaller() {
    if (request_.protocol == Protocol::kTcp) return MakeTcpCaller(env_, settings_.timeout);
    if (request_.protocol == Protocol::kCommand)
      return MakeCommandCaller(env_, settings_, credentials_, CommandNetwork::kOfPod);
    return MakeHttpCaller(env_, settings_, request_, credentials_);
  }

  void Try(const std::function<void(const CallResult&)>& done) {
    call_ = caller_->Start(addresses_.front(), std::nullopt);
    AwaitTry(done);
  }

  void AwaitTry(const std::function<void(const CallResult&)>& done) {
    if (env_.Now() - call_->sent() > settings_.timeout) call_->Expire(settings_.timeout);
    if (!call_->result()) return next_.Start(kSearchPoll, [this, done] { AwaitTry(done); });
    const CallResult result = *call_->result();
    call_.reset();
    done(result);
  }

  void OnTried(const CallResult& result) {
    // A server error shows the right protocol, and a broken workload, which a health check must not hide.
    const bool is_broken = result.status >= 500 && result.status != 501 && result.status != 505;
    if ((result.error.empty() && !result.is_redirect) || is_broken) {
      // An earlier request may have failed only because the network was not ready, so a round must confirm this.
      const bool is_confirmed = errors_.empty() || std::exchange(found_once_, true);
      return is_confirmed ? Run() : BeginRound();
    }
    has_tls_ = has_tls_ || (request_.tls && (result.status != 0 || IsCertificateError(result.error)));
    const std::string path = PathOfRedirect(result.location, request_, settings_.host);
    if (request_.may_be_redirected && !path.empty() && redirects_++ < kMostRedirects) {
      left_.push_front(request_);
      left_.front().path = path;
    } else {
      errors_.push_back(request_.ToString() + ": " +
                        (result.is_redirect ? "the responses are redirects" : Shown(result.error)));
    }
    TryNext();
  }

  void Run() {
    if (settings_.requests.size() > 1 || request_.may_be_redirected) print_(TrafficLog::LineOf(request_));
    load_.emplace(env_, SteadyLoad::Options{.rate = static_cast<double>(settings_.rate),
                                            .timeout = settings_.timeout,
                                            .start = std::bind_front(&Generator::Send, this),
                                            .on_result = std::bind_front(&Generator::Record, this)});
  }

  std::unique_ptr<TrafficCall> Send(int64_t number) {
    const int64_t every = std::max<int64_t>(2, settings_.rate / kNewConnectionsPerSecond);
    const bool is_new = settings_.connections == "new" || (settings_.connections == "both" && number % every == 0);
    const int64_t turn = is_new ? number - persistent_ : persistent_++;
    const int64_t count = std::ssize(addresses_);
    const int64_t clients = std::max<int64_t>(settings_.clients / count, 1);
    return caller_->Start(addresses_[static_cast<size_t>(turn % count)],
                          is_new ? std::nullopt : std::optional(turn / count % clients));
  }

  void Record(Duration at, const CallResult& result) {
    AddResult(result, at, settings_.rate, batch_);
    if (batch_.requests < settings_.rate) return;
    batch_.error = Shown(batch_.error);
    batch_.load = node_load_.PerCpu();
    print_(std::exchange(batch_, {.from = at, .to = at}).ToLine());
  }

  // It keeps running, because the runner reads only the log of a ready pod.
  void Refuse(const std::string& why) { print_(TrafficLog::LineOfRefusal(why)); }

  std::string Shown(const std::string& error) const {
    const bool lacks_ca = credentials_.tls.ca_pem.empty() && !credentials_.headers.empty() && IsCertificateError(error);
    return fixtures::RedactedExcerpt(error, redaction_).substr(0, kLongestError) +
           (lacks_ca ? "; to send credentials, name a TLS Secret with the server's CA in ca.crt" : "");
  }

  runtime::Env& env_;
  const GeneratorSettings settings_;
  const TrafficCredentials credentials_;
  const fixtures::Redaction redaction_ = credentials_.ToRedaction();
  const std::function<void(const std::string&)> print_;
  Time began_;
  std::vector<std::string> addresses_;
  std::deque<TrafficRequest> left_;  // of this round
  std::vector<std::string> errors_;  // the same
  size_t redirects_ = 0;
  bool found_once_ = false;
  bool has_tls_ = false;  // credentials must then not be sent without it
  TrafficRequest request_;
  std::unique_ptr<TrafficCaller> caller_;
  std::unique_ptr<TrafficCall> call_;
  int64_t persistent_ = 0;  // the calls that have used a persistent connection
  TrafficBatch batch_;
  std::optional<SteadyLoad> load_;
  NodeLoad node_load_;
  runtime::Timer look_up_;
  runtime::Timer next_;
  Alive alive_;
};

}  // namespace

Result<std::unique_ptr<runtime::Actor>> StartGenerator(runtime::Env& env, const GeneratorSettings& settings,
                                                       std::function<void(const std::string&)> print) {
  auto credentials = TrafficCredentials::Read(settings.directory);
  if (!credentials.ok()) return credentials.status();
  return std::unique_ptr<runtime::Actor>(
      std::make_unique<Generator>(env, settings, *std::move(credentials), std::move(print)));
}

}  // namespace kp::chaos
