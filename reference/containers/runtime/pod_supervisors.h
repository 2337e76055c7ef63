// The pods that run on a node: each has a supervisor process, which runs its containers and outlives the kubelet.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "reference/containers/network/node_network.h"
#include "reference/containers/runtime/pod_link.h"
#include "reference/kubelet/runtime/containers.h"
#include "reference/runtime/env.h"

namespace kp::containers {

class PodSupervisors {
 public:
  PodSupervisors(runtime::Env& env, const std::string& node_folder, NodeNetwork& network)
      : env_(env), folder_(node_folder), network_(network) {}
  // Makes the folder have what Run needs.
  static Status Install(const std::string& node_folder);

  void OnExit(std::function<void(const kubelet::ContainerExit&)> on_exit) { on_exit_ = std::move(on_exit); }
  void OnLost(std::function<void(const std::string& pod)> on_lost) { on_lost_ = std::move(on_lost); }
  // Finds the pods of an earlier kubelet, by their folders.
  void Recover(Completion<std::vector<kubelet::FoundPod>> done);

  // Starts a supervisor. The pod gets an address, unless it is on the node's network or names no bridge. `files`
  // are for its folder, by name.
  void Run(PodSpec pod, const std::map<std::string, std::string>& files, Completion<Result<kubelet::Sandbox>> done);
  // Those that others have given a pod.
  Status SetAddresses(const kubelet::Sandbox& sandbox);
  void Remove(const std::string& pod, Completion<Status> done);
  void Start(const std::string& pod, ContainerSpec container, Completion<Result<std::string>> done);
  void Stop(const std::string& container, Duration grace);

  // Null when it has gone.
  const PodSpec* Find(const std::string& pod) const;
  const PodSpec* PodOf(const std::string& container) const;
  // Nothing unless the container runs.
  std::optional<kubelet::ContainerUser> UserOf(const std::string& container) const;
  std::string FolderOf(const std::string& pod) const { return folder_ + "/pods/" + pod.substr(0, 12); }
  // The path of its network namespace.
  std::string NetworkOf(const std::string& pod) const;
  std::string SocketOfPod(const std::string& pod) const;
  std::string SocketOfContainer(const std::string& container) const;
  // Where others find what is at `path`: a volume in memory is mounted for the pod alone.
  std::string SeenFromOutside(const std::string& pod_uid, const std::string& path) const;

 private:
  struct Pod {
    PodSpec spec;
    int pid = 0;  // 0: a child of an earlier kubelet
    std::unique_ptr<PodLink> link;
    Completion<Result<PodReport>> on_report;    // empty once it has answered
    std::map<std::string, UserReport> running;  // containers, by id
    std::vector<Completion<Status>> removals;
  };

  void Connect(const std::string& folder, Pod& pod);
  Status Announce(const PodSpec& pod);
  void Release(const PodSpec& pod);
  void OnGone(const std::string& id);
  void Report(std::function<void()> event);
  void Bury(int pid);

  runtime::Env& env_;
  std::string folder_;  // of the node
  NodeNetwork& network_;
  std::map<std::string, Pod> pods_;            // by id
  std::map<std::string, std::string> pod_of_;  // by container
  std::function<void(const kubelet::ContainerExit&)> on_exit_ = [](const kubelet::ContainerExit&) {};
  std::function<void(const std::string&)> on_lost_ = [](const std::string&) {};
  std::optional<std::vector<std::function<void()>>> held_;  // events, while pods are searched for
  Alive alive_;
};

}  // namespace kp::containers
