// The translation of command lines that earlier releases have stored in reports, hunts and findings. This is the only
// code that knows the names which commands and flags once had.
#pragma once

#include <string>
#include <string_view>

namespace kp::reports {

// Returns `line` with today's names of its command and flags: "kubeproof run --time 5s" becomes "kubeproof history
// record --duration 5s". The line is quoted as by ShellLine. It begins with "kubeproof", or with "hunt" if it is the
// settings of a hunt. Current lines, those of other programs and all words after "--" stay as they are.
std::string WithCurrentNames(std::string_view line);

}  // namespace kp::reports
