#include "bindings/cli/spread/spread_flags.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "bindings/cli/invocation/flags.h"
#include "reference/api/quantity.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

constexpr int kMostParallelPods = 1000;
constexpr std::string_view kOnlyForSpreading[] = {"--on",         "--parallel", "--shards", "--pod-image",
                                                  "--pod-memory", "--load",     "--build",  "--pull-secret"};
// These flags select another mode, name local files, or need more than the simulator.
constexpr std::string_view kNotInPods[] = {"--baseline",
                                           "--check-determinism",
                                           "--for",
                                           "--clean-up",
                                           "--compare-with",
                                           "--dry-run",
                                           "--duration",
                                           "--etcd",
                                           "--etcd-servers",
                                           "--expected-failures",
                                           "--extra-expected-failures",
                                           "--jobs",
                                           "--kubeconfig",
                                           "--kubernetes",
                                           "--messages",
                                           "--list",
                                           "--real-containers",
                                           "--replay",
                                           "--rerun-failed",
                                           "--resume",
                                           "--retries",
                                           "--rounds",
                                           "--tests",
                                           "--transcripts",
                                           "--worlds"};

Status BadFlag(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

std::string_view FlagOf(std::string_view word) { return word.substr(0, word.find('=')); }

bool IsOnlyForSpreading(std::string_view word) { return std::ranges::count(kOnlyForSpreading, FlagOf(word)) > 0; }

// The words after "--" belong to another program.
char** EndOfFlags(int argc, char** argv) { return std::find(argv, argv + argc, std::string_view("--")); }

// Parses the flags that `flags` knows, and returns the other words.
Result<std::vector<std::string>> ParseKnownFlags(Flags& flags, int argc, char** argv) {
  std::vector<char*> known = {argv[0]};
  std::vector<std::string> others;
  for (int i = 0; i < argc; ++i) {
    std::string_view name = FlagOf(argv[i]);
    if (flags.command() != kSpreadOperator && std::ranges::count(kNotInPods, name) > 0)
      return BadFlag(std::string(name) + " cannot be used with --on");
    if (name != "-n" && !(ConsumePrefix(name, "--") && flags.Knows(name))) {
      others.emplace_back(argv[i]);
      continue;
    }
    known.push_back(argv[i]);
    if (flags.TakesValue(argv[i]) && i + 1 < argc) known.push_back(argv[++i]);
  }
  if (Status parsed = flags.Parse(static_cast<int>(known.size()), known.data()); !parsed.ok()) return parsed;
  return others;
}

// Both functions add the words for the pods to `wanted.command`. `flags` has bound the flags of all commands.
Status ParseForSeeds(Flags& flags, int argc, char** argv, SpreadFlags& wanted) {
  const bool is_conform = flags.command() == kSpreadConform;
  std::string seed = "1";
  int seeds = 0;
  std::string backend = is_conform ? "" : "sim";
  std::string experiment;
  flags.Text("seed", &seed);
  flags.Integer("seeds", &seeds);
  flags.Text("backend", &backend);
  flags.Text("out", &wanted.out);
  if (is_conform) flags.Text("experiment", &experiment);
  const auto others = ParseKnownFlags(flags, argc, argv);
  if (!others.ok()) return others.status();
  if (backend != "sim" || seeds < 1) return BadFlag("--on needs --backend sim and --seeds N");
  const Result<spread::SeedRange> range = ParseSeedRange(seed, seeds);
  if (!range.ok()) return range.status();
  wanted.seeds = *range;
  if (std::error_code error; std::filesystem::exists(experiment, error)) {
    return BadFlag("with --on, --experiment must name an experiment of the library, not a file");
  }
  wanted.command.append_range(*others);
  wanted.command.emplace_back("--backend=sim");
  if (!experiment.empty()) wanted.command.push_back("--experiment=" + experiment);
  // The default is the number of the node's cores, but a pod has one CPU.
  if (is_conform) wanted.command.emplace_back("--jobs=1");
  return Status::Ok();
}

Status ParseForOperator(Flags& flags, int argc, char** argv, SpreadFlags& wanted) {
  char** const separator = EndOfFlags(argc, argv);
  const auto others = ParseKnownFlags(flags, static_cast<int>(separator - argv), argv);
  if (!others.ok()) return others.status();
  if (wanted.image.name.empty() || !wanted.image.build)
    return BadFlag("--on builds an image with the operator, so it needs --pod-image and cannot use --build=false");
  // Each shard repeats the runs without faults, so there are no more of them than can run at once.
  if (!flags.Given("shards")) wanted.shards = std::clamp(wanted.parallel, 1, kMostParallelPods);
  if (wanted.shards < 1 || wanted.shards > kMostParallelPods) return BadFlag("--shards: expected 1 to 1000");
  wanted.seeds = {1, wanted.shards};
  wanted.parallel = std::min(wanted.parallel, wanted.shards);
  wanted.command.insert(wanted.command.end(), others->begin(), others->end());
  wanted.command.insert(wanted.command.end(), separator, argv + argc);
  return Status::Ok();
}

Status CheckSpreadFlags(const SpreadFlags& wanted) {
  if (wanted.ground.kubeconfig.empty()) return BadFlag("name the cluster for the pods with --on KUBECONFIG");
  if (wanted.parallel < 1 || wanted.parallel > kMostParallelPods) return BadFlag("--parallel: expected 1 to 1000");
  const int most = std::min(wanted.seeds.count, spread::kMostShards);
  if (wanted.shards < 0 || wanted.shards > most) return BadFlag("--shards: expected 1 to " + std::to_string(most));
  const auto memory = api::Quantity::Parse(wanted.memory);
  if (!memory.ok() || memory->Value() < (128 << 20))
    return BadFlag("--pod-memory: expected at least 128Mi, such as 2Gi");
  if (!wanted.image.name.empty()) return wanted.image.Check("--pod-image", "--load 'kind load image-archive'");
  return wanted.image.load.empty() && wanted.image.build ? Status::Ok()
                                                         : BadFlag("--load and --build need --pod-image");
}

}  // namespace

