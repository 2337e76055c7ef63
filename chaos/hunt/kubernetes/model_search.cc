// tidy: allow-file file, because the reports of a batch without findings are removed
#include <algorithm>
#include <filesystem>

#include "chaos/hunt/kubernetes/search.h"
#include "reports/reason.h"

namespace kp::hunt {
namespace {

using reports::Outcome;
using reports::TestResult;

// The other trials and the examination of their suspicions get the rest of --duration.
constexpr int kPartsOfDuration = 4;
// The faults of the hunt's rounds that an experiment can inject. They take turns with those of `conform --faults`.
// The fault `conflict` is left out: it also rejects writes that have no precondition, which the models do not expect.
constexpr const char* kFaultsOfClients[] = {"stale-reads", "lost-answer"};

std::string ExperimentWith(const std::string& fault) {
  const auto hitting = [&fault](const std::string& target) {
    return "  - {fault: " + fault + ", target: " + target + (fault == "stale-reads" ? "" : ", probability: 0.5") +
           ", for: 6s}\n";
  };
  return "apiVersion: chaos.kubeproof/v1\nkind: Experiment\nmetadata: {name: " + fault +
         "}\nspec:\n"
         "  steadyState: [{name: the API server responds, object: {apiVersion: v1, kind: Namespace, name: default}}]\n"
         "  faults:\n" +
         hitting("controller-manager") + hitting("scheduler");
}

class ModelSearch {
 public:
  ModelSearch(const HuntOptions& options, const HuntObserver& observer, Checkpoint& state, search::Campaign& campaign)
      : options_(options), observer_(observer), state_(state), campaign_(campaign) {
    // A short hunt reaches only some of them.
    Random(options.arena.seed).Shuffle(models_);
  }

  Status Run() {
    const int64_t first = progress_.model_tests;
    const Duration share = options_.duration / (options_.scenarios ? kPartsOfDuration : 1);
    const auto goes_on = [&] {
      if (options_.rounds > 0) return progress_.model_tests - first < options_.rounds * std::ssize(models_);
      return progress_.model_tests == first || campaign_.budget().Elapsed() < share;
    };
    const auto is_open = [this](const std::string& id) { return !state_.found.contains(id); };
    Status status;
    while (status.ok() && goes_on() && !search::IsInterrupted() && std::ranges::any_of(models_, is_open)) {
      status = RunBatch();
      if (status.ok()) status = SaveCheckpoint(state_, campaign_);
    }
    return status;
  }

 private:
  Status AddFaults(size_t turn, ModelBatch& batch) const {
    batch.has_random_faults = turn % 2 == 0;
    if (batch.has_random_faults) return Status::Ok();
    const std::string fault = kFaultsOfClients[turn / 2 % std::size(kFaultsOfClients)];
    const std::string file = "fault-" + fault + ".yaml";
    batch.experiment = campaign_.directory().path() + "/" + file;
    return campaign_.directory().Save(file, ExperimentWith(fault));
  }

  // A batch has some models of one seed. It is small where each test starts a cluster of real processes, as it does
  // under faults. The first seed therefore runs there without faults, so that a hunt reaches every model.
  Status RunBatch() {
    const bool is_slow = !options_.arena.simulated && options_.with_faults;
    const size_t pass = static_cast<size_t>(progress_.model_tests) / models_.size();
    const bool is_survey = is_slow && pass == 0 && options_.rounds != 1;
    const size_t size = is_survey ? models_.size() : static_cast<size_t>(options_.model_jobs) * (is_slow ? 1 : 4);
    const size_t from = static_cast<size_t>(progress_.model_tests) % models_.size();
    const size_t until = std::min(from + size, models_.size());
    ModelBatch batch{.seed = options_.arena.seed + pass};
    for (size_t i = from; i < until; ++i) {
      if (!state_.found.contains(models_[i])) batch.ids.push_back(models_[i]);
    }
    Status status = options_.with_faults && !is_survey ? AddFaults(pass + from / size, batch) : Status::Ok();
    if (status.ok()) status = Check(batch);
    if (!search::IsInterrupted()) progress_.model_tests += static_cast<int>(until - from);
    return status;
  }

  // On real processes, a timeout counts only if the same test fails again.
  Status Check(ModelBatch batch) {
    for (bool is_repeated = false; !batch.ids.empty(); is_repeated = true) {
      const std::string directory = campaign_.directory().UnusedPath("models with seed " + std::to_string(batch.seed));
      const Result<ModelResults> results = options_.run_models(batch, directory);
      if (!results.ok()) return results.status();
      const reports::RunRecord& run = results->run;
      if (progress_.server.empty()) progress_.server = run.server;
      const int findings = progress_.findings;
      batch.ids.clear();
      for (const TestResult& result : run.results) {
        Count(result, batch, *results);
        const bool has_failed = result.outcome == Outcome::kFail && result.reason != reports::Reason::kSetupFailed;
        progress_.unconfirmed += is_repeated && !has_failed ? 1 : 0;
        if (!has_failed) continue;
        if (result.timed_out && !options_.arena.simulated && !is_repeated) {
          batch.ids.push_back(result.id);
        } else if (Status reported = Report(result, run); !reported.ok()) {
          return reported;
        }
      }
      std::error_code ignored;
      if (progress_.findings == findings) std::filesystem::remove_all(directory, ignored);
    }
    return Status::Ok();
  }

  void Count(const TestResult& result, const ModelBatch& batch, const ModelResults& results) {
    if (result.outcome != Outcome::kPass && result.outcome != Outcome::kFail) return;
    progress_.model_trials += static_cast<int>(result.exploration.trials);
    // A test passes under an experiment only if a fault has had an effect.
    const bool has_met_fault =
        (!batch.experiment.empty() && result.outcome == Outcome::kPass) || results.faulted.contains(result.id);
    progress_.faulted_models += has_met_fault ? 1 : 0;
  }

  Status Report(const TestResult& failed, const reports::RunRecord& run) {
    const auto finding = std::ranges::find(run.findings, failed.id, &reports::Finding::rule);
    if (finding == run.findings.end() || !state_.found.insert(failed.id).second) return Status::Ok();
    observer_.on_finding(failed.id);
    ++progress_.findings;
    return campaign_.Report({failed.id, {*finding}, finding->replay.empty() ? failed.recipe : finding->replay});
  }

  const HuntOptions& options_;
  const HuntObserver& observer_;
  Checkpoint& state_;
  search::Campaign& campaign_;
  Progress& progress_ = state_.progress;
  std::vector<std::string> models_ = options_.models;
};

}  // namespace

Status SearchWithModels(const HuntOptions& options, const HuntObserver& observer, Checkpoint& state,
                        search::Campaign& campaign) {
  // The files of the faults and of the counterexamples need a place.
  return campaign.directory().path().empty() ? Status::Ok() : ModelSearch(options, observer, state, campaign).Run();
}

}  // namespace kp::hunt
