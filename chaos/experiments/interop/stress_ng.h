// The options of stress-ng that objects of Chaos Mesh pass on, as far as faults here do the same.
#pragma once

#include <optional>
#include <vector>

#include "chaos/experiments/interop/field.h"

namespace kp::chaos::interop {

inline constexpr int64_t kMostWorkers = 8192;

struct StressNg {
  int64_t cpu_workers = 0;
  int64_t cpu_load = 100;  // of each, in percent
  int64_t disk_workers = 0;
  std::optional<Duration> timeout;

  // `parts` are those of a command line, and `field` has them. Other options are refused by name.
  void Read(const Field& field, const std::vector<Field>& parts);
  std::vector<api::Value> Faults() const;
};

}  // namespace kp::chaos::interop
