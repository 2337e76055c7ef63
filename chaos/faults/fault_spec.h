// Faults as people write them, the same in the simulator and on processes: "kill:leader",
// "partition:majority-ring:every=3s:for=1s". Names are those of fixtures/injection/faults/fault.h.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/injection/faults/fault_port.h"
#include "fixtures/injection/faults/fault_table.h"

namespace kp::chaos {

using fixtures::FaultKind;

// One kind, again and again.
struct FaultSpec {
  FaultKind kind = FaultKind::kKill;
  std::string target;   // see Targets and PartitionShapes; or a process, or a component
  Duration every = 4s;  // from beginning to beginning, on average
  Duration lasts = 2s;  // the same
  Duration amount{};    // see Fault
  double probability = 0;

  std::string name() const { return std::string(InfoOf(kind, Scope::kProcess).name); }
  // Returns `lasts`, or 0 for a fault that is over at once.
  Duration duration() const { return InfoOf(kind, Scope::kProcess).Has(fixtures::kLasts) ? lasts : Duration(0); }
  std::string ToString() const;  // as it is parsed
};

// What a back end must be able to do for it; nothing where the store's own API is enough.
std::optional<FaultKind> NeedOf(FaultKind kind);

// Words that any fault but a partition takes: for members, "leader", "minority", and "any" for any process at all.
const std::vector<std::string_view>& Targets();

// Several are separated by commas. kInvalidArgument names what is wrong.
Result<std::vector<FaultSpec>> ParseFaults(std::string_view text);

// Whether the cluster can do all of it: kUnimplemented says which one it cannot.
Status CheckFaults(const std::vector<FaultSpec>& faults, fixtures::Cluster& cluster);

}  // namespace kp::chaos
