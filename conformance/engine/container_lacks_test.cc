#include "conformance/engine/container_lacks.h"

#include <gtest/gtest.h>

namespace kp::conformance {
namespace {

TEST(LackOfContainers, IsThatOfTheirKind) {
  const ContainerKind full;
  const ContainerKind traced{.traced = true, .grouped = false};
  const ContainerKind ungrouped{.grouped = false};
  constexpr std::string_view kSettings = "pods/kernel/settings-are-the-pods-own";
  EXPECT_EQ(LackOfContainers(kSettings, full), std::nullopt);
  EXPECT_NE(LackOfContainers(kSettings, traced), std::nullopt);
  EXPECT_EQ(LackOfContainers(kSettings, ungrouped), std::nullopt);
  constexpr std::string_view kProcesses = "pods/sharing/processes-of-the-node";
  EXPECT_EQ(LackOfContainers(kProcesses, full), std::nullopt);
  EXPECT_EQ(LackOfContainers(kProcesses, traced), std::nullopt);
  EXPECT_NE(LackOfContainers(kProcesses, ungrouped), std::nullopt);
  constexpr std::string_view kLimits = "pods/limits/memory-ends-a-container";
  EXPECT_EQ(LackOfContainers(kLimits, full), std::nullopt);
  EXPECT_NE(LackOfContainers(kLimits, traced), std::nullopt);
  EXPECT_NE(LackOfContainers(kLimits, ungrouped), std::nullopt);
}

}  // namespace
}  // namespace kp::conformance
