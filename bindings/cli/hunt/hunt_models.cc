// tidy: allow-file file, because the reports of a batch without findings are removed
#include "bindings/cli/hunt/hunt_models.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/commands.h"
#include "bindings/cli/hunt/search_command.h"
#include "conformance/engine/backend_host.h"
#include "fixtures/user/files/whole_file.h"
#include "fixtures/user/processes/job_pool.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/runtime/subprocess/subprocess.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

using reports::Outcome;
using reports::TestResult;
using Arguments = std::vector<std::string>;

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

Result<reports::RunRecord> RunConformInto(const std::string& directory, const Arguments& arguments) {
  Arguments command = {"/proc/self/exe", "conform", "--out", directory};
  if (!ActiveMutant().empty()) command.insert(command.begin() + 1, {"--mutant", ActiveMutant()});
  command.insert(command.end(), arguments.begin(), arguments.end());
  const int log = memfd_create("conform", MFD_CLOEXEC);
  auto child = runtime::Subprocess::Start(
      command,
      {.output = log, .errors = log, .dies_with_parent = true, .has_own_group = true, .unblocks_signals = true});
  runtime::posix::PosixEnv env({.name = "models"});
  while (child.ok() && child->Running() && !search::IsInterrupted()) env.RunFor(20ms);
  if (child.ok() && child->Running()) child->Signal(SIGTERM);
  const int code = child.ok() ? child->Wait() : kEnvironment;
  const Result<std::string> output = ReadFile("/proc/self/fd/" + std::to_string(log));
  close(log);
  Result<reports::RunRecord> run = child.ok() ? ReadRun(directory) : child.status();
  // A run that could not start has a report too.
  if (run.ok() && !run->results.empty() && code != kUsage && code != kEnvironment) return run;
  return Status(Code::kUnavailable, "the models did not run: " + std::string(Trim(output.ok() ? *output : "")));
}

class ModelHunt {
 public:
  ModelHunt(const SearchFlags& wanted, hunt::Checkpoint& state, search::Campaign& campaign)
      : wanted_(wanted), state_(state), progress_(state.progress), campaign_(campaign), models_(ModelsOf(wanted)) {
    // A short hunt reaches only some of them.
    Random(static_cast<uint64_t>(wanted.seed)).Shuffle(models_);
  }

  Status Run(const std::function<Status()>& save) {
    const int64_t first = progress_.model_tests;
    const Duration share = *ParseDuration(wanted_.duration) / (HasScenarios(wanted_) ? kPartsOfDuration : 1);
    const auto goes_on = [&] {
      if (wanted_.rounds > 0) return progress_.model_tests - first < wanted_.rounds * std::ssize(models_);
      return progress_.model_tests == first || campaign_.budget().Elapsed() < share;
    };
    const auto is_open = [this](const std::string& id) { return !state_.found.contains(id); };
    Status status;
    while (status.ok() && goes_on() && !search::IsInterrupted() && std::ranges::any_of(models_, is_open)) {
      status = RunBatch();
      if (status.ok()) status = save();
    }
    return status;
  }

 private:
  Result<Arguments> FaultFlags(size_t turn) const {
    if (wanted_.no_faults) return Arguments();
    if (turn % 2 == 0) return Arguments{"--faults"};
    const std::string fault = kFaultsOfClients[turn / 2 % std::size(kFaultsOfClients)];
    const std::string file = "fault-" + fault + ".yaml";
    if (Status saved = campaign_.directory().Save(file, ExperimentWith(fault)); !saved.ok()) return saved;
    return Arguments{"--experiment", campaign_.directory().path() + "/" + file};
  }

