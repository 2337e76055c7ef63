// One HTTP/2 connection between memory buffers (RFC 9113), over nghttp2: bytes in, events out, and
// bytes to send. No I/O, no clock.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>

#include "reference/base/status.h"
#include "reference/base/time.h"
#include "reference/wire/headers.h"

namespace kp::wire {

struct Http2Head {
  std::string method;  // requests
  std::string target;
  std::string scheme;
  std::string authority;
  int status = 0;  // responses
  Headers headers;
  bool too_large = false;  // more than Http2Limits::header_bytes: `headers` is not whole
};

// HTTP/1.1's own fields have no place in HTTP/2 (RFC 9113 8.2.2).
inline bool IsConnectionField(std::string_view name) {
  return name == "connection" || name == "transfer-encoding" || name == "keep-alive";
}

// Error codes of RFC 9113 section 7 that are used here.
enum Http2ErrorCode : uint32_t {
  kHttp2NoError = 0,
  kHttp2ProtocolError = 1,
  kHttp2InternalError = 2,
  kHttp2RefusedStream = 7,
  kHttp2Cancel = 8,
  kHttp2EnhanceYourCalm = 11,
};

// Called from inside Receive or Pull; a session must not be destroyed from there.
class Http2Events {
 public:
  virtual ~Http2Events() = default;
  virtual void OnHead(int32_t stream, Http2Head head) = 0;
  virtual void OnData(int32_t stream, std::string_view bytes) = 0;
  virtual void OnTrailers(int32_t stream, Headers trailers) = 0;
  virtual void OnEnd(int32_t stream) = 0;  // the peer sends no more on this stream
  // The last event of a stream: both sides have ended (kHttp2NoError), or it was reset.
  virtual void OnStreamClosed(int32_t stream, uint32_t error_code) = 0;
  virtual void OnGoaway(uint32_t /*error_code*/) {}
  virtual void OnPong() {}
};

struct Http2Limits {
  uint32_t max_concurrent_streams = 1000;
  size_t header_bytes = 64 * 1024;
  uint32_t stream_window = 4 * 1024 * 1024;
  uint32_t connection_window = 16 * 1024 * 1024;
  // Frames that cost us work and the peer nothing: RST_STREAM, PING, SETTINGS, PRIORITY, empty
  // DATA. This many at once, then as many per second as stated (CVE-2019-9512, CVE-2023-44487).
  double control_burst = 2000;
  double control_per_second = 300;
  // Servers: takes an :authority that is none. etcd's Go clients send the whole endpoint URL there
  // ("http://10.0.0.1:2379") when a call names its endpoint. The other rules of RFC 9113 8 on requests hold.
  bool any_authority = false;
  bool pausable = false;  // see Http2Session::PauseReading
};

// The streams of one connection, whatever their framing.
class Multiplexer {
 public:
  enum class Role : unsigned char { kServer, kClient };

  virtual ~Multiplexer() = default;

  // Fails when the peer broke the protocol: then send what Pull still gives (a GOAWAY), and close.
  virtual Status Receive(std::string_view bytes, Time now) = 0;
  // Appends bytes to send until `out` has about `size` of them.
  virtual void Pull(size_t size, std::string* out) = 0;
  virtual bool WantsToSend() const = 0;
  // Nothing more can happen: a GOAWAY ended it and all streams are over.
  virtual bool Finished() const = 0;

  // Client. The stream id, or nothing when this connection can open no more.
  virtual Result<int32_t> SubmitRequest(const Http2Head& head, bool end_stream) = 0;
  // Client. Further requests wait until one of this many has ended.
  virtual size_t MostStreams() const { return SIZE_MAX; }
  // Server.
  virtual void SubmitResponse(int32_t stream, int status, const Headers& headers, bool end_stream) = 0;
  // After SubmitRequest or SubmitResponse without end_stream. Calls for streams that are gone do nothing.
  virtual void SubmitData(int32_t stream, SharedBytes bytes) = 0;
  // The same for a few bytes: they are copied behind those that wait.
  virtual void SubmitCopy(int32_t stream, std::initializer_list<std::string_view> parts) = 0;
  virtual void SubmitEnd(int32_t stream) = 0;
  virtual void SubmitTrailers(int32_t stream, std::shared_ptr<const Headers> trailers) = 0;
  virtual void Reset(int32_t stream, uint32_t error_code) = 0;
  virtual void Ping() = 0;
  // The last word: send what Pull still gives, and close.
  virtual void Goaway(uint32_t error_code) = 0;

  virtual size_t BufferedBytes(int32_t stream) const = 0;  // of SubmitData, not yet pulled
  virtual size_t BufferedBytes() const = 0;                // of all streams
};

// The simulator's cheaper framing, without header compression, windows or defences against abuse. Both ends agree on it
// by this ALPN name, which is only offered where the handshake is simulated as well.
inline constexpr char kPlainFraming[] = "kubeproof-plain";
std::unique_ptr<Multiplexer> MakePlainMultiplexer(Multiplexer::Role role, const Http2Limits& limits,
                                                  Http2Events* events);

class Http2Session final : public Multiplexer {
 public:
  Http2Session(Role role, const Http2Limits& limits, Http2Events* events);
  ~Http2Session() override;
  Http2Session(const Http2Session&) = delete;
  Http2Session& operator=(const Http2Session&) = delete;

  Status Receive(std::string_view bytes, Time now) override;
  void Pull(size_t size, std::string* out) override;
  bool WantsToSend() const override;
  bool Finished() const override;
  Result<int32_t> SubmitRequest(const Http2Head& head, bool end_stream) override;
  size_t MostStreams() const override;
  void SubmitResponse(int32_t stream, int status, const Headers& headers, bool end_stream) override;
  void SubmitData(int32_t stream, SharedBytes bytes) override;
  void SubmitCopy(int32_t stream, std::initializer_list<std::string_view> parts) override;
  void SubmitEnd(int32_t stream) override;
  void SubmitTrailers(int32_t stream, std::shared_ptr<const Headers> trailers) override;
  void Reset(int32_t stream, uint32_t error_code) override;
  void Ping() override;
  void Goaway(uint32_t error_code) override;
  size_t BufferedBytes(int32_t stream) const override;
  size_t BufferedBytes() const override;

  // While a stream is paused, the peer can send only what is left of its window; other streams go on. Needs
  // Http2Limits::pausable.
  void PauseReading(int32_t stream, bool paused);

 private:
  struct State;
  struct Callbacks;
  std::unique_ptr<State> state_;
};

}  // namespace kp::wire
