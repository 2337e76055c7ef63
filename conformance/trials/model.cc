#include "conformance/trials/model.h"

#include <algorithm>
#include <deque>
#include <optional>
#include <set>
#include <tuple>

#include "conformance/explanation.h"
#include "conformance/fibers.h"
#include "conformance/trials/contradictions.h"
#include "conformance/trials/counterexample.h"
#include "fixtures/backends/cluster/waiting.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

// While an outcome is missing, or too few trials have a verdict, a model gets up to this multiple of its trials.
constexpr int kMostMultiple = 4;
// Shrinking may cost as much as this many seeds, but gets enough trials for a small input.
constexpr int kShrinkSeeds = 6;
constexpr int kLeastShrinkTrials = 150;
constexpr int kMostShrinkTrials = 600;
constexpr Duration kShrinkTime = 90s;
constexpr std::string_view kBundledPatch = ".0+kubeproof";
constexpr std::string_view kDocs = "https://kubernetes.io/docs/";

struct Failure {
  Input input;
  Violation violation;  // without a rule if a request or a wait has failed
  std::vector<Write> writes = {};
  std::vector<StepRecord> steps = {};
  std::vector<Creation> creations = {};
  reports::Reason reason = {};

  bool IsLike(const Failure& other) const {
    return violation.rule.words == other.violation.rule.words && violation.is_timeout == other.violation.is_timeout &&
           violation.contradiction == other.violation.contradiction;
  }
};

struct Ending {
  std::optional<Failure> failure;
  std::optional<TestEnd> obstacle;  // the reason why there is no verdict
  std::string contradiction;        // that the release is known to have
  std::set<std::string> outcomes;
  std::vector<Write> writes;
};

// A wait can send the same dry run or review hundreds of times.
bool IsRepeatedQuery(const Write& first, const Write& next) {
  const bool is_query = next.target.find("dryRun=All") != std::string::npos || next.target.ends_with("reviews");
  return is_query && std::tie(first.method, first.target, first.body, first.user, first.refusal) ==
                         std::tie(next.method, next.target, next.body, next.user, next.refusal);
}

class ModelRun {
 public:
  ModelRun(Context& t, const Model& model) : t_(t), model_(model), cluster_(t.cluster()), fields_(model.covers) {}

  void Run() {
    if (!model_.own_namespaces) (void)t_.ns();
    for (int i = 0; i < model_.at_once; ++i) {
      Context& lane = lanes_.emplace_back(t_, cluster_, t_.random().Next());
      if (model_.own_namespaces) lane.UseOwnNamespace();
    }
    cluster_.Concurrently(model_.at_once, [this](int lane) { Explore(static_cast<size_t>(lane)); });
    ListUnusedOptions();
    if (failure_) Report();
    RequireEvidence();
  }

 private:
  std::vector<std::string> MissingOutcomes() const {
    std::vector<std::string> missing = model_.outcomes;
    std::erase_if(missing, [this](const std::string& name) { return t_.exploration().outcomes.contains(name); });
    return missing;
  }

  bool HasEnoughVerdicts() const { return t_.exploration().trials * 2 >= model_.trials; }

  bool WantsMore() const {
    if (failure_ || fixtures::is_out_of_time) return false;
    // A policy that has rejected so many trials will also reject the others.
    if (t_.exploration().trials == 0 && t_.exploration().without_verdict * 2 >= model_.trials) return false;
    if (started_ < model_.trials) return true;
    return started_ < kMostMultiple * model_.trials && (!HasEnoughVerdicts() || !MissingOutcomes().empty());
  }

