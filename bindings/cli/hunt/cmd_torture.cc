// kubeproof hunt store --soak: kills and stops members of a store of real processes, and cuts their power, under load,
// again and again. Every acknowledged write must be there afterwards, and every watcher must have seen all of them.
//
// The faults are those of `kubeproof history record`. Unlike that, it judges after each fault and keeps no history, so
// it can go on for days.
#include <algorithm>
#include <cstdio>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/conclusion.h"
#include "bindings/cli/dry_run.h"
#include "bindings/cli/hunt/search_command.h"
#include "chaos/faults/injector.h"
#include "chaos/torture/torture_load.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/start_cluster.h"
#include "fixtures/options/command_table.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::cli {

using chaos::FaultKind;
using chaos::FaultSpec;
using chaos::ResolvedFault;

namespace {

constexpr FaultKind kKinds[] = {FaultKind::kKill, FaultKind::kPause, FaultKind::kPowerCut};
constexpr const char* kTargets[] = {"one", "minority", "majority", "all"};

struct TortureFlags {
  int cycles = 20;
  int members = 3;
  int writers = 8;
  int watchers = 3;
  int seed = 1;
  bool verbose = false;
  std::string out;
  std::vector<FaultKind> kinds;
};

// Returns all kinds if `names` is empty.
Result<std::vector<FaultKind>> KindsNamed(const std::vector<std::string>& names) {
  std::vector<FaultKind> kinds;
  for (const std::string& name : names) {
    const auto* kind = std::ranges::find(kKinds, name, [](FaultKind each) { return FaultSpec{.kind = each}.name(); });
    if (kind == std::end(kKinds))
      return Status(Code::kInvalidArgument, "--only: expected kill, pause or power-cut, got " + Quote(name));
    kinds.push_back(*kind);
  }
  if (names.empty()) kinds.assign(std::begin(kKinds), std::end(kKinds));
  return kinds;
}

int ShowCycles(const TortureFlags& flags) {
  std::vector<std::string> names;
  for (const FaultKind kind : flags.kinds) names.push_back(FaultSpec{.kind = kind}.name());
  return PrintDryRun("run " + std::to_string(flags.cycles) + " cycles on a store of " + std::to_string(flags.members) +
                         " members, each with one of these faults",
                     names);
}

class Torture {
 public:
  Torture(const TortureFlags& flags, std::string folder, search::Campaign& campaign, std::string replay)
      : flags_(flags), folder_(std::move(folder)), campaign_(campaign), replay_(std::move(replay)) {}

  Status Run() {
    auto cluster = fixtures::StartCluster<fixtures::StoreCluster>(
        fixtures::StoreClusterOptions{.members = flags_.members,
                                      .folder = folder_,
                                      // Small, so that segments and snapshots come and go in every few cycles.
                                      .flags = {"--snapshot-count=500", "--wal-segment-kib=256"},
                                      .mutant = ActiveMutant(),
                                      .enclosed = false,
                                      .volatile_disks = true});
    if (!cluster.ok()) return cluster.status();
    cluster_ = std::move(*cluster);
    runtime::posix::PosixEnv& env = cluster_->posix_env();
    chaos::Injector injector(*cluster_, static_cast<uint64_t>(flags_.seed));
    TortureLoad load(env, cluster_->endpoints(), flags_.writers, flags_.watchers);
    if (Status status = load.Start(); !status.ok()) return status;
    // Ctrl-C also ends the members, so no wait for them may go on.
    runtime::Timer timer(env);
    const std::function<void()> poll = [&] { search::IsInterrupted() ? env.Stop(0) : timer.Start(100ms, poll); };
    poll();
    search::Coverage coverage{.planned = flags_.cycles};
    campaign_.Count(coverage);
    for (int cycle = 1; cycle <= flags_.cycles && campaign_.budget().Remains(); ++cycle) {
      const std::string name = "cycle " + std::to_string(cycle);
      const int64_t acknowledged = load.acknowledged();
      load.Resume();
      const Result<bool> had_effect = Break(injector, cycle);
      if (search::IsInterrupted()) break;
      if (!had_effect.ok()) return campaign_.Record({name, search::End::kNotRun, had_effect.status().message()});
      const std::string wrong = FindBug(load);
      if (search::IsInterrupted()) break;
      ++coverage.tried;
      coverage.effective += *had_effect && load.acknowledged() > acknowledged ? 1 : 0;
      campaign_.Count(coverage);
      if (!wrong.empty()) return ReportBug(name, wrong);
    }
    if (!search::IsInterrupted()) Report(coverage.tried, injector.tallies(), load);
    return {};
  }

 private:
  // Returns "" if the store has recovered and has lost nothing.
  std::string FindBug(TortureLoad& load) {
    if (Status ready = cluster_->group().AwaitReady(30s); !ready.ok()) return ready.message();
    if (const std::vector<std::string> crashes = cluster_->Crashes(); !crashes.empty()) return crashes.front();
    load.Pause();
    if (!cluster_->posix_env().RunUntil([&] { return load.idle(); }, 30s).ok()) return "writes that never end";
    const Result<std::string> wrong = load.Judge();
    return wrong.ok() ? *wrong : wrong.status().ToString();
  }

  Status ReportBug(const std::string& cycle, const std::string& what) {
    const reports::Finding finding{
        .rule = "soak", .message = cycle + ": " + what, .evidence = {"data and logs: " + folder_}};
    campaign_.claim().Doubt("the run ended at its first finding");
    return campaign_.Report({cycle, {finding}, replay_});
  }

