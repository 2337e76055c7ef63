#include "bindings/cli/spread/spread_command.h"

#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/spread/operator_shard.h"
#include "bindings/cli/spread/operator_spread.h"
#include "chaos/experiments/install/installation.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "fixtures/host/processes/program_output.h"
#include "fixtures/host/secrets/command_line.h"
#include "reference/base/architecture.h"
#include "reference/containers/kernel/interruption.h"
#include "reports/literal_text.h"
#include "reports/replay_command.h"
#include "reports/runs/own_directory.h"
#include "reports/verdict.h"

namespace kp::cli {
namespace {

using Report = std::function<int(const SpreadFlags&, const SpreadResult&)>;

// These keep the results of a shard well below the size of a pod's log.
constexpr int kMostBehavioursPerShard = 20'000;
constexpr int kMostRoundsPerShard = 100;

// Has the command check its own flags, and returns the most seeds for one shard. The command prints its own errors.
Result<int> CheckCommand(std::string_view command, const SpreadFlags& wanted) {
  std::vector<std::string> words = WithSeeds(wanted.command, {wanted.seeds.last(), 1});
  words.insert(words.begin(), "/proc/self/exe");
  words.emplace_back("--list");
  const Result<std::string> list = fixtures::OutputOf(words, {});
  if (!list.ok()) return list.status();
  if (command == kSpreadHunt) return kMostRoundsPerShard;
  const int behaviours = static_cast<int>(std::ranges::count(*list, '\n'));
  return std::max(kMostBehavioursPerShard / std::max(behaviours, 1), 1);
}

// A campaign can take hours, and must not end with a report that cannot be written.
Status CheckWritable(const std::string& directory) {
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  if (!error && access(directory.c_str(), W_OK) == 0) return Status::Ok();
  return {Code::kInvalidArgument, "--out: cannot write to " + directory};
}

Result<spread::PodImage> ChoosePodImage(const SpreadFlags& wanted) {
  spread::PodImage image{.name = wanted.image.name, .pull_secret = wanted.pull_secret};
  const auto ground = chaos::ReachCluster(wanted.ground);
  if (!ground.ok()) return Status(Code::kUnavailable, "--on: " + ground.status().message());
  if (!wanted.image.build) return image;
  const Result<std::string> digest = OwnBinaryDigest();
  if (!digest.ok()) return digest.status();
  image.binary_digest = *digest;
  image.architecture = kArchitecture;
  image.pull_policy = wanted.image.pull_policy();
  if (!image.name.empty()) return image;
  const auto agents = fixtures::FetchObject(*ground->cluster, chaos::AgentDaemonSetRef());
  if (!agents.ok()) {
    return Status(Code::kFailedPrecondition,
                  "the pods need an image of kubeproof: name one to build with --pod-image, or "
                  "run `kubeproof chaos agent install` (" +
                      agents.status().message() + ")");
  }
  const api::Value& container = (*agents)["spec"]["template"]["spec"]["containers"][0];
  image.name = container["image"].str();
  image.pull_policy = container["imagePullPolicy"].str();
  return image;
}

int RunOnCluster(std::string_view command, const SpreadFlags& wanted, const spread::Campaign& campaign,
                 const Report& report) {
  const auto ground = chaos::ReachCluster(wanted.ground);
  if (!ground.ok()) return Complain(command, "--on: " + ground.status().message(), kEnvironment);
  runtime::Env& env = ground->cluster->env();
  SpreadResult result{.command_line = wanted.typed, .started = env.Wall()};
  const Time begin = env.Now();
  const auto is_late = [&] { return wanted.timeout > 0s && env.Now() - begin > wanted.timeout; };
  const auto print = [&](const std::string& line) {
    std::fprintf(stderr, "%s: %s\n", HumanDuration(env.Now() - begin).c_str(), reports::Printable(line).c_str());
  };
  result.end = spread::RunCampaign(*ground->cluster, campaign,
                                   {[&] { return containers::IsInterrupted() || is_late(); }, print});
  result.duration = env.Now() - begin;
  const Status& status = result.end.status;
  const bool has_results = !std::ranges::all_of(result.end.shards, &std::string::empty, &spread::ShardLog::log);
  const bool is_broken = !status.ok() && status.code() != Code::kAborted;
  if (is_broken) Complain(command, reports::Printable(status.message()), kEnvironment);
  if (is_broken && !has_results) return kEnvironment;
  if (!status.ok()) {
    result.stopped = !is_broken && is_late() ? "timed out after " + FormatDuration(wanted.timeout) : status.message();
  }
  return report(wanted, result);
}

int UnlessInterrupted(std::string_view command, int code) {
  return containers::IsInterrupted() ? Complain(command, "interrupted", reports::Verdict().exit_code()) : code;
}

// `hunted` is set for `hunt operator`.
int DeliverAndRun(std::string_view command, const SpreadFlags& wanted, std::optional<spread::OperatorInImage> hunted,
                  const Report& report) {
  if (Status writable = CheckWritable(wanted.out.empty() ? "runs" : wanted.out); !writable.ok()) {
    return Complain(command, writable.message(), kUsage);
  }
  const Result<spread::PodImage> image = ChoosePodImage(wanted);
  if (!image.ok()) return UnlessInterrupted(command, Complain(command, image.status().message(), kEnvironment));
  const bool delivers = !wanted.image.name.empty() && wanted.image.build;
  const int delivered = UnlessInterrupted(command, delivers ? DeliverImage(command, wanted.image) : kNothingToJudge);
  if (delivered != kNothingToJudge) return delivered;
  return RunOnCluster(command, wanted,
                      {wanted.command, wanted.seeds, wanted.shards, wanted.parallel, chaos::NamespaceOf(wanted.ground),
                       *image, wanted.memory, std::move(hunted)},
                      report);
}

int SpreadSeeds(std::string_view command, SpreadFlags wanted) {
  const Result<int> most_seeds = CheckCommand(command, wanted);
  if (!most_seeds.ok() && most_seeds.status().code() == Code::kUnavailable) return UnlessInterrupted(command, kUsage);
  if (!most_seeds.ok()) return Complain(command, most_seeds.status().message(), kEnvironment);
  if (wanted.out.empty() && command == kSpreadHunt) wanted.out = reports::OwnDirectory();
  if (wanted.shards == 0) wanted.shards = spread::DefaultShardCount(wanted.seeds.count, wanted.parallel, *most_seeds);
  return DeliverAndRun(command, wanted, std::nullopt, command == kSpreadHunt ? ReportSpreadHunt : ReportSpreadRun);
}

int SpreadOperatorHunt(SpreadFlags wanted) {
  const Result<HuntOperatorFlags> hunt = ReadSpreadOperatorHunt(wanted);
  Result<OperatorLayer> layer = hunt.ok() ? LayerFor(*hunt) : hunt.status();
  if (!layer.ok()) {
    const int code = layer.status().code() == Code::kUnavailable ? kEnvironment : kUsage;
    return UnlessInterrupted(kSpreadOperator, Complain(kSpreadOperator, layer.status().message(), code));
  }
  wanted.out = hunt->out.empty() ? reports::OwnDirectory() : hunt->out;
  wanted.image.layer = std::move(layer->archive);
  const auto& shipped = hunt->hunt.hunted.release.shipped;
  return DeliverAndRun(kSpreadOperator, wanted, spread::OperatorInImage{layer->digest, shipped ? shipped->ns() : ""},
                       std::bind_front(ReportSpreadOperatorHunt, std::cref(*hunt)));
}

}  // namespace

int RunSpread(std::string_view command, int argc, char** argv) {
  Result<SpreadFlags> wanted = ParseSpreadFlags(command, argc, argv);
  if (!wanted.ok()) return Complain(command, wanted.status().message(), kUsage);
  wanted->typed = "kubeproof " + reports::ShellLine(fixtures::PublicArguments({argv, argv + argc}));
  containers::DeferInterruptions();
  return command == kSpreadOperator ? SpreadOperatorHunt(*wanted) : SpreadSeeds(command, *wanted);
}

}  // namespace kp::cli