  void Explore(size_t lane) {
    if (model_.own_namespaces) (void)lanes_[lane].ns();
    reports::Exploration& exploration = t_.exploration();
    while (WantsMore()) {
      const uint64_t seed = StableHash(t_.id() + "#" + std::to_string(started_++), t_.generation().seed);
      const std::optional<Input> input = Input::Generate(model_.generate, seed, options_);
      if (!input) t_.NotApplicable("this build of kubeproof lacks RapidCheck");
      Ending ending = Play(lane, *input);
      if (ending.obstacle) {
        ++exploration.without_verdict;
        if (!obstacle_ || ending.obstacle->kind == TestEnd::Kind::kInapplicable) obstacle_ = ending.obstacle;
        continue;
      }
      ++exploration.trials;
      for (const Write& write : ending.writes) fields_.Count(write);
      for (const std::string& outcome : ending.outcomes) ++exploration.outcomes[outcome];
      if (!ending.contradiction.empty()) ++exploration.contradictions[ending.contradiction];
      if (ending.failure && !failure_) failure_ = std::move(ending.failure);
    }
  }

  Ending Play(size_t index, const Input& input) {
    Context& lane = lanes_[index];
    Trial trial(lane, cluster_, lane.random().Next(), index);
    Ending ending;
    try {
      model_.check(trial, trial.Filled(input.value()));
      if (trial.checks() == 0) ending.obstacle = {TestEnd::Kind::kInconclusive, "a trial checked nothing"};
    } catch (const Violation& violation) {
      ending.failure = {input, violation};
      if (violation.is_timeout) ending.failure->reason = reports::Reason::kTimeout;
    } catch (const TestEnd& end) {
      if (end.kind != TestEnd::Kind::kFailed) ending.obstacle = end;
      if (!ending.obstacle) {
        ending.failure = {
            .input = input, .violation = {.what = end.message, .is_timeout = end.IsTimeout()}, .reason = end.reason};
      }
    }
    ending.outcomes = trial.outcomes();
    ending.writes = trial.writes();
    if (ending.failure && IsKnown(ending.failure->violation.contradiction)) {
      ending.contradiction = std::exchange(ending.failure, std::nullopt)->violation.contradiction;
      const auto is_known = [this](const Violation& met) { return IsKnown(met.contradiction); };
      const auto other = std::ranges::find_if_not(trial.contradictions(), is_known);
      if (other != trial.contradictions().end()) ending.failure = {input, *other};
    }
    if (ending.failure) {
      for (const auto* writes : {&t_.writes(), &lane.writes(), &trial.writes()}) {
        ending.failure->writes.insert(ending.failure->writes.end(), writes->begin(), writes->end());
      }
      std::vector<Write>& writes = ending.failure->writes;
      writes.erase(std::unique(writes.begin(), writes.end(), IsRepeatedQuery), writes.end());
      ending.failure->steps = trial.steps();
      ending.failure->creations = trial.creations();
    }
    try {
      trial.DeleteObjects();
    } catch (const TestEnd& end) {
      t_.Step("the objects of a trial are left to the clean-up of the run: " + end.message);
    }
    return ending;
  }

  bool IsKnown(const std::string& contradiction) {
    if (contradiction.empty() || !t_.generation().tolerates_contradictions) return false;
    if (version_.empty()) {
      const auto response = t_.Raw("GET", "/version");
      const Result<Value> body = api::ParseJson(response.ok() ? response->body : "");
      version_ = body.ok() ? (*body)["gitVersion"].str() : "";
      // The bundled cluster calls itself the first patch of its release, but has the fixes of later ones.
      if (version_.ends_with(kBundledPatch)) version_.replace(version_.rfind('.'), std::string::npos, ".999");
    }
    return !version_.empty() && IsAcceptedContradiction(contradiction, version_);
  }

  // The first of the candidates that fails like the present failure. They are tried several at a time.
  std::optional<Failure> FirstToFail(const Input::Variants& candidates, const std::function<bool()>& has_budget) {
    size_t next = 0;
    std::map<size_t, Failure> failures;
    cluster_.Concurrently(model_.at_once, [&](int lane) {
      while (failures.empty() && has_budget()) {
        const std::optional<Input> candidate = candidates();
        if (!candidate) return;
        const size_t own = next++;
        if (!tried_.insert(api::ToJson(candidate->value())).second) continue;
        Ending ending = Play(static_cast<size_t>(lane), *candidate);
        if (ending.failure && ending.failure->IsLike(*failure_)) failures.emplace(own, *std::move(ending.failure));
      }
    });
    return failures.empty() ? std::nullopt : std::optional(std::move(failures.begin()->second));
  }

