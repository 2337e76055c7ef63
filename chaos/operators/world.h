// All objects of a cluster, of any kind: how hunts and experiments make, change, remove and compare them.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "chaos/operators/state.h"
#include "fixtures/cluster/cluster.h"

namespace kp::chaos {

class World {
 public:
  explicit World(fixtures::Cluster& cluster) : cluster_(cluster) {}

  // Where the object is; all of its kind in its namespace if it has no name. Waits until the kind is served.
  Result<client::ObjectRef> RefTo(const api::Value& object);

  // Creates or changes it, as `kubectl apply --server-side` does.
  Status Apply(const api::Value& object);
  // A missing one is fine.
  Status Delete(const api::Value& object);
  // Null if there is none.
  api::Value Get(const api::Value& object);
  // The object at the path of an API call; null if there is none.
  api::Value At(const std::string& path);

  Result<State> Look();
  // The same as they are, but for what Kubernetes has made for others.
  Result<std::vector<api::Value>> Objects();
  // The latest revision.
  std::string Revision();
  // Of processes that have been killed: who comes next need not wait until they run out.
  void DropLeases();

 private:
  struct Kind {
    std::string base;  // "/apis/apps/v1"
    std::string plural;
    std::string name;  // "Deployment"
    bool namespaced = false;
  };
  struct Answer {
    int status = 0;  // 0: none
    api::Value body;
  };

  Answer Ask(const std::string& method, const std::string& target, const std::string& body = "");
  std::vector<Answer> GetAll(const std::vector<std::string>& targets);
  Result<Kind> KindOf(const api::Value& object);
  Result<std::string> PathOf(const api::Value& object);
  // All that can be listed, but for what changes by itself.
  Result<std::vector<Kind>> Kinds();
  // In the order of their kinds.
  Result<std::vector<std::pair<Kind, api::Value>>> Lists();

  fixtures::Cluster& cluster_;
  std::map<std::pair<std::string, std::string>, Kind> known_;  // by apiVersion and kind
};

}  // namespace kp::chaos
