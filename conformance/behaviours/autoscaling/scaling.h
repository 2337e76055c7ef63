// Workloads with an autoscaler, and pods that serve the metrics which it follows.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance {

// An autoscaler "web" of the Deployment "web", for one to ten replicas.
Value Autoscaler(std::initializer_list<Value> metrics);
Value WithBounds(const Value& scaler, int least, int most);
// spec.behavior with one policy a direction, {"type": "Pods", "value": 100, "periodSeconds": 15}, and no waiting.
Value WithoutWaiting(const Value& scaler);

// Entries of spec.metrics.
Value CpuMetric(int percent);
// `type` is Value or AverageValue.
Value ExternalMetric(std::string_view name, std::string_view type, std::string_view amount);

// A Deployment "web" with so many ready pods.
Value MakeWeb(Context& t, int replicas, const std::vector<std::string>& args = {});

// A pod that serves metrics as the words say, "jobs=30" or "requests_total=0+5", and is asked for them.
Value MetricsPod(std::string_view name, const std::vector<std::string>& metrics);
Value WithMetrics(const Value& pod);  // the annotations alone
// On a user's cluster, where nothing scrapes that pod, the test serves them as external metrics.
void ServeMetrics(Context& t, std::string_view name, const std::vector<std::string>& metrics);
// In place of those that the pod has served so far.
void ChangeMetrics(Context& t, const std::string& name, const std::vector<std::string>& metrics);

int64_t ReplicasOf(Context& t, const client::Resource& resource = client::kDeployments);
void AwaitReplicas(Context& t, int64_t replicas, Duration within = 60s,
                   const client::Resource& resource = client::kDeployments);
// Waits until the autoscaler has this condition, as "True ValidMetricFound"; the autoscaler.
Value AwaitCondition(Context& t, std::string_view type, const std::string& condition, const std::string& name = "web",
                     Duration within = 60s);

}  // namespace kp::conformance
