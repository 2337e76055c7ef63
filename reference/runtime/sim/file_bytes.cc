#include "reference/runtime/sim/file_bytes.h"

#include <algorithm>

namespace kp::runtime::sim {

std::string FileBytes::Read(uint64_t offset, uint64_t count) const {
  std::string bytes;
  if (offset >= size()) return bytes;
  count = std::min(count, size() - offset);
  bytes.reserve(count);
  for (size_t block = offset / kBlock, at = offset % kBlock; bytes.size() < count; ++block, at = 0) {
    bytes.append(blocks_[block], at, count - bytes.size());
  }
  return bytes;
}

void FileBytes::Write(uint64_t offset, std::string_view bytes) {
  if (offset > size()) Resize(offset);
  while (offset < size() && !bytes.empty()) {
    std::string& block = blocks_[offset / kBlock];
    const size_t copied = bytes.copy(block.data() + offset % kBlock, block.size() - offset % kBlock);
    offset += copied;
    bytes.remove_prefix(copied);
  }
  Append(bytes);
}

void FileBytes::Resize(uint64_t new_size) {
  if (new_size > size()) return Append(std::string(new_size - size(), '\0'));
  blocks_.resize((new_size + kBlock - 1) / kBlock);
  if (new_size % kBlock != 0) blocks_.back().resize(new_size % kBlock);
}

void FileBytes::Append(std::string_view bytes) {
  while (!bytes.empty()) {
    if (size() % kBlock == 0) blocks_.emplace_back();
    std::string& block = blocks_.back();
    if (blocks_.size() > 1) block.reserve(kBlock);  // most files are small
    const std::string_view part = bytes.substr(0, kBlock - block.size());
    block += part;
    bytes.remove_prefix(part.size());
  }
}

}  // namespace kp::runtime::sim
