#include "bindings/cli/conform/determinism.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <map>
#include <set>

#include "bindings/cli/invocation/conclusion.h"
#include "conformance/engine/sim_host.h"
#include "fixtures/host/processes/job_pool.h"
#include "reference/base/strings.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

// A transcript's text is some hundred bytes an entry; this many are read back through a pipe.
constexpr size_t kKeptEntries = 2'000'000;
constexpr char kNoResult[] = "no result: ";

std::string EndingOf(reports::Outcome outcome) { return ", " + std::string(reports::OutcomeName(outcome)) + "\n"; }

std::string Transcript(const conformance::PlannedJob& planned, const conformance::ClusterShape& shape,
                       bool with_entries) {
  fixtures::SimClusterOptions options = conformance::SimOptions(shape, *planned.entry, planned.job);
  options.kept_draws = with_entries ? kKeptEntries : 0;
  // tidy: allow start, because a cluster that does not become ready has a transcript too
  fixtures::SimCluster cluster(options);
  const reports::TestResult result = conformance::RunInSim(cluster, shape, *planned.entry, planned.job);
  const auto& log = cluster.world().draw_log();
  std::string text =
      std::to_string(log.hash()) + " after " + std::to_string(log.count()) + " entries" + EndingOf(result.outcome);
  for (const std::string& entry : log.entries()) text += entry + "\n";
  return text;
}

// What must not matter to a simulation: where its memory lies and what is in it, the folder, the time zone.
void DisturbProcess() {
  static std::vector<std::string> ballast;
  for (size_t size = 1; size < 4096; size += 7) ballast.emplace_back(size, 'x');
  // What comes next finds the bytes of those that went.
  for (size_t i = 0; i < ballast.size(); i += 2) std::string().swap(ballast[i]);
  setenv("TZ", "Pacific/Chatham", 1);
  tzset();
  CHECK(chdir("/") == 0);
}

// Line by line, without copying transcripts that may be large.
std::string FirstDifference(std::string_view a, std::string_view b) {
  // The first line is the hash, which differs; the entries say where.
  size_t number = 0;
  while (!a.empty() || !b.empty()) {
    const std::string_view line_a = a.substr(0, a.find('\n'));
    const std::string_view line_b = b.substr(0, b.find('\n'));
    if (number > 0 && line_a != line_b) {
      return "entry " + std::to_string(number) + ":\n  " + std::string(line_a) + "\n  " + std::string(line_b);
    }
    a.remove_prefix(std::min(a.size(), line_a.size() + 1));
    b.remove_prefix(std::min(b.size(), line_b.size() + 1));
    ++number;
  }
  return "the recorded entries match; the difference comes after the first " + std::to_string(kKeptEntries);
}

using Transcripts = std::pair<std::string, std::string>;

// Runs each job of `which` twice; the two transcripts of each. After an early end, `aborted` has the reason, and some
// transcripts are missing or empty.
std::map<size_t, Transcripts> RunTwice(runtime::posix::PosixEnv& env, const conformance::Plan& plan,
                                       const ConformCommand& options, const std::vector<size_t>& which,
                                       bool with_entries, std::string& aborted) {
  std::map<size_t, Transcripts> transcripts;
  // Nor may it matter which worlds the process played before.
  constexpr size_t kUneven = 3;
  fixtures::JobPool pool(env, {.workers = options.jobs > 0 ? options.jobs : 2,
                               .deadline = options.job_timeout,
                               .compute = true,
                               .batch = kUneven});
  const auto abort = [&](std::string reason) {
    aborted = std::move(reason);
    pool.Stop();
  };
  env.HandleSignals([&](int) { abort("interrupted"); });
  runtime::Timer limit(env);
  if (options.timeout > Duration(0)) {
    limit.Start(options.timeout, [&] { abort("timed out after " + FormatDuration(options.timeout)); });
  }
  size_t next = 0;
  pool.Run([&] { return next < 2 * which.size() ? std::optional(next++) : std::nullopt; },
           [&](size_t index) {
             if (index % 2 == 1) DisturbProcess();
             return Transcript(plan.At(which[index / 2]), options.shape, with_entries);
           },
           [&](size_t index, fixtures::JobEnd end) {
             auto& [first, second] = transcripts[which[index / 2]];
             (index % 2 == 0 ? first : second) =
                 end.kind == fixtures::JobEnd::Kind::kDone ? end.output : kNoResult + end.reason;
           });
  env.HandleSignals([](int) {});
  return transcripts;
}