  // Long enough for another leader, or only for a few heartbeats.
  Duration DrawLength(FaultKind kind) {
    if (kind != FaultKind::kPause) return std::chrono::milliseconds(random_.Below(200));
    return std::chrono::milliseconds(random_.Chance(0.3) ? 2500 : 50 + random_.Below(400));
  }

  // One fault on some of the members while the load goes on. Returns whether it had an effect.
  Result<bool> Break(chaos::Injector& injector, int cycle) {
    runtime::posix::PosixEnv& env = cluster_->posix_env();
    env.RunFor(std::chrono::milliseconds(20 + random_.Below(120)));
    const FaultSpec fault{.kind = flags_.kinds[random_.Below(flags_.kinds.size())],
                          .target = kTargets[random_.Below(std::size(kTargets))]};
    const auto begun =
        fixtures::Await<Result<ResolvedFault>>(env, 10s, [&](auto done) { injector.Begin(fault, done); });
    if (!begun) return Status(Code::kDeadlineExceeded, "no fault was injected");
    if (!begun->ok()) return begun->status();
    if (flags_.verbose) {
      std::string name = fault.name();
      std::ranges::replace(name, '-', ' ');
      std::printf("cycle %d: %s of %zu members\n", cycle, name.c_str(), (*begun)->processes.size());
    }
    env.RunFor(DrawLength(fault.kind));
    return injector.End(fault.kind);
  }

  void Report(int64_t cycles, std::map<std::string, chaos::Tally> faults, const TortureLoad& load) const {
    std::printf("%d cycles with %d members: %d kills, %d pauses, %d power cuts of one or more members;\n",
                static_cast<int>(cycles), flags_.members, faults["kill"].begun, faults["pause"].begun,
                faults["power-cut"].begun);
    std::printf(
        "%lld writes acknowledged and all found, %lld of unknown outcome, %lld events seen by %d watchers, "
        "none lost, duplicated or out of order\n",
        static_cast<long long>(load.acknowledged()), static_cast<long long>(load.unknown()),
        static_cast<long long>(load.events()), flags_.watchers);
    campaign_.claim().Needs("acknowledged writes were found", {.count = load.acknowledged()});
    if (flags_.watchers > 0) campaign_.claim().Needs("watch events were checked", {.count = load.events()});
    if (faults["power-cut"].begun > 0 && fixtures::CountEffects(*cluster_->faults(), FaultKind::kPowerCut) == 0)
      campaign_.claim().Limit("the power cuts killed members, but no unsynced write was lost");
    if (flags_.watchers == 0) campaign_.claim().Limit("no watch was checked");
  }

  const TortureFlags& flags_;
  const std::string folder_;
  search::Campaign& campaign_;
  const std::string replay_;
  Random random_ = Random(static_cast<uint64_t>(flags_.seed)).Fork("torture");
  std::unique_ptr<fixtures::StoreCluster> cluster_;
};

}  // namespace

int RunTorture(int argc, char** argv) {
  TortureFlags options;
  std::vector<std::string> only;
  bool dry_run = false;
  Flags flags("hunt store --soak");
  flags.List("only", &only);
  flags.Boolean("dry-run", &dry_run);
  flags.Integer("cycles", &options.cycles);
  flags.Integer("members", &options.members);
  flags.Integer("writers", &options.writers);
  flags.Integer("watchers", &options.watchers);
  flags.Integer("seed", &options.seed);
  flags.Boolean("verbose", &options.verbose);
  flags.Text("out", &options.out);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok())
    return Complain("hunt store --soak", parsed.message(), kUsage);
  if (options.members < 1 || options.members > 9 || options.cycles < 1 || options.writers < 1 || options.watchers < 0) {
    return Complain("hunt store --soak", "--members must be 1 to 9, --cycles and --writers greater than 0", kUsage);
  }
  const Result<std::vector<FaultKind>> kinds = KindsNamed(only);
  if (!kinds.ok()) return Complain("hunt store --soak", kinds.status().message(), kUsage);
  options.kinds = *kinds;
  if (dry_run) return ShowCycles(options);
  Result<search::Campaign> campaign = BeginSearch({options.out});
  if (!campaign.ok()) return Complain("hunt store --soak", campaign.status().message(), kUsage);
  if (!only.empty()) campaign->claim().Limit("--only selected " + Join(only, ", "));
  Result<std::string> folder = fixtures::MakeTemporaryFolder("kubeproof-torture-");
  if (!folder.ok()) return Complain("hunt store --soak", folder.status().message(), kEnvironment);
  reports::RunRecord run = BeginRun(CommandWords("hunt store --soak", argc, argv));
  run.backends = {"process"};
  run.seed = static_cast<uint64_t>(options.seed);
  const std::string replay = search::ReplayCommand({"hunt store --soak", {}, {argv + 1, argv + argc}});
  Status status = Torture(options, *folder, *campaign, replay).Run();
  // The logs explain an error or a finding.
  if ((status.ok() || search::IsInterrupted()) && campaign->ledger().findings.empty()) {
    fixtures::RemoveTemporaryFolder(*folder);
  }
  if (!status.ok()) status = {Code::kUnavailable, status.message() + "; data and logs: " + *folder};
  const search::Terms terms{
      "torture",
      "the store loses no acknowledged write and no watch event",
      {"cycle was run", "cycles were run"},
      {"cycle had a fault with an effect under load", "cycles had a fault with an effect under load"}};
  return ConcludeSearch("hunt store --soak", *campaign, status, terms, run);
}

}  // namespace kp::cli
