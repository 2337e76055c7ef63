#include "reference/runtime/posix/heap.h"

#include <link.h>
#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <vector>

#include "reference/base/proc_stat.h"

// Of the allocator that the program may be linked with.
extern "C" __attribute__((weak)) void MallocExtension_ReleaseFreeMemory();
extern "C" __attribute__((weak)) void MallocExtension_MarkThreadIdle();
extern "C" __attribute__((weak)) void MallocExtension_MarkThreadBusy();
// Of the C library's own. A reference that had to be met would bring a second allocator into a static program.
#pragma weak malloc_trim

namespace kp::runtime::posix {
namespace {

// tcmalloc moves the program break when it needs more. Reading the break is no system call.
uintptr_t HeapEnd() { return reinterpret_cast<uintptr_t>(sbrk(0)); }

uintptr_t end_of_large_pages = 0;

// That allocator keeps what is freed, with what was said of it.
void GetLargePages() {
  constexpr uintptr_t kPage = 2 << 20;
  constexpr size_t kBytes = 256 << 20;
  void* const bytes = std::malloc(kBytes);
  end_of_large_pages = HeapEnd();
  if (bytes == nullptr) return;
  // The first pages stay small, for a process that needs no more.
  const uintptr_t begin = (reinterpret_cast<uintptr_t>(bytes) + 2 * kPage - 1) / kPage * kPage;
  // A hint, too: a kernel may have no large pages.
  static_cast<void>(madvise(reinterpret_cast<void*>(begin), kBytes - 2 * kPage, MADV_HUGEPAGE));
  std::free(bytes);
}

}  // namespace

void ReturnZeroPagesIn(uintptr_t begin, uintptr_t end) {
  const auto page = static_cast<uintptr_t>(getpagesize());
  begin = (begin + page - 1) / page * page;
  if (end < begin + page) return;
  char* const bytes = reinterpret_cast<char*>(begin);
  std::vector<unsigned char> resident((end - begin) / page);
  if (mincore(bytes, resident.size() * page, resident.data()) != 0) return;
  const auto is_zero = [&](size_t i) {
    const char* at = bytes + i * page;
    return (resident[i] & 1) != 0 && *at == 0 && std::memcmp(at, at + 1, page - 1) == 0;
  };
  for (size_t i = 0; i < resident.size(); ++i) {
    const size_t first = i;
    while (i < resident.size() && is_zero(i)) ++i;
    if (i > first) static_cast<void>(madvise(bytes + first * page, (i - first) * page, MADV_DONTNEED));
  }
}

namespace {

int ReturnZeroPagesOfBss(dl_phdr_info* object, size_t, void*) {
  constexpr size_t kLargeBss = 512 << 10;
  for (int i = 0; i < object->dlpi_phnum; ++i) {
    const auto& segment = object->dlpi_phdr[i];
    if (segment.p_type != PT_LOAD || segment.p_memsz < segment.p_filesz + kLargeBss) continue;
    const uintptr_t begin = object->dlpi_addr + segment.p_vaddr;
    ReturnZeroPagesIn(begin + segment.p_filesz, begin + segment.p_memsz);
  }
  return 0;
}

// Returns 0 if it cannot be read.
uintptr_t HeapBegin() {
  constexpr size_t kStartBrk = 47;
  std::string text;
  std::getline(std::ifstream("/proc/self/stat"), text, '\0');
  return ProcStat(text)[kStartBrk];
}

// The oldest part of the heap has the schemas and caches that every request reads. Linux before 6.1 refuses the call.
void CollapseOldestHeap() {
  constexpr int kCollapse = 25;  // MADV_COLLAPSE, which glibc 2.36 does not define
  constexpr uintptr_t kMostBytes = 40 << 20;
  const uintptr_t begin = HeapBegin();
  const uintptr_t bytes = std::min(HeapEnd() - begin, kMostBytes);
  if (begin != 0) static_cast<void>(madvise(reinterpret_cast<void*>(begin), bytes, kCollapse));
}

}  // namespace

void ReturnZeroPages() {
  constexpr uintptr_t kLargestFirstHeap = 64 << 20;  // an emulator may report its own heap
  if (MallocExtension_ReleaseFreeMemory == nullptr) return;
  dl_iterate_phdr(ReturnZeroPagesOfBss, nullptr);
  const uintptr_t begin = HeapBegin();
  const uintptr_t end = HeapEnd();
  if (begin != 0 && end - begin < kLargestFirstHeap) ReturnZeroPagesIn(begin, end);
}

void UseHugePagesForLargeHeap() {
  constexpr uintptr_t kLargeHeap = 24 << 20;
  if (MallocExtension_ReleaseFreeMemory == nullptr) return;
  static const uintptr_t kEndOfSmallHeap = HeapEnd() + kLargeHeap;
  if (HeapEnd() <= std::max(kEndOfSmallHeap, end_of_large_pages)) return;
  if (end_of_large_pages == 0) CollapseOldestHeap();
  GetLargePages();
}

void GrowHeapInLargeSteps() {
  if (MallocExtension_ReleaseFreeMemory != nullptr) return GetLargePages();
  // Hints: a C library that does not take them works as before.
  static_cast<void>(mallopt(M_TOP_PAD, 32 << 20));
  static_cast<void>(mallopt(M_TRIM_THRESHOLD, 1 << 30));
}

void ReturnFreeHeap() {
  if (MallocExtension_ReleaseFreeMemory != nullptr) {
    MallocExtension_MarkThreadIdle();  // empties the cache of this thread
    MallocExtension_MarkThreadBusy();
    MallocExtension_ReleaseFreeMemory();
  } else if (malloc_trim != nullptr) {
    malloc_trim(0);
  }
}

}  // namespace kp::runtime::posix
