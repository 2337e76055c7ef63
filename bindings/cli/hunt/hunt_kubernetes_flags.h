// The flags of `kubeproof hunt kubernetes`, and the clusters that they ask for.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "chaos/hunt/kubernetes/arena.h"

namespace kp::cli {

inline constexpr char kHuntKubernetes[] = "hunt kubernetes";

struct SearchFlags {
  std::vector<std::string> releases;
  std::string backend;
  std::string etcd;
  std::string duration = "10m";
  int rounds = 0;
  int seed = 1;
  int seeds = 0;
  std::string upgrade_to;
  std::string compare_with;
  bool real_containers = false;
  std::string patience;
  std::vector<std::string> focus;
  bool no_faults = false;
  bool skip_known = false;
  bool resume = false;
  std::string replay;
  bool list = false;
  bool dry_run = false;
  std::string out;
};

Status ReadSearchFlags(int argc, char** argv, SearchFlags& wanted);

// The name by which --only selects all models. It also takes the ID of one.
inline constexpr char kAllModels[] = "models";
// The IDs of the models that the search runs. A hunt without --only has all, unless it is limited by rounds or has
// a flag that models do not support.
std::vector<std::string> ModelsOf(const SearchFlags& wanted);
// The scenarios among the values of --only.
std::vector<std::string> ScenariosOf(const SearchFlags& wanted);
inline bool HasScenarios(const SearchFlags& wanted) { return wanted.focus.empty() || !ScenariosOf(wanted).empty(); }

// The flags that choose the clusters, except for the store, as words of a shell that each begin with a space.
std::string ClusterFlagsOf(const SearchFlags& wanted);

struct Arenas {
  std::vector<hunt::ArenaOptions> tested;
  std::optional<hunt::ArenaOptions> peer;
};

// Installs the releases, and then confines this process and its children: they lose the network, so that no generated
// address leads anywhere, and get limits on memory and on the size of files.
Result<Arenas> PrepareArenas(const SearchFlags& wanted);

}  // namespace kp::cli
