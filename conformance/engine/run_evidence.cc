#include "conformance/engine/run_evidence.h"

#include <algorithm>
#include <map>
#include <set>

#include "conformance/engine/declarations.h"
#include "conformance/engine/explorations.h"
#include "conformance/engine/python_tests.h"
#include "conformance/guest/guest_run.h"
#include "conformance/guest/refusal.h"
#include "conformance/test_image.h"
#include "reports/conformance_claim.h"
#include "reports/reason.h"

namespace kp::conformance {
namespace {

using conformance::Entry;
using reports::Outcome;
using reports::TestResult;

// Null for a result that is not that of a behaviour.
const Entry* EntryOf(const TestResult& result) {
  const auto& entries = BuiltinCatalogue().entries;
  const auto found = entries.find(result.id);
  return found == entries.end() ? nullptr : &found->second;
}

bool HasVerdict(const TestResult& result) {
  return result.outcome == Outcome::kPass || result.outcome == Outcome::kFail ||
         result.outcome == Outcome::kExpectedFailure;
}

// Whether the test has failed, and a control or the user's declaration has shown another cause than a bug.
bool IsSetAside(const TestResult& result) {
  return result.outcome == Outcome::kNotApplicable && !result.failure.empty();
}

bool HasNoNodes(const TestResult& result) {
  return result.lacking == "nodes" || result.lacking == "nodes>=1" ||
         (result.lacking == "dns" && result.backend == "remote");
}

// Whether the test was left out because the cluster cannot run the tests' pods, and not for a need of its own.
bool LacksPods(const TestResult& result) {
  const Entry* entry = EntryOf(result);
  if (result.outcome != Outcome::kNotApplicable) return false;
  using enum reports::Reason;
  const reports::Reason reason = result.reason;
  if (reason == kNoImage || reason == kNoPods || reason == kNoPodsByPolicy || reason == kNoPodsByPermission ||
      HasNoNodes(result))
    return true;
  const bool is_prevented = reason == kPolicy || reason == kPolicyOfPods || reason == kPermission;
  return is_prevented && entry != nullptr && RunsPods(*entry);
}

// The behaviours that run pods, by what became of them.
struct PodTests {
  std::set<std::string_view> judged;
  std::set<std::string_view> left_out;
  std::string reason;  // the most frequent one for leaving them out
  bool lack_image = false;
};

PodTests CountPodTests(const reports::RunRecord& run) {
  PodTests tests;
  for (const TestResult& result : run.results) {
    const Entry* entry = EntryOf(result);
    if (entry != nullptr && RunsPods(*entry) && HasVerdict(result)) tests.judged.insert(result.id);
  }
  std::map<std::string, int> reasons;
  for (const TestResult& result : run.results) {
    const Entry* entry = EntryOf(result);
    if (entry == nullptr || tests.judged.contains(result.id)) continue;
    if (LacksPods(result)) {
      tests.left_out.insert(result.id);
      tests.lack_image |= result.reason == reports::Reason::kNoImage || HasNoNodes(result);
      ++reasons[HasNoNodes(result) ? "no node is ready and schedulable"
                                   : result.message.substr(0, result.message.find('\n'))];
    }
  }
  const auto count = [](const auto& reason) { return reason.second; };
  if (!reasons.empty()) tests.reason = std::ranges::max_element(reasons, {}, count)->first;
  return tests;
}

void AddPods(const ClusterShape& shape, const reports::RunRecord& run, reports::Claim& claim) {
  const PodTests tests = CountPodTests(run);
  const bool is_remote = std::ranges::count(run.backends, "remote") > 0;
  // A few verdicts remain if a policy happens to admit the pods of some tests.
  const bool has_hardly_any = tests.judged.size() * 10 < tests.left_out.size();
  const bool needs_consent = is_remote && has_hardly_any && !shape.allow_no_pods;
  constexpr char kWithoutThem[] = "; to pass without tests that run pods, add --allow-no-pods";
  if (tests.left_out.empty()) return;
  const std::string text = std::to_string(tests.left_out.size()) + " with pods did not run, because " + tests.reason;
  // A user who names an image expects it to be used.
  if (shape.image.is_named && (tests.lack_image || tests.judged.empty())) {
    claim.Doubt(text);
  } else {
    needs_consent ? claim.Doubt(text + kWithoutThem) : claim.Limit(text);
  }
}

void AddAddOn(const std::string& add_on, const reports::RunRecord& run, reports::Claim& claim) {
  reports::Amount tests{.one = "test of the required add-on " + add_on + " has a verdict"};
  for (const TestResult& result : run.results) {
    const Entry* entry = EntryOf(result);
    if (entry == nullptr || Needed(*entry, add_on) == 0) continue;
    ++tests.of;
    if (HasVerdict(result)) {
      ++tests.count;
    } else if (tests.why.empty() || LacksPods(result)) {
      tests.why = "of this obstacle: " + result.message;
    }
  }
  if (tests.of == 0) {
    claim.Limit("no selected behaviour tests the required add-on " + add_on);
  } else {
    claim.Needs("tests of the required add-on " + add_on + " have a verdict", tests);
  }
}

// Whether the cluster's owner has kept the test from a verdict, unlike a need of the test such as a second node.
bool IsPrevented(const TestResult& result) {
  using enum reports::Reason;
  constexpr reports::Reason kReasons[] = {
      kPolicy, kPolicyOfPods, kPermission, kPodSecurityLevel, kFixedPodSecurityLevel, kExemptUser, kApiNotServed};
  return IsSetAside(result) ||
         (result.outcome == Outcome::kNotApplicable && std::ranges::contains(kReasons, result.reason));
}

// A quick run has too few tests of each area, so they count together.
std::vector<std::string> GroupsOf(const ClusterShape& shape, const Entry& entry) {
  std::vector<std::string> groups = {shape.quick ? "the quick selection" : "the area " + std::string(entry.area())};
  for (const std::string& add_on : shape.required_add_ons) {
    if (Needed(entry, add_on) > 0) groups.push_back("the required add-on " + add_on);
  }
  return groups;
}

// Each of these tests has a cause other than a bug, but together they would hide a cluster that does not work.
void DoubtPreventedGroups(const ClusterShape& shape, const reports::RunRecord& run, reports::Claim& claim) {
  struct Group {
    std::set<std::string_view> judged;
    std::set<std::string_view> prevented;
  };
  std::map<std::string, Group> groups;
  for (const TestResult& result : run.results) {
    const Entry* entry = EntryOf(result);
    if (entry == nullptr || result.backend != "remote" || (shape.allow_no_pods && LacksPods(result))) continue;
    for (const std::string& name : GroupsOf(shape, *entry)) {
      if (HasVerdict(result)) groups[name].judged.insert(result.id);
      if (IsPrevented(result)) groups[name].prevented.insert(result.id);
    }
  }
  for (auto& [name, group] : groups) {
    std::erase_if(group.prevented, [&](std::string_view id) { return group.judged.contains(id); });
    if (group.prevented.size() <= group.judged.size()) continue;
    claim.Doubt("in " + name + ", the cluster's configuration has set " + std::to_string(group.prevented.size()) +
                " of " + std::to_string(group.prevented.size() + group.judged.size()) +
                " behaviours aside; to pass without them, add --skip");
  }
}

// Injected faults are meant to take some answers, and ConformanceClaim limits those.
void DoubtInconclusive(const ClusterShape& shape, const reports::RunRecord& run, reports::Claim& claim) {
  std::set<std::string_view> judged;
  for (const TestResult& result : run.results) {
    if (HasVerdict(result) && result.backend == "remote") judged.insert(result.id);
  }
  std::set<std::string> ids;
  for (const TestResult& result : run.results) {
    if (result.outcome != Outcome::kInconclusive || EntryOf(result) == nullptr) continue;
    // The release and the undeclared settings have doubts of their own.
    if (result.reason == reports::Reason::kUnjudgedRelease || !result.lacking.empty()) continue;
    const bool is_missing = result.backend == "remote" && !shape.faults && !judged.contains(result.id);
    if (is_missing || IsDoubtfulFailure(result)) ids.insert(result.id);
  }
  if (ids.size() == 1) claim.Doubt(*ids.begin() + " has no verdict");
  if (ids.size() > 1) claim.Doubt(std::to_string(ids.size()) + " behaviours have no verdict, such as " + *ids.begin());
}

}  // namespace

void RunEvidence::Count(const TestResult& result) {
  const Entry* entry = EntryOf(result);
  if (entry == nullptr || result.outcome != Outcome::kPass) return;
  ++passed_;
  const auto is_effect = [](const reports::TimelineEntry& event) { return event.object == kFaultsBit; };
  // A test that injects its own faults runs without those of an experiment, and passes under one only after an effect.
  const bool met_faults = shape_.experiment.empty()
                              ? BreaksByItself(*entry) || std::ranges::any_of(result.timeline, is_effect)
                              : !BreaksByItself(*entry);
  passed_under_faults_ += met_faults ? 1 : 0;
}

reports::Claim RunEvidence::ClaimOf(const reports::RunRecord& run, const TestSettings& settings) const {
  reports::Claim claim =
      reports::ConformanceClaim(run, [](const TestResult& result) { return LacksPods(result) || IsSetAside(result); });
  AddPods(shape_, run, claim);
  DoubtPreventedGroups(shape_, run, claim);
  if (run.aborted.empty()) DoubtInconclusive(shape_, run, claim);
  AddPythonEvidence(run, claim);
  QualifyByExplorations(run, claim);
  if (const auto count = std::ranges::count_if(run.results, IsSetAside); count > 0) {
    claim.Limit(std::to_string(count) + " failed in a way that the cluster's configuration explains");
  }
  if (!settings.rules.fallback.empty()) claim.Limit(settings.rules.fallback);
  if (!shape_.image.is_named && IsBusybox(settings.image.name)) {
    claim.Limit("pods ran busybox, because the nodes do not have the test image");
  }
  for (const std::string& add_on : shape_.required_add_ons) AddAddOn(add_on, run, claim);
  if (shape_.faults || !shape_.experiment.empty()) {
    const std::string faults = shape_.faults ? "a fault" : "a fault of the experiment";
    claim.statement += " under faults";
    claim.Needs("passing tests met " + faults + " that had an effect",
                {.count = passed_under_faults_, .of = passed_, .one = "test met " + faults + " that had an effect"});
  }
  return claim;
}

}  // namespace kp::conformance