std::string_view SpreadCommandOf(int argc, char** argv) {
  if (std::none_of(argv, EndOfFlags(argc, argv), IsOnlyForSpreading)) return "";
  if (argv[0] == kSpreadConform) return kSpreadConform;
  const std::string nested = argc > 1 ? std::string(argv[0]) + " " + argv[1] : "";
  return nested == kSpreadHunt ? kSpreadHunt : nested == kSpreadOperator ? kSpreadOperator : "";
}

Result<SpreadFlags> ParseSpreadFlags(std::string_view command, int argc, char** argv) {
  if (std::none_of(argv, EndOfFlags(argc, argv), [](std::string_view word) { return FlagOf(word) == "--on"; })) {
    return BadFlag(std::string(FlagOf(*std::find_if(argv, argv + argc, IsOnlyForSpreading))) +
                   " needs --on KUBECONFIG" +
                   (command == kSpreadConform ? "; on this machine, use --jobs and --shard" : ""));
  }
  SpreadFlags wanted;
  std::string timeout;
  Flags flags{std::string(command)};
  flags.Text("on", &wanted.ground.kubeconfig);
  flags.Text("context", &wanted.ground.context);
  flags.Text("namespace", &wanted.ground.ns);
  flags.Integer("parallel", &wanted.parallel);
  flags.Integer("shards", &wanted.shards);
  flags.Text("pod-image", &wanted.image.name);
  wanted.image.AddTo(flags);
  flags.Text("pull-secret", &wanted.pull_secret);
  flags.Text("pod-memory", &wanted.memory);
  flags.DurationText("timeout", &timeout);
  if (!ActiveMutant().empty()) wanted.command = {"--mutant", std::string(ActiveMutant())};
  const Status parsed = command == kSpreadOperator ? ParseForOperator(flags, argc, argv, wanted)
                                                   : ParseForSeeds(flags, argc, argv, wanted);
  if (!parsed.ok()) return parsed;
  if (!timeout.empty()) {
    const Result<Duration> limit = ParseDuration(timeout);
    if (!limit.ok() || *limit <= 0s)
      return BadFlag("--timeout: expected a duration such as 90s, got " + Quote(timeout));
    wanted.timeout = *limit;
  }
  if (Status checked = CheckSpreadFlags(wanted); !checked.ok()) return checked;
  return wanted;
}

Result<spread::SeedRange> ParseSeedRange(const std::string& first, int count) {
  spread::SeedRange range{.count = count};
  const auto [end, error] = std::from_chars(first.data(), first.data() + first.size(), range.first);
  if (error != std::errc() || end != first.data() + first.size())
    return BadFlag("--seed: expected a number, got " + Quote(first));
  if (count < 1 || range.last() < range.first)
    return BadFlag("--seeds: expected at least 1, and no seed beyond 64 bits");
  return range;
}

std::vector<std::string> WithSeeds(std::vector<std::string> command, spread::SeedRange seeds) {
  command.push_back("--seed=" + std::to_string(seeds.first));
  command.push_back("--seeds=" + std::to_string(seeds.count));
  return command;
}

}  // namespace kp::cli
