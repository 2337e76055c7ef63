// kubeproof shard: runs a command for one range of seeds in a pod, and prints its results for `--on`.
//
// It exits with 0 whenever it has delivered, whatever the command has found, so that the Job repeats only lost pods.
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <filesystem>

#include "bindings/cli/commands.h"
#include "bindings/cli/component.h"
#include "bindings/cli/dispatch.h"
#include "bindings/cli/experiments/image_delivery.h"
#include "bindings/cli/spread/spread_flags.h"
#include "chaos/spread/delivery.h"
#include "fixtures/processes/process_child.h"
#include "fixtures/user/files/whole_file.h"
#include "fixtures/user/processes/own_process.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

struct ShardFlags {
  spread::SeedRange seeds;  // of this shard
  std::string digest;
};

Result<ShardFlags> ParseShardFlags(int argc, char** argv) {
  ShardFlags parsed;
  std::string seed = "1";
  int seeds = 1;
  int shards = 1;
  int index = 0;
  std::vector<std::string> only;
  Flags flags;
  flags.Text("seed", &seed);
  flags.Integer("seeds", &seeds);
  flags.Integer("shards", &shards);
  flags.Integer("index", &index);
  flags.List("only", &only);
  flags.Text("digest", &parsed.digest);
  if (Status status = flags.Parse(argc, argv); !status.ok()) return status;
  const Result<spread::SeedRange> all = ParseSeedRange(seed, seeds);
  if (!all.ok()) return all.status();
  int64_t shard = index;
  if (!only.empty())
    shard = index >= 0 && index < std::ssize(only) ? ParseInt(only[static_cast<size_t>(index)]).value_or(-1) : -1;
  if (shards > std::min(seeds, spread::kMostShards) || shard < 0 || shard >= shards) {
    return Status(Code::kInvalidArgument, "--index names no shard of these seeds");
  }
  parsed.seeds = spread::Partition(*all, shards)[static_cast<size_t>(shard)];
  return parsed;
}

std::string FailureOf(const ProcessEnd& end) {
  if (end.signal == "SIGKILL") return "the command was killed, probably for lack of memory; raise --pod-memory";
  if (!end.signal.empty()) return "the command crashed with " + end.signal;
  return end.code == kPass || end.code == kFailures ? "" : "the command exited with " + std::to_string(end.code);
}

spread::Delivery DeliveryOf(spread::SeedRange seeds, const ProcessEnd& end, const std::string& directory) {
  spread::Delivery delivery{seeds, FailureOf(end), {}};
  std::error_code error;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory, error)) {
    const std::string path = entry.path().lexically_relative(directory).string();
    // These are generated from results.json.
    if (!entry.is_regular_file(error) || path == "report.html" || path == "junit.xml" || path == "summary.md") continue;
    const Result<std::string> body = ReadFile(entry.path().string());
    if (!body.ok()) return {seeds, body.status().message(), {}};
    delivery.files[path] = *body;
  }
  return delivery;
}

}  // namespace

int RunShard(int argc, char** argv) {
  char** const separator = std::find(argv, argv + argc, std::string_view("--"));
  const Result<ShardFlags> flags = ParseShardFlags(static_cast<int>(separator - argv), argv);
  if (!flags.ok()) return Complain("shard", flags.status().message(), kUsage);
  if (separator + 1 >= argv + argc) return Complain("shard", "missing the command after --", kUsage);
  if (!flags->digest.empty()) {
    const Result<std::string> digest = OwnBinaryDigest();
    if (!digest.ok()) return Complain("shard", digest.status().message(), kEnvironment);
    if (*digest != flags->digest) {
      return Complain("shard", "this image has another build of kubeproof; use --pod-image with a new name", kUsage);
    }
  }
  const Result<std::string> directory = fixtures::MakeTemporaryFolder("kubeproof-shard-");
  if (!directory.ok()) return Complain("shard", directory.status().message(), kEnvironment);
  // A container runtime reads the two streams separately, and may put late lines of one into the other.
  dup2(STDOUT_FILENO, STDERR_FILENO);
  std::vector<std::string> words = WithSeeds({separator + 1, argv + argc}, flags->seeds);
  words.insert(words.begin(), "kubeproof");
  words.push_back("--out=" + *directory);
  std::vector<char*> arguments;
  arguments.reserve(words.size());
  for (std::string& word : words) arguments.push_back(word.data());
  const ProcessEnd end =
      InInterruptibleProcess([&] { return Dispatch(static_cast<int>(arguments.size()), arguments.data()); });
  const spread::Delivery delivery = DeliveryOf(flags->seeds, end, *directory);
  fixtures::RemoveTemporaryFolder(*directory);
  if (end.interrupted) return kAborted;
  const bool is_printed = std::fputs(spread::EncodeDelivery(delivery).c_str(), stdout) >= 0 && std::fflush(stdout) == 0;
  return is_printed ? kPass : kEnvironment;
}

}  // namespace kp::cli
