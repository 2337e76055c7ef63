#include "chaos/hunt/operators/search/baseline.h"

#include <algorithm>

#include "chaos/hunt/operators/oracles/change_oracles.h"
#include "chaos/hunt/operators/oracles/health.h"
#include "chaos/hunt/operators/oracles/signature.h"
#include "chaos/hunt/operators/search/story.h"
#include "fixtures/counted.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::operators {
namespace {

constexpr size_t kRunsWithoutFaults = 3;
constexpr size_t kMostUnreadyShown = 2;

// The number of its records that are of steps without trouble.
size_t SoundRecords(const RunRecord& run) {
  return run.trouble == Trouble::kNone ? run.steps.size() : static_cast<size_t>(run.troubled_step);
}

std::set<std::string> Added(const std::set<std::string>& before, const std::set<std::string>& after) {
  std::set<std::string> added;
  std::ranges::set_difference(after, before, std::inserter(added, added.end()));
  return added;
}

bool EndsWithItsJobs(const RunRecord& run) {
  if (run.steps.size() < 2) return false;
  const Observation& created = run.steps[1].end;
  return created.had_job_pods && (created.is_finished || created.has_failed || created.running.empty());
}

class BaselineJudge {
 public:
  BaselineJudge(OperatorSearch& search, Baseline& baseline, std::vector<RunRecord> runs)
      : search_(search), baseline_(baseline), scenario_(baseline.scenario), runs_(std::move(runs)) {}

  void Run() {
    std::ranges::stable_sort(runs_, std::greater(), SoundRecords);
    // The second best decides, so that a single mishap neither stops the hunt nor passes for the rule.
    const RunRecord typical = runs_[1];
    if (EndsSearch(typical)) return;
    const size_t records = SoundRecords(typical);
    const std::string stored = runs_[0].stored;
    std::vector<RunRecord> troubled;
    std::ranges::copy_if(runs_, std::back_inserter(troubled), &RunRecord::has_finding);
    std::erase_if(runs_, [&](const RunRecord& run) { return SoundRecords(run) < records; });
    for (RunRecord& run : runs_) run.steps.resize(records);
    if (records > 1) baseline_.reference.emplace(runs_);
    if (typical.trouble != Trouble::kNone) {
      baseline_.obstacle = reports::Sentence(typical.problems.front());
      if (typical.trouble == Trouble::kUnfinished && !scenario_.name.empty())
        baseline_.obstacle.insert(0, "in " + scenario_.MomentOf(typical.troubled_step) + ", ");
      baseline_.is_rejected = typical.trouble == Trouble::kInvalidSample;
    }
    if (baseline_.reference) CheckReaction();
    const Observation* unmet = baseline_.reference ? Unmet() : nullptr;
    if (unmet != nullptr) baseline_.unmet = unmet->unmet;
    // A sample without a status says nothing of a stand-in that cannot run.
    const auto has_crash = [](const RunRecord& run) { return run.steps.size() > 1 && !run.steps[1].crash.empty(); };
    if (unmet == nullptr && search_.hunt().hunted.ready.empty() && std::ranges::all_of(runs_, has_crash))
      baseline_.unmet = Trim(runs_[0].steps[1].crash.front());
    Describe(typical, unmet);
    ReportTroubles(troubled);
    if (baseline_.reference) ReportProblems();
    if (unmet != nullptr && unmet->has_failed) {
      baseline_.reference.reset();
      baseline_.obstacle = DoubtAbout(baseline_);
    }
    if (const Result<api::Value> parsed = api::ParseJson(stored); parsed.ok()) {
      baseline_.resources = (*parsed)["resources"];
      baseline_.created = (*parsed)["items"];
    }
  }

 private:
  bool EndsSearch(const RunRecord& run) {
    const bool is_input =
        run.trouble == Trouble::kInvalidInstall || (run.trouble == Trouble::kInvalidSample && scenario_.name.empty());
    const bool cannot_start =
        run.trouble == Trouble::kCannotStart || (run.trouble == Trouble::kPanic && run.troubled_step == 0);
    if (!is_input && !cannot_start && run.trouble != Trouble::kEnvironment) return false;
    std::vector<std::string> lines = search::LinesOf(run.problems);
    for (const auto& [permission, count] : run.denied_permissions) lines.push_back("  it may not " + permission);
    search_.Abort({is_input ? Code::kInvalidArgument : Code::kUnavailable, Join(lines, "\n")});
    return true;
  }

