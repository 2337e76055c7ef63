// text of: ledgers of kubeproof 0.4 and earlier
#include "chaos/hunt/operators/search/earlier_ledger.h"

#include <algorithm>

#include "reference/base/strings.h"
#include "reference/base/wildcards.h"

namespace kp::chaos::operators {
namespace {

// The rest of a sentence, after its object and field. The first match counts.
constexpr std::pair<const char*, const char*> kPredicates[] = {{"is missing", rule::kMissing},
                                                               {"exists, but should not", rule::kSurplus},
                                                               {"exists * times*", rule::kWrongCount},
                                                               {"is generated again", rule::kRegenerated},
                                                               {"is needlessly replaced", rule::kNeedlesslyReplaced},
                                                               {"is needlessly deleted", rule::kNeedlesslyDeleted},
                                                               {"is replaced *", rule::kReplacedTooOften},
                                                               {"is deleted, although *", rule::kDeletesForeign},
                                                               {"is changed, although *", rule::kChangesForeign},
                                                               {"is deleted *", rule::kDeletedTooOften},
                                                               {"still exists", rule::kStillExists},
                                                               {"is still missing", rule::kStillMissing},
                                                               {"is still *", rule::kValueLasts},
                                                               {"stays *", rule::kValueIgnored},
                                                               {"is not created*", rule::kNotCreated},
                                                               {"is kept*", rule::kKept},
                                                               {"is created again*", rule::kResurrected},
                                                               {"is never deleted*", rule::kNeverDeleted},
                                                               {"is left behind", rule::kLeftBehind},
                                                               {"exceeded the generation", rule::kExceedsGeneration},
                                                               {"decreased", rule::kDecreases},
                                                               {"*", rule::kDiffers}};

// Removes the text up to the first `end`, and that too. Returns the text before it.
std::string Take(std::string_view& text, std::string_view end) {
  const std::string_view taken = text.substr(0, text.find(end));
  text.remove_prefix(std::min(taken.size() + end.size(), text.size()));
  return std::string(taken);
}

Finding Parsed(std::string_view text, const std::vector<std::string>& evidence) {
  for (const char* moment : {"after the change is undone, ", "for a new object with the change, "})
    ConsumePrefix(text, moment);
  if (ConsumePrefix(text, "the operator panics: ")) return Panics(std::string(text), evidence);
  if (ConsumePrefix(text, "the operator lacks the permission to ")) return LacksPermission(std::string(text));
  if (text.starts_with("the operator exits")) return {rule::kExits};
  if (text.starts_with("it has sent no request")) return {rule::kHangs};
  if (text.starts_with("it does not recover")) return {rule::kDoesNotRecover};
  const bool is_restless = ConsumePrefix(text, "it never converges: ");
  const bool is_refused = ConsumePrefix(text, "its write ");
  const std::string first = Take(text, " ");
  const std::string second = Take(text, is_restless ? "," : " ");
  if (is_restless) return {.rule = rule::kNeverConverges, .object = second, .field = first};
  if (is_refused) {
    const std::string code = Take(text, ": ");
    return WriteIsRefused(first, second, static_cast<int>(ParseInt(Split(code, ' ').back()).value_or(0)),
                          std::string(text));
  }
  Finding finding{.object = first + " " + second};
  if (second.ends_with(':')) {
    finding.object.pop_back();
    const bool is_condition = ConsumePrefix(text, "the condition ");
    finding.field = Take(text, " ");
    std::erase(finding.field, '"');
    if (is_condition)
      return {.rule = rule::kConditionLasts,
              .object = finding.object,
              .field = "status.conditions[" + finding.field + "].status"};
  }
  finding.rule = std::ranges::find_if(kPredicates, [text](const auto& each) {
                   return MatchesWildcards(each.first, text);
                 })->second;
  return finding;
}

}  // namespace

Findings MigrateSentences(const std::vector<std::string>& lines) {
  std::string_view text = lines.front();
  const bool has_moment = !text.starts_with("after the change is") && ConsumePrefix(text, "after ");
  const std::string moment = has_moment ? Take(text, ", ") : "";
  Findings problems = {{.message = std::string(text)}};
  for (auto line = lines.begin() + 1; line != lines.end(); ++line)
    line->starts_with("  ") ? problems.back().evidence.push_back(line->substr(2))
                            : problems.push_back({.message = *line});
  for (Finding& problem : problems) {
    Finding parsed = Parsed(problem.message, problem.evidence);
    parsed.check = moment;
    parsed.message = problem.message;
    parsed.evidence = problem.evidence;
    problem = parsed;
  }
  return problems;
}

}  // namespace kp::chaos::operators
