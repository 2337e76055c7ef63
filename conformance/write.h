// A request by which a test has changed the cluster, or has tried to.
#pragma once

#include <string>

#include "reference/client/kube.h"

namespace kp::conformance {

struct Write {
  std::string method;
  std::string target;
  client::ObjectRef ref = {};  // empty for a raw request
  api::Value body = {};
  bool is_apply = false;
  std::string flags = {};          // of kubectl, for a patch
  std::string user = {};           // "" for the kubeconfig's own
  std::string refusal = {};        // the server's error
  client::ObjectRef created = {};  // without a name unless the request has stored a new object
  bool is_gone = false;            // it has removed its object
};

Write WriteOf(std::string method, const client::ObjectRef& ref, api::Value body, const client::WriteOptions& options);
Write PatchOf(const client::ObjectRef& ref, client::PatchType type, api::Value body,
              const client::WriteOptions& options);
Write DeletionOf(const client::ObjectRef& ref, const client::DeleteOptions& options);

}  // namespace kp::conformance
