// The invariants that hold at every moment of a trial, and the project's checkers of histories.
#include <algorithm>

#include "chaos/hunt/kubernetes/oracles.h"
#include "chaos/hunt/kubernetes/scenario.h"
#include "properties/checkers/checker.h"
#include "reference/api/codecs/json.h"
#include "reference/api/policy/quota_use.h"
#include "reference/api/selectors/selector.h"
#include "reference/api/views/pod.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"

namespace kp::hunt {
namespace {

using api::MetadataView;
using api::Obj;
using api::PodView;
using api::Value;

const Value& ObjectOf(const Change& change) { return change.after.is_null() ? change.before : change.after; }

// Each of these belongs to one object at a time.
std::set<std::string> HoldingsOf(const Value& object) {
  std::set<std::string> held;
  const Value& spec = object["spec"];
  const std::string_view kind = object["kind"].AsString();
  if (kind == "Service") {
    for (const Value& address : spec["clusterIPs"].items()) {
      if (address != Value("None")) held.insert("address " + address.str());
    }
    for (const Value& port : spec["ports"].items()) {
      if (port.Has("nodePort")) held.insert("node port " + api::ToJson(port["nodePort"]));
    }
  }
  if (kind == "PersistentVolumeClaim" && object["status"]["phase"] == Value("Bound"))
    held.insert("volume " + spec["volumeName"].str());
  for (const Value& device : object["status"]["allocation"]["devices"]["results"].items()) {
    if (!device["adminAccess"].AsBool() && !device.Has("shareID"))
      held.insert("device " + device["driver"].str() + "/" + device["pool"].str() + "/" + device["device"].str());
  }
  return held;
}

bool SharesHostPort(const Value& one, const Value& other) {
  const auto ports = [](const Value& pod) {
    std::set<std::string> taken;
    for (const Value& container : pod["spec"]["containers"].items()) {
      for (const Value& port : container["ports"].items()) {
        if (port["hostPort"].AsInt() > 0)
          taken.insert(port["hostIP"].str() + port["protocol"].str() + api::ToJson(port["hostPort"]));
      }
    }
    return taken;
  };
  return std::ranges::any_of(ports(one),
                             [taken = ports(other)](const std::string& port) { return taken.contains(port); });
}

// The hunt knows no labels of namespaces but their names.
bool CoversNamespace(const Value& term, const Value& own, const Value& other) {
  if (term["namespaces"].empty() && !term.Has("namespaceSelector")) return own == other;
  const Value& selector = term["namespaceSelector"];
  return std::ranges::count(term["namespaces"].items(), other) > 0 || (selector.is_object() && selector.empty()) ||
         selector == Value().With({"matchLabels", "kubernetes.io/metadata.name"}, other);
}

// The topology keys by which `pod` requires another domain than that of `other`.
std::vector<std::string> KeysThatPart(const Value& pod, const Value& other) {
  std::vector<std::string> keys;
  const Value& terms = pod["spec"]["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"];
  for (const Value& term : terms.items()) {
    const auto selector = api::Selector::FromLabelSelector(term["labelSelector"]);
    const bool depends_on_node =
        api::ToJson(term["labelSelector"]).find("topology.kubernetes.io/") != std::string::npos;
    if (term.Has("labelSelector") && !depends_on_node && selector.ok() &&
        selector->Matches(other["metadata"]["labels"]) &&
        CoversNamespace(term, pod["metadata"]["namespace"], other["metadata"]["namespace"]))
      keys.push_back(term["topologyKey"].str());
  }
  return keys;
}

class Replay {
 public:
  Replay(const Observation& seen, bool had_fault, Exemptions& exemptions)
      : seen_(seen), had_fault_(had_fault), exemptions_(exemptions) {}

