// Moves bytes between an HTTP/2 session and its stream: what both ends of a connection do alike.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "reference/base/completion.h"
#include "reference/runtime/env.h"
#include "reference/transport/secure.h"
#include "reference/wire/http2.h"

namespace kp::transport {

// The connection that a pump belongs to; receives the session's events, too.
class Http2PumpOwner : public wire::Http2Events {
 public:
  // Keeps the connection while the pump is at work: an event may drop the last other reference to it.
  virtual std::shared_ptr<void> Hold() = 0;
  virtual void OnWritten() {}
  // Nothing more can happen on the session. The owner closes the pump.
  virtual void OnFinished() = 0;
};

// The options with the simulator's framing before "h2", if they are for a simulated handshake.
TlsOptions OfferingPlainFraming(TlsOptions tls);

class Http2Pump {
 public:
  Http2Pump(runtime::Env& env, SecureStream secure, wire::Multiplexer::Role role, const wire::Http2Limits& limits,
            Http2PumpOwner* owner);

  // What the owner submits here goes out with the next flush.
  wire::Multiplexer& session() { return *session_; }
  const wire::Multiplexer& session() const { return *session_; }

  // Only with real HTTP/2, which has windows.
  void PauseReading(int32_t stream, bool paused) {
    dynamic_cast<wire::Http2Session&>(*session_).PauseReading(stream, paused);
  }

  // `handler` passes data to Receive and OnWritable.
  void Start(runtime::StreamHandler* handler) { stream_->SetHandler(handler); }
  // Fails when the peer broke the protocol.
  Status Receive(std::string_view bytes, Time now);
  void OnWritable();
  void Flush();
  // One write per turn of the loop, whatever was submitted in it.
  void ScheduleFlush();
  // Says goodbye to the peer and closes the stream. The owner gets no more calls.
  void Close();

 private:
  runtime::Env& env_;
  std::unique_ptr<runtime::Stream> stream_;
  const std::unique_ptr<wire::Multiplexer> session_;
  Http2PumpOwner& owner_;
  bool busy_ = false;  // the session is running, or may not run again
  bool closed_ = false;
  bool writable_ = true;
  bool flush_posted_ = false;
  Alive alive_;
};

}  // namespace kp::transport
