#include "conformance/guest/admission_effects.h"

#include <algorithm>
#include <set>

#include "conformance/cases.h"
#include "conformance/guest/admission_changes.h"
#include "conformance/guest/refusal.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

struct Bearing {
  std::string_view fields;            // the last parts of paths; "sidecar" is any added container
  std::string_view behaviours;        // beginnings of IDs
  std::string_view unscheduled = {};  // if set, a pod must also be unschedulable with these words
};

// Lists are separated by spaces. A field without a row, such as env or volumes, explains no failure.
constexpr Bearing kBearings[] = {
    {"resources overhead sidecar",
     "api/kubectl/describe- autoscaling/metrics/ autoscaling/replicas/follow-the-cpu config/limits/ config/quota/adds- "
     "config/quota/bounds-each- config/quota/charges- config/quota/containers- config/quota/counts-a-shrinking- "
     "config/quota/follows-the-life-of-pods- config/quota/takes-a-pod- pods/kernel/sure-pods- pods/resources/class- "
     "scheduling/score/counts-the-sidecars- scheduling/score/spreads- validation/pods/qos-class- "
     "validation/pods/resources-of-the-pod properties/admission/limit-ranges properties/admission/quotas"},
    {"resources",
     "pods/environment/shows-resources- pods/files/tell-names- pods/limits/pod-level- pods/resize/ pods/resources/ "
     "properties/pods/environment"},
    {"resources overhead sidecar", "scheduling/", "Insufficient "},
    {"sidecar",
     "api/representation/lists-as-tables batch/job/adds-up-the-restarts- batch/job/gives-the-index- "
     "pods/resize/replaces-the-resources- pods/standards/"},
    {"priorityClassName", "scheduling/preemption/ scheduling/retry/when-a-nominated-"},
    {"runtimeClassName",
     "pods/host-port/ pods/kernel/ pods/limits/ pods/resize/ pods/security/ pods/sharing/ "
     "validation/pods/runtime-classes"},
    {"securityContext",
     "pods/files/are-for-other- pods/files/have-the-asked-modes pods/files/in-scratch- pods/kernel/settings- "
     "pods/last-words/are-in- pods/security/ pods/sharing/ pods/standards/ pods/volumes/belong-to-"},
    {"image", "api/kubectl/run-and-replace- nodes/images/ pods/image/ scheduling/score/prefers-nodes-that-have-"},
    {"imagePullPolicy", "pods/image/present- pods/image/never-pulled"},
    {"automountServiceAccountToken",
     "pods/admission/gives-each-container- pods/admission/mounts-a-token- pods/admission/reuses-"},
    {"dnsConfig dnsPolicy", "pods/dns/"},
    {"dnsPolicy", "services/dns/short-names-"},
    {"dnsPolicy schedulerName terminationGracePeriodSeconds", "pods/defaults/of-the-pod"},
    {"terminationGracePeriodSeconds", "pods/deletion/ pods/probes/liveness-failure-ends- pods/sidecar/ends-"},
    {"schedulerName", "scheduling/"},
    {"schedulingGates", "pods/update/ scheduling/assign/leaves- scheduling/gates/ validation/pods/gates"},
    {"nodeSelector", "batch/job/may-be-placed- pods/runtime/takes-over- pods/update/removing-the-last-gate-"},
    {"affinity", "apps/daemonset/ nodes/taints/ scheduling/", "affinity"},
    {"affinity topologySpreadConstraints", "scheduling/neighbours/preferred- scheduling/score/ scheduling/spread/"},
    {"affinity nodeSelector priorityClassName schedulerName schedulingGates topologySpreadConstraints wide-toleration",
     "properties/scheduling/"},
    // These two are derived from the changes: see NamesOfChange.
    {"wide-toleration",
     "apps/daemonset/ nodes/taints/ pods/admission/tolerates- pods/budget/does-not-hold-taints- "
     "pods/eviction/the-least-tolerated- scheduling/spread/can-leave-out- scheduling/spread/counts-nodes-with- "
     "scheduling/taints/ scheduling/unschedulable/"},
    {"mesh",
     "pods/host-port/ pods/network/ pods/probes/ properties/network/policies services/policies/ services/proxy/ "
     "services/traffic/"},
};

// Behaviours that need a pod to finish, and not only its container.
constexpr std::string_view kNeedFinishedPods = "batch/ config/quota/pods-that-ended- storage/claim/is-not-held-";
constexpr std::string_view kMeshProxies = "istio-proxy linkerd-proxy";

bool Has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

bool IsListed(std::string_view list, std::string_view word) { return std::ranges::count(Split(list, ' '), word) > 0; }

