// One local copy of a kind for many who each want a few of its objects: the kubelets of a process with a thousand
// nodes, who would else have a watch each for the pods that are bound to them.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "reference/base/text_hash.h"
#include "reference/client/informer.h"

namespace kp::client {

class SharedWatch {
 public:
  // By what the sharers choose: a field of field selectors ("spec.nodeName"), or "" for the namespace.
  SharedWatch(runtime::Env& env, KubeClient& client, const Resource& resource, std::string field);
  ~SharedWatch();

  const Informer& all() const { return informer_; }
  // Told of each change, after the sharers. Before the Env goes on.
  void OnChange(Informer::Handler handler) { informer_.AddHandler(std::move(handler)); }
  // An object that those who choose by namespace may read here; null for others. They read and never write.
  const api::Value& Known(const ObjectRef& ref) const;

  // The group of objects that a request for a collection is for; nothing when it is for others than one group.
  std::optional<std::string> GroupIn(const ObjectRef& ref, const std::string& label_selector,
                                     const std::string& field_selector) const;
  // Answers once the copy is there.
  void List(const std::string& group, ObjectDone done);
  // From the last answer to List on, within which it is to be called. It does not end.
  std::unique_ptr<KubeWatch> Watch(const std::string& group, KubeWatchHandler* handler);

 private:
  class Sharer;
  struct Group {
    Informer::Objects objects;
    std::set<Sharer*> sharers;
  };

  std::string GroupOf(const api::Value& object) const;
  void Share(const api::Value& old, const api::Value& now);
  static void Tell(const Group& group, EventType type, const api::Value& object);
  api::Value Answer(const std::string& group) const;

  std::string field_;
  std::vector<std::string> path_;  // of the field
  TextMap<Group> groups_;
  std::vector<std::function<void()>> waiting_;  // for the copy
  Informer informer_;
};

// A client of the same server that takes from `shared` what is there. All outlive it.
std::unique_ptr<KubeClient> ShareWatches(runtime::Env& env, KubeClient& client, std::vector<SharedWatch*> shared);

}  // namespace kp::client
