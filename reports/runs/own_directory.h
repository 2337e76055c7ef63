// The report directory of the run in this process. The run locks it, and writes a report without a verdict there before
// it reads its input. However the run ends, the directory therefore does not show the pass of an earlier one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"
#include "reports/results.h"

namespace kp::reports {

// The `aborted` of a report that is not the run's last.
inline constexpr char kStillRunning[] = "it was killed, or is still in progress";

// With neither `named` nor `reused`, the run gets a new directory in runs/.
struct DirectoryChoice {
  std::string named = {};        // by the user
  std::string reused = {};       // such as "runs/hunt"; while another run has that one, "runs/hunt-2" and so on
  std::string_view latest = {};  // the link in runs/ that is to point to a new directory
  // The run reads the report that is there, so the directory is only locked.
  bool is_input = false;
};

// `run` has the tool and the start time. The only error is that another run has the named directory. If the directory
// cannot be written, an earlier pass is removed, and the run meets the error again when it writes its report.
Status TakeDirectory(const DirectoryChoice& choice, RunRecord run);

// Returns `otherwise` if the run has no directory.
std::string OwnDirectory(std::string_view otherwise = "");

// Whether the directory, or the link to it, replaces something that an earlier run has left.
bool HasEarlierRun();

// Both unlock the directory. If the run has written no report of its own, the first adds `reason` to the one without a
// verdict. The second is for a run that has nothing to report there: it removes that report, and restores the link.
void LeaveDirectory(const std::string& reason);
void AbandonDirectory();

// The directories in which --resume looks for its hunt, the latest first.
std::vector<std::string> RunsToResume(const std::string& directory);

// Whether this is `reused` or one of its numbered alternatives.
bool IsAlternativeOf(const std::string& reused, const std::string& directory);

}  // namespace kp::reports
