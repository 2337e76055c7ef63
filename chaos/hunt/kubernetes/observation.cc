#include "chaos/hunt/kubernetes/observation.h"

#include <algorithm>

#include "chaos/hunt/kubernetes/trial.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/api/views/conditions.h"
#include "reference/api/views/pod.h"

namespace kp::hunt {
namespace {

using api::Value;

Value WithoutBookkeeping(const Value& object) {
  return object.Without({"metadata", "managedFields"}).Without({"metadata", "resourceVersion"});
}

std::string StateOf(const Value& object) {
  std::string state = object["kind"].str() + (object["metadata"].Has("deletionTimestamp") ? " deleting" : "");
  for (const api::Member& field : object["status"].members()) {
    if (field.value != Value(0)) state += " " + std::string(field.key.text());
  }
  for (const Value& condition : api::ConditionsOf(object)) {
    state += " " + condition["type"].str() + "=" + condition["status"].str() + "/" + condition["reason"].str();
  }
  return state;
}

}  // namespace

void Observation::Apply(Time at, const Value& object, bool deleted) {
  const std::string uid = object["metadata"]["uid"].str();
  changes.push_back({at, deleted ? object : objects[uid], deleted ? Value() : object});
  if (deleted) {
    objects.erase(uid);
  } else {
    objects[uid] = object;
  }
}

bool Observation::IsBlocked(const Value& object) const {
  const std::string_view own = object["metadata"]["uid"].AsString();
  // A StatefulSet creates no pod while the claim of that pod is being deleted, and then retries with a backoff.
  const auto deletes_claim = [part = "-" + object["metadata"]["name"].str() + "-"](const Change& change) {
    const api::MetadataView claim(change.after);
    return claim.Kind() == "PersistentVolumeClaim" && claim.IsBeingDeleted() &&
           claim.Name().find(part) != std::string::npos;
  };
  if (object["kind"] == Value("StatefulSet") && std::ranges::any_of(changes, deletes_claim)) return true;
  return std::ranges::any_of(refused_creations, [&](const auto& refused) {
    const auto& [owner, resource] = refused;
    // The claims of a StatefulSet may have no controller, or one of its pods.
    if (resource == "persistentvolumeclaims" && object["kind"] == Value("StatefulSet")) return true;
    const auto blocked = objects.find(owner);
    return blocked != objects.end() && (owner == own || api::MetadataView(blocked->second).IsControlledBy(own));
  });
}

bool Observation::DomainsHaveChanged() const {
  return std::ranges::any_of(node_changes, [](const Change& change) {
    return !change.before.is_null() && change.before["metadata"]["labels"] != change.after["metadata"]["labels"];
  });
}

Observation Observation::In(bool neighbour) const {
  const auto is_foreign = [neighbour](const Value& object) {
    const Value& own = object["metadata"]["namespace"];
    return (own.is_null() ? object["spec"]["claimRef"]["namespace"] : own).AsString().ends_with(kNeighbour) !=
           neighbour;
  };
  Observation part = *this;
  std::erase_if(part.objects, [&](const auto& entry) { return is_foreign(entry.second); });
  std::erase_if(part.changes, [&](const Change& change) {
    const Value& object = change.after.is_null() ? change.before : change.after;
    return object["metadata"].Has("namespace") && is_foreign(object);
  });
  return part;
}

std::vector<Value> Observation::OfKind(std::string_view kind) const {
  std::vector<Value> found;
  for (const Change& change : changes) {
    if (!change.before.is_null() || change.after["kind"].AsString() != kind) continue;
    const auto current = objects.find(change.after["metadata"]["uid"].str());
    if (current != objects.end()) found.push_back(current->second);
  }
  return found;
}

std::vector<Value> Observation::Pods() const {
  std::map<std::string, size_t, std::less<>> steps;  // by UID
  for (size_t i = 0, step = 0; i < changes.size(); ++i) {
    while (step < changes_before_step.size() && changes_before_step[step] <= i) ++step;
    if (changes[i].before.is_null()) steps[changes[i].after["metadata"]["uid"].str()] = step;
  }
  std::vector<Value> pods = OfKind("Pod");
  std::ranges::stable_sort(pods, {}, [&steps](const Value& pod) {
    const Value& metadata = pod["metadata"];
    return std::tuple(steps.find(metadata["uid"].AsString())->second,
                      metadata["labels"]["apps.kubernetes.io/pod-index"].AsString(),
                      metadata["annotations"]["batch.kubernetes.io/job-completion-index"].AsString(),
                      pod["spec"]["nodeName"].AsString());
  });
  return pods;
}

std::set<std::string> Observation::States() const {
  std::set<std::string> states;
  for (const Change& change : changes) states.insert(StateOf(change.after));
  return states;
}

std::set<std::string> Observation::Transitions() const {
  std::set<std::string> transitions;
  for (const Change& change : changes) {
    const std::string owner = change.before["metadata"]["ownerReferences"][0]["kind"].str();
    transitions.insert(owner + ": " + StateOf(change.before) + " > " + StateOf(change.after));
  }
  return transitions;
}

std::string Observation::Timeline() const {
  std::vector<Change> all;
  std::ranges::merge(node_changes, changes, std::back_inserter(all), {}, &Change::at, &Change::at);
  std::string text;
  for (const Change& change : all) {
    text += std::to_string(Millis(change.at - all.front().at)) + " ms  ";
    if (change.after.is_null()) {
      text += Named(change.before) + " deleted\n";
    } else if (change.before.is_null()) {
      text += Named(change.after) + " created\n";
    } else {
      const Value patch = api::DiffMergePatch(WithoutBookkeeping(change.before), WithoutBookkeeping(change.after));
      text += Named(change.after) + " changed: " + api::ToJson(patch) + "\n";
    }
  }
  return text;
}

std::string FirstFieldOf(const Value& patch) {
  if (patch.members().empty()) return "";
  const std::string rest = FirstFieldOf(patch.members()[0].value);
  return std::string(patch.members()[0].key.text()) + (rest.empty() ? "" : "." + rest);
}

std::string Named(const Value& object) {
  constexpr size_t kLongest = 40;
  const std::string name = object["metadata"]["name"].str();
  const std::string rest = name.size() > kLongest ? "... (" + std::to_string(name.size()) + " characters)" : "";
  const char* place =
      object["metadata"]["namespace"].AsString().ends_with(kNeighbour) ? " of the second namespace" : "";
  return object["kind"].str() + " " + name.substr(0, rest.empty() ? kLongest : kLongest / 4) + rest + place;
}

}  // namespace kp::hunt
