#include "chaos/audit/charts/explore/exploration.h"

#include <algorithm>
#include <deque>

#include "chaos/audit/charts/explore/defaults.h"
#include "chaos/audit/charts/explore/inquiry.h"
#include "chaos/audit/charts/explore/samples.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/jobs.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/suggestion.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reports/finding_value.h"

namespace kp::chaos::charts {
namespace {

using api::Value;
using Chosen = std::vector<size_t>;
using Kind = Variation::Kind;

// Samples only add to the objects, so they rarely hide each other.
constexpr size_t kSamplesAtOnce = 8;

Value ValueOf(const std::set<std::string>& words) { return Value::Array({words.begin(), words.end()}); }

std::set<std::string> SetOf(const Value& list) {
  std::set<std::string> words;
  for (const Value& word : list.items()) words.insert(word.str());
  return words;
}

// Helm itself merges the files and parses the flags.
Result<Value> GivenValues(const fixtures::HelmChart& chart, const std::string& scratch) {
  if (chart.values_files.empty() && chart.settings.empty() && chart.flags.empty()) return Value::EmptyObject();
  fixtures::HelmChart echo = chart;
  echo.path = ParentOf(ParentOf(NewDirectoryIn(NewDirectoryIn(scratch) + "/templates")));
  (void)fixtures::WriteFile(echo.path + "/Chart.yaml", "{apiVersion: v2, name: echo, version: 1.0.0}");
  (void)fixtures::WriteFile(echo.path + "/templates/all.yaml", "items: [{{ toJson .Values }}]");
  const auto text = fixtures::RunHelm(fixtures::ChartArguments("template", "echo", echo));
  const auto echoed = text.ok() ? api::ParseYaml(*text) : text.status();
  return echoed.ok() ? (*echoed)["items"][0] : echoed;
}

// The outermost keys that the defaults lack come first. Below an empty default, the keys are the user's to choose.
void AddGiven(const Value& given, const Value& defaults, ValuePath path, std::deque<ValuePath>& paths) {
  path.emplace_back();
  for (const auto& [key, value] : given.members()) {
    path.back() = key.text();
    const Value& usual = defaults.Get(key);
    if (value == usual || value.empty() || value == Value(false)) continue;
    if (!defaults.Has(key.text())) {
      paths.push_front(path);
    } else {
      value.is_object() && !usual.empty() ? AddGiven(value, usual, path, paths) : paths.push_back(path);
    }
  }
}

class Explorer {
 public:
  Explorer(const Release& release, const Neighbours& neighbours, const LifeOptions& life,
           const ExplorationOptions& options, Value given)
      : options_(options),
        end_(clock_.Now() + options.budget),
        chart_(ChartText::Read(release.current.chart.path, life.scratch)),
        given_(std::move(given)),
        values_(Merged(chart_.defaults.is_null() ? Value::EmptyObject() : chart_.defaults, given_)),
        all_(options.varies ? VariationsOf(chart_, values_) : std::vector<Variation>()),
        trials_(release, neighbours, life, chart_, values_, options.depth) {}

  Result<Exploration> Run() {
    std::deque<ValuePath> given;
    AddGiven(given_, chart_.defaults, {}, given);
    result_.known = all_.size();
    if ((all_.empty() && given.empty() && options_.depth == Depth::kShort) || !trials_.Begin()) return result_;
    result_.has_run = true;
    result_.never_rendered = chart_.manifests;
    for (const std::string& file : trials_.usual().templates) result_.never_rendered.erase(file);
    result_.never_taken = chart_.usage.Branches();
    result_.branches = result_.never_taken.size();
    NoteTaken({});
    std::ranges::copy_if(trials_.usual().findings, std::back_inserter(result_.findings), IsOfText);
    const bool is_thorough = options_.varies && options_.depth == Depth::kThorough;
    if (is_thorough) Append(result_.findings, CheckDefaults(chart_));
    // Values that the chart declares can wait until the variations have had their turn.
    const auto declared = std::ranges::find_if(given, [&](const ValuePath& path) {
      return At(chart_.defaults, {path.begin(), path.end() - 1}).Has(path.back());
    });
    Status ran = TryGiven({given.begin(), declared});
    if (ran.ok() && is_thorough) ran = TryLongName();
    if (ran.ok()) ran = Try(Singles());
    if (ran.ok()) ran = TryGiven({declared, given.end()});
    if (ran.ok()) ran = Try(Pairs());
    result_.renderings = digests_.size();
    return ran.ok() ? Result<Exploration>(result_) : ran;
  }

