#include "chaos/experiments/host/generator/steady_load.h"

#include <algorithm>

namespace kp::chaos {
namespace {

constexpr Duration kShortestTick = 1ms;
constexpr Duration kLongestTick = 20ms;
// A longer time between two ticks is a pause.
constexpr Duration kLateTick = 100ms;
// Responses are read between two bursts. Otherwise, catching up would open a connection for each request, and that
// takes so long that the generator falls further behind.
constexpr int kLongestBurst = 64;
constexpr int64_t kMostResultCharacters = 500;
constexpr int64_t kNewConnectionsPerSecond = 250;

}  // namespace

SteadyLoad::SteadyLoad(runtime::Env& env, const GeneratorSettings& settings, TrafficCaller& caller,
                       const std::vector<std::string>& addresses, std::function<void(TrafficBatch)> report)
    : env_(env),
      settings_(settings),
      caller_(caller),
      addresses_(addresses),
      report_(std::move(report)),
      start_(env.Now()),
      ticked_(start_),
      next_(env) {
  Tick();
}

void SteadyLoad::Tick() {
  const Time now = env_.Now();
  awake_ += std::min(now - std::exchange(ticked_, now), kLateTick);
  for (; !open_.empty(); open_.pop_front()) {
    TrafficCall& oldest = *open_.front().call;
    if (!oldest.result() && awake_ >= open_.front().deadline) oldest.Expire(settings_.timeout);
    if (!oldest.result()) break;
    Record(oldest);
  }
  const auto due = [&] { return Duration(1s) * sent_ / settings_.rate; };
  for (int burst = 0; burst < kLongestBurst && due() <= awake_; ++burst) Send();
  const Duration wait = due() <= awake_ ? 1us : std::clamp(due() - awake_, kShortestTick, kLongestTick);
  next_.Start(wait, [this] { Tick(); });
}

void SteadyLoad::Send() {
  const int64_t every = std::max<int64_t>(2, settings_.rate / kNewConnectionsPerSecond);
  const bool is_new = settings_.connections == "new" || (settings_.connections == "both" && sent_ % every == 0);
  const int64_t turn = is_new ? sent_ - persistent_ : persistent_++;
  const int64_t count = std::ssize(addresses_);
  const int64_t clients = std::max<int64_t>(settings_.clients / count, 1);
  ++sent_;
  open_.push_back({caller_.Start(addresses_[static_cast<size_t>(turn % count)],
                                 is_new ? std::nullopt : std::optional(turn / count % clients)),
                   awake_ + settings_.timeout});
}

void SteadyLoad::Record(const TrafficCall& call) {
  const CallResult& result = *call.result();
  const Duration at = call.sent() - start_;
  batch_.pause = std::max(batch_.pause, at - batch_.to);
  batch_.to = at;
  const char mark = result.error.empty() ? '.' : 'x';
  const int64_t place = batch_.requests++ * std::min<int64_t>(settings_.rate, kMostResultCharacters) / settings_.rate;
  if (place == std::ssize(batch_.results)) batch_.results += mark;
  if (batch_.results.back() != mark) batch_.results.back() = 'p';
  if (result.error.empty()) {
    batch_.slowest = std::max(batch_.slowest, result.latency);
    batch_.latencies.Add(result.latency);
    batch_.bytes += result.bytes;
    batch_.redirects += result.is_redirect ? 1 : 0;
  } else {
    if (batch_.failed++ == 0) {
      batch_.error = result.error;
      batch_.timed_out = result.timed_out;
    }
    batch_.cut += result.is_cut ? 1 : 0;
    batch_.rejected += result.status != 0 && !result.is_unknown ? 1 : 0;
  }
  if (batch_.requests == settings_.rate) report_(std::exchange(batch_, {.from = at, .to = at}));
}

}  // namespace kp::chaos
