// EndpointSlices that a deleted Service has left behind.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"
#include "conformance/behaviours/services/connections.h"

namespace kp::conformance {

BEHAVIOUR("services/slices/orphaned-ones-go-when-the-service-returns") {
  // An empty EndpointSlice does no harm, and may stay.
  t.KeepContainersAlive();
  t.MustCreate(client::kPods, Server("web"));
  const Value service =
      Named("web").With("spec", Obj({{"selector", Obj({{"app", "web"}})}, {"ports", Arr({Obj({{"port", 80}})})}}));
  const auto await_slices_of = [&](const Value& owner, const std::string& what) {
    t.Eventually(what, [&] {
      const std::vector<Value> slices =
          t.MustList(client::kEndpointSlices, {.label_selector = "kubernetes.io/service-name=web"});
      return !slices.empty() && std::ranges::all_of(slices, [&](const Value& slice) {
        return ControllerOf(slice)["uid"] == owner && !slice["endpoints"].empty();
      });
    });
  };
  await_slices_of(t.MustCreate(client::kServices, service)["metadata"]["uid"], "the Service has an EndpointSlice");
  t.MustDelete(client::kServices, "web", {.propagation = client::Propagation::kOrphan});
  t.EventuallyGone(client::kServices, "web");
  await_slices_of({}, "the EndpointSlice stays without an owner");
  await_slices_of(t.MustCreate(client::kServices, service)["metadata"]["uid"],
                  "only EndpointSlices of the new Service remain");
}

}  // namespace kp::conformance