bool IsAmong(std::string_view beginnings, std::string_view id) {
  return std::ranges::any_of(Split(beginnings, ' '), [&](std::string_view each) { return id.starts_with(each); });
}

// "istio-proxy" of "spec.containers[istio-proxy]"; "" for the path of a field.
std::string AddedContainer(const std::string& path) {
  const size_t open = path.find('[');
  return path.ends_with(']') ? path.substr(open + 1, path.size() - open - 2) : "";
}

// A container that may redirect the pod's traffic.
bool IsMesh(const Value& pod, const std::string& name) {
  for (const char* list : {"containers", "initContainers"}) {
    for (const Value& container : pod["spec"][list].items()) {
      const auto added = container.At({"securityContext", "capabilities", "add"}).items();
      if (container["name"].AsString() == name && std::ranges::count(added, Value("NET_ADMIN")) > 0) return true;
    }
  }
  return IsListed(kMeshProxies, name);
}

// Only a toleration without a key can match the taints that tests invent.
bool ToleratesAllKeys(const Value& pod) {
  return std::ranges::any_of(pod["spec"]["tolerations"].items(), [](const Value& each) { return each["key"].empty(); });
}

// The names by which kBearings knows the change.
std::vector<std::string> NamesOfChange(const Creation& pod, const std::string& path) {
  if (const std::string added = AddedContainer(path); !added.empty()) {
    if (IsMesh(pod.made, added)) return {"sidecar", "mesh"};
    return {"sidecar"};
  }
  if (path == "spec.tolerations" && ToleratesAllKeys(pod.made) && !ToleratesAllKeys(pod.sent))
    return {"wide-toleration"};
  return {path.substr(path.rfind('.') + 1)};
}

bool IsUnscheduled(const Value& pod, std::string_view words) {
  return std::ranges::any_of(pod["status"]["conditions"].items(), [&](const Value& condition) {
    return condition["type"] == Value("PodScheduled") && Has(condition["message"].AsString(), words);
  });
}

// A case declares what it is about with `leaveAlone`.
bool IsLeftAloneByCase(std::string_view id, const std::string& change) {
  constexpr std::pair<std::string_view, std::string_view> kFieldsOfAspects[] = {
      {"resources", "resources overhead sidecar"},
      {"security", "securityContext"},
      {"scheduling",
       "affinity nodeSelector priorityClassName schedulerName topologySpreadConstraints wide-toleration"}};
  const auto found = BuiltinCases().by_id.find(id);
  if (found == BuiltinCases().by_id.end()) return false;
  return std::ranges::any_of(kFieldsOfAspects, [&](const auto& row) {
    return IsListed(row.second, change) &&
           std::ranges::count(found->second["leaveAlone"].items(), Value(row.first)) > 0;
  });
}

bool IsAbout(const FailedTest& test, const std::string& change) {
  if (IsLeftAloneByCase(test.id, change)) return true;
  return std::ranges::any_of(kBearings, [&](const Bearing& row) {
    const auto has_symptom = [&](const Value& pod) { return IsUnscheduled(pod, row.unscheduled); };
    return IsListed(row.fields, change) && IsAmong(row.behaviours, test.id) &&
           (row.unscheduled.empty() || std::ranges::any_of(test.pods, has_symptom));
  });
}

Value StatusNamed(const Value& pod, const std::string& container) {
  for (const char* list : {"containerStatuses", "initContainerStatuses"}) {
    for (const Value& status : pod["status"][list].items()) {
      if (status["name"].AsString() == container) return status;
    }
  }
  return {};
}

// A container that waits for its pod's sandbox, volumes or init containers is not the cause.
bool KeepsUnready(const Value& pod, const std::string& sidecar) {
  const Value status = StatusNamed(pod, sidecar);
  const std::string_view reason = status["state"]["waiting"]["reason"].AsString();
  if (!reason.empty()) return reason != "ContainerCreating" && reason != "PodInitializing";
  return status["state"].Has("running") && !status["ready"].AsBool() && !pod["metadata"].Has("deletionTimestamp");
}

bool KeepsRunning(const Value& pod, const std::set<std::string>& sidecars) {
  const auto statuses = pod["status"]["containerStatuses"].items();
  const auto is_sidecar = [&](const Value& status) { return sidecars.contains(status["name"].str()); };
  const auto runs_on = [&](const Value& status) { return is_sidecar(status) && status["state"].Has("running"); };
  const auto is_done = [&](const Value& status) { return is_sidecar(status) || status["state"].Has("terminated"); };
  return pod["spec"]["restartPolicy"] != Value("Always") && std::ranges::any_of(statuses, runs_on) &&
         std::ranges::all_of(statuses, is_done);
}

