// The claim of a whole audit, from the results of its checks.
#include <algorithm>

#include "chaos/audit/workloads/verdict.h"
#include "reference/base/strings.h"
#include "reports/verdict.h"

namespace kp::chaos::audit {

using reports::Claim;
using reports::Outcome;

namespace {

// Returns each text once, after the names of the checks that have it.
std::vector<std::string> WithChecks(const std::vector<std::pair<Check, std::string>>& texts) {
  std::vector<std::string> lines;
  for (const auto& [first, text] : texts) {
    std::vector<std::string> names;
    for (const auto& [check, same] : texts) {
      if (same == text) names.push_back(NameOf(check));
    }
    if (names.front() == NameOf(first)) lines.push_back(Join(names, ", ") + ": " + text);
  }
  return lines;
}

std::string LimitOfTraffic(const std::optional<TrafficRequest>& request, const TrafficSpec& traffic) {
  const std::string tested = request ? "only " + request->ToString() + " was tested; " : "";
  if (request && request->is_query) return tested + "lost work was noticed only as far as the query shows it";
  if (traffic.protocol == Protocol::kCommand) return tested + "data was checked only as far as the command reads it";
  if (traffic.connections == "both") return tested + "data was not checked";
  return tested + "only " + traffic.connections + " connections were tested; data was not checked";
}

void AddLimits(const std::vector<CheckResult>& results, const TrafficSpec& traffic, Claim& claim) {
  std::vector<std::string> left_out;
  std::vector<std::pair<Check, std::string>> limits;
  for (const CheckResult& result : results) {
    if (result.outcome == Outcome::kSkipped) left_out.push_back(NameOf(result.check));
    if (result.outcome == Outcome::kSkipped && result.message.ends_with(kExceedsBudget))
      limits.emplace_back(result.check, "left out, to keep within --budget");
    if (result.outcome == Outcome::kNotApplicable)
      limits.emplace_back(result.check, "not applicable, because " + result.message);
    for (const std::string& limit : result.claim.limits) limits.emplace_back(result.check, limit);
  }
  for (const std::string& limit : WithChecks(limits)) claim.Limit(limit);
  if (!left_out.empty()) claim.Limit("not checked: " + Join(left_out, ", "));
  claim.Limit(LimitOfTraffic(RequestOf(results), traffic));
}

}  // namespace

std::optional<TrafficRequest> RequestOf(const std::vector<CheckResult>& results) {
  for (const CheckResult& result : results) {
    if (result.observed.request) return result.observed.request;
  }
  return std::nullopt;
}

Claim ClaimOf(const std::vector<CheckResult>& results, const TrafficSpec& traffic) {
  Claim claim("the workload keeps serving under each fault");
  int64_t passed = 0;
  int64_t accepted = 0;
  Measurement sum;
  std::vector<std::pair<Check, std::string>> doubts;
  for (const CheckResult& result : results) {
    if (result.outcome == Outcome::kInconclusive) doubts.emplace_back(result.check, result.message);
    const bool is_accepted = result.outcome == Outcome::kExpectedFailure;
    if (!is_accepted && !reports::Decide(result.claim).passed()) continue;
    ++(is_accepted ? accepted : passed);
    sum.requests += result.observed.measured.requests;
    sum.failed += result.observed.measured.failed;
  }
  for (const std::string& doubt : WithChecks(doubts)) claim.Doubt(doubt);
  const std::string how = accepted == 0 ? " passed" : " passed or had only accepted findings";
  claim.Needs("checks" + how, {.count = passed + accepted, .one = "check" + how});
  if (passed + accepted > 0) {
    claim.Needs(traffic.unit() + " succeeded during them, and " + std::to_string(sum.failed) + " failed",
                {.count = sum.requests - sum.failed});
  }
  claim.allows_inconclusive = true;  // each of them is a doubt
  AddLimits(results, traffic, claim);
  return claim;
}

}  // namespace kp::chaos::audit
