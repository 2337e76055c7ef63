// One of the clusters on which objects are placed.
//
// Objects carry the UID of their Placement in an annotation. Others of the same name are neither changed nor deleted.
#pragma once

#include <memory>
#include <string>

#include "reference/client/kube.h"

namespace kp::federation {

inline constexpr std::string_view kOwnerAnnotation = "federation.kubeproof.dev/placement";

class Member {
 public:
  explicit Member(std::unique_ptr<client::KubeClient> client) : client_(std::move(client)) {}

  // Applies the object, and makes its namespace if that is missing. `done` gets it as the cluster has it.
  void Place(const api::Value& object, const client::ObjectDone& done);
  // Begins its deletion. `done` gets null once it is gone, and the object until then.
  void Remove(const api::Value& object, const client::ObjectDone& done);

 private:
  struct Found {
    client::ObjectRef ref;  // without a plural where the cluster has no such kind with namespaces
    api::Value present;     // null when there is none
  };
  // Errors go to `done`.
  void Find(const api::Value& object, const client::ObjectDone& done, const std::function<void(const Found&)>& then);
  void Apply(const client::ObjectRef& ref, const api::Value& object, const client::ObjectDone& done);

  std::unique_ptr<client::KubeClient> client_;
  Alive alive_;
};

}  // namespace kp::federation
