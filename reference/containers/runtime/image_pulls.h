// The images that a node has fetched from registries: a store of its own beside those that the user fills.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/base/completion.h"
#include "reference/containers/runtime/pull_process.h"
#include "reference/runtime/env.h"

namespace kp::containers {

class ImagePulls {
 public:
  ImagePulls(runtime::Env& env, PullSettings settings) : env_(env), settings_(std::move(settings)) {}

  const std::string& store() const { return settings_.store; }
  bool busy() const { return !pulls_.empty(); }
  // Makes the store have what the registry has under this name now. `logins` are Docker configurations. Callers who
  // want the same at the same time share one download.
  void Pull(const std::string& image, const std::vector<std::string>& logins, Completion<Status> done);

 private:
  struct Download {
    std::unique_ptr<PullProcess> process;
    std::vector<Completion<Status>> waiting;
  };

  void Await(const std::string& key);

  runtime::Env& env_;
  PullSettings settings_;
  std::map<std::string, Download> pulls_;  // by image and login
  Alive alive_;
};

}  // namespace kp::containers
