#include "reference/containers/runtime/log_links.h"

#include <filesystem>

#include "reference/containers/kernel/files.h"

namespace kp::containers {

Status LinkLog(const std::string& links_folder, const PodSpec& pod, const std::string& container, const std::string& id,
               const std::string& log_path) {
  constexpr size_t kLongestStem = 251;  // a file's name has at most 255 bytes
  const std::filesystem::path log = std::filesystem::absolute(log_path);
  RemoveDeadLogLinks(links_folder, log.parent_path());
  const std::string stem = pod.name + "_" + pod.ns + "_" + container + "-" + id;
  const std::string link = links_folder + "/" + stem.substr(0, kLongestStem) + ".log";
  std::error_code error;
  std::filesystem::create_directories(links_folder, error);
  if (!error) std::filesystem::create_symlink(log, link, error);
  return error ? Status(Code::kUnavailable, "link " + link + ": " + error.message()) : Status::Ok();
}

void RemoveDeadLogLinks(const std::string& links_folder, const std::string& log_folder) {
  const std::string prefix = std::filesystem::absolute(log_folder).string() + "/";
  for (const std::string& name : NamesIn(links_folder)) {
    const std::filesystem::path link = std::filesystem::path(links_folder) / name;
    std::error_code ignored;  // what is no link has no target
    const bool leads_there = std::filesystem::read_symlink(link, ignored).string().starts_with(prefix);
    if (leads_there && !std::filesystem::exists(link, ignored)) std::filesystem::remove(link, ignored);
  }
}

}  // namespace kp::containers