 private:
  NextJob InTime(
      size_t count, const std::function<bool(size_t)>& is_wanted = [](size_t) { return true; }) {
    return [this, count, is_wanted, next = size_t{0}]() mutable -> std::optional<size_t> {
      while (next < count && !is_wanted(next)) ++next;
      return next < count && clock_.Now() < end_ ? std::optional(next++) : std::nullopt;
    };
  }

  Status TryGiven(const std::vector<ValuePath>& paths) {
    const auto work = [&](size_t i) {
      const Value& usual = At(chart_.defaults, paths[i]);
      const Settings undone = {{paths[i], usual.empty() || usual.is_array() ? Value() : usual}};
      // A default that is null already cannot be removed again, so a scalar also gets another value.
      const Value& given = At(given_, paths[i]);
      const Settings other = {{paths[i], given.is_bool()     ? Value(!given.AsBool())
                                         : given.is_number() ? Value(given.AsInt() + 1)
                                                             : Value("other")}};
      const auto is_same = [&](const Settings& settings) {
        return trials_.Render(FlagsOf(settings)).digest == trials_.usual().digest;
      };
      return Value(is_same(undone) && is_same(other));
    };
    return RunJobs(options_.jobs, InTime(paths.size()), work, [&](size_t i, const Result<Value>& is_unused) {
      if (!is_unused.ok() || !is_unused->AsBool()) return;
      std::vector<std::string> keys;
      for (const auto& [key, value] : At(chart_.defaults, {paths[i].begin(), paths[i].end() - 1}).members())
        keys.emplace_back(key.text());
      std::erase(keys, paths[i].back());
      result_.findings.push_back(UnusedValue(
          "the given value " + NameOf(paths[i]) + " changes nothing" + fixtures::DidYouMean(paths[i].back(), keys),
          paths[i]));
    });
  }

  // Source: Helm refuses the name of a release that is longer than this one.
  Status TryLongName() {
    const std::string name(53, 'a');
    const auto work = [&](size_t) { return reports::ToValue(trials_.WithName(name)); };
    return RunJobs(1, InTime(1), work, [&](size_t, const Result<Value>& outcome) {
      Findings found = outcome.ok() ? reports::FindingsFromValue(*outcome) : Findings();
      if (found.empty()) return;
      found.front().severity = Severity::kRisk;
      found.front().replay = "--release " + name;
      result_.findings.push_back(found.front());
    });
  }

  void NoteTaken(const Settings& settings) {
    const Value values = With(values_, settings);
    for (const std::string& place : chart_.usage.Branches(&values)) result_.never_taken.erase(place);
  }

  std::vector<Chosen> Singles() const {
    std::vector<Chosen> singles;
    std::map<Settings, size_t, bool (*)(const Settings&, const Settings&)> open(
        [](const Settings& a, const Settings& b) { return FlagsOf(a) < FlagsOf(b); });
    for (size_t i = 0; i < all_.size(); ++i) {
      // A name or an existing object takes the place of others.
      const bool adds =
          all_[i].kind == Kind::kSample &&
          (!all_[i].shapes.front().is_string() || Lower(all_[i].path.back()).find("class") != std::string::npos);
      const auto batch = open.find(all_[i].with);
      if (adds && batch != open.end() && singles[batch->second].size() < kSamplesAtOnce) {
        singles[batch->second].push_back(i);
        continue;
      }
      if (adds) open[all_[i].with] = singles.size();
      singles.push_back({i});
    }
    return singles;
  }

  // Those that change the same template come first.
  std::vector<Chosen> Pairs() const {
    std::vector<Chosen> pairs;
    for (const bool overlap : {true, false}) {
      for (const auto& [a, of_a] : effective_) {
        for (const auto& [b, of_b] : effective_) {
          const auto is_shared = [&, &other = of_b](const std::string& file) { return other.contains(file); };
          const bool is_apart = all_[a].path != all_[b].path && !all_[a].with.contains(all_[b].path) &&
                                !all_[b].with.contains(all_[a].path);
          if (a < b && is_apart && std::ranges::any_of(of_a, is_shared) == overlap) pairs.push_back({a, b});
        }
      }
    }
    return pairs;
  }

