// Old values on disk.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "reference/runtime/env.h"
#include "reference/store/disk/old_values.h"

namespace kp::store {

// Most values are read from the segment of the log that they were written to. The others, such as those of a snapshot,
// are copied to scratch files, which have no names and are never synced. A restart needs only the log and the snapshot.
class OldValuesFile : public OldValues {
 public:
  // `free_space` returns the bytes that are left on the disk.
  OldValuesFile(runtime::Env& env, std::string directory, std::string log_directory,
                std::function<int64_t()> free_space = {})
      : env_(env),
        directory_(std::move(directory)),
        log_directory_(std::move(log_directory)),
        free_space_(std::move(free_space)) {}

  std::optional<ValuePlace> Put(std::string_view value, ValuePlace in_log) override;
  std::string Get(ValuePlace place, size_t size, uint32_t checksum) const override;
  void Drop(ValuePlace place, size_t size) override;
  bool HasSparseFiles() const override { return !sparse_.empty(); }
  bool IsInSparseFile(ValuePlace place) const override;

  // Notes that the log no longer needs this segment. Returns true if values are still read from it.
  bool RetireSegment(uint64_t number);
  size_t files() const { return pieces_.size(); }

 private:
  static constexpr uint64_t kFirstScratch = uint64_t{1} << 31;  // lower numbers are those of segments
  struct Piece {
    std::unique_ptr<runtime::File> file;  // null for a scratch file before its first write
    uint64_t used_bytes = 0;
    bool retired = false;  // nothing is added to it, and it exists only for its values
  };
  bool UseSegment(uint64_t number, size_t bytes);
  Status Write();
  void Review(uint64_t number);
  void BeginScratch();

  runtime::Env& env_;
  const std::string directory_;
  const std::string log_directory_;
  const std::function<int64_t()> free_space_;
  std::map<uint64_t, Piece> pieces_;
  std::set<uint64_t> sparse_;
  uint64_t last_retired_segment_ = 0;
  uint64_t scratch_ = kFirstScratch;  // the file that is being filled
  std::string tail_;                  // its next write
  uint64_t tail_begin_ = 0;
  bool failing_ = false;
};

}  // namespace kp::store
