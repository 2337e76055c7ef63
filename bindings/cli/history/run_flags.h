// The flags of `kubeproof history record`.
#pragma once

#include <string>
#include <vector>

#include "chaos/run/run.h"
#include "fixtures/options/etcd_access.h"
#include "fixtures/options/stock_flags.h"

namespace kp::cli {

struct RunFlags {
  std::string workload = "register";
  std::string nemesis;          // as given
  std::string backend = "sim";  // "sim", "process" or "remote", whichever flags chose it
  std::string etcd;
  std::string time = "20s";
  std::string output;
  std::string replay;
  std::vector<std::string> arguments;  // the whole command line, without the program's name
  EtcdAccess store;
  StockFlags stock;
  int apiservers = 1;
  bool shrink = true;
  bool dry_run = false;
  int clients = 10;
  int members = 3;
  int rate = 0;
  int seed = 1;
  int seeds = 1;
  chaos::RunOptions options;  // with the faults that the user named, and without a seed

  bool is_simulated() const { return backend == "sim"; }
  // Whether each seed draws its own faults.
  bool draws_faults() const;
};

// Prints a warning for each flag that has no effect.
Result<RunFlags> ParseRunFlags(int argc, char** argv);

}  // namespace kp::cli
