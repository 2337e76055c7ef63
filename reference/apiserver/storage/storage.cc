// A write goes through these steps: decide, allocate, charge quotas, commit. Whoever is overtaken decides again.
#include "reference/apiserver/storage/storage.h"

#include <algorithm>

#include "reference/api/stored_form.h"
#include "reference/apiserver/custom/conversion.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/storage/stored_object.h"
#include "reference/base/check.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// A write that is overtaken this often in a row gives up; upstream repeats until the request's time is up.
constexpr int kMaxAttempts = 60;
// Of writes that the same quota counts and that meet, one gets through each time.
constexpr int kMaxCharges = 500;

// True when storing `object` would give `current` another version and nothing else.
bool IsStored(const Value& object, const Value& current) {
  return object.With({"metadata", "resourceVersion"}, current["metadata"]["resourceVersion"]) == current;
}

// True when the store may have carried out the write all the same.
bool LeavesOutcomeUnknown(const Status& error) {
  constexpr Code kCodes[] = {Code::kUnavailable, Code::kDeadlineExceeded, Code::kCancelled, Code::kInternal,
                             Code::kUnknown};
  return std::ranges::find(kCodes, error.code()) != std::end(kCodes);
}

}  // namespace

struct Storage::Write {
  ObjectKey key;
  Decide decide;
  StoreOptions options;
  Completion<ApiResult<Outcome>> done;
  bool only_new = false;  // AlreadyExists when there is an object
  int64_t lease = 0;
  int attempts = 0;
  int charges = 0;

  // Of this attempt:
  Current current;  // what it was decided on
  Decision decision;
  runtime::Task cancel_allocation;
  QuotaDemand demand;
  client::EtcdGuardedWrite transaction;

  bool deletes() const {
    return decision.action == Decision::Action::kDelete || decision.action == Decision::Action::kFinish;
  }
  bool stores() const { return !deletes() && !options.dry_run; }
};

void Storage::Create(const ObjectKey& key, const Value& object, const StoreOptions& options,
                     Completion<ApiResult<Outcome>> done) {
  auto write = std::make_shared<Write>();
  write->key = key;
  write->decide = [object](const Value&) { return Decision::Write(object); };
  write->options = options;
  write->done = std::move(done);
  write->only_new = true;
  Begin(write);
}

void Storage::Modify(const ObjectKey& key, Decide decide, const StoreOptions& options,
                     Completion<ApiResult<Outcome>> done) {
  auto write = std::make_shared<Write>();
  write->key = key;
  write->decide = std::move(decide);
  write->options = options;
  write->done = std::move(done);
  Begin(write);
}

// The store drops objects of some kinds after a while: these need a lease.
void Storage::Begin(const SharedWrite& write) {
  const int64_t seconds = HooksOf(*write->key.kind).lifetime_seconds;
  if (seconds == 0 || write->options.dry_run) return Guess(write);
  leases_.Get(seconds, alive_.Wrap([this, write](const Result<int64_t>& lease) {
    if (!lease.ok()) return write->done(StoreError(lease.status()));
    write->lease = *lease;
    Guess(write);
  }));
}

// The first attempt saves a read: a new object should find nothing, others are likely as the cache has them. Where that
// is wrong the transaction fails.
void Storage::Guess(const SharedWrite& write) {
  if (write->only_new) return Attempt(write, {.object = {}, .revision = 0, .fresh = true});
  const WatchCache::Entry* cached = Cache(*write->key.kind).Find(write->key.CacheKey());
  if (!cached) return Read(write);
  // A completion is never called from inside the call that took it.
  env_.Post(alive_.Wrap([this, write, current = Current{.object = cached->object, .revision = cached->revision}] {
    Attempt(write, current);
  }));
}

void Storage::Read(const SharedWrite& write) {
  store_.Range({.key = write->key.StoreKey()}, alive_.Wrap([this, write](const Result<client::EtcdRangeResult>& range) {
    if (!range.ok()) return write->done(StoreError(range.status()));
    if (range->kvs.empty()) return Attempt(write, {.object = {}, .revision = 0, .fresh = true});
    const Result<Value> object = Cache(*write->key.kind).Decode(range->kvs[0]);
    if (!object.ok()) return write->done(StoreError(object.status()));
    const client::EtcdKeyValue& found = range->kvs[0];
    Attempt(write, {.object = *object, .revision = found.mod_revision, .fresh = true, .outdated = found.outdated});
  }));
}

