// One look at an autoscaler: what is known of it, and what follows.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "reference/api/selectors/selector.h"
#include "reference/controllers/autoscaler/scale_target.h"
#include "reference/controllers/autoscaler/scaler_status.h"
#include "reference/controllers/autoscaler/usage_history.h"

namespace kp::controllers {

// A change of the number of replicas that was planned. It counts for the policies if it was made.
struct PlannedChange {
  int64_t from = 0;
  int64_t to = 0;
  Time at{};
  std::string time;  // as the status has it
};

// What this process knows of an autoscaler from earlier looks at it.
struct Past {
  std::string uid;
  int64_t generation = -1;  // at the last look
  Time next{};              // when the next one is due
  bool has_begun = false;
  ScalingHistory history;
  UsageHistory usages;
  std::optional<PlannedChange> planned;
  std::optional<api::Selector> selector;  // of the pods that it scales
};

// One look at an autoscaler.
struct Look {
  const ClusterView& view;
  const api::AutoscalerView& scaler;
  const ScaleTarget& target;
  Past& past;
  Questions& questions;
  WallTime now;
  Plan& plan;
  ScalerStatus status{scaler, now};

  void Warn(std::string_view reason, std::string message) {
    plan.Record(scaler.object(), "Warning", std::string(reason), std::move(message));
  }
  void Save(const api::Value& next);
  // Nothing can be said about the number of replicas, so it stays.
  void GiveUp(const std::string& error, const std::vector<api::Value>& metrics = {});
};

// Where the number of replicas is to go, and why.
struct Goal {
  int64_t replicas = 0;
  std::string reason;
  std::vector<api::Value> metrics = {};
};

// Adds the change that was planned last to the history, if it was made.
void NoteChange(const api::AutoscalerView& scaler, const ScaleTarget& target, Past& past);

// Plans the change of the target, and the status that tells of it.
void Rescale(Look& look, const Goal& goal);

}  // namespace kp::controllers
