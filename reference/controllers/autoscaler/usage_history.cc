#include "reference/controllers/autoscaler/usage_history.h"

#include "reference/api/codecs/json.h"

namespace kp::controllers {
namespace {

constexpr Duration kKeptTime = 5min;
constexpr Duration kAveragedTime = 1min;

PodUsage AverageOfLastMinute(const std::map<WallTime, PodUsage>& samples) {
  const WallTime newest = samples.rbegin()->first;
  const auto first = samples.upper_bound(newest - kAveragedTime);
  int64_t sum = 0;
  for (auto sample = first; sample != samples.end(); ++sample) sum += sample->second.milli;
  return {sum / std::distance(first, samples.end()), newest, newest - first->first + first->second.window};
}

}  // namespace

PodUsages UsageHistory::Average(const api::Value& metric, const std::vector<api::PodView>& pods,
                                const PodUsages& latest, WallTime now) {
  Forget(now);
  const std::string name = api::ToJson(metric);
  PodUsages averages;
  for (const api::PodView& pod : pods) {
    auto& samples = samples_[{name, std::string(pod.Uid())}];
    if (const auto sample = latest.find(pod.Name()); sample != latest.end())
      samples[sample->second.at] = sample->second;
    if (!samples.empty()) averages.emplace(pod.Name(), AverageOfLastMinute(samples));
  }
  return averages;
}

void UsageHistory::Forget(WallTime now) {
  for (auto& [key, samples] : samples_) samples.erase(samples.begin(), samples.lower_bound(now - kKeptTime));
  std::erase_if(samples_, [](const auto& entry) { return entry.second.empty(); });
}

}  // namespace kp::controllers
