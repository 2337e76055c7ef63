// Fetches an image from its registry into a store: what `kubeproof image pull` does, which kubelets start as well.
//
// It blocks while it unpacks, so it wants a process of its own.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/containers/images/image_store.h"
#include "reference/containers/kernel/files.h"
#include "reference/containers/registry/puller.h"

namespace kp::containers {

struct ImagePullOptions {
  std::string store;          // the folder of an ImageStore
  std::string image;          // by its name
  std::string docker_config;  // logins, as AccessTo takes them
  std::string ca_file;        // as AccessFiles have it
  std::string host_folders;   // as AccessFiles have them
  ProxyOf proxy = {};
  OnUnverified on_unverified = {};  // as AccessFiles have it
  std::string login_from = {};      // replaces that of FetchOptions, unless it is empty
};

class ImagePull {
 public:
  ImagePull(runtime::Env& env, ImagePullOptions options);

  void Start(Completion<Status> done);  // once

 private:
  Status Prepare();
  void Try();
  void OnOutcome(const Result<Puller::Outcome>& outcome);
  Status Import();

  runtime::Env& env_;
  ImagePullOptions options_;
  ImageStore store_;
  std::string folder_;  // of the download
  Fd turn_;             // locked: one image comes into a store at a time
  ImageReference image_;
  std::vector<std::vector<RegistryServer>> ways_;  // still to be tried, the next one last
  std::vector<std::string> refusals_;
  std::unique_ptr<Puller> puller_;
  Completion<Status> done_;
  Alive alive_;
};

}  // namespace kp::containers
