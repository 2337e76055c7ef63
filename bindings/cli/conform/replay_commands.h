// The command lines that a run of conform shows to the user.
#pragma once

#include <string>

#include "bindings/cli/conform/conform_options.h"

namespace kp::cli {

// Returns the command that repeats this job of the run, with every flag that changes how it runs on its backend.
std::string ConformReplayCommand(const ConformCommand& command, const conformance::Job& job);

// Returns the command that removes the objects of the run with this mark, or of all ended runs for "".
std::string ConformCleanUpCommand(const conformance::ClusterShape& shape, const std::string& mark);

// Returns the command that repeats a run of some IDs on one backend of the bundled cluster.
std::string ConformBatchCommand(const ConformCommand& command);

}  // namespace kp::cli
