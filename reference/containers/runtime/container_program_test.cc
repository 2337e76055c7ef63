#include "reference/containers/runtime/container_program.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <tuple>

#include "reference/containers/runtime/test_supervisor.h"
#include "reference/runtime/sim/world.h"

namespace kp::containers {
namespace {

using testing::ElementsAre;

class ContainerProgramTest : public testing::Test, public kubelet::ProgramHandler {
 protected:
  std::unique_ptr<kubelet::Program> Run(const kubelet::ProgramConfig& config = {{"true"}}) {
    return RunInContainer(env_, "/socket", "c", config, *this);
  }
  void Say(const std::vector<PodMessage>& messages) {
    world_.RunFor(1s);
    supervisor_.Say(messages);
    world_.RunFor(1s);
  }
  std::string End() const { return ended_->ok() ? std::to_string(**ended_) : ended_->status().message(); }

  void OnOutput(std::string_view bytes) override { said_.push_back("output " + std::string(bytes)); }
  void OnErrors(std::string_view bytes) override { said_.push_back("errors " + std::string(bytes)); }
  void OnInputTaken() override { said_.emplace_back("taken"); }
  void OnInputClosed() override { said_.emplace_back("closed"); }
  void OnEnd(const Result<int>& exit_code) override {
    EXPECT_FALSE(ended_.has_value());
    ended_ = exit_code;
  }

  runtime::sim::World world_{{}};
  runtime::Env& env_ = world_.Spawn("kubelet", "10.0.0.1");
  TestSupervisor supervisor_{env_, "/socket"};
  std::vector<std::string> said_;
  std::optional<Result<int>> ended_;
};

TEST_F(ContainerProgramTest, IsWhatWasAskedFor) {
  for (const bool on : {true, false}) {
    const auto program = Run({{"sh", "-c", "true"}, on, !on});
    world_.RunFor(1s);
    const PodMessage& asked = supervisor_.heard.back();
    EXPECT_EQ(asked.kind + " " + asked.id, "exec c");
    const auto process = FromRecord<ProcessSpec>(asked.record);
    EXPECT_THAT(process->arguments, ElementsAre("sh", "-c", "true"));
    EXPECT_EQ(process->terminal, on);
    EXPECT_EQ(process->input, !on);
  }
  supervisor_.heard.clear();
  auto program = AttachToContainer(env_, "/socket", "c", {{}, false, true}, *this);
  world_.RunFor(1s);
  program = AttachToContainer(env_, "/socket", "c", {{}, false, false}, *this);
  world_.RunFor(1s);
  program = ConnectToPort(env_, "/socket", 8080, *this);
  world_.RunFor(1s);
  EXPECT_THAT(supervisor_.Heard(), ElementsAre("attach c  1", "attach c  0", "forward   8080"));
}

TEST_F(ContainerProgramTest, WhatIsWrittenFollowsTheRequest) {
  const auto program = Run();
  EXPECT_TRUE(program->Write("early")) << "there is no connection yet";
  world_.RunFor(1s);
  EXPECT_TRUE(program->Write("late"));
  program->Resize(24, 80);
  program->CloseInput();
  world_.RunFor(1s);
  EXPECT_THAT(supervisor_.Heard(), ElementsAre("exec c  0", "input  early 0", "input  late 0",
                                               "resize   " + std::to_string((24 << 16) + 80), "close-input   0"));
}

TEST_F(ContainerProgramTest, WhoWritesTooMuchHoldsBack) {
  const auto program = Run();
  world_.RunFor(1s);
  EXPECT_FALSE(program->Write(std::string(4 << 20, 'x')));
  EXPECT_THAT(said_, ElementsAre());
  world_.RunFor(10s);
  EXPECT_THAT(said_, ElementsAre("taken"));
}

TEST_F(ContainerProgramTest, TellsWhatTheSupervisorSays) {
  const auto program = Run();
  Say({{"output", "", "a", 0, ""}, {"errors", "", "b", 0, ""}, {"input-taken", "", "", 0, ""}});
  EXPECT_THAT(said_, ElementsAre("output a", "errors b", "closed"));
  EXPECT_FALSE(ended_.has_value());
}

TEST_F(ContainerProgramTest, APausedOneWaits) {
  const auto program = Run();
  program->PauseOutput(true);
  Say({{"output", "", "a", 0, ""}});
  EXPECT_THAT(said_, ElementsAre());
  program->PauseOutput(false);
  world_.RunFor(1s);
  EXPECT_THAT(said_, ElementsAre("output a"));
  program->PauseOutput(true);
  Say({{"output", "", "b", 0, ""}});
  EXPECT_EQ(said_.size(), 1U);
}

TEST_F(ContainerProgramTest, TheEndOfAContainerIsNotItsOwn) {
  const auto program = Run();
  Say({{"exited", "another", "", 0, ""}, {"exited", "", "", 3, ""}});
  EXPECT_EQ(End(), "3");
  supervisor_.End();
  world_.RunFor(1s);  // and is told once
}

TEST_F(ContainerProgramTest, SaysWhyThereWasNone) {
  for (const auto& [number, code] :
       {std::pair(127, Code::kNotFound), {126, Code::kPermissionDenied}, {1, Code::kUnavailable}}) {
    ended_.reset();
    const auto program = Run();
    Say({{"failed", "", "no such program", number, ""}});
    EXPECT_EQ(ended_->status(), Status(code, "no such program"));
  }
  ended_.reset();
  const auto program = Run();
  world_.RunFor(1s);
  supervisor_.End();
  world_.RunFor(1s);
  EXPECT_EQ(End(), "the container no longer exists");
}

TEST_F(ContainerProgramTest, WithoutASupervisorNoContainerRuns) {
  const auto program = RunInContainer(env_, "/none", "c", {{"true"}}, *this);
  world_.RunFor(10s);
  EXPECT_EQ(ended_->status(), Status(Code::kUnavailable, "container not running"));
}

TEST_F(ContainerProgramTest, ACommandHasItsTime) {
  const auto run = [this] {
    RunToEnd(env_, "/socket", "c", {"test", "-f", "x"}, 10s,
             [this](const Result<ProgramEnd>& end) { OnEnd(end.ok() ? Result<int>(end->exit_code) : end.status()); });
    world_.RunFor(1s);
  };
  run();
  EXPECT_THAT(FromRecord<ProcessSpec>(supervisor_.heard.at(0).record)->arguments, ElementsAre("test", "-f", "x"));
  Say({{"output", "", "not looked at", 0, ""}, {"exited", "", "", 1, ""}});
  EXPECT_EQ(End(), "1");
  EXPECT_TRUE(supervisor_.left_alone);
  world_.RunFor(20s);
  ended_.reset();
  supervisor_.left_alone = false;
  run();
  world_.RunFor(8s);
  EXPECT_FALSE(ended_.has_value());
  world_.RunFor(2s);
  EXPECT_EQ(ended_->status(), Status(Code::kDeadlineExceeded, "command timed out"));
  EXPECT_TRUE(supervisor_.left_alone) << "which ends the program";
}

}  // namespace
}  // namespace kp::containers
