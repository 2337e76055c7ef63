#include "bindings/cli/conform/run_summary.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <string>

#include "bindings/cli/invocation/judging_flags.h"
#include "conformance/engine/declarations.h"
#include "conformance/engine/explorations.h"
#include "conformance/engine/failure_list.h"
#include "conformance/engine/health_output.h"
#include "reference/base/strings.h"
#include "reports/changes.h"
#include "reports/literal_text.h"

namespace kp::cli {
namespace {

using reports::Outcome;
using reports::RunRecord;

// The report has all of them.
void PrintChanges(const RunRecord& run) {
  constexpr size_t kShownTests = 10;
  constexpr size_t kShownColumns = 200;
  for (const reports::ChangeGroup& group : reports::GroupChanges(run)) {
    std::printf("%s:\n", group.title.c_str());
    for (size_t i = 0; i < std::min(group.tests.size(), kShownTests); ++i) {
      const auto& [name, reason] = group.tests[i];
      std::printf("  %s%s%s\n", name.c_str(), reason.empty() ? "" : ": ",
                  reports::Printable(reason.substr(0, kShownColumns)).c_str());
    }
    if (group.tests.size() > kShownTests) std::printf("  and %zu more\n", group.tests.size() - kShownTests);
  }
}

}  // namespace

void PrintSummary(const conformance::ConformResult& ended) {
  const RunRecord& run = ended.run;
  if (ended.health) std::printf("%s", conformance::HealthTable(*ended.health).c_str());
  std::printf("%s%s", conformance::ListObstacles(run).c_str(),
              conformance::DescribeEntries(AcceptedFindings(), run).c_str());
  PrintChanges(run);
  std::printf("%s%s%s", ended.load.c_str(), ended.faults.Table().c_str(),
              conformance::DescribeExplorations(run, IsVerbose()).c_str());
  for (const std::string& backend : run.backends) {
    std::map<Outcome, int> counts;
    for (const reports::TestResult& result : run.results) {
      if (result.backend == backend) ++counts[result.outcome];
    }
    std::vector<std::string> parts;
    for (const auto& [outcome, number] : counts) {
      parts.push_back(std::to_string(number) + " " + std::string(reports::OutcomeName(outcome)));
    }
    std::printf("%-8s %s\n", (backend + ":").c_str(), Join(parts, ", ").c_str());
  }
  const auto applies = [](const reports::TestResult& result) { return result.outcome != Outcome::kNotApplicable; };
  if (!run.results.empty() && std::ranges::none_of(run.results, applies)) {
    const auto is_of_store = [](const reports::TestResult& result) { return result.id.starts_with("store/"); };
    std::printf("nothing was checked; the report says why%s\n",
                std::ranges::all_of(run.results, is_of_store)
                    ? ". To test only the store, use --etcd-endpoints or --etcd"
                    : "");
  }
  if (ended.tls_worlds > 0) std::printf("%d simulated clusters used real TLS on every connection\n", ended.tls_worlds);
  if (!run.mutant.empty())
    std::printf("mutant %s was enabled: this run tests the tests, not a cluster\n", run.mutant.c_str());
  if (!run.aborted.empty()) std::printf("aborted: %s\n", run.aborted.c_str());
  if (ended.covers_whole_pages) std::printf("documentation: %s\n", reports::Describe(run.documentation.counts).c_str());
  std::fflush(stdout);
}

}  // namespace kp::cli
