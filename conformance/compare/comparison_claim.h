// The claim that two API servers answer alike, for each mode of `kubeproof conform compare`.
#pragma once

#include <cstdint>

#include "conformance/compare/field_report.h"
#include "properties/requests/campaign.h"
#include "reports/claim.h"
#include "reports/finding.h"

namespace kp::conformance {

struct SequencePlan {
  int sequences = 1;
  // Whether the user chose the requests. Random ones show something only if they get to write an object.
  bool is_chosen = false;
};

// The part of a finding that an acceptance file can match.
reports::Finding DifferenceWith(std::string_view signature);
// The same with the lines of `example` as its evidence.
reports::Finding DifferenceWith(std::string_view signature, std::string_view example, std::string replay);

reports::Claim ClaimOf(const requests::Tally& tally, const SequencePlan& plan);
reports::Claim ClaimOf(const FieldReport& report, const requests::SweepOptions& options);

}  // namespace kp::conformance
