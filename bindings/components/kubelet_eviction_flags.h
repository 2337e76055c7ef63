// From when on a kubelet evicts pods for its node's sake. Upstream's flag names.
#pragma once

#include <string>
#include <vector>

#include "bindings/cli/invocation/flags.h"
#include "reference/kubelet/eviction/thresholds.h"

namespace kp::cli {

struct KubeletEvictionFlags {
  std::vector<std::string> hard;  // "memory.available<100Mi"
  std::vector<std::string> soft;
  std::vector<std::string> grace;  // "memory.available=1m30s"
  std::vector<std::string> reclaim;
  std::string transition;
  int most_grace_seconds = 0;

  void AddTo(Flags& flags);
  // The error names the flag.
  Status Read(kubelet::EvictionOptions& options) const;
};

}  // namespace kp::cli
