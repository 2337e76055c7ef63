#include "conformance/engine/baseline.h"

#include <algorithm>
#include <string_view>

#include "conformance/catalogue.h"
#include "conformance/engine/declarations.h"
#include "conformance/engine/failure_cause.h"
#include "conformance/engine/python_tests.h"
#include "reference/base/strings.h"
#include "reports/changes.h"
#include "reports/conformance_claim.h"
#include "reports/literal_text.h"
#include "reports/reason.h"
#include "reports/run_kind.h"

namespace kp::conformance {
namespace {

using reports::Outcome;
using reports::RunRecord;
using reports::TestResult;

constexpr std::string_view kAsInBaseline = "failed in the baseline too: ";

Status Unusable(const std::string& why) { return {Code::kInvalidArgument, reports::Printable(why)}; }

std::string FirstLineOf(std::string_view text) { return std::string(text.substr(0, text.find('\n'))); }

bool IsUnexamined(const TestResult& result) {
  return IsDoubtfulFailure(result) && result.reason == reports::Reason::kUnexamined;
}
bool IsFailure(const TestResult& result) {
  return result.outcome == Outcome::kFail || result.outcome == Outcome::kExpectedFailure || IsUnexamined(result);
}
bool IsJudged(const TestResult& result) { return IsFailure(result) || result.outcome == Outcome::kPass; }
bool HasNoTest(const TestResult& result) { return result.reason == reports::Reason::kUntested; }

// Leaving out --slow or --allow-disruptive narrows the selection, as --skip does.
bool IsDeselected(const TestResult& result) { return result.lacking == "fast-time" || result.lacking == "disruption"; }

// The message as the test gave it.
std::string_view OwnMessage(const TestResult& result) {
  return result.failure.empty() ? result.message : result.failure;
}

// The same failure in another run has the same fingerprint.
reports::Finding CauseAsFinding(const TestResult& result) {
  return {
      .rule = result.id, .object = result.test, .field = CauseOf(result, OwnMessage(result)), .check = result.backend};
}

// "10.0.0.1:6443" of "v1.34.3 at 10.0.0.1:6443, as user jane".
// text of: the key `server` of stored results
std::string_view AddressIn(std::string_view server) {
  const size_t at = server.find(" at ");
  if (at == std::string_view::npos) return "";
  server.remove_prefix(at + 4);
  return server.substr(0, server.find(','));
}

Status CheckUsable(const RunRecord& earlier, const RunRecord& run) {
  if (const reports::RunKind kind = reports::KindOf(earlier); kind != reports::RunKind::kConformance) {
    return Unusable("it is a report of " + reports::NameOf(earlier) + ", not of conform");
  }
  if (!earlier.aborted.empty()) return Unusable("that run ended early: " + FirstLineOf(earlier.aborted));
  if (earlier.mutant != run.mutant) return Unusable("that run and this one do not have the same mutant");
  // Its failures would excuse the same outage, or whatever comes after it.
  if (const auto outage = std::ranges::find_if(earlier.results, reports::IsOutage); outage != earlier.results.end()) {
    return Unusable("the cluster was broken in that run: " + FirstLineOf(outage->message));
  }
  for (const std::string& backend : run.backends) {
    if (std::ranges::count(earlier.backends, backend) > 0) continue;
    return Unusable("that run was on " + Join(earlier.backends, " and ") + ", not on " + backend);
  }
  if (!reports::CountOutcomes(earlier).contains(Outcome::kPass)) return Unusable("no test passed in that run");
  const std::string too_many = reports::TooManyInconclusive(earlier);
  return too_many.empty() ? Status::Ok() : Unusable("in that run, " + too_many);
}

struct Tally {
  std::set<std::string_view> ids;
  std::map<std::string, int> reasons;

