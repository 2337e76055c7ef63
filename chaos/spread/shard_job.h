// The Indexed Job that runs shards, and the meaning of its pods' states.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "chaos/spread/seed_range.h"
#include "reference/api/value.h"

namespace kp::spread {

// Its value is the name of the Job.
inline constexpr char kShardJobLabel[] = "chaos.kubeproof/shards";

// The directory of the image that has an operator and the inputs of its hunt, without the leading slash.
inline constexpr char kOperatorDirectory[] = "operator";

struct PodImage {
  std::string name;
  std::string pull_policy;    // "": the default of Kubernetes
  std::string pull_secret;    // "": none
  std::string architecture;   // "": any
  std::string binary_digest;  // the SHA-256 that the pods' binary must have; "": any
};

struct OperatorInImage {
  std::string digest;  // of kOperatorDirectory
  std::string ns;      // in which the operator is installed; "": it has no manifests
};

struct Campaign {
  std::vector<std::string> command;  // the arguments of kubeproof, without --seed, --seeds and --out
  SeedRange seeds;
  int shards = 1;
  int parallel = 1;
  std::string ns;
  PodImage image;
  std::string memory;  // of each pod, as a quantity
  // Only for `hunt operator`, whose seeds are the numbers of its shards.
  std::optional<OperatorInImage> hunted = std::nullopt;
};

// The pod with the completion index i runs the shard `shards[i]`.
api::Value ShardJob(const Campaign& campaign, const std::string& name, const std::vector<int>& shards);

// A NetworkPolicy that denies all traffic of the pods of a stored Job, and is deleted with it. The addresses in a pod's
// own clusters may also exist in the cluster around it.
api::Value IsolationOf(const api::Value& job);

// Returns nothing unless the pod has an index below `completions`.
std::optional<size_t> CompletionIndexOf(const api::Value& pod, size_t completions);

// The state of the container that runs the shard. An admission webhook may have added others.
api::Value ShardStateOf(const api::Value& pod);
// Whether the shard has ended, but another container keeps the pod from ending.
bool IsHeldBySidecar(const api::Value& pod);

// Whether a kubelet has given up on the pod's image, at least for now.
bool CannotPullImage(const api::Value& pod);
// Whether the pod's image has no kubeproof that can run a shard.
bool HasUnusableImage(const api::Value& pod);

}  // namespace kp::spread
