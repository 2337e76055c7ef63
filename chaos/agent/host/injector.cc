#include "chaos/agent/host/injector.h"

#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <optional>

#include "chaos/agent/host/following_fault.h"
#include "chaos/agent/host/helper_process.h"
#include "reference/api/codecs/json.h"

namespace kp::chaos {

using containers::Fd;

namespace {

constexpr int kStepMs = 50;
// For injectors that undo their faults themselves.
constexpr int kPatientSteps = 20;

// Without a sign of the agent.
constexpr Duration kSilence = 10s;

constexpr std::string_view kStates[] = {"beginning", "on", "over", "failed"};

// A container's view of control groups begins at its own, the others' are above.
void SeeAllGroups() {
  const Fd all(open("/proc/1/ns/cgroup", O_RDONLY | O_CLOEXEC));
  if (all) (void)setns(all.get(), CLONE_NEWCGROUP);
}

// Ready when the time is over; 0 is never.
class Alarm {
 public:
  explicit Alarm(Duration time) : timer_(timerfd_create(CLOCK_BOOTTIME, TFD_CLOEXEC)), time_(time) { Restart(); }
  void Restart() const {
    itimerspec at{};
    at.it_value.tv_sec = std::chrono::duration_cast<std::chrono::seconds>(time_).count();
    at.it_value.tv_nsec = (time_ % 1s).count();
    timerfd_settime(timer_.get(), 0, &at, nullptr);
  }
  int fd() const { return timer_.get(); }

 private:
  const Fd timer_;
  const Duration time_;
};

// The reader takes the last whole line.
void Say(const FaultReport& report) {
  const std::string line = api::ToJson(ToValue(report)) + "\n";
  (void)!write(STDOUT_FILENO, line.data(), line.size());
}

// Whether the input has ended, or one of the times; waits for it for a moment.
bool IsOver(const Alarm& end, const Alarm& silence) {
  pollfd ready[] = {{STDIN_FILENO, POLLIN, 0}, {end.fd(), POLLIN, 0}, {silence.fd(), POLLIN, 0}};
  if (poll(ready, std::size(ready), kStepMs) <= 0) return false;
  if (ready[1].revents != 0 || ready[2].revents != 0) return true;
  char bytes[64];
  const ssize_t size = read(STDIN_FILENO, bytes, sizeof bytes);
  silence.Restart();
  return size == 0 || (size < 0 && errno != EINTR && errno != EAGAIN);
}

int Inject(const InjectorOptions& options) {
  const Alarm end(options.fault.lasts);
  const Alarm silence(options.awaits_signs ? kSilence : Duration(0));
  FaultReport report;
  const auto fail = [&](const Status& why) {
    Say(report.began ? report.BrokenOff(why.message(), SinceBoot()) : FaultReport{FaultState::kFailed, why.message()});
    return 1;
  };
  auto record = UndoRecord::Open(options.journal, options.name);
  if (!record.ok()) return fail(record.status());
  {
    auto fault = BeginFollowingFault(options.fault, options.place, options.name, *record);
    if (!fault.ok()) return fail(fault.status());
    report.began = SinceBoot();
    end.Restart();  // a slow journal must not shorten the fault
    for (bool is_over = false; !is_over;) {
      FaultReport now{FaultState::kOn, (*fault)->Effect(), report.began};
      if (!(now == report)) Say(report = now);
      is_over = IsOver(end, silence);
      if (Status renewed = (*fault)->Renew(); !renewed.ok()) return fail(renewed);
    }
    report = {FaultState::kOver, (*fault)->Effect(), report.began};
  }
  if (Status undone = record->Undo(); !undone.ok()) return fail(undone);
  report.ended = SinceBoot();
  Say(report);
  return 0;
}

}  // namespace

std::string_view NameOf(FaultState state) { return kStates[static_cast<size_t>(state)]; }

api::Value ToValue(const FaultReport& report) {
  api::Value value = api::Obj({{"state", NameOf(report.state)}, {"text", report.text}});
  if (report.began) value = value.With("beganMs", *report.began / 1ms);
  if (report.ended) value = value.With("endedMs", *report.ended / 1ms);
  return report.effect.empty() ? value : value.With("effect", report.effect);
}

FaultReport ToFaultReport(const api::Value& value) {
  const auto found = std::ranges::find(kStates, value["state"].AsString());
  const auto place = found == std::end(kStates) ? 0 : found - std::begin(kStates);
  const auto time = [&](const char* key) {
    return value.Has(key) ? std::optional<Duration>(value[key].AsInt() * 1ms) : std::nullopt;
  };
  return {static_cast<FaultState>(place), value["text"].str(), time("beganMs"), time("endedMs"), value["effect"].str()};
}

int RunInjector(const InjectorOptions& options) {
  SeeAllGroups();
  const int code = Inject(options);
  rmdir(options.journal.c_str());  // if it is empty
  return code;
}

int RunAgentGuard(const std::string& journal) {
  setsid();  // the terminal's Ctrl-C is not for it
  const Alarm never{Duration(0)};
  while (!IsOver(never, never)) continue;
  for (int step = 0; step < kPatientSteps && !containers::NamesIn(journal).empty(); ++step) {
    UndoAll(journal, Running::kSpare);
    poll(nullptr, 0, kStepMs);
  }
  UndoAll(journal, Running::kEnd);
  rmdir(journal.c_str());
  return 0;
}

}  // namespace kp::chaos
