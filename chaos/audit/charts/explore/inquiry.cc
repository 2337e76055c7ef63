#include "chaos/audit/charts/explore/inquiry.h"

#include <algorithm>
#include <array>

#include "chaos/audit/charts/checks/responses.h"
#include "chaos/audit/charts/explore/samples.h"
#include "properties/shrink/minimize.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using Chosen = std::vector<size_t>;
using Kind = Variation::Kind;
using Stage = Trial::Stage;

bool Says(const Finding& finding, std::initializer_list<std::string_view> texts) {
  return std::ranges::any_of(texts,
                             [&](std::string_view text) { return finding.message.find(text) != std::string::npos; });
}

// text of: Go's templates
bool ExpectsOtherType(const Finding& finding) {
  return Says(finding, {"wrong type for value", "invalid value; expected", "range can't iterate", "of nil pointer",
                        "index of untyped nil", "out of range", "of untyped nil"});
}

// text of: Go's templates
ValuePath MissingValueOf(const Finding& finding) {
  const size_t at = finding.message.rfind(".Values.");
  if (!Says(finding, {"nil pointer evaluating"}) || at == std::string::npos) return {};
  const std::string chain = finding.message.substr(at + 8, finding.message.find_first_of("> )", at) - at - 8);
  const std::vector<std::string_view> keys = Split(chain, '.');
  return {keys.begin(), keys.end()};
}

// A key of an example that the server does not know is the example's fault.
bool HasKey(const Value& value, std::string_view key) {
  return value.Has(key) || std::ranges::any_of(value.items(), [&](const Value& item) { return HasKey(item, key); }) ||
         std::ranges::any_of(value.members(), [&](const api::Member& each) { return HasKey(each.value, key); });
}

ValuePath ParentOf(const ValuePath& path) { return {path.begin(), path.end() - 1}; }

size_t CountOf(const Value& values, const Value& wanted) {
  size_t count = values == wanted ? 1 : 0;
  for (const Value& item : values.items()) count += CountOf(item, wanted);
  for (const auto& [key, member] : values.members()) count += CountOf(member, wanted);
  return count;
}

size_t DepthOf(const Value& value) {
  size_t depth = 0;
  for (const Value& item : value.items()) depth = std::max(depth, 1 + DepthOf(item));
  for (const auto& [key, member] : value.members()) depth = std::max(depth, 1 + DepthOf(member));
  return depth;
}

// These risks follow from what the values ask for, or from the content of a sample.
bool IsExpected(const Finding& finding) {
  return !finding.fails() && (finding.rule == "one-replica" || finding.rule == "all-pods-on-one-node" ||
                              finding.rule == "volume-in-use" || finding.rule == "server-warning");
}

// text of: Go's templates, Helm and the API server
// Whether the chart is broken whatever the content of the value is.
bool IsMalformed(const Finding& finding, const Variation& guess) {
  if (finding.rule == "duplicate-key") return finding.fails();
  if (finding.rule != "does-not-render") {
    return finding.rule == "ignored-value" ||
           (Says(finding, {"unknown field", "not declared in schema"}) && !finding.field.ends_with(guess.path.back()) &&
            !Says(finding, {MarkOf(guess.path).word, "." + guess.path.back() + ":"}) &&
            !HasKey(guess.shapes.front(), finding.field.substr(finding.field.rfind('.') + 1)));
  }
  const ValuePath missing = MissingValueOf(finding);
  return Says(finding, {"YAML parse error", "no template ", "evaluate field Values", "evaluate field Release",
                        "evaluate field Chart", "<.Release.", "<.Chart."}) ||
         (!missing.empty() && !StartsWith(missing, guess.path));
}

// Whether objects no longer fit each other, for a reason that lies outside of the value's content.
bool IsMismatch(const Finding& finding, const Variation& variation) {
  const bool is_of_content = Says(finding, {MarkOf(variation.path).word, "example"});
  return !is_of_content && (finding.rule.starts_with("missing-") || finding.rule.starts_with("selects-") ||
                            finding.rule == "removed-api" || finding.rule == "hook-order");
}

}  // namespace

Settings Inquiry::SettingsOf(const Chosen& chosen) const {
  Settings settings;
  for (const size_t i : chosen) settings.insert(all[i].with.begin(), all[i].with.end());
  for (const size_t i : chosen) settings[all[i].path] = all[i].shapes.front();
  return settings;
}

