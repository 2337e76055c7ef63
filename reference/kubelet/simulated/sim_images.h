// The images of a simulated node. They have names and nothing else.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "reference/kubelet/runtime/images.h"
#include "reference/runtime/env.h"

namespace kp::kubelet {

class SimImages {
 public:
  explicit SimImages(runtime::Env& env) : env_(env) {}

  // Images outlive the kubelet, in a file of this folder. Without one they do not.
  void KeepIn(const std::string& folder);

  // Rejects only a repository with capital letters.
  static Status CheckName(const std::string& image);
  bool Has(const std::string& image) const { return since_.contains(image); }
  std::vector<NodeImage> List() const;
  int64_t Bytes() const;
  // Images whose name says "missing" cannot be pulled.
  void Pull(const std::string& image, Completion<Status> done);
  void RemoveUnused(const std::set<std::string>& used, runtime::Task done);

 private:
  void Save(Completion<Status> done);

  runtime::Env& env_;
  std::string file_;
  std::map<std::string, Time> since_;
  Alive alive_;
};

}  // namespace kp::kubelet
