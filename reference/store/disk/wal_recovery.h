// From the files of a write-ahead log to the state they hold. No I/O.
#pragma once

#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "reference/raft/node.h"
#include "reference/store/disk/wal_codec.h"
#include "reference/store/messages/kv.h"

namespace kp::store {

struct SegmentFile {
  std::string name;
  uint64_t number = 0;
  std::string bytes;
};

// Where writing goes on.
struct WalPosition {
  uint64_t next_segment = 1;
  uint64_t previous_end = 0;
  uint64_t next_sequence = 1;
  uint32_t chain = 0;
  raft::Index last_index = 0;
  raft::Term last_term = 0;
};

// The places of the data of entries that are written, but not yet applied.
class EntryPlaces {
 public:
  void Add(const raft::Entry& entry, uint64_t segment, uint64_t offset);
  // Forgets this entry and the earlier ones. Returns kNoPlace if the entry has not been written yet.
  ValuePlace Take(const raft::Entry& entry);

 private:
  struct Written {
    raft::Index index;
    raft::Term term;
    ValuePlace place;
  };
  std::deque<Written> written_;
};

struct WalContents {
  raft::Recovered raft;  // start.configuration is the snapshot's; empty without one
  std::optional<raft::Snapshot> snapshot;
  std::string metadata;
  bool fresh = true;  // no segment and no snapshot: first boot
  uint64_t torn_bytes = 0;
  uint64_t last_write = 0;  // the offset in the newest segment at which its last complete write began
  WalPosition position;
  EntryPlaces places;
  struct Segment {
    uint64_t number = 0;
    raft::Index max_index = 0;  // once a snapshot reaches it, the segment may go
  };
  std::vector<Segment> segments;
};

// Reads the bytes of a segment.
using SegmentReader = std::function<Result<std::string>(const SegmentFile&)>;

// `segments` by number. The end of the last one may be torn: it is left out, and only what no
// completed sync covered is lost. kDataLoss "wal: FILE offset N: what" for damage anywhere else.
// With `read`, the segments come without their bytes, and an undamaged log has two in memory at a time.
Result<WalContents> RecoverWal(std::vector<SegmentFile> segments, std::optional<raft::Snapshot> snapshot,
                               SegmentReader read = nullptr);

}  // namespace kp::store
