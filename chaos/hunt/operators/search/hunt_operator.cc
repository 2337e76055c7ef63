#include "chaos/hunt/operators/search/hunt_operator.h"

#include <algorithm>
#include <list>
#include <tuple>
#include <utility>

#include "chaos/hunt/operators/search/fault_choice.h"
#include "chaos/hunt/operators/search/fault_trial.h"
#include "chaos/hunt/operators/search/life_cycle.h"
#include "fixtures/host/processes/job_pool.h"
#include "reference/base/random.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

using search::End;
using Plan = std::vector<TimedApiFault>;
using SharedBaseline = std::shared_ptr<Baseline>;

constexpr size_t kFaultsTogether = 3;
// After so many combinations in a row that were tried before, hardly any is left.
constexpr int kMostRepeatedDraws = 1000;
// The work with the lowest rank comes first. Each earlier piece of work of the same kind adds the penalty.
constexpr int kRankOfSample = 1;
constexpr int kRankOfChanges = -4;  // so that a short hunt gets through the life cycle
constexpr int kRankOfBystanders = 2;
constexpr int kPenalty = 8;
// A scenario begins with three long runs that mostly wait, so several can be under way. Each defers the others.
constexpr int kScenariosPerCore = 2;
constexpr int kRankOfWaiting = 4;

class FaultSearch {
 public:
  FaultSearch(OperatorSearch& search, const FaultSelection& faults)
      : search_(search), hunt_(search.hunt()), campaign_(search.campaign()), faults_(faults), random_(hunt_.seed) {}

  Status Run() {
    if (!hunt_.objects.empty()) {
      const Scenario scenario = ScenarioOfObjects(hunt_.objects);
      if (!Fits(scenario)) return Status::Ok();
      LearnBaseline(search_, scenario, std::bind_front(&FaultSearch::OnBaseline, this, nullptr));
    }
    for (const Sample& sample : hunt_.samples) {
      // The scenario of a change needs only the sample's defaults from the first one.
      const Scenario scenario = SelectsChange(sample)
                                    ? ScenarioOfSample(sample, {})
                                    : ScenarioOfSample(sample, {Step::Kind::kRestart, Step::Kind::kRecreate});
      Offer(kRankOfSample, "sample " + sample.kind, true, [this, &sample, scenario] {
        const auto on_completion = [this](const SharedBaseline& baseline) {
          ++scenarios_;
          OnBaseline(nullptr, baseline);
        };
        const bool wants_completion =
            hunt_.scenario == scenario.name + kCompletion || (!IsReplay() && !SelectsChange(sample));
        LearnBaseline(search_, scenario, std::bind_front(&FaultSearch::OnBaseline, this, &sample),
                      wants_completion ? BaselineDone(on_completion) : nullptr);
      });
    }
    const Status status = search_.Run([this] {
      while (!search_.pool().has_waiting() && BeginNext()) continue;
    });
    return status.ok() ? Conclude() : status;
  }

 private:
  struct Work {
    int rank;
    std::string kind;
    bool is_scenario;
    std::function<void()> begin;
  };

  void Offer(int rank, std::string kind, bool is_scenario, std::function<void()> begin) {
    offered_.push_back({rank, std::move(kind), is_scenario, std::move(begin)});
  }

  // Returns whether it has taken a piece of work, which may need no run.
  bool BeginNext() {
    // The first scenario is examined in any case.
    if (!campaign_.budget().Remains() && (!begun_.empty() || hunt_.samples.empty())) return false;
    if (offered_.empty()) return BeginCombination(), false;
    const int under_way = scenarios_ - static_cast<int>(examined_.size());
    const bool is_full = under_way >= kScenariosPerCore * fixtures::Cores();
    const auto next = std::ranges::min_element(offered_, {}, [&](const Work& work) {
      if (work.is_scenario && is_full) return INT32_MAX;
      const auto earlier = begun_.find(work.kind);
      return work.rank + (work.is_scenario ? kRankOfWaiting * under_way : 0) +
             (earlier == begun_.end() ? 0 : kPenalty * earlier->second);
    });
    if (next->is_scenario && is_full) return false;
    const Work work = *next;
    offered_.erase(next);
    ++begun_[work.kind];
    scenarios_ += work.is_scenario ? 1 : 0;
    work.begin();
    return true;
  }

  // A plan without faults and without a scenario runs all scenarios.
  bool IsReplay() const { return faults_.plan && (!hunt_.scenario.empty() || hunt_.samples.empty()); }

  bool SelectsChange(const Sample& sample) const {
    return !hunt_.scenario.empty() && hunt_.scenario != sample.name && hunt_.scenario != sample.name + kCompletion;
  }

  bool Fits(const Scenario& scenario) {
    for (const TimedApiFault& fault : faults_.plan.value_or(Plan())) {
      if (fault.step <= std::ssize(scenario.steps)) continue;
      campaign_.claim().Doubt(ToText({fault}) + " cannot occur, because there are only " +
                              std::to_string(scenario.steps.size()) + " steps");
      return false;
    }
    return true;
  }

