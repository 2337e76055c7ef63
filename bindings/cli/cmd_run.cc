// kubeproof run: clients work on a cluster while it is being broken, and what they saw is judged.
#include <cstdio>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "chaos/faults/random_faults.h"
#include "chaos/run/judge.h"
#include "chaos/run/run.h"
#include "chaos/shrink/shrink.h"
#include "chaos/shrink/transcript.h"
#include "fixtures/faults/fault_table.h"
#include "fixtures/options/etcd_access.h"
#include "fixtures/options/flags.h"
#include "fixtures/options/stock_flags.h"
#include "fixtures/processes/process_cluster.h"
#include "fixtures/simulated/sim_cluster.h"
#include "fixtures/stores/foreign_store.h"
#include "fixtures/stores/store_cluster.h"
#include "fixtures/user/job_pool.h"
#include "fixtures/user/own_process.h"
#include "properties/history/recording.h"
#include "reference/api/codecs/json.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reports/replay_command.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

struct RunFlags {
  std::string workload = "register";
  std::string nemesis;
  std::string backend = "sim";
  std::string etcd;
  std::string time = "20s";
  std::string output;
  std::string replay;
  std::vector<std::string> arguments;  // the whole command line, without the program's name
  EtcdAccess store;
  StockFlags stock;
  int apiservers = 1;
  bool shrink = true;
  int clients = 10;
  int members = 3;
  int rate = 0;
  int seed = 1;
  int seeds = 1;
};

constexpr std::string_view kNoNemesis = "none";

Result<chaos::RunOptions> OptionsOf(const RunFlags& flags) {
  chaos::RunOptions options;
  Result<workloads::Workload> workload = workloads::FindWorkload(flags.workload);
  if (!workload.ok()) return workload.error();
  options.workload = *std::move(workload);
  // Who they are can depend on the cluster; what is wrong is said before there is one.
  if (flags.nemesis != chaos::kSwarm && flags.nemesis != kNoNemesis) {
    if (const auto faults = chaos::ParseFaults(flags.nemesis); !faults.ok()) return faults.error();
  }
  Result<Duration> time = ParseDuration(flags.time);
  if (!time.ok()) return Status(Code::kInvalidArgument, "--duration: " + time.error().message());
  options.time = *time;
  if (flags.clients < 1 || flags.members < 1 || flags.seeds < 1 || flags.rate < 0 || options.time <= Duration(0)) {
    return Status(Code::kInvalidArgument, "--clients, --members, --seeds and --duration must be greater than 0");
  }
  options.clients = flags.clients;
  options.rate = flags.rate;
  options.until_bad = true;
  return options;
}

Result<std::unique_ptr<fixtures::Cluster>> MakeCluster(const RunFlags& flags, bool with_api) {
  constexpr Duration kPatience = 60s;
  if (flags.store.given()) {
    const auto access = flags.store.Resolve();
    if (!access.ok()) return access.error();
    auto store = fixtures::ForeignStore::Connect(*access);
    if (!store.ok()) return store.error();
    return std::unique_ptr<fixtures::Cluster>(*std::move(store));
  }
  const bool processes = !flags.etcd.empty() || flags.backend == "process";
  if (processes && !with_api) {
    auto store =
        fixtures::StoreCluster::Start({.etcd = flags.etcd, .members = flags.members, .mutant = ActiveMutant()});
    if (!store.ok()) return store.error();
    return std::unique_ptr<fixtures::Cluster>(*std::move(store));
  }
  if (!processes) {
    auto cluster = std::make_unique<fixtures::SimCluster>(fixtures::SimClusterOptions{
        .seed = static_cast<uint64_t>(flags.seed), .members = flags.members, .store_only = !with_api});
    if (!cluster->AwaitReady(kPatience)) return Status(Code::kUnavailable, "the cluster did not become ready");
    return std::unique_ptr<fixtures::Cluster>(std::move(cluster));
  }
  const Result<fixtures::StockOptions> stock = flags.stock.Resolve();
  if (!stock.ok()) return stock.status();
  auto cluster = fixtures::ProcessCluster::Start({.program = "/proc/self/exe",
                                                  .members = flags.members,
                                                  .mutant = ActiveMutant(),
                                                  .breakable_store = true,
                                                  .etcd = flags.etcd,
                                                  .apiservers = flags.apiservers,
                                                  .stock = *stock});
  if (!cluster.ok()) return cluster.error();
  if (Status ready = (*cluster)->AwaitReady(stock->any() ? fixtures::kStockStartTimeout : kPatience); !ready.ok())
    return ready;
  return std::unique_ptr<fixtures::Cluster>(*std::move(cluster));
}

