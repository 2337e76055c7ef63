// A gRPC connection for load generators. It takes a fraction of the CPU time of GrpcChannel, and so leaves the cores to
// the server that is measured. It calls one unary method with small messages, without TLS.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reference/runtime/env.h"

namespace kp::cli {

class LoadChannel final : public runtime::StreamHandler {
 public:
  // Called with the tag of a call that returned a message, or with the failure of a call or of the connection. The
  // trailers are not decoded: a unary call that fails has no message.
  using OnResult = std::function<void(const Result<size_t>& tag)>;

  LoadChannel(std::unique_ptr<runtime::Stream> stream, std::string_view method, OnResult on_result);
  void Call(std::string_view request, size_t tag);

 private:
  struct OpenCall {
    uint32_t stream = 0;
    size_t tag = 0;
    bool has_message = false;
  };

  void OnData(std::string_view bytes) override;
  void OnClose(const Status& reason) override;
  void OnFrame(uint8_t type, uint8_t flags, uint32_t stream, std::string_view payload);
  void OnResponseFrame(uint32_t stream, bool has_message, bool ends);
  void Send(uint8_t type, uint8_t flags, uint32_t stream, std::string_view payload);
  void Fail(const std::string& reason) { on_result_(Status(Code::kUnavailable, reason)); }

  const std::unique_ptr<runtime::Stream> stream_;
  const OnResult on_result_;
  std::string first_headers_;  // these fill the server's HPACK table
  std::string later_headers_;  // these refer to it
  std::string input_;
  std::string message_;
  std::vector<OpenCall> calls_;
  uint32_t next_stream_ = 1;
};

}  // namespace kp::cli
