#include "bindings/cli/conform/run_inputs.h"

#include <filesystem>
#include <utility>

#include "conformance/engine/release_survey.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/runtime/posix/posix_env.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;

Status BadBaseline(const ConformOptions& options, const std::string& why) {
  return {Code::kInvalidArgument, "--baseline " + options.baseline + ": " + why};
}

bool WouldReplaceBaseline(const ConformOptions& options) {
  if (options.out.empty()) return false;
  std::error_code error;
  const fs::path results = fs::path(options.out) / "results.json";
  return fs::equivalent(options.out, options.baseline, error) || fs::equivalent(results, options.baseline, error) ||
         fs::equivalent(results, fs::path(options.baseline) / "results.json", error);
}

// Without --out, the link runs/latest will point to this run.
bool IsLatestLink(const ConformOptions& options) {
  std::error_code error;
  const fs::path link = fs::absolute(fs::path("runs") / kLatest, error).lexically_normal();
  const fs::path baseline = fs::absolute(options.baseline, error).lexically_normal();
  return options.out.empty() && (baseline == link || baseline.parent_path() == link);
}

}  // namespace

Status ExpectedFailures::Read(const ConformOptions& options) {
  runtime::posix::PosixEnv env({.name = "kubeproof"});
  has_builtin_ = options.expected_failures.empty();
  for (const std::string& path : {options.extra_expected_failures, options.expected_failures}) {
    if (path.empty()) continue;
    const Result<std::string> text = api::PlainText(env.disk().ReadAll(path), path);
    if (!text.ok()) return text.status();
    auto list = conformance::ParseDeviations(path, *text);
    if (!list.ok()) return list.status();
    for (conformance::KnownDeviation& entry : *list) entries_.emplace_back(path, std::move(entry));
  }
  return Status::Ok();
}

std::vector<conformance::KnownDeviation> ExpectedFailures::For(
    const std::string& version, const ClusterRelease* release,
    const std::function<void(const std::string&)>& say) const {
  std::vector<conformance::KnownDeviation> expected;
  for (const auto& [path, entry] : entries_) {
    if (conformance::AppliesTo(entry, version)) {
      expected.push_back(entry);
    } else {
      say(path + ": " + entry.id + " is expected to fail on " + entry.target + ", not on " + version);
    }
  }
  if (!has_builtin_ || version.empty()) return expected;
  for (conformance::KnownDeviation& entry :
       release != nullptr ? release->KnownBugs() : conformance::BuiltinDeviations(version))
    expected.push_back(std::move(entry));
  return expected;
}

Result<std::optional<RunBaseline>> ReadBaseline(const ConformOptions& options, const reports::RunRecord& run) {
  if (options.baseline.empty()) return std::optional<RunBaseline>();
  if (WouldReplaceBaseline(options)) {
    return BadBaseline(options, "--out would replace it, so that repeating a failed job would make it pass");
  }
  if (IsLatestLink(options)) {
    return BadBaseline(options,
                       "this run would replace it, so that repeating a failed job would make it pass; name the earlier "
                       "run's own directory, or add --out");
  }
  std::error_code error;
  if (!fs::exists(options.baseline, error)) {
    return BadBaseline(options, "it does not exist; for the first run of a job, create an empty directory");
  }
  if (fs::is_directory(options.baseline, error) && fs::is_empty(options.baseline, error)) {
    return std::optional(RunBaseline());
  }
  const Result<reports::RunRecord> earlier = ReadRun(options.baseline);
  if (!earlier.ok()) return BadBaseline(options, earlier.status().message());
  Result<RunBaseline> baseline = RunBaseline::Of(*earlier, run);
  if (!baseline.ok()) return BadBaseline(options, baseline.status().message());
  return std::optional(std::move(*baseline));
}

}  // namespace kp::cli