int CodeOf(checkers::Valid valid) {
  return valid == checkers::Valid::kTrue ? kPass : valid == checkers::Valid::kFalse ? kFailures : kAborted;
}

void Print(const checkers::Verdict& verdict) {
  std::printf("%svalid: %s\n", verdict.explanation.c_str(), std::string(checkers::ValidName(verdict.valid)).c_str());
}

void Print(const chaos::RunResult& result, const std::vector<chaos::FaultSpec>& faults) {
  size_t counts[5] = {};  // notes last
  for (const history::Event& event : result.events) {
    if (event.process >= 0) ++counts[static_cast<size_t>(event.type)];
  }
  // The outcome of a call that was still open at the end is unknown too.
  std::printf("%zu operations: %zu ok, %zu failed, %zu of unknown outcome\n", counts[0], counts[1], counts[2],
              counts[0] - counts[1] - counts[2]);
  for (const auto& [name, tally] : result.faults) {
    std::printf("%s: %d time%s, %d with an effect\n", name.c_str(), tally.begun, tally.begun == 1 ? "" : "s",
                tally.bit);
  }
  for (const chaos::FaultSpec& fault : faults) {
    if (result.faults.contains(fault.name())) continue;
    std::printf("%s: not injected, because the run ended first; its interval is %s\n", fault.name().c_str(),
                FormatDuration(fault.every).c_str());
  }
  if (result.stopped) {
    std::printf(
        "stopped after %s: the history is already invalid\n",
        FormatDuration(std::chrono::round<std::chrono::milliseconds>(Duration(result.events.back().time))).c_str());
  }
  if (!result.recovered) std::puts("the cluster did not recover after the last fault");
}

api::Value ResultsOf(const RunFlags& flags, const chaos::RunResult& result, const checkers::Verdict& verdict,
                     const api::Value& recipe) {
  std::vector<api::Member> faults;
  for (const auto& [name, tally] : result.faults) {
    faults.push_back({api::Key(name), api::Obj({{"begun", tally.begun}, {"bit", tally.bit}})});
  }
  return api::Obj({{"valid", checkers::ValidName(verdict.valid)},
                   {"checkers", verdict.details},
                   {"explanation", verdict.explanation},
                   {"faults", api::Value::Object(std::move(faults))},
                   {"recovered", result.recovered},
                   {"workload", flags.workload},
                   {"nemesis", flags.nemesis},
                   {"backend", flags.backend},
                   {"clients", flags.clients},
                   {"members", flags.members},
                   {"seed", flags.seed},
                   {"recipe", recipe},
                   {"mutant", ActiveMutant()}});
}

history::Recording RecordingOf(const RunFlags& flags, const chaos::RunResult& result, std::string server,
                               WallTime started) {
  return {.name = flags.workload,
          .seed = static_cast<uint64_t>(flags.seed),
          .backend = flags.store.given() ? "remote" : flags.backend,
          .server = std::move(server),
          .started = FormatRfc3339(started),
          .options = api::Obj({{"clients", flags.clients},
                               {"members", flags.members},
                               {"nemesis", flags.nemesis},
                               {"time", flags.time},
                               {"stopped", result.stopped},
                               {"recipe", reports::ReplayCommand(flags.arguments, static_cast<uint64_t>(flags.seed))},
                               {"mutant", ActiveMutant()}}),
          .events = result.events};
}

