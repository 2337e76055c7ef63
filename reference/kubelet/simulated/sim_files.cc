#include "reference/kubelet/simulated/sim_files.h"

#include <algorithm>
#include <utility>

namespace kp::kubelet {
namespace {

constexpr unsigned kLinkMode = 0120777;

// What lies below `folder`, in a container that is ordered by paths.
template <typename Paths>
auto Below(Paths& paths, const std::string& prefix, const auto& path_of) {
  const auto first = paths.lower_bound(prefix);
  auto last = first;
  while (last != paths.end() && path_of(*last).starts_with(prefix)) ++last;
  return std::pair(first, last);
}

}  // namespace

bool SimFiles::HasFolder(const std::string& path) const {
  const auto below = files_.lower_bound(path + "/");
  return folders_.contains(path) || (below != files_.end() && below->first.starts_with(path + "/"));
}

const std::string* SimFiles::Read(const std::string& path) const {
  const auto file = files_.find(path);
  return file == files_.end() ? nullptr : file->second.content.get();
}

void SimFiles::Write(const std::string& path, std::string content) {
  files_[path].content = Shared(std::move(content));
}

void SimFiles::Write(const std::string& path, VolumeFile file) {
  files_[path] = {Shared(std::move(file.content)), file.mode, file.group, file.user};
}

VolumeFile SimFiles::About(const std::string& path) const {
  const auto file = files_.find(path);
  if (file == files_.end()) return {};
  return {.content = "", .mode = file->second.mode, .group = file->second.group, .user = file->second.user};
}

bool SimFiles::MayRead(const std::string& path, const Security& who) const {
  constexpr unsigned kReadableByGroup = 0040;
  constexpr unsigned kReadableByAll = 0004;
  const VolumeFile about = About(path);
  if ((about.mode & kReadableByAll) != 0 || who.user.value_or(0) == 0) return true;
  return (about.mode & kReadableByGroup) != 0 && about.group &&
         std::ranges::find(who.groups, *about.group) != who.groups.end();
}

void SimFiles::Link(const std::string& path, std::string target) {
  Write(path, VolumeFile{.content = std::move(target), .mode = kLinkMode});
}

std::optional<std::string> SimFiles::LinkTargetAt(const std::string& path) const {
  if (!HasFile(path) && !HasFolder(path)) return std::nullopt;
  return About(path).mode == kLinkMode ? *Read(path) : "";
}

void SimFiles::GiveToGroup(const std::string& folder, int64_t group) {
  const auto files = Below(files_, folder + "/", [](const auto& file) -> const std::string& { return file.first; });
  for (auto file = files.first; file != files.second; ++file) {
    file->second.group = group;
    file->second.mode |= 0660U;
  }
}

void SimFiles::Remove(const std::string& folder) {
  folders_.erase(folder);
  const auto folders =
      Below(folders_, folder + "/", [](const std::string& path) -> const std::string& { return path; });
  folders_.erase(folders.first, folders.second);
  const auto files = Below(files_, folder + "/", [](const auto& file) -> const std::string& { return file.first; });
  files_.erase(files.first, files.second);
}

int64_t SimFiles::BytesIn(const std::string& folder) const {
  const auto files = Below(files_, folder + "/", [](const auto& file) -> const std::string& { return file.first; });
  int64_t bytes = 0;
  for (auto file = files.first; file != files.second; ++file) {
    bytes += static_cast<int64_t>(file->second.content->size());
  }
  return bytes;
}

}  // namespace kp::kubelet
