#include "chaos/api/api_break.h"

#include <algorithm>

#include "reference/base/check.h"

namespace kp::chaos {

const std::vector<ApiBreakInfo>& ApiBreaks() {
  static const std::vector<ApiBreakInfo> kBreaks = {
      {.kind = ApiBreakKind::kStaleReads,
       .name = "stale-reads",
       .summary =
           "the cache that answers a client stands still: lists that it may answer are old, and no events arrive"},
      {.kind = ApiBreakKind::kMissedEvents,
       .name = "missed-events",
       .summary = "watches end, and afterwards only the latest state can be read"},
      {.kind = ApiBreakKind::kExpiredWatch,
       .name = "expired-watch",
       .summary = "watches end and cannot be resumed (410)",
       .lasts = false},
      {.kind = ApiBreakKind::kSlowWatch, .name = "slow-watch", .summary = "events arrive late (amount)", .amount = 1s},
      {.kind = ApiBreakKind::kNoBookmarks, .name = "no-bookmarks", .summary = "watches get no bookmarks"},
      {.kind = ApiBreakKind::kConflict,
       .name = "conflict",
       .summary = "updates are refused with 409 Conflict",
       .by_request = true},
      {.kind = ApiBreakKind::kThrottle,
       .name = "throttle",
       .summary = "requests are refused with 429 and Retry-After, but for leases and watches",
       .by_request = true},
      {.kind = ApiBreakKind::kServerError,
       .name = "server-error",
       .summary = "requests are refused with 500, 502, 503 or 504",
       .by_request = true},
      {.kind = ApiBreakKind::kLostAnswer,
       .name = "lost-answer",
       .summary = "writes are carried out and answered with 504",
       .by_request = true},
      {.kind = ApiBreakKind::kSlowApi,
       .name = "slow-api",
       .summary = "requests take longer (amount)",
       .by_request = true,
       .amount = 1s},
      {.kind = ApiBreakKind::kExpiredList,
       .name = "expired-list",
       .summary = "the next page of a list is refused with 410",
       .by_request = true},
      {.kind = ApiBreakKind::kDroppedWrite,
       .name = "dropped-write",
       .summary = "writes are answered with success, and not carried out",
       .by_request = true},
      {.kind = ApiBreakKind::kTamperedWrite,
       .name = "tampered-write",
       .summary = "objects that are created or replaced as JSON are changed on their way, for good (resource, patch)",
       .by_request = true,
       .tampers = true},
      {.kind = ApiBreakKind::kTamperedRead,
       .name = "tampered-read",
       .summary = "objects that are read or watched as JSON arrive changed (resource, patch)",
       .tampers = true},
  };
  return kBreaks;
}

const ApiBreakInfo& InfoOf(ApiBreakKind kind) {
  const auto found = std::ranges::find(ApiBreaks(), kind, &ApiBreakInfo::kind);
  CHECK(found != ApiBreaks().end()) << "API fault " << static_cast<int>(kind) << " has no row in the table";
  return *found;
}

}  // namespace kp::chaos
