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

}  // namespace

SteadyLoad::SteadyLoad(runtime::Env& env, Options options)
    : env_(env), options_(std::move(options)), start_(env.Now()), ticked_(start_), next_(env) {
  Tick();
}

void SteadyLoad::Tick() {
  const Time now = env_.Now();
  awake_ += std::min(now - std::exchange(ticked_, now), kLateTick);
  while (!open_.empty()) {
    TrafficCall& oldest = *open_.front().call;
    if (!oldest.result() && awake_ >= open_.front().deadline) oldest.Expire(options_.timeout);
    if (!oldest.result()) break;
    const std::unique_ptr<TrafficCall> ended = std::move(open_.front().call);
    open_.pop_front();
    options_.on_result(ended->sent() - start_, *ended->result());
  }
  if (is_stopped_) return open_.empty() ? void() : next_.Start(kLongestTick, [this] { Tick(); });
  const auto due = [&] { return options_.delay + std::chrono::round<Duration>(1.0s * sent_ / options_.rate); };
  for (int burst = 0; burst < kLongestBurst && due() <= awake_; ++burst)
    open_.push_back({options_.start(sent_++), awake_ + options_.timeout});
  const Duration wait = due() <= awake_ ? 1us : std::clamp(due() - awake_, kShortestTick, kLongestTick);
  next_.Start(wait, [this] { Tick(); });
}

}  // namespace kp::chaos
