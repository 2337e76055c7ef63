#include "reference/addons/ingress/forwarding.h"

#include <utility>

#include "reference/addons/ingress/mirror.h"

namespace kp::ingress {
namespace {

constexpr Duration kDialTimeout = 2s;
constexpr Duration kDialBudget = 5s;  // of all attempts
constexpr Duration kAvoidance = 5s;   // of an endpoint that took no connection
// When all endpoints refuse, the table may be a moment behind a rollout.
constexpr Duration kWaitForEndpoints = 100ms;
constexpr int kMaxWaits = 10;
// A request that crashes its backend must not crash all of them.
constexpr int kMaxSends = 4;
constexpr size_t kMaxRepeatable = 128 * 1024;
// Servers close idle connections after as little as two seconds, and a request that meets the close is lost unless it
// can be repeated.
constexpr Duration kMaxIdleForUnrepeatable = 1s;
// From the last byte of the request to the head of the response.
constexpr Duration kResponseTimeout = 60s;

}  // namespace

void Forwarding::Start(Request request, const Client& client) {
  is_head_ = request.method == std::string_view("HEAD");
  const Result<Destination> destination = Resolve(request);
  if (!destination.ok()) return Refuse(400, destination.status().message());
  Follow(Route(request, *destination, client), request);
}

Decision Forwarding::Route(const Request& request, const Destination& destination, const Client& client) {
  if (client.port.empty()) {
    const std::string* backend = routing_.table.Route(destination.host, destination.path);
    if (backend == nullptr) return {404, "no Ingress has a rule for this host and path"};
    return {.backend = *backend, .head = HeadForBackend(request, client)};
  }
  const Port* port = Lookup(routing_.table.ports, client.port);
  if (port == nullptr || port->tls != client.tls) return {404, "the listener of this connection no longer exists"};
  return Decide(*port, request, destination, client, routing_.random);
}

void Forwarding::Follow(Decision decision, const Request& request) {
  is_head_ = request.method == std::string_view("HEAD");
  changes_ = std::move(decision.response);
  if (decision.status != 0) return Refuse(decision.status, decision.why);
  for (std::string& backend : decision.mirrors) {
    mirrors_.push_back(Mirror::Start(routing_, request, std::move(backend), decision.head));
  }
  has_own_timeout_ = decision.timeout.has_value();
  if (decision.timeout > Duration(0)) {
    deadline_.Start(*decision.timeout, [this] { Refuse(504, "the timeout of the HTTPRoute has passed"); });
  }
  backend_ = std::move(decision.backend);
  request_ = std::move(decision.head);
  repeatable_ = IsIdempotent(request.method) && request.length.value_or(0) < kMaxRepeatable;
  chunked_ = request.chunked;
  upgrade_ = request.upgrade;
  started_ = routing_.env.Now();
  Connect();
}

bool Forwarding::Upload(std::string_view body, More more) {
  for (const std::weak_ptr<Mirror>& each : mirrors_) {
    if (const std::shared_ptr<Mirror> mirror = each.lock()) mirror->Upload(body, more);
  }
  if (finished_) return true;
  uploaded_ = more == More::kNone;
  if (chunked_) {
    wire::AppendHttp1Chunk(body, &request_);
    if (uploaded_) request_.append(wire::kHttp1LastChunk);
  } else {
    request_.append(body);
  }
  if (stream_ != nullptr) {
    Flush();
  } else if (request_.size() > kMaxRepeatable) {
    upload_paused_ = true;
  }
  return !upload_paused_;
}

// Later attempts take no idle connection: it may be as dead as the one that failed.
void Forwarding::Connect() {
  const bool is_first = attempts_++ == 0;
  endpoint_ = routing_.balancer.Pick(backend_, is_first ? started_ : routing_.env.Now());
  if (endpoint_ == nullptr) return Refuse(503, "the backend has no ready endpoints");
  if (is_first) {
    auto idle = endpoint_->TakeIdle(repeatable_ ? Time::min() : started_ - kMaxIdleForUnrepeatable);
    if (idle != nullptr) return Adopt(std::move(idle));
  }
  routing_.dial(endpoint_->address(), kDialTimeout,
                alive_.Wrap([this](Result<std::unique_ptr<runtime::Stream>> stream) { OnDialed(std::move(stream)); }));
}

void Forwarding::OnDialed(Result<std::unique_ptr<runtime::Stream>> stream) {
  if (stream.ok()) {
    endpoint_->AvoidUntil(Time::min());
    Adopt(std::move(*stream));
    ResumeUpload();
    return Flush();
  }
  if (stream.status().code() == Code::kUnimplemented) return Refuse(502, stream.status().message());
  const Time now = routing_.env.Now();
  endpoint_->AvoidUntil(now + kAvoidance);
  if (now - started_ >= kDialBudget || waits_ == kMaxWaits) {
    routing_.env.Log(runtime::Severity::kWarning, "ingress", backend_ + ": " + stream.status().message());
    return Refuse(502, "no endpoint of the backend accepts connections");
  }
  if (!routing_.balancer.AvoidsAll(backend_, now)) return Connect();
  ++waits_;
  timer_.Start(kWaitForEndpoints, [this] { Connect(); });
}

void Forwarding::Adopt(std::unique_ptr<runtime::Stream> stream) {
  ++sends_;
  written_ = 0;
  parser_.emplace(wire::Http1Parser::Role::kClient, wire::Http1Limits{}, static_cast<wire::Http1Events*>(this));
  if (is_head_) parser_->ExpectNoBody();
  stream_ = std::move(stream);
  stream_->SetHandler(this);
}

void Forwarding::Flush() {
  if (!stream_->Write(std::string_view(request_).substr(written_))) upload_paused_ = true;
  if (request_.size() > kMaxRepeatable) repeatable_ = false;
  if (!repeatable_) request_.clear();
  written_ = request_.size();
  if (responding_ || has_own_timeout_) return;
  timer_.Start(kResponseTimeout, [this] { Refuse(504, "the backend did not answer in time"); });
}

void Forwarding::OnData(std::string_view bytes) {
  repeatable_ = false;
  while (!bytes.empty() && !complete_) {
    bytes.remove_prefix(parser_->Feed(bytes));
    if (parser_->error() != wire::Http1Error::kNone) return OnBroken("sent a malformed response");
  }
  if (head_.status != 101) {
    if (!bytes.empty()) keep_alive_ = false;
    return Relay();
  }
  if (!upgrade_) return OnBroken("switched protocols without being asked to");
  std::unique_ptr<runtime::Stream> backend = std::move(stream_);
  Finish();
  downstream_.Tunnel(head_.headers, std::move(backend), bytes);
}

void Forwarding::OnHead(wire::Http1Head head) {
  if (head.status < 200 && head.status != 101) return;  // an interim response
  keep_alive_ = head.keep_alive;
  head_ = std::move(head);
}

void Forwarding::Relay() {
  if (head_.status == 0 && body_.empty() && !complete_) return;
  if (head_.status != 0) {
    responding_ = true;
    timer_.Stop();
    Prepare(head_.headers);
  }
  if (complete_) {
    if (keep_alive_ && uploaded_ && stream_->BufferedBytes() == 0) {
      endpoint_->KeepIdle(std::move(stream_), routing_.env.Now());
    } else {
      stream_->Close();
    }
    Finish();
  }
  const bool takes_more =
      downstream_.Send({std::exchange(head_.status, 0), std::move(head_.headers), body_, complete_});
  body_.clear();
  if (!takes_more && !finished_) stream_->PauseReading(true);
}

void Forwarding::ResumeResponse() {
  if (stream_ != nullptr) stream_->PauseReading(false);
}

void Forwarding::OnClose(const Status& reason) {
  // The end of the connection is the end of a body without a length.
  if (reason.ok() && parser_->FeedEnd() && complete_) return Relay();
  OnBroken("closed the connection before the end of its response");
}

void Forwarding::OnBroken(const std::string& what) {
  stream_.reset();
  timer_.Stop();
  if (repeatable_ && sends_ < kMaxSends) return Connect();
  routing_.env.Log(runtime::Severity::kWarning, "ingress", backend_ + ": " + endpoint_->address() + " " + what);
  Refuse(502, "the backend " + what);
}

void Forwarding::Refuse(int status, std::string_view why) {
  if (finished_) return;
  Finish();
  if (std::exchange(responding_, true)) return downstream_.Abort();
  const std::string body =
      std::to_string(status) + " " + std::string(wire::ReasonPhrase(status)) + ": " + std::string(why) + "\n";
  wire::Headers headers{{"content-type", "text/plain; charset=utf-8"}, {"content-length", std::to_string(body.size())}};
  Prepare(headers);
  downstream_.Send({status, std::move(headers), is_head_ ? std::string_view() : body, true});
}

void Forwarding::Finish() {
  finished_ = true;
  timer_.Stop();
  deadline_.Stop();
  if (!complete_) alive_.Reset();  // a dial may be under way
  stream_.reset();
  ResumeUpload();
}

void Forwarding::ResumeUpload() {
  if (std::exchange(upload_paused_, false)) downstream_.ResumeUpload();
}

void Forwarding::Prepare(wire::Headers& headers) {
  PrepareResponse(headers, Date());
  for (const HeaderChanges& changes : changes_) changes.ApplyTo(headers);
}

const std::string& Forwarding::Date() {
  const WallTime second = std::chrono::floor<std::chrono::seconds>(routing_.env.Wall());
  if (std::exchange(routing_.second, second) != second) routing_.date = HttpDate(second);
  return routing_.date;
}

}  // namespace kp::ingress
