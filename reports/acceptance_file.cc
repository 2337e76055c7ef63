// The reader of the file of --accept, and the messages about its entries.
#include <algorithm>
#include <array>
#include <utility>

#include "reference/api/codecs/yaml.h"
#include "reference/api/codecs/yaml_entry.h"
#include "reference/base/strings.h"
#include "reports/acceptance.h"

namespace kp::reports {
namespace {

using api::Value;
using Entry = AcceptanceEntry;

constexpr std::pair<std::string_view, std::string Entry::*> kKeys[] = {
    {"finding", &Entry::rule}, {"object", &Entry::object}, {"field", &Entry::field}, {"check", &Entry::check},
    {"file", &Entry::file},    {"reason", &Entry::reason}, {"until", &Entry::until}};

Status BadEntry(std::string why) { return {Code::kInvalidArgument, std::move(why)}; }

bool IsOnlyStars(std::string_view pattern) { return pattern.find_first_not_of('*') == std::string_view::npos; }

bool AcceptsEverything(const Entry& entry) {
  return std::ranges::all_of(std::array{entry.rule, entry.object, entry.field, entry.check, entry.file, entry.sentence},
                             IsOnlyStars);
}

Result<Entry> ParseEntry(const Value& item) {
  Entry entry{.if_stale = Entry::IfStale::kWarn};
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
  if (!entry.until.empty() && !IsDay(entry.until)) return BadEntry("until: expected a day such as 2027-06-30");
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

// Returns the line of a file of patterns from which the entry was read, or "".
std::string PatternOf(const Entry& entry) {
  return entry.sentence == "*" ? "" : entry.sentence.substr(1, entry.sentence.size() - 2);
}

std::string NameOfEntry(const Entry& entry) {
  if (!PatternOf(entry).empty()) return Quote(PatternOf(entry));
  return entry.rule + (entry.object == "*" ? "" : " of " + entry.object);
}

}  // namespace

Result<Acceptance> Acceptance::Parse(std::string_view text, const Options& options) {
  AcceptanceEntries entries;
  if (options.allows_patterns && !LooksLikeYaml(text)) {
    for (const std::string_view line : Split(text, '\n')) {
      const std::string words(Trim(line));
      if (words.empty() || words.starts_with('#')) continue;
      entries.push_back(
          {.sentence = "*" + words + "*", .reason = "it matches " + Quote(words), .if_stale = Entry::IfStale::kWarn});
    }
    return Acceptance(std::move(entries), options.now);
  }
  std::vector<std::string> repeated;
  const auto documents = api::ParseYamlDocuments(text, {.duplicate_keys = &repeated});
  if (!documents.ok()) return documents.status();
  if (!repeated.empty()) return BadEntry(repeated[0] + " occurs twice");
  for (const Value& list : *documents) {
    if (!list.is_array()) return BadEntry("expected a list of entries, each after a dash");
    for (const Value& item : list.items()) {
      const Result<Entry> entry = ParseEntry(item);
      if (!entry.ok()) return BadEntry("entry " + std::to_string(entries.size() + 1) + ": " + entry.status().message());
      entries.push_back(*entry);
    }
  }
  return Acceptance(std::move(entries), options.now);
}

std::string Acceptance::EntryFor(const Finding& finding) {
  const std::string text =
      api::ToYamlEntry({{"finding", finding.rule}, {"object", finding.object}, {"field", finding.field}});
  return text + "  reason: WHY\n";
}

std::vector<std::string> Acceptance::Conditions() const {
  std::vector<std::string> conditions;
  for (const Entry& entry : entries_) {
    if (entry.HasExpired(now_)) continue;
    const std::string pattern = PatternOf(entry);
    conditions.push_back(pattern.empty() ? Join({entry.rule, entry.object, entry.field, entry.check}, " ") : pattern);
  }
  return conditions;
}

std::vector<std::string> Acceptance::Warnings() const {
  std::vector<std::string> warnings;
  std::vector<std::string> unused;
  for (size_t i = 0; i < entries_.size(); ++i) {
    const Entry& entry = entries_[i];
    // Only the older format gets here, because earlier releases allowed it.
    if (AcceptsEverything(entry)) warnings.push_back("the pattern " + NameOfEntry(entry) + " accepts every finding");
    if (entry.HasExpired(now_)) warnings.push_back(NameOfEntry(entry) + " was accepted only until " + entry.until);
    if (!entry.HasExpired(now_) && !is_used_[i]) unused.push_back(NameOfEntry(entry));
  }
  if (!unused.empty()) warnings.push_back("accepted, but not found: " + Join(unused, ", "));
  return warnings;
}

}  // namespace kp::reports
