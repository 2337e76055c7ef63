#include "reference/apiserver/custom/custom_kinds.h"

#include <algorithm>
#include <utility>

#include "reference/apiserver/auth/user.h"
#include "reference/apiserver/rest/object_delete.h"
#include "reference/apiserver/storage/stored_object.h"

namespace kp::apiserver {

using api::ApiResult;
using api::Value;

namespace {

constexpr std::string_view kCleanup = "customresourcecleanup.apiextensions.k8s.io";
constexpr Duration kRetry = 200ms;
// Watches of a definition that has changed get this long to deliver what they have.
constexpr Duration kLastEvents = 1s;

// Definitions are called PLURAL.GROUP.
std::string_view GroupOf(std::string_view name) { return name.substr(name.find('.') + 1); }

bool HasFinalizer(const Value& object) {
  return std::ranges::any_of(object["metadata"]["finalizers"].items(),
                             [](const Value& name) { return name.AsString() == kCleanup; });
}

}  // namespace

CustomKinds::CustomKinds(runtime::Env& env, Storage& storage, WebhookClient& webhooks, const api::Registry& builtin)
    : env_(env),
      storage_(storage),
      webhooks_(webhooks),
      builtin_(builtin),
      definitions_kind_(api::BuiltinKind("apiextensions.k8s.io", "v1", "CustomResourceDefinition")),
      random_(env.random().Fork("apiserver/custom")) {}

void CustomKinds::Start(runtime::Task done) {
  WatchCache& cache = storage_.Cache(definitions_kind_);
  cache.AddObserver([this](const CacheEvent* event) {
    std::vector<std::string> names;
    if (event != nullptr) {
      names.push_back(event->key);
    } else {
      for (const auto& [name, definition] : definitions_) names.push_back(name);
      for (const auto& [name, entry] : storage_.Cache(definitions_kind_).objects()) names.push_back(name);
    }
    env_.Post(alive_.Wrap([this, names] {
      for (const std::string& name : names) Follow(name);
    }));
  });
  started_ = std::move(done);
  starting_ = 1;
  for (const auto& [name, entry] : cache.objects()) {
    ++starting_;
    Follow(name);
  }
  if (--starting_ == 0) std::exchange(started_, nullptr)();
}

std::shared_ptr<const custom::CustomKind> CustomKinds::Find(const api::GroupVersion& group_version,
                                                            std::string_view plural) const {
  const auto found = definitions_.find(std::string(plural) + "." + group_version.group);
  if (found == definitions_.end() || !found->second.is_served()) return nullptr;
  for (const auto& each : found->second.form->kinds) {
    if (each->kind.served && each->kind.gvk.version == group_version.version) return {found->second.form, each.get()};
  }
  return nullptr;
}

// Does what the definition asks for as it is now.
void CustomKinds::Follow(const std::string& name) {
  const WatchCache::Entry* entry = storage_.Cache(definitions_kind_).Find(name);
  if (entry == nullptr) {
    const auto gone = definitions_.extract(name);
    if (gone.empty()) return;
    Retire(gone.mapped().form);
    return FollowRivals(name);
  }
  const Value object = entry->object;
  Definition& definition = definitions_[name];
  const Naming before = std::exchange(definition.naming, NamingOf(name, object));
  const bool has_names = definition.naming.conflict.empty() || IsEstablished(object);
  if (std::exchange(definition.has_names, has_names) != has_names) ++generation_;
  definition.is_ending = !object["metadata"]["deletionTimestamp"].empty();
  const Value named = has_names ? object.With({"spec", "names"}, definition.naming.accepted) : object;
  if (!definition.form || definition.form->uid != object["metadata"]["uid"] || definition.form->spec != named["spec"]) {
    Prepare(name, named);
  } else if (definition.is_ready) {
    OnReady(name);
  }
  for (const auto& each : definition.form->kinds) each->message.is_ending = definition.is_ending;
  if (before.accepted != definition.naming.accepted) FollowRivals(name);
}

// Those that wait for names which this one may have given up.
void CustomKinds::FollowRivals(const std::string& name) {
  for (const auto& [other, definition] : definitions_) {
    if (definition.naming.conflict.empty() || other == name || GroupOf(other) != GroupOf(name)) continue;
    env_.Post(alive_.Wrap([this, rival = other] { Follow(rival); }));
  }
}

// Names that this server has given to others count before the store has them.
Naming CustomKinds::NamingOf(const std::string& name, const Value& object) const {
  if (object["status"]["acceptedNames"] == object["spec"]["names"]) return {.accepted = object["spec"]["names"]};
  std::vector<Value> others;
  for (const auto& [other, entry] : storage_.Cache(definitions_kind_).objects()) {
    if (other == name || GroupOf(other) != GroupOf(name)) continue;
    others.push_back(entry.object["status"]["acceptedNames"]);
    const auto known = definitions_.find(other);
    if (known != definitions_.end()) others.push_back(known->second.naming.accepted);
  }
  return AcceptNames(object, others);
}

void CustomKinds::Retire(const std::shared_ptr<const Form>& form) {
  ++generation_;
  env_.After(kLastEvents, alive_.Wrap([form] {
    for (const auto& each : form->kinds) {
      for (const auto& [id, end] : std::exchange(each->message.watches, {})) end();
    }
  }));
}

void CustomKinds::Prepare(const std::string& name, const Value& object) {
  const auto form = std::make_shared<Form>(Form{.uid = object["metadata"]["uid"], .spec = object["spec"]});
  if (form->spec["conversion"]["strategy"].AsString() == "Webhook") {
    form->conversion = std::make_unique<Conversion>(env_, webhooks_, object);
  }
  std::vector<const api::Kind*> siblings;
  for (const Value& version : form->spec["versions"].items()) {
    siblings.push_back(&form->kinds.emplace_back(custom::MakeKind(object, version))->kind);
    form->kinds.back()->message.definition_version = object["metadata"]["resourceVersion"].str();
  }
  for (const auto& each : form->kinds) {
    each->message.siblings = siblings;
    each->message.versions = form->conversion.get();
  }
  if (const auto before = std::exchange(definitions_[name].form, form)) Retire(before);
  const api::Kind& any = *siblings[0];
  const bool is_new = storage_.AddCache(any, alive_.Wrap([this, name] {
    const auto found = definitions_.find(name);
    if (found != definitions_.end()) {
      found->second.is_ready = true;
      ++generation_;
      OnReady(name);
    }
    if (starting_ > 0 && --starting_ == 0) std::exchange(started_, nullptr)();
  }));
  // Whoever changes or deletes an object may end the work of a deletion.
  if (!is_new) return;
  storage_.Cache(any).AddObserver([this, name](const CacheEvent* event) {
    const auto found = definitions_.find(name);
    if (event == nullptr || found == definitions_.end() || !found->second.is_ending) return;
    env_.Post(alive_.Wrap([this, name] { RemoveObjects(name); }));
  });
}

void CustomKinds::OnReady(const std::string& name) {
  WriteStatus(name);
  if (definitions_.at(name).is_ending) RemoveObjects(name);
}

void CustomKinds::WriteStatus(const std::string& name) {
  const auto decide = [this, name](const Value& current) -> ApiResult<Decision> {
    if (current.is_null()) return Decision::Keep(current);
    const Value changed = WithStatus(current, NamingOf(name, current), env_.Wall());
    return changed == current ? Decision::Keep(current) : Decision::Write(changed);
  };
  storage_.Modify({&definitions_kind_, "", name}, decide, {},
                  alive_.Wrap([this, name](const ApiResult<Outcome>& outcome) {
                    if (!outcome.ok()) env_.After(kRetry, alive_.Wrap([this, name] { Follow(name); }));
                  }));
}

// As a client would delete them all: those with finalizers stay until these are gone.
void CustomKinds::RemoveObjects(const std::string& name) {
  const auto found = definitions_.find(name);
  if (found == definitions_.end() || !found->second.is_ready || !found->second.is_ending) return;
  const std::shared_ptr<const Form> form = found->second.form;
  // In the version in which objects are stored now: most need no conversion then.
  const auto kind = std::ranges::find_if(form->kinds, [](const auto& each) { return !each->kind.stored_as; });
  const auto& objects = storage_.Cache((*kind)->kind).objects();
  if (objects.empty()) return ReleaseIfEmpty(name, form, (*kind)->kind);
  for (const auto& [key, entry] : objects) {
    const Value& meta = entry.object["metadata"];
    if (!meta["deletionTimestamp"].empty()) continue;
    const auto decide = [this, form, kind = &(*kind)->kind](const Value& current) -> ApiResult<Decision> {
      if (current.is_null()) return Decision::Keep(current);
      const User server{.name = "system:apiserver", .groups = {std::string(kMastersGroup)}};
      const HookContext context{.now = env_.Wall(), .user = &server, .random = &random_, .storage = &storage_};
      return DecideDelete(context, *kind, {}, current);
    };
    storage_.Modify({&(*kind)->kind, meta["namespace"].str(), meta["name"].str()}, decide, {},
                    alive_.Wrap([this, name](const ApiResult<Outcome>& outcome) {
                      if (!outcome.ok()) env_.After(kRetry, alive_.Wrap([this, name] { RemoveObjects(name); }));
                    }));
  }
}

// The cache of the objects can be further behind than that of the definitions, so the store has the last word. What the
// cache has seen there and passed over is no object. `form` keeps `kind` alive.
void CustomKinds::ReleaseIfEmpty(const std::string& name, const std::shared_ptr<const Form>& form,
                                 const api::Kind& kind) {
  const std::string prefix = StoragePrefix(kind.storage);
  const auto judge = [this, name, form, kind = &kind](const Result<client::EtcdRangeResult>& read) {
    const auto found = definitions_.find(name);
    if (found == definitions_.end() || !found->second.is_ending) return;
    const WatchCache& cache = storage_.Cache(*kind);
    const auto is_seen = [&cache](const client::EtcdKeyValue& kv) { return kv.mod_revision <= cache.revision(); };
    if (read.ok() && cache.objects().empty() && std::ranges::all_of(read->kvs, is_seen)) return Release(name);
    env_.After(kRetry, alive_.Wrap([this, name] { RemoveObjects(name); }));
  };
  storage_.store().Range({.key = prefix, .range_end = client::PrefixEnd(prefix)}, alive_.Wrap(judge));
}

void CustomKinds::Release(const std::string& name) {
  const auto decide = [](const Value& current) -> ApiResult<Decision> {
    if (current.is_null() || !HasFinalizer(current)) return Decision::Keep(current);
    std::vector<Value> others;
    for (const Value& finalizer : current["metadata"]["finalizers"].items()) {
      if (finalizer.AsString() != kCleanup) others.push_back(finalizer);
    }
    if (others.empty()) return Decision::Finish(current.Without({"metadata", "finalizers"}));
    return Decision::Write(current.With({"metadata", "finalizers"}, Value::Array(std::move(others))));
  };
  storage_.Modify({&definitions_kind_, "", name}, decide, {},
                  alive_.Wrap([this, name](const ApiResult<Outcome>& outcome) {
                    if (!outcome.ok()) env_.After(kRetry, alive_.Wrap([this, name] { Follow(name); }));
                  }));
}

// Made when somebody asks: definitions come by the hundred.
const api::Registry& CustomKinds::all() {
  if (listed_ == generation_) return *all_;
  auto all = std::make_unique<api::Registry>();
  for (const api::Kind* kind : builtin_.kinds()) all->AddKind(std::make_unique<api::Kind>(*kind));
  for (const auto& [name, definition] : definitions_) {
    if (!definition.is_served()) continue;
    for (const auto& each : definition.form->kinds) {
      if (each->kind.served) all->AddKind(std::make_unique<api::Kind>(each->kind));
    }
  }
  if (builtin_.release() != all->release()) all->SetToday(builtin_.release(), api::BuiltinRegistry());
  all_ = std::move(all);
  listed_ = generation_;
  return *all_;
}

}  // namespace kp::apiserver
