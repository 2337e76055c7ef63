#include "conformance/guest/obstacles.h"

#include <algorithm>

#include "conformance/guest/behaviour_list.h"
#include "conformance/guest/collected_pods.h"
#include "conformance/guest/component_settings.h"
#include "conformance/guest/direct_call.h"
#include "conformance/guest/refusal.h"
#include "conformance/guest/sidecars.h"
#include "conformance/test_image.h"
#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

// Events by which a pod loses its node to others: the node controller's, the scheduler's and those of autoscalers.
constexpr std::string_view kTaken[] = {"NodeNotReady", "Preempted", "ScaleDown"};

// Behaviours that depend on the addresses and ports of traffic, which the proxy of a service mesh changes.
constexpr std::string_view kOfTraffic =
    "pods/host-port/ pods/network/ pods/probes/ properties/network/policies services/policies/ services/proxy/ "
    "services/traffic/";

bool Has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

// Empty if the user may not list them.
std::vector<Value> All(Context& t, const client::Resource& resource) {
  const Value list = ReadDirectly(t.cluster(), client::PathOf({resource, resource.namespaced ? t.ns() : "", "", ""}));
  return std::vector<Value>(list["items"].items().begin(), list["items"].items().end());
}

std::string NameIn(const Value& object) { return object["metadata"]["name"].str(); }

bool ToleratesOwnNodes(const Value& pod) {
  return std::ranges::any_of(pod["spec"]["tolerations"].items(), [](const Value& toleration) {
    return toleration["key"].empty() || toleration["key"].AsString().starts_with("kubeproof.test/");
  });
}

bool WaitsForImage(const Value& pod) {
  for (const char* list : {"containerStatuses", "initContainerStatuses"}) {
    for (const Value& status : pod["status"][list].items()) {
      const std::string_view reason = status["state"]["waiting"]["reason"].AsString();
      if (reason == "ErrImagePull" || reason == "ImagePullBackOff" || reason == "ErrImageNeverPull") return true;
    }
  }
  return false;
}

// Tests ask for amounts that no node has in order to keep a pod pending.
bool AsksForTooMuch(const Value& pod) {
  return std::ranges::any_of(pod["spec"]["containers"].items(), [](const Value& container) {
    return api::Quantity::OrZero(container.At({"resources", "requests", "cpu"})) > api::Quantity::FromInt(16);
  });
}

// `message` is like "0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Too many pods. preemption: ...".
// Sources: the filters of pkg/scheduler/framework/plugins: noderesources, tainttoleration, nodeunschedulable.
// text of: the scheduler
bool LacksRoom(std::string_view id, std::string_view message) {
  const std::string_view reasons = message.substr(0, message.find(" preemption: "));
  if (Has(reasons, "Too many pods")) return true;
  // Tests of the scheduler are about the other reasons.
  if (id.starts_with("scheduling/")) return false;
  if (Has(reasons, "Insufficient cpu") || Has(reasons, "Insufficient memory")) return true;
  // The taint of a control plane node is in the message of every pending pod, so it counts only if nothing else does.
  return std::ranges::all_of(Split(reasons, ','), [](std::string_view reason) {
    return Has(reason, "untolerated taint") || Has(reason, "were unschedulable");
  });
}

// A container that waits for its pod's sandbox, volumes or init containers is not the cause.
bool IsUnready(const Value& status) {
  const std::string_view reason = status["state"]["waiting"]["reason"].AsString();
  if (!reason.empty()) return reason != "ContainerCreating" && reason != "PodInitializing";
  return status["state"].Has("running") && !status["ready"].AsBool();
}

bool RedirectsTraffic(const Value& container) {
  const std::string_view name = container["name"].AsString();
  return name == "istio-proxy" || name == "linkerd-proxy" ||
         std::ranges::contains(container.At({"securityContext", "capabilities", "add"}).items(), Value("NET_ADMIN"));
}

// False if the user may not list the configurations.
// text of: the API server
bool IsDenialOfValidatingWebhook(Context& t, std::string_view message) {
  const auto has_denied = [&](const char* resource) {
    const Value list = ReadDirectly(t.cluster(), std::string("/apis/admissionregistration.k8s.io/v1/") + resource);
    return std::ranges::any_of(list["items"].items(), [&](const Value& configuration) {
      return std::ranges::any_of(configuration["webhooks"].items(), [&](const Value& webhook) {
        return message.find("webhook " + Quote(webhook["name"].AsString()) + " denied") != std::string_view::npos;
      });
    });
  };
  return has_denied("validatingwebhookconfigurations") && !has_denied("mutatingwebhookconfigurations");
}

}  // namespace

bool IsRejectionAfterValidation(Context& t, const TestEnd& end) {
  return end.kind == TestEnd::Kind::kInapplicable &&
         (IsRefusalAfterValidation(end.message) || IsDenialOfValidatingWebhook(t, end.message));
}