  void Add(const TestResult& result) {
    if (ids.insert(result.id).second) ++reasons[FirstLineOf(result.message)];
  }
  // "3 behaviours no longer run (2 of them: REASON)".
  std::string Text(std::string_view one, std::string_view many) const {
    const auto& [reason, count] = *std::ranges::max_element(reasons, {}, [](const auto& each) { return each.second; });
    if (ids.size() == 1) return std::string(*ids.begin()) + " " + std::string(one) + ": " + reason;
    return std::to_string(ids.size()) + " behaviours " + std::string(many) + " (" +
           (count == std::ssize(ids) ? "" : std::to_string(count) + " of them: ") + reason + ")";
  }
};

void LimitIfAny(reports::Claim& claim, size_t count, const std::string& predicate) {
  if (count > 0) claim.Limit(std::to_string(count) + " " + predicate);
}

}  // namespace

Result<RunBaseline> RunBaseline::Of(const RunRecord& earlier, const RunRecord& run) {
  if (Status usable = CheckUsable(earlier, run); !usable.ok()) return usable;
  RunBaseline baseline;
  baseline.tool_ = earlier.tool;
  baseline.server_ = earlier.server;
  baseline.started_ = earlier.started;
  for (const TestResult& result : earlier.results) {
    if (std::ranges::count(run.backends, result.backend) > 0) baseline.Add(result);
  }
  size_t known = 0;
  bool has_verdict = false;
  for (const reports::BehaviourNote& note : run.behaviours) {
    known += baseline.ids_.count(note.id);
    for (const std::string& backend : run.backends) {
      has_verdict = has_verdict || baseline.ShouldRun({.id = note.id, .backend = backend});
    }
  }
  if (known * 2 < run.behaviours.size()) {
    return Unusable("that run had only " + std::to_string(known) + " of the " + std::to_string(run.behaviours.size()) +
                    " selected behaviours; use a run with the same selection and shard");
  }
  if (!has_verdict) return Unusable("no selected behaviour had a verdict in that run");
  return baseline;
}

void RunBaseline::Add(const TestResult& result) {
  ids_.insert(result.id);
  Test& test = tests_[KeyOf(result)];
  test.should_run = test.should_run || IsJudged(result) || result.change == reports::kLost;
  if (!IsFailure(result)) return;
  test.failures.push_back({.fingerprint = reports::Fingerprint(CauseAsFinding(result))});
  test.failure = FirstLineOf(OwnMessage(result));
}

std::string RunBaseline::Introduction() const {
  if (tests_.empty()) return "baseline: there is none yet, so every failure counts";
  return reports::Printable("baseline: " + FormatRfc3339(started_) + ", " + tool_ +
                            (server_.empty() ? "" : ", " + server_));
}

const RunBaseline::Test* RunBaseline::FindFailed(const TestResult& result) const {
  const auto found = tests_.find(KeyOf(result));
  return found == tests_.end() || found->second.failures.empty() ? nullptr : &found->second;
}

// A behaviour that is left out as a whole has one result without a test's name, which stands for all of its tests.
bool RunBaseline::ShouldRun(const TestResult& result) const {
  if (const auto same = tests_.find(KeyOf(result)); same != tests_.end() && !result.test.empty()) {
    return same->second.should_run;
  }
  for (auto it = tests_.lower_bound({result.id, result.backend, ""}); it != tests_.end(); ++it) {
    const auto& [id, backend, name] = it->first;
    if (id != result.id || backend != result.backend) break;
    if (it->second.should_run) return true;
  }
  return false;
}

bool RunBaseline::Tolerates(const TestResult& result) const {
  const Test* test = result.outcome == Outcome::kFail || IsUnexamined(result) ? FindFailed(result) : nullptr;
  // The expiry of an expected failure would otherwise mean nothing.
  if (test == nullptr || result.reason == reports::Reason::kExpired) return false;
  return reports::FindAcceptance(test->failures, CauseAsFinding(result)).is_accepted();
}

void RunBaseline::MarkFailure(TestResult& result) const {
  if (Tolerates(result)) {
    result.change = reports::kSameFailure;
    result.outcome = Outcome::kExpectedFailure;
    reports::PutExcuse(result, kAsInBaseline);
    return;
  }
  result.change = reports::kNewFailure;
  const Test* test = FindFailed(result);
  if (test != nullptr) result.message += "\nin the baseline, it failed with: " + test->failure;
}

void RunBaseline::Mark(RunRecord& run) const {
  // An outage fails the run and explains the rest.
  if (tests_.empty() || std::ranges::any_of(run.results, reports::IsOutage)) return;
  std::set<Key> judged;
  std::set<Key> failed;
  std::set<std::pair<std::string, std::string>> judged_behaviours;
  for (const TestResult& result : run.results) {
    if (IsJudged(result)) judged.insert(KeyOf(result));
    if (IsJudged(result)) judged_behaviours.emplace(result.id, result.backend);
    if (IsFailure(result) || reports::IsFlaky(result)) failed.insert(KeyOf(result));
  }
  for (TestResult& result : run.results) {
    if (result.outcome == Outcome::kFail || IsUnexamined(result)) MarkFailure(result);
    if (result.outcome == Outcome::kPass && FindFailed(result) != nullptr && !failed.contains(KeyOf(result))) {
      result.change = reports::kRepaired;
    }
    // On the other backends, faults are expected to prevent verdicts.
    const bool is_missing =
        (result.outcome == Outcome::kInconclusive && result.backend == "remote") ||
        (result.outcome == Outcome::kNotApplicable && !reports::IsOutOfScope(result) && !IsDeselected(result));
    // The control has reproduced its failure, and such a test passes on the days on which it wins the race.
    if (result.reason == reports::Reason::kForeignWriter) continue;
    if (!is_missing || judged.contains(KeyOf(result))) continue;
    // While other tests of its behaviour run, only the test's own past counts.
    const auto own = tests_.find(KeyOf(result));
    const bool is_lost = judged_behaviours.contains({result.id, result.backend})
                             ? own != tests_.end() && own->second.should_run
                             : ShouldRun(result);
    if (is_lost) result.change = reports::kLost;
  }
}

void RunBaseline::AddToClaim(RunRecord& run) const {
  if (tests_.empty()) {
    run.claim.Limit("there is no baseline yet");
    return;
  }
  Tally lost;
  Tally inconclusive;
  std::map<std::string_view, std::set<std::string_view>> changed;
  for (const TestResult& result : run.results) {
    if (result.change == reports::kLost) (result.outcome == Outcome::kInconclusive ? inconclusive : lost).Add(result);
    changed[result.change].insert(result.id);
  }
  run.claim.statement += ", as far as it had them in the baseline";
  if (const size_t repaired = changed[reports::kRepaired].size(); repaired > 0) {
    run.claim.Needs("repaired since the baseline", {.count = static_cast<int64_t>(repaired)});
  }
  LimitIfAny(run.claim, changed[reports::kSameFailure].size(), "failed in the baseline too");
  if (!inconclusive.ids.empty()) {
    run.claim.Doubt(inconclusive.Text("no longer has a verdict", "no longer have a verdict"));
  }
  AddCoverage(run);
  if (!lost.ids.empty()) reports::RefuteRun(run, lost.Text("no longer runs", "no longer run"));
}

// The parts of either run that the comparison leaves out.
void RunBaseline::AddCoverage(RunRecord& run) const {
  std::set<std::string_view> selected;
  std::set<std::string_view> retired;
  std::set<std::string_view> unknown;
  for (const TestResult& result : run.results) {
    if (!IsDeselected(result)) selected.insert(result.id);
    const bool cannot_run = reports::IsOutOfScope(result) || HasNoTest(result);
    if (cannot_run && ShouldRun(result)) retired.insert(result.id);
    if (!cannot_run && !IsDeselected(result) && !reports::IsOutage(result) && !ids_.contains(result.id)) {
      unknown.insert(result.id);
    }
  }
  std::set<std::string_view> unselected;
  for (const auto& [key, test] : tests_) {
    const std::string& id = std::get<0>(key);
    if (!test.should_run || selected.contains(id)) continue;
    const bool exists = BuiltinCatalogue().entries.contains(id) || IsPythonTest(std::get<2>(key));
    (exists ? unselected : retired).insert(id);
  }
  LimitIfAny(run.claim, unknown.size(), "not in the baseline");
  LimitIfAny(run.claim, unselected.size(), "of the baseline not selected");
  LimitIfAny(run.claim, retired.size(), "of the baseline retired by this release of Kubernetes or kubeproof");
  const bool is_remote = run.backends == std::vector<std::string>{"remote"};
  if (is_remote && !run.server.empty() && AddressIn(run.server) != AddressIn(server_)) {
    run.claim.Limit("the baseline is of another server, " + std::string(AddressIn(server_)));
  }
}

bool IsUnsettled(const TestResult& result) {
  return result.outcome == Outcome::kFail || result.outcome == Outcome::kInconclusive ||
         result.change == reports::kLost || (result.outcome == Outcome::kSkipped && !HasNoTest(result));
}

}  // namespace kp::conformance
