// Faults of real nodes and their pods, as values. The agent of a node carries them out (chaos/agent/README.md).
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "fixtures/faults/fault_table.h"
#include "reference/api/value.h"
#include "reference/base/status.h"
#include "reference/base/time.h"

namespace kp::chaos {

using NodeFaultKind = FaultKind;
using NodeFault = Fault;
using NodeFaultInfo = FaultInfo;
using fixtures::Means;
using fixtures::Victim;
using enum fixtures::Victim;

api::Value ToValue(const NodeFault& fault);
// Of an object whose fields have the right types. Other fields are ignored, and nothing else is checked.
Result<NodeFault> ReadNodeFault(const api::Value& value);
// kInvalidArgument names what is wrong.
Result<NodeFault> ToNodeFault(const api::Value& value);
// For faults that people write: a zero or an empty value would mean all. Orders of older controllers have such values.
Status CheckNothingIsEmpty(const api::Value& value);

inline const std::vector<FaultInfo>& NodeFaults() { return FaultsIn(Scope::kNode); }
inline const FaultInfo& InfoOf(FaultKind kind) { return InfoOf(kind, Scope::kNode); }
inline const FaultInfo* FindNodeFault(std::string_view name) { return FindFault(name, Scope::kNode); }

// Whether it is a fault of packets or connections.
bool HitsNetwork(FaultKind kind);

// kInvalidArgument: what it lacks, or has and should not.
Status CheckNodeFault(const NodeFault& fault);

}  // namespace kp::chaos
