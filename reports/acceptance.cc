#include "reports/acceptance.h"

#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <utility>

#include "reference/api/codecs/yaml.h"
#include "reference/api/codecs/yaml_entry.h"
#include "reference/base/strings.h"
#include "reference/base/wildcards.h"

namespace kp::reports {
namespace {

using api::Value;
using Entry = Acceptance::Entry;

constexpr std::pair<std::string_view, std::string Entry::*> kKeys[] = {
    {"finding", &Entry::rule}, {"object", &Entry::object}, {"field", &Entry::field}, {"check", &Entry::check},
    {"file", &Entry::file},    {"reason", &Entry::reason}, {"until", &Entry::until}};

Status BadEntry(std::string why) { return {Code::kInvalidArgument, std::move(why)}; }

std::string DayOf(WallTime time) { return FormatRfc3339(time).substr(0, sizeof "2006-01-02" - 1); }

bool IsOnlyStars(std::string_view pattern) { return pattern.find_first_not_of('*') == std::string_view::npos; }

bool AcceptsEverything(const Entry& entry) {
  return std::ranges::all_of(std::array{entry.rule, entry.object, entry.field, entry.check, entry.file, entry.words},
                             IsOnlyStars);
}

Result<Entry> ParseEntry(const Value& item, WallTime now) {
  Entry entry;
  for (const auto& [key, value] : item.members()) {
    const std::string name(key.text());
    const auto* const known = std::ranges::find_if(kKeys, [&](const auto& each) { return each.first == name; });
    if (known == std::end(kKeys)) {
      return BadEntry("unknown key " + Quote(name) + "; expected finding, object, field, check, file, reason or until");
    }
    if (!value.is_string() || Trim(value.AsString()).empty()) return BadEntry(name + ": expected a text");
    entry.*known->second = Trim(value.AsString());
  }
  if (!item.Has("finding") || !item.Has("reason")) return BadEntry("expected the keys finding and reason");
  if (AcceptsEverything(entry)) {
    return BadEntry("it would accept every finding; name a rule, or add an object, a field, a check or a file");
  }
  if (entry.until.empty()) return entry;
  const auto day = ParseRfc3339(entry.until + "T00:00:00Z");
  if (!day.ok() || DayOf(*day) != entry.until) return BadEntry("until: expected a day such as 2027-06-30");
  entry.has_expired = DayOf(now) > entry.until;
  return entry;
}

// A YAML file with a mistake must not be taken for patterns, which would hide the mistake.
bool LooksLikeYaml(std::string_view text) {
  return std::ranges::any_of(Split(text, '\n'), [](std::string_view line) {
    if (Trim(line) == "[]") return true;
    line.remove_prefix(std::min(line.size(), line.find_first_not_of(" -[{\"")));
    return line.starts_with("finding:") || line.starts_with("finding\":") || line.starts_with("reason:");
  });
}

bool MatchesName(const std::string& pattern, const std::string& name, int flags) {
  return pattern == name || fnmatch(pattern.c_str(), name.c_str(), flags) == 0;
}

bool Matches(const Entry& entry, const Finding& finding) {
  if (entry.has_expired) return false;
  if (!entry.words.empty()) return MatchesWildcards("*" + entry.words + "*", Sentence(finding));
  return MatchesWildcards(entry.rule, finding.rule) && MatchesName(entry.object, finding.object, FNM_CASEFOLD) &&
         MatchesWildcards(entry.field, finding.field) && MatchesWildcards(entry.check, finding.check) &&
         MatchesName(entry.file, finding.location.file, 0);
}

std::string NameOfEntry(const Entry& entry) {
  if (!entry.words.empty()) return Quote(entry.words);
  return entry.rule + (entry.object == "*" ? "" : " of " + entry.object);
}

}  // namespace

Result<Acceptance> Acceptance::Parse(std::string_view text, const Options& options) {
  Acceptance acceptance;
  if (options.allows_patterns && !LooksLikeYaml(text)) {
    for (const std::string_view line : Split(text, '\n')) {
      const std::string words(Trim(line));
      if (words.empty() || words.starts_with('#')) continue;
      acceptance.entries_.push_back({.reason = "it matches " + Quote(words), .words = words});
    }
    return acceptance;
  }
  std::vector<std::string> repeated;
  const auto documents = api::ParseYamlDocuments(text, {.duplicate_keys = &repeated});
  if (!documents.ok()) return documents.status();
  if (!repeated.empty()) return BadEntry(repeated[0] + " occurs twice");
  for (const Value& list : *documents) {
    if (!list.is_array()) return BadEntry("expected a list of entries, each after a dash");
    for (const Value& item : list.items()) {
      const Result<Entry> entry = ParseEntry(item, options.now);
      if (!entry.ok())
        return BadEntry("entry " + std::to_string(acceptance.entries_.size() + 1) + ": " + entry.status().message());
      acceptance.entries_.push_back(*entry);
    }
  }
  return acceptance;
}

std::string Acceptance::EntryFor(const Finding& finding) {
  const std::string text =
      api::ToYamlEntry({{"finding", finding.rule}, {"object", finding.object}, {"field", finding.field}});
  return text + "  reason: WHY\n";
}

std::string Acceptance::ReasonFor(const Finding& finding) const {
  const auto entry = std::ranges::find_if(entries_, [&](const Entry& each) { return Matches(each, finding); });
  return entry == entries_.end() ? "" : entry->reason;
}

void Acceptance::Mark(Finding& finding) {
  for (Entry& entry : entries_) {
    if (!Matches(entry, finding)) continue;
    entry.is_used = true;
    if (finding.accepted.empty()) finding.accepted = entry.reason;
  }
}

std::vector<std::string> Acceptance::Warnings() const {
  std::vector<std::string> warnings;
  std::vector<std::string> unused;
  for (const Entry& entry : entries_) {
    // Only the older format gets here, because earlier releases allowed it.
    if (AcceptsEverything(entry)) warnings.push_back("the pattern " + NameOfEntry(entry) + " accepts every finding");
    if (entry.has_expired) warnings.push_back(NameOfEntry(entry) + " was accepted only until " + entry.until);
    if (!entry.has_expired && !entry.is_used) unused.push_back(NameOfEntry(entry));
  }
  if (!unused.empty()) warnings.push_back("accepted, but not found: " + Join(unused, ", "));
  return warnings;
}

}  // namespace kp::reports
