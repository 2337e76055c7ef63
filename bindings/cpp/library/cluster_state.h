// The state behind a public Cluster, which its histories share.
#pragma once

#include <deque>
#include <memory>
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

  ClusterOptions options;
  std::shared_ptr<kp::chaos::BrokenApi> api;
  std::unique_ptr<kp::fixtures::Cluster> cluster;
  kp::Time start;
  // Orders the faults and the operations, several of which can have the same time.
  uint64_t steps = 0;
  kp::fixtures::Applier applier{*cluster};
  std::deque<InjectedFault> faults = {};
};

}  // namespace kubeproof
