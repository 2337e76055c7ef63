// The guard of a command's --timeout, which also says what the command waits for when it has been silent for a while.
//
// It works from a signal handler, because the command can be blocked outside every event loop, for example by a
// credential plugin. A process has at most one watchdog, and the processes that it forks have none.
//
//   at the timeout         fixtures::is_out_of_time is set, and the process gets SIGTERM if it defers that signal
//   after 2/3 of `grace`   it gets SIGTERM again, which ends the wait for the clean-up
//   after `grace`          it prints its last words and exits
#pragma once

#include <csignal>
#include <string>

#include "reference/base/time.h"

namespace kp::conformance {

struct LastWords {
  int exit_code = 0;
  std::string error;   // lines for stderr
  std::string output;  // lines for stdout
};

class Watchdog {
 public:
  struct Options {
    Duration timeout{};  // from now; 0: none
    Duration grace{};
    LastWords last_words;
  };

  explicit Watchdog(Options options);
  ~Watchdog();
  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;

  void SetLastWords(LastWords words);
  bool HasExpired() const;
  // "timed out after 5m".
  std::string Reason() const;
  // Postpones the next line about a wait. It does nothing if there is no watchdog.
  static void NoteOutput();

  // Keeps the watchdog from acting while it lives. It is for work that must not be cut off and waits for nothing.
  class Pause {
   public:
    Pause();
    ~Pause();
    Pause(const Pause&) = delete;
    Pause& operator=(const Pause&) = delete;

   private:
    sigset_t before_{};
  };

 private:
  static void OnSignal(int);
  void Act();
  void SayWait(const char* prefix, Duration now) const;
  Duration Elapsed() const;

  Options options_;
  const Duration started_;  // by the monotonic clock
  const bool is_terminal_;
  size_t interruptions_ = 0;
  struct sigaction handler_before_ {};
};

}  // namespace kp::conformance
