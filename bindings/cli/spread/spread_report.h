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
};

// Both return the command's usual exit code, or kAborted if any seed has no verdict.
int ReportSpreadRun(const SpreadFlags& wanted, const SpreadResult& result);
int ReportSpreadHunt(const SpreadFlags& wanted, const SpreadResult& result);

}  // namespace kp::cli
