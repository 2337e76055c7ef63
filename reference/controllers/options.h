// What the flags of kube-controller-manager tell its controllers.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/base/time_zone.h"
#include "reference/controllers/autoscaler/pod_groups.h"
#include "reference/controllers/nodes/zone_evictions.h"
#include "reference/wire/certificates.h"
#include "reference/wire/jwt.h"

namespace kp::controllers {

struct NodeLifecycleOptions {
  Duration monitor_period = 5s;         // --node-monitor-period
  Duration grace_period = 50s;          // --node-monitor-grace-period
  Duration startup_grace_period = 60s;  // of nodes that have never reported
  EvictionRates evictions = {};
};

// The flags that begin with --horizontal-pod-autoscaler-.
struct AutoscalerOptions {
  Duration sync_period = 15s;
  Duration downscale_stabilization = 5min;  // of autoscalers that name no window
  double tolerance = 0.1;
  StartPeriods start_periods = {};
};

struct CertificateOptions {
  // By which each signer signs, from --cluster-signing-cert-file and the like; others leave requests alone.
  std::map<std::string, wire::Credential> authorities = {};
  Duration longest = 365 * 24h;  // --cluster-signing-duration
};

struct Cloud;

// Of the cloud controller manager.
struct CloudOptions {
  std::function<std::shared_ptr<const Cloud>()> state = {};  // as it is now
  Duration monitor_period = 5s;                              // --node-monitor-period
  Duration address_period = 5min;                            // --node-status-update-frequency
  bool routes = true;                                        // --configure-cloud-routes
};

// The size of the pod subnet that each node gets.
inline constexpr int kNodeSubnetPrefix = 24;
inline constexpr int kNodeIpv6SubnetPrefix = 64;

struct ControllerOptions {
  // The certificate that every namespace is given, from --root-ca-file; "" for none.
  std::string root_ca_pem = {};
  // Signs lasting tokens of ServiceAccounts, by --service-account-private-key-file; null: nobody gets one.
  std::shared_ptr<const wire::JwtSigner> token_signer = nullptr;
  // --cluster-cidr: a range of IPv4 addresses that holds at least one subnet of a node.
  std::string cluster_cidr = "10.244.0.0/16";  // or one range of each family, with a comma between them
  NodeLifecycleOptions node_lifecycle = {};
  AutoscalerOptions autoscaler = {};
  CertificateOptions certificates = {};
  CloudOptions cloud = {};
  // The zone of this process, whose clocks a CronJob without a timeZone goes by.
  TimeZone time_zone = TimeZone::Utc();
  // --terminated-pod-gc-threshold: so many pods that have ended may stay. 0 for any number.
  int ended_pods = 12500;
  // --csi-driver: sockets of storage drivers that have no sidecar containers, "unix:///run/csi.sock".
  std::vector<std::string> csi_drivers = {};
};

}  // namespace kp::controllers
