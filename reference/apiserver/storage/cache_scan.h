// Selects objects from a watch cache as they were at one revision.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "reference/apiserver/rest/selection.h"
#include "reference/apiserver/storage/watch_cache.h"

namespace kp::apiserver {

struct CacheScan {
  int64_t revision = 0;    // the cache must be able to show it
  std::string start = {};  // the first key, below the resource's prefix
  int64_t limit = 0;       // 0: none
  // Whether the result needs `remaining`, which takes a step for each object that is left.
  bool counts = false;
};

struct ScannedObjects {
  std::vector<api::Value> items;
  std::string next;  // where the next page starts; "" if no object is left
  int64_t remaining = 0;
};

ScannedObjects Scan(WatchCache& cache, const Selection& selection, const CacheScan& scan);

}  // namespace kp::apiserver
