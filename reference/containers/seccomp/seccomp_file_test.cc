#include "reference/containers/seccomp/seccomp_file.h"

#include <gtest/gtest.h>

#include "reference/containers/images/test_folder.h"
#include "reference/containers/kernel/files.h"

namespace kp::containers {
namespace {

class SeccompFileTest : public testing::Test {
 protected:
  Result<std::string> Program(const std::string& profile) {
    EXPECT_EQ(WriteFile(folder_ / "profile.json", profile), Status::Ok());
    return SeccompProgramOfFile(folder_ / "profile.json");
  }
  std::string Refusal(const std::string& profile) {
    const std::string start = "cannot load seccomp profile \"" + folder_ / "profile.json" + "\": ";
    const std::string message = Program(profile).status().message();
    return message.starts_with(start) ? message.substr(start.size()) : "not refused: " + message;
  }

  const TestFolder folder_;
};

TEST_F(SeccompFileTest, TakesProfilesOfTheOciSpecification) {
  const auto plain = Program(R"({"defaultAction": "SCMP_ACT_LOG"})");
  const auto ruled =
      Program(R"({"defaultAction": "SCMP_ACT_ALLOW", "architectures": ["SCMP_ARCH_X86_64", "SCMP_ARCH_X86"],
    "syscalls": [
      {"names": ["mkdir", "mkdirat", "not_a_call"], "action": "SCMP_ACT_ERRNO", "errnoRet": 13},
      {"names": ["clone"], "action": "SCMP_ACT_KILL",
       "args": [{"index": 0, "value": 2080505856, "valueTwo": 0, "op": "SCMP_CMP_MASKED_EQ"}]},
      {"names": ["personality"], "action": "SCMP_ACT_TRAP",
       "args": [{"index": 0, "value": 1, "op": "SCMP_CMP_EQ"}, {"index": 0, "value": 2, "op": "SCMP_CMP_EQ"}]},
      {"names": ["read"], "action": "SCMP_ACT_ALLOW"}]})");
  ASSERT_TRUE(plain.ok() && ruled.ok()) << plain.status().message() << ruled.status().message();
  EXPECT_GT(ruled->size(), plain->size());
}

TEST_F(SeccompFileTest, SaysWhatIsWrongWithOne) {
  EXPECT_EQ(Refusal(R"({"defaultAction": "SCMP_ACT_CHEER"})"), "defaultAction \"SCMP_ACT_CHEER\" is not known");
  EXPECT_EQ(Refusal(R"({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["read"], "action": "no"}]})"),
            "action \"no\" is not known");
  EXPECT_EQ(Refusal(R"({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["read"],
                        "action": "SCMP_ACT_TRAP", "args": [{"index": 0, "value": 1, "op": "about"}]}]})"),
            "op \"about\" is not known");
  EXPECT_EQ(SeccompProgramOfFile("/no/such").status().code(), Code::kFailedPrecondition);
}

}  // namespace
}  // namespace kp::containers
