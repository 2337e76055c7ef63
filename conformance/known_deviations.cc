#include "conformance/known_deviations.h"

#include <algorithm>

#include "conformance/cases.h"
#include "reference/api/codecs/yaml_files.h"
#include "reference/base/strings.h"
#include "reports/reason.h"
#include "reports/version_range.h"

namespace kp::conformance {

// Generated from conformance/expected/*.yaml (kp_embed).
std::vector<CatalogueFile> EmbeddedDeviations();

namespace {

using reports::AcceptanceEntries;
using reports::AcceptanceEntry;
using reports::Outcome;
using IfStale = AcceptanceEntry::IfStale;

enum class Origin : unsigned char { kUser, kEmbedded };

// Returns no texts if any is missing, or would match every failure.
std::vector<std::string> AssertionsIn(const api::Value& value) {
  std::vector<std::string> texts;
  if (value.is_string()) texts.emplace_back(Trim(value.AsString()));
  for (const api::Value& item : value.items()) texts.emplace_back(Trim(item.AsString()));
  const auto is_blank = [](const std::string& text) { return text.find_first_not_of("* ") == std::string::npos; };
  return std::ranges::any_of(texts, is_blank) ? std::vector<std::string>() : texts;
}

AcceptanceEntry ReadOne(const api::Value& item, Origin origin, const Catalogue& catalogue, const std::string& where,
                        std::vector<std::string>& problems) {
  constexpr std::string_view kKeys[] = {"id", "target", "reason", "link", "expires", "seen", "assertion"};
  if (!item.is_object()) {
    problems.push_back(where + "must be a mapping");
    return {};
  }
  const bool is_users = origin == Origin::kUser;
  const auto required = [&](const std::string& key) {
    const std::string text(Trim(item[key].AsString()));
    if (text.empty()) problems.push_back(where + key + " is missing");
    return text;
  };
  AcceptanceEntry entry{.rule = required("id"),
                        .assertions = AssertionsIn(item["assertion"]),
                        .versions = required("target"),
                        .reason = required("reason")};
  entry.reason += " (" + required("link") + ")";
  if (is_users) {
    entry.until = required("expires");
    entry.if_stale = IfStale::kFail;
    // Any other text, such as "our cluster", stands for every server.
    const auto is_range = [](std::string_view range) {
      range = Trim(range);
      return reports::IsListOfVersions(range.substr(0, range.size() - range.ends_with('-')));  // "1.35-" has no end
    };
    if (!std::ranges::all_of(Split(entry.versions, ','), is_range)) entry.versions.clear();
  } else if (!item.Has("seen") || reports::IsListOfVersions(item["seen"].AsString())) {
    entry.if_stale = IfStale::kWarn;
  }
  if (entry.assertions.empty() && (item.Has("assertion") || !is_users))
    problems.push_back(where + "assertion must be the end of the test's failure message, or a list of such texts");
  for (const api::Member& member : item.members()) {
    const std::string key(member.key.text());
    if (!std::ranges::contains(kKeys, key)) problems.push_back(where + "unknown key '" + key + "'");
  }
  // An author's directory replaces the embedded cases, and need not have all of them.
  const bool is_replaced = !is_users && IsCase(entry.rule) && BuiltinCases().is_from_directory;
  if (!is_replaced && !catalogue.entries.contains(entry.rule))
    problems.push_back(where + "unknown behaviour " + entry.rule);
  if (is_users && !reports::IsDay(entry.until)) problems.push_back(where + "expires must look like 2027-12-31");
  return entry;
}

Result<AcceptanceEntries> ParseList(std::string_view file, std::string_view yaml, Origin origin,
                                    const Catalogue& catalogue) {
  const Result<std::vector<api::YamlItem>> items = api::ParseYamlList(yaml);
  if (!items.ok()) return Status(Code::kInvalidArgument, std::string(file) + ": " + items.status().message());
  AcceptanceEntries list;
  std::vector<std::string> problems;
  for (const auto& [item, line] : *items) {
    const std::string where = std::string(file) + ": line " + std::to_string(line) + ": ";
    list.push_back(ReadOne(item, origin, catalogue, where, problems));
  }
  if (!problems.empty()) return Status(Code::kInvalidArgument, Join(problems, "\n"));
  return list;
}

void RecordMatch(const reports::AcceptanceMatch& match, reports::TestResult& failed) {
  using enum reports::AcceptanceMatch::Kind;
  if (match.kind == kNone) return;
  const AcceptanceEntry& entry = *match.entry;
  if (match.kind == kOtherFailure) {
    failed.message +=
        "\nthe test has a known bug, which fails elsewhere: " + entry.reason + "\n  not known: " + match.unknown_check;
    for (const std::string& assertion : entry.assertions) failed.message += "\n  known: " + assertion;
  } else if (match.kind == kExpired) {
    failed.reason = reports::Reason::kExpired;
    reports::PutExcuse(failed, "known, but no longer tolerated since " + entry.until + ": " + entry.reason + "\n");
  } else {
    failed.outcome = Outcome::kExpectedFailure;
    reports::PutExcuse(failed,
                       (entry.until.empty() ? "known" : "known until " + entry.until) + ": " + entry.reason + "\n");
  }
}

void RecordStaleEntry(const AcceptanceEntry& entry, reports::TestResult& passed) {
  if (entry.if_stale == IfStale::kWarn) passed.news.push_back("a known bug did not show: " + entry.reason);
  if (entry.if_stale != IfStale::kFail) return;
  passed.outcome = Outcome::kFail;
  passed.message = "passed, but was expected to fail: " + entry.reason + "; remove it from the list";
}

}  // namespace

Result<AcceptanceEntries> ParseDeviations(std::string_view file, std::string_view yaml, const Catalogue& catalogue) {
  return ParseList(file, yaml, Origin::kUser, catalogue);
}

AcceptanceEntries BuiltinDeviations(std::string_view version) {
  AcceptanceEntries known;
  for (const auto& [name, text] : EmbeddedDeviations()) {
    Result<AcceptanceEntries> list = ParseList(name, text, Origin::kEmbedded, BuiltinCatalogue());
    CHECK(list.ok()) << list.status().message();
    std::ranges::copy_if(*list, std::back_inserter(known),
                         [&](const AcceptanceEntry& entry) { return reports::HasVersion(entry.versions, version); });
  }
  return known;
}

void ApplyDeviations(const AcceptanceEntries& expected, WallTime now, reports::TestResult& result) {
  if (result.outcome == Outcome::kFail) {
    const reports::Finding failure{.rule = result.id,
                                   .message = result.failure.empty() ? result.message : result.failure};
    RecordMatch(reports::FindAcceptance(expected, failure, {.now = now}), result);
  } else if (result.outcome == Outcome::kPass) {
    const auto stale = std::ranges::find(expected, result.id, &AcceptanceEntry::rule);
    if (stale != expected.end()) RecordStaleEntry(*stale, result);
  }
}

}  // namespace kp::conformance
