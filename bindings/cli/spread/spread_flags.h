// The flags that spread a command over a cluster. The command's own parser never sees them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "bindings/cli/chaos/image_delivery.h"
#include "chaos/experiments/host/experiment_cluster.h"
#include "chaos/spread/seed_range.h"

namespace kp::cli {

inline constexpr std::string_view kSpreadConform = "conform";
inline constexpr std::string_view kSpreadHunt = "hunt kubernetes";
inline constexpr std::string_view kSpreadOperator = "hunt operator";

struct SpreadFlags {
  std::vector<std::string> command;  // for the pods: the arguments of kubeproof, without the flags below
  chaos::Ground ground;
  spread::SeedRange seeds;  // for kSpreadOperator, the numbers of the shards
  int parallel = 4;
  int shards = 0;       // 0: the default
  ImageDelivery image;  // without a name: that of the agents
  std::string pull_secret;
  std::string memory = "1Gi";
  Duration timeout{};  // 0: none
  std::string out;
  std::string typed;  // the whole command line
};

// In both functions, argv[0] is the first word of the command.
// Returns one of the commands above if it has a flag that only spreading has, and otherwise "".
std::string_view SpreadCommandOf(int argc, char** argv);
Result<SpreadFlags> ParseSpreadFlags(std::string_view command, int argc, char** argv);

// The values of --seed and --seeds.
Result<spread::SeedRange> ParseSeedRange(const std::string& first, int count);
std::vector<std::string> WithSeeds(std::vector<std::string> command, spread::SeedRange seeds);

}  // namespace kp::cli
