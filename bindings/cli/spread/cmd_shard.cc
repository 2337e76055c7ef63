// kubeproof shard: runs a command for one range of seeds in a pod, and prints its results for `--on`.
//
// It exits with 0 whenever it has delivered, whatever the command has found, so that the Job repeats only lost pods.
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/chaos/image_delivery.h"
#include "bindings/cli/dispatch.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/spread/operator_shard.h"
#include "bindings/cli/spread/spread_flags.h"
#include "chaos/spread/delivery.h"
#include "fixtures/backends/processes/process_child.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/own_process.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

// The end of a longer log is delivered, so that the ledger beside it is not lost.
constexpr size_t kLongestOperatorLog = spread::kLongestDelivery / 2;

struct ShardFlags {
  spread::SeedRange seeds;  // of this shard
  int shards = 1;
  std::string digest;
  std::string operator_directory;  // only for `hunt operator`
  std::string operator_digest;
};

Result<ShardFlags> ParseShardFlags(int argc, char** argv) {
  ShardFlags parsed;
  std::string seed = "1";
  int seeds = 1;
  int index = 0;
  std::vector<std::string> only;
  Flags flags;
  flags.Text("seed", &seed);
  flags.Integer("seeds", &seeds);
  flags.Integer("shards", &parsed.shards);
  flags.Integer("index", &index);
  flags.List("only", &only);
  flags.Text("digest", &parsed.digest);
  flags.Text("operator", &parsed.operator_directory);
  flags.Text("operator-digest", &parsed.operator_digest);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return status;
  const Result<spread::SeedRange> all = ParseSeedRange(seed, seeds);
  if (!all.ok()) return all.status();
  int64_t shard = index;
  if (!only.empty())
    shard = index >= 0 && index < std::ssize(only) ? ParseInt(only[static_cast<size_t>(index)]).value_or(-1) : -1;
  if (parsed.shards > std::min(seeds, spread::kMostShards) || shard < 0 || shard >= parsed.shards) {
    return Status(Code::kInvalidArgument, "--index names no shard of these seeds");
  }
  parsed.seeds = spread::Partition(*all, parsed.shards)[static_cast<size_t>(shard)];
  return parsed;
}

std::string FailureOf(const ShardFlags& flags, const fixtures::ProcessEnd& end) {
  if (end.signal == "SIGKILL") return "the command was killed, probably for lack of memory; raise --pod-memory";
  if (!end.signal.empty()) return "the command crashed with " + end.signal;
  // A shard of an operator's hunt may have no trial. The evidence of all shards is judged together.
  if (end.code == kAborted && !flags.operator_directory.empty()) return "";
  return end.code == kPass || end.code == kFailures ? "" : spread::FailureOfExitCode(end.code);
}

spread::Delivery DeliveryOf(const ShardFlags& flags, const fixtures::ProcessEnd& end, const std::string& directory) {
  spread::Delivery delivery{flags.seeds, FailureOf(flags, end), {}};
  std::error_code error;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory, error)) {
    const std::string path = entry.path().lexically_relative(directory).string();
    // These are generated from results.json.
    if (!entry.is_regular_file(error) || path == "report.html" || path == "junit.xml" || path == "summary.md") continue;
    const Result<std::string> body = fixtures::ReadFile(entry.path().string());
    if (!body.ok()) return {flags.seeds, body.status().message(), {}};
    const bool is_too_long = path == "operator.log" && body->size() > kLongestOperatorLog;
    delivery.files[path] = body->substr(is_too_long ? body->size() - kLongestOperatorLog : 0);
  }
  return delivery;
}

int CheckBuild(const std::string& expected) {
  const Result<std::string> digest = OwnBinaryDigest();
  if (!digest.ok()) return Complain("shard", digest.status().message(), kEnvironment);
  if (*digest == expected) return kPass;
  return Complain("shard", "this image has another build of kubeproof; use --pod-image with a new name", kUsage);
}

int RunCommand(const ShardFlags& flags, const std::vector<std::string>& command, const std::string& out) {
  if (!flags.operator_directory.empty()) {
    const std::string shard = std::to_string(flags.seeds.first) + "/" + std::to_string(flags.shards);
    return RunOperatorShard({command, flags.operator_directory, shard, out});
  }
  std::vector<std::string> words = WithSeeds(command, flags.seeds);
  words.insert(words.begin(), "kubeproof");
  words.push_back("--out=" + out);
  std::vector<char*> arguments;
  arguments.reserve(words.size());
  for (std::string& word : words) arguments.push_back(word.data());
  return Dispatch(static_cast<int>(arguments.size()), arguments.data());
}

}  // namespace

int RunShard(int argc, char** argv) {
  char** const separator = std::find(argv, argv + argc, std::string_view("--"));
  const Result<ShardFlags> flags = ParseShardFlags(static_cast<int>(separator - argv), argv);
  if (!flags.ok()) return Complain("shard", flags.status().message(), kUsage);
  if (separator + 1 >= argv + argc) return Complain("shard", "missing the command after --", kUsage);
  if (!flags->digest.empty()) {
    // The allocator would keep the copy of the binary, which is a quarter of a pod's default memory.
    const fixtures::ProcessEnd checked = fixtures::InOwnProcess([&] { return CheckBuild(flags->digest); });
    if (!checked.signal.empty()) return Complain("shard", FailureOf(*flags, checked), kEnvironment);
    if (checked.code != kPass) return checked.code;
  }
  if (!flags->operator_directory.empty() && !HasOperatorLayer(flags->operator_directory, flags->operator_digest))
    return Complain("shard", "this image has another operator or other inputs; use --pod-image with a new name",
                    kUsage);
  const Result<std::string> directory = fixtures::MakeTemporaryFolder("kubeproof-shard-");
  if (!directory.ok()) return Complain("shard", directory.status().message(), kEnvironment);
  // A container runtime reads the two streams separately, and may put late lines of one into the other.
  dup2(STDOUT_FILENO, STDERR_FILENO);
  const fixtures::ProcessEnd end = fixtures::InInterruptibleProcess([&] {
    return RunCommand(*flags, {separator + 1, argv + argc}, *directory);
  });
  const spread::Delivery delivery = DeliveryOf(*flags, end, *directory);
  fixtures::RemoveTemporaryFolder(*directory);
  if (end.interrupted) return kAborted;
  const bool is_printed = std::fputs(spread::EncodeDelivery(delivery).c_str(), stdout) >= 0 && std::fflush(stdout) == 0;
  return is_printed ? kPass : kEnvironment;
}

}  // namespace kp::cli
