// Federation: follows the Placements of one cluster, the hub, places their objects on member clusters, and gathers what
// these report. Each member is visited on its own, so one that does not answer delays no other.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "reference/addons/federation/member.h"
#include "reference/addons/federation/placement.h"
#include "reference/client/informer.h"
#include "reference/client/work_queue.h"

namespace kp::federation {

struct FederationOptions {
  client::KubeClientOptions hub;
  std::map<std::string, client::KubeClientOptions> members;  // by the names that Placements use
  Duration sync_period = 10s;                                // between two visits, while the Placement stays the same
};

class Federation {
 public:
  static Result<std::unique_ptr<Federation>> Create(runtime::Env& env, const FederationOptions& options);
  Federation(runtime::Env& env, std::unique_ptr<client::KubeClient> hub, Duration sync_period);

 private:
  // Of one Placement.
  struct Progress {
    std::string uid;
    Outcomes outcomes;
    std::set<std::string> visiting;
    std::map<std::string, Time> next_visits;
    bool is_writing = false;  // to the hub
  };

  void DefineKind();
  void Work();
  void Reconcile(const std::string& key);
  void VisitIfDue(const std::string& key, const api::Value& placement, const std::string& cluster);
  void Write(const std::string& key, const api::Value& placement, const std::string& subresource);

  runtime::Env& env_;
  std::unique_ptr<client::KubeClient> hub_;
  Duration sync_period_;
  std::map<std::string, Member> members_;
  client::Informer placements_;
  client::WorkQueue queue_;
  std::map<std::string, Progress> progress_;  // by key
  Alive alive_;
};

}  // namespace kp::federation
