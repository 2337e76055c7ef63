// The command lines of `audit`, `chaos audit` and `chaos init`.
#pragma once

#include <optional>
#include <string>

#include "bindings/cli/audit/file_flags.h"
#include "bindings/cli/invocation/flags.h"
#include "chaos/audit/workloads/subject.h"
#include "chaos/experiments/host/experiment_cluster.h"

namespace kp::cli {

struct AuditCommand {
  chaos::Ground ground;
  std::optional<chaos::audit::Target> target;  // without one, the risks of the namespace are listed
  std::optional<FileAudit> files;              // in place of a cluster and a target
  chaos::audit::AuditOptions options;
  std::string format = "text";
  std::string output;
  std::string accepted;  // the file of --accept
  bool allow_disruptive = false;
  bool allow_data_loss = false;
  bool plan = false;
};

Result<AuditCommand> ParseAuditCommand(int argc, char** argv);
Result<AuditCommand> ParseFileAuditCommand(int argc, char** argv);

// Parses the flags, and the one workload that may stand anywhere among them.
Result<chaos::audit::Target> ParseWorkloadCommand(int argc, char** argv, Flags& parser, chaos::Ground& ground);

}  // namespace kp::cli