  void CheckReaction() {
    const RunRecord& run = runs_[0];
    size_t writes = 0;
    for (size_t step = scenario_.name.empty() ? 1 : 0; step < run.steps.size(); ++step)
      writes += run.steps[step].effective_writes.size();
    // With faults, a missing permission would show nothing more.
    if (writes > run.steps[0].effective_writes.size()) return;
    ReportProblems();
    baseline_.idle = std::exchange(baseline_.reference, std::nullopt);
    const bool has_tried = run.steps[1].writes > run.steps[0].writes && !run.steps[1].failing_write.empty();
    baseline_.obstacle = has_tried ? "none of the operator's writes succeeded"
                         : writes == 0 || !scenario_.name.empty()
                             ? "the operator wrote nothing in a run without faults"
                             : "the operator writes the same with and without --objects, so it may not see them";
  }

  // The steps of --objects may lead through states that are not ready.
  const Observation* Unmet() const {
    const size_t step = scenario_.name.empty() ? std::min(runs_[0].steps.size(), scenario_.steps.size()) - 1 : 1;
    const auto is_unmet = [step](const RunRecord& run) { return !run.steps[step].end.unmet.empty(); };
    return std::ranges::all_of(runs_, is_unmet) ? &runs_[0].steps[step].end : nullptr;
  }

  void Describe(const RunRecord& run, const Observation* unmet) const {
    const std::string name = scenario_.name.empty() ? "without faults" : scenario_.name;
    if (baseline_.is_rejected) {
      return search_.Say(name + ": step " + std::to_string(run.troubled_step) +
                         " is rejected: " + ShownLine(baseline_.obstacle));
    }
    int writes = 0;
    for (size_t step = 1; step < run.steps.size(); ++step) writes += run.steps[step].writes;
    const StepRecord first = run.steps.size() > 1 ? run.steps[1] : StepRecord();
    std::set<std::string> unready;
    for (const auto& [key, reason] : first.end.unready) unready.insert(key + " " + reason);
    if (!first.failing_write.empty()) unready.insert(first.failing_write);
    const bool is_unhealthy = !baseline_.obstacle.empty() || !MissingPermissions(run).empty();
    const char* state = unmet != nullptr && unmet->has_failed ? "failed"
                        : is_unhealthy                        ? "unhealthy"
                        : !unready.empty()                    ? "not ready"
                        : run.is_cut_off                      ? "cut off from its pods"
                                                              : "healthy";
    search_.Say(name + ": " + state + ", with " + Counted(writes, "write") + ", " + std::to_string(run.ready_pods) +
                " of " + Counted(run.pods, "pod") + " ready and " + Counted(run.exits, "exit"));
    if (!baseline_.obstacle.empty()) search_.Say("  " + ShownLine(baseline_.obstacle));
    if (baseline_.reference &&
        std::ranges::includes(first.end.given, Added(run.steps[0].end.written, first.end.written))) {
      search_.Say("  the operator wrote only to the sample itself");
      search_.campaign().claim().Limit("the operator wrote only to the sample itself in " + name);
    }
    size_t shown = 0;
    for (const std::string& line : unready) {
      if (shown++ < kMostUnreadyShown) search_.Say("  " + ShownLine(line));
    }
    for (const std::string& line : first.crash) search_.Say("  " + ShownLine(line));
    if (unmet != nullptr) search_.Say("  its status: " + unmet->status);
    if ((!is_unhealthy && !run.is_cut_off && unready.empty()) || run.last_words.empty()) return;
    search_.Say("  from its log: " + run.last_words.back());
  }

  static std::string ShownLine(const std::string& text) {
    constexpr size_t kLongest = 400;
    return text.size() > kLongest ? text.substr(0, text.rfind(' ', kLongest)) + " ..." : text;
  }

