// The answer to one HTTP/2 request, on its stream of a connection.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "reference/runtime/env.h"
#include "reference/transport/http2_pump.h"
#include "reference/transport/server_connection.h"

namespace kp::transport {

class Http2StreamExchange final : public Http2Exchange {
 public:
  Http2StreamExchange(runtime::Env& env, Http2Pump* connection, int32_t stream)
      : env_(env), connection_(connection), stream_(stream) {}
  ~Http2StreamExchange() override;

  void Send(int status, Headers headers, std::string body) override;
  void SendParts(int status, Headers headers, std::vector<SharedBytes> parts) override;
  void Start(int status, Headers headers) override { StartShared(status, headers); }
  void StartShared(int status, const Headers& headers) override;
  void Write(SharedBytes bytes) override;
  void WriteCopy(std::initializer_list<std::string_view> parts) override;
  void End() override;
  void EndWithTrailers(std::shared_ptr<const Headers> trailers) override;
  void Reset(uint32_t error_code) override;
  size_t BufferedBytes() const override;
  size_t ConnectionBufferedBytes() const override;
  void OnClosed(std::function<void()> on_closed) override;
  bool closed() const override { return closed_; }

  void set_head_request() { head_request_ = true; }
  // The stream or its connection has gone.
  void Detach() {
    connection_ = nullptr;
    closed_ = !ended_;
  }
  // After Detach: runs what OnClosed was given, if the response was not complete.
  void ReportClosed() {
    if (closed_ && on_closed_) std::exchange(on_closed_, {})();
  }

 private:
  runtime::Env& env_;
  Http2Pump* connection_;  // null: nothing more can be sent
  const int32_t stream_;
  std::function<void()> on_closed_;
  bool head_request_ = false;
  bool started_ = false;
  bool ended_ = false;
  bool closed_ = false;
};

}  // namespace kp::transport
