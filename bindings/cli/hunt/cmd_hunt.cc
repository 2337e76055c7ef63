// kubeproof hunt: searches for bugs in a store, the bundled one or a stock etcd.
#include <algorithm>
#include <cstdio>

#include "bindings/cli/hunt/hunt_duration.h"
#include "bindings/cli/hunt/hunt_kubernetes_command.h"
#include "bindings/cli/hunt/hunt_operator_command.h"
#include "bindings/cli/hunt/search_command.h"
#include "bindings/cli/invocation/command_table.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/conclusion.h"
#include "bindings/cli/invocation/dry_run.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/hunt/store/hunt.h"
#include "chaos/hunt/store/recipes.h"
#include "chaos/hunt/store/workloads.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

int List() {
  for (const chaos::Recipe& recipe : chaos::Recipes()) {
    std::printf("%-40s %-22s %s\n", recipe.id, recipe.record, recipe.rule);
  }
  for (const chaos::Workload& workload : chaos::Workloads()) {
    std::printf("%-40s %-22s %s\n", workload.name, "random workload", workload.help);
  }
  return kNothingToJudge;
}

int ShowSelection(const chaos::HuntOptions& options, Duration time) {
  const auto is_named = [&](const char* name) {
    return options.only.empty() || std::ranges::count(options.only, name) > 0;
  };
  std::vector<std::string> lines;
  for (const chaos::Recipe& recipe : chaos::Recipes()) {
    if (options.recipes && is_named(recipe.id)) lines.push_back(std::string("reproducer ") + recipe.id);
  }
  for (const chaos::Workload& workload : chaos::Workloads()) {
    if (options.workloads && is_named(workload.name)) lines.push_back(std::string("workload ") + workload.name);
  }
  const std::string store = options.etcd.empty() ? "the bundled store" : options.etcd;
  return PrintDryRun("search " + store + " for up to " + FormatDuration(time), lines);
}

struct StoreHuntFlags {
  chaos::HuntOptions options{.mutant = ActiveMutant()};
  SearchStart start;
  bool list = false;
  bool dry_run = false;
};

Status ReadStoreHuntFlags(const std::string& target, int argc, char** argv, StoreHuntFlags& wanted) {
  chaos::HuntOptions& options = wanted.options;
  std::string duration;
  int seed = 1;
  bool no_recipes = false;
  bool no_workloads = false;
  Flags flags("hunt " + target);
  flags.Text("etcd", &options.etcd);
  flags.DurationText("duration", &duration);
  flags.Integer("seed", &seed);
  flags.Boolean("no-recipes", &no_recipes);
  flags.Boolean("no-workloads", &no_workloads);
  flags.List("only", &options.only);
  flags.Text("out", &wanted.start.out);
  flags.Boolean("resume", &wanted.start.resume);
  flags.Text("mutant", &options.mutant);
  flags.Boolean("list", &wanted.list);
  flags.Boolean("dry-run", &wanted.dry_run);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return parsed;
  const Result<Duration> time = ParseHuntDuration(duration, 600s);
  if (!time.ok()) return time.status();
  if (wanted.list) return flags.CheckMode({.name = "with --list", .uses = {"list"}});
  if (target == "etcd" && options.etcd.empty()) options.etcd = "/usr/bin/etcd";
  if (target == "store" && !options.etcd.empty()) return {Code::kInvalidArgument, "--etcd works only with `hunt etcd`"};
  if (target == "etcd" && !options.mutant.empty()) {
    return {Code::kInvalidArgument, "--mutant works only with `hunt store`"};
  }
  options.seed = static_cast<uint64_t>(seed);
  options.recipes = !no_recipes;
  options.workloads = !no_workloads;
  if (Status selected = chaos::CheckSelection(options); !selected.ok()) return selected;
  const auto flag = [](const std::string& name, const std::string& value) {
    return value.empty() ? "" : " --" + name + " " + value;
  };
  wanted.start.time = *time;
  wanted.start.settings = flags.command() + flag("etcd", options.etcd) + flag("mutant", options.mutant) +
                          flag("only", Join(options.only, ",")) + flag("seed", std::to_string(seed)) +
                          (no_recipes ? " --no-recipes" : "") + (no_workloads ? " --no-workloads" : "");
  if (chaos::SelectsAWorkload(options)) return Status::Ok();
  return flags.CheckExceptions({.name = "without random workloads", .ignores = {"seed"}});
}

std::string StoreReplayCommand(const chaos::HuntOptions& options, const std::string& name, bool is_workload) {
  search::Replay replay{options.etcd.empty() ? "hunt store" : "hunt etcd", {}, {"--only", name}};
  if (is_workload) replay.arguments = {"--no-recipes", "--only", name, "--seed", std::to_string(options.seed)};
  if (!options.etcd.empty()) replay.selection = {"--etcd", options.etcd};
  if (options.mutant != ActiveMutant()) replay.selection = {"--mutant", options.mutant};
  return search::ReplayCommand(replay);
}

void PrintStoreSummary(const std::string& server, const search::Campaign& campaign) {
  size_t recipes = 0;
  for (const search::Trial& trial : campaign.ledger().trials) {
    if (trial.end == search::End::kNotRun) std::printf("not run: %s: %s\n", trial.name.c_str(), trial.note.c_str());
    recipes += std::ranges::find(chaos::Recipes(), trial.name, &chaos::Recipe::id) != chaos::Recipes().end() ? 1 : 0;
  }
  const std::string& path = campaign.directory().path();
  const std::string histories = campaign.ledger().findings.empty() || path.empty() ? "" : "; histories are in " + path;
  std::printf("%s%s from %zu reproducers and %zu random workloads%s\n", server.empty() ? "" : (server + ": ").c_str(),
              CountFindings(campaign).c_str(), recipes, campaign.ledger().trials.size() - recipes, histories.c_str());
}

// argv[0] is "hunt".
int HuntStore(const std::string& target, int argc, char** argv) {
  StoreHuntFlags wanted;
  const Status read = ReadStoreHuntFlags(target, argc - 1, argv + 1, wanted);
  if (!read.ok()) return Complain("hunt", read.message(), kUsage);
  if (wanted.list) return List();
  if (wanted.dry_run) return ShowSelection(wanted.options, *wanted.start.time);
  Result<search::Campaign> campaign = BeginSearch(wanted.start);
  if (!campaign.ok()) return Complain("hunt", campaign.status().message(), kUsage);
  const chaos::HuntOptions& options = wanted.options;
  reports::RunRecord run = BeginRun({argv, argv + argc});
  const Status status =
      chaos::RunHunt(options, {AnnounceFinding, std::bind_front(StoreReplayCommand, options)}, *campaign, run.server);
  if (status.ok()) PrintStoreSummary(run.server, *campaign);
  run.backends = {"process"};
  run.seed = options.seed;
  run.mutant = options.mutant;
  const search::Terms terms{target,
                            "the store has none of the known bugs, and keeps its guarantees under faults",
                            {"reproducer or workload was tried", "reproducers and workloads were tried"},
                            {"run had an effect", "runs had an effect"}};
  return ConcludeSearch("hunt", *campaign, status, terms, run);
}

}  // namespace

int RunHunt(int argc, char** argv) {
  const std::string target = argc > 1 ? argv[1] : "";
  if (target == "kubernetes") return RunHuntKubernetes(argc - 1, argv + 1);
  if (target == "operator") return RunHuntOperator(argc - 1, argv + 1);
  if (target != "etcd" && target != "store") return Complain("hunt", UnknownCommand("hunt", target), kUsage);
  return HuntStore(target, argc, argv);
}

}  // namespace kp::cli
