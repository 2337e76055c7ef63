// What the parts of the runtime over CRI share.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "reference/containers/cri/calls.h"
#include "reference/containers/cri/cgroup_driver.h"
#include "reference/containers/cri/configs.h"
#include "reference/containers/cri/pod_files.h"
#include "reference/containers/runtime/image_garbage.h"
#include "reference/kubelet/runtime/containers.h"
#include "reference/runtime/env.h"

namespace kp::containers {

struct CriOptions {
  std::string endpoint;  // "unix:///run/containerd/containerd.sock"
  std::string folder;    // the node's own: volumes and logs
  std::string node;      // kubelets that share a runtime leave each other's pods alone
  std::string node_ip = "127.0.0.1";
  std::string network;              // path of the node's network namespace; "": the caller's
  std::string memory = "/dev/shm";  // a file system in memory
  ImageGarbageOptions garbage;
};

struct CriPod {
  kubelet::SandboxConfig config;
  std::string address;
  uint32_t attempt = 0;
  int64_t first_look = 0;  // what began before does not know it
};

struct CriContainer {
  std::string sandbox;
  std::string name;
  std::string log;  // its path; the termination message lies beside it
  bool message_from_log = false;
  bool running = true;
  int64_t first_look = 0;
  std::string image = {};  // by its digest
};

// What is known of the runtime, and of what runs there.
struct CriState {
  std::string version = "cri://unknown";
  CgroupDriver driver = CgroupDriver::kFiles;
  std::set<std::string> recursive_handlers;        // those with recursive read-only mounts; "" is the default one
  int64_t looks = 0;                               // at what becomes of pods and containers, so far
  std::map<std::string, CriPod> pods;              // by id of the sandbox
  std::map<std::string, CriContainer> containers;  // by id
  std::map<std::string, uint32_t> attempts;        // of sandboxes, by the pod's uid
};

struct CriContext {
  runtime::Env& env;
  const CriOptions& options;
  CriCalls& calls;
  const PodFiles& files;
  CriState& state;

  // For all pods or containers of this node.
  template <typename ListRequest>
  ListRequest OfThisNode() const {
    ListRequest request;
    (*request.mutable_filter()->mutable_label_selector())[kNodeLabel] = options.node;
    return request;
  }
  void Warn(const std::string& message) const { env.Log(runtime::Severity::kWarning, "containers", message); }
};

}  // namespace kp::containers
