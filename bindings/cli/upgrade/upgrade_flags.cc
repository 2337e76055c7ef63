#include "bindings/cli/upgrade/upgrade_flags.h"

#include <algorithm>
#include <set>

#include "bindings/cli/invocation/flags.h"
#include "bindings/cli/invocation/release_flag.h"
#include "fixtures/backends/releases/stock_release.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

constexpr int kMostUpgradedNodes = 100;
constexpr int kMostApiservers = 5;

// Values of flags before they are understood.
struct UpgradeTexts {
  std::string from;
  std::string to;
  std::string drain_timeout;
  std::string pause;
  std::string timeout;
  int seed = 0;
  std::set<std::string, std::less<>> given;  // the names of all flags that are
};

Status WrongFlags(std::string message) { return {Code::kInvalidArgument, std::move(message)}; }

void DefineUpgradeFlags(Flags& parser, UpgradeFlags& flags, UpgradeTexts& texts) {
  parser.Text("from", &texts.from);
  parser.Text("to", &texts.to);
  parser.Choice("backend", {"sim", "process"}, &flags.trial.ground.backend);
  parser.Text("kubeconfig", &flags.trial.ground.kubeconfig);
  parser.Text("context", &flags.trial.ground.context);
  flags.trial.ground.stock_flags.AddTo(parser);
  parser.List("manifests", &flags.manifests);
  parser.Integer("nodes", &flags.nodes);
  parser.Integer("apiservers", &flags.trial.ground.apiservers);
  parser.Boolean("drain", &flags.upgrade.step.drain);
  parser.DurationText("drain-timeout", &texts.drain_timeout);
  parser.DurationText("pause", &texts.pause);
  parser.DurationText("timeout", &texts.timeout);
  parser.Boolean("rollback", &flags.upgrade.rollback);
  parser.Boolean("during", &flags.upgrade.test_during);
  parser.List("conform", &flags.conform);
  parser.Boolean("dry-run", &flags.plan);
  parser.Integer("seed", &texts.seed);
  parser.Integer("seeds", &flags.trial.seeds);
  parser.Text("out", &flags.trial.output);
}

Status WarnAboutUnusedFlags(const Flags& parser, const UpgradeFlags& flags, const UpgradeTexts& texts) {
  if (flags.plan) {
    return parser.CheckExceptions(
        {.name = "with --dry-run", .ignores = {"drain-timeout", "during", "out", "pause", "seed", "seeds"}});
  }
  if (texts.seed == 0) (void)parser.CheckExceptions({.name = "with the value 0", .ignores = {"seed"}});
  if (flags.upgrade.step.drain) return Status::Ok();
  return parser.CheckExceptions({.name = "with --drain=false", .ignores = {"drain-timeout"}});
}

// Takes the experiment and the test command out of the words, and parses the rest.
Status ParseWords(int argc, char** argv, UpgradeFlags& flags, UpgradeTexts& texts) {
  Flags parser("upgrade");
  DefineUpgradeFlags(parser, flags, texts);
  std::vector<char*> rest = {argv[0]};
  for (int i = 1; i < argc; ++i) {
    std::string_view word = argv[i];
    if (word == "--") {
      flags.upgrade.test.words.assign(argv + i + 1, argv + argc);
      if (flags.upgrade.test.words.empty()) return WrongFlags("expected a command after --");
      break;
    }
    if (!word.starts_with('-')) {
      if (!flags.experiment.empty()) return WrongFlags("expected one experiment; a test command comes after --");
      flags.experiment = word;
      continue;
    }
    rest.push_back(argv[i]);
    ConsumePrefix(word, "--");
    texts.given.emplace(word.substr(0, word.find('=')));
    if (parser.TakesValue(argv[i]) && i + 1 < argc) rest.push_back(argv[++i]);
    // An unset variable of a script must not mean the simulator, or no manifests.
    const std::string_view value =
        word.find('=') == word.npos ? std::string_view(rest.back()) : word.substr(word.find('=') + 1);
    const bool is_empty = value.find_first_not_of(", \t") == value.npos;
    if (is_empty && !word.starts_with("out"))
      return WrongFlags("--" + std::string(word.substr(0, word.find('='))) + " must not be empty");
  }
  const Status parsed = parser.Parse(static_cast<int>(rest.size()), rest.data());
  return parsed.ok() ? WarnAboutUnusedFlags(parser, flags, texts) : parsed;
}

Status TakeTime(const std::string& flag, const std::string& text, Duration& time) {
  if (text.empty()) return Status::Ok();
  const Result<Duration> parsed = ParseDuration(text);
  if (!parsed.ok() || *parsed < Duration(0) || (*parsed == Duration(0) && flag == "drain-timeout"))
    return WrongFlags("--" + flag + ": expected a duration such as 30s, got " + Quote(text));
  time = *parsed;
  return Status::Ok();
}

Status TakeReleases(const UpgradeTexts& texts, chaos::BundledUpgradeOptions& upgrade) {
  const Result<int> to = texts.to.empty() ? Result<int>(kNewestRelease) : ReleaseOf("to", texts.to);
  if (!to.ok()) return to.status();
  const Result<int> from = texts.from.empty() ? Result<int>(*to - 1) : ReleaseOf("from", texts.from);
  if (!from.ok()) return from.status();
  if (*from < kOldestRelease)
    return WrongFlags("--to: no release before " + chaos::ReleaseName(*to) + " can be emulated");
  if (*from >= *to) return WrongFlags("--from must be older than --to, which is " + chaos::ReleaseName(*to));
  upgrade.from = *from;
  upgrade.to = *to;
  return Status::Ok();
}

