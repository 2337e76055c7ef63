#include "chaos/experiments/runner/forecast/harm_forecast.h"

#include <algorithm>
#include <functional>
#include <set>
#include <tuple>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/cluster/workload_status.h"
#include "chaos/experiments/runner/forecast/endangered_pods.h"
#include "chaos/experiments/runner/forecast/patch_effects.h"
#include "chaos/experiments/runner/forecast/pod_data.h"
#include "fixtures/install/applier.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::Value;

namespace {

constexpr size_t kMostNamedPods = 5;

bool OwnsPods(const Value& object) {
  const std::string_view kind = object["kind"].AsString();
  const std::string_view version = object["apiVersion"].AsString();
  return (version == "apps/v1" && kind != "ControllerRevision") || (version == "batch/v1" && kind == "Job") ||
         (version == "v1" && kind == "ReplicationController");
}

api::Selector SelectorOf(const Value& workload) {
  const Value& selector = workload["spec"]["selector"];
  if (workload["kind"].AsString() == "ReplicationController")
    return api::Selector::FromLabels(selector.is_null() ? workload["spec"]["template"]["metadata"]["labels"]
                                                        : selector);
  return PodSelectorOf(workload, "ReplicaSet");
}

bool IsOrphan(const Value& object) {
  return !object["metadata"].Has("deletionTimestamp") &&
         std::ranges::none_of(object["metadata"]["ownerReferences"].items(),
                              [](const Value& owner) { return owner["controller"].AsBool(); });
}

// A StatefulSet takes each claim that is named TEMPLATE-SET-ORDINAL.
bool WouldDeleteClaim(const Value& set, const Value& claim) {
  const Value& policy = set["spec"]["persistentVolumeClaimRetentionPolicy"];
  const auto is_of = [&](const Value& pattern) {
    std::string_view name = claim["metadata"]["name"].AsString();
    return ConsumePrefix(name, pattern["metadata"]["name"].str() + "-" + set["metadata"]["name"].str() + "-") &&
           name.find_first_not_of("0123456789") == std::string_view::npos;
  };
  return (policy["whenDeleted"].AsString() == "Delete" || policy["whenScaled"].AsString() == "Delete") &&
         std::ranges::any_of(set["spec"]["volumeClaimTemplates"].items(), is_of);
}

// An experiment's own workload would adopt such an object, and take it along when it is deleted.
Status CheckAdoptsNothing(const Value& object, fixtures::Cluster& cluster) {
  const std::string kind = object["kind"].str();
  // The pods of a Job have a label that no other pod has.
  if (!OwnsPods(object) || (kind == "Job" && !object["spec"]["manualSelector"].AsBool())) return Status::Ok();
  const auto orphans = [&](const client::Resource& resource, const std::string& selector) {
    auto listed = FetchList(cluster, resource, std::string(object["metadata"]["namespace"].AsString("default")),
                            {.label_selector = selector});
    if (listed.ok()) std::erase_if(*listed, std::not_fn(IsOrphan));
    return listed;
  };
  const auto unknown = [&](const Status& why) {
    if (why.code() != Code::kPermissionDenied) return why;
    return Status(Code::kFailedPrecondition, "it is not known whether the " + kind + " " +
                                                 object["metadata"]["name"].str() +
                                                 " of spec.objects would adopt your objects (" + why.message() +
                                                 "); if that is acceptable, add --allow-data-loss");
  };
  const auto refusal = [&](const std::string& noun, const Value& adopted, const std::string& setting) {
    return Status(Code::kFailedPrecondition,
                  "the " + kind + " " + object["metadata"]["name"].str() + " of spec.objects would adopt the " + noun +
                      " " + client::KeyOf(adopted) + ", which would be deleted with it; change its " + setting +
                      ", or add --allow-data-loss");
  };
  const bool owns_sets = kind == "Deployment";
  const auto selected = orphans(owns_sets ? client::kReplicaSets : client::kPods, SelectorOf(object).ToString());
  if (!selected.ok()) return unknown(selected.status());
  if (!selected->empty()) return refusal(owns_sets ? "ReplicaSet" : "pod", selected->front(), "selector");
  if (!object["spec"].Has("persistentVolumeClaimRetentionPolicy")) return Status::Ok();
  const auto claims = orphans(client::kPersistentVolumeClaims, "");
  if (!claims.ok()) return unknown(claims.status());
  for (const Value& claim : *claims) {
    if (WouldDeleteClaim(object, claim)) return refusal("PersistentVolumeClaim", claim, "name");
  }
  return Status::Ok();
}

// An autoscaler among the experiment's objects would do to a user's workload what a patch may not do.
Status CheckScalesNothing(const Value& object, fixtures::Cluster& cluster) {
  const Value& target = object["spec"]["scaleTargetRef"];
  if (target.is_null()) return Status::Ok();
  const Value metadata =
      api::Obj({{"name", target["name"]}, {"namespace", object["metadata"]["namespace"].AsString("default")}});
  const auto ref = fixtures::Applier(cluster).RefTo(api::Obj({{"apiVersion", target["apiVersion"].AsString("apps/v1")},
                                                              {"kind", target["kind"].AsString("Deployment")},
                                                              {"metadata", metadata}}));
  if ((ref.ok() ? FetchObject(cluster, *ref).status() : ref.status()).code() == Code::kNotFound) return Status::Ok();
  return {Code::kFailedPrecondition, "the " + object["kind"].str() + " " + object["metadata"]["name"].str() +
                                         " of spec.objects would scale your workload " + target["name"].str() +
                                         "; if that is acceptable, add --allow-data-loss"};
}

// The journal refuses an experiment whose object exists already, so such an object has nothing of the user's.
bool IsOwnObject(const Value& object, const Experiment& experiment) {
  const auto identity = [](const Value& each) {
    return std::tuple(each["apiVersion"].str(), each["kind"].str(), each["metadata"]["name"].str(),
                      std::string(each["metadata"]["namespace"].AsString("default")));
  };
  return std::ranges::contains(experiment.objects, identity(object), identity);
}

// Returns the loss that a fault may cause whichever pods there are, or "".
std::string InherentLossOf(const PlannedBreak& fault, const Experiment& experiment) {
  using enum FaultKind;
  if (fault.api && (fault.api->kind == kTamperedWrite || fault.api->kind == kTamperedRead))
    return "makes programs write what they did not intend to, and nothing reverts that";
  // The other faults that destroy files need `force` instead.
  if (fault.node && fault.node->fault.kind == kTornWrite)
    return "loses a part of what is written to " + fault.node->fault.folder + ", and nothing restores that";
  if (!fault.object || fault.object->kind != kChangeObject || IsOwnObject(fault.object->object, experiment)) return "";
  const PatchForecast patch = ForeseePatch(*fault.object);
  return patch.effect == PatchEffect::kUnknown
             ? "changes " + patch.field + ", and it is not known whether reverting that field undoes its effects"
             : "";
}

std::string SomeOf(std::vector<std::string> names) {
  const size_t more = names.size() - std::min(names.size(), kMostNamedPods);
  names.resize(names.size() - more);
  return Join(names, ", ") + (more > 0 ? " and " + std::to_string(more) + " more" : "");
}

// The notes of a drain already mention each pod's emptyDir.
void AddLostData(const EndangeredPods& endangered, bool is_drain, fixtures::Cluster& cluster, Harm& harm) {
  PodContexts contexts(cluster);
  std::vector<std::string> pods_with_data;
  std::set<std::string> volumes_with_data;
  std::set<std::string> volumes;
  for (const Value& pod : endangered.pods) {
    const PodContext context = contexts.Of(pod);
    std::vector<std::string> with_data;
    if (!endangered.keeps_pods) {
      std::ranges::copy(EphemeralVolumesOf(pod), std::inserter(volumes, volumes.end()));
      with_data = VolumesWithData(pod, context);
    }
    if (HasDataInContainers(pod, context.workload))
      with_data.push_back(std::string(kOwnFiles) + " (the containers' own files, since there is no persistent volume)");
    volumes_with_data.insert(with_data.begin(), with_data.end());
    if (!with_data.empty()) pods_with_data.push_back(client::KeyOf(pod));
  }
  if (!volumes.empty() && !is_drain)
    harm.notes.push_back("a replaced pod loses the data of its volumes " + SomeOf({volumes.begin(), volumes.end()}));
  if (pods_with_data.empty()) return;
  harm.loss = "may destroy all data of " + SomeOf(pods_with_data) + " in the volumes " +
              SomeOf({volumes_with_data.begin(), volumes_with_data.end()}) + endangered.cause;
  harm.remedy =
      std::string("If they are scratch space, list their names in the workload's annotation ") + kScratchVolumes;
}

// Without the permission to list budgets, there is no note.
void AddBudgetNotes(const EndangeredPods& endangered, fixtures::Cluster& cluster, Harm& harm) {
  if (endangered.at_once == 0 || endangered.pods.empty()) return;
  const auto budgets =
      FetchList(cluster, client::kPodDisruptionBudgets, endangered.pods.front()["metadata"]["namespace"].str());
  for (const Value& budget : budgets.ok() ? *budgets : std::vector<Value>()) {
    const auto selector = api::Selector::FromLabelSelector(budget["spec"]["selector"]);
    const auto is_covered = [&](const Value& pod) {
      return selector.ok() && selector->Matches(pod["metadata"]["labels"]);
    };
    const int64_t taken =
        std::min(std::ranges::count_if(endangered.pods, is_covered), static_cast<int64_t>(endangered.at_once));
    const int64_t allowed = budget["status"]["disruptionsAllowed"].AsInt();
    if (taken <= allowed) continue;
    harm.notes.push_back("exceeds the PodDisruptionBudget " + budget["metadata"]["name"].str() + ": it takes " +
                         std::to_string(taken) + " of its pods at once, and the budget allows " +
                         std::to_string(allowed));
  }
}

// Returns the loss of the pods that nothing would create again, or "".
std::string LossOfUnownedPods(const EndangeredPods& endangered) {
  std::vector<std::string> names;
  for (const Value& pod : endangered.pods) {
    if (!endangered.keeps_pods && IsOrphan(pod)) names.push_back(client::KeyOf(pod));
  }
  return names.empty() ? "" : "may delete " + SomeOf(names) + ", which no controller would replace" + endangered.cause;
}

Result<Harm> HarmToPods(const PlannedBreak& fault, const Experiment& experiment, fixtures::Cluster& cluster) {
  const Result<EndangeredPods> endangered = FindEndangeredPods(fault, experiment, cluster);
  if (endangered.status().code() == Code::kNotFound) return Harm();
  if (endangered.status().code() == Code::kPermissionDenied) {
    return Harm{.loss = "may replace pods, whose data is unknown without the permission to read them (" +
                        endangered.status().message() + ")"};
  }
  if (!endangered.ok()) return endangered.status();
  Harm harm;
  AddLostData(*endangered, fault.object && fault.object->on_nodes(), cluster, harm);
  AddBudgetNotes(*endangered, cluster, harm);
  // With `force`, a drain or a taint has the consent to delete pods without an owner.
  const bool is_forced = fault.object && fault.object->force;
  if (harm.loss.empty() && !is_forced) harm.loss = LossOfUnownedPods(*endangered);
  if (!endangered->lasting_data.empty()) harm = {harm.notes, endangered->lasting_data};
  return harm;
}

}  // namespace

