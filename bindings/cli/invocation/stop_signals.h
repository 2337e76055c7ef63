// The signals that stop the cluster of `up`.
#pragma once

#include <csignal>
#include <vector>

namespace kp::cli {

// A terminal sends SIGHUP when it is closed. Under nohup, that signal stays ignored.
inline std::vector<int> ClusterStopSignals() {
  struct sigaction hangup {};
  sigaction(SIGHUP, nullptr, &hangup);
  if (hangup.sa_handler == SIG_IGN) return {SIGINT, SIGTERM};
  return {SIGINT, SIGTERM, SIGHUP};
}

}  // namespace kp::cli
