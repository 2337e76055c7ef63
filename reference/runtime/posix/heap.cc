#include "reference/runtime/posix/heap.h"

#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdint>
#include <cstdlib>

// Of the allocator that the program may be linked with.
extern "C" __attribute__((weak)) void MallocExtension_ReleaseFreeMemory();
// Of the C library's own. A reference that had to be met would bring a second allocator into a static program.
#pragma weak malloc_trim

namespace kp::runtime::posix {
namespace {

// That allocator keeps what is freed, with what was said of it.
void GetLargePages() {
  constexpr uintptr_t kPage = 2 << 20;
  constexpr size_t kBytes = 256 << 20;
  void* const bytes = std::malloc(kBytes);
  if (bytes == nullptr) return;
  const uintptr_t begin = (reinterpret_cast<uintptr_t>(bytes) + kPage - 1) / kPage * kPage;
  // A hint, too: a kernel may have no large pages.
  static_cast<void>(madvise(reinterpret_cast<void*>(begin), kBytes - kPage, MADV_HUGEPAGE));
  std::free(bytes);
}

}  // namespace

void UseHugePagesForLargeHeap() {
  constexpr uintptr_t kLargeHeap = 24 << 20;
  if (MallocExtension_ReleaseFreeMemory == nullptr) return;
  // tcmalloc moves the program break when it needs more. Reading the break is no system call.
  const auto end = [] { return reinterpret_cast<uintptr_t>(sbrk(0)); };
  static uintptr_t covered = end() + kLargeHeap;
  if (end() <= covered) return;
  GetLargePages();
  covered = end();
}

void GrowHeapInLargeSteps() {
  if (MallocExtension_ReleaseFreeMemory != nullptr) return GetLargePages();
  // Hints: a C library that does not take them works as before.
  static_cast<void>(mallopt(M_TOP_PAD, 32 << 20));
  static_cast<void>(mallopt(M_TRIM_THRESHOLD, 1 << 30));
}

void ReturnFreeHeap() {
  if (MallocExtension_ReleaseFreeMemory != nullptr) {
    MallocExtension_ReleaseFreeMemory();
  } else if (malloc_trim != nullptr) {
    malloc_trim(0);
  }
}

}  // namespace kp::runtime::posix
