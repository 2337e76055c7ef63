// What is measured of the queue of one controller.
// Source: k8s.io/component-base, metrics/prometheus/workqueue.
#pragma once

#include <cstdint>

#include "reference/metrics/histogram.h"

namespace kp::controllers {

struct WorkStats {
  static metrics::Histogram NoTimes() {
    return metrics::Histogram({10ns, 100ns, 1us, 10us, 100us, 1ms, 10ms, 100ms, 1s, 10s});
  }

  metrics::Histogram waits = NoTimes();  // of keys in the queue
  metrics::Histogram work = NoTimes();
  uint64_t retries = 0;  // keys that were queued with a delay: after a failure, or because the controller asked for it
};

}  // namespace kp::controllers
