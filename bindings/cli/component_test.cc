#include "bindings/cli/invocation/component.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

namespace kp::cli {
namespace {

TEST(Component, MayHaveAllDescriptorsThatTheMachineAllows) {
  rlimit usual{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
  const rlimit few{usual.rlim_max / 2, usual.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &few), 0);
  TakeAllDescriptors();
  rlimit now{};
  EXPECT_EQ(getrlimit(RLIMIT_NOFILE, &now), 0);
  EXPECT_EQ(now.rlim_cur, usual.rlim_max);
  EXPECT_EQ(setrlimit(RLIMIT_NOFILE, &usual), 0);
}

}  // namespace
}  // namespace kp::cli
