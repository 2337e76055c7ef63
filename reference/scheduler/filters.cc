#include "reference/scheduler/filters.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::scheduler {

Filters::Filters(const Profile& profile, const PodInfo& pod, const ClusterState& cluster)
    : pod_(pod), own_node_(cluster.Find(cluster.NominatedNode(pod.key))), questions_(cluster.questions()) {
  std::vector<std::string> choosy;
  std::string_view first;
  for (const auto& plugin : profile.filters) {
    auto state = plugin->PrepareFilter(pod, cluster);
    if (state == nullptr) continue;
    if (std::string problem = state->Problem(); !problem.empty()) {
      problem_ = Refusal{plugin->name(), {std::move(problem)}, false};
      return;
    }
    if (auto nodes = state->OnlyNodes()) {
      if (choosy.empty()) first = plugin->name();
      choosy.emplace_back(plugin->name());
      if (only_nodes_) std::erase_if(*nodes, [&](const std::string& name) { return !only_nodes_->contains(name); });
      only_nodes_ = std::move(nodes);
    }
    states_.push_back({plugin->name(), std::move(state), {}});
  }
  if (!only_nodes_) {
    question_ = questions_.NumberOf(TextOfQuestion(profile));
    return;
  }
  std::ranges::sort(choosy);
  elsewhere_ = {first, {"node(s) didn't satisfy plugin(s) [" + Join(choosy, " ") + "]"}};
}

std::optional<Refusal> Filters::CurrentProblem() const {
  for (const State& state : states_) {
    if (std::string problem = state.filter->Problem(); !problem.empty()) return Refusal{state.plugin, {problem}};
  }
  return problem_;
}

// "" where answers depend on more than the node and what the pod asks for.
std::string Filters::TextOfQuestion(const Profile& profile) const {
  if (own_node_ != nullptr) return "";
  std::string text = profile.scheduler_name + " " + std::to_string(pod_.priority);
  for (const State& state : states_) {
    text.append(" ").append(state.plugin).append(" ");
    if (!state.filter->Describe(text)) return "";
  }
  return text;
}

const Refusal* Filters::Ask(const NodeInfo& node, bool detailed) {
  for (State& state : states_) {
    const FilterState& filter = *state.filter;
    const uint64_t look = filter.Look(node);
    if (look == FilterState::kPasses) continue;
    const bool keeps = look != FilterState::kUnknown && !detailed;
    if (keeps) {
      const auto same = std::ranges::find(state.known, look, [](const auto& refusal) { return refusal->look; });
      if (same != state.known.end()) return same->get();
    }
    std::vector<std::string> reasons = filter.Filter(node);
    if (reasons.empty()) continue;
    if (detailed) reasons.back() += filter.Detail(node);
    Refusal refusal{state.plugin, std::move(reasons), filter.IsResolvable(node), keeps ? look : 0};
    if (keeps) return state.known.emplace_back(std::make_unique<const Refusal>(std::move(refusal))).get();
    latest_ = std::move(refusal);
    return &latest_;
  }
  return nullptr;
}

// Some filters want pods to be there, others want them not to be. As long as nobody knows whether those that wait will
// come, the node has to do for both. Source: RunFilterPluginsWithNominatedPods of kubernetes
// pkg/scheduler/framework/runtime.
const Refusal* Filters::WhyNot(NodeInfo& node, bool detailed) {
  if (problem_) return &*problem_;
  if (node.nominated.empty()) return Ask(node, detailed);
  const auto comes = [&](const PlacedPod& other) {
    return other.priority >= pod_.priority && (&node != own_node_ || other->key != pod_.key);
  };
  if (std::ranges::none_of(node.nominated, comes)) return Ask(node, detailed);
  // Moved, not copied: this happens at every node where others wait.
  for (PlacedPod& other : node.nominated) {
    if (comes(other)) Put(std::move(other), node);
  }
  const Refusal* const refusal = Ask(node, detailed);
  for (auto other = node.nominated.rbegin(); other != node.nominated.rend(); ++other) {
    if (other->info == nullptr) *other = TakeLast(node);
  }
  return refusal != nullptr ? refusal : Ask(node, detailed);
}

const Refusal* Filters::Judge(NodeInfo& node) {
  if (question_ == 0) return WhyNot(node);
  Verdict& verdict = node.verdict;
  if (verdict.question != question_) {
    const Refusal* const refusal = WhyNot(node);
    verdict.question = question_;
    verdict.refusal = refusal == nullptr ? nullptr : questions_.Keep(*refusal);
  }
  return verdict.refusal;
}

std::optional<Refusal> Filters::RefusalOf(NodeInfo& node, bool detailed) {
  const Refusal* const refusal = WhyNot(node, detailed);
  return refusal == nullptr ? std::nullopt : std::optional(*refusal);
}

void Filters::Tell(const PodInfo& other, const NodeInfo& node, int64_t by) {
  for (const State& state : states_) state.filter->OnPod(other, node, by);
}

void Filters::Put(PlacedPod other, NodeInfo& node) {
  const PodInfo& pod = *other;
  node.AddPod(std::move(other));
  Tell(pod, node, 1);
}

PlacedPod Filters::TakeLast(NodeInfo& node) {
  PlacedPod last = node.RemoveLastPod();
  Tell(*last, node, -1);
  return last;
}

void Filters::TakeLesser(NodeInfo& node, std::vector<PlacedPod>& taken) {
  node.RemovePodsBelow(pod_.priority, taken);
  for (const PlacedPod& each : taken) Tell(*each, node, -1);
}

}  // namespace kp::scheduler
