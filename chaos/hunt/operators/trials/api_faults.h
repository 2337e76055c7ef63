// Plans of an operator hunt: faults that happen at moments of the operator's own work, not at times.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "fixtures/injection/faults/fault_table.h"
#include "reference/base/status.h"

namespace kp::chaos::operators {

// A target for the moment at which the work of the step is done.
inline constexpr char kAtRest[] = "at-rest";

// A fault of the cluster around the operator, as opposed to one of its requests.
enum class Disturbance : unsigned char {
  kNone,
  kDeleteObject,
  kStuckDeletion,
  kEditObject,
  kDeletePod,
  kFailPod,
  kUnreadyPod,
  kSlowPods,
  kFailJob,
  kForegroundDeletion,
  kOrphanDeletion,
  kStuckPods,
  kLateDependencies,
  kNeighbour,
  kOtherNamespace,
  kOverlap,
  kUnavailableApi,
};

struct DisturbanceInfo {
  Disturbance kind;
  std::string_view name;
  std::string_view subject;  // "an object", for which a plan names one; "" if it names none
  std::string_view summary;
};

// In the order of Disturbance, without kNone.
std::span<const DisturbanceInfo> Disturbances();

struct TimedApiFault {
  FaultKind fault = FaultKind::kCrash;
  int step = 1;   // of what is done to the objects
  int write = 0;  // of the client in this step, from 1; 0 for a fault that lasts for the step
  // With a target such as "update-statefulsets", only the writes of this kind that change something are counted. Their
  // numbers do not depend on conflicts and retries. With "get-secrets" or "list-pods", only StepRecord::reads count.
  std::string target = {};
  // With this, `fault` is kChangeObject, and `target` is an object such as "configmaps/web", or "".
  Disturbance disturbance = Disturbance::kNone;

  std::string_view name() const;
  bool is_at_read() const { return target.starts_with("get-") || target.starts_with("list-"); }
  bool operator==(const TimedApiFault&) const = default;
};

TimedApiFault Planned(Disturbance disturbance, int step, std::string target = "");
// "services/web" for the key "services default/web".
std::string TargetOfKey(std::string_view key);
// The names of all faults and disturbances.
std::vector<std::string> FaultNames();

// "crash@1.2,slow-watch@3": a crash after the second write in step 1, and slow watches in step 3.
// "crash@2.delete-pods" is a crash after the first deletion of a pod, and "crash@2.delete-pods.3" after the third.
// "delete-object@1.services/web" is the deletion of that Service after the work of step 1.
std::string ToText(const std::vector<TimedApiFault>& plan);
Result<std::vector<TimedApiFault>> ParsePlan(std::string_view text);
// "in step 1, after its write number 2, it is killed and started again"
std::string Describe(const TimedApiFault& planned);

}  // namespace kp::chaos::operators
