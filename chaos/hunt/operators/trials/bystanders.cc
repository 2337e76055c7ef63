#include "chaos/hunt/operators/trials/bystanders.h"

#include "chaos/hunt/operators/oracles/signature.h"
#include "chaos/hunt/operators/shipped/installation.h"
#include "chaos/hunt/operators/shipped/permissions.h"

namespace kp::chaos::operators {
namespace {

using api::Obj;
using api::Value;

constexpr char kOtherOwner[] = "another-owner";
constexpr char kOtherSuffix[] = "-of-another";

// Changes the owner's name wherever it occurs in a value.
Value Renamed(const Value& value, const std::string& owner) {
  std::vector<Value> items;
  std::vector<api::Member> members;
  for (const Value& item : value.items()) items.push_back(Renamed(item, owner));
  for (const auto& [key, member] : value.members()) {
    const bool is_allocated =
        key.text().starts_with("clusterIP") || key.text() == "nodeName" || key.text() == "nodePort";
    if (!is_allocated) members.push_back({key, Renamed(member, owner)});
  }
  if (value.is_array() || value.is_object()) return value.is_array() ? Value::Array(items) : Value::Object(members);
  const size_t at = value.AsString().find(owner);
  return at == std::string_view::npos ? value : Value(value.str().insert(at + owner.size(), kOtherSuffix));
}

Value WithoutAnnotations(const Value& object) {
  Value plain = object.Without("status");
  for (const char* field : {"annotations", "resourceVersion", "generation", "managedFields"})
    plain = plain.Without({"metadata", field});
  return plain;
}

}  // namespace

std::vector<Value> BystandersOf(const Value& created, const std::string& owner) {
  std::vector<Value> bystanders;
  for (const Value& object : created.items()) {
    const Value& meta = object["metadata"];
    // The operator would rightly reconcile a custom resource.
    if (meta["namespace"].empty() || IsCustomGroup(ApiGroupOf(object)) ||
        meta["name"].str().find(owner) == std::string::npos)
      continue;
    const Value plain = Obj({{"name", meta["name"]}, {"labels", meta["labels"]}, {"annotations", meta["annotations"]}});
    bystanders.push_back(Renamed(object.Without("status").With("metadata", plain), owner)
                             .With("kind", object["kind"])
                             .With("apiVersion", object["apiVersion"])
                             .With({"metadata", "namespace"}, meta["namespace"]));
  }
  return bystanders;
}

void Bystanders::Create(const std::vector<Value>& objects) {
  fixtures::Applier& world = cluster_.place().world();
  for (const Value& bystander : objects) {
    const Value& ns = bystander["metadata"]["namespace"];
    const Value owner = Obj(
        {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", Obj({{"name", kOtherOwner}, {"namespace", ns}})}});
    if (!cluster_.place().EnsureNamespace(ns.str()).ok() || !world.Apply(owner).ok()) continue;
    const Value reference = owner.Without("metadata")
                                .With("name", kOtherOwner)
                                .With("uid", world.Get(owner)["metadata"]["uid"])
                                .With("controller", true);
    const auto ref = world.RefTo(bystander);
    if (!ref.ok() || !world.Apply(bystander.With({"metadata", "ownerReferences"}, api::Arr({reference}))).ok())
      continue;
    const Value stored = world.Get(bystander);
    cluster_.place().mirror().NoteSupporting(stored);
    bystanders_[KeyOf(ref->resource.plural, bystander)] = stored.is_null() ? bystander : stored;
  }
}

Findings Bystanders::Harm(const Observation& seen) const {
  Findings harm;
  for (const auto& [key, object] : bystanders_) {
    const std::set<std::string>& used = cluster_.api().used_permissions();
    const std::string sweep = PermissionText("deletecollection", "", std::string(ResourceOfKey(key)));
    const auto deletion = used.lower_bound(sweep);
    const bool is_swept =
        deletion != used.end() && deletion->starts_with(sweep) && cluster_.place().world().Get(object).is_null();
    if (!seen.written.contains(key) && !is_swept) continue;
    const bool is_deleted = is_swept || seen.deleted.contains(key);
    harm.push_back(
        AboutObject(is_deleted ? rule::kDeletesForeign : rule::kChangesForeign, key,
                    std::string(is_deleted ? "is deleted" : "is changed") + ", although it belongs to another owner"));
    // A framework, such as kopf, keeps its progress in annotations of all objects that have its labels.
    if (!is_deleted && WithoutAnnotations(cluster_.place().world().Get(object)) == WithoutAnnotations(object))
      harm.back().cause = kAnnotated;
  }
  return harm;
}

}  // namespace kp::chaos::operators
