#include "reports/runs/baseline_file.h"

#include <filesystem>

#include "reports/runs/own_directory.h"
#include "reports/runs/run_folder.h"

namespace kp::reports {
namespace {

namespace fs = std::filesystem;

bool WouldReplace(const std::string& baseline, const std::string& out) {
  std::error_code error;
  const fs::path results = fs::path(out) / "results.json";
  return fs::equivalent(out, baseline, error) || fs::equivalent(results, baseline, error) ||
         fs::equivalent(results, fs::path(baseline) / "results.json", error);
}

// Without --out, the link runs/latest will point to this run, and a hunt writes to a directory with its own name.
bool IsDefaultDirectory(const std::string& baseline) {
  std::error_code error;
  const fs::path path = fs::absolute(baseline, error).lexically_normal();
  for (const std::string_view name : {kLatest, std::string_view("hunt"), std::string_view("hunt-kubernetes")}) {
    const std::string own = fs::absolute(fs::path("runs") / name, error).lexically_normal().string();
    if (IsAlternativeOf(own, path.string()) || IsAlternativeOf(own, path.parent_path().string())) return true;
  }
  return false;
}

}  // namespace

Result<std::optional<RunRecord>> ReadBaselineRun(const std::string& path, const std::string& out) {
  const auto bad = [&](const std::string& why) {
    return Status(Code::kInvalidArgument, "--baseline " + path + ": " + why);
  };
  if (!out.empty() && WouldReplace(path, out)) {
    return bad("--out would replace it, so that repeating a failed job would make it pass");
  }
  if (out.empty() && IsDefaultDirectory(path)) {
    return bad(
        "this run would replace it, so that repeating a failed job would make it pass; name the earlier run's own "
        "directory, or add --out");
  }
  std::error_code error;
  if (!fs::exists(path, error)) return bad("it does not exist; for the first run of a job, create an empty directory");
  if (fs::is_directory(path, error) && fs::is_empty(path, error)) return std::optional<RunRecord>();
  Result<RunRecord> earlier = ReadRun(path);
  if (!earlier.ok()) return bad(earlier.status().message());
  return std::optional(std::move(*earlier));
}

}  // namespace kp::reports
