#include "conformance/engine/watchdog.h"

#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <charconv>
#include <ctime>
#include <string_view>
#include <utility>

#include "fixtures/backends/cluster/waiting.h"
#include "reference/base/check.h"

namespace kp::conformance {
namespace {

constexpr Duration kLongestSilence = 10s;
constexpr int kOutputIsLost = 3;  // the exit code for a fault of the environment

std::atomic<Watchdog*> active_watchdog = nullptr;
std::atomic<Duration> last_output{};  // since the watchdog's start

Duration MonotonicTime() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);  // tidy: allow clock, because a signal handler has no Env
  return std::chrono::seconds(now.tv_sec) + Duration(now.tv_nsec);
}

// Returns false if the text is lost although somebody may read it.
bool WriteText(int fd, std::string_view text) {
  return text.empty() || write(fd, text.data(), text.size()) == std::ssize(text) || errno == EPIPE;
}

// A delay of 0 stops the timer.
void SetAlarm(std::chrono::microseconds delay) {
  itimerval timer{};
  timer.it_value.tv_sec = delay / 1s;
  timer.it_value.tv_usec = (delay % 1s).count();
  setitimer(ITIMER_REAL, &timer, nullptr);
}

sigset_t AlarmSet() {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGALRM);
  return set;
}

// A process that does not defer the signal would die without a report.
void InterruptSelf() {
  sigset_t blocked;
  sigprocmask(SIG_BLOCK, nullptr, &blocked);
  if (sigismember(&blocked, SIGTERM) == 1) raise(SIGTERM);
}

}  // namespace

Watchdog::Watchdog(Options options)
    : options_(std::move(options)), started_(MonotonicTime()), is_terminal_(isatty(STDERR_FILENO) != 0) {
  CHECK(active_watchdog == nullptr) << "a process has one watchdog";
  last_output = Duration(0);
  active_watchdog = this;
  struct sigaction action {};
  action.sa_handler = OnSignal;
  action.sa_flags = SA_RESTART;
  sigaction(SIGALRM, &action, &handler_before_);
  const sigset_t alarm = AlarmSet();
  sigprocmask(SIG_UNBLOCK, &alarm, nullptr);
  raise(SIGALRM);
}

Watchdog::~Watchdog() {
  active_watchdog = nullptr;
  SetAlarm(0us);
  sigaction(SIGALRM, &handler_before_, nullptr);
  fixtures::is_out_of_time = false;
}

void Watchdog::SetLastWords(LastWords words) {
  const Pause pause;
  options_.last_words = std::move(words);
}

Duration Watchdog::Elapsed() const { return MonotonicTime() - started_; }

bool Watchdog::HasExpired() const { return options_.timeout > Duration(0) && Elapsed() >= options_.timeout; }

std::string Watchdog::Reason() const { return "timed out after " + FormatDuration(options_.timeout); }

void Watchdog::NoteOutput() {
  if (const Watchdog* watchdog = active_watchdog) last_output = watchdog->Elapsed();
}

void Watchdog::OnSignal(int) {
  const int error = errno;
  Watchdog* watchdog = active_watchdog;
  // Only on the main thread is it safe to read what that thread changes.
  if (gettid() != getpid()) {
    tgkill(getpid(), getpid(), SIGALRM);
  } else if (watchdog != nullptr) {
    watchdog->Act();
  }
  errno = error;
}

// This function and those that it calls must be async-signal-safe, and therefore allocate nothing.
void Watchdog::Act() {
  const Duration now = Elapsed();
  if (now - last_output.load() >= kLongestSilence) {
    SayWait("waiting for ", now);
    last_output = now;
  }
  Duration next = last_output.load() + kLongestSilence;
  if (options_.timeout > Duration(0)) {
    const std::array steps = {options_.timeout, options_.timeout + options_.grace * 2 / 3,
                              options_.timeout + options_.grace};
    if (now >= steps.back()) {
      SayWait("--timeout has passed; stopped waiting for ", now);
      WriteText(STDERR_FILENO, options_.last_words.error);
      const bool is_written = WriteText(STDOUT_FILENO, options_.last_words.output);
      _exit(is_written || options_.last_words.exit_code != 0 ? options_.last_words.exit_code : kOutputIsLost);
    }
    for (; now >= steps.at(interruptions_); ++interruptions_) {
      fixtures::is_out_of_time = true;
      InterruptSelf();
    }
    next = std::min(next, steps.at(interruptions_));
  }
  SetAlarm(std::chrono::ceil<std::chrono::microseconds>(next - now));
}

void Watchdog::SayWait(const char* prefix, Duration now) const {
  const char* what = fixtures::Waiting::Innermost();
  if (what == nullptr) return;
  std::array<char, 24> digits{};
  const char* end = std::to_chars(digits.begin(), digits.end(), now / 1s).ptr;
  std::array<char, 1024> line{};
  size_t size = 0;
  for (const std::string_view part : std::initializer_list<std::string_view>{
           is_terminal_ ? "\r\033[K" : "", prefix, what, " (", {digits.data(), end}, "s since the start)"}) {
    size += part.copy(line.data() + size, line.size() - 1 - size);
  }
  line.at(size++) = '\n';
  WriteText(STDERR_FILENO, {line.data(), size});
}

Watchdog::Pause::Pause() {
  const sigset_t alarm = AlarmSet();
  sigprocmask(SIG_BLOCK, &alarm, &before_);
}

Watchdog::Pause::~Pause() { sigprocmask(SIG_SETMASK, &before_, nullptr); }

}  // namespace kp::conformance
