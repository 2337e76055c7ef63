#include "chaos/hunt/operators/trials/changed_objects.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/recovery.h"
#include "chaos/hunt/operators/shipped/installation.h"
#include "chaos/hunt/operators/trials/referents.h"

namespace kp::chaos::operators {
namespace {

using api::Value;

bool IsSameResource(const Value& a, const Value& b) {
  return a["kind"] == b["kind"] && a["metadata"]["name"] == b["metadata"]["name"];
}

}  // namespace

Value ChangedFields(const Value& from, const Value& to) {
  std::vector<api::Member> fields;
  for (const Value* object : {&from, &to}) {
    for (const auto& [name, value] : object->members()) {
      if (name.text() != "metadata" && name.text() != "status" && from.Get(name) != to.Get(name))
        fields.push_back({name, to.Get(name)});
    }
  }
  for (const std::string name : {"labels", "annotations"}) {
    if (from["metadata"][name] != to["metadata"][name])
      fields.push_back({std::string_view("metadata/" + name), to["metadata"][name]});
  }
  return Value::Object(std::move(fields));
}

ChangedObjects::ChangedObjects(OperatorCluster& cluster, const RunPlan& plan) : cluster_(cluster) {
  const std::vector<Step>& steps = plan.scenario.steps;
  for (const Value& last : steps.back().objects) {
    Value latest;
    for (size_t i = 0; i < plan.steps; ++i) {
      for (const Value& object : steps[i].objects) latest = IsSameResource(object, last) ? object : latest;
    }
    if (IsCustomGroup(ApiGroupOf(latest))) all_.push_back(latest);
  }
  if (!plan.scenario.name.empty()) all_ = {all_.back()};
}

bool ChangedObjects::Create(const Value& stored, const Value& wanted) {
  ProvideReferents(wanted);
  const Value fields = ChangedFields(stored, wanted);
  return std::ranges::all_of(all_, [&](Value object) {
    for (const auto& [name, value] : fields.members()) {
      if (IsSameResource(object, stored) && !name.text().contains('/')) object = object.With(name.text(), value);
    }
    return cluster_.Apply(object).ok();
  });
}

void ChangedObjects::ProvideReferents(const Value& object) {
  HuntCluster& place = cluster_.place();
  for (const Value& referent : ReferentsOf(object["spec"], object["metadata"]["namespace"].str(), place.env().Wall())) {
    // If it cannot be created, the operator meets a missing object, which it has to cope with too.
    if (place.world().Get(referent).is_null() && place.world().Apply(referent).ok())
      place.mirror().NoteInstalled(place.world().Get(referent));
  }
}

std::set<std::string> ChangedObjects::DeleteAmong(const std::set<std::string>& general_keys,
                                                  const Reference& reference) {
  HuntCluster& place = cluster_.place();
  std::set<std::string> deleted;
  for (const Value& object : place.mirror().Created()) {
    const auto ref = place.world().RefTo(object);
    if (!ref.ok() || !IsMadeAgain(ref->resource.plural)) continue;
    const std::string key = reference.GeneralKey(KeyOf(ref->resource.plural, object));
    if (general_keys.contains(key) && place.world().Delete(object).ok()) deleted.insert(key);
  }
  return deleted;
}

bool ChangedObjects::DeleteLeftovers(const Observation& at_start) {
  HuntCluster& place = cluster_.place();
  std::vector<Value> leftovers;
  for (const Value& object : place.mirror().Created()) {
    const auto ref = place.world().RefTo(object);
    if (ref.ok() && !at_start.created.contains(KeyOf(ref->resource.plural, object))) leftovers.push_back(object);
  }
  for (const auto& [key, claim] : place.mirror().All(std::string(kClaims))) {
    if (cluster_.step().end.state.contains(KeyOf(kClaims, claim)))
      leftovers.push_back(claim.With("apiVersion", "v1").With("kind", "PersistentVolumeClaim"));
  }
  for (const Value& object : leftovers) (void)place.world().Delete(object);
  return !leftovers.empty();
}

}  // namespace kp::chaos::operators
