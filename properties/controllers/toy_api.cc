#include "properties/controllers/toy_api.h"

#include "reference/api/patch/merge_patch.h"
#include "reference/api/patch/schema_patch_meta.h"
#include "reference/client/resources.h"

namespace kp::properties {

using api::ApiResult;
using api::ApiStatus;
using api::Obj;
using api::Value;
using controllers::Write;

namespace {

// What of an object a write may name, so that it changes no other one.
bool IsMeant(const Value& object, const Value& uid, const Value& version) {
  const Value& meta = object["metadata"];
  return (uid.empty() || uid == meta["uid"]) && (version.empty() || version == meta["resourceVersion"]);
}

}  // namespace

void ToyApi::Store(const client::Resource& resource, const std::string& key, Value object) {
  auto& copies = objects_[resource];
  view_.Set(resource, &copies);
  auto at = copies.find(key);
  Value old = at == copies.end() ? Value() : at->second;
  if (object.is_null()) {
    if (at != copies.end()) copies.erase(at);
  } else {
    object = object.With({"metadata", "resourceVersion"}, std::to_string(++version_));
    copies[key] = object;
  }
  view_.OnChange(resource, old, object);
}

Value ToyApi::Put(const client::Resource& resource, Value object) {
  Value meta = object["metadata"];
  if (meta["name"].empty()) meta = meta.With("name", meta["generateName"].str() + random_.NameSuffix(5));
  if (meta["uid"].empty()) meta = meta.With("uid", random_.Uuid());
  if (resource.namespaced && meta["namespace"].empty()) meta = meta.With("namespace", "default");
  if (meta["creationTimestamp"].empty()) meta = meta.With("creationTimestamp", FormatRfc3339(now_));
  meta = meta.With("generation", meta["generation"].AsInt(1));
  object = object.With("metadata", meta);
  std::string key = client::KeyOf(object);
  Store(resource, key, object);
  return objects_[resource][key];
}

void ToyApi::Remove(const client::Resource& resource, const std::string& key) { Store(resource, key, Value()); }

ApiResult<Value> ToyApi::Carry(const Write& write) {
  const auto& [resource, ns, name, subresource] = write.ref;
  if (write.verb == Write::Verb::kCreate) {
    const std::string wanted = write.body["metadata"]["name"].str();
    if (wanted.empty() || view_.Get(resource, ns, wanted).is_null()) return Put(resource, write.body);
    return ApiStatus::AlreadyExists(resource.group, resource.plural, wanted);
  }
  const ApiResult<Value> now = Read(write.ref);
  if (!now.ok()) return now;
  ApiResult<Value> next = Changed(write, *now);
  if (!next.ok()) return next;
  const api::MetadataView object(*next);
  const bool is_gone = object.IsBeingDeleted() && object.Finalizers().empty();
  Store(resource, client::KeyOf(*now), is_gone ? Value() : *next);
  return is_gone ? next : Read(write.ref);
}

ApiResult<Value> ToyApi::Changed(const Write& write, const Value& now) const {
  const client::Resource& resource = write.ref.resource;
  const Value& meta = write.body["metadata"];
  const client::DeleteOptions& options = write.delete_options;
  const bool is_meant = write.verb == Write::Verb::kDelete
                            ? IsMeant(now, options.precondition_uid, options.precondition_resource_version)
                            : IsMeant(now, meta["uid"], meta["resourceVersion"]);
  if (!is_meant) return ApiStatus::Conflict(resource.group, resource.plural, write.ref.name);
  if (write.verb == Write::Verb::kDelete) return now.With({"metadata", "deletionTimestamp"}, FormatRfc3339(now_));
  if (write.verb == Write::Verb::kPatch) {
    if (write.patch_type == client::PatchType::kMerge) return api::ApplyMergePatch(now, write.body);
    const api::Kind* kind = api::BuiltinRegistry().FindResource({resource.group, resource.version}, resource.plural);
    return api::ApplyStrategicPatch(now, write.body, api::SchemaPatchMeta(), kind->message);
  }
  if (write.ref.subresource == "status") {
    const Value& annotations = write.body["metadata"]["annotations"];
    const Value next = now.With("status", write.body["status"]);
    return annotations.is_null() ? next : next.With({"metadata", "annotations"}, annotations);
  }
  if (write.ref.subresource == "scale") return now.With({"spec", "replicas"}, write.body["spec"]["replicas"]);
  const Value next = write.body.With("status", now["status"]);
  if (next["spec"] == now["spec"]) return next;
  return next.With({"metadata", "generation"}, now["metadata"]["generation"].AsInt() + 1);
}

ApiResult<Value> ToyApi::Read(const client::ObjectRef& ref) const {
  if (ref.name.empty()) return Obj({{"items", Value::Array(view_.List(ref.resource, ref.ns))}});
  const Value& object = view_.Get(ref.resource, ref.ns, ref.name);
  if (object.is_null()) return ApiStatus::NotFound(ref.resource.group, ref.resource.plural, ref.name);
  return object;
}

void ToyApi::Apply(const controllers::Plan& plan) {
  for (const controllers::Guard& guard : plan.guards) {
    if (!controllers::IsConfirmed(guard, Read(controllers::RefOf(guard)))) return;
  }
  for (const Write& write : plan.writes) (void)Carry(write);  // the next plan sees what was refused
}

void ToyApi::RunPods() {
  std::vector<std::pair<std::string, Value>> pending;
  for (const auto& [key, pod] : objects_[client::kPods]) {
    if (pod.At({"status", "phase"}).empty()) pending.emplace_back(key, pod);
  }
  for (const auto& [key, pod] : pending) {
    Value ready = Obj({{"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", FormatRfc3339(now_)}});
    Value status = Obj({{"phase", "Running"}, {"conditions", api::Arr({ready})}, {"podIP", "10.0.0.1"}});
    Store(client::kPods, key, pod.With({"spec", "nodeName"}, "n").With("status", status));
  }
}

int RunToRest(ToyApi& api, const std::vector<std::pair<const controllers::Controller*, std::string>>& work, int most) {
  for (int round = 1; round <= most; ++round) {
    bool rest = true;
    for (const auto& [controller, key] : work) {
      controllers::Plan plan = controller->Reconcile(api.view(), key, api.now());
      rest &= plan.empty();
      api.Apply(plan);
    }
    // ReplicaSets that a Deployment made are work of their own; they are found by whoever asks for "*".
    api.RunPods();
    api.Advance(1s);
    if (rest) return round;
  }
  return most + 1;
}

}  // namespace kp::properties
