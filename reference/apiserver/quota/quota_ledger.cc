#include "reference/apiserver/quota/quota_ledger.h"

#include <algorithm>

#include "reference/api/same_value.h"
#include "reference/apiserver/quota/quota_charge.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/apiserver/storage/stored_object.h"

namespace kp::apiserver {

using api::ApiResult;
using api::Value;

namespace {

constexpr std::string_view kStorage = "resourcequotas";

std::string PrefixOf(const std::string& ns) { return StoragePrefix(kStorage) + ns + "/"; }

// A binding changes none of the fields that say what a pod needs.
bool MayBeResized(const Value& old, const Value& now) {
  constexpr std::string_view kFields[] = {"containers", "initContainers", "overhead", "resources"};
  return std::ranges::any_of(kFields, [&](std::string_view field) { return !api::SameValue(now[field], old[field]); });
}

// Events come and go by themselves; upstream counts them as little. Of the others these alone can grow.
bool IsCounted(const api::Kind& kind, const Value& old, const Value& now) {
  if (!kind.namespaced || kind.gvk.kind == "Event") return false;
  const bool is_new = old.is_null();
  if (kind.gvk.kind == "Pod" && !is_new) return MayBeResized(old["spec"], now["spec"]);
  return is_new || kind.gvk.kind == "Service" || kind.gvk.kind == "PersistentVolumeClaim";
}

// A pod gets into the scope of other quotas when it gets a deadline, and a claim when its attributes class changes.
bool ChangesScope(const api::Kind& kind, const Value& old, const Value& now) {
  if (kind.gvk.kind == "PersistentVolumeClaim") return api::AttributesClassesOf(old) != api::AttributesClassesOf(now);
  constexpr std::string_view kDeadline = "activeDeadlineSeconds";
  return kind.gvk.kind == "Pod" && !old.is_null() && old["spec"].Has(kDeadline) != now["spec"].Has(kDeadline);
}

}  // namespace

QuotaLedger::QuotaLedger(runtime::Env& env, client::EtcdClient& store, const WatchCache& quotas)
    : env_(env), store_(store), quotas_(quotas) {}

QuotaDemand QuotaLedger::DemandOf(const api::Kind& kind, const Value& old, const Value& now) const {
  QuotaDemand demand;
  const bool is_counted = IsCounted(kind, old, now);
  if (!old.is_null()) {
    if (is_counted) demand.raised = RaisedUse(kind, old, now, env_.Wall());
    if (ChangesScope(kind, old, now)) demand.whole = RaisedUse(kind, Value(), now, env_.Wall());
    if (demand.raised.empty() && demand.whole.empty()) return demand;
  } else if (!is_counted) {
    return demand;
  }
  demand.kind = &kind;
  demand.old = old;
  demand.object = now;
  return demand;
}

NamespaceQuotas QuotaLedger::Cached(const std::string& ns) const {
  NamespaceQuotas quotas{.prefix = PrefixOf(ns), .all = {}, .revision = quotas_.revision()};
  const auto& all = quotas_.objects();
  for (auto quota = all.lower_bound(ns + "/"); quota != all.end() && quota->first.starts_with(ns + "/"); ++quota) {
    quotas.all.push_back({StoragePrefix(kStorage) + quota->first, quota->second.revision, quota->second.object});
  }
  return quotas;
}

void QuotaLedger::Read(const std::string& ns, Completion<ApiResult<NamespaceQuotas>> done) {
  const std::string prefix = PrefixOf(ns);
  store_.Range({.key = prefix, .range_end = client::PrefixEnd(prefix)},
               alive_.Wrap([this, prefix, done = std::move(done)](const Result<client::EtcdRangeResult>& range) {
                 if (!range.ok()) return done(StoreError(range.status()));
                 NamespaceQuotas quotas{.prefix = prefix, .all = {}, .revision = range->revision, .fresh = true};
                 for (const client::EtcdKeyValue& kv : range->kvs) {
                   Result<Value> object = quotas_.Decode(kv);
                   if (!object.ok()) return done(StoreError(object.status()));
                   quotas.all.push_back({kv.key, kv.mod_revision, std::move(*object)});
                 }
                 done(std::move(quotas));
               }));
}

ApiResult<client::EtcdGuardedWrite> QuotaLedger::Charge(client::EtcdGuardedWrite write, const QuotaDemand& demand,
                                                        const NamespaceQuotas& quotas) {
  write.known = {.key = quotas.prefix, .range_end = client::PrefixEnd(quotas.prefix), .revision = quotas.revision};
  if (quotas.all.empty()) return write;
  const std::string resource = demand.kind->QualifiedResource();
  const bool is_new = demand.old.is_null();
  const api::QuotaUse raised = is_new ? RaisedUse(*demand.kind, Value(), demand.object, env_.Wall()) : demand.raised;
  for (const NamespaceQuotas::Quota& quota : quotas.all) {
    const bool joins = !demand.whole.empty() && !api::IsInScope(quota.object, resource, demand.old);
    const auto charged =
        ChargeQuota(quota.object, *demand.kind, demand.object, joins ? demand.whole : raised, joins || is_new);
    if (!charged.ok()) return charged.error();
    if (*charged) write.companions.push_back({quota.key, quota.revision, EncodeStored(**charged)});
  }
  return write;
}

}  // namespace kp::apiserver
