// Everything that the hunt has seen in the namespace of one trial. The oracles read nothing else.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/time.h"

namespace kp::hunt {

struct Change {
  Time at;
  api::Value before;  // null for a creation
  api::Value after;   // null for a deletion
};

// A write of a component that the API server has refused as invalid, and has not accepted since.
struct Refusal {
  std::string request;  // "PUT jobs/status"
  api::Value status = {};
  int count = 0;
};

struct Observation {
  std::map<std::string, api::Value> objects;  // by UID
  std::vector<Change> changes;
  std::vector<size_t> changes_before_step;
  // Such as "Pod Scheduled", with the number of steps that had begun when it was first reported.
  std::map<std::string, size_t> events;
  std::map<std::string, std::string> garbled_events;  // the messages of those that IsGarbled objects to
  std::map<std::string, Refusal> refusals;            // by method and path
  // The writes of the components since the last step began, such as "PUT jobs/status".
  std::vector<std::pair<Time, std::string>> writes;
  std::set<std::string> written_resources;  // by the components, during the whole trial
  std::set<std::string> own_kinds;          // of the objects that the trial itself has written
  // What no controller is to blame for: "Pod web" for an object that the trial has created, and "controller" if it has
  // changed the controller of an object.
  std::set<std::string> own_writes;
  std::set<std::string> own_statuses;  // the kinds whose status the trial has written
  // The creations whose last attempt was refused, such as that of a pod beyond a quota: the UID of the controller, if
  // there is one, and the resource.
  std::set<std::pair<std::string, std::string>> refused_creations;
  std::map<std::string, api::Value> nodes;  // by name
  std::vector<Change> node_changes;
  Time now;                   // of the last wait
  bool was_relisted = false;  // the watches have begun again, and have repeated the objects
  // A fault has made writes of the scheduler fail. It reports an unschedulable pod again only after five minutes.
  bool scheduler_met_errors = false;
  bool node_is_silent = false;
  bool node_is_unreachable = false;  // as its condition Ready says

  void Apply(Time at, const api::Value& object, bool deleted);
  bool IsOwn(const api::Value& object) const {
    return own_writes.contains(object["kind"].str() + " " + object["metadata"]["name"].str());
  }
  bool HasOwnStatus(const api::Value& object) const { return own_statuses.contains(object["kind"].str()); }
  // Whether the object, or one that it controls, may be short of dependents because it could not create them.
  bool IsBlocked(const api::Value& object) const;
  // Whether a node has been deleted, or has got other labels.
  bool DomainsHaveChanged() const;
  // The steps of a trial cause at most about a thousand changes.
  bool IsEndless() const { return changes.size() > 3000; }
  // The objects and changes of one namespace, and those without a namespace that do not belong to the other one.
  Observation In(bool neighbour) const;
  // In the order of their creation.
  std::vector<api::Value> OfKind(std::string_view kind) const;
  // Pods that were created during one step are ordered by their index and node, which is the same on all clusters.
  std::vector<api::Value> Pods() const;
  // The states that objects have been in: their kinds, with the conditions and the fields of their status.
  std::set<std::string> States() const;
  // The pairs of those states that an object has gone through, which tell more trials apart.
  std::set<std::string> Transitions() const;
  // One line for each change.
  std::string Timeline() const;
};

// "spec.replicas" for the patch {"spec": {"replicas": 1}}.
std::string FirstFieldOf(const api::Value& patch);

// "Job batch"; long names are cut.
std::string Named(const api::Value& object);

}  // namespace kp::hunt
