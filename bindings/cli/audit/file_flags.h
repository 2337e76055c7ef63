// The flags of `audit` for charts and manifests.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/invocation/flags.h"
#include "bindings/cli/invocation/stock_flags.h"
#include "chaos/audit/charts/audit.h"

namespace kp::cli {

struct FileAudit {
  void AddTo(Flags& parser);
  // After parsing. Refuses the flags that need a cluster of the user's.
  Status Check(const Flags& parser, const std::vector<std::string>& checks);

  std::vector<std::string> paths;
  chaos::charts::AuditOptions options;
  std::vector<std::string> string_settings;
  std::string method;
  std::string explore;
  bool is_offline = false;
  bool takes_charts_of_files = false;
  std::vector<std::string> emulated;
  StockFlags stock;
  int jobs = 0;

 private:
  Status CheckSteps(const std::vector<std::string>& checks);
};

}  // namespace kp::cli
