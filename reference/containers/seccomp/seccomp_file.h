// A filter of system calls as an administrator writes it: the JSON of the OCI runtime specification (linux.seccomp).
#pragma once

#include <string>

#include "reference/base/status.h"

namespace kp::containers {

// The program for the kernel. The error says what is wrong with the file.
Result<std::string> SeccompProgramOfFile(const std::string& path);

}  // namespace kp::containers
