// The content of a simulated file. It is kept in blocks, so that a growing log is never copied.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace kp::runtime::sim {

class FileBytes {
 public:
  static constexpr size_t kBlock = 32 << 10;

  uint64_t size() const { return blocks_.empty() ? 0 : (blocks_.size() - 1) * kBlock + blocks_.back().size(); }
  // Returns fewer bytes where the file ends.
  std::string Read(uint64_t offset = 0, uint64_t count = UINT64_MAX) const;
  // These two fill a gap with zeros.
  void Write(uint64_t offset, std::string_view bytes);
  void Resize(uint64_t new_size);

  bool operator==(const FileBytes&) const = default;

 private:
  void Append(std::string_view bytes);

  std::vector<std::string> blocks_;  // none is empty, and all but the last one are full
};

}  // namespace kp::runtime::sim
