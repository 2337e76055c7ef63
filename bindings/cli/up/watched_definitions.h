// The CustomResourceDefinitions in a folder, applied to a cluster at its start and whenever their files change.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reference/api/value.h"
#include "reference/client/kube.h"
#include "reference/runtime/env.h"

namespace kp::cli {

class WatchedDefinitions {
 public:
  using Tell = std::function<void(const std::string& line)>;

  // `folder` may also be a file. It is searched with all folders below it.
  WatchedDefinitions(runtime::Env& env, client::KubeClient& client, std::string folder, Tell tell);

  // Whether all definitions that were found at first are served, or were refused.
  bool ready() const { return looked_ && waiting_ == 0; }

 private:
  // When and how long a file was written last: enough to know that it is another one.
  using Stamp = std::pair<int64_t, uint64_t>;

  void Look();
  void Read(const std::string& path);
  void Apply(const std::string& path, const api::Value& definition);
  void Await(const std::string& path, const std::string& name, int times);
  void Done(const std::string& line);
  // The cluster may answer after this object has gone.
  template <typename Callback>
  auto WhileHere(Callback callback) {
    return [here = std::weak_ptr<char>(here_), callback = std::move(callback)](const auto&... arguments) {
      if (!here.expired()) callback(arguments...);
    };
  }

  runtime::Env& env_;
  client::KubeClient& client_;
  const std::string folder_;
  const Tell tell_;
  std::map<std::string, Stamp> seen_;          // at the last look
  std::map<std::string, Stamp> read_;          // as each file was when it was read
  std::map<std::string, api::Value> applied_;  // by name
  int waiting_ = 0;
  bool looked_ = false;
  std::shared_ptr<char> here_ = std::make_shared<char>();
};

}  // namespace kp::cli
