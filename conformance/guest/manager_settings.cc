#include "conformance/guest/manager_settings.h"

#include <algorithm>
#include <cstdlib>

#include "conformance/guest/behaviour_list.h"
#include "conformance/guest/direct_call.h"

namespace kp::conformance {
namespace {

using api::Value;

constexpr char kToleranceFlag[] = "horizontal-pod-autoscaler-tolerance";
constexpr char kSyncPeriodFlag[] = "horizontal-pod-autoscaler-sync-period";
// Sources: config/v1alpha1/defaults.go in pkg/controller/podautoscaler and pkg/controller/podgc of Kubernetes.
constexpr double kDefaultTolerance = 0.1;
constexpr int64_t kDefaultPodThreshold = 12500;

struct OptionalController {
  std::string_view name;
  std::string_view alias;
  std::string_view resource;  // if set, the test must have created such an object
  std::string_view behaviours;
};

// The controllers that the health check probes are not listed, because a cluster cannot be tested without them.
// Sources: names/controller_names.go and the descriptors in app, both in cmd/kube-controller-manager of Kubernetes.
constexpr OptionalController kOptionalControllers[] = {
    {"cronjob-controller", "cronjob", "cronjobs", "batch/cronjob/ gc/workload/"},
    {"horizontal-pod-autoscaler-controller", "horizontalpodautoscaling", "horizontalpodautoscalers", "autoscaling/"},
    {"disruption-controller", "disruption", "poddisruptionbudgets", "api/delete/ pods/"},
    {"replicationcontroller-controller", "replicationcontroller", "replicationcontrollers",
     "api/kubectl/ apps/ autoscaling/ config/ gc/ pods/"},
    {"resourcequota-controller", "resourcequota", "resourcequotas", "apps/ batch/ config/ pods/ storage/"},
    {"certificatesigningrequest-signing-controller", "csrsigning", "certificatesigningrequests", "auth/"},
    {"certificatesigningrequest-approving-controller", "csrapproving", "", "auth/certificates/kubelets-are-approved-"},
    {"persistentvolume-binder-controller", "persistentvolume-binder", "", "properties/storage/ storage/"},
    {"persistentvolume-attach-detach-controller", "attachdetach", "", "storage/attachment/"},
    {"persistentvolume-expander-controller", "persistentvolume-expander", "", "storage/claim/waits-for-whoever-"},
    {"ephemeral-volume-controller", "ephemeral-volume", "",
     "storage/claim/is-made-for-an-ephemeral- storage/claim/of-another-is-no-ephemeral- "
     "storage/claim/of-each-ephemeral-"},
    {"volumeattributesclass-protection-controller", "", "", "storage/attributes/class-stays-"},
    {"endpoints-controller", "endpoint", "",
     "services/endpoints/ services/dual-stack/endpoints- services/slices/go-with- "
     "services/slices/of-a-service-without-"},
    {"endpointslice-mirroring-controller", "endpointslicemirroring", "",
     "services/slices/mirror services/slices/edits-of-mirrored-"},
    {"ttl-after-finished-controller", "ttl-after-finished", "",
     "batch/job/goes-when-its-time- batch/job/follows-edits-of-its-time-to-live"},
    {"clusterrole-aggregation-controller", "clusterrole-aggregation", "",
     "auth/rbac/default-roles- properties/rbac/aggregation"},
    {"serviceaccount-token-controller", "serviceaccount-token", "", "auth/token/a-secret-can- auth/token/of-a-secret-"},
    {"resourceclaim-controller", "resource-claim-controller", "", "scheduling/devices/"},
    {"taint-eviction-controller", "", "",
     "nodes/taints/ pods/budget/does-not-hold-taints- pods/eviction/the-least-tolerated-"},
    {"device-taint-eviction-controller", "", "", "scheduling/devices/rules-taint-"},
    {"validatingadmissionpolicy-status-controller", "", "", "api/policy/warns-of-fields-"},
    {"storage-version-migrator-controller", "svm", "", "api/migration/"},
    {"kube-apiserver-serving-clustertrustbundle-publisher-controller", "", "", "auth/trust-bundles/cluster-publishes-"},
};

std::string ValueOfFlag(const ManagerFlags& flags, std::string_view name) {
  const auto found = flags.find(name);
  return found == flags.end() ? "" : found->second;
}

// The first item that names the controller decides. Source: IsControllerEnabled of k8s.io/controller-manager.
bool IsDisabled(const OptionalController& controller, std::string_view list) {
  const std::vector<std::string_view> items = Split(list, ',');
  for (std::string_view item : items) {
    const bool is_negated = ConsumePrefix(item, "-");
    if (!item.empty() && (item == controller.name || item == controller.alias)) return is_negated;
  }
  return !list.empty() && std::ranges::count(items, std::string_view("*")) == 0;
}

bool IsNeeded(const OptionalController& controller, std::string_view id, const std::vector<Creation>& creations) {
  const auto is_its = [&](const Creation& each) {
    return !each.dry_run && each.resource.plural == controller.resource;
  };
  return ListsBehaviour(controller.behaviours, id) &&
         (controller.resource.empty() || std::ranges::any_of(creations, is_its));
}

double ToleranceOf(const ManagerFlags& flags) {
  const std::string text = ValueOfFlag(flags, kToleranceFlag);
  return text.empty() ? kDefaultTolerance : std::strtod(text.c_str(), nullptr);
}

// The metrics of the tests are at least two thirds off their targets, and a test waits a minute for each change.
std::optional<reports::Lack> AutoscalerSetting(const ManagerFlags& flags) {
  const Result<Duration> period = ParseDuration(ValueOfFlag(flags, kSyncPeriodFlag));
  const char* name = ToleranceOf(flags) > 0.65 ? kToleranceFlag : period.ok() && *period > 30s ? kSyncPeriodFlag : "";
  if (*name == '\0') return std::nullopt;
  return reports::Inferred(name, "the controller manager runs with --" + (name + ("=" + ValueOfFlag(flags, name))));
}

}  // namespace

std::optional<ManagerFlags> ManagerFlagsOf(const Value& pod) {
  for (const Value& container : pod["spec"]["containers"].items()) {
    if (!container["command"][0].AsString().ends_with("kube-controller-manager")) continue;
    std::vector<std::string_view> words;
    for (const char* list : {"command", "args"}) {
      for (const Value& word : container[list].items()) words.push_back(word.AsString());
    }
    ManagerFlags flags;
    for (size_t i = 0; i < words.size(); ++i) {
      std::string_view word = words[i];
      if (!ConsumePrefix(word, "--")) continue;
      const size_t equals = word.find('=');
      const std::string name(word.substr(0, equals));
      const bool is_followed = i + 1 < words.size() && !words[i + 1].starts_with("--");
      const std::string value(equals != std::string_view::npos ? word.substr(equals + 1)
                              : is_followed                    ? words[i + 1]
                                                               : std::string_view());
      // A repeated list adds items, and any other repeated flag replaces the value.
      flags[name] = name == "controllers" && flags.contains(name) ? flags[name] + "," + value : value;
    }
    return flags;
  }
  return std::nullopt;
}

std::optional<ManagerFlags> ReadManagerFlags(fixtures::Cluster& cluster) {
  for (const std::string label : {"component", "k8s-app"}) {
    const Value pods = ReadDirectly(
        cluster, "/api/v1/namespaces/kube-system/pods?labelSelector=" + label + "%3Dkube-controller-manager");
    for (const Value& pod : pods["items"].items()) {
      if (std::optional<ManagerFlags> flags = ManagerFlagsOf(pod)) return flags;
    }
  }
  return std::nullopt;
}

std::optional<reports::Lack> ManagerSettingAgainst(std::string_view id, const std::vector<Creation>& creations,
                                                   const ManagerFlags& flags) {
  const std::string list = ValueOfFlag(flags, "controllers");
  for (const OptionalController& controller : kOptionalControllers) {
    if (IsNeeded(controller, id, creations) && IsDisabled(controller, list)) {
      const std::string name(controller.name);
      return reports::Inferred("controller/" + (controller.alias.empty() ? name : std::string(controller.alias)),
                               "the controller manager's --controllers disables the " + name);
    }
  }
  return id.starts_with("autoscaling/") && !id.starts_with("autoscaling/object/") ? AutoscalerSetting(flags)
                                                                                  : std::nullopt;
}

bool MayTolerateLessThan(const std::optional<ManagerFlags>& flags, double tolerance) {
  return !flags || ToleranceOf(*flags) <= tolerance;
}

bool MayCollectPodsEarly(const std::optional<ManagerFlags>& flags) {
  if (!flags) return true;
  const int64_t threshold = ParseInt(ValueOfFlag(*flags, "terminated-pod-gc-threshold")).value_or(kDefaultPodThreshold);
  return threshold > 0 && threshold < kDefaultPodThreshold;
}

}  // namespace kp::conformance