bool Inquiry::Try(const Chosen& chosen) {
  const Trial trial = trials.Screen(SettingsOf(chosen));
  // The enclosing switches have trials of their own.
  const Settings& with = all[chosen.front()].with;
  const auto is_new = [&](const Finding& each) {
    return (each.fails() || each.rule == "duplicate-key" || trials.depth() == Depth::kThorough) && !IsExpected(each) &&
           !known.contains(KeyOf(each)) && (with.empty() || !trials.Screen(with).Has(each));
  };
  if (trial.stage > Stage::kNotRendered && std::ranges::none_of(trial.findings, is_new)) return trial.is_clean();
  const auto middle = chosen.begin() + std::ssize(chosen) / 2;
  if (chosen.size() > 1) {
    const bool is_first_clean = Try({chosen.begin(), middle});
    if (!Try({middle, chosen.end()}) || !is_first_clean) return false;
  }
  for (const Finding& finding : trial.findings) {
    if (is_new(finding)) Judge(finding, chosen);
  }
  return trial.is_clean();
}

// A chart is free to take a field in a shape of its own.
bool Inquiry::HasOtherShape(const Finding& finding, const Chosen& chosen) {
  for (const size_t i : chosen) {
    const Variation& variation = all[i];
    const bool is_collection = variation.kind == Kind::kSample && !variation.shapes.front().is_string();
    Finding cause = finding;
    // text of: Go's templates
    cause.message.erase(0, std::min(cause.message.rfind(" at <"), cause.message.size()));
    const bool reads_fields = Says(cause, {"nil pointer evaluating", "can't evaluate field"}) &&
                              !Says(cause, {"field Values", "field Release", "field Chart", "field Template",
                                            "<.Values.", "<.Release.", "<.Chart."});
    // Nothing says that a guess is valid.
    if (variation.kind == Kind::kGuess && !IsMalformed(finding, variation) && !IsMismatch(finding, variation))
      return true;
    if (finding.rule == "namespace-omitted" && Mentions(finding.object, MarkOf(variation.path).word)) return true;
    if (variation.kind == Kind::kReplacement && ExpectsOtherType(finding)) return true;
    if (variation.kind == Kind::kSample && (reads_fields || ExpectsOtherType(finding))) return true;
    if (is_collection && LacksContent(finding)) return true;
    for (size_t shape = 1; shape < variation.shapes.size(); ++shape) {
      Settings settings = SettingsOf(chosen);
      settings[variation.path] = variation.shapes[shape];
      const Trial& other = trials.Screen(settings);
      if ((other.is_clean() && !other.Has(finding)) || (other.stage == Stage::kWantsValues && chart.schema.is_null()) ||
          other.stage > trials.Screen(SettingsOf(chosen)).stage)
        return true;
    }
  }
  return false;
}

// If the additional values break something earlier, each half of them is tried.
bool Inquiry::IsCuredBy(const Finding& finding, const Settings& settings, const Settings& more, int splits) {
  Settings both = settings;
  both.insert(more.begin(), more.end());
  if (both.size() == settings.size()) return false;
  const Stage stage = trials.Screen(settings).stage;
  const Trial& trial = trials.Screen(both);
  if (trial.Has(finding)) return false;
  if (trial.stage >= stage && trial.stage > Stage::kNotRendered)
    return stage == Stage::kNotRendered || trial.templates.contains(finding.location.file);
  const auto middle = std::next(more.begin(), std::ssize(more) / 2);
  return splits > 0 && more.size() > 1 &&
         (IsCuredBy(finding, settings, {more.begin(), middle}, splits - 1) ||
          IsCuredBy(finding, settings, {middle, more.end()}, splits - 1));
}

// Whether the values only call for a second one.
bool Inquiry::IsDemand(const Finding& finding, const Chosen& chosen) {
  constexpr int kSplits = 3;
  if (NeedsOtherNetwork(finding) || HasPlaceholder(finding)) return true;
  const Settings settings = SettingsOf(chosen);
  const Value documented = WithUndeclared(chart, values);
  Settings words;
  bool has_blanks = false;
  for (const auto& setting : settings) {
    const ValuePath& path = setting.first;
    const Value& value = setting.second;
    const bool is_sample =
        std::ranges::any_of(chosen, [&](size_t i) { return all[i].path == path && all[i].kind == Kind::kSample; });
    if (is_sample && !value.is_string()) continue;
    has_blanks |= HasBlanks(documented, ParentOf(path));
    words.merge(WordsFor(documented, value == Value(false) ? ValuePath() : ParentOf(path)));
    // A port may have to change together with another value that has the same number.
    if (value.is_int() && path.back() == "port" && CountOf(values, At(values, path)) > 1) return true;
  }
  if ((LacksContent(finding) && has_blanks) || ExpectsOtherType(finding)) return true;
  for (ValuePath path = MissingValueOf(finding); path.size() > 1; path.pop_back()) {
    const Value& parent = At(values, ParentOf(ParentOf(path)));
    const std::string& key = path[path.size() - 2];
    if (parent.is_object() && parent[key].empty() &&
        (parent.Has(key) || chart.defaults_text.find(key + ":") != std::string::npos) &&
        !(parent[key].is_object() && path.size() == MissingValueOf(finding).size()))
      return true;
  }
  if (IsCuredBy(finding, settings, words, kSplits)) return true;
  Settings switches;
  for (const Variation& each : all) {
    if (each.kind == Kind::kOn && !chart.subcharts.contains(each.path.front())) switches[each.path] = true;
  }
  return finding.check != NameOf(Step::kInstall) && finding.rule != "does-not-render" &&
         IsCuredBy(finding, settings, switches, kSplits);
}

