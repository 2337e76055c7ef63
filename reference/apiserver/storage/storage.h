// Objects in the store, with optimistic concurrency: reads are quorum reads, and a write is one transaction on
// condition that nothing has changed since it was decided. Else it is decided again.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "reference/api/api_status.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/quota/quota_ledger.h"
#include "reference/apiserver/storage/allocator.h"
#include "reference/apiserver/storage/lease_pool.h"
#include "reference/apiserver/storage/object_key.h"
#include "reference/apiserver/storage/watch_cache.h"
#include "reference/base/completion.h"
#include "reference/base/text_hash.h"
#include "reference/client/etcd.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

// What to do with an object as it stands.
struct Decision {
  enum class Action : unsigned char { kKeep, kWrite, kDelete, kFinish };
  Action action = Action::kKeep;
  api::Value object;  // to write; of a deletion: what the client receives

  static Decision Keep(api::Value object) { return {Action::kKeep, std::move(object)}; }
  static Decision Write(api::Value object) { return {Action::kWrite, std::move(object)}; }
  static Decision Delete(api::Value object) { return {Action::kDelete, std::move(object)}; }
  // Deletes after a change that took the last finalizer: the client receives that change, with the version before it.
  static Decision Finish(api::Value object) { return {Action::kFinish, std::move(object)}; }
};

// `current` is null when the object is absent. Pure: it may be called several times.
using Decide = std::function<api::ApiResult<Decision>(const api::Value& current)>;

struct Outcome {
  api::Value object;  // as stored, or as it was when deleted
  bool created = false;
  bool deleted = false;
};

struct StoreOptions {
  // All that would refuse the write does, and nothing is stored, charged or allocated.
  bool dry_run = false;
  // false: the object brings along what an Allocator hands out to others. The server's own objects do.
  bool allocate = true;
  // Whether a decision that failed lacks an answer, such as a webhook's. `again` runs once it is there: then the write
  // is decided again.
  std::function<bool(runtime::Task again)> wait = nullptr;
};

class Storage {
 public:
  Storage(runtime::Env& env, client::EtcdClient& store, const api::Registry& registry);

  // Starts the caches of all served kinds; `done` runs when all are filled.
  void Start(runtime::Task done);
  // Those of the kinds that were there from the start.
  bool ready() const;
  // Keeps copies of another kind from now on; `done` runs once they are there. False when it did so already.
  bool AddCache(const api::Kind& kind, runtime::Task done);
  WatchCache& Cache(const api::Kind& kind);
  const WatchCache& Cache(const api::Kind& kind) const;
  const std::map<std::string, std::unique_ptr<WatchCache>>& caches() const { return caches_; }
  client::EtcdClient& store() { return store_; }
  // Objects of this kind get values from `allocator`, which must outlive all writes.
  void SetAllocator(const api::Kind& kind, Allocator& allocator) { allocators_[kind.gvk] = &allocator; }

  // Objects come as they are stored, which api/stored_form.h makes the kind's own form of. Where a webhook has to
  // convert them, it has done so by then.
  void Get(const ObjectKey& key, Completion<api::ApiResult<api::Value>> done);
  // AlreadyExists when there is one.
  void Create(const ObjectKey& key, const api::Value& object, const StoreOptions& options,
              Completion<api::ApiResult<Outcome>> done);
  void Modify(const ObjectKey& key, Decide decide, const StoreOptions& options,
              Completion<api::ApiResult<Outcome>> done);

 private:
  struct Current {
    api::Value object;  // null: absent
    int64_t revision = 0;
    bool fresh = false;     // read from the store, not from the cache, which may be behind
    bool outdated = false;  // to be written again even where nothing changes
  };
  struct Write;
  using SharedWrite = std::shared_ptr<Write>;

  // The steps of a write, in their order.
  void Begin(const SharedWrite& write);
  void Guess(const SharedWrite& write);
  void Read(const SharedWrite& write);
  void Attempt(const SharedWrite& write, Current current);
  void OnDecided(const SharedWrite& write, Current current, Decision decision);
  void Allocate(const SharedWrite& write, Allocator& allocator);
  void Prepare(const SharedWrite& write);
  void Charge(const SharedWrite& write, const api::ApiResult<NamespaceQuotas>& quotas);
  void ChargeAgain(const SharedWrite& write);
  void Commit(const SharedWrite& write, const client::EtcdGuardedWrite& transaction);
  void OnOvertaken(const SharedWrite& write, const std::optional<client::EtcdKeyValue>& current);
  void OnStored(const SharedWrite& write, int64_t revision);
  void Fail(const SharedWrite& write, const api::ApiStatus& status);
  static void Report(const SharedWrite& write, const Outcome& outcome);
  // Null when nothing is allocated for this write.
  Allocator* AllocatorFor(const Write& write) const;

  runtime::Env& env_;
  client::EtcdClient& store_;
  // Created in the order of the registry; two kinds that share their storage share the cache.
  std::map<std::string, std::unique_ptr<WatchCache>> caches_;
  // Recent ones of built-in kinds, because admission asks for dozens in each request.
  std::array<std::pair<const api::Kind*, WatchCache*>, 64> found_caches_{};
  std::set<std::string> added_;  // later, by AddCache
  std::map<api::GroupVersionKind, Allocator*> allocators_;
  std::unique_ptr<QuotaLedger> ledger_;
  LeasePool leases_;
  Alive alive_;
};

// An error of the store as a client of the API receives it.
api::ApiStatus StoreError(const Status& status);

}  // namespace kp::apiserver