// Somebody else's cluster may have any release.
Status TakeWatchedRelease(const std::string& text, chaos::BundledUpgradeOptions& upgrade) {
  if (text.empty()) return Status::Ok();
  const std::optional<int> release = chaos::ReleaseIn(text.starts_with('v') ? text : "v" + text);
  if (!release) return WrongFlags("--to: expected a release like 1.37, got " + Quote(text));
  upgrade.to = *release;
  return Status::Ok();
}

Status CheckNoneOf(const UpgradeTexts& texts, std::initializer_list<const char*> names, const std::string& when) {
  for (const char* name : names) {
    if (texts.given.contains(name)) return WrongFlags("--" + std::string(name) + " has no effect " + when);
  }
  return Status::Ok();
}

Status CheckUpgradeFlags(const UpgradeFlags& flags, const UpgradeTexts& texts) {
  const bool has_test = !flags.upgrade.test.words.empty();
  if (texts.seed < 0 || flags.trial.seeds < 1) return WrongFlags("--seed and --seeds must be at least 1");
  if (texts.given.contains("nodes") && (flags.nodes < 1 || flags.nodes > kMostUpgradedNodes)) {
    return WrongFlags("--nodes: expected 1 to " + std::to_string(kMostUpgradedNodes));
  }
  if (flags.trial.ground.apiservers < 1 || flags.trial.ground.apiservers > kMostApiservers) {
    return WrongFlags("--apiservers: expected 1 to " + std::to_string(kMostApiservers));
  }
  if (flags.upgrade.test_during && !has_test) return WrongFlags("--during needs a test command after --");
  if (flags.trial.ground.foreign()) {
    return CheckNoneOf(
        texts, {"from", "backend", "nodes", "apiservers", "drain", "drain-timeout", "during", "conform", "seeds"},
        "with --kubeconfig, because your cluster is only watched");
  }
  if (texts.given.contains("timeout")) return WrongFlags("--timeout works only with --kubeconfig");
  if (flags.conform.empty()) return Status::Ok();
  if (has_test || !flags.experiment.empty()) return WrongFlags("--conform takes no experiment and no test command");
  return CheckNoneOf(texts, {"manifests", "apiservers", "drain", "drain-timeout", "pause", "rollback"},
                     "with --conform");
}

Status TakeStockTarget(const UpgradeTexts& texts, UpgradeFlags& flags) {
  chaos::Ground& ground = flags.trial.ground;
  if (ground.foreign() || ground.backend == "sim") return WrongFlags("--kubernetes works only with --backend process");
  if (texts.to.empty()) return WrongFlags("--kubernetes needs --to: the version or directory of the next release");
  ground.backend = "process";
  flags.stock_target = texts.to;
  return CheckNoneOf(texts, {"from", "conform"}, "with --kubernetes");
}

}  // namespace

Status FindStockReleases(UpgradeFlags& flags) {
  ClusterFlags& ground = flags.trial.ground;
  if (!ground.stock_flags.given()) return Status::Ok();
  const Result<fixtures::StockOptions> stock = ground.stock_flags.Resolve();
  if (!stock.ok()) return {Code::kUnavailable, stock.status().message()};
  const Result<fixtures::StockRelease> next = fixtures::FindStockRelease(flags.stock_target, stock->components);
  if (!next.ok()) return {Code::kUnavailable, "--to: " + next.status().message()};
  if (next->minor != stock->release.minor + 1) {
    return WrongFlags("--to: Kubernetes is upgraded by one minor release at a time, and " + next->version +
                      " does not follow " + stock->release.version);
  }
  if (stock->release.minor < kOldestRelease || next->minor > kNewestRelease) {
    return {Code::kUnavailable, "the simulated nodes can be upgraded only from " + chaos::ReleaseName(kOldestRelease) +
                                    " to " + chaos::ReleaseName(kNewestRelease)};
  }
  ground.stock = *stock;
  ground.stock.next = *next;
  ground.release = flags.upgrade.from = stock->release.minor;
  flags.upgrade.to = next->minor;
  return Status::Ok();
}

Result<UpgradeFlags> ParseUpgradeFlags(int argc, char** argv) {
  UpgradeFlags flags;
  flags.trial.ground.backend = "";
  flags.trial.arguments.assign(argv, argv + argc);
  UpgradeTexts texts;
  if (Status parsed = ParseWords(argc, argv, flags, texts); !parsed.ok()) return parsed;
  const bool foreign = flags.trial.ground.foreign();
  for (const Status& status :
       {CheckUpgradeFlags(flags, texts), flags.trial.ground.stock_flags.Check(/*real_containers=*/false),
        flags.trial.ground.stock_flags.given() ? TakeStockTarget(texts, flags)
        : foreign                              ? TakeWatchedRelease(texts.to, flags.upgrade)
                                               : TakeReleases(texts, flags.upgrade),
        TakeTime("drain-timeout", texts.drain_timeout, flags.upgrade.step.drain_timeout),
        TakeTime("pause", texts.pause, flags.upgrade.pause), TakeTime("timeout", texts.timeout, flags.timeout)}) {
    if (!status.ok()) return status;
  }
  if (foreign && !texts.given.contains("rollback")) flags.upgrade.rollback = false;
  if (!foreign) flags.trial.ground.release = flags.upgrade.from;
  flags.trial.ground.for_commands = !flags.upgrade.test.words.empty();
  flags.trial.seed = static_cast<uint64_t>(texts.seed);
  return flags;
}

}  // namespace kp::cli
