#include "conformance/guest/collected_pods.h"

#include <algorithm>

#include "conformance/guest/behaviour_list.h"
#include "conformance/guest/direct_call.h"
#include "conformance/guest/footprint.h"
#include "conformance/guest/manager_settings.h"
#include "conformance/test_settings.h"

namespace kp::conformance {
namespace {

using api::Value;

// In these behaviours, another controller deletes finished pods or their owners.
constexpr std::string_view kDeletingPods =
    "apps/daemonset/ apps/statefulset/ batch/cronjob/ batch/job/goes-when- batch/job/follows-edits-of-its-time-to-live "
    "gc/ namespaces/";

bool Mentions(std::string_view text, const std::string& part) { return text.find(part) != std::string_view::npos; }

// Source of the messages: RealPodControl in pkg/controller/controller_utils.go of Kubernetes.
std::set<std::string> PodsOfJobs(const std::vector<Value>& events, std::string_view words) {
  std::set<std::string> names;
  for (const Value& event : events) {
    std::string_view message = event["message"].AsString();
    if (event["involvedObject"]["kind"] == Value("Job") && ConsumePrefix(message, words)) names.emplace(message);
  }
  return names;
}

std::set<std::string> PodsThatFinish(const PodHistory& history) {
  std::set<std::string> names = PodsOfJobs(history.events, "Created pod: ");
  for (const Sighting& each : history.sightings) {
    if (!each.finished_pod.empty()) names.insert(each.finished_pod);
  }
  // A pod can finish and be collected between two polls.
  for (const Creation& each : history.creations) {
    if (each.resource != client::kPods || each.dry_run || each.made["spec"]["restartPolicy"] == Value("Always"))
      continue;
    const std::string name = each.made["metadata"]["name"].str();
    if (!name.empty() && history.failure.missing == "pods/" + name) names.insert(name);
  }
  return names;
}

}  // namespace

std::string VanishedPod(const PodHistory& history) {
  if (ListsBehaviour(kDeletingPods, history.id)) return "";
  std::set<std::string> names = PodsThatFinish(history);
  for (const std::string& path : history.deletions) {
    // Any other object may have owned pods.
    if (!Mentions(path, "/pods/")) return "";
    names.erase(path.substr(path.rfind('/') + 1));
  }
  for (const std::string& name : PodsOfJobs(history.events, "Deleted pod: ")) names.erase(name);
  for (const Value& pod : history.pods) names.erase(pod["metadata"]["name"].str());
  return names.empty() ? "" : *names.begin();
}

bool FinishedBefore(const Value& pod, std::string_view time) {
  const auto statuses = pod["status"]["containerStatuses"].items();
  const auto has_ended = [&](const Value& status) {
    const std::string_view end = status["state"]["terminated"]["finishedAt"].AsString();
    return !end.empty() && end < time;
  };
  return !pod["metadata"].Has("deletionTimestamp") && !statuses.empty() && std::ranges::all_of(statuses, has_ended);
}

std::string CollectedPod(Context& t, const TestEnd& failure, const std::vector<Value>& pods,
                         const std::vector<Value>& events) {
  if (t.settings().footprint == nullptr) return "";
  const std::string name =
      VanishedPod({t.id(), failure, t.creations(), t.sightings(), t.settings().footprint->deletions(), pods, events});
  if (name.empty() || !MayCollectPodsEarly(ReadManagerFlags(t.cluster()))) return "";
  const Value ns = ReadDirectly(t.cluster(), "/api/v1/namespaces/" + t.ns());
  const Value finished = ReadDirectly(t.cluster(), "/api/v1/pods?fieldSelector=status.phase%3DSucceeded&limit=50");
  const auto is_older = [&](const Value& pod) {
    return FinishedBefore(pod, ns["metadata"]["creationTimestamp"].AsString());
  };
  if (std::ranges::any_of(finished["items"].items(), is_older)) return "";
  return "the finished pod " + name + " was deleted, as happens with a low --terminated-pod-gc-threshold";
}

}  // namespace kp::conformance
