// The identity of a file system, for the guards of a node's disk.
#pragma once

#include <cstdint>

#include "reference/containers/kernel/files.h"

namespace kp::chaos {

// None of these changes while files are written.
struct FileSystem {
  uint64_t device = 0;
  int64_t type = 0;  // the magic number of statfs
  uint64_t blocks = 0;
};

Result<FileSystem> FileSystemOf(const containers::Fd& file);

// Returns false only if it is shown that filling `volume` takes no space from `other`.
bool MayShareSpace(const FileSystem& volume, const FileSystem& other);

}  // namespace kp::chaos
