// The comparison of a test's failure with the assertions of a known deviation.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kp::reports {

// Returns the first line of each failed check in `message`.
std::vector<std::string> FailedChecksIn(std::string_view message);

// Returns the first line of the first failed check in `message` that none of the assertions matches.
//
// A message reports several checks if rows of a table have failed. An assertion matches a check whose text ends with
// it, where * stands for any text, and a line break with its indentation counts as one space. The description that
// follows a check, such as the object that was last seen or the namespace's events, is optional: an assertion may go on
// to the end of any of its lines.
std::optional<std::string> UnknownCheckIn(std::string_view message, const std::vector<std::string>& assertions);

}  // namespace kp::reports