  // The watches of two kinds are not in step, but all revisions come from one store.
  Symptoms Run() {
    std::vector<const Change*> changes;
    changes.reserve(seen_.changes.size());
    for (const Change& change : seen_.changes) changes.push_back(&change);
    std::ranges::stable_sort(changes, {}, [](const Change* change) { return client::VersionOf(ObjectOf(*change)); });
    for (const Change* change : changes) {
      const std::string uid = ObjectOf(*change)["metadata"]["uid"].str();
      if (change->after.is_null()) {
        now_.erase(uid);
        continue;
      }
      now_[uid] = change->after;
      Check(change->before, change->after);
    }
    return symptoms_;
  }

 private:
  void Report(const std::string& what, const std::string& sentence) {
    if (FindSymptom(symptoms_, "invariant/" + what) == nullptr)
      symptoms_.push_back({"invariant/" + what, sentence + "."});
  }

  void Check(const Value& before, const Value& after) {
    const MetadataView view(after);
    const std::string_view earlier = MetadataView(before).ControllerUid();
    const std::string controller(view.ControllerUid());
    if (!controller.empty()) links_.emplace(view.Uid(), controller);
    // A StatefulSet hands a claim to one of its pods, and takes it back.
    const bool is_handed_on =
        links_.contains({controller, std::string(earlier)}) || links_.contains({std::string(earlier), controller});
    if (!earlier.empty() && !controller.empty() && earlier != controller && !is_handed_on &&
        !exemptions_.Ask("ownership: the trial has changed a controller", seen_.own_writes.contains("controller")))
      Report("ownership of " + after["kind"].str(),
             Named(after) + " got another controller, although its own had not released it");
    if (!before.is_null() && before["metadata"].Has("deletionTimestamp") && !view.IsBeingDeleted())
      Report("deletion of " + after["kind"].str(), Named(after) + " is no longer being deleted");
    if (view.Generation() < MetadataView(before).Generation())
      Report("generation of " + after["kind"].str(), "The generation of " + Named(after) + " decreased");
    // After an upgrade, the same spec may be read with other defaults.
    const bool has_generation =
        !before.is_null() && view.Generation() > 0 && view.Kind() != "Pod" && !seen_.was_relisted;
    if (has_generation && view.Generation() == MetadataView(before).Generation() && before["spec"] != after["spec"])
      Report("generation of " + after["kind"].str(),
             "The spec of " + Named(after) + " changed, but not its generation");
    const int64_t size = after["spec"][view.Kind() == "Job" ? "parallelism" : "replicas"].AsInt();
    int64_t& largest = largest_[std::string(view.Uid())];
    largest = std::max(largest, size);
    if (!before.is_null() && before["spec"]["ordinals"] != after["spec"]["ordinals"]) has_moved_.emplace(view.Uid());
    CheckHoldings(before, after);
    if (view.Kind() != "Pod") return;
    if (before.is_null()) {
      created_.emplace(view.Uid(), created_.size());
      if (after["spec"].Has("nodeName")) self_placed_.emplace(view.Uid());
      CheckCreation(after);
    }
    // A binding copies the topology labels of the node to the pod.
    if (!before.is_null() && !before["spec"].Has("nodeName") && after["spec"].Has("nodeName")) {
      CheckBinding(before, after);
    } else if (!before.is_null() && before["metadata"]["labels"] != after["metadata"]["labels"]) {
      relabelled_.emplace(view.Uid());
    }
    // A pod whose labels no longer match is replaced before it has been released.
    const bool is_relabelled = before["metadata"]["labels"]["app"] != after["metadata"]["labels"]["app"];
    if (!before.is_null() && (earlier != view.ControllerUid() || is_relabelled))
      has_adopted_.emplace(view.ControllerUid());
  }

  void CheckHoldings(const Value& before, const Value& after) {
    const std::set<std::string> old = HoldingsOf(before);
    for (const std::string& holding : HoldingsOf(after)) {
      if (old.contains(holding)) continue;
      for (const auto& [uid, other] : now_) {
        if (other["metadata"]["uid"] == after["metadata"]["uid"] || !HoldingsOf(other).contains(holding)) continue;
        Report("exclusive " + holding.substr(0, holding.rfind(' ')),
               Named(after) + " got the " + holding + ", which " + Named(other) + " had");
      }
    }
  }