  // Returns a line that says how far it got.
  std::string Shrink() {
    const size_t before = failure_->writes.size();
    const Time began = cluster_.env().Now();
    const bool is_time_free = cluster_.backend() == fixtures::Backend::kSim;
    const int most = std::clamp(kShrinkSeeds * model_.trials, kLeastShrinkTrials, kMostShrinkTrials);
    const auto has_budget = [&] {
      return std::ssize(tried_) < most && !fixtures::is_out_of_time &&
             (is_time_free || cluster_.env().Now() - began < kShrinkTime);
    };
    tried_.insert(api::ToJson(failure_->input.value()));
    int steps = 0;
    while (std::optional<Failure> smaller = FirstToFail(failure_->input.Shrinks(), has_budget)) {
      failure_ = std::move(smaller);
      ++steps;
    }
    if (steps == 0)
      return "not shrunk: " + std::to_string(tried_.size() - 1) + " simpler inputs did not fail like this";
    return "shrunk in " + std::to_string(steps) + " steps, from " + std::to_string(before) + " writes to " +
           std::to_string(failure_->writes.size()) + (has_budget() ? "" : ", until the budget ended");
  }

  [[noreturn]] void Report() {
    const std::string shrinking = Shrink();
    const Violation& violation = failure_->violation;
    std::string message = violation.what;
    if (!violation.rule.words.empty()) {
      message += (violation.is_timeout ? " stays " : " is ") + violation.actual + ", but must be " + violation.expected;
      const std::string rule(violation.rule.words);
      // Large values are printed on several lines, and the first line must make sense alone.
      message = WithoutRawJson(message) == message ? message + "\nrule: " + rule
                                                   : "this rule does not hold: " + rule + "\n" + message;
      message += "\nsource: " + std::string(kDocs) + std::string(violation.rule.page);
    }
    message += "\n" + shrinking;
    reports::Exploration& exploration = t_.exploration();
    exploration.expected = violation.expected;
    exploration.actual = violation.actual;
    exploration.counterexample = CounterexampleOf(
        message + "\nserver: " + cluster_.ServerIdentity() + "\ninput: " + api::ToJson(failure_->input.value()),
        failure_->writes);
    t_.Cite(violation.rule.statements);
    t_.Adopt(failure_->steps, failure_->creations);
    throw TestEnd{TestEnd::Kind::kFailed, message, failure_->reason};
  }

  void ListUnusedOptions() {
    options_.insert(fields_.use().begin(), fields_.use().end());
    for (const auto& [option, is_used] : options_) {
      if (!is_used) t_.exploration().never_generated.push_back(option);
    }
  }

  void RequireEvidence() {
    const reports::Exploration& exploration = t_.exploration();
    t_.Step(std::to_string(exploration.trials) + " trials agree with the model" +
            (obstacle_ ? ", and " + std::to_string(exploration.without_verdict) +
                             " have no verdict, for example because " + obstacle_->message
                       : ""));
    const std::vector<std::string> missing = MissingOutcomes();
    if (HasEnoughVerdicts() && missing.empty()) return;
    if (obstacle_ && (obstacle_->kind == TestEnd::Kind::kInapplicable || !HasEnoughVerdicts()))
      throw TestEnd(*obstacle_);
    t_.Inconclusive(fixtures::is_out_of_time ? "the run has reached its --timeout"
                                             : "no trial had the outcome " + Join(missing, " or "));
  }

  Context& t_;
  const Model& model_;
  FiberCluster cluster_;
  std::deque<Context> lanes_;  // each runs one trial after another
  OptionUse options_;
  FieldUse fields_;
  int started_ = 0;
  std::string version_;
  std::optional<Failure> failure_;
  std::optional<TestEnd> obstacle_;
  std::set<std::string> tried_;  // the inputs, while shrinking
};

}  // namespace

void CheckModel(Context& t, const Model& model) {
  CHECK(!model.outcomes.empty()) << t.id() << " names no outcomes";
  ModelRun(t, model).Run();
}

}  // namespace kp::conformance
