// kubeproof history record: clients work on a cluster while it is being broken, and what they saw is judged.
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/conclusion.h"
#include "bindings/cli/dry_run.h"
#include "chaos/history/run_evidence.h"
#include "chaos/history/seed_run.h"
#include "chaos/run/judge.h"
#include "chaos/shrink/replay.h"
#include "chaos/shrink/transcript.h"
#include "fixtures/user/files/whole_file.h"
#include "fixtures/user/processes/job_pool.h"
#include "fixtures/user/processes/own_process.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"
#include "reports/history_claim.h"
#include "reports/replay_command.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

// Once its bug is fixed, a shrunk run may leave the checkers nothing to judge: its only step may be a compare-and-set
// that now fails. It still shows that the violation is gone, if the store answered as many steps as before.
reports::Claim ReplayClaim(const chaos::Replay& replay, const workloads::Workload& workload,
                           const history::Recording& recording, const checkers::Verdict& verdict) {
  if (!ShowsNothing(verdict)) return HistoryClaim(recording, verdict);
  const auto recorded = chaos::Judge(replay.seen, workload.checkers, chaos::Depth::kVerdict);
  if (!recorded.ok() || recorded->valid != checkers::Valid::kFalse) return HistoryClaim(recording, verdict);
  const auto is_answer = [](const history::Event& event) {
    // The error of a request has the form "CODE: text", unlike a refusal such as "another value".
    // text of: stored histories
    const bool is_refusal = event.type == history::EventType::kFail && event.error.find(": ") == std::string::npos;
    return event.process >= 0 && (event.type == history::EventType::kOk || is_refusal);
  };
  const int64_t before = std::ranges::count_if(replay.seen, is_answer);
  return reports::Claim("the recorded violation does not happen again")
      .Needs("steps of an invalid run were answered without a violation",
             {.count = std::ranges::count_if(recording.events, is_answer),
              .of = before,
              .needed = before,
              .one = "step of an invalid run was answered without a violation"});
}

int ReplayRun(const RunFlags& flags) {
  reports::RunRecord run = BeginRun(flags.arguments);
  const std::string& path = flags.replay;
  const Result<std::string> text = ReadText(path);
  if (!text.ok()) return Complain("history record", text.error().message(), kUsage);
  const auto replay = chaos::ParseReplay(*text);
  if (!replay.ok()) return Complain("history record", path + ": " + replay.error().message(), kUsage);
  const auto workload = workloads::FindWorkload(replay->workload);
  if (!workload.ok()) return Complain("history record", path + ": " + workload.error().message(), kUsage);
  if (flags.dry_run)
    return PrintDryRun("replay the workload " + replay->workload + " of " + path + " in the simulator");
  const history::Recording recording{.name = replay->workload,
                                     .seed = replay->seed,
                                     .backend = flags.backend,
                                     .started = FormatRfc3339(run.started),
                                     .options = api::Obj({{"members", replay->members}, {"mutant", ActiveMutant()}}),
                                     .events = chaos::Simulate(*replay)};
  const auto judged = chaos::Judge(recording.events, workload->checkers);
  const checkers::Verdict verdict =
      judged.ok() ? *judged : checkers::Verdict{checkers::Valid::kUnknown, {}, judged.status().message() + "\n"};
  reports::Claim claim = ReplayClaim(*replay, *workload, recording, verdict);
  std::fputs(chaos::Transcript(recording.events).c_str(), stdout);
  const std::string difference = chaos::Divergence(replay->seen, recording.events);
  std::puts(difference.empty() ? "the replay matches the recording" : ("diverged: " + difference).c_str());
  if (!difference.empty()) claim.Limit("the replay diverged from the recording");
  if (ActiveMutant() != replay->mutant) {
    std::printf("it was recorded with %s\n", replay->mutant.empty() ? "no mutant" : replay->mutant.c_str());
  }
  PrintValidity(verdict);
  const std::vector<reports::Judgement> judgements = ShowsNothing(verdict)
                                                         ? std::vector{JudgementOf("replay", claim)}
                                                         : JudgementsOf(replay->workload, verdict, claim);
  const Status written = flags.output.empty() ? Status::Ok() : WriteRecordedRun(flags.output, recording, judgements);
  if (!written.ok()) {
    const int code = Complain("history record", written.message(), kEnvironment);
    if (claim.refutations.empty()) return code;
  }
  const bool has_page = !flags.output.empty() && written.ok();
  AddOnlyResult(run, {.id = "run/" + replay->workload, .backend = flags.backend, .seed = replay->seed}, claim,
                "invalid-history");
  return Conclude("history record", std::move(run),
                  {.directory = flags.output, .otherwise = DefaultDirectory::kNone, .own = {.has_page = has_page}});
}

// Runs the seeds until one is invalid or unknown.
class SeedSearch {
 public:
  explicit SeedSearch(const RunFlags& flags)
      : flags_(flags), run_(BeginRun(flags.arguments)), evidence_(flags), last_{.seed = flags.seed} {}

