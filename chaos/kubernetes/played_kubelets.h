// The kubelets of the trials' nodes. They start every pod at once and end it when it is deleted, but run nothing.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "chaos/kubernetes/calls.h"

namespace kp::hunt {

class PlayedKubelets {
 public:
  PlayedKubelets(runtime::Env& env, Calls& calls) : env_(env), calls_(calls), heartbeat_(env) { Beat(); }

  void AddNode(const std::string& name, int64_t capacity);
  void RemoveNode(const std::string& name);
  // The node sends no more heartbeats, and reports no more pods.
  void Silence(const std::string& name) { nodes_.erase(name); }

  void OnPod(const api::Value& pod);
  // `state` is Ready, Unready, Succeeded or Failed. A report that no kubelet could make is left out.
  void Report(const api::Value& pod, std::string_view state);

 private:
  void Beat();
  void WriteStatus(const api::Value& pod, std::string_view state);

  runtime::Env& env_;
  Calls& calls_;
  runtime::Timer heartbeat_;
  std::set<std::string> nodes_;
  std::set<std::string> started_;  // UIDs
  std::set<std::string> ended_;
  std::set<std::string> deleted_;
  int addresses_ = 0;
};

std::string PathOfPod(const api::Value& pod);

}  // namespace kp::hunt
