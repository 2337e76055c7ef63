// Any text is read as an experiment, or refused with a reason.
#include <cstdint>

#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/base/check.h"

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const auto experiment = kp::chaos::Experiment::Parse({reinterpret_cast<const char*>(data), size});
  CHECK(experiment.ok() || !experiment.status().message().empty());
  return 0;
}
