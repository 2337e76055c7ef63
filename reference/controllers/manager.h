// kube-controller-manager and cloud-controller-manager: the controllers of one process, active while it holds the
// lease.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "reference/client/leader_election.h"
#include "reference/controllers/framework/aggregated_discovery.h"
#include "reference/controllers/framework/runner.h"
#include "reference/controllers/options.h"
#include "reference/metrics/page.h"

namespace kp::controllers {

struct ManagerOptions : ControllerOptions {
  client::KubeClientOptions client;
  std::string identity;  // in the lease; unique per process
  bool leader_elect = true;
  // As --controllers: names, "*" for all that are on by default, "-name" for all but that one.
  std::vector<std::string> controllers = {"*"};
};

// What a program runs.
struct ControllerSet {
  std::string program;  // "kube-controller-manager", as its lease is called
  std::vector<std::unique_ptr<Controller> (*)(const ControllerOptions& options)> controllers;
};
const ControllerSet& KubeControllers();
const ControllerSet& CloudControllers();

// The names that `controllers` may hold.
std::vector<std::string> ControllerNames(const ControllerSet& set = KubeControllers());

class Manager {
 public:
  // kInvalidArgument for an unknown controller name, a bad range or bad client options.
  static Result<std::unique_ptr<Manager>> Create(runtime::Env& env, const ManagerOptions& options,
                                                 const ControllerSet& set = KubeControllers());
  ~Manager();

  bool leading() const { return informers_ != nullptr; }
  // All controllers have nothing to do.
  bool Idle() const;
  void WriteMetrics(metrics::Page& page) const;

 private:
  Manager(runtime::Env& env, const ManagerOptions& options, const ControllerSet& set,
          std::unique_ptr<client::KubeClient> client);
  void Lead();
  void FollowCustomKinds();
  void Follow(const client::Resource& resource);

  runtime::Env& env_;
  ManagerOptions options_;
  const ControllerSet& set_;
  std::unique_ptr<client::KubeClient> client_;
  std::unique_ptr<client::LeaderElector> elector_;
  std::unique_ptr<Informers> informers_;
  std::vector<std::unique_ptr<ControllerRunner>> runners_;
  std::unique_ptr<AggregatedDiscovery> discovery_;
  Alive alive_;
};

}  // namespace kp::controllers
