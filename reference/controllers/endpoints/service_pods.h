// The pods behind a Service, and the ports on which they serve it.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "reference/api/cidr.h"
#include "reference/api/views/pod.h"
#include "reference/api/views/service.h"
#include "reference/controllers/framework/controller.h"

namespace kp::controllers {

struct ServicePod {
  api::PodView pod;
  // [{name, port, protocol, appProtocol?}]: the Service's ports with targetPort resolved in this pod.
  api::Value ports;
  bool ready = false;  // takes new connections
  bool serving = false;
  bool terminating = false;
  std::string hostname;  // the pod's name below the Service's in DNS, where it has one
};

// Pods that match the selector, have an address and have not ended, in the order of their keys. Nothing when the
// Service has no selector: its endpoints are managed by somebody else.
std::optional<std::vector<ServicePod>> PodsOf(const ClusterView& view, const api::ServiceView& service);

// Those that the Service has endpoints of, the primary one first.
std::vector<api::IpFamily> FamiliesOf(const api::ServiceView& service);
// "" where the pod has none of that family.
std::string AddressOf(const api::PodView& pod, api::IpFamily family);

// Wakes the Services that select a pod, before or after the change.
void WakeServicesOfPod(const Change& change, const ClusterView& view, Keys& keys);

// When the change happened that makes the endpoints of a Service change, as far as the API shows it. `told` has the
// uids of the pods that they held, and whether each was ready; nothing: they are the first. "": it is not known.
// Source: k8s.io/endpointslice/util/trigger_time_tracker.go.
using ToldPods = std::map<std::string, bool>;
std::string ChangeTime(const api::ServiceView& service, const std::vector<ServicePod>& pods,
                       const std::optional<ToldPods>& told);
// Endpoints say it in an annotation, by which clients measure how long changes take to reach the nodes.
api::Value WithChangeTime(const api::Value& endpoints, const std::string& time);

// What endpoints say about the pod behind them.
api::Value TargetRefTo(const api::PodView& pod);

}  // namespace kp::controllers
