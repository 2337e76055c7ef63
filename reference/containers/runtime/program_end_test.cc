#include "reference/containers/runtime/program_end.h"

#include <gtest/gtest.h>

namespace kp::containers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

const Value kExec = Obj({{"command", Arr({"cat", "/tmp/healthy"})}});

TEST(ProgramEnd, SaysWhatAProbeFound) {
  EXPECT_EQ(JudgeProbe(kExec, 1s, ProgramEnd{0, "fine", ""}).status, Status::Ok());
  const kubelet::ProbeResult failed = JudgeProbe(kExec, 1s, ProgramEnd{1, "", "cat: no such file\n"});
  EXPECT_FALSE(failed.status.ok() || failed.unmade);
  EXPECT_EQ(failed.status.message(), "cat: no such file\n");
  const kubelet::ProbeResult late = JudgeProbe(kExec, 2s, Status(Code::kDeadlineExceeded, ""));
  EXPECT_FALSE(late.status.ok() || late.unmade);
  EXPECT_EQ(late.status.message(), "command timed out: \"cat /tmp/healthy\" timed out after 2s");
  EXPECT_TRUE(JudgeProbe(kExec, 1s, Status(Code::kNotFound, "no such program")).unmade);
}

TEST(ProgramEnd, SaysWhyAHookFailed) {
  EXPECT_EQ(JudgeHook(kExec, ProgramEnd{0, "fine", ""}), Status::Ok());
  EXPECT_EQ(JudgeHook(kExec, ProgramEnd{1, "a", "b"}).message(),
            "command 'cat /tmp/healthy' exited with 1: b, message: \"ab\"");
  EXPECT_EQ(JudgeHook(kExec, Status(Code::kNotFound, "no such program")).message(), "no such program");
}

}  // namespace
}  // namespace kp::containers
