#include "conformance/guest/admission_changes.h"

#include <algorithm>

namespace kp::conformance {
namespace {

using api::Value;

// What every API server fills in. Sources: SetDefaults_PodSpec and SetDefaults_Container, pkg/apis/core/v1/defaults.go,
// and the plugins ServiceAccount, DefaultTolerationSeconds and Priority.
constexpr std::string_view kOfPods[] = {
    "dnsPolicy",     "enableServiceLinks", "preemptionPolicy",   "priority",         "restartPolicy",
    "schedulerName", "serviceAccount",     "serviceAccountName", "imagePullSecrets", "terminationGracePeriodSeconds"};
constexpr std::string_view kOfContainers[] = {"terminationMessagePath", "terminationMessagePolicy", "imagePullPolicy"};
constexpr std::string_view kTokens = "kube-api-access-";

template <typename List>
bool Contains(const List& list, std::string_view text) {
  return std::ranges::find(list, text) != std::end(list);
}

const Value& Named(const Value& list, const Value& name) {
  for (const Value& item : list.items()) {
    if (item["name"] == name) return item;
  }
  static const auto* null = new Value();
  return *null;
}

// Of a list whose usual items are `is_usual`; of any other value, whether there is one.
template <typename IsUsual>
bool HasMore(const Value& value, IsUsual is_usual) {
  return value.is_array() ? !std::ranges::all_of(value.items(), is_usual) : !value.empty();
}

bool IsToken(const Value& item) { return item["name"].AsString().starts_with(kTokens); }
bool IsUsualToleration(const Value& item) {
  const std::string_view key = item["key"].AsString();
  return key == "node.kubernetes.io/not-ready" || key == "node.kubernetes.io/unreachable";
}

void CompareContainer(const Value& sent, const Value& made, const std::string& path,
                      std::vector<std::string>& changes) {
  for (const api::Member& field : made.members()) {
    const std::string_view name = field.key.text();
    const Value& before = sent[name];
    const bool is_usual =
        before.is_null() ? Contains(kOfContainers, name) || !HasMore(field.value, IsToken) : before == field.value;
    if (!is_usual) changes.push_back(path + "." + std::string(name));
  }
}

}  // namespace

std::vector<std::string> ChangesByAdmission(const Value& sent, const Value& made) {
  std::vector<std::string> changes;
  for (const api::Member& field : made["spec"].members()) {
    const std::string_view name = field.key.text();
    const std::string path = "spec." + std::string(name);
    const Value& before = sent["spec"][name];
    if (name == "containers" || name == "initContainers") {
      for (const Value& container : field.value.items()) {
        const std::string own = path + "[" + container["name"].str() + "]";
        const Value& same = Named(before, container["name"]);
        if (same.is_null()) changes.push_back(own);
        if (!same.is_null()) CompareContainer(same, container, own, changes);
      }
    } else if (name == "tolerations"
                   ? HasMore(field.value, IsUsualToleration)
                   : !Contains(kOfPods, name) && before != field.value && HasMore(field.value, IsToken)) {
      changes.push_back(path);
    }
  }
  return changes;
}

}  // namespace kp::conformance
