#include "reference/scheduler/preemptor.h"

#include <algorithm>
#include <utility>

#include "reference/api/policy/disruption.h"
#include "reference/api/views/pod.h"
#include "reference/client/object_key.h"
#include "reference/client/resources.h"

namespace kp::scheduler {

using api::Obj;
using api::Value;
using client::kPods;

Preemptor::Preemptor(runtime::Env& env, client::KubeClient& client, ClusterState& cluster,
                     std::function<void(const std::string& key)> retry)
    : env_(env),
      client_(client),
      cluster_(cluster),
      retry_(std::move(retry)),
      random_(env.random().Fork("scheduler/preemption")) {}

void Preemptor::OnPod(const Value& old, const Value& now, bool waits) {
  const std::string key = client::KeyOf(now.is_null() ? old : now);
  const api::PodView pod(now);
  if (now.is_null() || pod.IsBeingDeleted()) leaving_.erase(key);
  // Another component can nominate a node while the pod is still gated.
  const api::PodView before(old);
  const bool is_new = pod.NominatedNodeName() != before.NominatedNodeName() || !before.SchedulingGates().empty();
  if (!waits) {
    if (!cluster_.NominatedNode(key).empty())
      cluster_.Nominate(std::make_shared<const PodInfo>(old.is_null() ? now : old), "");
  } else if (is_new && cluster_.FindPod(key) == nullptr) {
    cluster_.Nominate(std::make_shared<const PodInfo>(now), std::string(pod.NominatedNodeName()));
  }
}

// While some pods are still leaving, no others are evicted, unless the pod cannot run on their node any more.
// Source: kubernetes pkg/scheduler/framework/plugins/defaultpreemption, PodEligibleToPreemptOthers.
bool Preemptor::AwaitsRoom(const PodInfo& pod, const Decision& decision) const {
  NodeInfo* const node = cluster_.Find(cluster_.NominatedNode(pod.key));
  if (node == nullptr || std::ranges::find(decision.resolvable, node) == decision.resolvable.end()) return false;
  return std::ranges::any_of(node->pods, [&](const auto& each) {
    return each.priority < pod.priority && (leaving_.contains(each->key) || IsPreempted(each->pod));
  });
}

std::vector<Room> Preemptor::FindRooms(const PodInfo& pod, const Profile& profile, Decision& decision) {
  if (cluster_.nodes().empty() || !profile.preempts) return {};
  decision.message += " preemption: ";
  if (api::PodView(pod.pod).PreemptionPolicy() == "Never") {
    decision.message += "not eligible due to preemptionPolicy=Never.";
    return {};
  }
  if (AwaitsRoom(pod, decision)) {
    decision.message += "not eligible due to a terminating pod on the nominated node.";
    return {};
  }
  const size_t nodes = decision.resolvable.size();
  Candidates found = scheduler::FindRooms(pod, cluster_, profile, decision, nodes == 0 ? 0 : random_.Below(nodes));
  decision.message += found.message;
  if (found.rooms.empty()) {
    cluster_.Nominate(std::make_shared<const PodInfo>(pod), "");
    decision.nomination = "";
  }
  return std::move(found.rooms);
}

void Preemptor::Preempt(const PodInfo& pod, const Profile& profile, client::EventRecorder& recorder, const Room& room,
                        Decision& decision) {
  decision.message += "found a potential placement for pod on node " + room.node + ", preempting " +
                      std::to_string(room.victims.size()) + " victims";
  // Less important pods that hoped for this node find another one or none.
  const auto hopeful = cluster_.Find(room.node)->nominated;
  for (const auto& other : hopeful) {
    if (other.priority < pod.priority) DropNomination(other.info);
  }
  cluster_.Nominate(std::make_shared<const PodInfo>(pod), room.node);
  decision.nomination = room.node;
  for (const auto& victim : room.victims) {
    if (api::MetadataView(victim->pod).IsBeingDeleted()) continue;
    Evict(victim.info, "Preempted by pod " + pod.uid + " on node " + room.node, pod, profile, recorder);
  }
}

void Preemptor::DropNomination(const std::shared_ptr<const PodInfo>& pod) {
  cluster_.Nominate(pod, "");
  const auto [ns, name] = client::SplitKey(pod->key);
  client_.Patch({kPods, ns, name, "status"}, client::PatchType::kMerge,
                Obj({{"metadata", Obj({{"uid", pod->uid}})}, {"status", Obj({{"nominatedNodeName", nullptr}})}}), {},
                [](const auto&) {});
  retry_(pod->key);
}

// First the status says why the pod ends, then it is deleted.
void Preemptor::Evict(const std::shared_ptr<const PodInfo>& victim, const std::string& reason, const PodInfo& pod,
                      const Profile& profile, client::EventRecorder& recorder) {
  leaving_.insert(victim->key);
  const auto [ns, name] = client::SplitKey(victim->key);
  const client::ObjectRef ref{kPods, ns, name, ""};
  const auto settle = [this, victim, reason, &recorder, key = pod.key](const api::ApiResult<Value>& result) {
    if (result.ok()) return recorder.Record(victim->pod, "Normal", "Preempted", reason);
    // Either the pod is gone, which makes room too, or room must be looked for again.
    leaving_.erase(victim->key);
    retry_(key);
  };
  const Value condition =
      api::DisruptionTarget("PreemptionByScheduler",
                            profile.scheduler_name + ": preempting to accommodate a higher priority pod", env_.Wall())
          .With("observedGeneration", api::MetadataView(victim->pod).Generation());
  const Value patch =
      Obj({{"metadata", Obj({{"uid", victim->uid}})}, {"status", Obj({{"conditions", api::Arr({condition})}})}});
  client_.Patch({kPods, ns, name, "status"}, client::PatchType::kStrategic, patch, {},
                alive_.Wrap([this, ref, victim, settle](const api::ApiResult<Value>& marked) {
                  if (!marked.ok()) return settle(marked);
                  client::DeleteOptions options;
                  options.precondition_uid = victim->uid;
                  client_.Delete(ref, options, alive_.Wrap(settle));
                }));
}

}  // namespace kp::scheduler
