// The rights that are needed for the parts of a ResourceClaim's status.
#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/certificates.h"
#include "conformance/behaviours/auth/grants.h"

namespace kp::conformance {

using client::kResourceClaims;

BEHAVIOUR("auth/devices/each-part-of-a-claim-status-has-its-right") {
  const Value request = Obj({{"name", "r"}, {"exactly", Obj({{"deviceClassName", "gold"}})}});
  t.MustCreate(kResourceClaims, Named("a").With({"spec", "devices", "requests"}, Arr({request})));
  const std::string user = NewUser(t, "driver");
  const auto right = [](const char* verb, const char* resource) {
    return Rule({verb}, {"resource.k8s.io"}, {resource});
  };
  const Value for_any_node = right("arbitrary-node:patch", "resourceclaims/driver");
  GrantEverywhere(t, user,
                  Arr({right("get", "resourceclaims"), right("patch", "resourceclaims/status"),
                       right("associated-node:patch", "resourceclaims/driver"),
                       for_any_node.With("resourceNames", Arr({"other.example.com"}))}));
  AwaitMayGet(t, user, {kResourceClaims, t.ns(), "a", ""}, true, "the user may write the status");
  const auto expect_need = [&](const Value& status, const Value& rule) {
    const auto write = [&] {
      Context::ApiResult result = Value();
      t.As({.user = user}, [&] {
        result = t.Patch(kResourceClaims, "a", client::PatchType::kMerge, Obj({{"status", status}}), "status");
      });
      return result;
    };
    t.ExpectInvalid(write(), "status", rule["resources"][0].AsString());
    GrantEverywhere(t, user, Arr({rule}));
    t.Eventually("the right for " + rule["resources"][0].str() + " permits it", [&] { return write().ok(); });
  };
  const Value device = Obj({{"driver", "example.com"}, {"pool", "p"}, {"device", "d"}});
  expect_need(Value().With({"allocation", "devices", "results"}, Arr({device.With("request", "r")})),
              right("patch", "resourceclaims/binding"));
  expect_need(Obj({{"devices", Arr({device})}}), for_any_node.With("resourceNames", Arr({"example.com"})));
}

}  // namespace kp::conformance
