#include <map>
#include <utility>

#include "reference/base/completion.h"
#include "reference/base/strings.h"
#include "reference/transport/http2_pump.h"
#include "reference/transport/http2_stream_exchange.h"
#include "reference/transport/server_connection.h"

namespace kp::transport {

namespace {

// Bodies being collected on one connection. Each has its limit; this one bounds their sum.
constexpr size_t kMaxCollected = 64 * 1024 * 1024;

class Http2Connection final : public ServerConnection,
                              public Http2PumpOwner,
                              public std::enable_shared_from_this<Http2Connection> {
 public:
  Http2Connection(std::shared_ptr<ServerContext> server, uint64_t id, SecureStream secure)
      : server_(std::move(server)),
        id_(id),
        peer_(secure.peer),
        pump_(server_->env, std::move(secure), wire::Http2Session::Role::kServer,
              {.max_concurrent_streams = server_->options.max_concurrent_streams,
               .header_bytes = server_->options.max_header_bytes,
               .any_authority = server_->options.any_authority},
              this) {
    last_activity_ = server_->env.Now();
  }

  void Begin(std::string first) {
    first_ = std::move(first);
    pump_.Start(this);
    // Posted: the server does not know this connection yet.
    server_->env.Post(alive_.Wrap([this] {
      const std::string bytes = std::exchange(first_, {});
      if (bytes.empty()) return pump_.Flush();
      OnData(bytes);
    }));
  }

  bool idle() const override { return streams_.empty(); }

  void Shutdown() override {
    if (!server_) return;
    server_ = nullptr;
    alive_.Reset();
    for (auto& [id, stream] : streams_) {
      if (auto exchange = stream.exchange.lock()) exchange->Detach();
    }
    pump_.Close();
  }

  // Events of the stream.

  void OnData(std::string_view bytes) override {
    const auto self = shared_from_this();
    if (!first_.empty()) {
      first_.append(bytes);
      return;
    }
    last_activity_ = server_->env.Now();
    const Status status = pump_.Receive(bytes, last_activity_);
    if (!server_) return;
    pump_.Flush();
    if (!status.ok()) Finish();
  }

  void OnClose(const Status&) override {
    const auto self = shared_from_this();
    Finish();
  }

  void OnWritable() override {
    const auto self = shared_from_this();
    pump_.OnWritable();
  }

  // Events of the session.

  void OnHead(int32_t id, wire::Http2Head head) override {
    if (!server_) return;
    auto exchange = std::make_shared<Http2StreamExchange>(server_->env, &pump_, id);
    Stream& stream = streams_[id];
    stream.exchange = exchange;
    if (head.method == "HEAD") exchange->set_head_request();
    if (head.too_large) return Refuse(*exchange, 431);
    const auto server = server_;  // the intercept may end the server
    if (server->intercept) {
      auto sink = server->intercept(head, peer_, exchange);
      if (!server_) return;
      if (sink) {
        stream.sink = std::move(sink);
        return;
      }
    }
    auto target = wire::ParseTarget(head.target);
    if (!target) return Refuse(*exchange, 400);
    const auto length = ParseInt(head.headers.Get("content-length"));
    if (length && *length > static_cast<int64_t>(server_->options.max_body)) return Refuse(*exchange, 413);
    stream.request = std::make_unique<HttpRequest>();
    stream.request->method = std::move(head.method);
    stream.request->target = std::move(head.target);
    stream.request->path = std::move(target->path);
    stream.request->query = std::move(target->query);
    stream.request->headers = std::move(head.headers);
    if (!head.authority.empty() && !stream.request->headers.Has("host")) {
      stream.request->headers.Add("host", std::move(head.authority));
    }
    stream.request->peer = peer_;
    stream.held = std::move(exchange);
  }

  void OnData(int32_t id, std::string_view bytes) override {
    Stream* stream = Find(id);
    if (!stream) return;
    if (stream->sink) return GiveToSink(id, *stream, bytes);
    if (!stream->request) return;  // refused before
    collected_ += bytes.size();
    stream->request->body.append(bytes);
    if (stream->request->body.size() <= server_->options.max_body && collected_ <= kMaxCollected) return;
    const int status = collected_ <= kMaxCollected ? 413 : 503;
    DropRequest(*stream);
    Refuse(*std::exchange(stream->held, nullptr), status);
  }

  void OnTrailers(int32_t, Headers) override {}

  void OnEnd(int32_t id) override {
    Stream* stream = Find(id);
    if (!stream) return;
    if (stream->sink) return stream->sink->OnEnd();
    if (!stream->request) return;
    HttpRequest request = std::move(*stream->request);
    collected_ -= request.body.size();
    stream->request = nullptr;
    auto exchange = std::exchange(stream->held, nullptr);
    const auto server = server_;  // the handler may end the server
    server->handler(std::move(request), std::move(exchange));
  }

  void OnStreamClosed(int32_t id, uint32_t) override {
    if (!server_) return;
    auto node = streams_.extract(id);
    if (!node) return;
    Stream& stream = node.mapped();
    DropRequest(stream);
    collected_ -= stream.held_bytes;
    const auto exchange = stream.exchange.lock();
    if (exchange) exchange->Detach();
    if (stream.sink) stream.sink->OnClosed();
    if (exchange) exchange->ReportClosed();
  }

  // Events of the pump.

  std::shared_ptr<void> Hold() override { return shared_from_this(); }
  void OnWritten() override { last_activity_ = server_->env.Now(); }
  void OnFinished() override { Finish(); }

 private:
  struct Stream {
    std::weak_ptr<Http2StreamExchange> exchange;
    std::unique_ptr<Http2RequestSink> sink;     // taken in pieces; or
    size_t held_bytes = 0;                      // (by the sink)
    std::unique_ptr<HttpRequest> request;       // being collected,
    std::shared_ptr<Http2StreamExchange> held;  // and its answer
  };

  Stream* Find(int32_t id) {
    if (!server_) return nullptr;
    const auto found = streams_.find(id);
    return found == streams_.end() ? nullptr : &found->second;
  }

  // Many requests that are never finished may each be within their limit.
  void GiveToSink(int32_t id, Stream& stream, std::string_view bytes) {
    stream.sink->OnData(bytes);
    if (!Find(id)) return;
    const size_t held = stream.sink->HeldBytes();
    collected_ = collected_ - stream.held_bytes + held;
    stream.held_bytes = held;
    if (collected_ <= kMaxCollected || held == 0) return;
    pump_.session().Reset(id, wire::kHttp2EnhanceYourCalm);
  }

  void DropRequest(Stream& stream) {
    if (!stream.request) return;
    collected_ -= stream.request->body.size();
    stream.request = nullptr;
  }

  void Refuse(HttpResponder& exchange, int status) {
    const auto& refusal = server_->options.refusal;
    if (refusal) return exchange.Send(status, {{"content-type", "application/json"}}, refusal(status));
    exchange.Send(status, {{"content-type", "text/plain; charset=utf-8"}}, std::to_string(status));
  }

  void Finish() {
    if (!server_) return;
    const auto server = server_;
    auto streams = std::exchange(streams_, {});
    for (auto& [id, stream] : streams) {
      if (auto exchange = stream.exchange.lock()) exchange->Detach();
    }
    Shutdown();
    if (server->gone) server->gone(id_);
    for (auto& [id, stream] : streams) {
      if (stream.sink) stream.sink->OnClosed();
      if (auto exchange = stream.exchange.lock()) exchange->ReportClosed();
    }
  }

  std::shared_ptr<ServerContext> server_;  // null after the end
  const uint64_t id_;
  const PeerIdentity peer_;
  std::map<int32_t, Stream> streams_;
  Http2Pump pump_;
  size_t collected_ = 0;
  std::string first_;  // read before the version was known, and not handled yet
  Alive alive_;
};

}  // namespace

std::shared_ptr<ServerConnection> MakeHttp2ServerConnection(std::shared_ptr<ServerContext> server, uint64_t id,
                                                            SecureStream secure, std::string first) {
  auto connection = std::make_shared<Http2Connection>(std::move(server), id, std::move(secure));
  connection->Begin(std::move(first));
  return connection;
}

}  // namespace kp::transport
