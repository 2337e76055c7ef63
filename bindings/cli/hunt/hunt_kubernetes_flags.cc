#include "bindings/cli/hunt/hunt_kubernetes_flags.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "bindings/cli/invocation/flags.h"
#include "chaos/hunt/kubernetes/scenario.h"
#include "conformance/catalogue.h"
#include "fixtures/backends/releases/stock_release.h"
#include "fixtures/injection/network/network_namespace.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/interruption.h"
#include "reports/replay_command.h"

namespace kp::cli {
namespace {

Status WrongSearch(const std::string& message) { return {Code::kInvalidArgument, message}; }

bool NamesModels(const std::string& name) {
  return name == kAllModels ||
         (name.starts_with("properties/") && conformance::BuiltinCatalogue().entries.contains(name));
}

bool SupportsModels(const SearchFlags& wanted) {
  return wanted.seeds == 0 && wanted.upgrade_to.empty() && wanted.compare_with.empty() &&
         (wanted.etcd.empty() || !wanted.releases.empty());
}

// Also chooses the backend.
Status CheckCombination(SearchFlags& wanted) {
  const bool needs_processes = !wanted.releases.empty() || !wanted.etcd.empty() || wanted.real_containers;
  if (wanted.backend.empty()) wanted.backend = needs_processes ? "process" : "sim";
  const bool replays = !wanted.replay.empty();
  const std::pair<bool, const char*> conflicts[] = {
      {wanted.backend == "sim" && needs_processes, "--kubernetes, --etcd and --real-containers need --backend process"},
      {wanted.releases.size() > 1 && !replays, "only --replay takes several releases"},
      {wanted.real_containers && !replays,
       "--real-containers needs --replay, because a search plays the kubelets itself"},
      {std::ranges::any_of(wanted.focus, NamesModels) && !SupportsModels(wanted),
       "models cannot be used with --seeds, --upgrade-to, --compare-with, or --etcd without --kubernetes"},
      {wanted.resume && replays, "--resume cannot be used with --replay"},
      {!wanted.patience.empty() && !replays, "--patience needs --replay"},
      {wanted.seeds > 0 && wanted.backend != "sim", "--seeds needs --backend sim"},
      {wanted.seeds > 0 && (wanted.rounds > 0 || replays), "--seeds cannot be used with --rounds or --replay"},
      {!wanted.upgrade_to.empty() && wanted.releases.empty(), "--upgrade-to needs --kubernetes"},
      {!wanted.upgrade_to.empty() && wanted.no_faults, "--upgrade-to cannot be used with --no-faults"},
      {!wanted.compare_with.empty() && wanted.real_containers, "--compare-with cannot be used with --real-containers"}};
  for (const auto& [holds, message] : conflicts) {
    if (holds) return WrongSearch(message);
  }
  return Status::Ok();
}

Status CheckModes(const SearchFlags& wanted, const Flags& flags) {
  if (wanted.list) return flags.CheckMode({.name = "with --list", .uses = {"list"}});
  if (!wanted.replay.empty()) {
    return flags.CheckExceptions(
        {.name = "with --replay", .ignores = {"skip-known"}, .refuses = {"duration", "rounds", "only", "no-faults"}});
  }
  if (wanted.rounds == 0) return flags.CheckExceptions({.name = "if it is 0", .ignores = {"rounds"}});
  return flags.CheckExceptions({.name = wanted.seeds > 0 ? "with --seeds" : "with --rounds", .refuses = {"duration"}});
}

Result<fixtures::StockOptions> StockOf(const std::string& flag, const std::string& name, bool real_containers) {
  const auto& components = real_containers ? fixtures::AllStockComponents() : fixtures::StockControlPlane();
  const auto release = fixtures::FindStockRelease(name, components);
  if (!release.ok()) return Status(release.status().code(), flag + ": " + release.status().message());
  return fixtures::StockOptions{.release = *release, .components = components};
}

Result<fixtures::StockOptions> TestedStockOf(const SearchFlags& wanted, const std::string& name) {
  Result<fixtures::StockOptions> stock = StockOf("--kubernetes", name, wanted.real_containers);
  if (!stock.ok() || wanted.upgrade_to.empty()) return stock;
  const Result<fixtures::StockOptions> next = StockOf("--upgrade-to", wanted.upgrade_to, false);
  if (!next.ok()) return next;
  stock->next = next->release;
  const int distance = stock->next.minor - stock->release.minor;
  if (distance == 0 || distance == 1) return stock;
  return WrongSearch("--upgrade-to: Kubernetes is upgraded by one minor release at a time, and " + stock->next.version +
                     " does not follow " + stock->release.version);
}

void LowerLimit(decltype(RLIMIT_DATA) resource, rlim_t bytes) {
  rlimit limit{};
  if (getrlimit(resource, &limit) != 0) return;
  limit.rlim_cur = std::min(limit.rlim_cur, bytes);
  setrlimit(resource, &limit);
}

void Confine(bool has_processes) {
#if !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)  // these map terabytes
  LowerLimit(RLIMIT_DATA, rlim_t{4} << 30U);
#endif
  LowerLimit(RLIMIT_FSIZE, rlim_t{1} << 30U);
  containers::DeferInterruptions();
  if (!has_processes) return;
  // With Go's default, kube-apiserver spends much of a hunt's CPU time on collecting garbage.
  setenv("GOGC", "400", /*overwrite=*/0);
  setenv("GOMEMLIMIT", "1200MiB", /*overwrite=*/0);
  const Status isolated = fixtures::EnterLoopbackNetwork();
  if (isolated.ok()) return;
  std::fprintf(stderr, "kubeproof: the cluster shares this host's network: %s\n", isolated.message().c_str());
}

}  // namespace

Status ReadSearchFlags(int argc, char** argv, SearchFlags& wanted) {
  Flags flags(kHuntKubernetes);
  flags.List("kubernetes", &wanted.releases);
  flags.Choice("backend", {"sim", "process"}, &wanted.backend);
  flags.Text("etcd", &wanted.etcd);
  flags.DurationText("duration", &wanted.duration);
  flags.Integer("rounds", &wanted.rounds);
  flags.Integer("seed", &wanted.seed);
  flags.Integer("seeds", &wanted.seeds);
  flags.Text("upgrade-to", &wanted.upgrade_to);
  flags.Text("compare-with", &wanted.compare_with);
  flags.Boolean("real-containers", &wanted.real_containers);
  flags.DurationText("patience", &wanted.patience);
  flags.List("only", &wanted.focus);
  flags.Boolean("dry-run", &wanted.dry_run);
  flags.Boolean("no-faults", &wanted.no_faults);
  flags.Boolean("skip-known", &wanted.skip_known);
  flags.Boolean("resume", &wanted.resume);
  flags.Text("replay", &wanted.replay);
  flags.Boolean("list", &wanted.list);
  flags.Text("out", &wanted.out);
  if (Status parsed = flags.Parse(argc, argv); !parsed.ok()) return parsed;
  // An empty value comes from a variable that is not set, and must not select the simulator.
  const std::pair<std::string, bool> releases[] = {
      {"--kubernetes", wanted.releases.empty() || std::ranges::count(wanted.releases, "") > 0},
      {"--upgrade-to", wanted.upgrade_to.empty()},
      {"--compare-with", wanted.compare_with.empty()}};
  const auto is_given = [&](const std::string& flag) {
    return std::any_of(argv, argv + argc,
                       [&](std::string_view word) { return word.substr(0, word.find('=')) == flag; });
  };
  for (const auto& [flag, is_empty] : releases) {
    if (is_empty && is_given(flag)) return WrongSearch(flag + ": expected a version such as 1.34.3, or a directory");
  }
  if (is_given("--seeds") && wanted.seeds < 1) return WrongSearch("--seeds must be at least 1");
  if (Status fits = CheckCombination(wanted); !fits.ok()) return fits;
  if (wanted.seeds > 0) wanted.rounds = wanted.seeds;
  const Result<Duration> duration = ParseDuration(wanted.duration);
  if (!duration.ok() || *duration < 1s) return WrongSearch("--duration: expected at least 1s, such as 90s or 10m");
  const Result<Duration> patience = ParseDuration(wanted.patience.empty() ? "5s" : wanted.patience);
  if (!patience.ok() || *patience < 5s) return WrongSearch("--patience: expected at least 5s, such as 90s or 5m");
  if (wanted.rounds < 0) return WrongSearch("--rounds must not be negative");
  const std::vector<std::string> names = hunt::ScenarioNames();
  for (const std::string& name : wanted.focus) {
    if (std::ranges::count(names, name) > 0 || NamesModels(name)) continue;
    return WrongSearch("--only: unknown scenario " + Quote(name) + "; expected one of " + Join(names, ", ") + ", " +
                       kAllModels + ", or the ID of a model");
  }
  return CheckModes(wanted, flags);
}

std::vector<std::string> ModelsOf(const SearchFlags& wanted) {
  const bool has_all = wanted.focus.empty() ? wanted.rounds == 0 && SupportsModels(wanted)
                                            : std::ranges::count(wanted.focus, kAllModels) > 0;
  std::vector<std::string> ids;
  for (const auto& [id, entry] : conformance::BuiltinCatalogue().entries) {
    if (entry.area() == "properties" && (has_all || std::ranges::count(wanted.focus, id) > 0)) ids.push_back(id);
  }
  return ids;
}

std::vector<std::string> ScenariosOf(const SearchFlags& wanted) {
  std::vector<std::string> scenarios = wanted.focus;
  std::erase_if(scenarios, NamesModels);
  return scenarios;
}

std::string ClusterFlagsOf(const SearchFlags& wanted) {
  const auto flag = [](const char* name, const std::string& value) {
    return value.empty() ? "" : std::string(" --") + name + " " + reports::ShellWord(value);
  };
  return (wanted.releases.empty() ? flag("backend", wanted.backend) : flag("kubernetes", wanted.releases[0])) +
         flag("upgrade-to", wanted.upgrade_to) + flag("compare-with", wanted.compare_with) +
         (wanted.real_containers ? " --real-containers" : "");
}

Result<Arenas> PrepareArenas(const SearchFlags& wanted) {
  if (wanted.real_containers && geteuid() != 0) return Status(Code::kPermissionDenied, "--real-containers needs root");
  const hunt::ArenaOptions bundled{.simulated = wanted.backend == "sim",
                                   .etcd = wanted.etcd,
                                   .seed = static_cast<uint64_t>(wanted.seed),
                                   .real_containers = wanted.real_containers};
  Arenas arenas;
  for (const std::string& name : wanted.releases) {
    const Result<fixtures::StockOptions> stock = TestedStockOf(wanted, name);
    if (!stock.ok()) return stock.status();
    arenas.tested.emplace_back(bundled).stock = *stock;
  }
  if (arenas.tested.empty()) arenas.tested.push_back(bundled);
  if (!wanted.compare_with.empty()) arenas.peer = {.simulated = wanted.compare_with == "sim", .seed = bundled.seed};
  const bool has_stock_peer = arenas.peer && !arenas.peer->simulated;
  if (has_stock_peer) {
    const Result<fixtures::StockOptions> stock = StockOf("--compare-with", wanted.compare_with, false);
    if (!stock.ok()) return stock.status();
    arenas.peer->stock = *stock;
  }
  Confine(!bundled.simulated || has_stock_peer);
  return arenas;
}

}  // namespace kp::cli
