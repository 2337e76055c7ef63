#include "chaos/history/seed_run.h"

#include <cstdio>

#include "chaos/faults/random_faults.h"
#include "chaos/faults/targets.h"
#include "chaos/history/run_evidence.h"
#include "chaos/run/judge.h"
#include "chaos/shrink/shrink.h"
#include "chaos/shrink/transcript.h"
#include "fixtures/backends/start_cluster.h"
#include "properties/workloads/key_space.h"
#include "reference/api/codecs/json.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/runtime/posix/posix_env.h"
#include "reports/history_claim.h"
#include "reports/runs/report_file.h"
#include "reports/runs/run_folder.h"

namespace kp::chaos {
namespace {

fixtures::ClusterOptions ClusterOf(const HistoryOptions& options, uint64_t seed) {
  const bool with_api = options.run.workload.on_api;
  if (options.store) return *options.store;
  if (options.is_simulated())
    return fixtures::SimClusterOptions{.seed = seed, .members = options.members, .store_only = !with_api};
  if (!with_api)
    return fixtures::StoreClusterOptions{.etcd = options.etcd, .members = options.members, .mutant = ActiveMutant()};
  return fixtures::ProcessClusterOptions{.members = options.members,
                                         .mutant = ActiveMutant(),
                                         .breakable_store = true,
                                         .etcd = options.etcd,
                                         .apiservers = options.apiservers,
                                         .stock = options.stock};
}

// Refuses a fault that has no target in this cluster, whichever member leads it.
Status CheckFaultTargets(const std::vector<FaultSpec>& faults, fixtures::Cluster& cluster) {
  if (Status able = CheckFaults(faults, cluster); !able.ok() || cluster.faults() == nullptr) return able;
  for (const FaultSpec& fault : faults) {
    if (fault.target.empty()) continue;
    const std::optional<fixtures::FaultKind> need = NeedOf(fault.kind);
    const std::vector<std::string> processes =
        need ? fixtures::TargetsOf(*cluster.faults(), *need) : cluster.faults()->Processes();
    const std::vector<std::string> members = MembersOf(processes);
    Random random(1);
    const bool is_alone = fault.kind == fixtures::FaultKind::kMoveLeader && members.size() < 2;
    if (!is_alone && !Resolve(fault, processes, members.empty() ? "" : members[0], random).empty()) continue;
    return {Code::kInvalidArgument, "--nemesis: " + fault.name() + ":" + fault.target +
                                        " has no target among the processes " + Join(processes, ", ")};
  }
  return {};
}

api::Value EffectsOf(const RunResult& result, const std::vector<FaultSpec>& faults) {
  api::Value effects = api::Value::EmptyObject();
  for (const FaultSpec& fault : faults) {
    const auto found = result.faults.find(fault.name());
    effects = effects.With(fault.name(), found == result.faults.end() ? 0 : found->second.bit);
  }
  return effects;
}

// Prints and writes the smallest run that fails in the same way. Returns false if there is none.
Result<bool> ShrinkInto(const std::string& path, int members, const RunOptions& options, const RunResult& result,
                        std::FILE* out) {
  const Replay replay{.workload = options.workload.name,
                      .mutant = ActiveMutant(),
                      .seed = options.seed,
                      .members = members,
                      .clients = options.clients,
                      .steps = StepsOf(result.events, options.clients)};
  const auto fails = [&](const std::vector<history::Event>& events) {
    const auto verdict = Judge(events, options.workload.checkers, Depth::kVerdict);
    return verdict.ok() && verdict->valid == checkers::Valid::kFalse;
  };
  const auto small = chaos::Shrink(replay, {.fails = fails});
  if (!small) {
    std::fputs("the run could not be shrunk: replaying its steps does not reproduce the failure\n", out);
    return false;
  }
  std::fprintf(out, "the same failure with %zu steps and %d members:\n%s", small->steps.size(), small->members,
               Transcript(small->seen).c_str());
  if (Status written = reports::WriteReportFile(path, ToText(*small)); !written.ok()) return written;
  return true;
}

class SeedRun {
 public:
  SeedRun(const HistoryOptions& history, const SeedRunOptions& seed)
      : history_(history),
        seed_(seed),
        options_(history.run),
        nemesis_(history.faults_text),
        report_{.seed = seed.seed} {
    options_.seed = static_cast<uint64_t>(seed.seed);
  }