reports::TestResult Compare(const conformance::Job& job, const Transcripts& transcripts) {
  const auto& [first, second] = transcripts;
  reports::Claim claim("both runs have the same transcript");
  claim.Needs("runs have ended", {.count = (first.empty() ? 0 : 1) + (second.empty() ? 0 : 1), .of = 2, .needed = 2});
  if (first == second && first.starts_with(kNoResult)) {
    claim.Refute(first);
  } else if (first != second && !first.empty() && !second.empty()) {
    claim.Refute(std::string(Trim(first)) + "\n    and: " + std::string(Trim(second)));
  }
  reports::TestResult result = conformance::ResultOf(job);
  result.recipe += " --check-determinism";
  reports::Settle(result, claim);
  return result;
}

}  // namespace

int CheckDeterminism(const conformance::Plan& plan, const ConformCommand& options) {
  runtime::posix::PosixEnv env({.name = "kubeproof"});
  std::vector<size_t> all;
  for (size_t i = 0; i < plan.size(); ++i) all.push_back(i);
  reports::RunRecord run = BeginRun({});
  run.command = options.command;
  run.backends = {"sim"};
  run.seed = options.seed;
  run.claim = reports::Claim("each simulated test has the same transcript when it is repeated");
  int differing = 0;
  int64_t compared = 0;
  std::set<std::string> failed;
  for (const auto& [index, transcripts] : RunTwice(env, plan, options, all, false, run.aborted)) {
    const conformance::Job job = plan.At(index).job;
    const reports::TestResult& result = run.results.emplace_back(Compare(job, transcripts));
    if (result.outcome == reports::Outcome::kInconclusive) continue;
    const std::string name = job.behaviour.name() + " (seed " + std::to_string(job.seed) + ")";
    if (transcripts.first == transcripts.second && transcripts.first.starts_with(kNoResult)) continue;
    ++compared;
    if (transcripts.first.ends_with(EndingOf(reports::Outcome::kFail)) && failed.insert(job.behaviour.name()).second) {
      std::printf("%s: the test itself fails\n    again: %s\n", name.c_str(), job.recipe.c_str());
    }
    if (transcripts.first == transcripts.second) continue;
    ++differing;
    if (!run.aborted.empty()) continue;
    const Transcripts again = RunTwice(env, plan, options, {index}, true, run.aborted)[index];
    std::printf("  %s\n", FirstDifference(again.first, again.second).c_str());
  }
  std::printf("%zu simulated tests run twice, %d with two different transcripts\n", static_cast<size_t>(compared),
              differing);
  const auto planned = static_cast<int64_t>(plan.size());
  run.claim.Needs(
      "tests had the same transcript twice",
      {.count = compared - differing, .of = planned, .needed = planned, .one = "test had the same transcript twice"});
  if (!failed.empty()) {
    run.claim.Limit("this check ignores that " + *failed.begin() +
                    (failed.size() > 1 ? " and " + std::to_string(failed.size() - 1) + " more tests fail" : " fails"));
  }
  return Conclude("conform", std::move(run), {.directory = options.out, .otherwise = DefaultDirectory::kLatest});
}

int PrintTranscripts(const conformance::Plan& plan, const ConformCommand& options) {
  runtime::posix::PosixEnv env({.name = "kubeproof"});
  std::vector<std::string> lines(plan.size(), "no result\n");
  const int workers = options.jobs > 0 ? options.jobs : 2;
  // An emulator, for which this is made, translates the program anew in each process. The last processes should end
  // together all the same.
  const size_t long_batch = lines.size() / (4 * static_cast<size_t>(workers));
  fixtures::JobPool pool(env, {.workers = workers,
                               .deadline = options.job_timeout,
                               .compute = true,
                               .batch = std::max(conformance::kWorldsOfAProcess, long_batch)});
  size_t next = 0;
  reports::Claim claim("each test has a transcript");
  pool.Run([&] { return next < lines.size() ? std::optional(next++) : std::nullopt; },
           [&](size_t index) { return Transcript(plan.At(index), options.shape, false); },
           [&](size_t index, fixtures::JobEnd end) {
             if (end.kind == fixtures::JobEnd::Kind::kDone) {
               lines[index] = std::move(end.output);
             } else {
               claim.Refute(end.reason);
             }
           });
  for (size_t i = 0; i < lines.size(); ++i) {
    std::printf("%s seed %llu: %s", plan.At(i).job.behaviour.name().c_str(),
                static_cast<unsigned long long>(plan.At(i).job.seed), lines[i].c_str());
  }
  return reports::Decide(claim.Needs("tests have run", {.count = static_cast<int64_t>(next)})).exit_code();
}

}  // namespace kp::cli
