// What a kubelet is told about its node, its cluster and itself.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/client/kube.h"
#include "reference/kubelet/csi/csi_options.h"
#include "reference/kubelet/devices/cdi.h"
#include "reference/kubelet/eviction/thresholds.h"
#include "reference/kubelet/node_status.h"
#include "reference/kubelet/pods/resolver_config.h"
#include "reference/kubelet/server/server.h"
#include "reference/wire/pod_credentials.h"

namespace kp::kubelet {

struct KubeletOptions {
  client::KubeClientOptions client;
  NodeOptions node;
  ServerOptions server;
  ResolverOptions resolver;
  CsiOptions csi;
  EvictionOptions eviction;
  Duration lease_period = 10s;
  Duration status_period = 5min;  // an unchanged status is written again after this
  Duration mend_period = 10s;     // one that others have changed, at the latest after this
  Duration poll_period = 5s;      // while the watch is lost
  // A pod whose containers are starting is reported once they run, or after this time: one write instead of two.
  Duration start_report_delay{};
  std::string manifest_folder;  // of static pods; "": there are none
  bool only_warnings = false;   // there are no events of what went as it should
  // Where profiles of system calls lie that pods name.
  std::string seccomp_folder = "/var/lib/kubelet/seccomp";
  std::vector<std::string> allowed_sysctls;  // that pods may set beside the safe ones: "net.core.*"
  bool stand_ins = false;                    // images that are not here are not pulled: see pods/stand_in.h
  std::vector<std::string> cdi_folders = kCdiFolders;
  // Called with a pod and its new address, before its first container: its network lets through only what policies
  // allow once `then` is called. None: there is nothing to wait for.
  std::function<void(const api::Value& pod, std::function<void()> then)> isolate;
  // Changes a pod before it is run. Null: pods run as they are.
  std::function<api::Value(const api::Value& pod)> adapt;
  // Makes the keys of pods, of the types that their volumes name.
  std::function<Result<std::string>(std::string_view type)> make_pod_key = wire::MakeKeyOf;
};

}  // namespace kp::kubelet
