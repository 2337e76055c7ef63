// Programs of the test image that look at their container or write to it, for one that is simulated.
//
//   tell env NAME... | tell cat PATH...   what the command prints becomes the container's last words
//   tell get HOST:PORT                    the same, of a page
//   tell send HOST:PORT                   the same, of what answers a datagram
//   tell send HOST:PORT NAME              sends datagrams from one port until the pod NAME answers
//   link TARGET PATH                      makes a symbolic link
//   write PATH TEXT                       makes a file
//   hold PATH TEXT                        the same, and goes on: the file is there as long as it runs
//   mark PATH                             fails, but for the second time: the first leaves the file there
//   await PATH TEXT [PATH TEXT]...        waits until the first file has its text; fails unless the others have theirs
//   changed PATH                          waits until the file is another than at first
//   meet WORD                             waits until it sees another program with the word in its command line
//
// fixtures/testpod has the real ones.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "reference/kubelet/runtime.h"
#include "reference/kubelet/simulated/sim_files.h"

namespace kp::kubelet {

struct SimOutcome {
  int exit_code = 0;
  std::string words;  // its last ones
};

// "10.96.0.10:80" of `tell get`, "udp://10.96.0.10:80" of `tell send`, followed by any " NAME"; "" for other commands.
inline constexpr std::string_view kDatagram = "udp://";
std::string AskedHost(const ContainerConfig& config);
// N of `tell repeat N get ...`, otherwise 1.
int Repetitions(const ContainerConfig& config);

// Whether RunSimProgram may read or write anything for this container.
bool UsesFiles(const ContainerConfig& config);
// Whether a container of the pod runs `tell env` or `tell cat`.
bool PrintsVariablesOrFiles(const api::Value& pod);

// The word of `meet`; "" for other commands.
std::string SoughtWord(const ContainerConfig& config);
bool HasWord(const ContainerConfig& config, std::string_view word);

// What a probe finds at a page of the test image's web server: /status/CODE, /redirect?loc=WHERE or any other.
ProbeResult AskSimPage(std::string_view target);

// Where a volume lies on a simulated node.
std::string SimPathOf(const std::string& pod_uid, const std::string& volume, const VolumePlace& place);
Status CheckSimSubPaths(const ContainerConfig& config, const std::string& pod_uid, const SimFiles& disk);

// What a container has written outside of its volumes. Nobody reads it, but it takes room.
std::string SimLayerOf(const std::string& pod_uid, const std::string& container);

// Does what the program of a container does at this moment. Nothing for one that goes on, or runs any other command.
// `memory` is the program's own.
std::optional<SimOutcome> RunSimProgram(const ContainerConfig& config, const std::string& pod_uid, SimFiles& disk,
                                        std::optional<std::string>& memory);

}  // namespace kp::kubelet
