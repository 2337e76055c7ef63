// The reader of the file of `conform compare --known`, which has the format of --accept or this one:
//
//   - difference: "wording: *"     # a signature
//     reason: messages are not compared
//   - request: "PATCH *"           # as requests::Describe prints it
//     at: body.message             # a place in the responses, or a list of places
//     first: "*strict decoding*"   # optional, as is `second`: the value of that server at the place
//     answer: '*"code":400*'       # optional in both forms: the whole response of the first server, as JSON
//     reason: the message shows the whole object
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "properties/requests/player.h"
#include "reports/acceptance.h"

namespace kp::conformance {

struct KnownDifferences {
  // These entries accept all differences of an exchange by its signature, as the findings of DifferenceWith.
  reports::Acceptance signatures;
  // Each of these accepts the difference at one place.
  reports::AcceptanceEntries places;
};

// Returns kInvalidArgument if the text is in neither format.
Result<KnownDifferences> ParseKnownDifferences(std::string_view yaml, WallTime now);

// Returns the reason why `known`, or else `accepted`, accepts a finding of DifferenceWith, or "".
std::string ExplainSignature(const KnownDifferences& known, reports::Acceptance& accepted, reports::Finding difference);

// Returns the reasons that accept all differences of the exchange, or none if any difference is not accepted.
std::vector<std::string> ExplainExchange(const KnownDifferences& known, reports::Acceptance& accepted,
                                         const requests::Exchange& exchange);

}  // namespace kp::conformance
