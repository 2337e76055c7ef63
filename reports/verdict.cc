#include "reports/verdict.h"

#include <algorithm>

#include "reference/base/strings.h"
#include "reports/conformance_claim.h"
#include "reports/literal_text.h"
#include "reports/run_kind.h"

namespace kp::reports {
namespace {

constexpr int kPassCode = 0;
constexpr int kFailCode = 1;
constexpr int kNoVerdictCode = 4;

constexpr size_t kMostReasonsShown = 4;
constexpr size_t kLongestReason = 300;

void AddOnce(const std::string& text, std::vector<std::string>& texts) {
  if (!text.empty() && std::ranges::count(texts, text) == 0) texts.push_back(text);
}

// The first line, cut at a space if it is long. The whole text is in the result or in the claim.
std::string Brief(std::string_view text) {
  text = text.substr(0, text.find('\n'));
  if (text.size() <= kLongestReason) return Printable(text);
  return Printable(text.substr(0, std::min(text.rfind(' ', kLongestReason), kLongestReason))) + " ...";
}

// "a/b failed: MESSAGE" for one result, and "3 checks failed: a/b, a/c, a/d" for several.
std::string Describe(const RunRecord& run, Outcome outcome) {
  std::vector<std::string> ids;
  const TestResult* first = nullptr;
  for (const TestResult& result : run.results) {
    if (result.outcome != outcome) continue;
    if (first == nullptr) first = &result;
    if (ids.empty() || ids.back() != result.id) AddOnce(result.id, ids);
  }
  if (first == nullptr) return "";
  if (ids.size() == 1) {
    return first->id + " " + std::string(Predicate(outcome)) + (first->message.empty() ? "" : ": " + first->message);
  }
  const std::string count = std::to_string(ids.size());
  if (ids.size() > 3) {
    ids.resize(3);
    ids.emplace_back("...");
  }
  return count + (KindOf(run) == RunKind::kConformance ? " behaviours " : " checks ") +
         (outcome == Outcome::kFail ? "failed: " : "are inconclusive: ") + Join(ids, ", ");
}

bool IsAccepted(const Finding& finding) { return !finding.accepted.empty(); }

Claim ClaimOfEarlierRelease(const RunRecord& run) {
  if (KindOf(run) == RunKind::kConformance) return ConformanceClaim(run);
  Claim claim("all checks pass");
  claim.Needs("checks passed", {.count = CountOutcomes(run)[Outcome::kPass], .one = "check passed"});
  return claim;
}

}  // namespace

int Verdict::exit_code() const { return passed() ? kPassCode : failed() ? kFailCode : kNoVerdictCode; }

std::string_view Verdict::word() const { return passed() ? "PASS" : failed() ? "FAIL" : "NO VERDICT"; }

std::string Verdict::Explanation() const {
  std::vector<std::string> parts;
  const size_t shown = passed() ? reasons_.size() : std::min(reasons_.size(), kMostReasonsShown);
  for (size_t i = 0; i < shown; ++i) parts.push_back(Brief(reasons_[i]));
  if (shown < reasons_.size()) parts.push_back("and " + std::to_string(reasons_.size() - shown) + " more");
  for (const std::string& limit : limits_) parts.push_back(Brief(limit));
  return Join(parts, "; ");
}

std::string Verdict::Line() const { return std::string(word()) + ": " + Explanation(); }

Verdict Decide(const Claim& claim) {
  Verdict verdict;
  for (const std::string& limit : claim.limits) AddOnce(limit, verdict.limits_);
  const bool is_complete = std::ranges::all_of(claim.evidence, &Evidence::suffices);
  std::vector<std::string> reasons;
  if (!claim.refutations.empty()) {
    verdict.outcome_ = Outcome::kFail;
    for (const std::string& refutation : claim.refutations) AddOnce(refutation, reasons);
    // A run that failed and also ended early may have more failures.
    for (const std::string& doubt : claim.doubts) AddOnce(doubt, verdict.limits_);
  } else if (!claim.doubts.empty() || !is_complete) {
    for (const std::string& doubt : claim.doubts) AddOnce(doubt, reasons);
    for (const Evidence& item : claim.evidence) AddOnce(item.suffices() ? "" : item.text, reasons);
  } else if (!claim.evidence.empty()) {
    verdict.outcome_ = Outcome::kPass;
    for (const Evidence& item : claim.evidence) AddOnce(item.text, reasons);
  } else {
    return verdict;
  }
  if (reasons.empty()) reasons.push_back(claim.statement);
  verdict.reasons_ = std::move(reasons);
  return verdict;
}

Verdict Combine(std::span<const Verdict> parts) {
  Claim claim("all parts pass");
  for (const Verdict& part : parts) {
    for (const std::string& reason : part.reasons()) {
      if (part.failed()) {
        claim.Refute(reason);
      } else {
        claim.Needs(part.passed(), reason, reason);
      }
    }
    for (const std::string& limit : part.limits()) claim.Limit(limit);
  }
  return Decide(claim);
}

Verdict VerdictOf(const RunRecord& run) {
  Claim claim = run.claim.statement.empty() ? ClaimOfEarlierRelease(run) : run.claim;
  for (const Finding& finding : run.findings) {
    if (finding.fails() && finding.rule != finding.result) claim.Refute(Sentence(finding));
  }
  // A claim that is refuted has described its failed results.
  if (const std::string failed = Describe(run, Outcome::kFail); !failed.empty() && claim.refutations.empty()) {
    claim.Refute(failed);
  }
  const auto failing = std::ranges::find_if(run.findings, &Finding::fails);
  if (failing != run.findings.end() && claim.refutations.empty()) claim.Refute(Sentence(*failing));
  if (const auto known = std::ranges::count_if(run.findings, IsAccepted); known > 0) {
    claim.Limit(std::to_string(known) + (known == 1 ? " finding was accepted" : " findings were accepted"));
  }
  const auto is_excused = [](const Finding& each) { return each.severity == Severity::kFailure && IsAccepted(each); };
  if (!run.mutant.empty() && claim.refutations.empty() && std::ranges::any_of(run.findings, is_excused)) {
    claim.Refute("accepted failures still fail a run with the mutant " + run.mutant);
  }
  if (!run.aborted.empty()) claim.Doubt("the run ended early: " + run.aborted);
  const std::string inconclusive = Describe(run, Outcome::kInconclusive);
  if (!inconclusive.empty() && !claim.allows_inconclusive) {
    const Verdict own = Decide(claim);
    if (own.passed() || own.failed() || run.results.size() > 1) claim.Doubt(inconclusive);
  }
  return Decide(claim);
}

void Settle(TestResult& result, const Claim& claim) {
  const Verdict verdict = Decide(claim);
  result.outcome = verdict.outcome();
  if (!verdict.passed() && result.message.empty()) result.message = Join(verdict.reasons(), "\n");
}

Verdict VerdictOfExitCode(int code, std::string_view part) {
  const std::string name(part);
  Claim claim(name + " passes");
  if (code == kFailCode) claim.Refute(name + " failed");
  return Decide(claim.Needs(code == kPassCode, name + " passed", name + " has no verdict"));
}

int CombineExitCodes(std::span<const int> codes) {
  int worst = codes.empty() ? kNoVerdictCode : kPassCode;
  for (const int code : codes) {
    if (code != kPassCode && (worst == kPassCode || code < worst)) worst = code;
  }
  return worst;
}

}  // namespace kp::reports
