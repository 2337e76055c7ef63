#include "conformance/engine/run_inputs.h"

#include <utility>

#include "conformance/engine/release_survey.h"
#include "fixtures/host/files/bounded_read.h"
#include "reference/runtime/posix/posix_env.h"
#include "reports/runs/baseline_file.h"

namespace kp::conformance {

Status ExpectedFailures::Read(const ConformOptions& options, const Catalogue& catalogue) {
  runtime::posix::PosixEnv env({.name = "kubeproof"});
  has_builtin_ = options.expected_failures.empty();
  for (const std::string& path : {options.extra_expected_failures, options.expected_failures}) {
    if (path.empty()) continue;
    const Result<std::string> text = fixtures::ReadTextFrom(env.disk(), path);
    if (!text.ok()) return text.status();
    auto list = ParseDeviations(path, *text, catalogue);
    if (!list.ok()) return list.status();
    for (reports::AcceptanceEntry& entry : *list) entries_.emplace_back(path, std::move(entry));
  }
  return Status::Ok();
}

reports::AcceptanceEntries ExpectedFailures::For(const std::string& version, const ClusterRelease* release,
                                                 const std::function<void(const std::string&)>& say) const {
  reports::AcceptanceEntries expected;
  for (const auto& [path, entry] : entries_) {
    if (entry.AppliesTo(version)) {
      expected.push_back(entry);
    } else {
      say(path + ": " + entry.rule + " is expected to fail on " + entry.versions + ", not on " + version);
    }
  }
  if (!has_builtin_ || version.empty()) return expected;
  for (reports::AcceptanceEntry& entry : release != nullptr ? release->KnownBugs() : BuiltinDeviations(version))
    expected.push_back(std::move(entry));
  return expected;
}

Result<std::optional<RunBaseline>> ReadBaseline(const ConformOptions& options, const reports::RunRecord& run) {
  if (options.baseline.empty()) return std::optional<RunBaseline>();
  const auto earlier = reports::ReadBaselineRun(options.baseline, options.out);
  if (!earlier.ok()) return earlier.status();
  if (!*earlier) return std::optional(RunBaseline());
  Result<RunBaseline> baseline = RunBaseline::Of(**earlier, run);
  if (!baseline.ok())
    return Status(Code::kInvalidArgument, "--baseline " + options.baseline + ": " + baseline.status().message());
  return std::optional(std::move(*baseline));
}

}  // namespace kp::conformance