// Prints and writes the smallest run that fails in the same way. Returns false if there is none.
Result<bool> ShrinkInto(const std::string& path, const RunFlags& flags, const chaos::RunOptions& options,
                        const chaos::RunResult& result) {
  const chaos::Replay replay{.workload = options.workload.name,
                             .mutant = ActiveMutant(),
                             .seed = options.seed,
                             .members = flags.members,
                             .clients = options.clients,
                             .steps = chaos::StepsOf(result.events, options.clients)};
  const auto fails = [&](const std::vector<history::Event>& events) {
    const auto verdict = chaos::Judge(events, options.workload.checkers, chaos::Depth::kVerdict);
    return verdict.ok() && verdict->valid == checkers::Valid::kFalse;
  };
  const auto small = chaos::Shrink(replay, {.fails = fails});
  if (!small) {
    std::puts("the run could not be shrunk: replaying its steps does not reproduce the failure");
    return false;
  }
  std::printf("the same failure with %zu steps and %d members:\n%s", small->steps.size(), small->members,
              chaos::Transcript(small->seen).c_str());
  if (Status written = WriteFile(path, chaos::ToText(*small)); !written.ok()) return written;
  return true;
}

int Replay(const std::string& path) {
  const Result<std::string> text = ReadText(path);
  if (!text.ok()) return Complain("run", text.error().message(), kUsage);
  const auto replay = chaos::ParseReplay(*text);
  if (!replay.ok()) return Complain("run", path + ": " + replay.error().message(), kUsage);
  const auto workload = workloads::FindWorkload(replay->workload);
  if (!workload.ok()) return Complain("run", path + ": " + workload.error().message(), kUsage);
  const std::vector<history::Event> events = chaos::Simulate(*replay);
  const auto verdict = chaos::Judge(events, workload->checkers);
  if (!verdict.ok()) return Complain("run", verdict.error().message(), kAborted);
  std::fputs(chaos::Transcript(events).c_str(), stdout);
  const std::string difference = chaos::Divergence(replay->seen, events);
  std::puts(difference.empty() ? "the replay matches the recording" : ("diverged: " + difference).c_str());
  if (ActiveMutant() != replay->mutant) {
    std::printf("it was recorded with %s\n", replay->mutant.empty() ? "no mutant" : replay->mutant.c_str());
  }
  Print(*verdict);
  return CodeOf(verdict->valid);
}

// What is broken unless the user says so: all that can be, where nothing but time is lost.
Result<std::vector<chaos::FaultSpec>> FaultsFor(RunFlags& flags, fixtures::Cluster& cluster) {
  if (flags.nemesis.empty() && cluster.backend() == fixtures::Backend::kSim) flags.nemesis = chaos::kSwarm;
  if (flags.nemesis == kNoNemesis) flags.nemesis.clear();
  auto faults = chaos::FaultsOf(flags.nemesis, cluster, static_cast<uint64_t>(flags.seed));
  if (!faults.ok() || flags.nemesis != chaos::kSwarm) return faults;
  flags.nemesis.clear();
  for (const chaos::FaultSpec& fault : *faults) {
    flags.nemesis += (flags.nemesis.empty() ? "" : ",") + fault.ToString();
  }
  std::printf("seed %d: --nemesis %s\n", flags.seed, flags.nemesis.c_str());
  std::fflush(stdout);  // whatever comes now
  return faults;
}

