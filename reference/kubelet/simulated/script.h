// What a simulated container does, read off its command line.
//
// Understood are the commands of the test image (`kubeproof/testpod`): `exit CODE [--after=T]`, `crash
// [--after=T]`, `oom [--after=T]`, `sleep [T]`, `stubborn` (ignores SIGTERM), `burn [--cpu=N]`, `allocate
// --megabytes=N [--after=T]`, `fill --megabytes=N [--after=T] [--deleted]`, `crowd --processes=N [--after=T]`, `http
// [METRIC=VALUE]...`, `grpc`, `tcp`, `echo`; and of a shell `sh -c` with `sleep`, `exit`, `true`, `false`, `echo`
// joined by `;` or `&&`. Anything else runs until it is stopped. Of an image other than the test image it is taken for
// a server, and in an init container or a Job for work that succeeds at once.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/time.h"

namespace kp::kubelet {

// A metric that a program serves: "30", or "0+5" for a counter that grows by 5 each second.
struct SimMetric {
  double start = 0;
  double per_second = 0;

  static std::optional<SimMetric> Parse(std::string_view text);
  double At(Duration age) const { return start + per_second * Seconds(age); }
  bool operator==(const SimMetric&) const = default;
};

struct Script {
  // When it ends by itself; nothing: never.
  std::optional<Duration> ends_after;
  int exit_code = 0;
  std::string reason;  // "" lets the exit code tell: Completed or Error
  bool ignores_sigterm = false;
  bool serves = false;  // answers httpGet, tcpSocket and grpc probes
  int64_t port = 0;     // at this port; 0: at any
  bool web = false;     // by HTTP, as the test image's `http` does
  bool known = true;    // else it is a program that nothing here knows
  std::string output;   // what a shell's `echo` prints
  // What it uses, the last three after this time.
  std::optional<uint64_t> nano_cpus;
  Duration starts_using{};
  std::optional<uint64_t> memory_bytes;
  uint64_t disk_bytes = 0;
  uint64_t processes = 1;
  bool hides_disk = false;  // in a file that has no name any more
  std::map<std::string, SimMetric> metrics;

  bool operator==(const Script&) const = default;
};

Script ReadScript(const std::vector<std::string>& command, const std::vector<std::string>& args);

}  // namespace kp::kubelet
