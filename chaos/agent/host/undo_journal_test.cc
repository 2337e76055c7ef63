#include "chaos/agent/host/undo_journal.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>

#include "chaos/agent/host/injectors.h"
#include "chaos/agent/host/processes.h"
#include "chaos/agent/host/test_victim.h"

namespace kp::chaos {
namespace {

class UndoJournalTest : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(containers::MakeFolders(folder_).ok()); }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  // By a process that has ended since, as if it had been killed.
  void Leave(const std::string& journal, const std::string& name, const api::Value& step) const {
    const pid_t child = fork();
    if (child == 0) {
      auto record = UndoRecord::Open(journal, name);
      _exit(record.ok() && record->Add(step).ok() ? 0 : 1);
    }
    int ended = 0;
    ASSERT_EQ(waitpid(child, &ended, 0), child);
    ASSERT_EQ(ended, 0);
  }

  const std::string folder_ = testing::TempDir() + "kubeproof-undo-" + std::to_string(getpid());
  const std::string journal_ = folder_ + "/journal";
};

TEST_F(UndoJournalTest, CleansUpAfterAgentsAndFaultsByHand) {
  const std::string setting = folder_ + "/setting";
  ASSERT_TRUE(containers::WriteFile(setting, "new").ok());
  Leave(journal_, "by-hand-7", RestoreSetting(setting, "old"));
  Leave(journal_ + "/12", "fault-1", RestoreSetting(folder_ + "/gone", "old"));
  std::vector<std::string> undone;
  for (const UndoneFault& fault : CleanJournals(journal_)) {
    EXPECT_TRUE(fault.status.ok()) << fault.status.message();
    undone.push_back(fault.name);
  }
  EXPECT_EQ(undone, (std::vector<std::string>{"by-hand-7", "fault-1"}));
  EXPECT_EQ(*containers::ReadFile(setting), "old");
  EXPECT_TRUE(containers::NamesIn(journal_).empty());
}

TEST_F(UndoJournalTest, KnowsWhichFaultHasChangedASetting) {
  const std::string group = "/sys/fs/cgroup/kubeproof-no-such-group/io.max";
  auto by_hand = UndoRecord::Open(journal_, "by-hand-7");
  auto ordered = UndoRecord::Open(journal_ + "/12", "fault-1");
  ASSERT_TRUE(by_hand.ok() && ordered.ok());
  ASSERT_TRUE(by_hand->Add(RestoreSetting("/host" + group, "8:0 rbps=max")).ok());
  EXPECT_EQ(ordered->OtherFaultOn(group, "8:0"), "by-hand-7");
  EXPECT_EQ(ordered->OtherFaultOn(group, "8:16"), "");
  EXPECT_EQ(by_hand->OtherFaultOn(group, "8:0"), "") << "it is its own";
  ASSERT_TRUE(ordered->Add(RestoreSetting(group, "8:16 rbps=max")).ok());
  EXPECT_EQ(by_hand->OtherFaultOn(group, "8:16"), "fault-1");
}

// Its steps had no "inode", and settings no "pid".
TEST_F(UndoJournalTest, UndoesARecordOfAnEarlierRelease) {
  const std::string self = std::to_string(getpid()) + R"(,"started":)" + std::to_string(StatOf(getpid()).started);
  const auto rule = [&](const std::string& name, const std::string& process) {
    return R"({"command":["/bin/sh","-c",": >)" + folder_ + "/" + name + R"("],"network":"","pid":)" + process + "}\n";
  };
  ASSERT_TRUE(containers::MakeFolders(journal_).ok() && containers::WriteFile(folder_ + "/setting", "new").ok());
  const std::string record = R"({"setting":")" + folder_ + R"(/setting","text":"old"})" + "\n" + rule("runs", self) +
                             rule("ended", std::to_string(getpid()) + R"(,"started":-1)");
  ASSERT_TRUE(containers::WriteFile(journal_ + "/fault-1.undo", record).ok());
  const std::vector<UndoneFault> undone = UndoAll(journal_, Running::kSpare);
  ASSERT_EQ(undone.size(), 1U);
  EXPECT_TRUE(undone[0].status.ok()) << undone[0].status.message();
  EXPECT_EQ(*containers::ReadFile(folder_ + "/setting"), "old");
  EXPECT_TRUE(std::filesystem::exists(folder_ + "/runs"));
  EXPECT_FALSE(std::filesystem::exists(folder_ + "/ended")) << "its network is not known";
}

TEST_F(HostFaultTest, RemovesARuleFromAPodWhoseContainerHasEnded) {
  const std::string of_pod = "/proc/" + std::to_string(victim_) + "/ns/net";
  const containers::Fd network(open(of_pod.c_str(), O_RDONLY | O_CLOEXEC));
  const pid_t container = fork();
  if (container == 0) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    _exit(setns(network.get(), CLONE_NEWNET) == 0 ? raise(SIGSTOP) : 1);
  }
  waitpid(container, nullptr, WUNTRACED);
  const api::Value step = RemoveRule(container, "/proc/" + std::to_string(container) + "/ns/net",
                                     {"/bin/sh", "-c", "/bin/readlink /proc/self/ns/net >" + folder_ + "/removed"});
  kill(container, SIGKILL);
  waitpid(container, nullptr, 0);
  auto record = UndoRecord::Open(folder_ + "/journal", "test");
  ASSERT_TRUE(record.ok() && record->Add(step).ok() && record->Undo().ok());
  const auto removed_in = containers::ReadFile(folder_ + "/removed");
  ASSERT_TRUE(removed_in.ok()) << "the rule stays";
  EXPECT_EQ(*removed_in, "net:[" + std::to_string(NetworkInode(of_pod)) + "]\n");
}

}  // namespace
}  // namespace kp::chaos
