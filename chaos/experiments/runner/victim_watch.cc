#include "chaos/experiments/runner/victim_watch.h"

#include <algorithm>

#include "chaos/experiments/runner/evidence.h"
#include "chaos/experiments/runner/pod_targets.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

void VictimWatch::Start(std::vector<Value> pods, Time began, Duration lasts, std::set<std::string> outdated_nodes) {
  pods_ = std::move(pods);
  outdated_nodes_ = std::move(outdated_nodes);
  began_ = began;
  due_ = began + lasts;
  if (!pods_.empty()) Poll();
}

void VictimWatch::Stop() {
  due_ = began_;
  next_.Stop();
}

void VictimWatch::Poll() {
  constexpr Duration kInterval = 1s;
  const auto on_list = [this, kInterval](const api::ApiResult<Value>& list) {
    const Time now = cluster_.env().Now();
    if (now >= due_) return;
    for (const Value& pod : pods_) {
      const std::string loss = list.ok() ? LossOf(pod, (*list)["items"]) : "";
      if (loss.empty()) continue;
      problem_ = "ended after " + RoundedText(now - began_) + ": the pod " + pod["metadata"]["name"].str() + " " + loss;
      return;
    }
    next_.Start(kInterval, [this] { Poll(); });
  };
  // The plan's selector is not used, because a fault can cause labels to change, such as that of a database's primary.
  const std::string only = pods_.size() == 1 ? "metadata.name=" + pods_.front()["metadata"]["name"].str() : "";
  cluster_.client().List({client::kPods, plan_.ns, "", ""}, {.field_selector = only}, alive_.Wrap(on_list));
}

std::string VictimWatch::LossOf(const Value& pod, const Value& current) const {
  const auto& items = current.items();
  const auto now = std::ranges::find(items, UidOnNode(pod), UidOnNode);
  if (now == items.end()) return "was deleted";
  const std::string_view phase = (*now)["status"]["phase"].AsString();
  if (phase == "Failed" || phase == "Succeeded") {
    return (*now)["metadata"]["deletionTimestamp"].is_null() ? "has terminated" : "was deleted";
  }
  const bool can_follow = HitsNetwork(plan_.fault.kind) || !outdated_nodes_.contains(pod["spec"]["nodeName"].str());
  if (can_follow || RunningContainerIds(plan_, pod) == RunningContainerIds(plan_, *now)) return "";
  return "lost a container, and its node's agent is too old to follow it";
}

}  // namespace kp::chaos
