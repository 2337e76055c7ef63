#include "chaos/hunt/store/hunt.h"

#include <algorithm>

#include "chaos/hunt/store/recipes.h"
#include "chaos/hunt/store/workloads.h"
#include "fixtures/backends/start_cluster.h"
#include "properties/history/formats.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

using search::End;

bool IsNamed(const HuntOptions& options, const std::string& name) {
  return options.only.empty() || std::ranges::count(options.only, name) > 0;
}

std::string RoundName(const Workload& workload, int number) {
  return std::string(workload.name) + " round " + std::to_string(number);
}

// The recipes, and the first round of each workload.
std::vector<std::string> PlanOf(const HuntOptions& options) {
  std::vector<std::string> names;
  for (const Recipe& recipe : Recipes()) {
    if (options.recipes && IsNamed(options, recipe.id)) names.emplace_back(recipe.id);
  }
  for (const Workload& workload : Workloads()) {
    if (options.workloads && IsNamed(options, workload.name)) names.push_back(RoundName(workload, 1));
  }
  return names;
}

class Hunt {
 public:
  Hunt(const HuntOptions& options, const HuntObserver& observer, search::Campaign& campaign, std::string& server)
      : options_(options), observer_(observer), campaign_(campaign), server_(server) {}

  Status Run() {
    campaign_.Plan(PlanOf(options_));
    for (const Recipe& recipe : Recipes()) {
      if (!options_.recipes || !IsNamed(options_, recipe.id) || !IsDue(recipe.id)) continue;
      if (Status status = Try(recipe); !status.ok()) return status;
    }
    const Duration general = Elapsed();
    Random random = Random(options_.seed).Fork("hunt");
    for (int number = 1; SelectsAWorkload(options_) && campaign_.budget().Remains(); ++number) {
      for (const Workload& workload : Workloads()) {
        const uint64_t seed = random.Next();
        const std::string name = RoundName(workload, number);
        if (!IsNamed(options_, workload.name) || !IsDue(name)) continue;
        if (Status status = Round(workload, name, seed, general); !status.ok()) return status;
      }
    }
    return Status::Ok();
  }

 private:
  Duration Elapsed() const { return campaign_.budget().Elapsed(); }
  bool IsDue(const std::string& trial) const { return !campaign_.EndOf(trial) && campaign_.budget().Remains(); }

  Result<std::unique_ptr<fixtures::StoreCluster>> Start(int members, const std::vector<std::string>& flags) {
    auto cluster =
        fixtures::StartCluster<fixtures::StoreCluster>(fixtures::StoreClusterOptions{.program = options_.program,
                                                                                     .etcd = options_.etcd,
                                                                                     .members = members,
                                                                                     .flags = flags,
                                                                                     .mutant = options_.mutant});
    if (cluster.ok()) server_ = (*cluster)->ServerIdentity();
    return cluster;
  }

  Status Try(const Recipe& recipe) {
    const Duration started = Elapsed();
    auto cluster = Start(recipe.members, recipe.flags);
    if (!cluster.ok()) return cluster.status();
    Session session(**cluster);
    const Result<std::string> wrong = recipe.run(session);
    if (search::IsInterrupted()) return Status::Ok();
    const Duration time = Elapsed() - started;
    if (!wrong.ok()) return campaign_.Record({recipe.id, End::kNotRun, wrong.status().ToString(), time});
    if (wrong->empty()) return campaign_.Record({recipe.id, End::kPassed, "", time});
    const Status kept = Keep({recipe.id, *wrong, recipe.record}, recipe.rule, time, session,
                             observer_.replay_command(recipe.id, /*is_workload=*/false));
    if (!kept.ok()) return kept;
    return campaign_.Record({recipe.id, End::kFailed, "", time});
  }

