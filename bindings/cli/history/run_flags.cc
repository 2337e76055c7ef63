#include "bindings/cli/history/run_flags.h"

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "chaos/faults/random_faults.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

constexpr std::string_view kNoNemesis = "none";

Status CheckFaultOptions(std::string_view nemesis) {
  for (const std::string_view text : Split(nemesis, ',')) {
    const std::vector<std::string_view> parts = Split(text, ':');
    const fixtures::FaultInfo* fault = text.empty() ? nullptr : FindFault(parts[0], fixtures::Scope::kProcess);
    for (size_t i = 1; fault != nullptr && i < parts.size(); ++i) {
      const size_t equals = parts[i].find('=');
      const std::string_view option = equals == std::string_view::npos ? "target" : parts[i].substr(0, equals);
      if (option == "every" || (option == "for" ? fault->Has(fixtures::kLasts) : fault->Takes(option))) continue;
      return {Code::kInvalidArgument,
              "--nemesis: " + Quote(parts[i]) + " cannot be used with " + std::string(fault->name)};
    }
  }
  return Status::Ok();
}

Status ParseRunOptions(RunFlags& flags) {
  chaos::RunOptions& options = flags.history.run;
  Result<workloads::Workload> workload = workloads::FindWorkload(flags.workload);
  if (!workload.ok()) return workload.error();
  options.workload = *std::move(workload);
  if (!flags.nemesis.empty() && flags.nemesis != chaos::kSwarm && flags.nemesis != kNoNemesis) {
    Result<std::vector<chaos::FaultSpec>> faults = chaos::ParseFaults(flags.nemesis);
    if (!faults.ok()) return faults.error();
    if (faults->empty()) return {Code::kInvalidArgument, "--nemesis names no fault; use --nemesis none for that"};
    options.faults = *std::move(faults);
    flags.history.faults_text = flags.nemesis;
    if (Status used = CheckFaultOptions(flags.nemesis); !used.ok()) return used;
  }
  Result<Duration> time = ParseDuration(flags.history.duration_text);
  if (!time.ok()) return {Code::kInvalidArgument, "--duration: " + time.error().message()};
  options.time = *time;
  if (options.clients < 1 || flags.history.members < 1 || flags.history.seeds < 1 || options.time <= Duration(0)) {
    return {Code::kInvalidArgument, "--clients, --members, --seeds and --duration must be greater than 0"};
  }
  if (flags.rate < 0) return {Code::kInvalidArgument, "--rate must not be negative"};
  options.rate = flags.rate;
  options.until_bad = true;
  return {};
}

Status CheckApiServerFlags(const Flags& parser, const RunFlags& flags) {
  if (flags.history.apiservers < 1 || flags.history.apiservers > 5)
    return {Code::kInvalidArgument, "--apiservers: expected 1 to 5"};
  if ((parser.Given("backend") && flags.history.is_simulated()) || flags.store.given()) {
    return {Code::kInvalidArgument, "--kubernetes and --apiservers work only with --backend process"};
  }
  if (flags.history.run.workload.on_api) return {};
  std::vector<std::string> names;
  for (const workloads::Workload& each : workloads::Workloads()) {
    if (each.on_api) names.push_back(each.name);
  }
  return {Code::kInvalidArgument, "the workload " + flags.workload +
                                      " uses only the store, so --kubernetes and --apiservers do not apply; on an API "
                                      "server, --workload is one of " +
                                      Join(names, ", ")};
}

Status ChooseRunBackend(const Flags& parser, RunFlags& flags) {
  if (Status usable = flags.stock.Check(/*real_containers=*/false); !usable.ok()) return usable;
  const bool starts_apiservers = flags.stock.given() || flags.history.apiservers != 1;
  if (Status usable = starts_apiservers ? CheckApiServerFlags(parser, flags) : Status(); !usable.ok()) return usable;
  if (flags.store.given()) {
    flags.history.backend = "remote";
    const auto store = flags.store.Resolve();
    if (!store.ok()) return store.status();
    flags.history.store = *store;
    return parser.CheckExceptions(
        {.name = "with --etcd-endpoints", .ignores = {"shrink"}, .refuses = {"etcd", "backend", "members"}});
  }
  Flags::Exceptions mode{.name = "without --etcd-endpoints",
                         .refuses = {"etcd-cafile", "etcd-certfile", "etcd-keyfile"}};
  if (Status usable = parser.CheckExceptions(mode); !usable.ok()) return usable;
  if (!flags.history.etcd.empty() && parser.Given("backend") && flags.history.is_simulated()) {
    return {Code::kInvalidArgument, "--backend sim cannot be used with --etcd, which runs as local processes"};
  }
  if (starts_apiservers || !flags.history.etcd.empty()) flags.history.backend = "process";
  if (flags.history.is_simulated()) return {};
  return parser.CheckExceptions({.name = "on local processes", .ignores = {"shrink"}});
}

Status CheckReplayFlags(const Flags& parser, const RunFlags& flags) {
  Flags::Mode mode{.name = "with --replay, which repeats the run of its file in the simulator",
                   .uses = {"replay", "out", "backend", "dry-run"},
                   .refuses = {"etcd", "etcd-endpoints", "kubernetes"}};
  if (!flags.history.is_simulated()) mode.refuses.emplace_back("backend");
  if (flags.history.apiservers != 1) mode.refuses.emplace_back("apiservers");
  if (flags.history.seeds != 1) mode.refuses.emplace_back("seeds");
  if (flags.replay.empty()) return {Code::kInvalidArgument, "--replay: expected a file"};
  return parser.CheckMode(mode);
}

}  // namespace

Result<RunFlags> ParseRunFlags(int argc, char** argv) {
  RunFlags flags;
  flags.arguments = CommandWords("history record", argc, argv);
  Flags parser("history record");
  parser.Text("workload", &flags.workload);
  parser.Text("nemesis", &flags.nemesis);
  parser.Text("only", &flags.nemesis);
  parser.Boolean("dry-run", &flags.dry_run);
  parser.Choice("backend", {"sim", "process"}, &flags.history.backend);
  flags.stock.AddTo(parser);
  parser.Integer("apiservers", &flags.history.apiservers);
  parser.DurationText("duration", &flags.history.duration_text);
  parser.Text("out", &flags.history.directory);
  parser.Text("replay", &flags.replay);
  parser.Text("etcd", &flags.history.etcd);
  flags.store.AddTo(parser);
  parser.Boolean("shrink", &flags.history.shrink);
  parser.Integer("clients", &flags.history.run.clients);
  parser.Integer("members", &flags.history.members);
  parser.Integer("rate", &flags.rate);
  parser.Integer("seed", &flags.history.seed);
  parser.Integer("seeds", &flags.history.seeds);
  Status status = parser.Parse(argc, argv);
  if (status.ok() && parser.Given("only"))
    status = parser.CheckExceptions({.name = "with --only", .refuses = {"nemesis"}});
  if (status.ok()) status = parser.Given("replay") ? CheckReplayFlags(parser, flags) : ParseRunOptions(flags);
  if (status.ok() && flags.replay.empty()) status = ChooseRunBackend(parser, flags);
  if (!status.ok()) return status;
  using enum chaos::HistoryOptions::Faults;
  if (flags.nemesis == chaos::kSwarm) flags.history.faults = kDrawn;
  if (flags.nemesis.empty() && flags.history.is_simulated()) flags.history.faults = kDrawnOptionally;
  return flags;
}

}  // namespace kp::cli