  // A panic speaks for itself, unless the pods' default answers may have caused it. Other troubles have to recur.
  void ReportTroubles(const std::vector<RunRecord>& troubled) {
    for (const RunRecord& run : troubled) {
      const bool recurs = std::ranges::count(troubled, run.trouble, &RunRecord::trouble) > 1;
      if (run.trouble == Trouble::kPanic && !run.unscripted.empty()) {
        search_.Say("  this panic is no finding, because it followed a default answer to " + *run.unscripted.begin());
        return;
      }
      if (MayBeBlocked(run, run.problems)) {
        search_.Say("  this is no finding, because the operator is cut off from its pods");
        return;
      }
      // An operator that keeps trying a forbidden request has no other bug for that reason.
      const Findings missing = run.trouble == Trouble::kPanic ? Findings() : MissingPermissions(run);
      if (run.trouble == Trouble::kPanic || recurs)
        Report(run, run.troubled_step, missing.empty() ? run.problems : missing);
    }
  }

  void ReportProblems() {
    std::map<int, Findings> common = ProblemsWithoutFaults(scenario_, runs_[0], *baseline_.reference);
    for (const RunRecord& run : runs_) {
      std::map<int, Findings> problems = ProblemsWithoutFaults(scenario_, run, *baseline_.reference);
      for (auto& [step, found] : common) found = CommonProblems(found, problems[step]);
    }
    for (const auto& [step, all] : common) {
      const std::vector<StepRecord>& steps = runs_[0].steps;
      const Findings found = search_.Unaccepted(all, scenario_.MomentOf(step));
      std::string question = step > 1 ? NewQuestion(steps[1].end, steps[static_cast<size_t>(step)].end) : "";
      if (question.empty() && MayBeBlocked(runs_[0], found, step)) question = "a connection";
      if (found.empty() || question.empty() || found == MissingPermissions(runs_[0])) {
        Report(runs_[0], step, found);
        continue;
      }
      const std::string note =
          "no verdict after a default answer to " + question + ": " + reports::Sentence(found.front());
      search_.Say("  " + note);
      search_.campaign().claim().Limit(note);
    }
  }

  void Report(const RunRecord& run, int step, const Findings& problems) {
    // The bugs of the earlier release do not count against the new one.
    const auto upgrade = std::ranges::find(scenario_.steps, Step::Kind::kUpgrade, &Step::kind);
    if (upgrade != scenario_.steps.end() && step <= upgrade - scenario_.steps.begin()) return;
    const Findings left = search_.Unaccepted(problems, scenario_.MomentOf(step));
    if (left.empty()) return;
    baseline_.has_finding = true;
    Reproducer found = ReproducerAt(scenario_, step, left);
    found.story = StoryOf(run, nullptr, step, step);
    search_.Report(found);
  }

  OperatorSearch& search_;
  Baseline& baseline_;
  const Scenario& scenario_;
  std::vector<RunRecord> runs_;
};

}  // namespace

std::string DoubtAbout(const Baseline& unmet) {
  return "without any fault, " + unmet.unmet + "; if that is right, say what ready means with --ready";
}

void LearnBaseline(OperatorSearch& search, Scenario scenario, const BaselineDone& done,
                   const BaselineDone& on_completion) {
  const auto baseline = std::make_shared<Baseline>(Baseline{std::move(scenario)});
  const auto runs = std::make_shared<std::vector<RunRecord>>();
  RunPlan plan = search.PlanOf(baseline->scenario);
  plan.wants_stored = true;
  for (size_t i = 0; i < kRunsWithoutFaults; ++i) {
    search.Start(plan, [&search, baseline, runs, done, on_completion](const RunRecord& run, Duration duration) {
      runs->push_back(run);
      if (runs->size() < kRunsWithoutFaults) return;
      baseline->duration = duration;
      Scenario running = baseline->scenario;
      const bool completes = running.job_pods == JobPods::kSucceed && running.purpose == Purpose::kNone &&
                             std::ranges::count_if(*runs, EndsWithItsJobs) > 1;
      if (completes) {
        running.job_pods = JobPods::kKeepRunning;
        LearnBaseline(search, std::move(running), done);
        if (!on_completion) return;
        baseline->scenario.name += kCompletion;
      }
      BaselineJudge(search, *baseline, std::move(*runs)).Run();
      if (!search.is_aborted()) (completes ? on_completion : done)(baseline);
    });
  }
}

}  // namespace kp::chaos::operators
