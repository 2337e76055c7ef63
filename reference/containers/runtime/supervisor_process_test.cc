#include "reference/containers/runtime/supervisor_process.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/containers/images/test_folder.h"

namespace kp::containers {
namespace {

TEST(SupervisorProcess, SaysWhyItDoesNotStart) {
  const TestFolder folder;
  EXPECT_EQ(StartSupervisor("/none", folder / "a", {}).status().message(), "start /none: no such file or directory");
  const std::string deep = folder / std::string(100, 'x');
  EXPECT_EQ(StartSupervisor("/none", deep, {}).status().message(),
            "the path of a pod's socket is too long: " + deep + "/socket");
  ASSERT_EQ(WriteFile(folder / "file", ""), Status::Ok());
  EXPECT_THAT(StartSupervisor("/none", folder / "file/a", {}).status().message(), testing::StartsWith("make folder "));
  EXPECT_THAT(StartSupervisor("/none", folder / "a", {}).status().message(),
              testing::StartsWith("listen on " + folder / "a/socket: "))
      << "another has it";
}

}  // namespace
}  // namespace kp::containers
