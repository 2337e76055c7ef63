// The files, the summary and the exit code of a command that ran with `--on`.
#pragma once

#include <string>

#include "bindings/cli/spread/spread_flags.h"
#include "chaos/spread/campaign.h"

namespace kp::cli {

struct SpreadResult {
  std::string command_line;
  WallTime started{};
  Duration duration{};
  spread::CampaignEnd end = {};
  std::string stopped = {};  // why the campaign ended early, or ""
};

// Writes shards.log.
Status WriteShardOutput(const std::string& directory, const std::vector<spread::ShardLog>& shards);

// Both write the reports and return the exit code. If a seed has no verdict, the run can only fail or have none.
int ReportSpreadRun(const SpreadFlags& wanted, const SpreadResult& result);
int ReportSpreadHunt(const SpreadFlags& wanted, const SpreadResult& result);

}  // namespace kp::cli
