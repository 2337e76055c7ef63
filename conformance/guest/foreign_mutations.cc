#include "conformance/guest/foreign_mutations.h"

#include <algorithm>

#include "conformance/guest/direct_call.h"

namespace kp::conformance {
namespace {

using api::Value;

constexpr std::string_view kAdmissionApi = "/apis/admissionregistration.k8s.io/";

// Clusters allocate these fields, or the probe pod has shown what admission adds to them.
constexpr std::string_view kUncomparedFields[] = {
    "clusterIP", "clusterIPs", "env",      "healthCheckNodePort", "imagePullSecrets", "ipFamilies",
    "labels",    "nodePort",   "selector", "tolerations",         "volumeMounts",     "volumes"};

bool Has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

// One field of an object, as a test has sent it and as the cluster has stored it.
struct StoredField {
  Value sent;
  Value made;

  StoredField At(std::string_view key) const { return {sent[key], made[key]}; }
  // Admission may have put containers of its own before those of the test.
  StoredField Item(size_t index) const {
    const auto items = made.items();
    const auto named = std::ranges::find(items, sent[index]["name"], [](const Value& item) { return item["name"]; });
    return {sent[index], sent[index].Has("name") && named != items.end() ? *named : made[index]};
  }
};

std::string FirstDifference(const std::string& path, const StoredField& observed, const StoredField& control) {
  if (observed.made == control.made) return "";
  if (observed.made.is_object() && control.made.is_object()) {
    for (const auto& [key, value] : observed.made.members()) {
      const std::string name(key.text());
      if (std::ranges::contains(kUncomparedFields, name)) continue;
      if (std::string found = FirstDifference(path + "." + name, observed.At(name), control.At(name)); !found.empty())
        return found;
    }
    return "";
  }
  if (observed.made.is_array() && observed.made.size() == control.made.size()) {
    for (size_t i = 0; i < observed.sent.items().size(); ++i) {
      if (std::string found = FirstDifference(path + "[]", observed.Item(i), control.Item(i)); !found.empty())
        return found;
    }
    return "";
  }
  // The two runs have other names and images, so only a change of those counts.
  return observed.sent == control.sent || (observed.made != observed.sent && control.made == control.sent) ? path : "";
}

std::vector<StoredField> SpecsOf(const client::Resource& resource, const std::vector<Creation>& creations) {
  std::vector<StoredField> specs;
  for (const Creation& each : creations) {
    if (each.resource == resource) specs.push_back({each.sent["spec"], each.made["spec"]});
  }
  return specs;
}

bool MatchesCreation(const Value& rules, const client::Resource& resource) {
  const auto lists = [](const Value& list, std::string_view wanted) {
    return std::ranges::any_of(list.items(), [&](const Value& each) {
      return each.AsString() == wanted || each.AsString() == "*" || each.AsString() == "*/*";
    });
  };
  return std::ranges::any_of(rules.items(), [&](const Value& rule) {
    return lists(rule["operations"], "CREATE") && lists(rule["apiGroups"], resource.group) &&
           lists(rule["resources"], resource.plural);
  });
}

// Those of tests have the run's label.
std::vector<Value> ForeignItems(const api::ApiResult<Value>& list) {
  if (!list.ok()) return {};
  std::vector<Value> items((*list)["items"].items().begin(), (*list)["items"].items().end());
  std::erase_if(items, [](const Value& item) { return item["metadata"]["labels"].Has(kRunLabel); });
  return items;
}

}  // namespace

bool IsKeyOfKubernetes(std::string_view key) {
  return Has(key, "kubernetes.io/") || Has(key, "k8s.io/") || key == "job-name" || key == "controller-uid" ||
         key == "deprecated.daemonset.template.generation";
}

Value WithoutAddedKeys(Value map, const Value& expected, const std::vector<Creation>& creations) {
  if (!map.is_object() || map.empty()) return map;
  for (const Creation& creation : creations) {
    for (const char* field : {"labels", "annotations"}) {
      for (const api::Member& member : creation.made["metadata"][field].members()) {
        const std::string_view key = member.key.text();
        const bool is_own = creation.sent["metadata"][field].Has(key) ||
                            creation.sent["spec"]["template"]["metadata"][field].Has(key) || expected.Has(key);
        if (!is_own && !IsKeyOfKubernetes(key)) map = map.Without(key);
      }
    }
  }
  return map.empty() && expected.is_null() ? expected : map;
}

std::optional<std::string> MutatorOf(Context& t, const client::Resource& resource) {
  bool is_complete = true;
  const auto list = [&](const std::string& path) {
    const api::ApiResult<Value> response = CallDirectly(t.cluster(), {.target = std::string(kAdmissionApi) + path});
    is_complete = is_complete && (response.ok() || response.error().IsNotFound());
    return ForeignItems(response);
  };
  for (const Value& configuration : list("v1/mutatingwebhookconfigurations")) {
    for (const Value& webhook : configuration["webhooks"].items()) {
      if (MatchesCreation(webhook["rules"], resource)) return webhook["name"].str();
    }
  }
  for (const std::string version : {"v1", "v1beta1", "v1alpha1"}) {
    for (const Value& policy : list(version + "/mutatingadmissionpolicies")) {
      if (MatchesCreation(policy["spec"]["matchConstraints"]["resourceRules"], resource))
        return policy["metadata"]["name"].str();
    }
  }
  return is_complete ? std::optional<std::string>("") : std::nullopt;
}

std::string FieldStoredDifferently(const client::Resource& resource, const std::vector<Creation>& observed,
                                   const std::vector<Creation>& control) {
  const std::vector<StoredField> own = SpecsOf(resource, observed);
  const std::vector<StoredField> others = SpecsOf(resource, control);
  for (size_t i = 0; i < std::min(own.size(), others.size()); ++i) {
    if (own[i].made.is_null() || others[i].made.is_null()) continue;  // a refusal
    if (std::string found = FirstDifference("spec", own[i], others[i]); !found.empty()) return found;
  }
  return "";
}

}  // namespace kp::conformance
