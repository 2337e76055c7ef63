#include "chaos/hunt/hunt.h"

#include <algorithm>
#include <set>

#include "chaos/hunt/recipes.h"
#include "chaos/hunt/workloads.h"
#include "fixtures/processes/process_folder.h"
#include "properties/history/formats.h"
#include "reference/api/codecs/json.h"

namespace kp::chaos {
namespace {

class Hunt {
 public:
  Hunt(const HuntOptions& options, const std::function<void(const Finding&)>& on_finding)
      : options_(options), on_finding_(on_finding) {}

  Result<HuntReport> Run() {
    for (const std::string& name : options_.only) {
      if (std::ranges::find(Recipes(), name, &Recipe::id) == Recipes().end() &&
          std::ranges::find(Workloads(), name, &Workload::name) == Workloads().end()) {
        return Status(Code::kInvalidArgument, "--only: no recipe or workload '" + name + "'; --list prints them");
      }
    }
    const Time started = env_.Now();
    if (options_.recipes) {
      for (const Recipe& recipe : Recipes()) {
        if (!Chosen(recipe.id) || env_.Now() - started > options_.time) continue;
        if (Status status = Try(recipe); !status.ok()) return status;
      }
    }
    const Time general = env_.Now();
    Random random = Random(options_.seed).Fork("hunt");
    while (options_.workloads && env_.Now() - started < options_.time) {
      bool any = false;
      for (const Workload& workload : Workloads()) {
        const uint64_t seed = random.Next();
        if (!Chosen(workload.name) || env_.Now() - started >= options_.time) continue;
        any = true;
        if (Status status = Round(workload, options_.seed, seed, general); !status.ok()) return status;
      }
      if (!any) break;
    }
    return std::move(report_);
  }

 private:
  bool Chosen(const std::string& id) const {
    return options_.only.empty() || std::ranges::find(options_.only, id) != options_.only.end();
  }

  Result<std::unique_ptr<fixtures::StoreCluster>> Start(int members, const std::vector<std::string>& flags) {
    auto cluster = fixtures::StoreCluster::Start({.program = options_.program,
                                                  .etcd = options_.etcd,
                                                  .members = members,
                                                  .flags = flags,
                                                  .mutant = options_.mutant});
    if (cluster.ok()) report_.server = (*cluster)->ServerIdentity();
    return cluster;
  }

  Status Try(const Recipe& recipe) {
    const Time started = env_.Now();
    auto cluster = Start(recipe.members, recipe.flags);
    if (!cluster.ok()) return cluster.status();
    Session session(**cluster);
    const Result<std::string> wrong = recipe.run(session);
    ++report_.recipes;
    if (!wrong.ok()) {
      report_.troubles.push_back(std::string(recipe.id) + ": " + wrong.status().ToString());
      return {};
    }
    if (wrong->empty()) return {};
    return Keep({.id = recipe.id,
                 .what = *wrong,
                 .record = recipe.record,
                 .by_recipe = true,
                 .after = env_.Now() - started,
                 .folder = ""},
                recipe.rule, {}, session, " --only " + std::string(recipe.id));
  }

  Status Round(const Workload& workload, uint64_t hunt_seed, uint64_t seed, Time general) {
    auto cluster = Start(workload.members, workload.flags);
    if (!cluster.ok()) return cluster.status();
    Session session(**cluster, /*brief=*/true);
    const std::vector<Anomaly> anomalies = workload.run(session, Random(seed), options_.round);
    ++report_.rounds;
    for (const Anomaly& anomaly : anomalies) {
      if (!kinds_.insert(anomaly.kind).second) continue;
      const Finding finding{.id = anomaly.kind,
                            .what = anomaly.what,
                            .record = anomaly.record,
                            .by_recipe = false,
                            .after = env_.Now() - general,
                            .folder = ""};
      Status kept = Keep(finding, workload.help, anomaly.core, session,
                         " --no-recipes --only " + std::string(workload.name) + " --seed " + std::to_string(hunt_seed));
      if (!kept.ok()) return kept;
    }
    return {};
  }

  // The folder of one finding: what was wrong, what shows it, all that was asked and answered, and how to see it again.
  Status Keep(Finding finding, const std::string& rule, const api::Value& core, const Session& session,
              const std::string& choice) {
    runtime::Disk& disk = env_.disk();
    finding.folder = options_.output + "/" + finding.id;
    if (Status made = disk.MakeDirectories(finding.folder); !made.ok()) return made;
    const std::string history = history::WriteHistory(session.history(), history::Format::kJsonl);
    const api::Value verdict = api::Obj({{"server", report_.server},
                                         {"rule", rule},
                                         {"seen", finding.what},
                                         {"record", finding.record},
                                         {"seconds", std::chrono::duration<double>(finding.after).count()}});
    const std::vector<std::pair<std::string, std::string>> files = {
        {"history.jsonl", history},
        {"core.json", core.is_null() ? history : api::ToPrettyJson(core) + "\n"},
        {"verdict.json", api::ToPrettyJson(verdict) + "\n"},
        {"again", options_.again + choice + "\n"}};
    for (const auto& [name, text] : files) {
      if (Status written = fixtures::WriteWhole(disk, finding.folder + "/" + name, text); !written.ok()) return written;
    }
    on_finding_(finding);
    report_.findings.push_back(std::move(finding));
    return {};
  }

  const HuntOptions& options_;
  const std::function<void(const Finding&)>& on_finding_;
  runtime::posix::PosixEnv env_{{.name = "hunt"}};
  std::set<std::string> kinds_;  // found by general use already
  HuntReport report_;
};

}  // namespace

Result<HuntReport> RunHunt(const HuntOptions& options, const std::function<void(const Finding&)>& on_finding) {
  return Hunt(options, on_finding).Run();
}

}  // namespace kp::chaos
