// The repair of EndpointSlices that mirror the Endpoints of a Service without a selector.
#include "conformance/behaviour.h"
#include "conformance/behaviours/absence.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {
namespace {

constexpr char kMirroredAddress[] = "192.0.2.7";

Value CreateManualEndpoints(Context& t) {
  const Value subset =
      Obj({{"addresses", Arr({Obj({{"ip", kMirroredAddress}})})}, {"ports", Arr({Obj({{"port", 8080}})})}});
  return t.MustCreate(client::kEndpoints, Named("manual").With("subsets", Arr({subset})));
}

// Returns the name of the slice.
std::string AwaitMirrorOf(Context& t, const Value& endpoints,
                          std::string_view what = "the Endpoints own one EndpointSlice, which has their address") {
  std::vector<Value> slices;
  t.Eventually(what, [&] {
    slices = t.MustList(client::kEndpointSlices, {.label_selector = "kubernetes.io/service-name=manual"});
    return slices.size() == 1 && ControllerOf(slices[0])["uid"].AsString() == UidOf(endpoints) &&
           slices[0]["endpoints"][0]["addresses"] == Arr({kMirroredAddress});
  });
  return NameOf(slices[0]);
}

}  // namespace

BEHAVIOUR("services/slices/edits-of-mirrored-ones-are-undone") {
  t.MustCreate(client::kServices, Service("manual", Value()));
  const Value endpoints = CreateManualEndpoints(t);
  const std::string slice = AwaitMirrorOf(t, endpoints);
  const Value edit = Obj({{"endpoints", Arr({Obj({{"addresses", Arr({"192.0.2.8"})}})})}});
  t.MustPatch(client::kEndpointSlices, slice, client::PatchType::kMerge, edit);
  AwaitMirrorOf(t, endpoints, "the edit is undone");
}

BEHAVIOUR("services/slices/mirror-endpoints-recreated-while-the-controller-was-away") {
  t.MustCreate(client::kServices, Service("manual", Value()));
  Value endpoints = CreateManualEndpoints(t);
  AwaitMirrorOf(t, endpoints);
  WhileAway(t, kControllers, [&] {
    t.MustDelete(client::kEndpoints, "manual");
    endpoints = CreateManualEndpoints(t);
  });
  AwaitMirrorOf(t, endpoints, "the new Endpoints own the only EndpointSlice");
}

}  // namespace kp::conformance