std::string EffectOfSidecars(const FailedTest& test, const std::set<std::string>& sidecars) {
  if (!test.failure.IsTimeout()) return "";
  // Cases wait for the phase of a pod, and not for the state of its container.
  const bool needs_end = IsAmong(kNeedFinishedPods, test.id) || IsCase(test.id);
  for (const Value& pod : test.pods) {
    const std::string name = pod["metadata"]["name"].str();
    if (needs_end && KeepsRunning(pod, sidecars))
      return "a container that admission adds keeps pod " + name + " running";
    for (const std::string& sidecar : sidecars) {
      if (KeepsUnready(pod, sidecar))
        return "the container " + sidecar + " that admission adds is not ready in pod " + name;
    }
  }
  return "";
}

bool Selects(const Value& selector, const Value& node) {
  return std::ranges::all_of(selector.members(), [&](const api::Member& label) {
    return node["metadata"]["labels"][label.key.text()] == label.value;
  });
}

// Whether a pod does not run, and the labels that admission added exclude a node that the test had selected.
bool IsKeptFromItsNode(const FailedTest& test, const Creation& creation) {
  const Value& selector = creation.made["spec"]["nodeSelector"];
  const auto is_excluded = [&](const Value& node) {
    return Selects(creation.sent["spec"]["nodeSelector"], node) && !Selects(selector, node);
  };
  const auto is_stuck = [&](const Value& pod) {
    return pod["spec"]["nodeSelector"] == selector &&
           (IsUnscheduled(pod, "node affinity") || pod["status"]["reason"] == Value("NodeAffinity"));
  };
  return std::ranges::any_of(test.nodes, is_excluded) && std::ranges::any_of(test.pods, is_stuck);
}

// The kubelet refuses an image whose user is root, or is given by name.
bool IsKeptFromItsUser(const Value& pod) {
  return std::ranges::any_of(pod["status"]["containerStatuses"].items(), [](const Value& status) {
    // text of: the kubelet
    return Has(status["state"]["waiting"]["message"].AsString(), "container has runAsNonRoot and image");
  });
}

bool Explains(const FailedTest& test, const Creation& creation, const std::string& path) {
  // The defaults of the test's own LimitRange are what the test checks.
  const bool has_own_range = HasCreated(test.creations, client::kLimitRanges);
  if (path.ends_with(".resources") && has_own_range && !test.has_foreign_limit_range) return false;
  if (path == "spec.nodeSelector" && IsKeptFromItsNode(test, creation)) return true;
  if (path.ends_with(".securityContext") && std::ranges::any_of(test.pods, IsKeptFromItsUser)) return true;
  return std::ranges::any_of(NamesOfChange(creation, path),
                             [&](const std::string& name) { return IsAbout(test, name); });
}

bool MutatesByItself(const FailedTest& test) {
  return std::ranges::any_of(test.creations, [](const Creation& each) {
    return each.resource.group == "admissionregistration.k8s.io" && each.resource.plural.starts_with("mutating");
  });
}

}  // namespace

bool ExceedsDefaultLimit(const Creation& creation) {
  for (const char* list : {"containers", "initContainers"}) {
    for (const Value& container : creation.sent["spec"][list].items()) {
      const Value& resources = container["resources"];
      for (const api::Member& request : resources["requests"].members()) {
        // Source: validateResourceRequirements, pkg/apis/core/validation/validation.go.
        const std::string words = "must be less than or equal to " + std::string(request.key.text()) + " limit";
        if (!resources["limits"].Has(request.key.text()) && Has(creation.refusal, words)) return true;
      }
    }
  }
  return false;
}

std::string EffectOfAdmission(const FailedTest& test) {
  if (MutatesByItself(test)) return "";
  std::set<std::string> fields;
  std::set<std::string> sidecars;
  for (const Creation& creation : test.creations) {
    if (creation.resource != client::kPods) continue;
    if (test.has_foreign_limit_range && ExceedsDefaultLimit(creation)) {
      return "the default limit of a LimitRange is below the request of the test's pod";
    }
    // A refused pod does not show which defaults it got.
    const bool is_quoted = !creation.refusal.empty() && Has(test.failure.message, creation.refusal);
    if (test.has_foreign_limit_range && is_quoted && IsAbout(test, "resources")) {
      return "a LimitRange that the test did not create applies to its pod";
    }
    for (const std::string& path : ChangesByAdmission(creation.sent, creation.made)) {
      if (Explains(test, creation, path)) fields.insert(path);
      if (const std::string added = AddedContainer(path); !added.empty()) sidecars.insert(added);
    }
  }
  if (fields.empty()) return EffectOfSidecars(test, sidecars);
  return "admission changed what the test depends on: " + Join({fields.begin(), fields.end()}, ", ");
}

}  // namespace kp::conformance
