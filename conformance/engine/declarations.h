// The results that take the verdict from a run until the user settles them in the file of --accept. An entry either
// declares a setting of the cluster, or accepts the failure of one test:
//
//   - finding: setting
//     object: max-endpoints-per-slice
//     reason: The controller manager runs with --max-endpoints-per-slice=1000.
#pragma once

#include "reports/acceptance.h"
#include "reports/results.h"

namespace kp::conformance {

// Returns whether the test has failed, and has lost its verdict only because a cause other than a bug is suspected.
bool IsDoubtfulFailure(const reports::TestResult& result);
// Returns such a result as the test itself gave it.
reports::TestResult AsFailure(reports::TestResult result);

// Sets the tests of declared settings aside. A doubtful failure that the user has accepted becomes a failure again,
// which is then tolerated like any other.
void ApplyDeclarations(const reports::Acceptance& acceptance, reports::RunRecord& run);

// The following two take a run to which the declarations have been applied.
// Adds a doubt for the settings that are not declared.
void DoubtUndeclared(const reports::Acceptance& acceptance, const reports::RunRecord& run, reports::Claim& claim);
// Returns a risk for each setting and for each doubtful failure, with the entry that settles it.
reports::Findings FindingsToSettle(const reports::RunRecord& run);
// Returns those entries as one block for the terminal, without the ones that the user has already added.
std::string DescribeEntries(const reports::Acceptance& acceptance, const reports::RunRecord& run);

}  // namespace kp::conformance
