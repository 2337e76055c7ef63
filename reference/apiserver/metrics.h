// What the server counts.
// Source: k8s.io/apiserver v0.37.0 pkg/endpoints/metrics/metrics.go.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "reference/apiserver/rest/call.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/base/text_hash.h"
#include "reference/metrics/page.h"

namespace kp::apiserver {

class Metrics {
 public:
  void OnAnswered(const Call& call, int code, Duration took);
  void Write(metrics::Page& page, const Storage& storage) const;

 private:
  struct Requests {
    std::map<int, uint64_t> by_code;
    metrics::Histogram times{{5ms, 25ms, 50ms, 100ms, 200ms, 400ms, 600ms, 800ms, 1s,  1250ms, 1500ms, 2s,
                              3s,  4s,   5s,   6s,    8s,    10s,   15s,   20s,   30s, 45s,    60s}};
  };
  std::map<std::string, Requests> requests_;  // by the values of their labels, with a line break after each
  TextMap<Requests*> found_;                  // an index of those
  std::string key_;                           // kept for its memory
};

}  // namespace kp::apiserver
