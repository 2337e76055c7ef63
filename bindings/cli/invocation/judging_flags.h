// The flags that all judging commands share: --accept, --baseline, -o and --verbose. They are taken from the command
// line before the command parses it, and Conclude applies them. A command that has its own row for one of them in the
// command table parses that one itself.
#pragma once

#include <functional>
#include <string>

#include "bindings/cli/invocation/command_table.h"
#include "reference/api/value.h"
#include "reports/acceptance.h"
#include "reports/results.h"
#include "reports/terminal.h"

namespace kp::cli {

// Calls `run` without the shared flags, and then prints what -o asks for.
int RunJudgingCommand(const CommandRow& command, int argc, char** argv, const std::function<int(int, char**)>& run);

// For a forked child whose run is only a step of the command, so that the shared flags do not apply to it.
void ForgetJudgingFlags();

// Whether the user has asked for details on the terminal.
bool IsVerbose();
// For text that is printed on this descriptor.
reports::TerminalStyle StyleOf(int descriptor);

// The entries of --accept.
reports::Acceptance& AcceptedFindings();
// Replaces them, for a command that parses --accept itself. See Acceptance::Options for `allows_patterns`.
Status LoadAcceptedFindings(const std::string& path, bool allows_patterns = false);

// Applies --accept and --baseline to one finding, for a command that would otherwise stop at it.
void Excuse(reports::Finding& finding);
// Applies them to a run. Conclude calls it, and calling it earlier too does no harm.
void ApplyTolerance(reports::RunRecord& run);

// The findings of the run in SARIF, with paths relative to the working directory.
std::string SarifOf(const reports::RunRecord& run);

// For a command that ends without a verdict. With -o json, this text becomes its output, and the result is true.
bool PrintIfJsonIsWanted(const std::string& json);
// The same for the plan of a dry run, which has at least the keys `action` and `items`. The lists of several parts are
// joined.
bool AddToPlanIfJsonIsWanted(const api::Value& part);
bool IsJsonWanted();

// Conclude calls it. The last run is the one that -o prints.
void KeepForOutput(const reports::RunRecord& run, const std::string& own_fields);

}  // namespace kp::cli
