#include "reference/containers/cri/cri_usage.h"

#include <algorithm>
#include <utility>

#include "reference/containers/cri/runtime.pb.h"

namespace kp::containers {

namespace cri = ::runtime::v1;

namespace {

constexpr Duration kPeriod = 5s;

}  // namespace

void CriUsage::Read() {
  auto read = alive_.Wrap([this](const Result<cri::ListContainerStatsResponse>& answer) {
    timer_.Start(kPeriod, [this] { Read(); });
    usage_.clear();
    layer_bytes_.clear();
    if (!answer.ok()) return;
    for (const cri::ContainerStats& stats : answer->stats()) {
      const std::string& id = stats.attributes().id();
      const uint64_t working_set = stats.memory().working_set_bytes().value();
      usage_[id] = {.cpu_nanos = stats.cpu().usage_core_nano_seconds().value(),
                    .memory_bytes = working_set,
                    .inactive_bytes = std::max(stats.memory().usage_bytes().value(), working_set) - working_set,
                    .rss_bytes = stats.memory().rss_bytes().value(),
                    .swap_bytes = stats.swap().swap_usage_bytes().value()};
      layer_bytes_[id] = static_cast<int64_t>(stats.writable_layer().used_bytes().value());
    }
  });
  context_.calls.Call<cri::ListContainerStatsResponse>(
      "RuntimeService/ListContainerStats", context_.OfThisNode<cri::ListContainerStatsRequest>(), std::move(read));
}

Result<kubelet::ContainerUsage> CriUsage::Of(const std::string& id) const {
  const auto found = usage_.find(id);
  if (found != usage_.end()) return found->second;
  return Status(Code::kNotFound, "container not running");
}

int64_t CriUsage::LayerBytesOf(const std::string& id) const {
  const auto found = layer_bytes_.find(id);
  return found == layer_bytes_.end() ? 0 : found->second;
}

}  // namespace kp::containers
