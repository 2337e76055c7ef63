// What tests of faults aim at.
#pragma once

#include <gtest/gtest.h>
#include <poll.h>
#include <signal.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>

#include "chaos/agent/host/host_fault.h"
#include "chaos/agent/host/processes.h"
#include "reference/containers/kernel/cgroup.h"

namespace kp::chaos {

// A process in a control group and files of its own, as one of a container.
class HostFaultTest : public testing::Test {
 protected:
  void SetUp() override {
    if (geteuid() != 0) GTEST_SKIP() << "needs root";
    folder_ = testing::TempDir() + id_;
    std::filesystem::create_directories(folder_);
    group_.emplace(containers::FindWritableHierarchies(), id_);
    if (!group_->Create().ok()) GTEST_SKIP() << "needs control groups";
    int ends[2];
    ASSERT_EQ(socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends), 0);
    line_.Reset(ends[0]);
    victim_ = fork();
    if (victim_ == 0) Live(ends[1]);
    close(ends[1]);
    char byte = 0;
    ASSERT_EQ(read(line_.get(), &byte, 1), 1) << "the victim does not start";
  }

  void TearDown() override {
    if (victim_ > 0) {
      kill(victim_, SIGKILL);
      waitpid(victim_, nullptr, 0);
    }
    EXPECT_TRUE(!group_ || group_->Remove().ok());
    std::filesystem::remove_all(folder_);
  }

  [[noreturn]] void Live(int line) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    const bool is_alone = group_->Join().ok() && unshare(CLONE_NEWNS | CLONE_NEWNET) == 0 &&
                          mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0 &&
                          mount("tmpfs", folder_.c_str(), "tmpfs", 0, "size=1m") == 0;
    if (!is_alone || write(line, "", 1) != 1) _exit(1);
    for (Task task = nullptr; recv(line, static_cast<void*>(&task), sizeof task, 0) > 0;) {
      const int64_t result = task(folder_);
      send(line, &result, sizeof result, 0);
    }
    _exit(0);
  }

  // Lets the victim do something. It is a copy of this process, so it has the same functions.
  using Task = int64_t (*)(const std::string& folder);
  int64_t Ask(Task task) const {
    int64_t result = INT64_MIN;
    send(line_.get(), static_cast<void*>(&task), sizeof task, MSG_NOSIGNAL);
    recv(line_.get(), &result, sizeof result, 0);
    return result;
  }

  // While it is on, `holds` says what it does to the victim; afterwards that is over.
  void ExpectWhileOn(Fault fault, const std::function<bool()>& holds) {
    fault.containers = {id_};
    EXPECT_FALSE(holds());
    {
      auto record = UndoRecord::Open(folder_ + ".journal", "test");
      ASSERT_TRUE(record.ok()) << record.status().message();
      const auto begun = BeginHostFault(fault, {.node = "here"}, "test", *record);
      ASSERT_TRUE(begun.ok()) << begun.status().message();
      for (int turn = 0; turn < 5000 && !holds(); ++turn) {
        ASSERT_TRUE((*begun)->Renew().ok());
        poll(nullptr, 0, 1);
      }
      EXPECT_TRUE(holds());
      for (int turn = 0; turn < 5000 && (*begun)->Effect().empty(); ++turn) poll(nullptr, 0, 1);
      EXPECT_NE((*begun)->Effect(), "");
    }
    EXPECT_FALSE(holds());
    EXPECT_TRUE(containers::NamesIn(folder_ + ".journal").empty());
    std::filesystem::remove_all(folder_ + ".journal");
  }

  struct statvfs Disk() const {
    struct statvfs disk {};
    EXPECT_EQ(statvfs(("/proc/" + std::to_string(victim_) + "/root" + folder_).c_str(), &disk), 0);
    return disk;
  }

  const std::string id_ = "kubeproof-host-fault-" + std::to_string(getpid());
  std::string folder_;
  std::optional<containers::Cgroup> group_;
  pid_t victim_ = 0;
  containers::Fd line_;
};

}  // namespace kp::chaos
