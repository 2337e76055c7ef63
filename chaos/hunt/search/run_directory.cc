// tidy: allow-file file, because the results of a search are written outside of any cluster
#include "chaos/hunt/search/run_directory.h"

#include <unistd.h>

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "fixtures/host/files/original_file.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/secrets/redaction.h"
#include "reference/base/strings.h"
#include "reports/runs/earlier_run.h"
#include "reports/runs/report_file.h"

namespace kp::search {

namespace fs = std::filesystem;

Result<RunDirectory> RunDirectory::Open(const std::string& path) {
  std::error_code error;
  fs::create_directories(path, error);
  if (error) return Status(Code::kInvalidArgument, "cannot create " + path + ": " + error.message());
  if (access(path.c_str(), W_OK) != 0) return Status(Code::kInvalidArgument, "cannot write to " + path);
  if (Status kept = reports::SetAsideOtherRun(path); !kept.ok()) return kept;
  RunDirectory directory;
  directory.path_ = path;
  return directory;
}

Status RunDirectory::Save(const std::string& name, const std::string& text) const {
  if (path_.empty()) return Status::Ok();
  const std::string path = path_ + "/" + name;
  if (Status kept = reports::SetAsideUsersFile(path); !kept.ok()) return kept;
  // Searches that run side by side may share the directory.
  const std::string draft = path + "." + std::to_string(getpid());
  if (Status written = fixtures::WriteFile(draft, fixtures::Redacted(text)); !written.ok()) return written;
  std::error_code error;
  fs::rename(draft, path, error);
  return error ? Status(Code::kUnavailable, "cannot write " + path + ": " + error.message()) : Status::Ok();
}

Status RunDirectory::SaveAll(const std::string& name, const std::map<std::string, std::string>& files) const {
  if (path_.empty()) return Status::Ok();
  const fs::path directory = fs::path(path_) / name;
  std::error_code error;
  fs::create_directories(directory, error);
  const auto exists = [&](const auto& file) { return fs::exists(directory / file.first, error); };
  const bool is_of_earlier_search = std::ranges::all_of(files, exists);
  for (const auto& [file, text] : files) {
    if (!is_of_earlier_search && fs::exists(directory / file, error) && fixtures::RenameToOriginal(directory / file)) {
      return {Code::kPermissionDenied, "cannot rename " + (directory / file).string()};
    }
    fs::create_directories((directory / file).parent_path(), error);
    if (Status written = fixtures::WriteFile((directory / file).string(), fixtures::Redacted(text)); !written.ok())
      return written;
  }
  return Status::Ok();
}

std::string RunDirectory::UnusedPath(const std::string& title) const {
  std::string name;
  for (const char c : Lower(title)) {
    const bool is_plain = std::isalnum(static_cast<unsigned char>(c)) != 0;
    if (is_plain || !name.ends_with('-')) name += is_plain ? c : '-';
  }
  const std::string first = path_ + "/" + name.substr(0, name.find_last_not_of('-') + 1);
  std::string path = first;
  std::error_code error;
  for (int number = 2; fs::exists(path, error); ++number) path = first + "-" + std::to_string(number);
  return path;
}

}  // namespace kp::search
