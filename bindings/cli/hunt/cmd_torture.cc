// kubeproof hunt store --soak
#include <algorithm>

#include "bindings/cli/hunt/search_command.h"
#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/faults/fault_spec.h"
#include "chaos/hunt/store/soak.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::cli {

namespace {

constexpr char kSoakCommand[] = "hunt store --soak";

std::string SoakFaultName(chaos::FaultKind kind) { return chaos::FaultSpec{.kind = kind}.name(); }

Status SelectSoakFaults(const std::vector<std::string>& names, chaos::SoakOptions& options) {
  std::vector<chaos::FaultKind> selected;
  for (const std::string& name : names) {
    const auto kind = std::ranges::find(options.faults, name, SoakFaultName);
    if (kind == options.faults.end())
      return {Code::kInvalidArgument, "--only: expected kill, pause or power-cut, got " + Quote(name)};
    selected.push_back(*kind);
  }
  if (!names.empty()) options.faults = selected;
  return Status::Ok();
}

int ShowCycles(const chaos::SoakOptions& options) {
  std::vector<std::string> names;
  std::ranges::transform(options.faults, std::back_inserter(names), SoakFaultName);
  return PrintDryRun("run " + std::to_string(options.cycles) + " cycles on a store of " +
                         std::to_string(options.members) + " members, each with one of these faults",
                     names);
}

}  // namespace

int RunTorture(int argc, char** argv) {
  chaos::SoakOptions options{.mutant = ActiveMutant()};
  std::vector<std::string> only;
  std::string out;
  int seed = 1;
  bool dry_run = false;
  bool verbose = false;
  Flags flags(kSoakCommand);
  flags.List("only", &only);
  flags.Boolean("dry-run", &dry_run);
  flags.Integer("cycles", &options.cycles);
  flags.Integer("members", &options.members);
  flags.Integer("writers", &options.writers);
  flags.Integer("watchers", &options.watchers);
  flags.Integer("seed", &seed);
  flags.Boolean("verbose", &verbose);
  flags.Text("out", &out);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return Complain(kSoakCommand, parsed.message(), kUsage);
  if (options.members < 1 || options.members > 9 || options.cycles < 1 || options.writers < 1 || options.watchers < 0)
    return Complain(kSoakCommand, "--members must be 1 to 9, --cycles and --writers greater than 0", kUsage);
  if (Status known = SelectSoakFaults(only, options); !known.ok())
    return Complain(kSoakCommand, known.message(), kUsage);
  if (dry_run) return ShowCycles(options);
  Result<search::Campaign> campaign = BeginSearch({out});
  if (!campaign.ok()) return Complain(kSoakCommand, campaign.status().message(), kUsage);
  if (!only.empty()) campaign->claim().Limit("--only selected " + Join(only, ", "));
  reports::RunRecord run = BeginRun(CommandWords(kSoakCommand, argc, argv));
  run.backends = {"process"};
  run.seed = options.seed = static_cast<uint64_t>(seed);
  options.replay_command = search::ReplayCommand({kSoakCommand, {}, {argv + 1, argv + argc}});
  const auto on_fault = [verbose](const std::string& line) {
    if (verbose) PrintSearchLine(line);
  };
  const Status status = chaos::RunSoak(options, {on_fault, PrintSearchLine}, *campaign);
  const search::Terms terms{
      "torture",
      "the store loses no acknowledged write and no watch event",
      {"cycle was run", "cycles were run"},
      {"cycle had a fault with an effect under load", "cycles had a fault with an effect under load"}};
  return ConcludeSearch(kSoakCommand, *campaign, status, terms, run);
}

}  // namespace kp::cli
