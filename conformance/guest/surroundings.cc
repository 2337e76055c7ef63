#include "conformance/guest/surroundings.h"

#include <algorithm>
#include <set>

#include "conformance/guest/add_ons.h"
#include "conformance/guest/admission_changes.h"
#include "conformance/guest/direct_call.h"
#include "conformance/guest/foreign_mutations.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/pod_additions.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;

constexpr Duration kTimeToWrite = 3s;
constexpr size_t kMostProbedKinds = 4;

void AddObjects(const Value& list, const client::Resource& resource, Surroundings& surroundings) {
  for (const Value& item : list["items"].items()) {
    const Value object = item.Without("status").With("metadata", Obj({{"name", item["metadata"]["name"]}}));
    if (resource.namespaced || item["globalDefault"].AsBool()) surroundings.objects.push_back({resource, object});
  }
}

bool EnforcesNetworkPolicies(Context& t) {
  if (t.id().starts_with("services/policies/") || t.id() == "properties/network/policies") return true;
  try {
    return !IgnoresNetworkPolicies(t, t.settings().image.nodes);
  } catch (const TestEnd&) {
    return true;  // only a connection that gets through shows the opposite
  }
}

// Many policies add a field only where it is missing, so the probe has as few fields as the cluster admits.
Creation AdmitBarePod(Context& t, const ProbeSite& site) {
  const Value usual = ProbePod(t.settings(), "sample", "sample", {}).Without({"spec", "automountServiceAccountToken"});
  const Value& container = usual["spec"]["containers"][0];
  const auto with = [&](const Value& own) { return usual.With({"spec", "containers"}, api::Arr({own})); };
  const Value bare = with(container.Without("resources").Without("securityContext"));
  for (const Value& pod : {bare.Without({"spec", "securityContext"}), with(container.Without("resources")), usual}) {
    if (const api::ApiResult<Value> made = DryRunPod(t.cluster(), site.ns, pod); made.ok()) {
      return {client::kPods, pod, *made, "", true};
    }
  }
  return {};
}

void ObservePods(Context& t, const ProbeSite& site, Surroundings& surroundings) {
  const std::optional<std::string> mutator = MutatorOf(t, client::kPods);
  // Without a webhook or a policy, a changed pod may be the bug itself.
  if (mutator == "") return;
  const Creation probe = AdmitBarePod(t, site);
  if (mutator) surroundings.pod_additions = AdditionsTo(probe.sent, probe.made, t.settings().rules.defaulted);
  for (const std::string& path : ChangesByAdmission(probe.sent, probe.made)) {
    if (path == "spec.priorityClassName" && surroundings.Has(client::kPriorityClasses)) continue;
    if (!mutator || !IsImitable(path)) surroundings.other_pod_changes.push_back(path);
  }
}

std::set<std::string> KeysOf(const Value& object, const char* field) {
  const Value& keys = object["metadata"][field];
  std::set<std::string> names;
  for (const api::Member& member : keys.members()) names.emplace(member.key.text());
  for (const Value& item : keys.items()) names.insert(item.str());
  return names;
}

// Tests of the API also apply ConfigMaps, which leaves no record of a creation.
std::vector<ForeignObject> CreateWriteProbes(Context& t) {
  std::vector<Creation> models = t.creations();
  std::erase_if(models, [](const Creation& each) {
    const bool costs_money =
        each.resource == client::kPersistentVolumeClaims || each.sent["spec"]["type"] == Value("LoadBalancer");
    return !each.resource.namespaced || each.dry_run || each.made.is_null() || costs_money;
  });
  if (t.id().starts_with("api/")) models.push_back({client::kConfigMaps, Value::EmptyObject(), {}, ""});
  if (t.id().starts_with("namespaces/")) models.insert(models.begin(), {client::kNamespaces, {}, {}, ""});
  std::vector<ForeignObject> probes;
  for (const Creation& model : models) {
    if (probes.size() == kMostProbedKinds || std::ranges::count(probes, model.resource, &ForeignObject::resource) > 0)
      continue;
    const Value metadata = Obj({{"name", t.UniqueName("kp")}, {"labels", model.sent["metadata"]["labels"]}});
    try {
      probes.push_back({model.resource, t.MustCreate(model.resource, model.sent.With("metadata", metadata))});
    } catch (const TestEnd&) {
      continue;  // the other kinds may still show the controller
    }
  }
  return probes;
}

}  // namespace

bool Surroundings::Has(const client::Resource& resource) const {
  return std::ranges::count(objects, resource, &ForeignObject::resource) > 0;
}

std::vector<std::string> Surroundings::Describe() const {
  std::vector<std::string> parts;
  if (!level.empty()) parts.push_back("the Pod Security level " + level);
  for (const ForeignObject& each : objects) {
    parts.push_back(each.resource.plural + "/" + each.object["metadata"]["name"].str());
  }
  if (!pod_additions.empty()) parts.push_back("admission that adds " + Join(NamesOfAdditions(pod_additions), ", "));
  for (const ForeignWrite& write : writes) {
    parts.push_back("a controller that adds " + write.key + " to the " + write.field + " of " + write.resource.plural);
  }
  return parts;
}

Surroundings ObserveSurroundings(Context& t, const ProbeSite& site) {
  Surroundings surroundings;
  const auto read = [&](const client::Resource& resource) {
    return ReadDirectly(t.cluster(), client::PathOf({resource, resource.namespaced ? site.ns : "", "", ""}));
  };
  for (const client::Resource& resource : {client::kPriorityClasses, client::kLimitRanges, client::kResourceQuotas}) {
    AddObjects(read(resource), resource, surroundings);
  }
  const Value policies = read(client::kNetworkPolicies);
  const bool has_pods =
      t.HasNamespace() && !ReadDirectly(t.cluster(), "/api/v1/namespaces/" + t.ns() + "/pods")["items"].empty();
  if (!policies["items"].empty() && has_pods && EnforcesNetworkPolicies(t)) {
    AddObjects(policies, client::kNetworkPolicies, surroundings);
  }
  ObservePods(t, site, surroundings);
  return surroundings;
}

std::vector<ForeignWrite> ObserveForeignWrites(Context& t) {
  const std::vector<ForeignObject> probes = CreateWriteProbes(t);
  if (!probes.empty()) t.Sleep(kTimeToWrite);
  std::vector<ForeignWrite> writes;
  for (const auto& [resource, made] : probes) {
    const Value& metadata = made["metadata"];
    const Value now =
        ReadDirectly(t.cluster(), client::PathOf({resource, metadata["namespace"].str(), metadata["name"].str(), ""}));
    for (const char* field : {"finalizers", "labels", "annotations"}) {
      const std::set<std::string> known = KeysOf(made, field);
      for (const std::string& key : KeysOf(now, field)) {
        if (!known.contains(key) && !IsKeyOfKubernetes(key)) writes.push_back({resource, field, key});
      }
    }
  }
  return writes;
}

}  // namespace kp::conformance
