#include "conformance/guest/admission_changes.h"

#include <algorithm>

#include "reference/api/quantity.h"

namespace kp::conformance {
namespace {

using api::Value;

// What every API server fills in. Sources: SetDefaults_PodSpec and SetDefaults_Container, pkg/apis/core/v1/defaults.go,
// and the plugins ServiceAccount, DefaultTolerationSeconds and Priority.
constexpr std::string_view kDefaulted[] = {"enableServiceLinks",
                                           "imagePullPolicy",
                                           "imagePullSecrets",
                                           "preemptionPolicy",
                                           "priority",
                                           "restartPolicy",
                                           "serviceAccount",
                                           "serviceAccountName",
                                           "terminationGracePeriodSeconds",
                                           "terminationMessagePath",
                                           "terminationMessagePolicy"};
// No defaults are added within these.
constexpr std::string_view kVerbatim[] = {"dnsConfig", "nodeSelector", "securityContext"};
// What the plugin RuntimeClass takes from the class that a pod names.
constexpr std::string_view kOfRuntimeClass[] = {"nodeSelector", "overhead", "tolerations"};

template <typename List>
bool Contains(const List& list, std::string_view text) {
  return std::ranges::find(list, text) != std::end(list);
}

Value Named(const Value& list, const Value& name) {
  for (const Value& item : list.items()) {
    if (item["name"] == name) return item;
  }
  return {};
}

int64_t CountUnusual(const Value& list) { return std::ranges::count(list.items(), false, IsAddedByKubernetes); }

bool HasGained(const Value& sent, const Value& made) {
  if (!made.is_object()) return !made.empty() && sent != made;
  return std::ranges::any_of(made.members(),
                             [&](const api::Member& field) { return HasGained(sent[field.key.text()], field.value); });
}

// Kubernetes itself copies a limit to a missing request, and writes amounts in canonical form.
bool HasOtherResources(const Value& sent, const Value& made) {
  for (const std::string_view side : {"limits", "requests"}) {
    for (const api::Member& amount : made[side].members()) {
      const Value& before = sent[side][amount.key.text()];
      if (before.is_null() && !sent["limits"].Has(amount.key.text())) return true;
      if (!before.is_null() && api::Quantity::OrZero(before) != api::Quantity::OrZero(amount.value)) return true;
    }
  }
  return false;
}

bool IsChanged(std::string_view field, const Value& sent, const Value& made) {
  if (field == "dnsPolicy" && sent.empty()) return made != Value("ClusterFirst");
  if (field == "schedulerName" && sent.empty()) return made != Value("default-scheduler");
  if (sent.empty() && Contains(kDefaulted, field)) return false;
  if (field == "resources") return HasOtherResources(sent, made);
  if (made.is_array()) return CountUnusual(made) > CountUnusual(sent);
  // The server merges matchLabelKeys into the selectors of pod affinities.
  if (field == "affinity" && !sent.empty()) return HasGained(sent["nodeAffinity"], made["nodeAffinity"]);
  return (!made.is_object() || sent.is_null() || Contains(kVerbatim, field)) && HasGained(sent, made);
}

void CompareContainers(const Value& sent, const Value& made, const std::string& list,
                       std::vector<std::string>& changes) {
  for (const Value& container : made.items()) {
    const std::string path = list + "[" + container["name"].str() + "]";
    const Value same = Named(sent, container["name"]);
    if (same.is_null()) {
      changes.push_back(path);
      continue;
    }
    for (const api::Member& field : container.members()) {
      const std::string_view name = field.key.text();
      if (IsChanged(name, same[name], field.value)) changes.push_back(path + "." + std::string(name));
    }
  }
}

}  // namespace

bool IsAddedByKubernetes(const Value& item) {
  const std::string_view key = item["key"].AsString();
  return item["name"].AsString().starts_with("kube-api-access-") || key == "node.kubernetes.io/not-ready" ||
         key == "node.kubernetes.io/unreachable";
}

std::vector<std::string> ChangesByAdmission(const Value& sent, const Value& made) {
  std::vector<std::string> changes;
  const bool has_class = !sent["spec"]["runtimeClassName"].empty();
  for (const api::Member& field : made["spec"].members()) {
    const std::string_view name = field.key.text();
    const std::string path = "spec." + std::string(name);
    const Value& before = sent["spec"][name];
    if (name == "containers" || name == "initContainers") {
      CompareContainers(before, field.value, path, changes);
    } else if (name != "resources" && !(has_class && Contains(kOfRuntimeClass, name)) &&
               IsChanged(name, before, field.value)) {
      changes.push_back(path);
    }
  }
  return changes;
}

}  // namespace kp::conformance
