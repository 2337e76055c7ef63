// Starts the supervisor of a pod, a program of its own that this library carries within.
#pragma once

#include <string>
#include <string_view>

#include "reference/containers/kernel/pod_protocol.h"

namespace kp::containers {

// An ELF file.
std::string_view SupervisorProgram();

// Makes the pod's folder with its description and its socket, which listens when this returns, and starts the
// program at `program` for it; the process's number.
Result<int> StartSupervisor(const std::string& program, const std::string& folder, const PodSpec& pod);
std::string SocketOf(const std::string& pod_folder);

// Takes an ended child off the process table. False while it still runs.
bool Reap(int pid);

}  // namespace kp::containers
