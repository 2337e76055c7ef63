// The allocation in the status of a ResourceClaim.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

BEHAVIOUR("validation/resourceclaims/allocation-results") {
  const Value requests = Json(R"([{"name": "r", "exactly": {"deviceClassName": "gold"}}])");
  t.MustCreate(client::kResourceClaims, Named("a").With({"spec", "devices", "requests"}, requests));
  const auto allocated = [](std::string_view field, const Value& value) {
    const Value result = Json(R"({"request": "r", "driver": "example.com", "pool": "p", "device": "d"})");
    return Value().With({"status", "allocation", "devices", "results"}, Arr({result.With(field, value)}));
  };
  const Changed status{client::kResourceClaims, "a", "status"};
  ExpectAccepted(t, status, {{"no admin access", allocated("adminAccess", false)}});
  ExpectRefused(t, status,
                {{"admin access in an ordinary namespace", allocated("adminAccess", true),
                  "status.allocation.devices.results[0].adminAccess", kForbidden},
                 {"a share ID that is not a UUID", allocated("shareID", "a"),
                  "status.allocation.devices.results[0].shareID", "", 37}});
}

}  // namespace kp::conformance