// The folder of a run: its history, and what the checkers say of it when they have.
Status Keep(std::string& folder, const RunFlags& flags, const history::Recording& recording,
            const chaos::RunResult& result, const checkers::Verdict* verdict) {
  if (folder.empty()) {
    const auto made = MakeRunFolder(flags.output, runtime::posix::PosixEnv({.name = "run"}).Wall());
    if (!made.ok()) return made.error();
    folder = *made;
  }
  if (verdict == nullptr) return WriteRecordedRun(folder, recording, {});
  const Status written =
      WriteFile(folder + "/results.json",
                api::ToPrettyJson(ResultsOf(flags, result, *verdict, recording.options["recipe"])) + '\n');
  if (!written.ok()) return written;
  return WriteRecordedRun(folder, recording, {reports::JudgementOf(flags.workload, *verdict)});
}

int RunAndJudge(RunFlags flags, chaos::RunOptions options, bool keeps_failure) {
  auto cluster = MakeCluster(flags, options.workload.on_api);
  if (!cluster.ok()) return Complain("run", cluster.status().message(), kEnvironment);
  const bool simulated = (*cluster)->backend() == fixtures::Backend::kSim;
  auto faults = FaultsFor(flags, **cluster);
  if (!faults.ok()) return Complain("run", faults.status().message(), kUsage);
  options.faults = *std::move(faults);
  options.seed = static_cast<uint64_t>(flags.seed);
  const auto result = chaos::Run(**cluster, options);
  if (!result.ok()) return Complain("run", result.status().message(), kUsage);
  history::Recording recording =
      RecordingOf(flags, *result, (*cluster)->ServerIdentity(), runtime::posix::PosixEnv({.name = "run"}).Wall());
  (*cluster).reset();
  std::string folder;
  // Before it is judged: whatever the checkers do, the history is there. Of many runs only a bad one is kept.
  Status written = flags.seeds == 1 ? Keep(folder, flags, recording, *result, nullptr) : Status();
  Print(*result, options.faults);
  const auto verdict = chaos::Judge(result->events, options.workload.checkers);
  if (!verdict.ok()) return Complain("run", verdict.status().message(), kAborted);
  const checkers::Valid valid = verdict->valid;
  const int code = valid == checkers::Valid::kTrue && !result->recovered ? kFailures : CodeOf(valid);
  if (flags.seeds > 1 && (code == kPass || !keeps_failure)) return code;
  Print(*verdict);
  if (written.ok()) written = Keep(folder, flags, recording, *result, &*verdict);
  if (written.ok() && valid == checkers::Valid::kFalse && flags.shrink && simulated) {
    const std::string path = folder + "/replay.jsonl";
    const Result<bool> shrunk = ShrinkInto(path, flags, options, *result);
    written = shrunk.status();
    if (shrunk.ok() && *shrunk) {
      const std::string mutant = ActiveMutant().empty() ? "" : "--mutant " + ActiveMutant() + " ";
      recording.options =
          recording.options.With("recipe", "kubeproof " + mutant + "run --replay " + reports::ShellWord(path));
      written = Keep(folder, flags, recording, *result, &*verdict);
    }
  }
  if (!written.ok()) return Complain("run", written.message(), kEnvironment);
  if (code != kPass) std::printf("again: %s\n", recording.options["recipe"].str().c_str());
  std::printf("history and results: %s\n", folder.c_str());
  return code;
}

// `given` is the value of --backend.
Status ChooseBackend(const std::string& given, const workloads::Workload& workload, RunFlags& flags) {
  if (!given.empty()) flags.backend = given;
  if (Status usable = flags.stock.Check(/*real_containers=*/false); !usable.ok()) return usable;
  if (!flags.stock.given() && flags.apiservers == 1) return Status::Ok();
  if (flags.apiservers < 1 || flags.apiservers > 5) return {Code::kInvalidArgument, "--apiservers: expected 1 to 5"};
  if (given == "sim" || flags.store.given()) {
    return {Code::kInvalidArgument, "--kubernetes and --apiservers work only with --backend process"};
  }
  flags.backend = "process";
  if (workload.on_api) return Status::Ok();
  std::vector<std::string> names;
  for (const workloads::Workload& each : workloads::Workloads()) {
    if (each.on_api) names.push_back(each.name);
  }
  return {Code::kInvalidArgument, "the workload " + workload.name +
                                      " uses only the store; on an API server, --workload is one of " +
                                      Join(names, ", ")};
}