  bool IsBlocked(const Variation& variation) const {
    return std::ranges::any_of(variation.with, [&](const auto& each) { return blocked_.contains(each.first); });
  }

  Value Work(const Chosen& chosen) {
    Inquiry inquiry{trials_, chart_, values_, all_, known_};
    const bool is_clean = inquiry.Try(chosen);
    const Trial& trial = trials_.Screen(inquiry.SettingsOf(chosen));
    const Variation& first = all_[chosen.front()];
    const bool is_idle =
        chosen.size() == 1 && is_clean &&
        trial.digest == (first.with.empty() ? trials_.usual().digest : trials_.Render(FlagsOf(first.with)).digest);
    const Use* fallback = FallbackToTrue(chart_.usage, first.path);
    if (is_idle && first.kind == Kind::kOff && fallback != nullptr &&
        chart_.usage.Reaches(fallback->guard, With(values_, inquiry.SettingsOf(chosen))) == true)
      inquiry.findings.push_back(CannotBeTurnedOff(*fallback));
    return api::Arr({reports::ToValue(inquiry.findings), ValueOf(inquiry.known), is_clean,
                     static_cast<int>(trial.stage), trial.digest, ValueOf(trial.templates), ValueOf(trial.changed),
                     is_idle});
  }

  void Take(const Chosen& chosen, const Value& outcome) {
    const Variation& first = all_[chosen.front()];
    for (const Finding& finding : reports::FindingsFromValue(outcome[0])) {
      const auto same =
          std::ranges::find(result_.findings, KeyOf(finding), [](const Finding& each) { return KeyOf(each); });
      if (same == result_.findings.end()) {
        result_.findings.push_back(finding);
      } else if (finding.severity < same->severity) {
        *same = finding;
      }
    }
    known_.merge(SetOf(outcome[1]));
    const auto stage = static_cast<Trial::Stage>(outcome[3].AsInt());
    if (outcome[2].AsBool()) trials_.NoteClean(outcome[4].str());
    if (!outcome[4].empty()) digests_.insert(outcome[4].str());
    for (const Value& file : outcome[5].items()) result_.never_rendered.erase(file.str());
    if (stage > Trial::Stage::kNotRendered) NoteTaken(Inquiry{trials_, chart_, values_, all_}.SettingsOf(chosen));
    const bool is_pair = chosen.size() == 2 && effective_.contains(chosen.front());
    is_pair ? ++result_.pairs : result_.tried += chosen.size();
    if (chosen.size() > 1) return;
    if (stage == Trial::Stage::kWantsValues) result_.wanting.insert(NameOf(first.path));
    if (stage <= Trial::Stage::kNotRendered && first.kind == Kind::kOn && !first.is_repeat) blocked_.insert(first.path);
    if (outcome[2].AsBool() && !outcome[7].AsBool() && first.kind < Kind::kGuess && !first.is_repeat &&
        (first.kind != Kind::kSample || first.shapes.front().is_string()))
      effective_[chosen.front()] = SetOf(outcome[6]);
  }

  Status Try(const std::vector<Chosen>& jobs) {
    return RunJobs(
        options_.jobs, InTime(jobs.size(), [&](size_t i) { return !IsBlocked(all_[jobs[i].front()]); }),
        [&](size_t i) { return Work(jobs[i]); },
        [&](size_t i, const Result<Value>& outcome) {
          outcome.ok() ? Take(jobs[i], *outcome)
                       : void(result_.crash = NameOf(all_[jobs[i].front()].path) + ": " + outcome.status().message());
        });
  }

  const ExplorationOptions& options_;
  runtime::posix::PosixEnv clock_{{.name = "explore"}};
  const Time end_;
  const ChartText chart_;
  const Value given_;
  const Value values_;
  const std::vector<Variation> all_;
  Trials trials_;
  Exploration result_;
  std::set<std::string> known_;
  std::set<std::string> digests_;
  std::set<ValuePath> blocked_;                        // the switches with which the chart does not render
  std::map<size_t, std::set<std::string>> effective_;  // the clean variations, with the templates that they change
};

}  // namespace

Result<Exploration> Explore(const Release& release, const Neighbours& neighbours, const LifeOptions& life,
                            const ExplorationOptions& options) {
  const Result<Value> given = GivenValues(release.current.chart, life.scratch);
  if (!given.ok()) return given.status();
  return Explorer(release, neighbours, life, options, *given).Run();
}

}  // namespace kp::chaos::charts
