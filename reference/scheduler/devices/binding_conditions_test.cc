#include "reference/scheduler/devices/binding_conditions.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::scheduler {
namespace {

// "ready", "waiting" or the error, `age` after the allocation.
std::string StateWith(const std::string& conditions, Duration age = 0s) {
  const api::Value claim = *api::ParseYaml(
      "{metadata: {name: c}, status: {allocation: {allocationTimestamp: '2026-01-01T00:00:00Z', devices: {results: "
      "[{device: a, bindingConditions: [Powered], bindingFailureConditions: [Lost]}]}}, "
      "devices: [{device: a, conditions: [" +
      conditions + "]}]}}");
  const Result<bool> ready = IsReadyForBinding(claim, *ParseRfc3339("2026-01-01T00:00:00Z") + age, 10min);
  if (!ready.ok()) return ready.status().message();
  return *ready ? "ready" : "waiting";
}

TEST(BindingConditions, MustBeTrue) {
  EXPECT_EQ(StateWith("{type: Powered, status: 'False'}"), "waiting");
  EXPECT_EQ(StateWith("{type: Powered, status: 'True'}, {type: Lost, status: 'False'}"), "ready");
}

TEST(BindingConditions, AFailureConditionTakesPrecedence) {
  EXPECT_EQ(StateWith("{type: Powered, status: 'True'}, {type: Lost, status: 'True'}"),
            "claim c: device a reports Lost");
}

TEST(BindingConditions, OnlyADeviceThatIsNotReadyTimesOut) {
  EXPECT_EQ(StateWith("", 10min), "claim c: device binding timeout");
  EXPECT_EQ(StateWith("{type: Powered, status: 'True'}", 10min), "ready");
}

}  // namespace
}  // namespace kp::scheduler
