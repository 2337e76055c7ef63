// The flags of `kubeproof history record`.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/invocation/etcd_access.h"
#include "bindings/cli/invocation/stock_flags.h"
#include "chaos/history/history_run.h"

namespace kp::cli {

struct RunFlags {
  chaos::HistoryOptions history{.duration_text = "20s"};  // without the stock release, which may have to be installed
  std::string workload = "register";
  std::string nemesis;
  std::string replay;
  std::vector<std::string> arguments;  // the whole command line, without the program's name
  EtcdAccess store;
  StockFlags stock;
  bool dry_run = false;
  int rate = 0;
};

// Prints a warning for each flag that has no effect.
Result<RunFlags> ParseRunFlags(int argc, char** argv);

}  // namespace kp::cli
