// The claims that pods have for devices. They get theirs when a node is chosen for the first pod that uses them.
// Source: kubernetes pkg/scheduler/framework/plugins/dynamicresources.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/client/informer.h"
#include "reference/scheduler/devices/pod_devices.h"

namespace kp::scheduler {

class DeviceClaims {
 public:
  // `changed`: pods that fitted nowhere may fit now.
  DeviceClaims(runtime::Env& env, client::KubeClient& client, Duration binding_timeout, std::function<void()> changed);

  // `on_progress` runs after each list and each event.
  void Start(const std::function<void()>& on_progress);
  bool synced() const { return claims_.synced() && classes_.synced() && slices_.synced() && taint_rules_.synced(); }

  // Null for a pod without claims.
  std::shared_ptr<const PodDevices> Of(const api::Value& pod) const;

  // Writes into the claims which devices they get on this node, and that the pod uses them. With an error nothing more
  // is written: the pod has to be decided on again. Completes once the binding conditions of all devices are true, and
  // calls `on_wait` first if they are not true yet. kFailedPrecondition says that this wait has failed.
  void Reserve(const api::Value& pod, const PodDevices& devices, const api::Value& node, std::function<void()> on_wait,
               Completion<Status> done);
  // Removes the pod's reservation from its failed claims, and deallocates those that have no other user.
  void ReleaseFailed(const api::Value& pod, const PodDevices& devices);

 private:
  struct Step {
    api::Value claim;
    api::Value allocation;  // null: it has one
  };
  struct Reservation {
    api::Value user;
    std::vector<Step> steps;         // the last one is next
    std::vector<api::Value> claims;  // after their steps; the informer may still have older versions
    std::function<void()> on_wait;
    Completion<Status> done;
  };
  using SharedReservation = std::shared_ptr<Reservation>;

  void OnClaim(const api::Value& old, const api::Value& now);
  void Next(const SharedReservation& reservation);
  void Allocate(const SharedReservation& reservation, const api::Value& claim);
  void Fail(const SharedReservation& reservation, const api::Value& claim, const api::ApiStatus& error);
  void AwaitDevices(const SharedReservation& reservation);
  Result<bool> AreDevicesReady(const Reservation& reservation) const;
  void EndWait(const SharedReservation& reservation, const Status& status);

  runtime::Env& env_;
  client::KubeClient& client_;
  Duration binding_timeout_;
  std::function<void()> changed_;
  client::Informer claims_;
  client::Informer classes_;
  client::Informer slices_;
  client::Informer taint_rules_;
  // What is being written, until the copy of the claims shows it: by the claim's uid.
  std::map<std::string, api::Value> pending_;
  std::vector<SharedReservation> awaiting_devices_;
  Alive alive_;
};

}  // namespace kp::scheduler
