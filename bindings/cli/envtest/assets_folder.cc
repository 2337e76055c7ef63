#include "bindings/cli/envtest/assets_folder.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "fixtures/host/files/original_file.h"
#include "reference/base/architecture.h"
#include "reference/base/sha.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/files.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;

constexpr unsigned kExecutable = 0755;
// Lists the symbolic links that kubeproof has created in the directory, one per line.
constexpr char kLinkRecord[] = ".kubeproof-links";

std::string QuoteForShell(std::string_view word) {
  std::string quoted = "'";
  for (const char c : word) c == '\'' ? quoted += "'\\''" : quoted += c;
  return quoted + "'";
}

std::string ScriptOf(const Assets& assets) {
  std::string script = "#!/bin/sh\nexec " + QuoteForShell(assets.program) + " envtest " + std::string(kKubeApiserver);
  for (const std::string& flag : assets.flags) script += " " + QuoteForShell(flag);
  return script + " -- \"$@\"\n";
}

Status Refused(const fs::path& path, const std::error_code& error) {
  return {Code::kPermissionDenied, path.string() + ": " + error.message()};
}

// In one step: others may be starting it.
Status Link(const fs::path& path, const std::string& target) {
  std::error_code error;
  if (fs::read_symlink(path, error) == target) return Status::Ok();
  const fs::path fresh = path.string() + "." + std::to_string(getpid());
  fs::create_symlink(target, fresh, error);
  if (!error) fs::rename(fresh, path, error);
  return error ? Refused(path, error) : Status::Ok();
}

Status Write(const fs::path& path, const std::string& script) {
  std::error_code error;
  const auto present = fs::is_symlink(path, error) ? std::string() : containers::ReadFile(path);
  if (present.ok() && *present == script) return Status::Ok();
  return containers::WriteFile(path, script, kExecutable);
}

// Renames a program that kubeproof did not put there, such as the real etcd.
Status KeepOriginal(const fs::path& path) {
  constexpr uintmax_t kLargestScript = 64 << 10;
  std::error_code error;
  if (!fs::is_regular_file(fs::symlink_status(path, error))) return Status::Ok();
  const auto text = fs::file_size(path, error) < kLargestScript ? containers::ReadFile(path) : std::string();
  // text of: shell scripts
  if (text.ok() && text->find("' envtest " + std::string(kKubeApiserver)) != std::string::npos) return Status::Ok();
  error = fixtures::RenameToOriginal(path);
  return error ? Refused(path, error) : Status::Ok();
}

std::string RecordLine(const std::string& name, const std::string& target) { return name + " -> " + target; }

bool IsOwnLink(const fs::path& folder, const std::string& name, const std::string& target) {
  const Result<std::string> record = containers::ReadFile(folder / kLinkRecord);
  if (record.ok()) return std::ranges::count(Split(*record, '\n'), RecordLine(name, target)) > 0;
  // Earlier versions kept no record, and always created the three files together.
  std::error_code error;
  return fs::read_symlink(folder / kEtcd, error).filename().string().starts_with("kubeproof");
}

// Refuses to replace a link of the user, and records the links before any of them changes. It writes nothing if no
// link changes, because the directory may be read-only.
Status ClaimLinks(const fs::path& folder, const std::map<std::string, Asset>& content) {
  std::string lines;
  bool changes = false;
  for (const auto& [name, asset] : content) {
    std::error_code error;
    const std::string present = fs::read_symlink(folder / name, error);
    if (!asset.target.empty()) lines += RecordLine(name, asset.target) + "\n";
    if (present == asset.target) continue;
    changes = true;
    if (present.empty()) continue;
    if (!IsOwnLink(folder, name, present)) {
      return {Code::kPermissionDenied,
              (folder / name).string() + " is a symbolic link to " + present + " that kubeproof did not create"};
    }
    lines += RecordLine(name, present) + "\n";  // for a process that runs at the same time
  }
  if (!changes) return Status::Ok();
  std::ofstream record(folder / kLinkRecord, std::ios::app);
  record << lines << std::flush;
  return record ? Status::Ok() : containers::SystemError("write " + (folder / kLinkRecord).string());
}

}  // namespace

std::map<std::string, Asset> ContentOf(const Assets& assets) {
  std::map<std::string, Asset> content;
  content[std::string(kEtcd)].target = assets.program;
  // This program says that there is none, or finds the one that was installed since.
  content[std::string(kKubectl)].target = assets.kubectl.empty() ? assets.program : assets.kubectl;
  Asset& server = content[std::string(kKubeApiserver)];
  (assets.flags.empty() ? server.target : server.script) = assets.flags.empty() ? assets.program : ScriptOf(assets);
  return content;
}

std::string AssetsFolder(const std::string& data, const Assets& assets, std::string_view version) {
  Sha256Stream digest;
  digest.Add(assets.program);
  for (const std::string& flag : assets.flags) digest.Add('\0' + flag);
  const std::string name = std::string(version) + "-linux-" + kArchitecture;
  return fs::path(data) / "envtest" / HexEncode(digest.Finish()).substr(0, 8) / "k8s" / name;
}

Status MakeAssets(const std::string& folder, const Assets& assets) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (error) return Refused(folder, error);
  std::map<std::string, Asset> content = ContentOf(assets);
  // This directory may be on PATH, and the link must not point to itself.
  if (fs::equivalent(fs::path(folder) / kKubectl, assets.kubectl, error)) content.erase(std::string(kKubectl));
  if (Status claimed = ClaimLinks(folder, content); !claimed.ok()) return claimed;
  for (const auto& [name, asset] : content) {
    const fs::path path = fs::path(folder) / name;
    if (Status kept = KeepOriginal(path); !kept.ok()) return kept;
    Status made = asset.script.empty() ? Link(path, asset.target) : Write(path, asset.script);
    if (!made.ok()) return made;
  }
  return Status::Ok();
}

std::string LastingPath(std::string_view called, std::string_view path, const std::string& program) {
  std::vector<fs::path> candidates;
  if (called.find('/') != called.npos) {
    candidates.emplace_back(called);
  } else {
    for (const std::string_view folder : Split(path, ':')) {
      if (!folder.empty()) candidates.push_back(fs::path(folder) / called);
    }
  }
  std::error_code error;
  for (const fs::path& candidate : candidates) {
    if (!fs::exists(candidate, error)) continue;
    const std::string found = fs::absolute(candidate, error).lexically_normal();
    const bool lasts = !found.starts_with("/proc/") && fs::equivalent(found, program, error);
    return lasts ? found : program;
  }
  return program;
}

}  // namespace kp::cli
