// The conditions in the status of any object.
#pragma once

#include <string_view>

#include "reference/api/views/part.h"

namespace kp::api {

class ConditionView : public PartView {
 public:
  using PartView::PartView;

  std::string_view Type() const { return Text("type"); }
  std::string_view Status() const { return Text("status"); }  // "True", "False" or "Unknown"
  bool IsTrue() const { return Status() == "True"; }
  std::string_view Reason() const { return Text("reason"); }
  std::string_view Message() const { return Text("message"); }
  std::string_view LastTransitionTime() const { return Text("lastTransitionTime"); }
  // Of a Deployment's conditions.
  std::string_view LastUpdateTime() const { return Text("lastUpdateTime"); }
  // Of a Node's conditions.
  std::string_view LastHeartbeatTime() const { return Text("lastHeartbeatTime"); }
};

inline View<Value> ConditionsOf(const Value& object KP_BORROWED) { return object["status"]["conditions"].items(); }

// The condition of this type; null when the object has none.
const Value& ConditionOf(const Value& object KP_BORROWED, std::string_view type);

// Whether it has a condition of this type with this status ("True", "False" or "Unknown").
bool HasCondition(const Value& object, std::string_view type, std::string_view status);

}  // namespace kp::api