void Storage::Attempt(const SharedWrite& write, Current current) {
  const api::Kind& kind = *write->key.kind;
  if (ApiStatus status = CheckStoredVersion(kind, current.object); !status.ok()) {
    return current.fresh ? write->done(status) : Read(write);
  }
  Conversion* conversion = ConversionOf(kind);
  if (conversion != nullptr && !conversion->Knows(kind, {current.object})) {
    return conversion->Learn(kind, {current.object}, alive_.Wrap([this, write, current](const ApiStatus& learnt) {
      learnt.ok() ? Attempt(write, current) : write->done(learnt);
    }));
  }
  ApiResult<Decision> decision =
      write->decide(current.object.is_null() ? Value() : api::FromStoredForm(kind, current.object));
  if (!decision.ok() && write->options.wait &&
      write->options.wait(alive_.Wrap([this, write, current] { Attempt(write, current); }))) {
    return;
  }
  const bool writes = decision.ok() && decision->action != Decision::Action::kKeep;
  if (!writes && !current.fresh) return Read(write);
  if (!decision.ok()) return write->done(decision.error());
  if (conversion == nullptr || !kind.stored_as || decision->object.is_null()) {
    if (!decision->object.is_null()) decision->object = api::ToStoredForm(kind, decision->object, current.object);
    return OnDecided(write, std::move(current), std::move(*decision));
  }
  conversion->Convert(
      {decision->object.With("apiVersion", kind.api_version()).With("kind", kind.gvk.kind)},
      kind.stored_as->group_version().ToString(),
      alive_.Wrap([this, write, current, decision = *decision](const ApiResult<std::vector<Value>>& stored) mutable {
        if (!stored.ok()) return write->done(stored.error());
        decision.object = (*stored)[0];
        OnDecided(write, current, std::move(decision));
      }));
}

void Storage::OnDecided(const SharedWrite& write, Current current, Decision decision) {
  if (decision.action == Decision::Action::kKeep) return Report(write, {.object = decision.object});
  write->current = std::move(current);
  write->decision = std::move(decision);
  write->cancel_allocation = nullptr;
  Allocator* allocator = AllocatorFor(*write);
  if (allocator == nullptr || write->deletes()) return Prepare(write);
  Allocate(write, *allocator);
}

Allocator* Storage::AllocatorFor(const Write& write) const {
  if (!write.options.allocate) return nullptr;
  const auto it = allocators_.find(write.key.kind->gvk);
  return it == allocators_.end() ? nullptr : it->second;
}

void Storage::Allocate(const SharedWrite& write, Allocator& allocator) {
  const Value object = write->decision.object;
  auto then = alive_.Wrap([this, write](const ApiResult<Allocation>& allocation) {
    if (!allocation.ok() && !write->current.fresh) return Read(write);
    if (!allocation.ok()) return write->done(allocation.error());
    write->decision.object = allocation->object;
    write->cancel_allocation = allocation->cancel;
    Prepare(write);
  });
  if (write->options.dry_run) return allocator.Preview(object, write->current.object, std::move(then));
  allocator.Allocate(object, write->current.object, std::move(then));
}

void Storage::Prepare(const SharedWrite& write) {
  const Current& current = write->current;
  const Value& object = write->decision.object;
  const bool unchanged = !write->deletes() && !current.object.is_null() && IsStored(object, current.object);
  if (unchanged && !current.fresh) return Read(write);
  if (unchanged && !current.outdated) return Report(write, {.object = current.object});
  const api::Kind& kind = *write->key.kind;
  if (++write->attempts > kMaxAttempts) {
    return Fail(write, ApiStatus::Conflict(kind.gvk.group, kind.plural, write->key.name));
  }
  client::EtcdGuardedWrite& transaction = write->transaction;
  transaction = {.key = write->key.StoreKey(), .expected_revision = current.revision};
  transaction.lease = write->lease;
  transaction.dry_run = write->options.dry_run;
  if (!write->deletes()) transaction.value = EncodeStored(object);
  if (write->stores()) Cache(kind).Expect(write->key.CacheKey(), *transaction.value, object);
  // What a deletion frees is counted later.
  write->demand = ledger_->DemandOf(kind, current.object, write->deletes() ? current.object : object);
  if (write->demand.empty()) return Commit(write, std::exchange(transaction, {}));
  Charge(write, ledger_->Cached(write->key.ns));
}