Result<Harm> ForeseeHarm(const PlannedBreak& fault, const Experiment& experiment, fixtures::Cluster& cluster) {
  const std::string inherent = InherentLossOf(fault, experiment);
  Result<Harm> harm = inherent.empty() ? HarmToPods(fault, experiment, cluster) : Harm{.loss = inherent};
  if (harm.ok() && !harm->loss.empty() && cluster.backend() == fixtures::Backend::kRemote)
    harm->notes.push_back(harm->loss + "; this needs --allow-data-loss" + (harm->remedy.empty() ? "" : ". ") +
                          harm->remedy);
  return harm;
}

Status CheckDataLoss(const Experiment& experiment, fixtures::Cluster& cluster) {
  if (experiment.allows_data_loss || cluster.backend() != fixtures::Backend::kRemote) return Status::Ok();
  for (const Value& object : experiment.objects) {
    if (Status apart = CheckAdoptsNothing(object, cluster); !apart.ok()) return apart;
    if (Status apart = CheckScalesNothing(object, cluster); !apart.ok()) return apart;
  }
  for (const PlannedBreak& fault : experiment.faults) {
    const auto harm = ForeseeHarm(fault, experiment, cluster);
    if (!harm.ok()) return harm.status();
    if (harm->loss.empty()) continue;
    return {Code::kFailedPrecondition,
            fault.ToString() + " " + harm->loss +
                ". If that is acceptable, add --allow-data-loss, or set spec.allowDataLoss or, in Python, "
                "cluster.faults.allow_data_loss" +
                (harm->remedy.empty() ? "" : ". ") + harm->remedy};
  }
  return Status::Ok();
}

}  // namespace kp::chaos