  // A batch has some models of one seed. It is small where each test starts a cluster of real processes, as it does
  // under faults. The first seed therefore runs there without faults, so that a hunt reaches every model.
  Status RunBatch() {
    const bool is_slow = wanted_.backend != "sim" && !wanted_.no_faults;
    const size_t pass = static_cast<size_t>(progress_.model_tests) / models_.size();
    const bool is_survey = is_slow && pass == 0 && wanted_.rounds != 1;
    const size_t size = is_survey ? models_.size() : static_cast<size_t>(Cores()) * (is_slow ? 1 : 4);
    const size_t from = static_cast<size_t>(progress_.model_tests) % models_.size();
    const size_t until = std::min(from + size, models_.size());
    Arguments ids;
    for (size_t i = from; i < until; ++i) {
      if (!state_.found.contains(models_[i])) ids.push_back(models_[i]);
    }
    Result<Arguments> flags = is_survey ? Arguments() : FaultFlags(pass + from / size);
    if (!flags.ok()) return flags.status();
    const std::string seed = std::to_string(static_cast<size_t>(wanted_.seed) + pass);
    flags->insert(flags->end(), {"--backend", wanted_.backend, "--seed", seed});
    if (!wanted_.releases.empty()) flags->insert(flags->end(), {"--kubernetes", wanted_.releases[0]});
    if (!wanted_.etcd.empty()) flags->insert(flags->end(), {"--etcd", wanted_.etcd});
    Status status = ids.empty() ? Status::Ok() : Check(ids, *flags, "models with seed " + seed);
    if (!search::IsInterrupted()) progress_.model_tests += static_cast<int>(until - from);
    return status;
  }

  // On real processes, a timeout counts only if the same test fails again.
  Status Check(Arguments ids, const Arguments& flags, const std::string& title) {
    for (bool is_repeated = false; !ids.empty(); is_repeated = true) {
      const std::string directory = campaign_.directory().UnusedPath(title);
      Arguments arguments = flags;
      arguments.insert(arguments.end(), {"--id", Join(ids, ",")});
      const Result<reports::RunRecord> run = RunConformInto(directory, arguments);
      if (!run.ok()) return run.status();
      if (progress_.server.empty()) progress_.server = run->server;
      const int findings = progress_.findings;
      ids.clear();
      for (const TestResult& result : run->results) {
        Count(result, flags);
        const bool has_failed = result.outcome == Outcome::kFail && result.reason != reports::Reason::kSetupFailed;
        progress_.unconfirmed += is_repeated && !has_failed ? 1 : 0;
        if (!has_failed) continue;
        if (result.timed_out && wanted_.backend != "sim" && !is_repeated) {
          ids.push_back(result.id);
        } else if (Status reported = Report(result, *run); !reported.ok()) {
          return reported;
        }
      }
      std::error_code ignored;
      if (progress_.findings == findings) std::filesystem::remove_all(directory, ignored);
    }
    return Status::Ok();
  }

  void Count(const TestResult& result, const Arguments& flags) {
    const bool has_experiment = std::ranges::count(flags, "--experiment") > 0;
    if (result.outcome != Outcome::kPass && result.outcome != Outcome::kFail) return;
    progress_.model_trials += static_cast<int>(result.exploration.trials);
    // A test passes under an experiment only if a fault has had an effect.
    const bool has_met_fault = (has_experiment && result.outcome == Outcome::kPass) ||
                               std::ranges::count(result.timeline, kFaultsBit, &reports::TimelineEntry::object) > 0;
    progress_.faulted_models += has_met_fault ? 1 : 0;
  }

  Status Report(const TestResult& failed, const reports::RunRecord& run) {
    const auto finding = std::ranges::find(run.findings, failed.id, &reports::Finding::rule);
    if (finding == run.findings.end() || !state_.found.insert(failed.id).second) return Status::Ok();
    AnnounceFinding(failed.id);
    ++progress_.findings;
    return campaign_.Report({failed.id, {*finding}, finding->replay.empty() ? failed.recipe : finding->replay});
  }

  const SearchFlags& wanted_;
  hunt::Checkpoint& state_;
  hunt::Progress& progress_;
  search::Campaign& campaign_;
  std::vector<std::string> models_;
};

}  // namespace

Status HuntModels(const SearchFlags& wanted, hunt::Checkpoint& state, search::Campaign& campaign,
                  const std::function<Status()>& save) {
  // The files of the faults and of the counterexamples need a place.
  return campaign.directory().path().empty() ? Status::Ok() : ModelHunt(wanted, state, campaign).Run(save);
}

}  // namespace kp::cli
