#include "chaos/hunt/operators/search/run_pool.h"

#include "chaos/hunt/operators/process/confinement.h"
#include "chaos/hunt/search/time_budget.h"
#include "fixtures/host/processes/job_pool.h"
#include "fixtures/injection/network/network_namespace.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::chaos::operators {
namespace {

constexpr int kMostRunsPerCore = 10;
constexpr int kLeastRuns = 3;
constexpr Duration kBetweenStarts = 200ms;
constexpr double kMostRunnablePerCore = 3;
constexpr int64_t kLeastFreeKilobytes = 1500 << 10;
constexpr char kHowToRunUnconfined[] =
    "; the operator was not started. If it may use this machine's whole network, add --confine=false";

int64_t NumberAfter(const std::string& file, std::string_view label) {
  const Result<std::string> text = containers::ReadFile(file);
  const size_t at = text.ok() ? text->find(label) : std::string::npos;
  return at == std::string::npos ? 0 : std::strtoll(text->c_str() + at + label.size(), nullptr, 10);
}

class LoadGate {
 public:
  void Sample() { runnable_ += (static_cast<double>(NumberAfter("/proc/stat", "procs_running")) - 1 - runnable_) / 8; }
  bool Admits(Time now) const {
    return now - last_start_ >= kBetweenStarts * 2 / fixtures::Cores() &&
           runnable_ < kMostRunnablePerCore * fixtures::Cores() &&
           NumberAfter("/proc/meminfo", "MemAvailable:") > kLeastFreeKilobytes;
  }
  void NoteStart(Time now) { last_start_ = now; }

 private:
  double runnable_ = 0;
  Time last_start_{};
};

ChangeRecord Unable(const std::string& why) {
  return {{.trouble = Trouble::kEnvironment, .problems = {Obstacle(why)}}};
}

}  // namespace

void RunPool::Run(const std::function<void()>& add_more) {
  runtime::posix::PosixEnv env({.name = "hunt"});
  LoadGate gate;
  bool is_gated = false;
  size_t started = 0;
  std::function<bool()> poll;
  fixtures::JobPool pool(env, {.workers = options_.jobs > 0 ? options_.jobs : kMostRunsPerCore * fixtures::Cores(),
                               .deadline = 24h,
                               .poll = [&] { return poll(); }});
  poll = [&] {
    if (is_stopped_ || search::IsInterrupted()) pool.Stop();
    gate.Sample();
    return is_gated;
  };
  const auto next = [&]() -> std::optional<size_t> {
    is_gated = options_.jobs == 0 && std::ssize(running_) >= kLeastRuns && !gate.Admits(env.Now());
    if (is_gated || is_stopped_ || search::IsInterrupted()) return std::nullopt;
    if (waiting_.empty()) add_more();
    if (waiting_.empty()) return std::nullopt;
    gate.NoteStart(env.Now());
    running_[started] = std::move(waiting_.front());
    waiting_.pop_front();
    return started++;
  };
  const auto work = [this](size_t job) {
    const Status entered = !options_.is_confined ? Status::Ok()
                           : options_.keeps_user ? ConfineAsSameUser()
                                                 : fixtures::EnterLoopbackNetwork();
    return Encoded(entered.ok() ? running_.at(job).work() : Unable(entered.message() + kHowToRunUnconfined));
  };
  pool.Run(next, work, [&](size_t job, const fixtures::JobEnd& end) {
    const Done done = std::move(running_.extract(job).mapped().done);
    if (search::IsInterrupted() || is_stopped_) return;
    done(end.kind == fixtures::JobEnd::Kind::kDone
             ? DecodedRecord(end.output)
             : Unable("the run has ended with " + end.reason + ": " + std::string(Trim(end.stderr_tail))),
         end.duration);
  });
}

}  // namespace kp::chaos::operators