  Status Round(const Workload& workload, const std::string& name, uint64_t seed, Duration general) {
    const Duration started = Elapsed();
    auto cluster = Start(workload.members, workload.flags);
    if (!cluster.ok()) return cluster.status();
    Session session(**cluster);
    const RoundEnd end = workload.run(session, Random(seed), options_.round);
    if (search::IsInterrupted()) return Status::Ok();
    for (const Anomaly& anomaly : end.anomalies) {
      if (std::ranges::count(campaign_.ledger().findings, anomaly.kind, &search::Counterexample::id) > 0) continue;
      Status kept = Keep(anomaly, workload.help, Elapsed() - general, session,
                         observer_.replay_command(workload.name, /*is_workload=*/true));
      if (!kept.ok()) return kept;
    }
    return campaign_.Record({name, end.anomalies.empty() ? end.otherwise : End::kFailed,
                             end.anomalies.empty() ? end.note : "", Elapsed() - started});
  }

  // The folder of one finding: what was wrong, what shows it, all that was asked and answered, and how to see it again.
  Status Keep(const Anomaly& anomaly, const std::string& promise, Duration after, const Session& session,
              const std::string& command) {
    const reports::Finding finding{
        .rule = anomaly.kind,
        .object = options_.etcd.empty() ? "store" : "etcd",
        .message = anomaly.what,
        .evidence = {anomaly.record.empty() ? "not a known bug" : "known from " + anomaly.record}};
    const std::string history = history::WriteHistory(session.history(), history::Format::kJsonl);
    const api::Value verdict = api::Obj({{"server", server_},
                                         {"rule", promise},
                                         {"seen", anomaly.what},
                                         {"record", anomaly.record},
                                         {"seconds", std::chrono::duration<double>(after).count()}});
    observer_.on_finding(finding.rule);
    if (Status reported = campaign_.Report({anomaly.kind, {finding}, command}); !reported.ok()) return reported;
    return campaign_.directory().SaveAll(
        anomaly.kind, {{"history.jsonl", history},
                       {"core.json", anomaly.core.is_null() ? history : api::ToPrettyJson(anomaly.core) + "\n"},
                       {"verdict.json", api::ToPrettyJson(verdict) + "\n"},
                       {"again", command + "\n"}});
  }

  const HuntOptions& options_;
  const HuntObserver& observer_;
  search::Campaign& campaign_;
  std::string& server_;
};

}  // namespace

Status CheckSelection(const HuntOptions& options) {
  for (const std::string& name : options.only) {
    const bool is_recipe = std::ranges::find(Recipes(), name, &Recipe::id) != Recipes().end();
    if (!is_recipe && std::ranges::find(Workloads(), name, &Workload::name) == Workloads().end()) {
      return {Code::kInvalidArgument, "--only: no recipe or workload '" + name + "'; --list prints them"};
    }
    if (is_recipe ? options.recipes : options.workloads) continue;
    return {Code::kInvalidArgument, "--only selects " + Quote(name) + ", which " +
                                        (is_recipe ? "--no-recipes" : "--no-workloads") + " excludes"};
  }
  if (options.recipes || options.workloads) return Status::Ok();
  return {Code::kInvalidArgument, "--no-recipes and --no-workloads leave nothing to run"};
}

bool SelectsAWorkload(const HuntOptions& options) {
  return options.workloads &&
         std::ranges::any_of(Workloads(), [&](const Workload& workload) { return IsNamed(options, workload.name); });
}

Status RunHunt(const HuntOptions& options, const HuntObserver& observer, search::Campaign& campaign,
               std::string& server) {
  if (!options.only.empty()) campaign.claim().Limit("--only selected " + Join(options.only, ", "));
  if (options.only.empty() && !options.recipes) campaign.claim().Limit("--no-recipes left out the reproducers");
  if (options.only.empty() && !options.workloads) campaign.claim().Limit("--no-workloads left out the workloads");
  return Hunt(options, observer, campaign, server).Run();
}

}  // namespace kp::chaos