  // A controller that has lost its memory, or has not seen its own writes, may create too many pods for a moment.
  void CheckCreation(const Value& pod) {
    const std::string owner(MetadataView(pod).ControllerUid());
    if (seen_.IsOwn(pod)) has_adopted_.insert(owner);
    if (!now_.contains(owner) || now_.at(owner)["kind"] == Value("DaemonSet")) return;
    if (exemptions_.Ask("pod limit: a restart, a lost message, or a pod that it did not create",
                        had_fault_ || has_adopted_.contains(owner)))
      return;
    if (exemptions_.Ask("pod limit: a StatefulSet may create new ordinals first", has_moved_.contains(owner))) return;
    const int64_t active = std::ranges::count_if(now_, [&](const auto& each) {
      const PodView other(each.second);
      return other.Kind() == "Pod" && other.IsControlledBy(owner) && !other.HasEnded() && !other.IsBeingDeleted();
    });
    if (active <= largest_[owner]) return;
    Report("pods of " + now_.at(owner)["kind"].str(), Named(now_.at(owner)) + " had " + std::to_string(active) +
                                                          " active pods, but has never asked for more than " +
                                                          std::to_string(largest_[owner]));
  }

  void CheckDistance(const Value& pod, const Value& other) {
    std::vector<std::string> keys = KeysThatPart(pod, other);
    std::ranges::copy(KeysThatPart(other, pod), std::back_inserter(keys));
    for (const std::string& key : keys) {
      const auto domain = [&](const Value& each) {
        const auto node = seen_.nodes.find(each["spec"]["nodeName"].str());
        return node == seen_.nodes.end() ? Value() : node->second["metadata"]["labels"][key];
      };
      if (domain(pod).is_null() || domain(pod) != domain(other)) continue;
      const bool is_stale = relabelled_.contains(MetadataView(pod).Uid()) ||
                            relabelled_.contains(MetadataView(other).Uid()) ||
                            (key != "kubernetes.io/hostname" && seen_.DomainsHaveChanged());
      if (exemptions_.Ask("anti-affinity: a pod or a node has got other labels", is_stale)) continue;
      Report("anti-affinity",
             Named(pod) + " got the " + key + " of " + Named(other) + ", which a required anti-affinity forbids");
    }
  }

  void CheckBinding(const Value& before, const Value& pod) {
    const auto node = seen_.nodes.find(pod["spec"]["nodeName"].str());
    if (!before["spec"]["schedulingGates"].empty())
      Report("scheduling gates", Named(pod) + " got a node, although it had a scheduling gate");
    if (node == seen_.nodes.end() || seen_.own_kinds.contains("Binding")) return;
    api::QuotaUse used;
    for (const auto& [uid, other] : now_) {
      if (other["kind"] != pod["kind"] || !other["spec"].Has("nodeName") || PodView(other).HasEnded()) continue;
      // The scheduler may have made its decision before that pod was created.
      if (self_placed_.contains(uid) && created_[uid] > created_[pod["metadata"]["uid"].str()]) continue;
      if (uid != MetadataView(pod).Uid()) CheckDistance(pod, other);
      if (other["spec"]["nodeName"] != pod["spec"]["nodeName"]) continue;
      used["pods"] += api::Quantity::FromInt(1);
      for (const auto& [resource, amount] : api::PodUse(other["spec"], "requests")) used[resource] += amount;
      if (uid != MetadataView(pod).Uid() && SharesHostPort(pod, other))
        Report("exclusive host port",
               Named(pod) + " got the node of " + Named(other) + ", which has the same host port");
    }
    const api::QuotaUse own = api::PodUse(pod["spec"], "requests");
    for (const auto& [resource, amount] : used) {
      auto limit = api::Quantity::OrZero(node->second["status"]["allocatable"][resource]);
      for (const Change& change : seen_.node_changes) {
        if (change.after["metadata"]["name"] == pod["spec"]["nodeName"])
          limit = std::max(limit, api::Quantity::OrZero(change.after["status"]["allocatable"][resource]));
      }
      if (amount <= limit || (resource != "pods" && (!own.contains(resource) || own.at(resource).IsZero()))) continue;
      // An overflow is another bug than a wrong sum, and --skip-known must not hide both.
      const bool is_huge = amount > api::Quantity::OrZero("1Pi");
      Report(is_huge ? "capacity for a huge request" : "capacity of a node",
             Named(pod) + " raised the " + resource + " of its node to " + amount.ToString() + ", beyond " +
                 limit.ToString());
    }
  }

