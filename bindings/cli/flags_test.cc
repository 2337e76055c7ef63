#include "bindings/cli/invocation/flags.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "bindings/cli/dispatch.h"

namespace kp::cli {
namespace {

std::string ErrorOf(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), "kubeproof");
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  testing::internal::CaptureStderr();
  EXPECT_EQ(Dispatch(static_cast<int>(argv.size()), argv.data()), 2);
  return testing::internal::GetCapturedStderr();
}

// Upstream's booleans, with effect here or without. Those of `store` are in store_flags_test.cc.
TEST(Flags, ABareBooleanLeavesTheNextFlagAlone) {
  const std::pair<std::string, std::vector<std::string>> components[] = {
      {"apiserver", {"allow-privileged", "anonymous-auth", "enable-bootstrap-token-auth"}},
      {"controller-manager", {"allocate-node-cidrs", "leader-elect", "use-service-account-credentials"}},
      {"cloud-controller-manager", {"allocate-node-cidrs", "configure-cloud-routes", "leader-elect"}},
      {"kubelet", {"register-node", "rotate-certificates", "rotate-server-certificates"}},
      {"scheduler", {"leader-elect"}},
  };
  for (const auto& [component, names] : components) {
    for (const std::string& name : names) {
      EXPECT_EQ(ErrorOf({"tool", "component", component, "--" + name, "--no-such-flag"}),
                "kubeproof tool component " + component + ": unknown flag --no-such-flag\n")
          << name;
    }
  }
}

TEST(Flags, OneDashIsForOneLetter) {
  EXPECT_EQ(ErrorOf({"tool", "component", "scheduler", "-v", "2", "-v=3", "--no-such-flag"}),
            "kubeproof tool component scheduler: unknown flag --no-such-flag\n");
  EXPECT_EQ(
      ErrorOf({"tool", "component", "scheduler", "-leader-elect"}),
      "kubeproof tool component scheduler: unexpected argument \"-leader-elect\"; did you mean --leader-elect?\n");
}

}  // namespace
}  // namespace kp::cli
