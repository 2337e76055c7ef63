#include "chaos/audit/workloads/pod_inputs.h"

#include <algorithm>
#include <map>
#include <set>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "fixtures/host/secrets/sources.h"
#include "reference/client/resources.h"

namespace kp::chaos::audit {

using api::Value;

namespace {

struct Need {
  bool is_required = false;
  std::set<std::string> keys;
};
using Needs = std::map<std::pair<std::string, std::string>, Need>;  // by kind and name

// Volumes, projections, `env` and `envFrom` all use these fields.
void AddNeeds(const Value& value, Needs& needs) {
  for (const Value& item : value.items()) AddNeeds(item, needs);
  for (const auto& [key, source] : value.members()) {
    const std::string_view field = key.text();
    const bool is_secret = field == "secret" || field == "secretRef" || field == "secretKeyRef";
    const std::string name = source[source.Has("secretName") ? "secretName" : "name"].str();
    if (name.empty() || !(is_secret || field.starts_with("configMap"))) {
      AddNeeds(source, needs);
      continue;
    }
    Need& need = needs[{is_secret ? "Secret" : "ConfigMap", name}];
    if (source["optional"].AsBool()) continue;
    need.is_required = true;
    if (source.Has("key")) need.keys.insert(source["key"].str());
    for (const Value& item : source["items"].items()) need.keys.insert(item["key"].str());
  }
}

// The kubelet ignores any other volume.
bool IsMounted(const Value& volume, const Value& spec) {
  const auto mounts_it = [&](const Value& container) {
    return std::ranges::any_of(container["volumeMounts"].items(),
                               [&](const Value& mount) { return mount["name"] == volume["name"]; });
  };
  return std::ranges::any_of(spec["containers"].items(), mounts_it) ||
         std::ranges::any_of(spec["initContainers"].items(), mounts_it);
}

}  // namespace

Status CheckInputsOf(const Value& pod, fixtures::Cluster& cluster) {
  Needs needs;
  AddNeeds(pod["spec"].Without("volumes"), needs);
  for (const Value& volume : pod["spec"]["volumes"].items()) {
    if (IsMounted(volume, pod["spec"])) AddNeeds(volume, needs);
  }
  for (const auto& [input, need] : needs) {
    const auto& [kind, name] = input;
    const auto object = FetchObject(cluster, {kind == "Secret" ? client::kSecrets : client::kConfigMaps,
                                              pod["metadata"]["namespace"].str(), name, ""});
    const std::string lacks = "a new pod needs the " + kind + " " + name;
    if (object.status().code() == Code::kNotFound && need.is_required)
      return {Code::kNotFound, lacks + ", which does not exist"};
    if (!object.ok()) continue;
    if (kind == "Secret") fixtures::HideSecretsIn(*object);
    for (const std::string& key : need.keys) {
      if (!(*object)["data"].Has(key) && !(*object)["binaryData"].Has(key))
        return {Code::kNotFound, lacks + " to have the key " + key};
    }
  }
  return Status::Ok();
}

}  // namespace kp::chaos::audit
