// The channels over WebSocket: each message has the number of its channel in front.
#include <optional>
#include <string>
#include <utility>

#include "reference/base/completion.h"
#include "reference/kubelet/server/remote_streams.h"
#include "reference/wire/channels.h"

namespace kp::kubelet {
namespace {

enum Channel : unsigned char { kInput = 0, kOutput = 1, kErrors = 2, kStatus = 3, kResize = 4, kClosed = 255 };
// For a client that does not answer our goodbye.
constexpr Duration kPatience = 10s;

class WebSocketStreams final : public RemoteStreams, private runtime::StreamHandler {
 public:
  WebSocketStreams(runtime::Env& env, std::unique_ptr<runtime::Stream> stream, std::string protocol,
                   const StreamOptions& options)
      : env_(env),
        stream_(std::move(stream)),
        protocol_(std::move(protocol)),
        options_(options),
        channels_(protocol_),
        timer_(env) {}

  void Start(RemoteStreamsHandler* handler) override {
    handler_ = handler;
    // An empty message says that the connection is there: some clients wait for it.
    Send(options_.output ? kOutput : options_.errors ? kErrors : kStatus, {});
    // Before whatever the client has sent already.
    env_.Post(alive_.Wrap([this] { handler_->OnReady(); }));
    stream_->SetHandler(this);
  }
  bool WriteOutput(std::string_view bytes) override { return Send(kOutput, bytes); }
  bool WriteErrors(std::string_view bytes) override { return Send(kErrors, bytes); }
  void PauseInput(bool paused) override { stream_->PauseReading(paused); }
  void Finish(const api::Value& status) override {
    if (const std::string end = TextOfEnd(protocol_, status); !end.empty()) Send(kStatus, end);
    socket_.Close(wire::WebSocket::kNormal);
    Flush();
    PauseInput(false);
    timer_.Start(kPatience, [this] { handler_->OnGone(); });
  }
  void Leave() override {
    Flush();
    stream_->Close();
  }

 private:
  bool Send(Channel channel, std::string_view bytes) {
    channels_.Send(socket_, channel, bytes);
    return Flush();
  }
  bool Flush() {
    const std::string out = socket_.TakeOutput();
    return out.empty() || stream_->Write(out);
  }

  void OnData(std::string_view bytes) override {
    const auto here = life_.Watch();
    socket_.Feed(bytes);
    std::string message;
    while (socket_.Next(message)) {
      Take(message);
      if (!here) return;
    }
    if (socket_.ended()) {
      stream_->SetHandler(nullptr);
      return handler_->OnGone();
    }
    Flush();
  }
  void OnClose(const Status&) override { handler_->OnGone(); }
  void OnWritable() override { handler_->OnWritable(); }

  void Take(std::string_view text) {
    const std::optional<wire::ChannelMessage> message = channels_.Read(text);
    if (!message) return;
    const std::string& bytes = message->bytes;
    if (message->channel == kInput && !bytes.empty()) return handler_->OnInput(bytes);
    if (message->channel == kResize) return sizes_.Take(bytes, *handler_);
    // Only version 5 can tell which channel the client has closed.
    const bool closes = message->channel == kClosed && protocol_.starts_with("v5.");
    if (closes && bytes == std::string_view("\0", 1)) handler_->OnInputEnd();
  }

  runtime::Env& env_;
  std::unique_ptr<runtime::Stream> stream_;
  const std::string protocol_;
  const StreamOptions options_;
  const wire::Channels channels_;
  runtime::Timer timer_;
  wire::WebSocket socket_;
  RemoteStreamsHandler* handler_ = nullptr;
  TerminalSizes sizes_;
  Alive alive_;
  Alive life_;
};

}  // namespace

std::unique_ptr<RemoteStreams> MakeWebSocketStreams(runtime::Env& env, std::unique_ptr<runtime::Stream> stream,
                                                    const std::string& protocol, const StreamOptions& options) {
  return std::make_unique<WebSocketStreams>(env, std::move(stream), protocol, options);
}

}  // namespace kp::kubelet
