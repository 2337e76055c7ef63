// The state of nodes, pods and Deployments as metrics: those of kube-state-metrics that alerts about workloads need.
// Source: https://github.com/kubernetes/kube-state-metrics, docs/metrics.
#pragma once

#include <memory>

#include "reference/client/informer.h"
#include "reference/metrics/page.h"

namespace kp::metrics {

class ObjectStates {
 public:
  static Result<std::unique_ptr<ObjectStates>> Create(runtime::Env& env, const client::KubeClientOptions& client);
  ObjectStates(runtime::Env& env, std::unique_ptr<client::KubeClient> client);

  void WriteMetrics(Page& page) const;

 private:
  std::unique_ptr<client::KubeClient> client_;
  client::Informer nodes_;
  client::Informer pods_;
  client::Informer deployments_;
};

}  // namespace kp::metrics
