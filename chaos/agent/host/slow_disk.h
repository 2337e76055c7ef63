// Limits on what a control group reads from disks and writes to them.
#pragma once

#include <string>
#include <vector>

#include "chaos/agent/host/undo_journal.h"

namespace kp::chaos {

// For all disks of this machine, and every process in the group of `pid`, if that is the group of one of `containers`.
// `record` restores what was there. kUnimplemented where no such group controls disks, kAlreadyExists while another
// fault limits them.
Status LimitDisks(int pid, const std::vector<std::string>& containers, int64_t bytes_a_second, UndoRecord& record);
// What the group has read and written so far, or wants to.
int64_t DiskBytes(int pid);

}  // namespace kp::chaos