  SeedReport Run() {
    auto cluster = fixtures::StartCluster(ClusterOf(history_, options_.seed));
    if (!cluster.ok()) return Failed(Code::kUnavailable, cluster.status());
    if (Status able = CheckFaultTargets(options_.faults, **cluster); !able.ok())
      return Failed(Code::kInvalidArgument, able);
    if (draws_faults()) DrawFaults(**cluster);
    std::optional<workloads::FreshKeySpace> key_space;
    if (history_.store) key_space.emplace(**cluster);
    Result<RunResult> result = chaos::Run(**cluster, options_);
    if (!result.ok()) return Failed(Code::kInvalidArgument, result.status());
    result_ = *std::move(result);
    Record((*cluster)->ServerIdentity());
    (*cluster).reset();
    const Status written = JudgeAndWrite();
    return written.ok() ? report_ : Failed(Code::kUnavailable, written);
  }

 private:
  bool draws_faults() const { return history_.faults != HistoryOptions::Faults::kListed; }

  SeedReport Failed(Code code, const Status& cause) {
    report_.error = {code, cause.message()};
    return report_;
  }

  void DrawFaults(fixtures::Cluster& cluster) {
    options_.faults = chaos::DrawFaults(cluster, options_.seed);
    for (const FaultSpec& fault : options_.faults) nemesis_ += (nemesis_.empty() ? "" : ",") + fault.ToString();
    std::fprintf(seed_.out, "seed %d: --nemesis %s\n", seed_.seed, nemesis_.c_str());
    std::fflush(seed_.out);  // the run may crash
  }

  void Record(const std::string& server) {
    report_.recipe = history_.describe_repetition(seed_.seed);
    recording_ = {.name = options_.workload.name,
                  .seed = options_.seed,
                  .backend = history_.backend,
                  .server = server,
                  .started = FormatRfc3339(runtime::posix::PosixEnv({.name = "run"}).Wall()),
                  .options = api::Obj({{"clients", options_.clients},
                                       {"members", history_.members},
                                       {"nemesis", nemesis_},
                                       {"drawn", draws_faults()},
                                       {"faultEffects", EffectsOf(result_, options_.faults)},
                                       {"time", history_.duration_text},
                                       {"stopped", result_.stopped},
                                       {"recipe", report_.recipe},
                                       {"mutant", ActiveMutant()}}),
                  .events = result_.events};
    report_.activity = history::ActivityOf(recording_);
    report_.recovered = result_.recovered;
    report_.server = server;
  }

  Status JudgeAndWrite() {
    // The history is written first, so that it is there whatever the checkers do.
    const Status recorded = history_.seeds == 1 ? Write({}) : Status();
    seed_.on_report(report_);
    PrintCounts();
    const Result<checkers::Verdict> judged = Judge(result_.events, options_.workload.checkers);
    const checkers::Verdict verdict = VerdictOrUnknown(judged);
    report_.valid = verdict.valid;
    report_.shows_nothing = judged.ok() && reports::ShowsNothing(verdict);
    report_.observations = verdict.observations;
    report_.explanation = reports::DecisiveExplanation(verdict);
    seed_.on_report(report_);
    if (history_.seeds > 1 && (report_.is_unremarkable() || !seed_.keeps_failure)) return {};
    PrintValidity(verdict, seed_.out);
    std::fflush(seed_.out);
    Status written = recorded.ok() ? WriteVerdict(verdict) : recorded;
    if (written.ok() && verdict.valid == checkers::Valid::kFalse && history_.shrink && history_.is_simulated()) {
      written = Shrink(verdict);
    }
    return written;
  }

  Status Shrink(const checkers::Verdict& verdict) {
    const std::string path = report_.directory + "/replay.jsonl";
    const Result<bool> shrunk = ShrinkInto(path, history_.members, options_, result_, seed_.out);
    if (!shrunk.ok() || !*shrunk) return shrunk.status();
    report_.recipe = history_.describe_replay(path);
    recording_.options = recording_.options.With("recipe", report_.recipe);
    return WriteVerdict(verdict);
  }

