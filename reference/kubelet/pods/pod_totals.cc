#include "reference/kubelet/pods/pod_totals.h"

#include <algorithm>

#include "reference/api/deduplicate.h"
#include "reference/api/views/pod.h"

namespace kp::kubelet {

using api::ContainerView;
using api::PodView;
using api::Quantity;
using api::Value;

namespace {

bool IsLimited(const PodView& pod, std::string_view name) {
  const auto limits = [name](const ContainerView& each) { return !Quantity::OrZero(each.Limits()[name]).IsZero(); };
  return !Quantity::OrZero(pod.Limits()[name]).IsZero() ||
         (std::ranges::all_of(pod.Containers(), limits) && std::ranges::all_of(pod.InitContainers(), limits));
}

}  // namespace

api::QuotaUse TotalRequestsOf(const Value& pod) {
  const PodView view(pod);
  api::QuotaUse requests = api::PodUse(view.Spec(), "requests");
  for (const auto& [name, amount] : api::AmountsOf(view.Overhead())) requests[name] += amount;
  return requests;
}

Value TotalsOf(const Value& pod) {
  const PodView view(pod);
  Value requests;
  Value limits;
  for (const auto& [name, amount] : TotalRequestsOf(pod)) requests = requests.With(name, amount.ToString());
  for (const auto& [name, amount] : api::PodUse(view.Spec(), "limits")) {
    if (IsLimited(view, name))
      limits = limits.With(name, (amount + Quantity::OrZero(view.Overhead()[name])).ToString());
  }
  Value totals;
  if (!requests.is_null()) totals = totals.With("requests", api::Deduplicate(requests));
  if (!limits.is_null()) totals = totals.With("limits", api::Deduplicate(limits));
  return totals.is_null() ? totals : api::Deduplicate(totals);
}

Resources CgroupSettingsOf(const Value& resources) {
  constexpr int64_t kLeastShares = 2;
  constexpr int64_t kLeastQuota = 1000;
  const Value& requests = resources["requests"];
  const int64_t cpu_limit = Quantity::OrZero(resources["limits"]["cpu"]).MilliValue();
  const int64_t cpu_request = requests.Has("cpu") ? Quantity::OrZero(requests["cpu"]).MilliValue() : cpu_limit;
  Resources settings;
  settings.cpu_shares = std::max(kLeastShares, cpu_request * 1024 / 1000);
  if (cpu_limit > 0) settings.cpu_quota_micros = std::max(kLeastQuota, cpu_limit * 100);
  settings.memory_bytes = Quantity::OrZero(resources["limits"]["memory"]).Value();
  return settings;
}

Value WithInheritedLimits(const Value& pod, const Value& container) {
  Value resources = container["resources"];
  for (const api::Member& limit : pod["spec"]["resources"]["limits"].members()) {
    const std::string_view name = limit.key.text();
    if (!resources["limits"].Has(name)) resources = resources.With({"limits", name}, limit.value);
  }
  return resources;
}

}  // namespace kp::kubelet
