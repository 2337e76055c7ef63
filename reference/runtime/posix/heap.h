// How the C library gets memory from the kernel.
#pragma once

#include <cstdint>

namespace kp::runtime::posix {

// Takes it in large steps and keeps what is freed. A process whose data grows with every request otherwise pays for a
// call and for page faults every 128 KiB: a store that does this needs a fifth less processor time for a put, and half
// as much to load its data at a start. Memory that is not used yet is not occupied.
void GrowHeapInLargeSteps();

// With tcmalloc, lets a heap that has become large continue in huge pages, which saves page faults and TLB misses. It
// is cheap enough to call in each turn of a loop.
void UseHugePagesForLargeHeap();

// Gives back the pages of zeros that tcmalloc has written at its start, which are over 3 MB of mostly unused tables.
// They still read as zeros afterwards. The process must have only one thread.
void ReturnZeroPages();
// The same for a range of private, anonymous memory.
void ReturnZeroPagesIn(uintptr_t begin, uintptr_t end);

// Gives back what is free.
void ReturnFreeHeap();

}  // namespace kp::runtime::posix
