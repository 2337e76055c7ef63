#include "reports/runs/report_file.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <fstream>

#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/redaction.h"
#include "properties/history/binary.h"
#include "reports/runs/earlier_run.h"

namespace kp::reports {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kGeneratedPage = "Do not edit. To update: ./kubeproof help --markdown";

// The text near the start of each file. Files with other names are not checked.
constexpr std::pair<std::string_view, std::string_view> kReportSignatures[] = {
    {"audit.json", R"("checks": [)"},
    {"audit.json", R"("audited": [)"},
    {"audit.sarif", "sarif-2.1.0.json"},
    {"checkpoint.json", R"({"avoided":[)"},
    {"commands.md", kGeneratedPage},
    {"coverage.md", "# kubeproof: "},
    {"experiment-keys.md", kGeneratedPage},
    {"experiment.yaml", kReportComment},
    {"faults.md", kGeneratedPage},
    {"history.jsonl", R"({"recording":)"},
    {"history.kph", history::kBinaryMark},
    {"input.yaml", kReportComment},
    {"junit.xml", R"(<testsuites name="kubeproof")"},
    {"replay.jsonl", R"(,"mutant":")"},
    {"report.html", "<title>kubeproof "},
    {"results.json", "\n \"tool\": \"kubeproof"},
    {"search.json", R"({"findings":[)"},
    {"shards.log", "=== seed"},
    {"shards.log", "=== shard "},
    {"summary.md", "# kubeproof: "},
    {"verdicts.json", R"("checkers": [)"}};

// The user may have edited a saved experiment before running it again.
bool IsUsersFile(const fs::path& path) {
  std::error_code error;
  const auto has_name = [&](const auto& entry) { return path.filename() == entry.first; };
  return fs::is_regular_file(path, error) && !fs::is_empty(path, error) &&
         std::ranges::any_of(kReportSignatures, has_name) &&
         (!IsOwnReportFile(path.string()) || (path.extension() == ".yaml" && IsOwnInput(path.string())));
}

}  // namespace

bool IsOwnReportFile(const std::string& path) {
  if (std::error_code error; !fs::is_regular_file(path, error)) return false;
  return std::ranges::any_of(kReportSignatures, [&](const auto& entry) {
    if (fs::path(path).filename() != entry.first) return false;
    std::string start(4096, '\0');
    std::ifstream(path, std::ios::binary).read(start.data(), std::ssize(start));
    return start.find(entry.second) != std::string::npos;
  });
}

Status SetAsideUsersFile(const std::string& path) {
  if (!IsUsersFile(path)) return Status::Ok();
  std::error_code error;
  std::string kept = path + ".original";
  while (fs::exists(fs::symlink_status(kept, error))) kept += ".original";
  fs::rename(path, kept, error);
  if (error) return {Code::kPermissionDenied, "cannot rename " + path + ": " + error.message()};
  std::fprintf(stderr, "kubeproof: warning: renamed %s to %s, because the output needs its name\n", path.c_str(),
               kept.c_str());
  return Status::Ok();
}

Status WriteReportFile(const std::string& path, const std::string& text) {
  const Status kept = SetAsideUsersFile(path);
  return kept.ok() ? fixtures::WriteFile(path, fixtures::Redacted(text)) : kept;
}

Status RemoveReportFile(const std::string& path) {
  Status kept = SetAsideUsersFile(path);
  std::error_code ignored;  // writing the report fails later, with a better message
  if (kept.ok()) fs::remove(path, ignored);
  return kept;
}

}  // namespace kp::reports
