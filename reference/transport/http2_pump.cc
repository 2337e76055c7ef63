#include "reference/transport/http2_pump.h"

#include <algorithm>
#include <utility>

#include "reference/wire/output_buffer.h"

namespace kp::transport {
namespace {

// How much is taken from the session at a time: large enough for few writes, small enough that the
// order of streams follows what the peer can take, and that the copies on the way stay in the CPU cache.
constexpr size_t kPullSize = 96 * 1024;

}  // namespace

TlsOptions OfferingPlainFraming(TlsOptions tls) {
  const auto http2 = std::ranges::find(tls.alpn, "h2");
  if (tls.mode == TlsOptions::Mode::kPassThrough && http2 != tls.alpn.end())
    tls.alpn.emplace(http2, wire::kPlainFraming);
  return tls;
}

Http2Pump::Http2Pump(runtime::Env& env, SecureStream secure, wire::Multiplexer::Role role,
                     const wire::Http2Limits& limits, Http2PumpOwner* owner)
    : env_(env),
      stream_(std::move(secure.stream)),
      session_(secure.alpn == wire::kPlainFraming ? wire::MakePlainMultiplexer(role, limits, owner)
                                                  : std::make_unique<wire::Http2Session>(role, limits, owner)),
      owner_(*owner) {}

Status Http2Pump::Receive(std::string_view bytes, Time now) {
  busy_ = true;
  Status status = session_->Receive(bytes, now);
  busy_ = false;
  return status;
}

void Http2Pump::OnWritable() {
  writable_ = true;
  Flush();
}

void Http2Pump::Flush() {
  if (busy_ || closed_) return;
  busy_ = true;
  wire::OutputBuffer out;
  while (writable_ && !closed_) {
    out.Clear();
    session_->Pull(kPullSize, &out.Extend());
    if (out.bytes().empty() || closed_) break;
    owner_.OnWritten();
    writable_ = stream_->Write(out.bytes());
  }
  out.Clear();
  busy_ = false;
  if (!closed_ && session_->Finished()) owner_.OnFinished();
}

void Http2Pump::ScheduleFlush() {
  if (busy_ || closed_ || std::exchange(flush_posted_, true)) return;
  env_.Post(alive_.Wrap([this] {
    flush_posted_ = false;
    const std::shared_ptr<void> owner = owner_.Hold();
    Flush();
  }));
}

void Http2Pump::Close() {
  closed_ = true;
  alive_.Reset();
  stream_->SetHandler(nullptr);
  if (!busy_) {  // else nghttp2 is further up the stack
    busy_ = true;
    session_->Goaway(wire::kHttp2NoError);
    std::string last;
    session_->Pull(kPullSize, &last);
    if (!last.empty()) stream_->Write(last);
  }
  stream_->Close();
}

}  // namespace kp::transport
