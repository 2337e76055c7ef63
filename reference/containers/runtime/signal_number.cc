#include "reference/containers/runtime/signal_number.h"

#include <csignal>
#include <cstring>
#include <string_view>

#include "reference/base/strings.h"

namespace kp::containers {
namespace {

constexpr std::pair<std::string_view, int> kOtherNames[] = {{"cld", SIGCHLD}, {"io", SIGIO}, {"iot", SIGABRT}};

int RealTimeSignal(std::string_view name) {
  const int sign = name.starts_with("rtmin") ? 1 : -1;
  const int base = sign > 0 ? SIGRTMIN : SIGRTMAX;
  if (!ConsumePrefix(name, sign > 0 ? "rtmin" : "rtmax")) return 0;
  if (name.empty()) return base;
  const auto distance = ConsumePrefix(name, sign > 0 ? "+" : "-") ? ParseInt(name) : std::nullopt;
  return distance && *distance > 0 && *distance <= SIGRTMAX - SIGRTMIN ? base + sign * static_cast<int>(*distance) : 0;
}

}  // namespace

int SignalNumber(const std::string& name) {
  if (const auto number = ParseInt(name)) return *number > 0 && *number <= SIGRTMAX ? static_cast<int>(*number) : 0;
  const std::string lower = Lower(name);
  std::string_view rest = lower;
  ConsumePrefix(rest, "sig");
  for (const auto& [other, number] : kOtherNames) {
    if (rest == other) return number;
  }
  for (int number = 1; number < SIGRTMIN; ++number) {
    const char* known = sigabbrev_np(number);
    if (known != nullptr && rest == Lower(known)) return number;
  }
  return RealTimeSignal(rest);
}

}  // namespace kp::containers
