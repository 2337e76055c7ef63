// kubeproof tool explore raft: every state that a small cluster can get into, tried with the real raft::Node.
#include <sys/resource.h>

#include <algorithm>
#include <cstdio>

#include "bindings/cli/hunt/search_command.h"
#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "bindings/tools/bench/bench.h"
#include "properties/raft/explore.h"
#include "properties/raft/state_set.h"
#include "properties/raft/traced_run.h"
#include "reference/base/mutant.h"

namespace kp::cli {
namespace {

using properties::Exploration;
using properties::Explorer;
using properties::Scope;

constexpr size_t kStatesBetweenReports = 1 << 20;
constexpr size_t kStatesBetweenChecks = 1 << 14;

int64_t PeakMegabytes() {
  rusage usage{};
  getrusage(RUSAGE_SELF, &usage);
  return usage.ru_maxrss / 1024;
}

void PrintFigures(const Exploration& result, double seconds) {
  std::printf("%llu distinct states, %llu transitions, %llu steps deep\n",
              static_cast<unsigned long long>(result.states), static_cast<unsigned long long>(result.transitions),
              static_cast<unsigned long long>(result.depth));
  std::printf("%zu distinct states of one member, %zu steps of the real node, %zu distinct messages\n",
              result.member_states, result.member_steps, result.messages);
  std::printf("%.1f s of CPU, %.0f states/s, %lld MB at most\n", seconds, static_cast<double>(result.states) / seconds,
              static_cast<long long>(PeakMegabytes()));
}

Status ReportExploration(const Exploration& result, const std::string& replay, search::Campaign& campaign) {
  const auto states = static_cast<int64_t>(result.states);
  campaign.Count({.tried = states, .effective = states});
  if (result.violation) {
    reports::Finding finding{.rule = "invariants", .message = *result.violation, .evidence = {"Shortest trace:"}};
    for (size_t i = 0; i < result.trace.size(); ++i)
      finding.evidence.push_back(std::to_string(i + 1) + ". " + result.trace[i]);
    campaign.claim().Doubt("the search ended at its first violation");
    return campaign.Report({finding.rule, {finding}, replay});
  }
  if (!result.complete) {
    std::printf("Stopped before every state was explored; no invariant was violated so far.\n");
    if (!search::IsInterrupted())
      campaign.claim().Doubt("--max-states ended the search before every state was explored");
    return Status::Ok();
  }
  std::printf("Every state was explored: no invariant can be violated within these limits.\n");
  if (ActiveMutant().empty()) return Status::Ok();
  return campaign.Report(
      {"mutant", {{.rule = "mutant", .message = ActiveMutant() + " cannot be detected within these limits"}}, replay});
}

// argv[0] is "explore".
int ExploreRaft(const Scope& scope, size_t max_states, const std::string& out, int argc, char** argv) {
  Result<search::Campaign> campaign = BeginSearch({out});
  if (!campaign.ok()) return Complain("tool explore", campaign.status().message(), kUsage);
  const reports::RunRecord run = BeginRun(CommandWords("tool explore", argc, argv));
  const double start = CpuSeconds();
  std::printf("%s\n", scope.ToString().c_str());
  Explorer explorer(scope);
  const size_t portion = max_states == 0 ? kStatesBetweenChecks : std::min(kStatesBetweenChecks, max_states);
  for (size_t expanded = portion; explorer.Advance(portion) && campaign->budget().Remains(); expanded += portion) {
    const uint64_t states = explorer.result().states;
    if (max_states != 0 && states >= max_states) break;
    if (expanded % kStatesBetweenReports != 0) continue;
    std::fprintf(stderr, "%llu states so far\n", static_cast<unsigned long long>(states));
  }
  const Exploration result = explorer.result();
  PrintFigures(result, std::max(CpuSeconds() - start, 1e-3));
  const Status status =
      ReportExploration(result, search::ReplayCommand({"tool explore raft", {}, {argv + 2, argv + argc}}), *campaign);
  // Without a message, no member can win an election, and every invariant holds trivially.
  const int64_t messages = scope.messages == 0 ? 0 : static_cast<int64_t>(result.messages);
  campaign->claim().Needs("distinct messages were exchanged", {.count = messages, .why = "the limits allow none"});
  campaign->claim().Limit("the limits were " + scope.ToString());
  const search::Terms terms{
      "raft", "no state violates an invariant of Raft", {"state was explored", "states were explored"}};
  return ConcludeSearch("tool explore", *campaign, status, terms, run);
}

struct PrintedTrace : raft::TraceSink {
  void OnEvent(const std::string& json) override { std::printf("%s\n", json.c_str()); }
};

int PrintTrace(int argc, char** argv) {
  int seed = 1;
  int steps = 1000;
  Flags flags;
  flags.Integer("seed", &seed);
  flags.Integer("steps", &steps);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain("tool explore", status.message(), kUsage);
  if (seed < 0 || steps < 0) return Complain("tool explore", "--seed and --steps must not be negative", kUsage);
  PrintedTrace trace;
  properties::TellRun(static_cast<uint64_t>(seed), static_cast<size_t>(steps), trace);
  return kNothingToJudge;
}

}  // namespace

int RunExplore(int argc, char** argv) {
  const std::string_view verb = argc > 1 ? argv[1] : "";
  if (verb == "trace") return PrintTrace(argc - 1, argv + 1);
  if (verb != "raft") return Complain("tool explore", UnknownCommand("tool explore", verb), kUsage);
  int terms = 2;
  int commands = 2;
  int messages = 3;
  int duplicates = 0;
  int crashes = 0;
  int heartbeats = 0;
  int max_states = 0;
  bool async_disk = false;
  bool pre_vote = false;
  bool dry_run = false;
  std::string out;
  Flags flags("tool explore raft");
  flags.Boolean("dry-run", &dry_run);
  flags.Integer("terms", &terms);
  flags.Integer("commands", &commands);
  flags.Integer("messages", &messages);
  flags.Integer("duplicates", &duplicates);
  flags.Integer("crashes", &crashes);
  flags.Integer("heartbeats", &heartbeats);
  flags.Integer("max-states", &max_states);
  flags.Boolean("async-disk", &async_disk);
  flags.Boolean("pre-vote", &pre_vote);
  flags.Text("out", &out);
  if (Status status = flags.Parse(argc - 1, argv + 1); !status.ok()) {
    return Complain("tool explore", status.message(), kUsage);
  }
  const auto within = [](int value, size_t most) { return value >= 0 && static_cast<size_t>(value) <= most; };
  if (!within(terms, properties::kMaxTerms - 1) || !within(messages, properties::kMaxInFlight) ||
      !within(commands, 9) || !within(duplicates, 9) || !within(crashes, 9) || !within(heartbeats, 9)) {
    return Complain("tool explore", "the limits are 3 terms, 4 messages, and 9 of everything else", kUsage);
  }
  if (max_states < 0) return Complain("tool explore", "--max-states must not be negative", kUsage);
  const Scope scope{
      .terms = static_cast<size_t>(terms),
      .commands = static_cast<size_t>(commands),
      .messages = static_cast<size_t>(messages),
      .duplicates = static_cast<size_t>(duplicates),
      .crashes = static_cast<size_t>(crashes),
      .heartbeats = static_cast<size_t>(heartbeats),
      .disk = async_disk ? properties::LocalStates::Disk::kAsynchronous : properties::LocalStates::Disk::kSynchronous,
      .pre_vote = pre_vote};
  if (dry_run) return PrintDryRun("explore every state within these limits", {scope.ToString()});
  return ExploreRaft(scope, static_cast<size_t>(max_states), out, argc, argv);
}

}  // namespace kp::cli
