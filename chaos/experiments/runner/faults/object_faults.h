// Faults of pods and nodes as objects: they are done through the API, so that every cluster has them.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "chaos/experiments/runner/plan/object_fault_plan.h"
#include "chaos/experiments/runner/plan/safety.h"
#include "chaos/faults/active_fault.h"
#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/injection/faults/fault_table.h"
#include "reference/api/value.h"
#include "reference/base/random.h"
#include "reference/base/status.h"

namespace kp::chaos {

// The consequence of a drain or a NoExecute taint for a pod on the node.
enum class PodFate : unsigned char { kStays, kEvicted, kProtected, kWithoutOwner };
PodFate FateOf(const api::Value& pod, const ObjectFault& fault, const Safety& safety);
// Whether it is a drain or a NoExecute taint.
bool EmptiesNodes(const ObjectFault& fault);
// Returns the pods or nodes among which the fault draws its targets.
Result<std::vector<api::Value>> CandidatesOf(const ObjectFault& fault, const Safety& safety, const api::Value& objects);

struct ExperimentGround;

// A fault of Scope::kObject. Its end undoes what can be undone: nodes take pods again, and objects are as they were.
class ActiveObjectFault final : public ActiveFault {
 public:
  ActiveObjectFault(const ExperimentGround& ground, ObjectFault fault, const Random& random);
  ~ActiveObjectFault() override;
  ActiveObjectFault(const ActiveObjectFault&) = delete;
  ActiveObjectFault& operator=(const ActiveObjectFault&) = delete;

  void Begin(Duration duration, Completion<Result<std::string>> done) override;
  void End(std::function<void()> done) override;
  FaultEffect Effect() const override;
  FaultProgress Progress() const override;

 private:
  class Work;
  std::shared_ptr<Work> work_;
};

}  // namespace kp::chaos
