// The faults of the control plane and of nodes that can be drawn on a user's cluster. Agents inject them.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/faults/victims.h"
#include "chaos/experiments/runner/plan/experiment.h"
#include "fixtures/backends/cluster/cluster.h"

namespace kp::chaos {

// A fault, and the pods or nodes of which it hits one.
struct FaultOffer {
  std::string target;  // "apiserver", "etcd", "controller-manager", "scheduler", "kubelet" or "node"
  PlannedBreak plan;
  std::vector<Candidate> victims;

  std::string name() const { return std::string(plan.fault()) + " " + target; }
};

struct FaultMenu {
  std::vector<FaultOffer> offers;
  std::vector<std::string> limits;  // clauses about the faults that are left out
  Experiment experiment;            // has all offers, for the journal
  // Signs of health: the pods of the control plane, and the Leases of its leaders. Both are in kube-system.
  std::vector<std::string> pods;
  std::vector<std::string> leases;

  // A line for each offer and each limit.
  std::string ToText() const;
};

// Only reads. It leaves out each fault that could cost etcd its quorum, and returns an error if no fault is left.
Result<FaultMenu> SurveyFaults(fixtures::Cluster& cluster);

// The pods that have the labels of kubeadm's static pods.
Result<api::Value> ListControlPlane(fixtures::Cluster& cluster);

}  // namespace kp::chaos
