// Ranges of addresses that an administrator adds for Services.
#include "conformance/behaviour.h"
#include "conformance/behaviours/objects.h"

namespace kp::conformance {

using client::kIPAddresses;
using client::kServiceCIDRs;
using client::kServices;

BEHAVIOUR("services/address/ranges-can-be-added") {
  constexpr char kAddress[] = "10.201.77.9";
  const Value service = Service("s", Obj({{"app", "web"}})).With({"spec", "clusterIP"}, kAddress);
  t.Cite("08f2af318f af25750c95 b1f20689d6 f17ab3036b");
  t.ExpectError(t.Create(kServices, service), 422, "Invalid");
  const std::string range = t.UniqueName("range");
  t.Cite("08f2af318f af25750c95 b1f20689d6 e94cd34d50 f17ab3036b");
  t.MustCreate(kServiceCIDRs, Named(range).With("spec", Obj({{"cidrs", Arr({"10.201.77.0/24"})}})));
  t.EventuallyObject(kServiceCIDRs, range, "it is ready",
                     [](const Value& now) { return HasCondition(now, "Ready", "True"); });
  t.Eventually("a Service can have an address of it", [&] { return t.Create(kServices, service).ok(); });
  t.Cite("08f2af318f 9700b923e7 a493414490 ccab23e484 e94cd34d50");
  const Value address = t.EventuallyObject(kIPAddresses, kAddress, "the address is an object",
                                           [](const Value& now) { return !now.is_null(); });
  t.ExpectEq(address["spec"]["parentRef"]["name"], "s", "who has it");
  t.Cite("e94cd34d50");
  t.Step("delete the range");
  t.MustDelete(kServiceCIDRs, range);
  t.Cite("dce9887e51 e94cd34d50");
  t.EventuallyObject(kServiceCIDRs, range, "it waits for the Service",
                     [](const Value& now) { return HasCondition(now, "Ready", "False"); });
  t.MustDelete(kServices, "s");
  t.EventuallyGone(kIPAddresses, kAddress);
  t.Cite("0455675f15 dce9887e51 e94cd34d50");
  t.EventuallyGone(kServiceCIDRs, range, 60s);
}

BEHAVIOUR("services/address/a-range-that-another-covers-can-be-deleted") {
  const std::string narrow = t.UniqueName("range");
  const std::string wide = t.UniqueName("range");
  for (const auto& [name, cidr] : {std::pair(narrow, "10.201.78.0/25"), {wide, "10.201.78.0/24"}}) {
    t.MustCreate(kServiceCIDRs, Named(name).With({"spec", "cidrs"}, Arr({cidr})));
    t.EventuallyObject(kServiceCIDRs, name, "it is ready",
                       [](const Value& now) { return HasCondition(now, "Ready", "True"); });
  }
  const Value service = Service("s", Obj({{"app", "web"}})).With({"spec", "clusterIP"}, "10.201.78.9");
  t.Eventually("a Service has an address of both", [&] { return t.Create(kServices, service).ok(); });
  t.MustDelete(kServiceCIDRs, narrow);
  t.Cite("dce9887e51");
  t.EventuallyGone(kServiceCIDRs, narrow, 60s);
  t.EndCitation();
  t.MustDelete(kServices, "s");
  t.MustDelete(kServiceCIDRs, wide);
  t.EventuallyGone(kServiceCIDRs, wide, 60s);
}

}  // namespace kp::conformance
