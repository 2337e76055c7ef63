// The claim of a run of the catalogue, and the rules by which such a run does not pass although no behaviour has
// failed.
#pragma once

#include <string>
#include <string_view>

#include "reports/claim.h"
#include "reports/results.h"

namespace kp::reports {

// A failed result whose ID starts with this is not that of a behaviour, but a component that does not work.
inline constexpr std::string_view kOutagePrefix = "cluster/health/";

inline bool IsOutage(const TestResult& result) { return result.id.starts_with(kOutagePrefix); }

// Describes a run in which more than 5 % of the tests that ran on `remote` are inconclusive; "" for any other run. Up
// to three are tolerated unless they outnumber the tests that passed. The other backends inject faults that are
// expected to prevent verdicts.
std::string TooManyInconclusive(const RunRecord& run);

// The part of the claim that follows from the results alone. The caller describes the results that `is_explained`
// selects.
Claim ConformanceClaim(const RunRecord& run, bool (*is_explained)(const TestResult&) = nullptr);

}  // namespace kp::reports
