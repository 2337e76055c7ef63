// The state behind a public Cluster, which its histories share.
#pragma once

#include <deque>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "bindings/cpp/library/conversions.h"
#include "chaos/experiments/runner/held_fault.h"
#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/install/applier.h"
#include "reports/claim.h"

namespace kubeproof {

// A fault that the test has asked for.
struct InjectedFault {
  std::string name;  // "kill leader"
  uint64_t began;    // as Cluster::State::steps counts
  std::unique_ptr<kp::chaos::HeldFault> held;
};

// Adds the evidence that the fault has had an effect, or the reason why it does not count.
void RequireEffect(const InjectedFault& fault, kp::reports::Claim& claim);

struct Cluster::State {
  kp::client::ObjectRef CollectionOf(const Ref& ref);
  kp::client::ObjectRef Resolve(const Ref& ref);
  void Apply(std::string_view yaml, const std::string& source);
  Value Create(const Value& object, const kp::client::WriteOptions& write);
  // Records that an object, and so its namespace, has existed.
  void NoteObject(const Ref& ref);

  ClusterOptions options;
  std::shared_ptr<kp::chaos::BrokenApi> api;
  std::unique_ptr<kp::fixtures::Cluster> cluster;
  kp::Time start;
  // Orders the faults and the operations, several of which can have the same time.
  uint64_t steps = 0;
  kp::fixtures::Applier applier{*cluster, {.request_timeout = std::chrono::minutes(1)}};
  std::deque<InjectedFault> faults = {};
  // The objects that the test has seen. The absence of any other object may be a misspelled name.
  std::set<std::string> seen = {};
  // Get and List update these for WaitUntil: an absent object that was never seen, and the number of all other reads.
  std::string unseen_object = {};
  uint64_t telling_reads = 0;
};

}  // namespace kubeproof
