#include "conformance/guest/obstacles.h"

#include <algorithm>

#include "conformance/guest/add_ons.h"
#include "conformance/guest/admission_effects.h"
#include "conformance/guest/collected_pods.h"
#include "conformance/guest/component_settings.h"
#include "conformance/guest/direct_call.h"
#include "conformance/guest/foreign_mutations.h"
#include "conformance/guest/foreign_writers.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/refusal.h"
#include "conformance/test_image.h"
#include "reference/api/quantity.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

// Events by which a pod loses its node to others: the node controller's, the scheduler's and those of autoscalers.
constexpr std::string_view kTaken[] = {"NodeNotReady", "Preempted", "ScaleDown"};

// Behaviours whose pods accept connections from pods, from an Ingress controller or from the API server.
constexpr std::string_view kServing[] = {"api/aggregation/",
                                         "api/conversion/",
                                         "api/kubectl/scale-of-a-controller-that-serves",
                                         "api/webhook/",
                                         "apps/replicaset/each-replica-serves",
                                         "apps/replicationcontroller/each-replica-serves",
                                         "autoscaling/rates/",
                                         "autoscaling/replicas/",
                                         "pods/hooks/",
                                         "pods/host-port/",
                                         "pods/network/",
                                         "services/dual-stack/",
                                         "services/ingress/",
                                         "services/load-balancer/",
                                         "services/proxy/",
                                         "services/traffic/"};
constexpr size_t kMostTemplates = 5;

bool Has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool IsAboutPolicies(std::string_view id) {
  return id.starts_with("services/policies/") || id == "properties/network/policies";
}

// Empty if the user may not list them.
std::vector<Value> All(Context& t, const client::Resource& resource) {
  const Value list = ReadDirectly(t.cluster(), client::PathOf({resource, resource.namespaced ? t.ns() : "", "", ""}));
  return std::vector<Value>(list["items"].items().begin(), list["items"].items().end());
}

std::string NameIn(const Value& object) { return object["metadata"]["name"].str(); }

// What somebody else has put into the test's namespace.
std::vector<Value> Foreign(Context& t, const client::Resource& resource) {
  std::vector<Value> found = All(t, resource);
  std::erase_if(found, [&](const Value& object) { return HasCreated(t.creations(), resource, NameIn(object)); });
  return found;
}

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

// A policy isolates pods in a direction unless it has a rule that allows everything.
bool Isolates(const Value& policy, std::string_view type, const std::vector<Value>& pods) {
  const Value& spec = policy["spec"];
  const auto is_selected = [&](const Value& pod) {
    return std::ranges::all_of(spec["podSelector"]["matchLabels"].members(), [&](const api::Member& label) {
      return pod["metadata"]["labels"][label.key.text()] == label.value;
    });
  };
  return std::ranges::count(spec["policyTypes"].items(), Value(type)) > 0 && std::ranges::any_of(pods, is_selected) &&
         std::ranges::none_of(spec[Lower(type)].items(), [](const Value& rule) { return rule.empty(); });
}

// A policy drops packets. It cannot make a server give another answer, except that a proxy reports its backend's
// absence.
bool IsWrongAnswer(const TestEnd& failure) { return failure.reason != reports::Reason::kTimeout; }

// What the test has created, and dry runs that show what admission does to the pods of its workloads.
std::vector<Creation> WithPodsOfWorkloads(Context& t) {
  std::vector<Creation> all = t.creations();
  for (const Creation& creation : t.creations()) {
    const Value pod = PodTemplateOf(creation);
    if (pod.is_null() || all.size() == t.creations().size() + kMostTemplates) continue;
    const api::ApiResult<Value> made = DryRunPod(t.cluster(), t.ns(), pod);
    all.push_back({client::kPods, pod, made.ok() ? *made : Value(), made.ok() ? "" : made.error().message(), true});
  }
  return all;
}

bool EnforcesNetworkPolicies(Context& t) {
  try {
    return IsAboutPolicies(t.id()) || !IgnoresNetworkPolicies(t, TestNodes());
  } catch (const TestEnd&) {
    return true;  // only a connection that gets through shows the opposite
  }
}

reports::Lack ConfigurationAgainst(Context& t, const TestEnd& failure, const std::vector<Value>& pods) {
  if (std::string found = SettingAgainst(t, failure, pods); !found.empty()) return found;
  if (std::string found = ForeignWriterAgainst(t, failure); !found.empty() || !t.HasNamespace())
    return {reports::Reason::kForeignWriter, found};
  const FailedTest test{
      t.id(), failure, WithPodsOfWorkloads(t), pods, All(t, client::kNodes), !Foreign(t, client::kLimitRanges).empty()};
  if (std::string found = EffectOfAdmission(test); !found.empty()) return found;
  if (std::string found = MutationOfDefault(t, failure); !found.empty()) return found;
  const std::string policy = ObstacleOfNetworkPolicies(t.id(), failure, Foreign(t, client::kNetworkPolicies), pods);
  return !policy.empty() && EnforcesNetworkPolicies(t) ? policy : "";
}

}  // namespace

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

std::string ObstacleOfNetworkPolicies(std::string_view id, const TestEnd& failure, const std::vector<Value>& policies,
                                      const std::vector<Value>& pods) {
  const bool serves = std::ranges::any_of(kServing, [&](std::string_view each) { return id.starts_with(each); });
  const bool asks = serves || id.starts_with("services/dns/");
  for (const Value& policy : policies) {
    const bool blocks = (serves && Isolates(policy, "Ingress", pods)) || (asks && Isolates(policy, "Egress", pods));
    // Policies add up, so any other one changes what those of the test allow.
    if (IsAboutPolicies(id) || (blocks && !IsWrongAnswer(failure))) {
      return "the NetworkPolicy " + NameIn(policy) + ", which the test did not create, applies to its pods";
    }
  }
  return "";
}

std::optional<TestEnd> ObstacleOf(Context& t, const TestEnd& failure) {
  using Kind = TestEnd::Kind;
  for (const StepRecord& step : t.steps()) {
    if (step.reason == reports::Reason::kRelayLost) return TestEnd{Kind::kInconclusive, step.text};
  }
  const std::vector<Value> pods = t.HasNamespace() ? All(t, client::kPods) : std::vector<Value>();
  if (const reports::Lack found = ConfigurationAgainst(t, failure, pods); !found.message.empty())
    return TestEnd{Kind::kInapplicable, found.message, found.reason};
  if (!t.HasNamespace()) return std::nullopt;
  std::string accident = ObstacleInEvents(t.id(), failure, All(t, client::kEvents), pods);
  if (accident.empty()) accident = ObstacleOfPods(t.id(), pods);
  if (accident.empty()) accident = CollectedPod(t, failure, pods, All(t, client::kEvents));
  if (accident.empty()) return std::nullopt;
  return TestEnd{Kind::kInconclusive, accident};
}

}  // namespace kp::conformance
