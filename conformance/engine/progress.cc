#include "conformance/engine/progress.h"

#include <cstdio>

#include "conformance/engine/watchdog.h"

namespace kp::conformance {
namespace {

// Lines of a log that nobody watches need not come often.
constexpr Duration kPlainEvery = 5s;
constexpr Duration kRewriteEvery = 100ms;

}  // namespace

Progress::Progress(bool terminal, Time start) : terminal_(terminal), start_(start), last_line_(start) {}

std::string Progress::Line(Time now) const {
  return "[" + std::to_string(ended_) + "/" + std::to_string(expected_) + "] " +
         (failed_ > 0 ? std::to_string(failed_) + " failed, " : "") +
         FormatDuration(std::chrono::round<std::chrono::seconds>(now - start_));
}

void Progress::Ended(bool failed, Time now) {
  ++ended_;
  failed_ += failed ? 1 : 0;
  if (now - last_line_ < (terminal_ ? kRewriteEvery : kPlainEvery)) return;
  last_line_ = now;
  std::fprintf(stderr, terminal_ ? "\r\033[K%s" : "%s\n", Line(now).c_str());
  std::fflush(stderr);
  line_is_open_ = terminal_;
  Watchdog::NoteOutput();
}

void Progress::Say(const std::string& line) {
  Finish();
  std::fprintf(stderr, "%s\n", line.c_str());
  Watchdog::NoteOutput();
}

void Progress::Finish() {
  if (line_is_open_) std::fprintf(stderr, "\r\033[K");
  std::fflush(stderr);
  line_is_open_ = false;
}

}  // namespace kp::conformance
