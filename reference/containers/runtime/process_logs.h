// The logs of the embedded runtime's containers, below the node's own folder.
#pragma once

#include <string>

#include "reference/base/strings.h"
#include "reference/kubelet/runtime/logs.h"
#include "reference/runtime/env.h"

namespace kp::containers {

class ProcessLogs : public kubelet::LogService {
 public:
  ProcessLogs(runtime::Env& env, const std::string& node_folder) : env_(env), folder_(node_folder + "/logs") {}

  // Those of all runs of the container.
  std::string FolderOf(const std::string& pod_uid, const std::string& container) const {
    return folder_ + "/" + pod_uid + "/" + container;
  }
  std::string FileOf(const std::string& pod_uid, const std::string& container, int64_t attempt) const {
    return FolderOf(pod_uid, container) + "/" + std::to_string(attempt) + ".log";
  }

  Result<std::string> LogPath(const std::string& pod_uid, const std::string& container, int64_t attempt) override {
    std::string path = FileOf(pod_uid, container, attempt);
    if (env_.disk().Exists(path)) return path;
    return Status(Code::kNotFound, "no log of container " + Quote(container));
  }

 private:
  runtime::Env& env_;
  std::string folder_;
};

}  // namespace kp::containers