void Storage::Charge(const SharedWrite& write, const ApiResult<NamespaceQuotas>& quotas) {
  if (!quotas.ok()) return Fail(write, quotas.error());
  const ApiResult<client::EtcdGuardedWrite> charged = ledger_->Charge(write->transaction, write->demand, *quotas);
  if (charged.ok()) return Commit(write, *charged);
  // A quota of the cache may have room by now.
  if (!quotas->fresh) return ChargeAgain(write);
  Fail(write, charged.error());
}

void Storage::ChargeAgain(const SharedWrite& write) {
  if (++write->charges >= kMaxCharges) {
    return Fail(write, ApiStatus::Conflict("", "resourcequotas", "", "too many objects are written at once"));
  }
  ledger_->Read(write->key.ns,
                alive_.Wrap([this, write](const ApiResult<NamespaceQuotas>& quotas) { Charge(write, quotas); }));
}

void Storage::Commit(const SharedWrite& write, const client::EtcdGuardedWrite& transaction) {
  store_.Write(transaction, alive_.Wrap([this, write](const Result<client::EtcdWriteResult>& result) {
    if (!result.ok()) {
      // The object may be stored, so what was allocated for it stays taken.
      if (LeavesOutcomeUnknown(result.status())) write->cancel_allocation = nullptr;
      return Fail(write, StoreError(result.status()));
    }
    if (result->succeeded) return OnStored(write, result->revision);
    // Where the object is as it was, a quota has changed.
    const int64_t found = result->current ? result->current->mod_revision : 0;
    if (!write->demand.empty() && found == write->current.revision) return ChargeAgain(write);
    OnOvertaken(write, result->current);
  }));
}

void Storage::OnOvertaken(const SharedWrite& write, const std::optional<client::EtcdKeyValue>& current) {
  const ObjectKey& key = write->key;
  WatchCache& cache = Cache(*key.kind);
  if (write->only_new) return Fail(write, ApiStatus::AlreadyExists(key.kind->gvk.group, key.kind->plural, key.name));
  if (write->stores()) cache.Unexpect(key.CacheKey());
  if (write->cancel_allocation) write->cancel_allocation();
  if (!current) return Attempt(write, {.object = {}, .revision = 0, .fresh = true});
  const Result<Value> object = cache.Decode(*current);
  if (!object.ok()) return write->done(StoreError(object.status()));
  Attempt(write, {.object = *object, .revision = current->mod_revision, .fresh = true});
}

void Storage::OnStored(const SharedWrite& write, int64_t revision) {
  const Current& before = write->current;
  const Decision& decision = write->decision;
  Outcome outcome{.object = decision.object, .created = before.revision == 0, .deleted = write->deletes()};
  const bool finishes = decision.action == Decision::Action::kFinish;
  const int64_t version = finishes || write->options.dry_run ? before.revision : revision;
  if (write->stores()) {
    outcome.object = Cache(*write->key.kind).Stored(write->key.CacheKey(), decision.object, version);
  } else if (version > 0) {
    outcome.object = WithResourceVersion(decision.object, version);
  }
  Allocator* allocator = write->options.dry_run ? nullptr : AllocatorFor(*write);
  if (allocator != nullptr) allocator->Release(before.object, write->deletes() ? Value() : outcome.object);
  Report(write, outcome);
}

// The writer reads the object in its own version.
void Storage::Report(const SharedWrite& write, const Outcome& outcome) {
  const api::Kind& kind = *write->key.kind;
  Conversion* conversion = ConversionOf(kind);
  if (conversion == nullptr || conversion->Knows(kind, {outcome.object})) return write->done(outcome);
  conversion->Learn(kind, {outcome.object}, [write, outcome](const ApiStatus& learnt) {
    learnt.ok() ? write->done(outcome) : write->done(learnt);
  });
}

