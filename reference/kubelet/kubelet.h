// kubelet: keeps a Node object and its Lease, and runs the pods that are bound to it.
//
// The way of a pod: pod_watch (the API has it) -> node_pods (the node takes it) -> pods/pod_worker (decides what
// happens) -> runner/pod_runner (does it).
#pragma once

#include <memory>

#include "reference/kubelet/context.h"
#include "reference/kubelet/csi/csi_mounts.h"
#include "reference/kubelet/devices/device_claims.h"
#include "reference/kubelet/eviction/node_eviction.h"
#include "reference/kubelet/node_pods.h"
#include "reference/kubelet/node_reporter.h"
#include "reference/kubelet/pod_lookup.h"
#include "reference/kubelet/pod_watch.h"
#include "reference/kubelet/server/server.h"
#include "reference/kubelet/static_pods.h"
#include "reference/kubelet/volumes/local_storage.h"
#include "reference/wire/certificates.h"

namespace kp::kubelet {

class Kubelet {
 public:
  static Result<std::unique_ptr<Kubelet>> Create(runtime::Env& env, const KubeletOptions& options,
                                                 std::unique_ptr<ContainerRuntime> runtime);
  // The same with a client that is there already; that of the options is not looked at.
  static Result<std::unique_ptr<Kubelet>> Create(runtime::Env& env, const KubeletOptions& options,
                                                 std::unique_ptr<client::KubeClient> client,
                                                 std::unique_ptr<ContainerRuntime> runtime);

  bool registered() const { return !node_.uid().empty(); }

  // For its client, which must have been made here, and for its port.
  Status RenewCertificate(const transport::TlsOptions& tls);
  Status RenewServingCertificate(const wire::Credential& credential);

 private:
  Kubelet(runtime::Env& env, const KubeletOptions& options, std::unique_ptr<client::KubeClient> client,
          std::unique_ptr<ContainerRuntime> runtime);
  Status Serve();
  void OnPod(const api::Value& old, const api::Value& now);
  void OnWatched();

  KubeletOptions options_;
  std::unique_ptr<client::KubeClient> client_;
  std::unique_ptr<ContainerRuntime> runtime_;
  PodEvents events_;
  SourceWatch source_watch_;
  PluginRegistry plugins_;
  CsiMounts csi_;
  SliceWiper slices_;
  DeviceClaims devices_;
  const Context context_;
  PodWatch watch_;
  LocalStorage local_storage_;
  NodeReporter node_;
  NodePods pods_;
  NodeEviction eviction_;
  StaticPods static_pods_;
  PodLookup lookup_;
  std::unique_ptr<Server> server_;  // null: nobody can ask for logs
};

}  // namespace kp::kubelet