  const Observation& seen_;
  const bool had_fault_;
  Exemptions& exemptions_;
  std::map<std::string, Value> now_;                     // by UID
  std::map<std::string, int64_t> largest_;               // replicas or parallelism, by UID
  std::set<std::pair<std::string, std::string>> links_;  // the UIDs of an object and of a controller that it has had
  std::set<std::string> has_adopted_;
  std::set<std::string> has_moved_;                     // StatefulSets whose ordinals have changed
  std::map<std::string, size_t, std::less<>> created_;  // the places of pods in the order of their creation
  std::set<std::string, std::less<>> self_placed_;      // pods that were created with a node
  std::set<std::string, std::less<>> relabelled_;       // UIDs of pods
  Symptoms symptoms_;
};

// One watch for each kind. That of the hunt began before the namespace existed, so it must be complete.
std::vector<history::Event> HistoryOf(const Observation& seen) {
  std::map<std::string, std::vector<Value>> events;
  for (const Change& change : seen.changes) {
    const Value& object = ObjectOf(change);
    const Value& ns = object["metadata"]["namespace"];
    const char* type = change.after.is_null() ? "DELETED" : change.before.is_null() ? "ADDED" : "MODIFIED";
    events[ResourceOfKind(object["kind"].AsString()) + (ns.is_null() ? "" : "/" + ns.str())].push_back(
        Obj({{"type", type}, {"object", object}}));
  }
  std::vector<history::Event> history;
  for (const auto& [collection, list] : events) {
    const auto process = static_cast<int64_t>(history.size());
    history.push_back({history::EventType::kInvoke, process, "watch", collection, Obj({{"resourceVersion", "1"}})});
    history.push_back({history::EventType::kOk, process, "watch", collection, Obj({{"events", Value::Array(list)}})});
  }
  return history;
}

}  // namespace

Symptoms BrokenInvariants(const Observation& seen, bool had_fault, Exemptions& exemptions) {
  return Replay(seen, had_fault, exemptions).Run();
}

Symptoms InvalidHistories(const Observation& seen, Exemptions& exemptions) {
  const std::vector<history::Event> history = HistoryOf(seen);
  // The checker knows neither scopes nor changing limits, and admission counts only once the controller has.
  const auto confuses_quota = [](const Change& change) {
    const Value& quota = ObjectOf(change);
    return quota["kind"] == Value("ResourceQuota") &&
           (quota["spec"].size() != 1 || change.after.is_null() ||
            (!change.before.is_null() && change.before["spec"] != quota["spec"]));
  };
  Symptoms symptoms;
  for (const std::string name : {"kube-watch", "kube-binding", "kube-quota"}) {
    if (exemptions.Ask(name + ": the watches were restarted", seen.was_relisted)) continue;
    if (name == "kube-quota" &&
        (seen.OfKind("ResourceQuota").empty() || exemptions.Ask("kube-quota: a quota has scopes or has changed",
                                                                std::ranges::any_of(seen.changes, confuses_quota)))) {
      continue;
    }
    const auto verdict = (*checkers::FindChecker(name))->Check(history);
    if (verdict.ok() && verdict->valid == checkers::Valid::kFalse)
      symptoms.push_back(
          {"history/" + name, "The checker " + name + " objects: " + std::string(Trim(verdict->explanation))});
  }
  return symptoms;
}

}  // namespace kp::hunt
