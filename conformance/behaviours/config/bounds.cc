#include "conformance/behaviours/config/bounds.h"

#include <algorithm>

namespace kp::conformance {

namespace {

// Kubernetes' admission has its own copy of the quotas, which follows the watch cache. Once it enforces a quota that
// was created later, it also knows the earlier ones.
void AwaitQuotaAdmission(Context& t) {
  const std::string name = "later-" + t.random().NameSuffix(5);
  t.MustCreate(client::kResourceQuotas, Named(name).With({"spec", "hard", "count/limitranges"}, "0"));
  t.Eventually("admission enforces a later quota", [&] {
    const auto made = t.Create(client::kLimitRanges, Named(name), {.dry_run = true});
    return !made.ok() && t.Says(made.error().message(), "exceeded quota: " + name);
  });
  t.MustDelete(client::kResourceQuotas, name);
}

}  // namespace

void NeedNoDefaultResources(Context& t) {
  if (!IsRemote(t)) return;
  const Value made = t.Must(t.Create(client::kPods, Pod("plain"), {.dry_run = true}), "create a pod");
  if (!ContainerOf(made, "c")["resources"].empty())
    t.NotApplicable(reports::Inferred(
        "mutating-admission",
        "a container has resources that it did not ask for, as when admission gives containers default resources"));
}

void LimitUse(Context& t, const std::string& name, const Value& hard, const Value& spec) {
  t.MustCreate(client::kResourceQuotas, Named(name).With("spec", spec.With("hard", hard)));
  AwaitKnown(t, client::kResourceQuotas, [&](const Value& quota) {
    return NameOf(quota) == name && quota["status"]["hard"] == quota["spec"]["hard"] &&
           quota["status"]["used"].size() == hard.size();
  });
}

Value HeadlessService(std::string_view name) { return Named(name).With({"spec", "clusterIP"}, "None"); }

void CreateCountableService(Context& t, const Value& service) {
  t.MustCreate(client::kServices, service.With({"spec", "selector", "app"}, "none"));
  t.Eventually("the Service " + NameOf(service) + " has an EndpointSlice", [&] {
    return !t.MustList(client::kEndpointSlices, {"kubernetes.io/service-name=" + NameOf(service)}).empty();
  });
}

void AwaitKnown(Context& t, const client::Resource& resource, const std::function<bool(const Value&)>& holds) {
  t.Eventually("the API server's cache has the current " + resource.plural, [&] {
    const auto known = t.List(resource, {.resource_version = "0"});
    return known.ok() && std::ranges::any_of((*known)["items"].items(), holds);
  });
  if (resource == client::kResourceQuotas && HasStockApiserver(t)) AwaitQuotaAdmission(t);
}

}  // namespace kp::conformance
