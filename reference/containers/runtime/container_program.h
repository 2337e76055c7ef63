// A program that is run in a container, over a connection of its own to the pod's supervisor.
#pragma once

#include <memory>
#include <string>

#include "reference/base/completion.h"
#include "reference/containers/kernel/pod_protocol.h"
#include "reference/containers/runtime/program_end.h"
#include "reference/kubelet/runtime.h"
#include "reference/runtime/env.h"

namespace kp::containers {

std::unique_ptr<kubelet::Program> RunInContainer(runtime::Env& env, const std::string& socket,
                                                 const std::string& container, const kubelet::ProgramConfig& config,
                                                 kubelet::ProgramHandler& handler);

// Takes part in the container's own program. Its end is told as exit code 0; destroying this leaves it alone.
std::unique_ptr<kubelet::Program> AttachToContainer(runtime::Env& env, const std::string& socket,
                                                    const std::string& container, const kubelet::ProgramConfig& config,
                                                    kubelet::ProgramHandler& handler);

// A connection to a port of the pod, as if it were a program: what it says is output, its end is exit code 0.
std::unique_ptr<kubelet::Program> ConnectToPort(runtime::Env& env, const std::string& socket, int port,
                                                kubelet::ProgramHandler& handler);

// Runs `command` to its end or its deadline. kDeadlineExceeded when it was killed for its time.
void RunToEnd(runtime::Env& env, const std::string& socket, const std::string& container,
              std::vector<std::string> command, Duration limit, Completion<Result<ProgramEnd>> done);

}  // namespace kp::containers
