#include "chaos/agent/host/following_fault.h"

#include <gmock/gmock.h>

#include <list>

#include "chaos/agent/host/test_victim.h"

namespace kp::chaos {
namespace {

using ::testing::HasSubstr;

class FollowingFaultTest : public HostFaultTest {
 protected:
  void TearDown() override {
    fault_.reset();
    record_.reset();
    while (!pids_.empty()) Stop(pids_.back());
    for (containers::Cgroup& group : groups_) EXPECT_TRUE(group.Remove().ok());
    HostFaultTest::TearDown();
  }

  static std::string IdOf(size_t number) {
    const std::string end = std::to_string(getpid()) + "a" + std::to_string(number);
    return std::string(64 - end.size(), 'f') + end;
  }

  // Starts a container of the pod in a new network, with the termination log of a stock kubelet.
  pid_t Start(const std::string& name) {
    const std::string log = folder_ + "/" + uid_ + "/containers/" + name + "/log";
    std::filesystem::create_directories(log);
    containers::Cgroup& group = groups_.emplace_back(containers::FindWritableHierarchies(), IdOf(groups_.size()));
    EXPECT_TRUE(group.Create().ok());
    const pid_t pid = fork();
    CHECK(pid >= 0);
    if (pid == 0) {
      prctl(PR_SET_PDEATHSIG, SIGKILL);
      if (group.Join().ok() && unshare(CLONE_NEWNS | CLONE_NEWNET) == 0 &&
          mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0 &&
          mount(log.c_str(), log.c_str(), nullptr, MS_BIND, nullptr) == 0) {
        execl("/bin/sleep", "sleep", "600", nullptr);
      }
      _exit(1);
    }
    for (int turn = 0; turn < 10000 && !(StatOf(pid).has_executed && StatOf(pid).state == 'S'); ++turn)
      poll(nullptr, 0, 1);
    return pids_.emplace_back(pid);
  }

  void Stop(pid_t pid) {
    kill(pid, SIGKILL);
    for (int status = 0; waitpid(pid, &status, 0) == pid && WIFSTOPPED(status);) continue;
    std::erase(pids_, pid);
  }

  void Begin(FaultKind kind, const std::string& follows) {
    record_.emplace(*UndoRecord::Open(folder_ + "/journal", "test"));
    auto begun = BeginFollowingFault({.kind = kind, .containers = {IdOf(0)}, .follows = {uid_ + "/" + follows}},
                                     {.node = "here"}, "test", *record_);
    CHECK(begun.ok()) << begun.status().message();
    fault_ = std::move(*begun);
  }

  bool BecomesPaused(pid_t pid) {
    for (int turn = 0; turn < 1000 && fault_->Renew().ok() && StatOf(pid).state != 't'; ++turn) poll(nullptr, 0, 10);
    return StatOf(pid).state == 't';
  }

  const std::string uid_ = IdOf(0).substr(32);
  std::list<containers::Cgroup> groups_;
  std::vector<pid_t> pids_;
  std::optional<UndoRecord> record_;
  std::unique_ptr<HostFault> fault_;
};

TEST_F(FollowingFaultTest, KeepsOnlyTheKilledContainerDownUntilItsEnd) {
  const pid_t first = Start("web");
  Begin(FaultKind::kKill, "web");
  Stop(first);
  EXPECT_THAT(fault_->Effect(), HasSubstr("restart was still pending"));
  const pid_t other = Start("proxy");
  const pid_t second = Start("web");
  EXPECT_TRUE(BecomesPaused(second));
  EXPECT_NE(StatOf(other).state, 't');
  EXPECT_EQ(fault_->Effect(), "killed 1 process, and kept 1 new container from running");
  fault_.reset();
  EXPECT_NE(StatOf(second).state, 't');
}

TEST_F(FollowingFaultTest, FindsTheContainerIfTheOrderHasAnOutdatedId) {
  Stop(Start("web"));
  const pid_t second = Start("web");
  Begin(FaultKind::kPause, "web");
  EXPECT_TRUE(BecomesPaused(second));
}

TEST_F(FollowingFaultTest, EndsWithAContainerThatItCannotRecognize) {
  const pid_t first = Start("web");
  Begin(FaultKind::kPause, "unknown");
  Stop(first);
  EXPECT_THAT(fault_->Renew().message(), HasSubstr("cannot recognize its replacement"));
}

}  // namespace
}  // namespace kp::chaos
