// What can go wrong between a client and the API for a time, by names. Hunts have such faults at moments of an
// operator's own work (chaos/operators/api_faults.h); these last, and hit every request that they fit.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::chaos {

enum class ApiBreakKind : unsigned char {
  kStaleReads,
  kMissedEvents,
  kExpiredWatch,
  kSlowWatch,
  kNoBookmarks,
  kConflict,
  kThrottle,
  kServerError,
  kLostAnswer,
  kSlowApi,
  kExpiredList,
  kDroppedWrite,
  kTamperedWrite,
  kTamperedRead,
};

struct ApiBreakInfo {
  ApiBreakKind kind;
  std::string_view name;
  std::string_view summary;
  bool lasts = true;
  bool by_request = false;  // may hit a part of the requests only
  Duration amount{};        // of delay, where none is given; 0: it has none
  bool tampers = false;     // needs a patch
};

const std::vector<ApiBreakInfo>& ApiBreaks();
const ApiBreakInfo& InfoOf(ApiBreakKind kind);

struct ApiBreak {
  ApiBreakKind kind = ApiBreakKind::kStaleReads;
  std::string client = "all";  // a component such as controller-manager, a user, or a part of a user agent
  std::string resource;        // "pods"; "": all
  Duration amount{};
  double probability = 1;  // of each request
  api::Value patch = {};   // a merge patch
};

}  // namespace kp::chaos
