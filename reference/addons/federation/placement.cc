#include "reference/addons/federation/placement.h"

#include "reference/addons/federation/member.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/api/views/metadata.h"

namespace kp::federation {

using api::MetadataView;
using api::Obj;
using api::Value;

namespace {

Value EntryOf(const Value& clusters, const std::string& name) {
  for (const Value& entry : clusters.items()) {
    if (entry["name"].AsString() == name) return entry;
  }
  return {};
}

Value InState(const Value& entry, std::string_view state, const std::string& message = "") {
  return message.empty() ? entry.With("state", state).Without("message")
                         : entry.With("state", state).With("message", message);
}

// Null where the cluster has no object any more.
Value AfterOutcome(const Value& entry, const Outcome& outcome) {
  if (!outcome.object.ok()) {
    const api::ApiStatus& error = outcome.object.error();
    return InState(entry, error.code() >= 500 ? "Unreachable" : "Refused", error.message());
  }
  if (!outcome.was_wanted)
    return outcome.object->is_null() ? Value() : InState(entry, "Pending", "it is being deleted");
  const Value placed = InState(entry, "Placed").With("observedGeneration", outcome.generation);
  const Value& status = (*outcome.object)["status"];
  return status.is_object() ? placed.With("status", status) : placed.Without("status");
}

// Of a cluster that this process has no credentials for. An earlier one may have had them, and left an object there.
Value OfStranger(const Value& entry, bool is_wanted) {
  constexpr char kWhy[] = "the controller has no --member of this name";
  if (entry["state"].AsString("UnknownCluster") != "UnknownCluster") return InState(entry, "Unreachable", kWhy);
  return is_wanted ? InState(entry, "UnknownCluster", kWhy) : Value();
}

}  // namespace

bool IsWantedOn(const Value& placement, const std::string& cluster) {
  return !MetadataView(placement).IsBeingDeleted() && !EntryOf(placement["spec"]["clusters"], cluster).is_null();
}

bool IsCurrent(const Outcome& outcome, const Value& placement, const std::string& cluster) {
  return outcome.generation == MetadataView(placement).Generation() &&
         outcome.was_wanted == IsWantedOn(placement, cluster);
}

Value ObjectFor(const Value& placement, const std::string& cluster) {
  const Value& shape = placement["spec"]["template"];
  const Value patch = EntryOf(placement["spec"]["clusters"], cluster)["patch"];
  // A patch cannot make it another object: that one would never be deleted.
  return (patch.is_null() ? shape : api::ApplyMergePatch(shape, patch))
      .With("apiVersion", shape["apiVersion"])
      .With("kind", shape["kind"])
      .With({"metadata", "name"}, shape["metadata"]["name"])
      .With({"metadata", "namespace"}, MetadataView(placement).Namespace())
      .With({"metadata", "annotations", kOwnerAnnotation}, MetadataView(placement).Uid());
}

Value NextStatus(const Value& placement, const Outcomes& outcomes,
                 const std::function<bool(const std::string&)>& is_member) {
  const int64_t generation = MetadataView(placement).Generation();
  std::map<std::string, Value> entries;
  for (const Value& entry : placement["status"]["clusters"].items()) entries.emplace(entry["name"].str(), entry);
  for (const Value& wanted : placement["spec"]["clusters"].items()) {
    const std::string name = wanted["name"].str();
    if (IsWantedOn(placement, name)) entries.emplace(name, Obj({{"name", name}}));
  }
  std::vector<Value> clusters;
  int placed = 0;
  for (auto& [name, entry] : entries) {
    const bool is_wanted = IsWantedOn(placement, name);
    const auto outcome = outcomes.find(name);
    const auto is_placed = [&now = entry, is_wanted, generation] {
      return is_wanted && now["state"].AsString() == "Placed" && now["observedGeneration"].AsInt() == generation;
    };
    if (!is_member(name)) {
      entry = OfStranger(entry, is_wanted);
    } else if (outcome != outcomes.end() && IsCurrent(outcome->second, placement, name)) {
      entry = AfterOutcome(entry, outcome->second);
    } else if (!is_placed()) {
      entry = InState(entry, "Pending");
    }
    if (is_placed()) ++placed;
    if (!entry.is_null()) clusters.push_back(entry);
  }
  return Obj({{"clusters", Value::Array(std::move(clusters))},
              {"observedGeneration", generation},
              {"placed", std::to_string(placed) + "/" + std::to_string(placement["spec"]["clusters"].size())}});
}

}  // namespace kp::federation
