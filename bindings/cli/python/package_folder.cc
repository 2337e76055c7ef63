#include "bindings/cli/python/package_folder.h"

#include <unistd.h>

#include <filesystem>
#include <string_view>
#include <utility>
#include <vector>

#include "bindings/cli/invocation/version.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/images/image_folder.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"

namespace kp::cli {

// Generated from bindings/python by kp_embed.
std::vector<std::pair<std::string_view, std::string_view>> PythonPackage();

namespace {

namespace fs = std::filesystem;

constexpr std::string_view kRoot = "bindings/python/";
constexpr std::string_view kMetadata = "METADATA.in";
constexpr std::string_view kVersionMark = "@PROJECT_VERSION@";

// Paths as pip installs them.
std::vector<std::pair<std::string, std::string>> InstalledFiles() {
  const std::string info = "kubeproof-" + std::string(Version()) + ".dist-info/";
  std::vector<std::pair<std::string, std::string>> files;
  for (auto [path, text] : PythonPackage()) {
    ConsumePrefix(path, kRoot);
    std::string content(text);
    if (path == kMetadata) content.replace(content.find(kVersionMark), kVersionMark.size(), Version());
    const std::string name = path == kMetadata ? "METADATA" : std::string(path);
    files.emplace_back(path.find('/') == path.npos ? info + name : name, std::move(content));
  }
  return files;
}

// In many containers of CI services, the home of an ordinary user is not there.
Status CannotWrite(const fs::path& folder, const std::error_code& error) {
  const std::string advice = geteuid() == 0 ? "" : "; set XDG_DATA_HOME to use another directory";
  return Status(Code::kPermissionDenied, "cannot write " + folder.string() + ": " + error.message() + advice);
}

// Whole at any moment: others may be reading it.
Status Replace(const std::string& path, const std::string& content) {
  const std::string fresh = path + "." + std::to_string(getpid());
  if (Status written = fixtures::WriteFile(fresh, content); !written.ok()) return written;
  std::error_code error;
  fs::rename(fresh, path, error);
  return error ? Status(Code::kPermissionDenied, path + ": " + error.message()) : Status::Ok();
}

}  // namespace

Result<std::string> PackageFolder() {
  const std::vector<std::pair<std::string, std::string>> files = InstalledFiles();
  Sha256Stream digest;
  for (const auto& [path, content] : files) digest.Add(path + '\0' + content + '\0');
  const fs::path folder =
      fs::path(fixtures::UserImageFolder()).parent_path() / "python" / HexEncode(digest.Finish()).substr(0, 16);
  for (const auto& [path, content] : files) {
    const fs::path file = folder / path;
    if (const auto present = fixtures::ReadFile(file); present.ok() && *present == content) continue;
    std::error_code error;
    fs::create_directories(file.parent_path(), error);
    if (error) return CannotWrite(file.parent_path(), error);
    if (Status written = Replace(file, content); !written.ok()) return written;
  }
  return folder.string();
}

}  // namespace kp::cli
