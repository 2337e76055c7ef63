// Known deviations of other servers, so that a run only fails for new ones.
//
//   - id: store/compaction/keeps-the-deletion-at-its-revision
//     target: "3.4.0-3.4.35, 3.5"        # versions that the server gives: one, some or a whole series
//     seen: "3.4.23"                     # where it was seen; further words say when it shows, if not always
//     assertion: "the events: expected *, got []"  # or a list; how the message ends, as in failed_checks.h
//     reason: the tombstone at the compaction revision is dropped
//     link: https://github.com/etcd-io/etcd/issues/18089
//     expires: "2027-12-31"              # after that day it is a failure again
//
// Kept in conformance/expected/*.yaml, embedded in the binary; `--extra-expected-failures FILE` adds the user's own,
// and `--expected-failures FILE` replaces them. The embedded ones do not expire, and their target has an open end, as
// in "1.29-", until a release has been seen to pass. Each of them has an assertion. A user's entry without one matches
// every failure of its test.
#pragma once

#include <string_view>

#include "conformance/catalogue.h"
#include "reference/base/status.h"
#include "reference/base/time.h"
#include "reports/acceptance.h"
#include "reports/results.h"

namespace kp::conformance {

// The error lists all that is wrong: a key that is missing, repeated, unknown or no text, an id that is not in the
// catalogue.
Result<reports::AcceptanceEntries> ParseDeviations(std::string_view file, std::string_view yaml,
                                                   const Catalogue& catalogue = BuiltinCatalogue());

// Returns the embedded entries for a server of this version.
reports::AcceptanceEntries BuiltinDeviations(std::string_view version);

// Turns a failure into an expected one if an entry of its test matches each of its failed checks, and treats a pass as
// a stale entry. A pass fails the run if the user has listed the test. It is news if the embedded list has it, unless
// that bug does not always show.
void ApplyDeviations(const reports::AcceptanceEntries& expected, WallTime now, reports::TestResult& result);

}  // namespace kp::conformance