// text of: the events of Kubernetes
std::string ObstacleInEvents(std::string_view id, const TestEnd& failure, const std::vector<Value>& events,
                             const std::vector<Value>& pods) {
  for (const Value& event : events) {
    const std::string_view reason = event["reason"].AsString();
    const std::string message = event["message"].str();
    const auto found = std::ranges::find(pods, event["involvedObject"]["name"].str(), NameIn);
    const Value pod = found == pods.end() ? Value() : *found;
    const bool is_stuck = failure.IsTimeout() && pod["status"]["phase"] == Value("Pending");
    if (failure.IsTimeout() && WaitsForImage(pod) && Has(message, "Failed to pull image " + Quote(TestImage())))
      return message;
    // Any other sandbox that cannot be created is a failure of the node.
    const std::string handler = "runtime for \"runc\"";
    if (is_stuck && reason == "FailedCreatePodSandBox" && pod["spec"].Has("runtimeClassName") &&
        Has(message, handler)) {
      return "the node has no handler for the test's RuntimeClass: " + message;
    }
    // The taint manager reports with the same reason that it has cancelled a deletion.
    const bool is_taken = std::ranges::count(kTaken, reason) > 0 || Has(message, "low on resource") ||
                          (reason == "TaintManagerEviction" && message.starts_with("Marking for deletion"));
    const bool is_intended = id.starts_with("nodes/") || Has(id, "scheduling/") || Has(id, "taint");
    if (is_taken && !is_intended) return "a pod lost its node during the test: " + std::string(reason) + ", " + message;
  }
  return "";
}

std::string ObstacleOfPods(std::string_view id, const std::vector<Value>& pods) {
  if (id.starts_with("nodes/")) return "";
  for (const Value& pod : pods) {
    // Tests fill their own nodes on purpose, and select them by a toleration.
    if (ToleratesOwnNodes(pod) || AsksForTooMuch(pod)) continue;
    const std::string lack = "no node has enough free resources for pod " + NameIn(pod) + ": ";
    // A kubelet rejects a pod that was assigned to it without the scheduler.
    if (pod["status"]["reason"].AsString().starts_with("OutOf")) return lack + pod["status"]["message"].str();
    for (const Value& condition : pod["status"]["conditions"].items()) {
      const std::string message = condition["message"].str();
      const bool waits = condition["type"] == Value("PodScheduled") && condition["status"] == Value("False");
      if (waits && !message.empty() && LacksRoom(id, message)) return lack + message;
    }
  }
  return "";
}

std::string UnreadySidecar(const std::set<std::string>& injected, const std::vector<Value>& pods) {
  for (const Value& pod : pods) {
    for (const char* list : {"containerStatuses", "initContainerStatuses"}) {
      for (const Value& status : pod["status"][list].items()) {
        const std::string name = status["name"].str();
        if (injected.contains(name) && IsUnready(status) && !pod["metadata"].Has("deletionTimestamp"))
          return "the container " + name + " that admission adds is not ready in pod " + NameIn(pod);
      }
    }
  }
  return "";
}

bool MayBeOfMesh(std::string_view id, const std::set<std::string>& injected, const std::vector<Value>& pods) {
  const auto is_proxy = [&](const Value& each) {
    return injected.contains(each["name"].str()) && RedirectsTraffic(each);
  };
  return ListsBehaviour(kOfTraffic, id) && std::ranges::any_of(pods, [&](const Value& pod) {
           return std::ranges::any_of(pod["spec"]["containers"].items(), is_proxy) ||
                  std::ranges::any_of(pod["spec"]["initContainers"].items(), is_proxy);
         });
}

std::optional<reports::Lack> SuspectedCause(Context& t, const TestEnd& failure) {
  using reports::Lack;
  constexpr reports::Reason kAccident = reports::Reason::kAccident;
  for (const StepRecord& step : t.steps()) {
    if (step.reason == reports::Reason::kRelayLost) return Lack(kAccident, step.text);
  }
  const std::vector<Value> pods = t.HasNamespace() ? All(t, client::kPods) : std::vector<Value>();
  if (std::optional<Lack> setting = SettingAgainst(t, failure, pods)) return setting;
  if (!t.HasNamespace()) return std::nullopt;
  const std::vector<Value> events = All(t, client::kEvents);
  const std::set<std::string>& injected = InjectedSidecars().names;
  std::string accident = ObstacleInEvents(t.id(), failure, events, pods);
  if (accident.empty()) accident = ObstacleOfPods(t.id(), pods);
  if (accident.empty() && failure.IsTimeout()) accident = UnreadySidecar(injected, pods);
  if (!accident.empty()) return Lack(kAccident, accident);
  if (const std::string pod = CollectedPod(t, failure, pods, events); !pod.empty())
    return Lack(kAccident, pod, "terminated-pod-gc-threshold");
  if (!MayBeOfMesh(t.id(), injected, pods)) return std::nullopt;
  return reports::Inferred("service-mesh", "an injected proxy redirects the traffic of the test's pods");
}

bool LacksPermissionToBind(fixtures::Cluster& cluster, const client::ObjectRef& ref, const Value& binding,
                           const api::ApiStatus& error) {
  if (error.code() != 404 || !binding.Has("roleRef")) return false;
  const Value& role = binding["roleRef"];
  const Value request = api::Obj({{"verb", "bind"},
                                  {"group", ref.resource.group},
                                  {"resource", Lower(role["kind"].AsString()) + "s"},
                                  {"name", role["name"]},
                                  {"namespace", ref.ns}});
  const auto review = CallDirectly(cluster, {"POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                                             Value().With({"spec", "resourceAttributes"}, request)});
  return review.ok() && !(*review)["status"]["allowed"].AsBool();
}

}  // namespace kp::conformance
