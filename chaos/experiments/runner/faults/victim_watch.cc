#include "chaos/experiments/runner/faults/victim_watch.h"

#include <algorithm>
#include <array>

#include "chaos/experiments/runner/faults/pod_targets.h"
#include "chaos/experiments/runner/faults/rounded_text.h"
#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/api/selectors/selector.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

// The parts of a pod's status that its probes can change.
std::vector<Value> ProbedStatusOf(const Value& pod) {
  std::vector<Value> parts;
  for (const Value& condition : pod["status"]["conditions"].items()) {
    if (condition["type"].AsString() != "Ready") continue;
    parts.insert(parts.end(), {condition["status"], condition["lastTransitionTime"]});
  }
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Value& container : pod["status"][list].items()) parts.push_back(container["restartCount"]);
  }
  return parts;
}

bool HasNetworkProbe(const Value& container) {
  return std::ranges::any_of(std::array{"startupProbe", "readinessProbe", "livenessProbe"},
                             [&](const char* probe) { return container.Has(probe) && !container[probe].Has("exec"); });
}

}  // namespace

void VictimWatch::Start(std::vector<Value> pods, Time began, Duration lasts) {
  pods_ = std::move(pods);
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
    if (list.ok() && IsOfAllPods()) NoteSpared((*list)["items"]);
    const auto remains = [&](const Value& pod) { return LossOf(pod, (*list)["items"]).empty(); };
    const bool goes_on = !list.ok() || (on_new_pod_ && IsOfAllPods() && std::ranges::any_of(pods_, remains));
    for (const Value& pod : pods_) {
      const std::string loss = goes_on ? "" : LossOf(pod, (*list)["items"]);
      if (loss.empty()) continue;
      problem_ = "ended after " + RoundedText(now - began_) + ": the pod " + pod["metadata"]["name"].str() + " " + loss;
      return;
    }
    next_.Start(kInterval, [this] { Poll(); });
  };
  List(on_list);
}

bool VictimWatch::has_network_probes() const {
  return std::ranges::any_of(pods_, [](const Value& pod) {
    return std::ranges::any_of(pod["spec"]["containers"].items(), HasNetworkProbe) ||
           std::ranges::any_of(pod["spec"]["initContainers"].items(), HasNetworkProbe);
  });
}

void VictimWatch::CheckReaction(std::function<void()> done) {
  List([this, done = std::move(done)](const api::ApiResult<Value>& list) {
    const Value current = list.ok() ? (*list)["items"] : Value();
    for (const Value& now : current.items()) {
      const auto before = std::ranges::find(pods_, UidOnNode(now), UidOnNode);
      has_reacted_ = has_reacted_ || (before != pods_.end() && ProbedStatusOf(*before) != ProbedStatusOf(now));
    }
    done();
  });
}

void VictimWatch::List(const std::function<void(const api::ApiResult<Value>&)>& done) {
  // The plan's selector is not used, because a fault can cause labels to change, such as that of a database's primary.
  const bool is_single = pods_.size() == 1 && !IsOfAllPods();
  const std::string only = is_single ? "metadata.name=" + pods_.front()["metadata"]["name"].str() : "";
  cluster_.client().List({client::kPods, plan_.ns, "", ""}, {.field_selector = only}, alive_.Wrap(done));
}

bool VictimWatch::IsOfAllPods() const { return plan_.share.percent && plan_.share.count == 100; }

void VictimWatch::NoteSpared(const Value& current) {
  const auto selector = api::Selector::Parse(plan_.selector);
  for (const Value& pod : current.items()) {
    const Value& metadata = pod["metadata"];
    if (!selector.ok() || !selector->Matches(metadata["labels"]) || !IsNamedIn(plan_.names, pod)) continue;
    if (!metadata["deletionTimestamp"].is_null() || RunningContainerIds(plan_, pod).empty()) continue;
    if (std::ranges::count(pods_, UidOnNode(pod), UidOnNode) > 0) continue;
    spared_.insert(metadata["name"].str());
    if (on_new_pod_ && reported_.insert(UidOnNode(pod)).second) on_new_pod_(pod);
  }
}

void VictimWatch::Add(const Value& pod) {
  pods_.push_back(pod);
  spared_.erase(pod["metadata"]["name"].str());
  ++added_;
}

std::string VictimWatch::limit() const {
  if (spared_.empty()) return added_ == 0 ? "" : "reached new pods only a moment after they had started";
  return "spared matching pods that started later or are protected: " +
         Join(std::vector(spared_.begin(), spared_.end()), ", ");
}

std::string VictimWatch::LossOf(const Value& pod, const Value& current) const {
  const auto& items = current.items();
  const auto now = std::ranges::find(items, UidOnNode(pod), UidOnNode);
  if (now == items.end()) return "was deleted";
  const std::string_view phase = (*now)["status"]["phase"].AsString();
  if (phase == "Failed" || phase == "Succeeded") {
    return (*now)["metadata"]["deletionTimestamp"].is_null() ? "has terminated" : "was deleted";
  }
  return "";
}

bool MayReachPods(const Experiment& experiment) {
  return !experiment.traffic.empty() || std::ranges::any_of(experiment.steady_state, [](const Probe& probe) {
    return probe.path.find("/proxy") != std::string::npos || !probe.url.empty() || !probe.command.empty();
  });
}

}  // namespace kp::chaos
