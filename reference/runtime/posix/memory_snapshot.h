// A replacement for a series of forks from one state. A fork of a simulated cluster takes about a thousand page faults,
// which cost several times as much as copying those pages back.
#pragma once

#include <cstddef>
#include <functional>

namespace kp::runtime::posix {

// False in a build with sanitizers, and without a working /proc/self/pagemap.
bool CanRestoreMemory();

// Calls `turn` with 0 to `count - 1`. Each call finds all private memory of the process as the first one did: static
// variables, the heap with its allocator, and the frames of the callers. Results must leave through a file descriptor.
//
// Returns the number of calls. It stops early, after at least one, if a call has left a new mapping, file descriptor,
// thread or child process, or if memory cannot be restored. Other state in the kernel is neither checked nor restored.
// Random generators repeat themselves, so this is only for simulations.
size_t RepeatFromSnapshot(size_t count, const std::function<void(size_t)>& turn);

}  // namespace kp::runtime::posix