void Storage::Fail(const SharedWrite& write, const ApiStatus& status) {
  if (write->stores()) Cache(*write->key.kind).Unexpect(write->key.CacheKey());
  if (write->cancel_allocation) write->cancel_allocation();
  write->done(status);
}

void Storage::Get(const ObjectKey& key, Completion<ApiResult<Value>> done) {
  store_.Range({.key = key.StoreKey()},
               alive_.Wrap([this, key, done = std::move(done)](const Result<client::EtcdRangeResult>& range) {
                 if (!range.ok()) return done(StoreError(range.status()));
                 if (range->kvs.empty())
                   return done(ApiStatus::NotFound(key.kind->gvk.group, key.kind->plural, key.name));
                 Result<Value> object = Cache(*key.kind).Decode(range->kvs[0]);
                 if (!object.ok()) return done(StoreError(object.status()));
                 if (ApiStatus status = CheckStoredVersion(*key.kind, *object); !status.ok()) return done(status);
                 Conversion* conversion = ConversionOf(*key.kind);
                 if (conversion == nullptr) return done(std::move(*object));
                 conversion->Learn(*key.kind, {*object}, [done, read = *object](const ApiStatus& learnt) {
                   learnt.ok() ? done(read) : done(learnt);
                 });
               }));
}

Storage::Storage(runtime::Env& env, client::EtcdClient& store, const api::Registry& registry)
    : env_(env), store_(store), leases_(env, store) {
  for (const api::Kind* kind : registry.kinds()) {
    if (!kind->served || kind->storage.empty() || caches_.contains(kind->storage)) continue;
    caches_[kind->storage] =
        std::make_unique<WatchCache>(env, store, WatchCacheOptions{.prefix = StoragePrefix(kind->storage)});
  }
  ledger_ = std::make_unique<QuotaLedger>(env, store, Cache(api::BuiltinKind("", "v1", "ResourceQuota")));
}

void Storage::Start(runtime::Task done) {
  auto left = std::make_shared<size_t>(caches_.size());
  for (auto& [storage, cache] : caches_) {
    cache->WhenReady([left, done] {
      if (--*left == 0) done();
    });
    cache->Start();
  }
}

bool Storage::ready() const {
  return std::all_of(caches_.begin(), caches_.end(),
                     [this](const auto& entry) { return entry.second->ready() || added_.contains(entry.first); });
}

bool Storage::AddCache(const api::Kind& kind, runtime::Task done) {
  std::unique_ptr<WatchCache>& cache = caches_[kind.storage];
  const bool is_new = cache == nullptr;
  if (is_new) {
    added_.insert(kind.storage);
    cache = std::make_unique<WatchCache>(env_, store_, WatchCacheOptions{.prefix = StoragePrefix(kind.storage)});
    cache->Start();
  }
  cache->WhenReady(std::move(done));
  return is_new;
}

WatchCache& Storage::Cache(const api::Kind& kind) {
  auto& found = found_caches_[(reinterpret_cast<uintptr_t>(&kind) * 0x9e3779b97f4a7c15ULL) >> 58];
  if (found.first == &kind) return *found.second;
  const auto it = caches_.find(kind.storage);
  CHECK(it != caches_.end()) << kind.gvk.kind << " is not stored";
  if (api::BuiltinRegistry().FindKind(kind.gvk) == &kind) found = {&kind, it->second.get()};
  return *it->second;
}

const WatchCache& Storage::Cache(const api::Kind& kind) const { return const_cast<Storage*>(this)->Cache(kind); }

ApiStatus StoreError(const Status& status) {
  switch (status.code()) {
    case Code::kDeadlineExceeded: return ApiStatus::Timeout("the store did not answer in time: " + status.message());
    case Code::kUnavailable:
    case Code::kCancelled: return ApiStatus::ServiceUnavailable("the store cannot be reached: " + status.message());
    default: return ApiStatus::InternalError(status.message());
  }
}

}  // namespace kp::apiserver
