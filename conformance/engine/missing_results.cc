#include "conformance/engine/missing_results.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "reports/conformance_claim.h"

namespace kp::conformance {
namespace {

using reports::RunRecord;

constexpr char kUnfinished[] = "the run ended before this test could finish";

}  // namespace

void AddUnplanned(const std::vector<const Entry*>& entries, RunRecord& run) {
  for (const Entry* entry : entries) {
    for (const std::string& backend : run.backends) {
      run.results.push_back({.id = entry->id, .backend = backend, .seed = run.seed, .message = kUnfinished});
    }
  }
}

void AddUnfinished(const Plan& plan, const std::vector<int>& ended, RunRecord& run) {
  std::map<const BackendHost*, ClusterFacts> facts;
  for (size_t i = 0; i < plan.jobs.size(); ++i) {
    const int seeds = ended.empty() ? 0 : ended[i];
    if (seeds == plan.seeds) continue;
    reports::TestResult result = ResultOf(plan.At(i + static_cast<size_t>(seeds) * plan.jobs.size()).job);
    const BackendHost* host = plan.jobs[i].host;
    if (!facts.contains(host)) facts[host] = host->Facts();
    result.message =
        facts[host].is_blocked(*plan.jobs[i].entry) ? "not run, because the cluster is broken" : kUnfinished;
    if (plan.seeds > 1) {
      result.message += " (" + std::to_string(plan.seeds - seeds) + " of " + std::to_string(plan.seeds) + " seeds)";
    }
    run.results.push_back(std::move(result));
  }
}

void SortResults(RunRecord& run) {
  std::ranges::stable_sort(run.results, {}, [](const reports::TestResult& r) {
    const std::string_view id = reports::IsOutage(r) ? reports::kOutagePrefix : std::string_view(r.id);
    return std::tuple(id, std::string_view(r.test), std::string_view(r.backend), r.seed);
  });
}

void AddOutage(reports::TestResult outage, RunRecord& run) {
  run.behaviours.push_back({.id = outage.id,
                            .level = "must",
                            .given = "a cluster",
                            .when = "its components are checked one by one",
                            .then = "this component does its work"});
  run.results.push_back(std::move(outage));
}

}  // namespace kp::conformance
