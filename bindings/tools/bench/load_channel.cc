#include "bindings/tools/bench/load_channel.h"

#include <nghttp2/nghttp2.h>

#include <algorithm>
#include <utility>

#include "reference/base/check.h"

namespace kp::cli {
namespace {

constexpr size_t kFrameHeaderSize = 9;
// The window for all responses of a connection. It is never renewed.
constexpr uint32_t kResponseWindow = 1 << 30;
// The server's window is not tracked, so the open calls must take only a small part of its initial 64 KiB.
constexpr size_t kMostOpenBytes = 16 << 10;

void AppendNumber(std::string& out, size_t number, int bytes) {
  while (bytes-- > 0) out.push_back(static_cast<char>(number >> (8 * bytes)));
}

uint32_t ReadNumber(std::string_view bytes) {
  uint32_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<uint8_t>(byte);
  return number;
}

}  // namespace

LoadChannel::LoadChannel(std::unique_ptr<runtime::Stream> stream, std::string_view method, OnResult on_result)
    : stream_(std::move(stream)), on_result_(std::move(on_result)) {
  const std::pair<std::string_view, std::string_view> fields[] = {{":method", "POST"},
                                                                  {":scheme", "http"},
                                                                  {":path", method},
                                                                  {":authority", "localhost"},
                                                                  {"content-type", "application/grpc"},
                                                                  {"user-agent", "kubeproof"},
                                                                  {"te", "trailers"}};
  // RFC 7541: a literal that enters the table begins with 0x40, and a reference with 0x80. The newest entry is
  // number 62.
  size_t index = 62 + std::size(fields);
  for (const auto& [name, value] : fields) {
    first_headers_.push_back(0x40);
    for (const std::string_view text : {name, value}) {
      AppendNumber(first_headers_, text.size(), 1);
      first_headers_.append(text);
    }
    AppendNumber(later_headers_, 0x80 | --index, 1);
  }
  stream_->SetHandler(this);
  stream_->Write(NGHTTP2_CLIENT_MAGIC);
  Send(NGHTTP2_SETTINGS, 0, 0, "");
  AppendNumber(message_, kResponseWindow, 4);
  Send(NGHTTP2_WINDOW_UPDATE, 0, 0, message_);
}

void LoadChannel::Call(std::string_view request, size_t tag) {
  message_.assign(1, '\0');  // not compressed
  AppendNumber(message_, request.size(), 4);
  message_.append(request);
  calls_.push_back({next_stream_, tag});
  CHECK_LE(calls_.size() * message_.size(), kMostOpenBytes);
  Send(NGHTTP2_HEADERS, NGHTTP2_FLAG_END_HEADERS, next_stream_, next_stream_ == 1 ? first_headers_ : later_headers_);
  Send(NGHTTP2_DATA, NGHTTP2_FLAG_END_STREAM, next_stream_, message_);
  next_stream_ += 2;
}

void LoadChannel::Send(uint8_t type, uint8_t flags, uint32_t stream, std::string_view payload) {
  std::string header;
  AppendNumber(header, payload.size(), 3);
  AppendNumber(header, type, 1);
  AppendNumber(header, flags, 1);
  AppendNumber(header, stream, 4);
  stream_->Write(header);
  stream_->Write(payload);
}

void LoadChannel::OnData(std::string_view bytes) {
  std::string_view rest = input_.append(bytes);
  while (rest.size() >= kFrameHeaderSize) {
    const size_t size = ReadNumber(rest.substr(0, 3));
    if (rest.size() < kFrameHeaderSize + size) break;
    OnFrame(static_cast<uint8_t>(rest[3]), static_cast<uint8_t>(rest[4]), ReadNumber(rest.substr(5, 4)),
            rest.substr(kFrameHeaderSize, size));
    rest.remove_prefix(kFrameHeaderSize + size);
  }
  input_.erase(0, input_.size() - rest.size());
}

void LoadChannel::OnClose(const Status&) { Fail("the server closed the connection"); }

void LoadChannel::OnFrame(uint8_t type, uint8_t flags, uint32_t stream, std::string_view payload) {
  switch (type) {
    case NGHTTP2_DATA: return OnResponseFrame(stream, !payload.empty(), false);
    case NGHTTP2_HEADERS: return OnResponseFrame(stream, false, (flags & NGHTTP2_FLAG_END_STREAM) != 0);
    case NGHTTP2_RST_STREAM:
      if (ReadNumber(payload) != NGHTTP2_NO_ERROR) Fail("the server reset a call");
      return;
    case NGHTTP2_GOAWAY: return Fail("the server ended the session");
    case NGHTTP2_SETTINGS:
    case NGHTTP2_PING:
      if ((flags & NGHTTP2_FLAG_ACK) == 0) Send(type, NGHTTP2_FLAG_ACK, 0, type == NGHTTP2_PING ? payload : "");
      return;
    default: return;
  }
}

void LoadChannel::OnResponseFrame(uint32_t stream, bool has_message, bool ends) {
  const auto call = std::ranges::find(calls_, stream, &OpenCall::stream);
  if (call == calls_.end()) return Fail("the server answered a call that is not open");
  call->has_message |= has_message;
  if (!ends) return;
  const OpenCall ended = *call;
  calls_.erase(call);
  ended.has_message ? on_result_(ended.tag) : Fail("the server answered a call with an error");
}

}  // namespace kp::cli