  // `sample` is null unless this is the first scenario of one.
  void OnBaseline(const Sample* sample, const SharedBaseline& baseline) {
    const Scenario& scenario = baseline->scenario;
    examined_.push_back(baseline);
    life_cycle_.Add(*baseline);
    if (!baseline->reference) return;
    if (sample != nullptr && !baseline->resources.empty()) OfferChanges(*sample, *baseline);
    // A sample's name also selects the scenarios of its changes, unless there is a plan.
    if (!hunt_.scenario.empty() && scenario.name != hunt_.scenario &&
        (faults_.plan || !scenario.name.starts_with(hunt_.scenario + ":"))) {
      return;
    }
    has_selected_ = true;
    const bool is_first = sample != nullptr || scenario.name.empty();
    if (faults_.plan) return Replay(baseline, is_first);
    if (scenario.purpose != Purpose::kNone && baseline->usable_steps() >= 2 && search_.IsInShard(scenario.name))
      CompareWithNewObject(search_, baseline);
    const std::string kind = baseline->resources[baseline->resources.size() - 1]["object"]["kind"].str();
    if (is_first && search_.IsInShard(scenario.name))
      Offer(kRankOfBystanders, "bystanders " + kind, false, [this, baseline] { TryBystanders(search_, baseline); });
    std::vector<RankedFault> faults = SelectedFaults(*baseline);
    random_.Shuffle(faults);
    for (const RankedFault& each : faults) {
      const std::string name = TrialName(scenario, {each.fault});
      if (!search_.IsInShard(name)) continue;
      planned_.push_back(name);
      if (each.fault.disturbance == Disturbance::kNone) singles_.emplace_back(baseline, each.fault);
      if (campaign_.EndOf(name)) {
        ++begun_[kind + each.kind];
      } else {
        Offer(each.rank, kind + each.kind, false, [=, this] { TryFaults(search_, baseline, {each.fault}, false); });
      }
    }
    campaign_.Plan(planned_);
  }

  void Replay(const SharedBaseline& baseline, bool is_first) {
    const Scenario& scenario = baseline->scenario;
    if (!Fits(scenario)) return;
    const std::string name = TrialName(scenario, *faults_.plan) + (faults_.plan->empty() ? "none" : "");
    planned_.push_back(name);
    campaign_.Plan(planned_);
    if (campaign_.EndOf(name)) return;
    if (!faults_.plan->empty()) return TryFaults(search_, baseline, *faults_.plan, true);
    if (is_first) TryBystanders(search_, baseline);
    if (scenario.purpose != Purpose::kNone && baseline->usable_steps() >= 2) CompareWithNewObject(search_, baseline);
    // A change that is rejected now can no longer do harm.
    const bool has_passed = baseline->is_complete() || baseline->is_rejected;
    const End end = baseline->has_finding ? End::kFailed : has_passed ? End::kPassed : End::kUndecided;
    if (end == End::kUndecided && IsReplay()) campaign_.claim().Doubt(baseline->obstacle);
    search_.Record({name, end, end == End::kUndecided ? baseline->obstacle : "", baseline->duration});
  }

  // The steps of --objects get disturbances only on request.
  std::vector<RankedFault> SelectedFaults(const Baseline& baseline) const {
    const RunRecord& run = baseline.reference->run();
    std::vector<RankedFault> faults = FaultsFor(baseline.scenario, run);
    if (!baseline.scenario.name.empty() || !faults_.only.empty())
      std::ranges::move(DisturbancesFor(baseline.scenario, run, hunt_.hunted.has_real_containers),
                        std::back_inserter(faults));
    std::erase_if(faults, [this](const RankedFault& each) {
      return !faults_.only.empty() && std::ranges::count(faults_.only, each.fault.name()) == 0;
    });
    return faults;
  }

  void OfferChanges(const Sample& sample, const Baseline& baseline) {
    const api::Value& main = baseline.resources[baseline.resources.size() - 1];
    for (Scenario& scenario : ChangeScenarios(sample, main["object"], main["schema"])) {
      if (SelectsChange(sample) ? scenario.name != hunt_.scenario : IsReplay() || hunt_.scenario.ends_with(kCompletion))
        continue;
      scenario.job_pods = baseline.scenario.job_pods;
      Offer(kRankOfChanges, sample.kind + " purpose " + std::to_string(std::to_underlying(scenario.purpose)), true,
            [this, scenario] {
              LearnBaseline(search_, scenario, std::bind_front(&FaultSearch::OnBaseline, this, nullptr));
            });
    }
  }

  void BeginCombination() {
    if (faults_.plan || campaign_.coverage().left() > 0 || campaign_.ledger().has_failure()) return;
    for (int draws = 0; !singles_.empty() && draws < kMostRepeatedDraws; ++draws) {
      random_.Shuffle(singles_);
      const SharedBaseline baseline = singles_.front().first;
      Plan plan;
      for (const auto& [own, fault] : singles_) {
        const bool has_passed = campaign_.EndOf(TrialName(own->scenario, {fault})) == End::kPassed;
        if (own == baseline && has_passed && plan.size() < kFaultsTogether) plan.push_back(fault);
      }
      std::ranges::sort(plan, {},
                        [](const auto& each) { return std::tie(each.step, each.write, each.fault, each.target); });
      const std::string name = TrialName(baseline->scenario, plan);
      if (plan.size() < kFaultsTogether || campaign_.EndOf(name) || !combined_.insert(name).second) continue;
      return TryFaults(search_, baseline, plan, false);
    }
  }

