// Known deviations of other servers, so that a run only fails for new ones.
//
//   - id: store/compaction/keeps-the-deletion-at-its-revision
//     target: "3.4.0-3.4.35, 3.5"        # versions that the server gives: one, some or a whole series
//     seen: "3.4.23"                     # where it was seen; further words say when it shows, if not always
//     assertion: "the events: expected *, got []"  # or a list; how the message ends, as in known_assertions.h
//     reason: the tombstone at the compaction revision is dropped
//     link: https://github.com/etcd-io/etcd/issues/18089
//     expires: "2027-12-31"              # after that day it is a failure again
//
// Kept in conformance/expected/*.yaml, embedded in the binary; `--extra-expected-failures FILE` adds the user's own,
// and `--expected-failures FILE` replaces them. The embedded ones do not expire, and their target has an open end, as
// in "1.29-", until a release has been seen to pass. Each of them has an assertion. A user's entry without one matches
// every failure of its test.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/catalogue.h"
#include "reference/base/status.h"
#include "reference/base/time.h"
#include "reports/results.h"

namespace kp::conformance {

struct KnownDeviation {
  std::string id;
  std::string target;
  std::string reason;
  std::string link;
  std::string expires;  // "2027-12-31", the last day; "" for an embedded one
  std::string seen;
  std::vector<std::string> assertions;
  // A pass fails the run if the user has listed the deviation, and is no news if the bug does not always show.
  enum class Pass : unsigned char { kFailure, kNews, kUsual };
  Pass pass = Pass::kFailure;
};

// Whether "3.4.0-3.4.35, 3.5" has a version: "3.4.23" and "3.5.1", not "3.6.0". "3.5-" has each 3.x from 3.5.0 on.
bool HasVersion(std::string_view target, std::string_view version);

// The error lists all that is wrong: a key that is missing, repeated, unknown or no text, an id that is not in the
// catalogue.
Result<std::vector<KnownDeviation>> ParseDeviations(std::string_view file, std::string_view yaml,
                                                    const Catalogue& catalogue = BuiltinCatalogue());

// Whether an entry of the user's list applies to a server of this version. It does if the version is unknown (""), or
// if its target is no list of versions, such as "our cluster".
bool AppliesTo(const KnownDeviation& deviation, std::string_view version);

// Those in the binary for this version.
std::vector<KnownDeviation> BuiltinDeviations(std::string_view version);

// Turns a failure into an expected one if an entry of its test matches each of its failed checks, and treats a pass as
// KnownDeviation::pass says.
void ApplyDeviations(const std::vector<KnownDeviation>& expected, WallTime now, reports::TestResult& result);

}  // namespace kp::conformance