// Simulated runs use all cores. They are deterministic, so the first that is not valid can be run again to be kept.
PassedJobs RunValidSeeds(const RunFlags& flags, const chaos::RunOptions& options) {
  const bool simulated = flags.backend == "sim" && flags.etcd.empty() && !flags.store.given();
  if (!simulated || flags.seeds < 2 || Cores() == 1) return {};
  return PrintUntilFailure(static_cast<size_t>(flags.seeds), [&](size_t index) {
    RunFlags own = flags;
    own.seed += static_cast<int>(index);
    return RunAndJudge(own, options, /*keeps_failure=*/false) == kPass;
  });
}

int ReportInterruption(const RunFlags& flags, int left) {
  std::printf("interrupted during seed %d: %d of %d runs were valid, and the others have no verdict\n", flags.seed,
              flags.seeds - left, flags.seeds);
  return kAborted;
}

// Runs the seeds until one is not valid.
int RunSeeds(RunFlags flags, const chaos::RunOptions& options) {
  const PassedJobs valid = RunValidSeeds(flags, options);
  flags.seed += static_cast<int>(valid.count);
  int left = flags.seeds - static_cast<int>(valid.count);
  if (valid.interrupted && left > 0) return ReportInterruption(flags, left);
  int code = kPass;
  for (; left > 0 && code == kPass; --left, ++flags.seed) {
    const ProcessEnd end = InInterruptibleProcess([&] { return RunAndJudge(flags, options, /*keeps_failure=*/true); });
    if (end.interrupted) return ReportInterruption(flags, left);
    code = end.code;
    if (valid.next_failed && code == kPass && end.signal.empty()) {
      std::printf(
          "seed %d: the run crashed or was not valid, but passed when it was repeated: it was killed, or this is a bug "
          "in kubeproof\n",
          flags.seed);
      return kFailures;
    }
    if (end.signal.empty()) continue;
    std::printf("seed %d: the run crashed (%s): this is a bug in the cluster or in kubeproof; see the output above\n",
                flags.seed, end.signal.c_str());
    return kFailures;
  }
  return code;
}

}  // namespace

int RunRun(int argc, char** argv) {
  RunFlags flags;
  flags.arguments.assign(argv, argv + argc);
  Flags parser("run");
  parser.Text("workload", &flags.workload);
  parser.Text("nemesis", &flags.nemesis);
  std::string backend;
  parser.Choice("backend", {"sim", "process"}, &backend);
  flags.stock.AddTo(parser);
  parser.Integer("apiservers", &flags.apiservers);
  parser.DurationText("duration", &flags.time);
  parser.Text("out", &flags.output);
  parser.Text("replay", &flags.replay);
  parser.Text("etcd", &flags.etcd);
  flags.store.AddTo(parser);
  parser.Boolean("shrink", &flags.shrink);
  parser.Integer("clients", &flags.clients);
  parser.Integer("members", &flags.members);
  parser.Integer("rate", &flags.rate);
  parser.Integer("seed", &flags.seed);
  parser.Integer("seeds", &flags.seeds);
  if (Status parsed = parser.Parse(argc, argv); !parsed.ok()) return Complain("run", parsed.message(), kUsage);
  if (!flags.replay.empty()) return Replay(flags.replay);
  if (const auto store = flags.store.Resolve(); !store.ok()) return Complain("run", store.status().message(), kUsage);
  const Result<chaos::RunOptions> options = OptionsOf(flags);
  if (!options.ok()) return Complain("run", options.status().message(), kUsage);
  if (Status chosen = ChooseBackend(backend, options->workload, flags); !chosen.ok()) {
    return Complain("run", chosen.message(), kUsage);
  }
  return RunSeeds(flags, *options);
}

}  // namespace kp::cli
