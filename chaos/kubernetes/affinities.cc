// The rules of scheduling that depend on other pods and on volumes. Each holds for every state of them that the
// scheduler may have seen.
#include <algorithm>

#include "chaos/kubernetes/oracles.h"
#include "reference/api/policy/volume_claim.h"
#include "reference/api/selectors/node_selector.h"
#include "reference/api/selectors/selector.h"
#include "reference/api/views/pod.h"

namespace kp::hunt {
namespace {

using api::PodView;
using api::Value;

const Value& AffinityTermsOf(const Value& pod) {
  return pod["spec"]["affinity"]["podAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
}

bool Selects(const Value& term, const Value& pod, const Value& other) {
  const auto selector = api::Selector::FromLabelSelector(term["labelSelector"]);
  const Value& ns = other["metadata"]["namespace"];
  const bool is_covered = term["namespaces"].empty() ? ns == pod["metadata"]["namespace"]
                                                     : std::ranges::count(term["namespaces"].items(), ns) > 0;
  return is_covered && term.Has("labelSelector") && selector.ok() && selector->Matches(other["metadata"]["labels"]);
}

class AffinityCheck {
 public:
  AffinityCheck(const Observation& seen, bool may_lag, Exemptions& exemptions)
      : seen_(seen), may_lag_(may_lag), exemptions_(exemptions) {
    for (const Change& change : seen.changes) {
      const Value& object = change.after.is_null() ? change.before : change.after;
      if (object["kind"] == Value("Pod")) pods_[object["metadata"]["uid"].str()].push_back(&change);
      if (!change.after.is_null())
        VersionsOf(object["kind"].str(), object["metadata"]["namespace"].str(), object["metadata"]["name"].str())
            .push_back(object);
    }
    for (const Change& change : seen.node_changes) {
      if (!change.after.is_null()) nodes_[change.after["metadata"]["name"].str()].push_back(change.after);
    }
  }

  Symptoms Run() {
    for (const auto& [uid, life] : pods_) {
      for (const Change* change : life) {
        if (change->before.is_null() || change->after.is_null()) continue;
        if (IsVictim(change->after) && !IsVictim(change->before)) CheckVictim(change->after);
        if (change->before["spec"].Has("nodeName") || !nodes_.contains(change->after["spec"]["nodeName"].str()))
          continue;
        for (const Value& term : AffinityTermsOf(change->after).items()) CheckTerm(change->after, term);
        for (const Value& volume : change->after["spec"]["volumes"].items()) CheckVolume(change->after, volume);
      }
    }
    return symptoms_;
  }

 private:
  using Life = std::vector<const Change*>;

  void Report(const std::string& what, const std::string& sentence) {
    if (FindSymptom(symptoms_, "invariant/" + what) == nullptr) symptoms_.push_back({"invariant/" + what, sentence});
  }

  std::vector<Value>& VersionsOf(const std::string& kind, const std::string& ns, const std::string& name) {
    return named_[{kind, ns, name}];
  }

  static bool WasEver(const Life& life, const std::function<bool(const Value&)>& holds) {
    return std::ranges::any_of(life, [&](const Change* each) { return !each->after.is_null() && holds(each->after); });
  }

  static bool IsVictim(const Value& pod) {
    return api::ConditionOf(pod, "DisruptionTarget")["reason"] == Value("PreemptionByScheduler");
  }

  void CheckVictim(const Value& victim) {
    const auto may_preempt = [&victim](const Value& pod) {
      return !pod["spec"].Has("nodeName") && pod["spec"]["preemptionPolicy"] != Value("Never") &&
             pod["spec"]["priority"].AsInt() > victim["spec"]["priority"].AsInt();
    };
    if (exemptions_.Ask("preemption: the trial has written the status of a pod", seen_.HasOwnStatus(victim)) ||
        std::ranges::any_of(pods_, [&](const auto& each) { return WasEver(each.second, may_preempt); }))
      return;
    Report("preemption",
           Named(victim) + " was preempted, although no pod of a higher priority was allowed to preempt.");
  }

  // All values that the label has had on the pod's node.
  std::set<std::string> DomainsOf(const Value& pod, const std::string& key) const {
    std::set<std::string> domains;
    const auto versions = nodes_.find(pod["spec"]["nodeName"].str());
    if (versions == nodes_.end()) return domains;
    for (const Value& node : versions->second) {
      if (node["metadata"]["labels"].Has(key)) domains.insert(node["metadata"]["labels"][key].str());
    }
    return domains;
  }

  void CheckTerm(const Value& pod, const Value& term) {
    const std::string key = term["topologyKey"].str();
    const std::set<std::string> domains = DomainsOf(pod, key);
    if (domains.empty())
      return Report("pod affinity", Named(pod) + " got a node without the topology key of its required affinity.");
    if (exemptions_.Ask("pod affinity: it may select pods of other trials", term.Has("namespaceSelector"))) return;
    const Life& own = pods_.at(pod["metadata"]["uid"].str());
    const auto is_selected = [&](const Value& other) { return Selects(term, pod, other); };
    // Another trial's node may be in the same domain.
    const auto is_near = [&](const Value& other) {
      const auto is_shared = [&domains](const std::string& domain) { return domains.contains(domain); };
      return other["spec"].Has("nodeName") && (!nodes_.contains(other["spec"]["nodeName"].str()) ||
                                               std::ranges::any_of(DomainsOf(other, key), is_shared));
    };
    const auto attracts = [&](const auto& each) {
      return &each.second != &own && WasEver(each.second, is_selected) && WasEver(each.second, is_near);
    };
    if (WasEver(own, is_selected) ? !HasFarCompanion(pod, key, domains) : std::ranges::any_of(pods_, attracts)) return;
    Report("pod affinity", Named(pod) + " got a " + key + " without the pods that its required affinity selects.");
  }

  // The first of the pods that select each other may go anywhere. All others must follow it.
  bool HasFarCompanion(const Value& pod, const std::string& key, const std::set<std::string>& domains) {
    const Value& terms = AffinityTermsOf(pod);
    const auto is_selected = [&](const Value& other) {
      return std::ranges::any_of(terms.items(), [&](const Value& term) { return Selects(term, pod, other); });
    };
    const auto is_alike = [&](const Change* change) {
      const Value& other = change->after;
      return !PodView(other).HasEnded() && !PodView(other).IsBeingDeleted() && AffinityTermsOf(other) == terms &&
             other["metadata"]["namespace"] == pod["metadata"]["namespace"] &&
             (!other["spec"].Has("nodeName") ||
              (!change->before.is_null() && nodes_.contains(other["spec"]["nodeName"].str()))) &&
             std::ranges::all_of(terms.items(), [&](const Value& term) { return Selects(term, pod, other); });
    };
    const auto upsets = [&](const auto& each) {
      return WasEver(each.second, is_selected) && !std::ranges::all_of(each.second, is_alike);
    };
    if (exemptions_.Ask("pod affinity: a fault has hit the scheduler, or the nodes have changed",
                        may_lag_ || seen_.DomainsHaveChanged()) ||
        exemptions_.Ask("pod affinity: a selected pod has another affinity, has changed or is gone",
                        std::ranges::any_of(pods_, upsets)))
      return false;
    return std::ranges::any_of(seen_.OfKind("Pod"), [&](const Value& other) {
      return is_selected(other) && other["spec"].Has("nodeName") && DomainsOf(other, key) != domains;
    });
  }

  void CheckVolume(const Value& pod, const Value& volume) {
    const auto admits = [&](const Value& persistent) {
      const Value& required = persistent["spec"]["nodeAffinity"]["required"];
      const auto names_node = [](const Value& term) { return term.Has("matchFields"); };
      return required.is_null() || std::ranges::any_of(required["nodeSelectorTerms"].items(), names_node) ||
             std::ranges::any_of(nodes_.at(pod["spec"]["nodeName"].str()),
                                 [&](const Value& node) { return api::MatchesNodeSelector(required, node); });
    };
    std::vector<Value> possible;
    const std::string name(api::ClaimOf(pod, volume));
    for (const Value& claim : VersionsOf("PersistentVolumeClaim", pod["metadata"]["namespace"].str(), name))
      std::ranges::copy(VersionsOf("PersistentVolume", "", claim["spec"]["volumeName"].str()),
                        std::back_inserter(possible));
    if (possible.empty() || std::ranges::any_of(possible, admits)) return;
    Report("volume affinity",
           Named(pod) + " got a node that the node affinity of " + Named(possible.back()) + " excludes.");
  }

  const Observation& seen_;
  const bool may_lag_;
  Exemptions& exemptions_;
  std::map<std::string, Life> pods_;                                // by UID
  std::map<std::string, std::vector<Value>> nodes_;                 // all versions, by name
  std::map<std::array<std::string, 3>, std::vector<Value>> named_;  // all versions, by kind, namespace and name
  Symptoms symptoms_;
};

}  // namespace

Symptoms BrokenAffinities(const Observation& seen, bool may_lag, Exemptions& exemptions) {
  return AffinityCheck(seen, may_lag, exemptions).Run();
}

}  // namespace kp::hunt
