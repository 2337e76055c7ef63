// The channels over SPDY/3.1: each is a stream, which the client opens and names in the header "streamtype".
#include <map>
#include <set>
#include <utility>

#include "reference/base/completion.h"
#include "reference/kubelet/server/remote_streams.h"
#include "reference/wire/spdy.h"

namespace kp::kubelet {
namespace {

constexpr Duration kPatience = 30s;      // for the streams that were announced
constexpr Duration kLastPatience = 10s;  // for a client to leave
constexpr char kStatus[] = "error";      // the stream that the end is told on

class SpdyStreams final : public RemoteStreams, private runtime::StreamHandler {
 public:
  SpdyStreams(runtime::Env& env, std::unique_ptr<runtime::Stream> stream, std::string protocol,
              const StreamOptions& options)
      : stream_(std::move(stream)), protocol_(std::move(protocol)), timer_(env), missing_{kStatus} {
    if (options.input) missing_.insert("stdin");
    if (options.output) missing_.insert("stdout");
    if (options.errors) missing_.insert("stderr");
    // Since version 3.
    const bool resizes = protocol_.starts_with("v3.") || protocol_.starts_with("v4.");
    if (options.terminal && resizes) missing_.insert("resize");
  }

  void Start(RemoteStreamsHandler* handler) override {
    handler_ = handler;
    stream_->SetHandler(this);
    timer_.Start(kPatience, [this] { handler_->OnGone(); });
  }
  bool WriteOutput(std::string_view bytes) override { return Send("stdout", bytes); }
  bool WriteErrors(std::string_view bytes) override { return Send("stderr", bytes); }
  void PauseInput(bool paused) override { stream_->PauseReading(paused); }
  void Finish(const api::Value& status) override {
    Send(kStatus, TextOfEnd(protocol_, status));
    for (const auto& [type, id] : ids_) spdy_.End(id);
    Flush();
    PauseInput(false);
    timer_.Start(kLastPatience, [this] { handler_->OnGone(); });
  }
  void Leave() override { stream_->Close(); }

 private:
  bool Send(const char* type, std::string_view bytes) {
    const auto at = ids_.find(type);
    if (at == ids_.end()) return true;  // not asked for
    spdy_.Write(at->second, bytes);
    return Flush();
  }
  bool Flush() {
    const std::string out = spdy_.TakeOutput();
    return out.empty() || stream_->Write(out);
  }

  void OnData(std::string_view bytes) override {
    const auto here = life_.Watch();
    const Status status = spdy_.Feed(bytes);
    wire::SpdyEvent event;
    while (spdy_.Next(event)) {
      if (event.kind == wire::SpdyEvent::Kind::kOpened) {
        OnOpened(event);
      } else if (event.kind == wire::SpdyEvent::Kind::kData) {
        OnBytes(event);
      }
      if (!here) return;
    }
    Flush();
    if (status.ok()) return;
    stream_->SetHandler(nullptr);
    handler_->OnGone();
  }
  void OnClose(const Status&) override { handler_->OnGone(); }
  void OnWritable() override { handler_->OnWritable(); }

  void OnOpened(const wire::SpdyEvent& event) {
    const std::string type(event.headers.Get("streamtype"));
    if (missing_.erase(type) == 0) return spdy_.Reset(event.stream);
    ids_[type] = event.stream;
    spdy_.Reply(event.stream);
    if (!missing_.empty()) return;
    timer_.Stop();
    Flush();
    handler_->OnReady();
  }

  void OnBytes(const wire::SpdyEvent& event) {
    const auto is = [&](const char* type) {
      const auto at = ids_.find(type);
      return at != ids_.end() && at->second == event.stream;
    };
    if (is("resize")) return sizes_.Take(event.bytes, *handler_);
    if (!is("stdin")) return;
    const auto here = life_.Watch();
    if (!event.bytes.empty()) handler_->OnInput(event.bytes);
    if (here && event.last) handler_->OnInputEnd();
  }

  std::unique_ptr<runtime::Stream> stream_;
  const std::string protocol_;
  runtime::Timer timer_;
  wire::Spdy spdy_{wire::Spdy::Role::kServer};
  RemoteStreamsHandler* handler_ = nullptr;
  std::set<std::string> missing_;        // types that were announced and not yet opened
  std::map<std::string, uint32_t> ids_;  // by type
  TerminalSizes sizes_;
  Alive life_;
};

}  // namespace

std::unique_ptr<RemoteStreams> MakeSpdyStreams(runtime::Env& env, std::unique_ptr<runtime::Stream> stream,
                                               const std::string& protocol, const StreamOptions& options) {
  return std::make_unique<SpdyStreams>(env, std::move(stream), protocol, options);
}

}  // namespace kp::kubelet
