// What CNI plugins have done for the pods of a node. Every ADD is followed by a DEL: also one that failed, and one of
// an earlier kubelet, for each is on disk before it begins. The calls for one pod come one after the other.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "reference/containers/kernel/files.h"
#include "reference/containers/network/cni_network.h"
#include "reference/containers/network/cni_plugin.h"

namespace kp::containers {

class CniAttachments {
 public:
  // Reads what an earlier kubelet has left in `folder`. Plugins run in `node_network`.
  CniAttachments(runtime::Env& env, std::string folder, std::string node_network,
                 std::vector<std::string> plugin_folders);

  // Before the pod's sandbox is made. `arguments` are for CNI_ARGS.
  Status Plan(const std::string& pod, std::string arguments, std::vector<CniAttachment> attachments);
  // Keeps the pod's network namespace at this path until its plugins have left it.
  Status Hold(const std::string& pod, const std::string& network);
  // Stops at the first error. Delete must follow that, and must not come before `done`.
  void Add(const std::string& pod, Completion<Status> done);
  // `done` follows the first attempt. What fails in it is logged, and tried again until it succeeds.
  void Delete(const std::string& pod, runtime::Task done);

  std::vector<std::string> pods() const;
  // Null unless all of them were added.
  const std::vector<CniAttachment>* Find(const std::string& pod) const;

 private:
  struct Pod {
    std::string arguments;
    std::vector<CniAttachment> attachments;
    size_t begun = 0;  // the first so many need a DEL
    Fd network;
    bool is_deleting = false;  // an attempt is under way
    std::vector<runtime::Task> waiting;
    Duration pause = 1s;  // before the next attempt
  };

  std::string FileOf(const std::string& pod) const { return folder_ + "/" + pod; }
  Status Save(const std::string& id) const;
  void Call(const std::string& command, const std::string& id, size_t index, size_t place, const api::Value& previous,
            Completion<Result<api::Value>> done);
  void AddNext(const std::string& id, size_t place, const api::Value& previous, const Completion<Status>& done);
  // Of the first `attachments`, the last one has so many `plugins` to go.
  void DeleteNext(const std::string& id, size_t attachments, size_t plugins);
  void DeleteLastOf(const std::string& id, size_t attachments);
  void EndAttempt(const std::string& id);

  runtime::Env& env_;
  const std::string folder_;
  const std::string node_network_;
  const std::vector<std::string> plugin_folders_;
  std::map<std::string, Pod> pods_;  // by the id of the sandbox
  Alive alive_;
};

}  // namespace kp::containers
