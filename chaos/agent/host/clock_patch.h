// Shifts the wall clock of a running process. Programs read the time with functions that the kernel maps into them
// (vdso(7)). The patch puts others into the unused end of that mapping, and a jump to them at the start of each.
#pragma once

#include "reference/base/status.h"
#include "reference/base/time.h"

namespace kp::chaos {

// kUnimplemented says why this machine cannot.
Status CanPatchClocks();

// For the next 1 to 2 seconds; afterwards the process has the true time again, whatever has become of the caller.
// `owner` is any number but 0. kAlreadyExists: another owner shifts it now. kNotFound: the process has ended, or has
// other functions than this one.
Status ShiftClock(int pid, int64_t owner, Duration offset);
// Removes the jumps, if the patch is this owner's. Children have inherited it.
void RestoreClock(int pid, int64_t owner);

}  // namespace kp::chaos
