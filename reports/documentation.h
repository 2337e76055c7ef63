// The result of a run for each page of the Kubernetes documentation, as counts of its testable statements.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace kp::reports {

// What a run shows about one statement. If its tests disagree, the first of these counts.
enum class Standing : unsigned char {
  kFails,
  kContradicted,   // by a known bug of Kubernetes or of its documentation
  kHolds,          // its assertions passed, and they are known to fail on a cluster with a deliberate bug
  kUnproven,       // its assertions passed, but no deliberate bug is known to fail them
  kNotApplicable,  // its tests need something that the cluster lacks
  kNotRun,         // its tests were not selected, or had no verdict
  kNoTest,
};
// As in results.json, in the order above.
inline constexpr std::string_view kStandingNames[] = {"fails",          "contradicted", "holds",  "unproven",
                                                      "not-applicable", "not-run",      "no-test"};
inline std::string NameOf(Standing standing) { return std::string(kStandingNames[static_cast<size_t>(standing)]); }

using StatementCounts = std::map<std::string, int64_t>;  // by the name of a Standing

struct FailedStatement {
  std::string id;
  std::string section;  // an anchor, or the name of a field
  bool operator==(const FailedStatement&) const = default;
};

struct PageResult {
  std::string page;  // below https://kubernetes.io/docs/, or a type of the API, such as api/apps-v1/DeploymentSpec
  StatementCounts counts = {};
  std::vector<FailedStatement> failed = {};
  bool operator==(const PageResult&) const = default;
};

struct DocumentationResult {
  StatementCounts counts = {};  // a statement that repeats another one of these pages is not counted again
  std::vector<PageResult> pages = {};
  bool operator==(const DocumentationResult&) const = default;
};

// "120 of 200 statements hold; 2 fail; 78 have no test".
std::string Describe(const StatementCounts& counts);

}  // namespace kp::reports
