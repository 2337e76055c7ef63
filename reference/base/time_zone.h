// Time zones of the IANA database, such as "Europe/Berlin".
#pragma once

#include <functional>
#include <string_view>
#include <utility>

#include "reference/base/time.h"

namespace kp {

class TimeZone {
 public:
  // A function that returns by how much the clocks of a zone are ahead of UTC at a given time.
  using Offsets = std::function<std::chrono::seconds(std::chrono::sys_seconds)>;
  explicit TimeZone(Offsets offsets) : offsets_(std::move(offsets)) {}
  static const TimeZone& Utc();

  // By how much the clocks of the zone are ahead of UTC.
  std::chrono::seconds OffsetAt(WallTime time) const;
  // What the clocks show, as if it were a time in UTC.
  WallTime ToLocal(WallTime time) const { return time + OffsetAt(time); }
  // When the clocks show `local`. Of an hour that they skip or repeat, it is right on one side of the change, as Go's
  // time.Date is.
  WallTime FromLocal(WallTime local) const { return local - OffsetAt(local - OffsetAt(local)); }

 private:
  Offsets offsets_;
};

// Returns null if there is no zone of this name. The zones come from /usr/share/zoneinfo/tzdata.zi. Where that file is
// missing, as in an empty container image, they come from the copy that the C++ library contains.
const TimeZone* FindTimeZone(std::string_view name);

}  // namespace kp
