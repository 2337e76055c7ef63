// System calls and errors of this machine's kernel, by their names.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reference/base/status.h"

namespace kp::chaos {

// kInvalidArgument for one that does not exist, and for those that no program survives the failure of.
Result<int64_t> CallNumber(const std::string& name);
// Those of the names that this processor has.
std::vector<int64_t> CallNumbers(const std::vector<const char*>& names);
// The calls that "open", "read", "write" or "sync" a file; none for another word.
std::vector<int64_t> FileCalls(std::string_view group);
// Of "EIO"; 0 where there is none.
int ErrorNumber(std::string_view name);

}  // namespace kp::chaos
