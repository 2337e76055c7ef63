// A client that speaks HTTP/1.1 or 1.0: one request at a time, or a tunnel after an upgrade.
#include <utility>

#include "reference/addons/ingress/client_connection.h"
#include "reference/transport/splice.h"

namespace kp::ingress {
namespace {

// A client that pipelines may send this much before its turn.
constexpr size_t kMaxPipelined = 64 * 1024;

class Http1Client final : public ClientConnection,
                          private runtime::StreamHandler,
                          private wire::Http1Events,
                          private Downstream {
 public:
  Http1Client(Routing& routing, Accepted accepted)
      : routing_(routing),
        stream_(std::move(accepted.stream)),
        client_(std::move(accepted.client)),
        on_end_(std::move(accepted.on_end)),
        parser_(wire::Http1Parser::Role::kServer, {}, this),
        idle_since_(routing.env.Now()) {}

  void Begin(std::string_view first) override {
    stream_->SetHandler(this);
    Process(first);
  }

  std::optional<Time> IdleSince() const override {
    return state_ == State::kIdle && stream_->BufferedBytes() == 0 ? std::optional(idle_since_) : std::nullopt;
  }

  void Close() override {
    stream_->Close();
    End();
  }

 private:
  enum class State : unsigned char { kIdle, kUploading, kAnswering, kTunnel, kEnded };

  void OnData(std::string_view bytes) override {
    if (waiting_.empty()) return Process(bytes);
    waiting_.append(bytes);
    UpdateReading();
  }

  void OnClose(const Status&) override { End(); }

  void OnWritable() override {
    congested_ = false;
    if (forwarding_) forwarding_->ResumeResponse();
    ProcessWaiting();
  }

  // These only take notes: what follows from them may end the connection.
  void OnHead(wire::Http1Head head) override { head_ = std::move(head); }
  void OnBody(std::string_view bytes) override { body_.append(bytes); }
  void OnMessageEnd() override { complete_ = true; }

  bool Reads() const { return state_ == State::kUploading || (state_ == State::kIdle && !congested_); }

  void Process(std::string_view bytes) {
    while (!bytes.empty() && Reads()) {
      bytes.remove_prefix(parser_.Feed(bytes));
      if (parser_.error() != wire::Http1Error::kNone) return RefuseMalformed();
      if (!head_ && state_ == State::kIdle) continue;
      const bool complete = std::exchange(complete_, false);
      state_ = complete ? State::kAnswering : State::kUploading;
      if (head_) StartRequest(*std::exchange(head_, std::nullopt));
      if (!forwarding_->Upload(body_, complete ? Forwarding::More::kNone : Forwarding::More::kFollows)) {
        upload_paused_ = true;
      }
      body_.clear();
    }
    waiting_.assign(bytes);
    UpdateReading();
  }

  void ProcessWaiting() {
    if (!waiting_.empty()) Process(std::exchange(waiting_, {}));
  }

  void StartRequest(wire::Http1Head head) {
    keep_alive_ = head.keep_alive;
    http10_ = head.http10;
    is_head_ = head.method == std::string_view("HEAD");
    Request request{.method = std::move(head.method), .target = std::move(head.target), .upgrade = head.upgrade};
    request.chunked = head.headers.Has("transfer-encoding");
    if (head.headers.Has("content-length")) request.length = head.content_length;
    request.headers = std::move(head.headers);
    forwarding_.emplace(routing_, static_cast<Downstream&>(*this)).Start(std::move(request), client_);
    if (head.expect_continue && state_ == State::kUploading) stream_->Write(wire::kHttp1Continue);
  }

  void RefuseMalformed() {
    keep_alive_ = false;
    if (state_ == State::kIdle) {
      is_head_ = false;
      forwarding_.emplace(routing_, static_cast<Downstream&>(*this));
    }
    forwarding_->Refuse(wire::Http1ErrorStatus(parser_.error()), "the request cannot be read");
  }

  void UpdateReading() {
    if (state_ == State::kTunnel || state_ == State::kEnded) return;
    const bool paused = (upload_paused_ && state_ == State::kUploading) || waiting_.size() > kMaxPipelined;
    if (std::exchange(reading_paused_, paused) != paused) stream_->PauseReading(paused);
  }

  std::string HeadOf(int status, wire::Headers& headers) {
    const bool has_length = is_head_ || status == 204 || status == 304 || headers.Has("content-length");
    chunked_ = !has_length && !http10_;
    ends_by_close_ = !has_length && http10_;
    // The rest of a request that was answered early is not waited for.
    if (ends_by_close_ || state_ == State::kUploading) keep_alive_ = false;
    if (chunked_) headers.Add("transfer-encoding", "chunked");
    if (!keep_alive_ || http10_) headers.Add("connection", keep_alive_ ? "keep-alive" : "close");
    return wire::Http1ResponseHead(status, headers);
  }

  bool Send(ResponsePart part) override {
    std::string bytes = part.status == 0 ? "" : HeadOf(part.status, part.headers);
    if (chunked_) {
      wire::AppendHttp1Chunk(part.body, &bytes);
      if (part.last) bytes.append(wire::kHttp1LastChunk);
    } else {
      bytes.append(part.body);
    }
    if (!stream_->Write(bytes)) congested_ = true;
    if (part.last) EndResponse();
    return !congested_;
  }

  void EndResponse() {
    if (!keep_alive_) return Close();
    state_ = State::kIdle;
    idle_since_ = routing_.env.Now();
    if (!waiting_.empty()) routing_.env.Post(alive_.Wrap([this] { ProcessWaiting(); }));
  }

  // Without Close the connection is reset.
  void Abort() override { ends_by_close_ ? End() : Close(); }

  void ResumeUpload() override {
    upload_paused_ = false;
    UpdateReading();
  }

  void Tunnel(const wire::Headers& headers, std::unique_ptr<runtime::Stream> backend, std::string_view first) override {
    state_ = State::kTunnel;
    stream_->Write(wire::Http1ResponseHead(101, headers).append(first));
    stream_->PauseReading(false);
    backend->Write(std::exchange(waiting_, {}));
    tunnel_.emplace(std::move(stream_), std::move(backend), on_end_).Start();
  }

  void End() {
    state_ = State::kEnded;
    stream_->SetHandler(nullptr);
    on_end_();
  }

  Routing& routing_;
  std::unique_ptr<runtime::Stream> stream_;  // null in a tunnel
  const Client client_;
  const runtime::Task on_end_;
  State state_ = State::kIdle;

  wire::Http1Parser parser_;
  std::string waiting_;                  // received, and not parsed yet
  std::optional<wire::Http1Head> head_;  // with body_ and complete_: parsed, and not forwarded yet
  std::string body_;
  bool complete_ = false;

  // Of the current request.
  std::optional<Forwarding> forwarding_;
  bool keep_alive_ = true;
  bool http10_ = false;
  bool is_head_ = false;
  bool chunked_ = false;  // the response
  bool ends_by_close_ = false;
  bool upload_paused_ = false;

  bool congested_ = false;
  bool reading_paused_ = false;
  Time idle_since_;
  std::optional<transport::Splice> tunnel_;
  Alive alive_;
};

}  // namespace

std::unique_ptr<ClientConnection> ServeHttp1(Routing& routing, Accepted accepted) {
  return std::make_unique<Http1Client>(routing, std::move(accepted));
}

}  // namespace kp::ingress