  int Run() {
    const PassedJobs passed = RunInParallel();
    ProcessEnd end{.interrupted = passed.interrupted && done_ < flags_.seeds};
    while (done_ < flags_.seeds && !end.interrupted) {
      end = RunInOwnProcess();
      if (!end.signal.empty() || end.code != kNothingToJudge || !last_.is_unremarkable() || passed.next_failed) break;
      ++done_;
    }
    reports::Claim claim = evidence_.ToClaim();
    const std::string seed = "seed " + std::to_string(flags_.seed + done_);
    const bool has_error = end.signal.empty() && end.code != kNothingToJudge;
    if (has_error && claim.refutations.empty()) return end.code;
    if (end.interrupted) {
      std::printf("interrupted during %s: %d of %d runs were valid, and the others have no verdict\n", seed.c_str(),
                  evidence_.valid_runs(), flags_.seeds);
      run_.aborted = "interrupted";
      claim.Doubt("the run ended early: interrupted");
    } else if (!end.signal.empty()) {
      claim.Refute(seed + ": the run crashed (" + end.signal +
                   "): this is a bug in the cluster or in kubeproof; see the output above");
    } else if (passed.next_failed && last_.is_unremarkable()) {
      claim.Refute(seed +
                   ": the run crashed or was not valid, but passed when it was repeated: it was killed, or this is a "
                   "bug in kubeproof");
    }
    return Finish(std::move(claim), end);
  }

 private:
  // Simulated runs use all cores. They are deterministic, so the first that is not valid can be run again to be kept.
  PassedJobs RunInParallel() {
    if (!flags_.is_simulated() || flags_.seeds < 2 || Cores() == 1) return {};
    const auto work = [this](size_t index) {
      SeedReport report;
      const int code = RunSeed(flags_, {.seed = flags_.seed + static_cast<int>(index),
                                        .keeps_failure = false,
                                        .on_report = [&](const SeedReport& latest) { report = latest; }});
      return code == kNothingToJudge && report.is_unremarkable() ? ToLine(report) : "";
    };
    return PrintUntilFailure(static_cast<size_t>(flags_.seeds), work, [this](const std::string& line) {
      last_ = ParseSeedReport(line).value();
      evidence_.Add(last_);
      ++done_;
    });
  }

  // The child appends each of its reports to a file in memory, whose last complete line counts.
  ProcessEnd RunInOwnProcess() {
    const int seed = flags_.seed + done_;
    const containers::Fd file(memfd_create("reports", MFD_CLOEXEC));
    CHECK(file) << "cannot create a file in memory";
    const auto send = [&](const SeedReport& report) { dprintf(file.get(), "%s\n", ToLine(report).c_str()); };
    const ProcessEnd end = InInterruptibleProcess([&] { return RunSeed(flags_, {.seed = seed, .on_report = send}); });
    std::string lines(static_cast<size_t>(lseek(file.get(), 0, SEEK_END)), '\0');
    CHECK(pread(file.get(), lines.data(), lines.size(), 0) == std::ssize(lines));
    last_ = {.seed = seed};
    for (const std::string_view line : Split(lines, '\n')) last_ = ParseSeedReport(line).value_or(last_);
    evidence_.Add(last_);
    return end;
  }

  int Finish(reports::Claim claim, const ProcessEnd& end) {
    const bool is_kept = !last_.directory.empty();
    const auto seed = static_cast<uint64_t>(last_.seed);
    if (last_.recipe.empty()) last_.recipe = reports::ReplayCommand(flags_.arguments, seed);
    if (is_kept && claim.refutations.empty() && !reports::Decide(claim).passed())
      std::printf("again: %s\n", last_.recipe.c_str());
    if (is_kept) std::printf("history and results: %s\n", last_.directory.c_str());
    const bool is_about_one_seed = flags_.seeds == 1 || is_kept || !claim.refutations.empty();
    run_.server = last_.server;
    AddOnlyResult(run_,
                  {.id = "run/" + flags_.workload,
                   .backend = flags_.backend,
                   .seed = is_about_one_seed ? seed : static_cast<uint64_t>(flags_.seed),
                   .message = last_.valid == checkers::Valid::kFalse ? last_.explanation : "",
                   .recipe = is_about_one_seed ? last_.recipe : ""},
                  std::move(claim),
                  last_.valid == checkers::Valid::kFalse ? "invalid-history"
                  : last_.recovered                      ? "crash"
                                                         : "no-recovery");
    const bool has_crashed = !end.signal.empty() && !end.interrupted;
    return Conclude("history record", std::move(run_),
                    {.directory = is_kept ? last_.directory : flags_.output,
                     .own = {.fields = last_.fields, .has_page = is_kept && !has_crashed}});
  }

  const RunFlags& flags_;
  reports::RunRecord run_;
  SeedEvidence evidence_;
  SeedReport last_;
  int done_ = 0;  // seeds after which the search went on
};

int ShowRun(const RunFlags& flags) {
  const std::string faults = flags.draws_faults()    ? "drawn from the seed"
                             : flags.nemesis.empty() ? "none"
                                                     : flags.nemesis;
  return PrintDryRun("record and check the workload " + flags.workload + " for " + flags.time,
                     {"backend: " + flags.backend, "clients: " + std::to_string(flags.clients), "faults: " + faults,
                      SeedsText(flags.seed, flags.seeds)});
}

}  // namespace

int RunRun(int argc, char** argv) {
  const Result<RunFlags> flags = ParseRunFlags(argc, argv);
  if (!flags.ok()) return Complain("history record", flags.status().message(), kUsage);
  if (!flags->replay.empty()) return ReplayRun(*flags);
  return flags->dry_run ? ShowRun(*flags) : SeedSearch(*flags).Run();
}

}  // namespace kp::cli
