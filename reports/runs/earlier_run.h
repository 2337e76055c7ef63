// The files of an earlier run in the directory that this one writes to. They are moved to DIRECTORY/earlier, unless
// this run may replace them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"

namespace kp::reports {

// Names the command of this process by the words after "kubeproof". Until then, no file is moved.
void SetOwnCommand(const std::vector<std::string>& words);
// The command without its arguments, such as "hunt store".
std::string OwnKind();
// Whether one of those words names this file.
bool IsOwnInput(const std::string& path);

// Moves the files of a run of another command, and those of a run that failed and may have had other inputs.
Status SetAsideOtherRun(const std::string& directory);

// Does that before a run writes its first report, and removes the other files that have an earlier verdict. If nothing
// can be moved, it removes the report of a run that has not failed.
Status MakeWayForRun(const std::string& directory);
// Removes the files that state a verdict, unless they are inputs of this run or read-only.
void RemoveVerdicts(const std::string& directory);
// For a search that has not begun. Moves the earlier one if it has failed, with the report that has been replaced.
void KeepReplacedFailure(const std::string& directory);

// Also moves those of a search that has other settings, or that has failed and is not resumed.
Status SetAsideEarlierSearch(const std::string& directory, const std::string& settings, bool resumes);

// Returns the directory itself, and then those of the runs that were moved, the latest first.
std::vector<std::string> RunsIn(const std::string& directory);

}  // namespace kp::reports
