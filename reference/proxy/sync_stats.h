// What the proxy reports at /metrics. Source: kubernetes v1.37.0 pkg/proxy/metrics/metrics.go.
#pragma once

#include <cstdint>

#include "reference/metrics/page.h"

namespace kp::proxy {

struct SyncStats {
  uint64_t service_changes = 0;
  uint64_t endpoint_changes = 0;
  metrics::Histogram times = metrics::Histogram::Doubling(1ms, 15);  // that the kernel took for new rules
  WallTime queued_at{};                                              // when something changed last
  WallTime synced_at{};                                              // when the rules were last known to be right

  void Write(metrics::Page& page) const;
};

}  // namespace kp::proxy
