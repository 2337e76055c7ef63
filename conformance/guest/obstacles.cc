#include "conformance/guest/obstacles.h"

#include <algorithm>

#include "conformance/guest/refusal.h"
#include "conformance/test_image.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

const client::Resource kNetworkPolicies{"networking.k8s.io", "v1", "networkpolicies"};

// By which nodes and schedulers say that there is no room, or none for everybody. Sources: the filters of
// pkg/scheduler/framework/plugins: noderesources, tainttoleration, nodeunschedulable.
constexpr std::string_view kNoRoom[] = {"Too many pods", "Insufficient ", "untolerated taint", "were unschedulable"};

// Events by which a pod loses its node to others: the taint manager's, the node controller's, the scheduler's and those
// of autoscalers.
constexpr std::string_view kTaken[] = {"TaintManagerEviction", "NodeNotReady", "Preempted", "ScaleDown"};

template <typename List>
bool Contains(const List& list, std::string_view text) {
  return std::ranges::find(list, text) != std::end(list);
}

bool Has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

std::vector<Value> All(Context& t, const client::Resource& resource) {
  const Context::ApiResult list = t.List(resource);
  if (!list.ok()) return {};
  const auto items = (*list)["items"].items();
  return std::vector<Value>(items.begin(), items.end());
}

std::string NameIn(const Value& object) { return object["metadata"]["name"].str(); }

// Context annotates what a test creates.
bool IsOfTest(const Value& object) { return object["metadata"]["annotations"].Has("kubeproof.test/call"); }

bool ToleratesOwnNodes(const Value& pod) {
  return std::ranges::any_of(pod["spec"]["tolerations"].items(), [](const Value& toleration) {
    return toleration["key"].empty() || toleration["key"].AsString().starts_with("kubeproof.test/");
  });
}

// What somebody has put into the test's new namespace.
std::string Furniture(Context& t, std::string_view area) {
  const auto first = [&](const client::Resource& resource, const char* kind) {
    std::vector<Value> found = All(t, resource);
    std::erase_if(found, IsOfTest);
    return found.empty() ? "" : "new namespaces on this cluster contain " + std::string(kind) + " " + NameIn(found[0]);
  };
  if (area == "config") return "";
  const std::string limits = first(client::kLimitRanges, "LimitRange");
  return limits.empty() && area == "services" ? first(kNetworkPolicies, "NetworkPolicy") : limits;
}

// A policy for pulling images says nothing about what else pods do.
std::string Changed(std::string_view id, std::vector<std::string> changes) {
  const bool is_about_images = id.starts_with("pods/image/") || id.starts_with("pods/defaults/");
  if (!is_about_images) std::erase_if(changes, [](const auto& field) { return field.ends_with(".imagePullPolicy"); });
  return changes.empty() ? "" : "admission on this cluster changes pods: " + Join(changes, ", ");
}

}  // namespace

std::string ObstacleInEvents(std::string_view area, const std::vector<Value>& events) {
  for (const Value& event : events) {
    const std::string_view reason = event["reason"].AsString();
    const std::string message = event["message"].str();
    const std::string policy = reason == "FailedCreate" ? PolicyIn(message) : "";
    if (!policy.empty()) return "a policy of the cluster rejects the test's pods: " + policy;
    if (reason == "FailedCreate" && area != "config" && Has(message, " quota: ")) return message;
    if (reason == "Failed" && Has(message, "Failed to pull image \"" + TestImage())) return message;
    if (reason == "FailedCreatePodSandBox") return "a node cannot create pod sandboxes: " + message;
    if (area != "nodes" && area != "scheduling" && (Contains(kTaken, reason) || Has(message, "low on resource"))) {
      return "a pod lost its node during the test: " + std::string(reason) + ", " + message;
    }
  }
  return "";
}

std::string ObstacleOfPods(std::string_view area, const std::vector<Value>& pods) {
  if (area == "nodes") return "";
  for (const Value& pod : pods) {
    // Tests of the scheduler fill their own nodes on purpose, and select them by a toleration.
    const bool is_for_own_node = area == "scheduling" && ToleratesOwnNodes(pod);
    // Some are meant to wait for ever.
    const bool is_idle = std::ranges::any_of(pod["spec"]["nodeSelector"].members(), [](const api::Member& label) {
      return label.key.text().starts_with("kubeproof.test/");
    });
    for (const Value& condition : pod["status"]["conditions"].items()) {
      const std::string message = condition["message"].str();
      const bool waits =
          condition["type"] == Value("PodScheduled") && condition["status"] == Value("False") && !is_idle;
      const auto is_said = [&](std::string_view words) { return Has(message, words); };
      // The taint of a control plane node is in the message of every pod that selects no node at all.
      const bool selects_none =
          is_said("didn't match Pod's node affinity") && !is_said("Too many pods") && !is_said("Insufficient ");
      const bool lacks_room = area == "scheduling" ? is_said("Too many pods") : std::ranges::any_of(kNoRoom, is_said);
      if (waits && !selects_none && !is_for_own_node && lacks_room)
        return "no node has enough free resources for pod " + NameIn(pod) + ": " + message;
    }
  }
  return "";
}

std::string ObstacleOf(Context& t, std::string_view /*failure*/, const std::vector<std::string>& admission) {
  if (!t.HasNamespace()) return "";
  for (const StepRecord& step : t.steps()) {
    if (step.text.starts_with(kRelayLost)) return step.text;
  }
  const std::string_view area = std::string_view(t.id()).substr(0, t.id().find('/'));
  if (std::string found = ObstacleInEvents(area, All(t, client::kEvents)); !found.empty()) return found;
  const std::vector<Value> pods = All(t, client::kPods);
  if (std::string found = ObstacleOfPods(area, pods); !found.empty()) return found;
  const auto is_pod = [](const Sighting& sighting) { return sighting.object.starts_with("Pod "); };
  if (pods.empty() && std::ranges::none_of(t.sightings(), is_pod)) return "";
  const std::string changed = Changed(t.id(), admission);
  return changed.empty() ? Furniture(t, area) : changed;
}

}  // namespace kp::conformance
