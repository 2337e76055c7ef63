#include "reference/containers/network/dial_words.h"

#include <string_view>

#include "reference/base/strings.h"

namespace kp::containers {

std::string DialWords(const Status& failure) {
  std::string_view rest = failure.message();
  const size_t reason = rest.rfind(": ");
  if (!ConsumePrefix(rest, "dial ") || reason == std::string_view::npos) return failure.message();
  const std::string why = failure.message().substr(reason + 2);
  const std::string address(rest.substr(0, rest.rfind(": ")));
  // Time that is up is no answer of the system's.
  return "dial tcp " + address + (why == "i/o timeout" ? ": " : ": connect: ") + why;
}

}  // namespace kp::containers
