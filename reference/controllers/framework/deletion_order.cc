#include "reference/controllers/framework/deletion_order.h"

#include <algorithm>
#include <bit>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "reference/base/strings.h"

namespace kp::controllers {
namespace {

using api::ContainerStatusView;
using api::PodView;

// The most restarts of an ordinary container, and of a sidecar.
std::pair<int64_t, int64_t> RestartsOf(const PodView& pod) {
  std::pair<int64_t, int64_t> most{0, 0};
  for (const ContainerStatusView status : pod.ContainerStatuses()) {
    most.first = std::max(most.first, status.RestartCount());
  }
  std::set<std::string_view> sidecars;
  for (const api::ContainerView container : pod.InitContainers()) {
    if (container.IsSidecar()) sidecars.insert(container.Name());
  }
  for (const ContainerStatusView status : pod.InitContainerStatuses()) {
    if (sidecars.contains(status.Name())) most.second = std::max(most.second, status.RestartCount());
  }
  return most;
}

// How often the time since `since` has doubled, counted from a nanosecond: 0 when it is not in the past, and less when
// it is unknown.
int StepOf(const std::optional<WallTime>& since, WallTime now) {
  if (!since) return -1;
  const int64_t age = Duration(now - *since).count();
  return static_cast<int>(std::bit_width(static_cast<uint64_t>(std::max<int64_t>(0, age))));
}

std::optional<WallTime> ReadySince(const PodView& pod) {
  const Result<WallTime> time = ParseRfc3339(api::ConditionView(pod.Condition("Ready")).LastTransitionTime());
  return time.ok() ? std::optional(*time) : std::nullopt;
}

int PhaseRank(std::string_view phase) { return phase == "Running" ? 2 : phase == "Unknown" ? 1 : 0; }

// Pods of a lower rank are deleted first.
auto RankOf(const PodView& pod, int64_t neighbours, WallTime now) {
  const int64_t cost = ParseInt(pod.Annotation("controller.kubernetes.io/pod-deletion-cost")).value_or(0);
  const bool ready = pod.IsReady();
  const auto [restarts, sidecar_restarts] = RestartsOf(pod);
  return std::tuple(!pod.NodeName().empty(), PhaseRank(pod.Phase()), ready, cost, -neighbours,
                    ready ? StepOf(ReadySince(pod), now) : 0, -restarts, -sidecar_restarts,
                    StepOf(pod.CreationTimestamp(), now), std::string(pod.Uid()));
}

}  // namespace

std::vector<PodView> InDeletionOrder(const std::vector<PodView>& pods, const std::vector<PodView>& related,
                                     WallTime now) {
  std::map<std::string_view, int64_t> on_node;
  for (const PodView& pod : related) {
    if (!pod.HasEnded() && !pod.IsBeingDeleted()) ++on_node[pod.NodeName()];
  }
  using Ranked = std::pair<decltype(RankOf(pods[0], 0, now)), PodView>;
  std::vector<Ranked> ranked;
  for (const PodView& pod : pods) ranked.emplace_back(RankOf(pod, on_node[pod.NodeName()], now), pod);
  std::ranges::stable_sort(ranked, {}, &Ranked::first);
  std::vector<PodView> ordered;
  for (Ranked& entry : ranked) ordered.push_back(std::move(entry.second));
  return ordered;
}

std::vector<PodView> InJobDeletionOrder(const std::vector<PodView>& pods, WallTime now) {
  const auto age = [&](const std::optional<WallTime>& since) {
    return since ? Duration(now - *since) : Duration::min();
  };
  const auto rank = [&](const PodView& pod) {
    const auto [ordinary, sidecar] = RestartsOf(pod);
    return std::tuple(!pod.NodeName().empty(), PhaseRank(pod.Phase()), pod.IsReady(),
                      pod.IsReady() ? age(ReadySince(pod)) : Duration(0), -ordinary, -sidecar,
                      age(pod.CreationTimestamp()), pod.Uid());
  };
  std::multimap<decltype(rank(pods[0])), PodView> by_rank;
  for (const PodView& pod : pods) by_rank.emplace(rank(pod), pod);
  std::vector<PodView> ordered;
  for (const auto& entry : by_rank) ordered.push_back(entry.second);
  return ordered;
}

}  // namespace kp::controllers
