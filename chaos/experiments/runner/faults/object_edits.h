// Changes of objects that can be undone. The same write that changes an object leaves an annotation on it that says how
// to undo the change, so that no moment has the one without the other, and only who may change the object can forge it.
#pragma once

#include <string>

#include "chaos/experiments/runner/plan/object_fault_plan.h"
#include "reference/client/kube.h"

namespace kp::chaos {

inline constexpr char kUndoAnnotation[] = "chaos.kubeproof/undo";
inline constexpr char kTaintKey[] = "chaos.kubeproof/taint";

// Does a fault of the kinds taint, fail-pods or change-object. `owner` begins with the number of the run and a slash.
// kUnavailable: it may have been done.
void EditObject(client::KubeClient& client, const client::ObjectRef& ref, const ObjectFault& fault,
                const std::string& owner, const Completion<Status>& done);
// Whether its change has an owner that begins so.
bool IsEditedBy(const api::Value& object, const std::string& owner);
// An object that is gone, or that has no such change, needs nothing.
void UndoEdit(client::KubeClient& client, const client::ObjectRef& ref, const std::string& owner,
              Completion<Status> done);

}  // namespace kp::chaos
