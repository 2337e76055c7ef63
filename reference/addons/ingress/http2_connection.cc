// A client that speaks HTTP/2: each stream is a request of its own to a backend.
#include <map>
#include <set>
#include <utility>

#include "reference/addons/ingress/client_connection.h"
#include "reference/base/strings.h"
#include "reference/transport/http2_pump.h"

namespace kp::ingress {
namespace {

constexpr wire::Http2Limits kHttp2Limits{.max_concurrent_streams = 256, .stream_window = 256 * 1024, .pausable = true};
// Of a response, for a client that does not take it.
constexpr size_t kMaxBufferedPerStream = 256 * 1024;

// Events of the session are only noted, and forwarded when all that was received is parsed. By then it is known whether
// a request has a body, and one that was cancelled at once never reaches a backend.
class Http2Stream final : private Downstream {
 public:
  Http2Stream(Routing& routing, transport::Http2Pump& pump, int32_t id, wire::Http2Head head)
      : pump_(pump), id_(id), head_(std::move(head)), forwarding_(routing, *this) {}

  void NoteData(std::string_view bytes) { body_.append(bytes); }
  void NoteEnd() { complete_ = true; }

  void Forward(const Client& client) {
    if (head_) Start(*std::exchange(head_, std::nullopt), client);
    const bool takes_more = forwarding_.Upload(body_, complete_ ? Forwarding::More::kNone : Forwarding::More::kFollows);
    body_.clear();
    if (!takes_more) pump_.PauseReading(id_, true);
  }

  void OnWritten() {
    if (!congested_ || pump_.session().BufferedBytes(id_) > kMaxBufferedPerStream / 2) return;
    congested_ = false;
    forwarding_.ResumeResponse();
  }

 private:
  void Start(wire::Http2Head head, const Client& client) {
    if (head.too_large) return forwarding_.Refuse(431, "the request cannot be read");
    Request request{.method = std::move(head.method),
                    .target = std::move(head.target),
                    .authority = std::move(head.authority),
                    .headers = std::move(head.headers)};
    // The session checks a stated length against the frames.
    request.length = ParseInt(request.headers.Get("content-length"));
    if (!request.length && complete_ && !body_.empty()) request.length = body_.size();
    request.chunked = !request.length && !complete_;
    forwarding_.Start(std::move(request), client);
  }

  bool Send(ResponsePart part) override {
    wire::Multiplexer& session = pump_.session();
    if (part.status != 0) session.SubmitResponse(id_, part.status, part.headers, part.last && part.body.empty());
    session.SubmitCopy(id_, {part.body});
    if (part.last) session.SubmitEnd(id_);
    pump_.ScheduleFlush();
    congested_ = session.BufferedBytes(id_) > kMaxBufferedPerStream;
    return !congested_;
  }

  void Abort() override {
    pump_.session().Reset(id_, wire::kHttp2InternalError);
    pump_.ScheduleFlush();
  }

  void ResumeUpload() override {
    pump_.PauseReading(id_, false);
    pump_.ScheduleFlush();
  }

  void Tunnel(const wire::Headers&, std::unique_ptr<runtime::Stream>, std::string_view) override {
    CHECK(false) << "a request of HTTP/2 asks for no upgrade";
  }

  transport::Http2Pump& pump_;
  const int32_t id_;
  std::optional<wire::Http2Head> head_;
  std::string body_;
  bool complete_ = false;
  bool congested_ = false;
  Forwarding forwarding_;
};

class Http2Client final : public ClientConnection, private runtime::StreamHandler, private transport::Http2PumpOwner {
 public:
  Http2Client(Routing& routing, Accepted accepted)
      : routing_(routing),
        client_(std::move(accepted.client)),
        on_end_(std::move(accepted.on_end)),
        pump_(routing.env, {.stream = std::move(accepted.stream)}, wire::Http2Session::Role::kServer, kHttp2Limits,
              this),
        idle_since_(routing.env.Now()) {}

  void Begin(std::string_view first) override {
    pump_.Start(this);
    OnData(first);
  }

  std::optional<Time> IdleSince() const override {
    return streams_.empty() ? std::optional(idle_since_) : std::nullopt;
  }

  void Close() override {
    if (std::exchange(closed_, true)) return;
    pump_.Close();
    on_end_();
  }

 private:
  void OnData(std::string_view bytes) override {
    const Status status = pump_.Receive(bytes, routing_.env.Now());
    if (status.ok()) {
      for (const int32_t id : std::exchange(noted_, {})) streams_.at(id).Forward(client_);
    }
    pump_.Flush();
    if (!status.ok()) Close();
  }
  void OnClose(const Status&) override { Close(); }
  void OnWritable() override { pump_.OnWritable(); }

  void OnHead(int32_t id, wire::Http2Head head) override {
    streams_.try_emplace(id, routing_, pump_, id, std::move(head));
    noted_.insert(id);
  }
  void OnData(int32_t id, std::string_view bytes) override {
    if (Http2Stream* stream = Note(id)) stream->NoteData(bytes);
  }
  void OnTrailers(int32_t, wire::Headers) override {}
  void OnEnd(int32_t id) override {
    if (Http2Stream* stream = Note(id)) stream->NoteEnd();
  }
  void OnStreamClosed(int32_t id, uint32_t) override {
    noted_.erase(id);
    streams_.erase(id);
    if (streams_.empty()) idle_since_ = routing_.env.Now();
  }

  Http2Stream* Note(int32_t id) {
    const auto found = streams_.find(id);
    if (found == streams_.end()) return nullptr;
    noted_.insert(id);
    return &found->second;
  }

  // No event destroys the connection.
  std::shared_ptr<void> Hold() override { return nullptr; }
  void OnWritten() override {
    for (auto& [id, stream] : streams_) stream.OnWritten();
  }
  void OnFinished() override { Close(); }

  Routing& routing_;
  const Client client_;
  const runtime::Task on_end_;
  transport::Http2Pump pump_;
  std::map<int32_t, Http2Stream> streams_;
  std::set<int32_t> noted_;  // streams that have something to forward
  Time idle_since_;
  bool closed_ = false;
};

}  // namespace

std::unique_ptr<ClientConnection> ServeHttp2(Routing& routing, Accepted accepted) {
  return std::make_unique<Http2Client>(routing, std::move(accepted));
}

}  // namespace kp::ingress
