#include "conformance/known_deviations.h"

#include <algorithm>

#include "conformance/cases.h"
#include "reports/failed_checks.h"
#include "reference/api/codecs/yaml_files.h"
#include "reference/base/strings.h"
#include "reports/reason.h"

namespace kp::conformance {

// Generated from conformance/expected/*.yaml (kp_embed).
std::vector<CatalogueFile> EmbeddedDeviations();

namespace {

using reports::Outcome;

constexpr std::string_view kDay = "2006-01-02";

std::vector<int64_t> Numbers(std::string_view version) {
  version = Trim(version);
  if (version.starts_with('v')) version.remove_prefix(1);
  std::vector<int64_t> numbers;
  for (const std::string_view part : Split(version.substr(0, version.find_first_not_of("0123456789.")), '.')) {
    numbers.push_back(ParseInt(part).value_or(-1));
  }
  return numbers;
}

// "1.34", "v1.34.3" or "1.30, 1.32.0-1.33.4".
bool IsListOfVersions(std::string_view target) {
  for (const std::string_view range : Split(target, ',')) {
    for (const std::string_view version : Split(range, '-')) {
      const std::vector<int64_t> numbers = Numbers(version);
      if (version.find_first_not_of(" v0123456789.") != std::string_view::npos) return false;
      if (numbers.empty() || std::ranges::count(numbers, -1) > 0) return false;
    }
  }
  return true;
}

// Days are compared as text, which is right only for this form.
bool IsDay(const std::string& text) {
  const auto has_form = [](char given, char sample) {
    return sample == '-' ? given == '-' : given >= '0' && given <= '9';
  };
  if (!std::ranges::equal(text, kDay, has_form)) return false;
  const auto number = [&](size_t at, size_t digits) { return std::stoi(text.substr(at, digits)); };
  return (std::chrono::year(number(0, 4)) / number(5, 2) / number(8, 2)).ok();
}

enum class Origin : unsigned char { kUser, kEmbedded };

// Returns no texts if any is missing, or would match every failure.
std::vector<std::string> AssertionsIn(const api::Value& value) {
  std::vector<std::string> texts;
  if (value.is_string()) texts.emplace_back(Trim(value.AsString()));
  for (const api::Value& item : value.items()) texts.emplace_back(Trim(item.AsString()));
  const auto is_blank = [](const std::string& text) { return text.find_first_not_of("* ") == std::string::npos; };
  return std::ranges::any_of(texts, is_blank) ? std::vector<std::string>() : texts;
}

KnownDeviation ReadOne(const api::Value& item, Origin origin, const Catalogue& catalogue, const std::string& where,
                       std::vector<std::string>& problems) {
  KnownDeviation expected;
  const std::pair<const char*, std::string*> fields[] = {{"id", &expected.id},
                                                         {"target", &expected.target},
                                                         {"reason", &expected.reason},
                                                         {"link", &expected.link},
                                                         {"expires", &expected.expires}};
  if (!item.is_object()) {
    problems.push_back(where + "must be a mapping");
    return expected;
  }
  for (const auto& [key, into] : fields) {
    *into = Trim(item[key].AsString());
    if (into->empty() && (origin == Origin::kUser || into != &expected.expires))
      problems.push_back(where + key + " is missing");
  }
  expected.seen = item["seen"].str();
  expected.assertions = AssertionsIn(item["assertion"]);
  if (expected.assertions.empty() && (item.Has("assertion") || origin == Origin::kEmbedded))
    problems.push_back(where + "assertion must be the end of the test's failure message, or a list of such texts");
  for (const api::Member& member : item.members()) {
    const std::string key(member.key.text());
    if (key != "seen" && key != "assertion" &&
        std::ranges::none_of(fields, [&](const auto& field) { return key == field.first; })) {
      problems.push_back(where + "unknown key '" + key + "'");
    }
  }
  // An author's directory replaces the embedded cases, and need not have all of them.
  const bool is_replaced = origin == Origin::kEmbedded && IsCase(expected.id) && BuiltinCases().is_from_directory;
  if (!is_replaced && !catalogue.entries.contains(expected.id))
    problems.push_back(where + "unknown behaviour " + expected.id);
  if (origin == Origin::kUser && !IsDay(expected.expires))
    problems.push_back(where + "expires must look like 2027-12-31");
  return expected;
}

Result<std::vector<KnownDeviation>> ParseList(std::string_view file, std::string_view yaml, Origin origin,
                                              const Catalogue& catalogue) {
  const Result<std::vector<api::YamlItem>> items = api::ParseYamlList(yaml);
  if (!items.ok()) return Status(Code::kInvalidArgument, std::string(file) + ": " + items.status().message());
  std::vector<KnownDeviation> list;
  std::vector<std::string> problems;
  for (const auto& [item, line] : *items) {
    const std::string where = std::string(file) + ": line " + std::to_string(line) + ": ";
    list.push_back(ReadOne(item, origin, catalogue, where, problems));
  }
  if (!problems.empty()) return Status(Code::kInvalidArgument, Join(problems, "\n"));
  return list;
}

}  // namespace

bool HasVersion(std::string_view target, std::string_view version) {
  const std::vector<int64_t> wanted = Numbers(version);
  return std::ranges::any_of(Split(target, ','), [&](std::string_view part) {
    part = Trim(part);
    const size_t dash = part.find('-');
    const std::vector<int64_t> first = Numbers(part.substr(0, dash));
    if (part.ends_with('-')) return first <= wanted && first[0] == wanted[0];
    const std::vector<int64_t> last = dash == std::string_view::npos ? first : Numbers(part.substr(dash + 1));
    // A series such as 1.33 includes its patch releases, also at the end of a range.
    std::vector<int64_t> series = wanted;
    series.resize(std::min(wanted.size(), last.size()));
    return first <= wanted && series <= last;
  });
}

bool AppliesTo(const KnownDeviation& deviation, std::string_view version) {
  return version.empty() || !IsListOfVersions(deviation.target) || HasVersion(deviation.target, version);
}

Result<std::vector<KnownDeviation>> ParseDeviations(std::string_view file, std::string_view yaml,
                                                    const Catalogue& catalogue) {
  return ParseList(file, yaml, Origin::kUser, catalogue);
}

std::vector<KnownDeviation> BuiltinDeviations(std::string_view version) {
  std::vector<KnownDeviation> known;
  for (const auto& [name, text] : EmbeddedDeviations()) {
    Result<std::vector<KnownDeviation>> list = ParseList(name, text, Origin::kEmbedded, BuiltinCatalogue());
    CHECK(list.ok()) << list.status().message();
    for (KnownDeviation& expected : *list) {
      if (!HasVersion(expected.target, version)) continue;
      const bool always_shows = expected.seen.empty() || IsListOfVersions(expected.seen);
      expected.pass = always_shows ? KnownDeviation::Pass::kNews : KnownDeviation::Pass::kUsual;
      known.push_back(std::move(expected));
    }
  }
  return known;
}

void ApplyDeviations(const std::vector<KnownDeviation>& expected, WallTime now, reports::TestResult& result) {
  const auto unknown_check = [&](const KnownDeviation& entry) -> std::optional<std::string> {
    if (result.outcome != Outcome::kFail || entry.assertions.empty()) return std::nullopt;
    return UnknownCheckIn(result.failure.empty() ? result.message : result.failure, entry.assertions);
  };
  auto known = std::ranges::find_if(
      expected, [&](const KnownDeviation& entry) { return entry.id == result.id && !unknown_check(entry); });
  if (known == expected.end()) known = std::ranges::find(expected, result.id, &KnownDeviation::id);
  if (known == expected.end()) return;
  const std::string why = known->reason + " (" + known->link + ")";
  if (const std::optional<std::string> check = unknown_check(*known)) {
    result.message += "\nthe test has a known bug, which fails elsewhere: " + why + "\n  not known: " + *check;
    for (const std::string& assertion : known->assertions) result.message += "\n  known: " + assertion;
  } else if (result.outcome == Outcome::kPass) {
    if (known->pass == KnownDeviation::Pass::kNews) result.news.push_back("a known bug did not show: " + why);
    if (known->pass != KnownDeviation::Pass::kFailure) return;
    result.outcome = Outcome::kFail;
    result.message = "passed, but was expected to fail: " + why + "; remove it from the list";
  } else if (result.outcome == Outcome::kFail && known->expires.empty()) {
    result.outcome = Outcome::kExpectedFailure;
    reports::PutExcuse(result, "known: " + why + "\n");
  } else if (result.outcome == Outcome::kFail) {
    const bool expired = FormatRfc3339(now).substr(0, kDay.size()) > known->expires;
    if (!expired) result.outcome = Outcome::kExpectedFailure;
    if (expired) result.reason = reports::Reason::kExpired;
    reports::PutExcuse(result, (expired ? "known, but no longer tolerated since " : "known until ") + known->expires +
                                   ": " + why + "\n");
  }
}

}  // namespace kp::conformance