// Whether the values may be meant to go with another one: a value beside them, or a choice in the same template.
bool Inquiry::IsCuredByNeighbour(const Finding& finding, const Settings& settings) {
  constexpr int kMostAttempts = 10;
  int attempts = 0;
  for (const Variation& each : all) {
    const auto is_beside = [&](const auto& setting) {
      return setting.first.size() > 1 && StartsWith(each.path, ParentOf(setting.first));
    };
    const auto is_here = [&](const Use& use) {
      return use.kind == Use::Kind::kTested && use.manifest == finding.location.file;
    };
    const std::vector<Use>& uses = chart.usage.At(each.path);
    const bool is_content = each.kind == Kind::kGuess || each.kind == Kind::kSample;
    if (each.is_repeat || each.shapes.front().is_null() || std::ranges::none_of(uses, is_here) ||
        !(each.kind == Kind::kChoice || (is_content && std::ranges::any_of(settings, is_beside))))
      continue;
    if (++attempts > kMostAttempts) break;
    Settings both = settings;
    if (!both.emplace(each.path, each.shapes.front()).second) continue;
    if (IsCuredBy(finding, settings, both, 0) || (each.kind == Kind::kChoice && trials.Screen(both).is_clean()))
      return true;
  }
  return false;
}

// Whether the chart may never have been meant to take these values.
bool Inquiry::MayBeMisuse(const Finding& finding, const Chosen& chosen, const Settings& settings) const {
  const auto is_doubtful = [&](size_t i) {
    const Value& usual = At(values, all[i].path);
    const bool keeps_old_name =
        usual.is_string() && finding.rule.starts_with("missing-") && Mentions(finding.message, usual.str());
    // The name of the image may have a tag already.
    if (all[i].path.back() == "tag" && finding.rule == "pod-never-starts" &&
        std::ranges::count(finding.actual, ':') > 1)
      return true;
    // The parts of a nested content are tried in only one shape each.
    const bool is_nested = DepthOf(all[i].shapes.front()) > 2 && Says(finding, {"YAML parse error"});
    return all[i].kind == Kind::kReplacement
               ? !keeps_old_name || CountOf(values, usual) > 1
               : all[i].kind == Kind::kGuess && (is_nested || !IsMalformed(finding, all[i]));
  };
  const auto is_unfounded = [&](const auto& setting) {
    const ValuePath& path = setting.first;
    const bool is_chosen = std::ranges::any_of(chosen, [&](size_t i) { return all[i].path == path; });
    const bool is_made_up = !is_chosen && !At(values, path).is_bool() && !At(values, path).is_number() &&
                            !chart.usage.choices.contains(path);
    return chart.documents.find(path.back()) == std::string::npos || setting.second == Value("") ||
           (is_made_up && !Says(finding, {"no template ", "evaluate field Values"}));
  };
  const auto is_left_to_user = [&](const std::string& kind) {
    // text of: the user's template
    return finding.rule == "missing-object" && Mentions(finding.message, kind) &&
           !Mentions(chart.sources, "kind: " + kind);
  };
  const bool may_need_namespace = finding.rule == "selects-nothing" && Says(finding, {"in the namespace"});
  // The chart's own default may be a placeholder, or the name of something that the user provides.
  const std::string name = finding.message.substr(finding.message.rfind(' ') + 1);
  const bool is_of_default = finding.rule == "missing-object" && CountOf(values, name) > 0 &&
                             std::ranges::none_of(chosen, [&](size_t i) { return all[i].kind == Kind::kReplacement; });
  return may_need_namespace || is_of_default || std::ranges::any_of(chosen, is_doubtful) ||
         std::ranges::any_of(settings, is_unfounded) ||
         std::ranges::any_of(std::array{"Secret", "ConfigMap", "ServiceAccount", "PersistentVolumeClaim"},
                             is_left_to_user);
}

