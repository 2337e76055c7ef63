// What the results of a run show about each documented statement.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>

#include "conformance/selection.h"
#include "conformance/statements.h"
#include "reports/documentation.h"
#include "reports/results.h"

namespace kp::conformance {

class StatementResults {
 public:
  struct Result {
    reports::Standing standing = reports::Standing::kNoTest;
    std::string_view behaviour = {};  // one whose result has decided it
  };

  // All arguments must outlive it.
  StatementResults(const reports::RunRecord& run, const Ledger& ledger, const Citations& citations);

  // A statement that repeats another one has the result of that one, unless its own tests show more.
  Result Of(const Statement& statement) const;
  reports::DocumentationResult OfPages(const NameSet& pages) const;

 private:
  Result OfId(std::string_view id) const;

  const Ledger& ledger_;
  const Citations& citations_;
  std::map<std::string_view, Result> shown_;
  std::map<std::string_view, bool> applies_;  // by behaviour: whether any of its results is not "not applicable"
};

// Whether the selection is of whole pages, or of all behaviours. Only then do its counts describe the cluster.
bool CoversWholePages(const Selection& selection);

// Fills in `run.documentation`: for the selected pages, or else for those that the selected behaviours cite.
void AddDocumentation(const Selection& selection, reports::RunRecord& run);

// `--basis documentation` also selects tests that check more than is documented. This takes the verdict from such a
// test if it has failed outside of its citations.
void ExcuseUndocumented(const Selection& selection, reports::TestResult& result);

}  // namespace kp::conformance