  void PrintCounts() const {
    const history::Activity& activity = report_.activity;
    const int64_t failed = std::ranges::count_if(result_.events, [](const history::Event& event) {
      return event.process >= 0 && event.type == history::EventType::kFail;
    });
    // The outcome of a call that was still open at the end is unknown too.
    std::fprintf(seed_.out, "%ld operations: %ld ok, %ld failed, %ld of unknown outcome\n", activity.called,
                 activity.succeeded, failed, activity.called - activity.succeeded - failed);
    for (const auto& [name, tally] : result_.faults) {
      std::fprintf(seed_.out, "%s: %d time%s, %d with an effect\n", name.c_str(), tally.begun,
                   tally.begun == 1 ? "" : "s", tally.bit);
    }
    for (const FaultSpec& fault : options_.faults) {
      if (result_.faults.contains(fault.name())) continue;
      const std::string& reason = activity.reasons.at(fault.name());
      const std::string why = reason == history::kNeverInjected
                                  ? ", because the run ended first; its interval is " + FormatDuration(fault.every)
                                  : " in " + reason;
      std::fprintf(seed_.out, "%s: not injected%s\n", fault.name().c_str(), why.c_str());
    }
    if (result_.stopped) {
      const auto end = std::chrono::round<std::chrono::milliseconds>(Duration(result_.events.back().time));
      std::fprintf(seed_.out, "stopped after %s: the history is already invalid\n", FormatDuration(end).c_str());
    }
    if (!result_.recovered) std::fputs("the cluster did not recover after the last fault\n", seed_.out);
  }

  // The fields of results.json that only this command has.
  api::Value FieldsOf(const checkers::Verdict& verdict) const {
    api::Value faults = api::Value::EmptyObject();
    for (const auto& [name, tally] : result_.faults) {
      faults = faults.With(name, api::Obj({{"begun", tally.begun}, {"bit", tally.bit}}));
    }
    return api::Obj({{"valid", checkers::ValidName(verdict.valid)},
                     {"checkers", verdict.details},
                     {"explanation", verdict.explanation},
                     {"faults", faults},
                     {"recovered", result_.recovered},
                     {"workload", options_.workload.name},
                     {"nemesis", nemesis_},
                     {"backend", history_.backend},
                     {"clients", options_.clients},
                     {"members", history_.members},
                     {"seed", seed_.seed},
                     {"recipe", report_.recipe},
                     {"mutant", ActiveMutant()}});
  }

  Status WriteVerdict(const checkers::Verdict& verdict) {
    SeedEvidence evidence(history_);
    evidence.Add(report_);
    report_.fields = api::ToJson(FieldsOf(verdict));
    const Status written = Write(reports::JudgementsOf(options_.workload.name, verdict, evidence.ToClaim()));
    seed_.on_report(report_);
    return written;
  }

  Status Write(const std::vector<reports::Judgement>& judgements) {
    if (report_.directory.empty()) {
      const auto made = reports::MakeRunFolder(history_.directory, runtime::posix::PosixEnv({.name = "run"}).Wall());
      if (!made.ok()) return made.error();
      report_.directory = *made;
    }
    return reports::WriteRecordedRun(report_.directory, recording_, judgements);
  }

  const HistoryOptions& history_;
  const SeedRunOptions& seed_;
  RunOptions options_;
  std::string nemesis_;  // the faults of this seed, as --nemesis takes them
  RunResult result_;
  history::Recording recording_;
  SeedReport report_;
};

}  // namespace

SeedReport RunSeed(const HistoryOptions& options, const SeedRunOptions& seed) { return SeedRun(options, seed).Run(); }

checkers::Verdict VerdictOrUnknown(const Result<checkers::Verdict>& judged) {
  return judged.ok() ? *judged : checkers::Verdict{checkers::Valid::kUnknown, {}, judged.status().message() + "\n"};
}

void PrintValidity(const checkers::Verdict& verdict, std::FILE* out) {
  std::fprintf(out, "%svalid: %s\n", verdict.explanation.c_str(),
               std::string(checkers::ValidName(verdict.valid)).c_str());
}

}  // namespace kp::chaos
