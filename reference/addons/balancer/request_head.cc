#include "reference/addons/balancer/request_head.h"

#include <vector>

#include "reference/base/strings.h"

namespace kp::balancer {

Result<std::optional<RequestHead>> ReadRequestHead(std::string_view received) {
  constexpr size_t kMaxHeadBytes = size_t{64} * 1024;
  const size_t line_end = received.find('\n');
  const std::vector<std::string_view> words = Split(received.substr(0, line_end), ' ');
  const bool is_http = words.size() == 3 && words[2].starts_with("HTTP/1.") && words[2].ends_with('\r');
  const bool is_tls = received.starts_with('\x16');
  if (is_tls || (line_end != std::string_view::npos && !is_http)) {
    return Status(Code::kInvalidArgument, "uri-hash needs HTTP/1 without TLS");
  }
  const size_t end = received.substr(0, kMaxHeadBytes).find("\r\n\r\n");
  if (end == std::string_view::npos) {
    if (received.size() < kMaxHeadBytes) return std::optional<RequestHead>();
    return Status(Code::kInvalidArgument, "the head of the request is too long");
  }
  RequestHead head{std::string(words[1].substr(0, words[1].find('?'))), ""};
  for (const std::string_view line : Split(received.substr(0, end + 1), '\n')) {
    const std::string name = Lower(line.substr(0, line.find(':')));
    const bool is_tunnel = name == "upgrade" && Trim(line.substr(line.find(':') + 1)) != "h2c";
    if (is_tunnel) return std::optional(RequestHead{head.path, std::string(received)});
    if (name != "connection" && name != "upgrade") head.forwarded.append(line).append("\n");
  }
  head.forwarded.append("Connection: close").append(received.substr(end));
  return std::optional(std::move(head));
}

}  // namespace kp::balancer
