// The engine of `kubeproof hunt kubernetes --replay`, which finds out whether control planes have known bugs.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "chaos/hunt/kubernetes/arena.h"
#include "chaos/hunt/kubernetes/finding.h"
#include "chaos/hunt/search/campaign.h"

namespace kp::hunt {

// `name` is a finding's directory, its finding.yaml, the name of a known finding, or "known" for all of those. A file
// takes precedence. Returns kNotFound if there is no such finding, and kInvalidArgument if its file is malformed.
Result<std::vector<Reproducer>> LoadFindings(const std::string& name);

struct ReplayOptions {
  std::vector<Reproducer> findings;
  std::vector<ArenaOptions> arenas;  // each finding runs on each of them
  std::optional<ArenaOptions> peer = {};
  std::optional<Duration> patience = {};  // how long controllers may take to finish their work
  bool saves_timelines = false;           // in the campaign's directory
};

struct ReplayObserver {
  std::function<void(const std::string& line)> on_result;
  // Returns the command with which the user can repeat this finding on the arena with this index.
  std::function<std::string(const Reproducer&, size_t arena)> replay_command;
};

// Records a trial in `campaign` for each finding on each arena, and reports the findings that occur again. A finding
// whose rule could not be judged is recorded as not run. Returns kUnavailable if a cluster does not work.
Status ReplayFindings(const ReplayOptions& options, const ReplayObserver& observer, search::Campaign& campaign);

}  // namespace kp::hunt
