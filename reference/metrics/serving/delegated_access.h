// Asks the API server who sent a request to another component, and whether they may have what they ask for.
// Source: k8s.io/apiserver v0.37.0 pkg/server/options, DelegatingAuthenticationOptions and
// DelegatingAuthorizationOptions. Unlike there, answers are not cached.
#pragma once

#include <string>

#include "reference/client/kube.h"

namespace kp::metrics {

class DelegatedAccess {
 public:
  // Without `authentication`, all who show no certificate are anonymous. Without `authorization`, only the group
  // system:masters is let in.
  DelegatedAccess(client::KubeClient* authentication, client::KubeClient* authorization)
      : authentication_(authentication), authorization_(authorization) {}

  // `wanted` is the spec of a SubjectAccessReview without its user. `done` gets success, 401, 403, or 500 when the API
  // server gives no answer. It may be called at once.
  void Check(const transport::HttpRequest& request, const api::Value& wanted, Completion<api::ApiStatus> done);

 private:
  // `user` is a UserInfo.
  void Authorize(const api::Value& user, const api::Value& wanted, const Completion<api::ApiStatus>& done);

  client::KubeClient* authentication_;
  client::KubeClient* authorization_;
  Alive alive_;
};

// For `wanted`: to read a path, and to read the metrics of a node's kubelet.
api::Value ReadingPath(const std::string& path);
api::Value ReadingNodeMetrics(const std::string& node);

}  // namespace kp::metrics
