#include "reference/apiserver/auth/policy_cache.h"

#include <string>
#include <string_view>

#include "reference/api/views/metadata.h"
#include "reference/apiserver/auth/bootstrap_roles.h"

namespace kp::apiserver {

using api::Value;

namespace {

constexpr std::string_view kKinds[] = {"Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding"};
constexpr Duration kCheck = 5ms;

WatchCache& CacheOf(Storage& storage, std::string_view kind) {
  return storage.Cache(api::BuiltinKind("rbac.authorization.k8s.io", "v1", kind));
}

}  // namespace

PolicyCache::PolicyCache(Storage& storage) : storage_(storage) {
  for (std::string_view kind : kKinds) {
    WatchCache& cache = CacheOf(storage, kind);
    cache.AddObserver([this, kind, &cache](const CacheEvent* event) {
      if (!event) {
        policy_.Clear(kind);
        for (const auto& [key, entry] : cache.objects()) policy_.Put(entry.object);
      } else if (event->type == ChangeType::kDeleted) {
        const Value& meta = event->object["metadata"];
        policy_.Remove(kind, meta["namespace"].AsString(), meta["name"].AsString());
      } else {
        policy_.Put(event->object);
      }
    });
  }
  FollowPods();
  FollowVolumes();
  FollowSlices();
}

void PolicyCache::FollowPods() {
  WatchCache& cache = storage_.Cache(api::BuiltinKind("", "v1", "Pod"));
  cache.AddObserver([this, &cache](const CacheEvent* event) {
    if (!event) {
      nodes_.ClearPods();
      for (const auto& [key, entry] : cache.objects()) nodes_.PutPod(entry.object);
    } else if (event->type == ChangeType::kDeleted) {
      nodes_.RemovePod(event->object);
    } else {
      nodes_.PutPod(event->object);
    }
  });
}

void PolicyCache::FollowVolumes() {
  WatchCache& cache = storage_.Cache(api::BuiltinKind("", "v1", "PersistentVolume"));
  cache.AddObserver([this, &cache](const CacheEvent* event) {
    if (!event) {
      nodes_.ClearVolumes();
      for (const auto& [key, entry] : cache.objects()) nodes_.PutVolume(entry.object);
    } else if (event->type == ChangeType::kDeleted) {
      nodes_.RemoveVolume(event->object);
    } else {
      nodes_.PutVolume(event->object);
    }
  });
}

void PolicyCache::FollowSlices() {
  WatchCache& cache = storage_.Cache(api::BuiltinKind("resource.k8s.io", "v1", "ResourceSlice"));
  cache.AddObserver([this, &cache](const CacheEvent* event) {
    if (!event) {
      nodes_.ClearSlices();
      for (const auto& [key, entry] : cache.objects()) nodes_.PutSlice(entry.object);
    } else if (event->type == ChangeType::kDeleted) {
      nodes_.RemoveSlice(event->object);
    } else {
      nodes_.PutSlice(event->object);
    }
  });
}

void PolicyCache::WhenBootstrapped(runtime::Env& env, runtime::Task done) {
  bool complete = true;
  for (const Value& object : BootstrapRbac()) {
    complete =
        complete && CacheOf(storage_, object["kind"].AsString()).Find(api::MetadataView(object).NamespacedName());
  }
  if (complete) return done();
  env.After(kCheck, alive_.Wrap([this, &env, done = std::move(done)] { WhenBootstrapped(env, done); }));
}

}  // namespace kp::apiserver
