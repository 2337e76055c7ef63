#include "reports/acceptance.h"

#include <fnmatch.h>

#include <algorithm>
#include <chrono>

#include "reference/base/strings.h"
#include "reference/base/wildcards.h"
#include "reports/failed_checks.h"
#include "reports/version_range.h"

namespace kp::reports {
namespace {

constexpr std::string_view kSampleDay = "2006-01-02";

bool MatchesName(const std::string& pattern, const std::string& name, int flags) {
  return pattern == name || fnmatch(pattern.c_str(), name.c_str(), flags) == 0;
}

// Checks all conditions on the finding except for the assertions.
bool Selects(const AcceptanceEntry& entry, const Finding& finding) {
  const auto is_wanted_line = [&](const std::string& line) { return MatchesWildcards(entry.evidence, line); };
  return MatchesWildcards(entry.rule, finding.rule) &&
         (entry.fingerprint.empty() || entry.fingerprint == Fingerprint(finding)) &&
         MatchesName(entry.object, finding.object, FNM_CASEFOLD) && MatchesWildcards(entry.field, finding.field) &&
         MatchesWildcards(entry.check, finding.check) && MatchesName(entry.file, finding.location.file, 0) &&
         MatchesWildcards(entry.expected, finding.expected) && MatchesWildcards(entry.actual, finding.actual) &&
         MatchesWildcards(entry.sentence, Sentence(finding)) &&
         (entry.evidence.empty() || std::ranges::any_of(finding.evidence, is_wanted_line));
}

AcceptanceMatch MatchOf(const AcceptanceEntry& entry, const Finding& finding, const AcceptanceContext& context) {
  using enum AcceptanceMatch::Kind;
  if (!Selects(entry, finding) || !entry.AppliesTo(context.version)) return {};
  if (!entry.assertions.empty()) {
    if (auto check = UnknownCheckIn(finding.message, entry.assertions)) return {kOtherFailure, &entry, *check};
  }
  return {entry.HasExpired(context.now) ? kExpired : kAccepted, &entry};
}

}  // namespace

AcceptanceMatch FindAcceptance(std::span<const AcceptanceEntry> entries, const Finding& finding,
                               const AcceptanceContext& context) {
  AcceptanceMatch closest;
  for (const AcceptanceEntry& entry : entries) {
    AcceptanceMatch match = MatchOf(entry, finding, context);
    const bool is_fatal =
        match.kind == AcceptanceMatch::Kind::kExpired && entry.if_stale == AcceptanceEntry::IfStale::kFail;
    if (match.is_accepted() || is_fatal) return match;
    if (closest.entry == nullptr) closest = std::move(match);
  }
  return closest;
}

bool AcceptanceEntry::AppliesTo(std::string_view version) const {
  return versions.empty() || version.empty() || HasVersion(versions, version);
}

bool AcceptanceEntry::HasExpired(WallTime now) const {
  return !until.empty() && FormatRfc3339(now).substr(0, kSampleDay.size()) > until;
}

// Days are compared as text, which is right only for this form.
bool IsDay(std::string_view text) {
  const auto has_form = [](char given, char sample) {
    return sample == '-' ? given == '-' : given >= '0' && given <= '9';
  };
  if (!std::ranges::equal(text, kSampleDay, has_form)) return false;
  const auto number = [&](size_t at, size_t digits) { return std::stoi(std::string(text.substr(at, digits))); };
  return (std::chrono::year(number(0, 4)) / number(5, 2) / number(8, 2)).ok();
}

std::string Fingerprint(const Finding& finding) {
  const bool is_vague = finding.object.empty() && finding.field.empty();
  return Join(
      {finding.rule, finding.object, finding.field, finding.check, finding.result, is_vague ? Sentence(finding) : ""},
      std::string(1, '\0'));
}

std::string Acceptance::ReasonFor(const Finding& finding) const {
  return FindAcceptance(entries_, finding, {.now = now_}).reason();
}

void Acceptance::Mark(Finding& finding) {
  if (finding.accepted.empty()) finding.accepted = ReasonFor(finding);
  for (size_t i = 0; i < entries_.size(); ++i) {
    if (MatchOf(entries_[i], finding, {.now = now_}).is_accepted()) is_used_[i] = true;
  }
}

}  // namespace kp::reports
