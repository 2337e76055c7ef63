#include "reference/controllers/autoscaler/scaler_status.h"

#include "reference/api/views/conditions.h"
#include "reference/controllers/framework/conditions.h"

namespace kp::controllers {

using api::Obj;
using api::Value;

void ScalerStatus::Set(std::string_view type, bool holds, std::string_view reason, std::string message) {
  // One look may set a condition several times, but only a change of the stored status is a transition.
  const Value& stored = api::ConditionOf(scaler_.object(), type);
  for (size_t i = 0; i < conditions_.size() && !stored.is_null(); ++i) {
    if (conditions_[i]["type"] == stored["type"]) conditions_ = conditions_.WithItem(i, stored);
  }
  conditions_ =
      WithCondition(conditions_, NewCondition(type, holds ? "True" : "False", reason, std::move(message), now_));
}

Value ScalerStatus::Conditions() const {
  const Value& status = scaler_.ScalerStatus();
  // The server writes this one even where nobody has set it.
  return (status.is_null() ? Obj({{"desiredReplicas", 0}}) : status).With("conditions", conditions_);
}

Value ScalerStatus::Whole(int64_t replicas, int64_t desired, const std::vector<Value>& metrics) const {
  Value status = Obj({{"observedGeneration", scaler_.Generation()},
                      {"desiredReplicas", desired},
                      {"currentMetrics", metrics.empty() ? Value() : Value::Array(metrics)},
                      {"conditions", conditions_}});
  // Autoscalers have a generation from 1.37 on.
  if (scaler_.Generation() == 0) status = status.Without("observedGeneration");
  if (replicas > 0) status = status.With("currentReplicas", replicas);
  if (!scaler_.LastScaleTime().empty()) status = status.With("lastScaleTime", scaler_.LastScaleTime());
  return status;
}

}  // namespace kp::controllers
