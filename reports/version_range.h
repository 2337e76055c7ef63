// Sets of versions, such as "3.4.0-3.4.35, 3.5". A series such as "3.5" includes its patch releases, and "3.5-" has
// each 3.x from 3.5.0 on.
#pragma once

#include <string_view>

namespace kp::reports {

// Returns true if the set includes the version. The one above has "3.4.23" and "v3.5.1", but not "3.6.0".
bool HasVersion(std::string_view target, std::string_view version);

// Returns true if the text is such a set, and none of its ranges has an open end.
bool IsListOfVersions(std::string_view target);

}  // namespace kp::reports