// Some failures follow from what the values ask for, or depend on what else the cluster has.
Severity Inquiry::SeverityOf(const Finding& finding, const Chosen& chosen, const Settings& settings) const {
  const auto any = [&](const std::function<bool(const Variation&)>& holds) {
    return std::ranges::any_of(chosen, [&](size_t i) { return holds(all[i]); });
  };
  // A list may be one that makes no sense without items.
  if (!finding.fails() || any([](const Variation& each) { return each.shapes.front().is_null(); }))
    return Severity::kRisk;
  if (MayBeMisuse(finding, chosen, settings)) return Severity::kRisk;
  if (IsOfText(finding)) return Severity::kFailure;
  if (finding.rule == "removed-api" || finding.rule == "rollout-has-no-room" ||
      finding.rule == "rollout-stops-all-pods")
    return Severity::kRisk;
  if (finding.rule == "volume-in-use") {
    const bool has_strategy = Lower(api::ToJson(values)).find("strategy\"") != std::string::npos;
    return has_strategy || finding.check != NameOf(Step::kRollout) ||
                   any([](auto& each) { return each.kind != Kind::kOn; })
               ? Severity::kRisk
               : Severity::kFailure;
  }
  if (finding.rule == "does-not-render" || finding.rule == "refused" || finding.rule == "duplicate-object") {
    const bool contradicts = finding.rule == "refused" && chosen.size() > 1;
    return contradicts ? Severity::kRisk : Severity::kFailure;
  }
  // What a switch takes away may then be the user's to provide, or to turn off as well.
  const bool takes_away = std::ranges::any_of(settings, [](const auto& each) { return !IsTrue(each.second); });
  const bool is_of_pods = finding.field.find("template.spec") != std::string::npos &&
                          Lower(finding.field).find("secret") == std::string::npos;
  const bool leaves_to_user = std::ranges::any_of(
      settings, [](const auto& each) { return !IsTrue(each.second) && each.first.back() != "enabled"; });
  return takes_away && (!is_of_pods || leaves_to_user) ? Severity::kRisk : Severity::kFailure;
}

void Inquiry::Judge(Finding finding, Chosen chosen) {
  const auto shows = [&](const Settings& some) { return !some.empty() && trials.Screen(some).Has(finding); };
  chosen = shrink::Minimize(chosen, [&](const Chosen& fewer) { return shows(SettingsOf(fewer)); });
  Settings settings = SettingsOf(chosen);
  const auto needed =
      shrink::Minimize<std::pair<ValuePath, Value>>({settings.begin(), settings.end()}, [&](const auto& fewer) {
        return shows({fewer.begin(), fewer.end()});
      });
  settings = {needed.begin(), needed.end()};
  // One of the enclosing switches is to blame, which has a trial of its own.
  const bool is_own = std::ranges::any_of(chosen, [&](size_t i) { return settings.contains(all[i].path); });
  if (!is_own || HasOtherShape(finding, chosen) || (!IsOfText(finding) && finding.fails() && IsDemand(finding, chosen)))
    return;
  Severity severity = SeverityOf(finding, chosen, settings);
  // A switch such as useExternalSecret takes an object away by being turned on.
  const auto is_gone = [&](const std::string& file) { return !trials.Screen(settings).templates.contains(file); };
  const auto is_on = [&](size_t i) { return all[i].kind == Kind::kOn; };
  if (finding.rule == "missing-object" && std::ranges::any_of(chosen, is_on) &&
      std::ranges::any_of(trials.usual().templates, is_gone))
    severity = Severity::kRisk;
  // An unknown field is wrong whatever else is set. text of: the API server
  if (severity == Severity::kFailure && !finding.check.empty() &&
      !Says(finding, {"unknown field", "not declared in"}) && IsCuredByNeighbour(finding, settings))
    severity = Severity::kRisk;
  const std::string key = KeyOf(finding);
  if (severity == Severity::kFailure && !finding.check.empty()) {
    const Findings real = trials.Confirm(settings);
    auto same =
        std::ranges::find_if(real, [&](const Finding& each) { return each.fails() && KeyOf(each) == KeyOf(finding); });
    if (same == real.end() && finding.check == NameOf(Step::kInstall))
      same = std::ranges::find_if(real, [&](const Finding& each) {
        return each.fails() && each.check == finding.check && each.rule != "removed-api" && !trials.usual().Has(each);
      });
    if (same == real.end()) return;
    finding = *same;
  }
  std::vector<std::string> words;
  for (const std::string& flag : FlagsOf(settings)) {
    const std::string name = flag.substr(0, flag.find('='));
    const std::string setting = flag.substr(name.size() + 1);
    words.size() >= 2 && words[words.size() - 2] == name ? void(words.back() += "," + setting)
                                                         : void(words.insert(words.end(), {name, setting}));
  }
  if (severity == finding.severity) known.insert(key);
  finding.severity = severity;
  finding.replay = reports::ShellLine(words);
  findings.push_back(finding);
}

}  // namespace kp::chaos::charts
