#include "reference/runtime/log_line.h"

namespace kp::runtime {
namespace {

// Other bytes are left as they are: the readers of logs replace those that are not UTF-8.
std::string JsonString(std::string_view text) {
  static constexpr char kDigits[] = "0123456789abcdef";
  std::string json = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte < 0x20) {
      json += {'\\', 'u', '0', '0', kDigits[byte / 16], kDigits[byte % 16]};
      continue;
    }
    if (c == '"' || c == '\\') json += '\\';
    json += c;
  }
  return json + '"';
}

}  // namespace

std::string FormatLogLine(Severity severity, WallTime time, std::string_view process, std::string_view component,
                          std::string_view message) {
  static constexpr char kLetters[] = "DIWE";
  std::string line(1, kLetters[static_cast<size_t>(severity)]);
  line += ' ';
  line += FormatRfc3339Micro(time);
  line += ' ';
  line += process;
  line += ' ';
  line += component;
  line += ": ";
  for (char c : message) {
    if (c == '\n') {
      line += "\\n";
    } else if (static_cast<unsigned char>(c) < 0x20) {
      line += ' ';
    } else {
      line += c;
    }
  }
  return line;
}

// Source: k8s.io/component-base v0.33, logs/json.
std::string FormatJsonLogLine(Severity severity, WallTime time, std::string_view process, std::string_view component,
                              std::string_view message) {
  static constexpr std::string_view kLevels[] = {"debug", "info", "warning", "error"};
  const auto microseconds = std::chrono::duration_cast<std::chrono::microseconds>(time.time_since_epoch()).count();
  const std::string fraction = std::to_string(1000 + microseconds % 1000).substr(1);
  std::string line = R"({"ts":)" + std::to_string(microseconds / 1000) + "." + fraction;
  line += R"(,"level":)" + JsonString(kLevels[static_cast<size_t>(severity)]);
  line += R"(,"process":)" + JsonString(process);
  line += R"(,"logger":)" + JsonString(component);
  line += R"(,"msg":)" + JsonString(message);
  if (severity != Severity::kError) line += severity == Severity::kDebug ? R"(,"v":4)" : R"(,"v":0)";
  return line + "}";
}

}  // namespace kp::runtime
