#include <map>
#include <utility>

#include "reference/base/completion.h"
#include "reference/transport/client_core.h"
#include "reference/transport/http2_pump.h"

namespace kp::transport {

namespace {

std::string ErrorName(uint32_t code) {
  static constexpr const char* kNames[] = {"NO_ERROR",
                                           "PROTOCOL_ERROR",
                                           "INTERNAL_ERROR",
                                           "FLOW_CONTROL_ERROR",
                                           "SETTINGS_TIMEOUT",
                                           "STREAM_CLOSED",
                                           "FRAME_SIZE_ERROR",
                                           "REFUSED_STREAM",
                                           "CANCEL",
                                           "COMPRESSION_ERROR",
                                           "CONNECT_ERROR",
                                           "ENHANCE_YOUR_CALM",
                                           "INADEQUATE_SECURITY",
                                           "HTTP_1_1_REQUIRED"};
  return code < std::size(kNames) ? kNames[code] : std::to_string(code);
}

class Http2ClientConnection final : public ClientConnection,
                                    public Http2PumpOwner,
                                    public std::enable_shared_from_this<Http2ClientConnection> {
 public:
  Http2ClientConnection(ClientCore* core, SecureStream secure, std::string authority)
      : core_(core),
        scheme_(core->options().tls.mode == TlsOptions::Mode::kNone ? "http" : "https"),
        authority_(std::move(authority)),
        pump_(core->env(), std::move(secure), wire::Http2Session::Role::kClient, {}, this),
        keepalive_(core->env()) {
    last_receive_ = core->env().Now();
  }

  void Open() {
    pump_.Start(this);
    pump_.ScheduleFlush();
  }

  // Watches never end, so a request must not wait for a free stream. An empty connection takes one in any case, or a
  // server that allows none would be dialed without end.
  bool CanTake() const override {
    return core_ && !draining_ && (streams_.empty() || streams_.size() < pump_.session().MostStreams());
  }

  void Begin(ClientCall& call) override {
    HttpClientRequest& request = call.request;
    wire::Http2Head head{
        .method = request.method, .target = request.target, .scheme = scheme_, .authority = authority_};
    head.headers = std::move(request.headers);
    const bool names_host = head.headers.Has("host");
    if (names_host) {
      head.authority = head.headers.Get("host");
      head.headers.Remove("host");
    }
    if (!head.headers.Has("user-agent")) head.headers.Add("user-agent", core_->options().user_agent);
    const bool bodyless = request.body.empty() && call.early.empty() && !call.more;
    if (!request.body.empty() && call.early.empty() && !call.more) {
      head.headers.Add("content-length", std::to_string(request.body.size()));
    }
    auto stream = pump_.session().SubmitRequest(head, bodyless);
    if (!stream) {  // ids are used up: this connection takes no more
      draining_ = true;
      return EndLater(call.id, stream.status());
    }
    call.stream = *stream;
    // The request is kept in case the server refuses it.
    request.headers = std::move(head.headers);
    if (names_host) request.headers.Add("host", head.authority);
    SharedBytes body = bodyless ? nullptr : wire::Share(std::move(request.body));
    streams_[*stream] = {
        .call = call.id, .sending = call.more, .can_resend = !call.more && call.early.empty(), .body = body};
    if (!bodyless) {
      pump_.session().SubmitData(*stream, std::move(body));
      for (auto& bytes : std::exchange(call.early, {})) pump_.session().SubmitData(*stream, std::move(bytes));
      if (!call.more) pump_.session().SubmitEnd(*stream);
    }
    if (!keepalive_.pending()) WatchSilence(core_->options().keepalive);
    pump_.ScheduleFlush();
  }

  void SendData(ClientCall& call, SharedBytes bytes) override {
    pump_.session().SubmitData(call.stream, std::move(bytes));
    pump_.ScheduleFlush();
  }

  void SendEnd(ClientCall& call) override {
    if (auto found = streams_.find(call.stream); found != streams_.end()) found->second.sending = false;
    pump_.session().SubmitEnd(call.stream);
    pump_.ScheduleFlush();
  }

  void Cancel(ClientCall& call) override {
    if (!streams_.erase(call.stream)) return;
    pump_.session().Reset(call.stream, wire::kHttp2Cancel);
    pump_.ScheduleFlush();
  }

  void Shutdown() override {
    if (!core_) return;
    core_ = nullptr;
    alive_.Reset();
    keepalive_.Stop();
    pump_.Close();
  }

  // Events of the stream.

  void OnData(std::string_view bytes) override {
    const auto self = shared_from_this();
    last_receive_ = core_->env().Now();
    const Status status = pump_.Receive(bytes, last_receive_);
    if (!status.ok()) return Fail("connection lost: " + status.message());
    pump_.Flush();
    if (core_ && draining_ && streams_.empty()) Finish(false);
  }

  void OnClose(const Status& reason) override {
    const auto self = shared_from_this();
    Fail("connection lost: " + (reason.ok() ? "closed by the peer" : reason.message()));
  }

  void OnWritable() override {
    const auto self = shared_from_this();
    pump_.OnWritable();
  }

  // Events of the session.

  void OnHead(int32_t id, wire::Http2Head head) override {
    Stream* stream = Find(id);
    if (stream == nullptr) return;
    stream->can_resend = false;
    stream->body = nullptr;
    core_->OnCallHeaders(stream->call, head.status, std::move(head.headers));
  }

  void OnData(int32_t id, std::string_view bytes) override {
    if (Stream* stream = Find(id)) core_->OnCallData(stream->call, bytes);
  }

  void OnTrailers(int32_t id, Headers trailers) override {
    if (Stream* stream = Find(id)) stream->trailers = std::move(trailers);
  }

  void OnEnd(int32_t id) override {
    if (!Find(id)) return;
    auto node = streams_.extract(id);
    // A server that has answered in full wants no more of the request.
    if (node.mapped().sending) pump_.session().Reset(id, wire::kHttp2Cancel);
    core_->OnCallEnd(node.mapped().call, {}, std::move(node.mapped().trailers));
  }

  void OnStreamClosed(int32_t id, uint32_t code) override {
    if (!Find(id)) return;
    const auto node = streams_.extract(id);
    if (code == wire::kHttp2RefusedStream && Resend(node.mapped())) return;
    core_->OnCallEnd(node.mapped().call,
                     Status(Code::kUnavailable, "connection lost: stream reset by the peer: " + ErrorName(code)), {},
                     code);
  }

  void OnGoaway(uint32_t) override { draining_ = true; }

  // Events of the pump.

  std::shared_ptr<void> Hold() override { return shared_from_this(); }
  void OnFinished() override { Fail("connection lost: the peer ended the session"); }

 private:
  struct Stream {
    uint64_t call = 0;
    bool sending = false;
    bool can_resend = false;  // the whole request is known, and no response has begun
    SharedBytes body;
    Headers trailers;
  };

  // The server has not processed a stream that it resets with REFUSED_STREAM, or that is above the last stream ID of
  // its GOAWAY, which nghttp2 reports with the same code. Even a write can be sent again (RFC 9113, section 8.7).
  bool Resend(const Stream& stream) {
    ClientCall* call = core_->Find(stream.call);
    if (call == nullptr || !stream.can_resend) return false;
    call->request.body = stream.body ? *stream.body : "";
    if (stream.body) call->request.headers.Remove("content-length");
    return core_->Resend(*call);
  }

  Stream* Find(int32_t id) {
    if (!core_) return nullptr;
    const auto found = streams_.find(id);
    return found == streams_.end() ? nullptr : &found->second;
  }

  void EndLater(uint64_t call, const Status& status) {
    core_->env().Post(alive_.Wrap([this, call, status] { core_->OnCallEnd(call, status, {}); }));
  }

  // With calls open and nothing heard for a while: is the other side still there?
  void WatchSilence(Duration delay) {
    keepalive_.Start(delay, [this] {
      if (streams_.empty()) return;
      const Duration silence = core_->env().Now() - last_receive_;
      const Duration keepalive = core_->options().keepalive;
      if (silence < keepalive) return WatchSilence(keepalive - silence);
      pump_.session().Ping();
      pump_.ScheduleFlush();
      const Time asked = core_->env().Now();
      keepalive_.Start(core_->options().keepalive_timeout, [this, asked] {
        if (last_receive_ > asked) return WatchSilence(core_->options().keepalive);
        const auto self = shared_from_this();
        Fail("connection lost: no answer to a keepalive ping");
      });
    });
  }

  void Finish(bool failed) {
    ClientCore* core = core_;
    Shutdown();
    core->OnConnectionGone(this, failed);
  }

  void Fail(const std::string& why) {
    if (!core_) return;
    const auto self = shared_from_this();
    std::vector<uint64_t> lost;
    for (const auto& [id, stream] : std::exchange(streams_, {})) lost.push_back(stream.call);
    ClientCore* core = core_;
    Finish(!lost.empty());
    auto end =
        core->WhileAlive([core, why](uint64_t call) { core->OnCallEnd(call, Status(Code::kUnavailable, why), {}); });
    for (uint64_t call : lost) end(call);
  }

  ClientCore* core_;  // null after the end
  const std::string scheme_;
  const std::string authority_;
  std::map<int32_t, Stream> streams_;  // with a call that still waits for its end
  Http2Pump pump_;
  runtime::Timer keepalive_;
  Time last_receive_;
  bool draining_ = false;
  Alive alive_;
};

}  // namespace

std::shared_ptr<ClientConnection> MakeHttp2ClientConnection(ClientCore* core, SecureStream secure,
                                                            const std::string& endpoint) {
  const std::string& name = core->options().tls.server_name;
  auto connection = std::make_shared<Http2ClientConnection>(core, std::move(secure), name.empty() ? endpoint : name);
  connection->Open();
  return connection;
}

}  // namespace kp::transport
