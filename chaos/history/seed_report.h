// The outcome of one seed of `kubeproof history record`, which its process sends to the parent.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "properties/checkers/checker.h"
#include "properties/history/activity.h"
#include "reference/base/status.h"

namespace kp::chaos {

struct SeedReport {
  int seed = 0;
  std::optional<checkers::Valid> valid;  // nothing until the checkers have answered
  bool shows_nothing = false;            // the result is unknown only because the checkers had nothing to judge
  int64_t observations = 0;              // that the checkers judged
  bool recovered = true;
  std::string explanation;
  history::Activity activity;
  std::string server;
  Status error;  // one of those that RecordHistories returns
  // These are empty unless the run was written to a directory.
  std::string directory;
  std::string fields;  // a JSON object for results.json
  std::string recipe;

  // Whether a search over many seeds continues after this one.
  bool is_unremarkable() const { return error.ok() && recovered && (valid == checkers::Valid::kTrue || shows_nothing); }
};

// One line of JSON, without a line break.
std::string ToLine(const SeedReport& report);
std::optional<SeedReport> ParseSeedReport(std::string_view line);

}  // namespace kp::chaos
