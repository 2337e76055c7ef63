// kubeproof hunt: searches for bugs in a store, the bundled one or a stock etcd.
#include <cstdio>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/hunt_duration.h"
#include "bindings/cli/hunt_kubernetes_command.h"
#include "bindings/cli/hunt_operator_command.h"
#include "chaos/hunt/hunt.h"
#include "chaos/hunt/recipes.h"
#include "chaos/hunt/workloads.h"
#include "fixtures/options/command_table.h"
#include "reports/replay_command.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

void Show(const chaos::Finding& finding) {
  std::printf("%-38s %6.1f s  %-22s %s\n", finding.id.c_str(), std::chrono::duration<double>(finding.after).count(),
              finding.record.empty() ? "not a known bug" : finding.record.c_str(), finding.what.c_str());
  if (const auto again = ReadFile(finding.folder + "/again"); again.ok()) std::printf("  again: %s", again->c_str());
  std::fflush(stdout);
}

int List() {
  for (const chaos::Recipe& recipe : chaos::Recipes()) {
    std::printf("%-40s %-22s %s\n", recipe.id, recipe.record, recipe.rule);
  }
  for (const chaos::Workload& workload : chaos::Workloads()) {
    std::printf("%-40s %-22s %s\n", workload.name, "random workload", workload.help);
  }
  return kPass;
}

}  // namespace

int RunHunt(int argc, char** argv) {
  const std::string target = argc > 1 ? argv[1] : "";
  if (target == "kubernetes") return RunHuntKubernetes(argc - 1, argv + 1);
  if (target == "operator") return RunHuntOperator(argc - 1, argv + 1);
  if (target != "etcd" && target != "store") return Complain("hunt", UnknownCommand("hunt", target), kUsage);
  chaos::HuntOptions options;
  HuntDuration duration{.seconds = 600};
  int seed = 1;
  bool list = false;
  bool no_recipes = false;
  bool no_workloads = false;
  options.output = "runs/hunt";
  Flags flags("hunt " + target);
  flags.Text("etcd", &options.etcd);
  duration.AddTo(flags);
  flags.Integer("seed", &seed);
  flags.Boolean("no-recipes", &no_recipes);
  flags.Boolean("no-workloads", &no_workloads);
  flags.List("only", &options.only);
  flags.Text("out", &options.output);
  flags.Text("mutant", &options.mutant);
  flags.Boolean("list", &list);
  if (Status parsed = flags.Parse(argc - 1, argv + 1); !parsed.ok()) return Complain("hunt", parsed.message(), kUsage);
  const Result<Duration> time = duration.Resolve();
  if (!time.ok()) return Complain("hunt", time.status().message(), kUsage);
  if (list) return List();
  if (target == "etcd" && options.etcd.empty()) options.etcd = "/usr/bin/etcd";
  if (target == "store" && !options.etcd.empty()) return Complain("hunt", "--etcd works only with `hunt etcd`", kUsage);
  options.time = *time;
  options.seed = static_cast<uint64_t>(seed);
  options.recipes = !no_recipes;
  options.workloads = !no_workloads;
  options.again =
      "kubeproof hunt " + target + (options.etcd.empty() ? "" : " --binary " + reports::ShellWord(options.etcd));
  if (!options.mutant.empty()) options.again += " --mutant " + reports::ShellWord(options.mutant);
  const auto report = chaos::RunHunt(options, Show);
  if (!report.ok()) {
    const bool misused = report.status().code() == Code::kInvalidArgument;
    return Complain("hunt", report.status().message(), misused ? kUsage : kEnvironment);
  }
  for (const std::string& trouble : report->troubles) std::printf("not run: %s\n", trouble.c_str());
  std::printf("%s: %zu finding%s from %d reproducers and %d random workloads%s%s\n", report->server.c_str(),
              report->findings.size(), report->findings.size() == 1 ? "" : "s", report->recipes, report->rounds,
              report->findings.empty() ? "" : "; histories are in ",
              report->findings.empty() ? "" : options.output.c_str());
  return report->findings.empty() && report->troubles.empty() ? kPass : kFailures;
}

}  // namespace kp::cli