  Status Conclude() {
    reports::Claim& claim = campaign_.claim();
    std::vector<std::string> incomplete;
    int unready = 0;
    std::set<std::string> random_fields;
    for (const SharedBaseline& each : examined_) {
      const bool is_refused_change = each->is_rejected && each->reference;
      if (!each->is_complete() && !is_refused_change) incomplete.push_back(each->scenario.name);
      if (!each->reference) continue;
      unready += each->reference->run().steps[1].end.unready.empty() ? 0 : 1;
      for (const auto& [place, has_value] : each->reference->mask())
        random_fields.insert((place.second.empty() ? "the number" : place.second) + " of " + place.first);
    }
    const auto waiting = std::ranges::count_if(offered_, &Work::is_scenario);
    const auto is_usable = [](const SharedBaseline& each) { return each->reference.has_value(); };
    if (!examined_.empty() && std::ranges::none_of(examined_, is_usable)) {
      if (waiting == 0 && std::ranges::all_of(examined_, &Baseline::is_rejected))
        return {Code::kInvalidArgument, "the API server rejects every sample; name others with --samples"};
      if (!campaign_.ledger().has_failure()) claim.Doubt(examined_.front()->obstacle);
    } else if (!has_selected_ && !hunt_.scenario.empty() && waiting == 0 && !search::IsInterrupted()) {
      return {Code::kInvalidArgument, "--scenario: the sample has no usable scenario " + Quote(hunt_.scenario)};
    } else if (!incomplete.empty()) {
      claim.Limit(hunt_.samples.empty()
                      ? "some steps had no faults, because they fail without any"
                      : ScenarioCount(std::ssize(incomplete)) + " could not be used in full, such as " + incomplete[0]);
    }
    JudgeLifeCycle();
    if (unready > 0) claim.Limit("the objects never became ready in " + ScenarioCount(unready));
    if (waiting > 0) claim.Limit(ScenarioCount(waiting) + " had no run yet (continue with --resume)");
    if (!random_fields.empty()) {
      claim.Limit(
          "the values of fields that differ between runs without faults were not compared: " + *random_fields.begin() +
          (random_fields.size() > 1 ? " and " + std::to_string(random_fields.size() - 1) + " more" : ""));
    }
    if (!faults_.plan && !planned_.empty() && campaign_.coverage().left() == 0) LimitCombinations();
    return Status::Ok();
  }

  void JudgeLifeCycle() {
    // A sample for which the operator creates nothing says little about one that is stuck.
    const auto is_met = [](const SharedBaseline& each) {
      return each->reference && each->unmet.empty() && !each->reference->run().steps[1].end.created.empty();
    };
    const auto stuck =
        std::ranges::find_if(examined_, [](const auto& each) { return each->reference && !each->unmet.empty(); });
    if (stuck != examined_.end() && std::ranges::none_of(examined_, is_met))
      campaign_.claim().Doubt(DoubtAbout(**stuck));
    if (hunt_.samples.empty() || IsReplay() || hunt_.scenario.find(':') != std::string::npos) return;
    if (const std::vector<std::string> reached = life_cycle_.Reached(); !reached.empty()) {
      search_.Say("without faults, the operator got through: " + Join(reached, ", "));
      for (const std::string& missed : life_cycle_.Missed()) campaign_.claim().Limit(missed);
    }
  }

  void LimitCombinations() {
    if (campaign_.ledger().has_failure())
      return void(campaign_.claim().Limit("faults are combined only while there is no finding"));
    const auto combinations = std::ranges::count_if(
        campaign_.ledger().trials, [](const search::Trial& trial) { return std::ranges::count(trial.name, '@') > 1; });
    campaign_.LimitOwnTrials("of the combinations of three faults, " + std::to_string(combinations) +
                             (combinations == 1 ? " was tried" : " were tried"));
  }

  static std::string ScenarioCount(int64_t count) {
    return std::to_string(count) + (count == 1 ? " scenario" : " scenarios");
  }

  OperatorSearch& search_;
  const OperatorHunt& hunt_;
  search::Campaign& campaign_;
  const FaultSelection& faults_;
  Random random_;
  std::list<Work> offered_;
  std::map<std::string, int> begun_;  // by kind
  std::vector<SharedBaseline> examined_;
  LifeCycle life_cycle_;
  int scenarios_ = 0;  // that have begun
  bool has_selected_ = false;
  std::vector<std::string> planned_;
  std::vector<std::pair<SharedBaseline, TimedApiFault>> singles_;
  std::set<std::string> combined_;
};

}  // namespace

Status HuntOperator(const OperatorHunt& hunt, const FaultSelection& faults, search::Campaign& campaign,
                    const HuntListener& listener) {
  OperatorSearch search(hunt, campaign, listener);
  return FaultSearch(search, faults).Run();
}

}  // namespace kp::chaos::operators
