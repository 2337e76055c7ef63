// ResourceQuotas (core/v1): counts what the objects of a namespace use.
//
// The API server charges a quota for each object that it stores. This controller counts again when something was
// deleted or uses less, or when the limits have changed. Source: kubernetes pkg/controller/resourcequota.
#include <algorithm>

#include "reference/api/policy/quota_use.h"
#include "reference/api/views/quota.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"
#include "reference/controllers/framework/collected_resources.h"

namespace kp::controllers {
namespace {

using api::MetadataView;
using api::Obj;
using api::QuotaUse;
using api::QuotaUseOf;
using api::ResourceQuotaView;
using api::Value;
using client::kPods;
using client::kResourceQuotas;
using client::Resource;

class ResourceQuotaController : public Controller {
 public:
  std::string_view name() const override { return "resourcequota"; }

  std::vector<Watch> watches() const override {
    std::vector<Watch> watches = {{client::kCustomResourceDefinitions, WakeAllQuotas}};
    for (const Resource& resource : NamespacedResources()) {
      watches.push_back({resource, [resource](const Change& change, const ClusterView& view, Keys& keys) {
                           if (resource == kResourceQuotas) WakeWithNewLimits(change, keys);
                           WakeQuotasThatCount(resource, change, view, keys);
                         }});
    }
    return watches;
  }
  Wake custom_objects() const override { return WakeByDeletion; }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const override {
    const ResourceQuotaView quota(view.Get(kResourceQuotas, key));
    if (quota.IsAbsent()) return {};
    Plan plan;
    QuotaUse used;
    for (const Resource& resource : NamespacedResourcesOf(view)) Count(view, resource, quota, now, used, plan);
    Value amounts = Value::EmptyObject();
    for (const auto& [limit, amount] : used) amounts = amounts.With(limit, amount.ToString());
    const Value status = Obj({{"hard", quota.Hard()}, {"used", amounts}});
    // The API server does not store empty maps.
    if (status == quota.object()["status"] || (status["hard"].empty() && quota.object()["status"].empty())) {
      // The copies may show that an object is gone before they show that it was charged: then the quota is not settled.
      plan.guards = {HoldsOnly{{kResourceQuotas, std::string(quota.Namespace()), "", ""}, VersionsOf(view, quota)}};
      return plan;
    }
    // An update of the version that was seen: what the API server charges meanwhile must not be lost.
    plan.writes.push_back(Write::UpdateStatus(kResourceQuotas, quota.object(), status));
    return plan;
  }

 private:
  static void WakeWithNewLimits(const Change& change, Keys& keys) {
    const ResourceQuotaView before(change.old);
    const ResourceQuotaView quota(change.now);
    if (quota.IsAbsent()) return;
    const bool changed = before.object()["spec"] != quota.object()["spec"] || quota.ObservedHard() != quota.Hard();
    if (changed) keys.insert(client::KeyOf(quota.object()));
  }

  // A quota may have named the kind before it was defined.
  static void WakeAllQuotas(const Change& change, const ClusterView& view, Keys& keys) {
    if (ResourceOfDefinition(change.old) == ResourceOfDefinition(change.now)) return;
    for (const Value& quota : view.List(kResourceQuotas, "")) keys.insert(client::KeyOf(quota));
  }

  // Objects of custom kinds are only counted.
  static void WakeByDeletion(const Change& change, const ClusterView& view, Keys& keys) {
    const std::string ns(MetadataView(change.old).Namespace());
    if (!change.now.is_null() || ns.empty()) return;
    for (const Value& quota : view.List(kResourceQuotas, ns)) keys.insert(client::KeyOf(quota));
  }

  // New objects are charged by the API server.
  static void WakeQuotasThatCount(const Resource& resource, const Change& change, const ClusterView& view, Keys& keys) {
    const auto& [old, now] = change;
    if (old.is_null()) return;
    const std::vector<Value> quotas = view.List(kResourceQuotas, MetadataView(old).Namespace());
    if (quotas.empty()) return;
    const std::string name = resource.QualifiedName();
    const bool uses_the_same = !now.is_null() && !MetadataView(now).IsBeingDeleted() &&
                               QuotaUseOf(name, now, WallTime()) == QuotaUseOf(name, old, WallTime());
    const auto counts_as_before = [&name, &change](const Value& quota) {
      return api::IsInScope(quota, name, change.old) == api::IsInScope(quota, name, change.now);
    };
    if (uses_the_same && std::ranges::all_of(quotas, counts_as_before)) return;
    for (const Value& quota : quotas) keys.insert(client::KeyOf(quota));
  }

  static std::set<std::string> VersionsOf(const ClusterView& view, const ResourceQuotaView& quota) {
    std::set<std::string> versions;
    for (const auto& each : view.List<ResourceQuotaView>(kResourceQuotas, quota.Namespace())) {
      versions.emplace(each.ResourceVersion());
    }
    return versions;
  }

  // Adds what the objects of one resource use of the quota's limits. The server must confirm that there are no others.
  static void Count(const ClusterView& view, const Resource& resource, const ResourceQuotaView& quota, WallTime now,
                    QuotaUse& used, Plan& plan) {
    const std::string name = resource.QualifiedName();
    bool concerned = false;
    for (const api::Member& limit : quota.Hard().members()) {
      if (!api::IsLimitOf(limit.key.text(), name)) continue;
      concerned = true;
      used.try_emplace(std::string(limit.key.text()));
    }
    if (!concerned) return;
    HoldsOnly counted{{resource, std::string(quota.Namespace()), "", ""}, {}};
    for (const auto& object : view.List<MetadataView>(resource, quota.Namespace())) {
      // Other versions of a pod use no more, unless it gets a deadline, which wakes the quota again. Other objects may
      // use more when they change.
      counted.known.emplace(resource == kPods ? object.Uid() : object.ResourceVersion());
      if (!api::IsInScope(quota.object(), name, object.object())) continue;
      for (const auto& [limit, amount] : QuotaUseOf(name, object.object(), now)) {
        const auto wanted = used.find(limit);
        if (wanted != used.end()) wanted->second += amount;
      }
      const std::optional<WallTime> end = object.DeletionTimestamp();
      if (resource == kPods && end && *end >= now) plan.RequeueAfter(Duration(*end - now) + 1s);
    }
    plan.guards.emplace_back(std::move(counted));
  }
};

}  // namespace

std::unique_ptr<Controller> MakeResourceQuotaController(const ControllerOptions&) {
  return std::make_unique<ResourceQuotaController>();
}

}  // namespace kp::controllers
