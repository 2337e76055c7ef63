// A process that does one fault, and the processes around it.
//
//   agent --- injector        ends its fault when the agent closes its input, or ends, or when the time is over
//      \----- guard           outlives the agent, ends injectors that hang, and undoes what their records say
//
// Each of them can be killed at any moment: what the kernel does not undo then, one of the others does. If all are
// killed, the next agent does.
#pragma once

#include <optional>
#include <string>

#include "chaos/agent/host/host_fault.h"

namespace kp::chaos {

struct InjectorOptions {
  std::string name;
  std::string journal;  // a folder
  HostPlace place;
  Fault fault;
  bool awaits_signs = false;  // ends as well when nothing comes to its input for a while: the agent hangs
};

// What an injector says of itself: lines of JSON on its output.
enum class FaultState : unsigned char { kBeginning, kOn, kOver, kFailed };
std::string_view NameOf(FaultState state);

struct FaultReport {
  FaultState state = FaultState::kBeginning;
  std::string text;  // what the fault did, or why it could not
  // Times on the node's monotonic clock. A fault that was refused has neither.
  std::optional<Duration> began = {};
  std::optional<Duration> ended = {};
  std::string effect = {};  // what a failed fault had done until then

  FaultReport BrokenOff(const std::string& why, Duration now) const {
    return {FaultState::kFailed, why, began, now, text};
  }
  bool operator==(const FaultReport&) const = default;
  bool is_over() const { return state == FaultState::kOver || state == FaultState::kFailed; }
};
api::Value ToValue(const FaultReport& report);
FaultReport ToFaultReport(const api::Value& value);

// Until the input ends, or the fault's time. The exit code.
int RunInjector(const InjectorOptions& options);
// Until the input ends; then nothing is left of what `journal` has.
int RunAgentGuard(const std::string& journal);

}  // namespace kp::chaos
