#include "chaos/audit/workloads/pod_watch.h"

#include <algorithm>

#include "chaos/audit/workloads/weaknesses.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "reference/api/views/pod.h"
#include "reference/client/resources.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

constexpr char kOfPods[] = "involvedObject.kind=Pod";

// The Ready condition can be that of the killed containers.
bool HaveAllRestarted(const Value& before, const Value& pod) {
  const Value& old = before["status"]["containerStatuses"];
  return std::ranges::all_of(pod["status"]["containerStatuses"].items(), [&](const Value& status) {
    return std::ranges::none_of(old.items(), [&](const Value& each) {
      return each["name"] == status["name"] && each["restartCount"] == status["restartCount"];
    });
  });
}

}  // namespace

PodWatch::PodWatch(fixtures::Cluster& cluster, const Subject& subject, const Target& target)
    : env_(cluster.env()),
      serving_(ServingContainers(subject)),
      pods_(env_, cluster.client(), client::kPods, {.ns = target.ns, .label_selector = target.selector()}),
      events_(env_, cluster.client(), client::kEvents, {.ns = target.ns, .field_selector = kOfPods}) {
  for (const Value& pod : target.pods) lives_[pod["metadata"]["uid"].str()] = {pod, pod};
  const auto old_events = FetchList(cluster, client::kEvents, target.ns, {.field_selector = kOfPods});
  if (old_events.ok()) old_events_ = *old_events;
  pods_.AddHandler([this, target](const Value& old, const Value& pod) {
    if (!pod.is_null() && target.Owns(pod)) OnPod(pod);
    const auto life = lives_.find(old["metadata"]["uid"].str());
    if (!pod.is_null() || life == lives_.end()) return;
    if (!life->second.deleted) life->second.deleted = env_.Now();
    if (!life->second.ended) life->second.ended = env_.Now();
  });
  pods_.Start();
  if (old_events.ok()) events_.Start();
}

void PodWatch::OnPod(const Value& pod) {
  const api::PodView view(pod);
  // Evicted pods stay until they are collected.
  if (view.HasEnded() && !lives_.contains(pod["metadata"]["uid"].str())) return;
  PodLife& life = lives_[pod["metadata"]["uid"].str()];
  const auto note = [this](std::optional<Time>& time, bool has_happened) {
    if (has_happened && !time) time = env_.Now();
  };
  const bool is_old = !life.before.is_null();
  note(life.restarted, RestartsOf(pod) > RestartsOf(life.before));
  note(life.became_ready, view.IsReady() && (!is_old || HaveAllRestarted(life.before, pod)));
  note(life.became_unready, is_old && api::PodView(life.before).IsReady() && !view.IsReady() && !view.IsBeingDeleted());
  note(life.deleted, view.IsBeingDeleted());
  note(life.ended, view.IsBeingDeleted() && view.HasEnded());
  has_seen_kill_ |= WasKilledOnDeletion(pod, serving_);
  life.latest = pod;
}

std::vector<Value> PodWatch::Events() const {
  std::vector<Value> events;
  for (const auto& entry : events_.objects()) {
    const Value& event = entry.second;
    const auto is_same = [&](const Value& old) {
      return old["metadata"]["resourceVersion"] == event["metadata"]["resourceVersion"];
    };
    if (lives_.contains(event["involvedObject"]["uid"].str()) && std::ranges::none_of(old_events_, is_same))
      events.push_back(event);
  }
  return events;
}

bool WasKilledOnDeletion(const Value& pod, const std::vector<Value>& containers) {
  constexpr int64_t kKilled = 128 + 9;
  return api::PodView(pod).IsBeingDeleted() &&
         std::ranges::any_of(pod["status"]["containerStatuses"].items(), [&](const Value& status) {
           const Value& end = status["state"]["terminated"];
           // OOMKilled and ContainerStatusUnknown have the same exit code.
           return end["exitCode"].AsInt() == kKilled && end["reason"].AsString() == "Error" &&
                  std::ranges::any_of(containers, [&](const Value& each) { return each["name"] == status["name"]; });
         });
}

// text of: the kubelet
bool AnnouncesRestart(const Value& event) {
  return event["reason"].AsString() == "Killing" &&
         event["message"].str().find("failed liveness probe") != std::string::npos;
}

}  // namespace kp::chaos::audit
