#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <netinet/in.h>

#include "chaos/agent/host/helper_process.h"
#include "chaos/agent/host/test_victim.h"

namespace kp::chaos {
namespace {

using containers::Fd;
using enum fixtures::FaultKind;

int64_t OrError(int64_t result) { return result < 0 ? -errno : result; }
Fd NewFile(const std::string& folder) { return Fd(open((folder + "/file").c_str(), O_RDWR | O_CREAT | O_TRUNC, 0600)); }

int64_t OpenFile(const std::string& folder) { return NewFile(folder) ? 0 : -errno; }
int64_t WriteEight(const std::string& folder) {
  const Fd file = NewFile(folder);
  return OrError(write(file.get(), "12345678", 8));
}
int64_t BytesStored(const std::string& folder) {
  return static_cast<int64_t>(std::filesystem::file_size(folder + "/file"));
}

using CallFaultsTest = HostFaultTest;

TEST_F(CallFaultsTest, FailTheCallsThatAreNamed) {
  const Task call = [](const std::string&) { return OrError(chdir("/")); };
  ExpectWhileOn({.kind = kSyscallError, .calls = {"chdir"}, .error = "EPERM"},
                [&] { return Ask(call) == -EPERM && Ask(WriteEight) == 8; });
}

TEST_F(CallFaultsTest, LetSomeCallsPassFirst) {
  auto record = UndoRecord::Open(folder_ + "/journal", "test");
  const Fault fault{.kind = kIoError, .containers = {id_}, .calls = {"write"}, .after = 2};
  const auto begun = BeginHostFault(fault, {}, "test", *record);
  ASSERT_TRUE(begun.ok()) << begun.status().message();
  for (const int64_t expected : {8, 8, -EIO}) EXPECT_EQ(Ask(WriteEight), expected);
  EXPECT_EQ((*begun)->Effect(), "hit 1 call");
  EXPECT_EQ(BeginHostFault(fault, {}, "second", *record).status().code(), Code::kFailedPrecondition);
}

TEST_F(CallFaultsTest, FailFilesBelowAFolderOnly) {
  const Task elsewhere = [](const std::string&) -> int64_t { return Fd(open("/", O_RDONLY)) ? 0 : -errno; };
  const Task relative = [](const std::string& folder) { return chdir(folder.c_str()) == 0 ? OpenFile(".") : 1; };
  ExpectWhileOn({.kind = kIoError, .folder = folder_},
                [&] { return Ask(OpenFile) == -EIO && Ask(relative) == -EIO && Ask(elsewhere) == 0; });
  ExpectWhileOn({.kind = kIoError, .folder = folder_, .calls = {"write"}, .error = "ENOSPC"},
                [&] { return Ask(WriteEight) == -ENOSPC && Ask(BytesStored) == 0; });
}

TEST_F(CallFaultsTest, FollowChildren) {
  const Task in_child = [](const std::string& folder) -> int64_t {
    if (fork() == 0) _exit(static_cast<int>(-OpenFile(folder)));
    int status = 0;
    return wait(&status) > 0 ? WEXITSTATUS(status) : -1;
  };
  ExpectWhileOn({.kind = kNoDescriptors}, [&] { return Ask(in_child) == EMFILE; });
}

TEST_F(CallFaultsTest, PassSignalsOn) {
  const Task signalled = [](const std::string& folder) -> int64_t {
    static volatile sig_atomic_t received = 0;
    received = 0;
    signal(SIGUSR1, [](int) { received = 1; });
    raise(SIGUSR1);
    return received == 1 ? OpenFile(folder) : 1;
  };
  ExpectWhileOn({.kind = kNoDescriptors}, [&] { return Ask(signalled) == -EMFILE; });
}

TEST_F(CallFaultsTest, DelayCalls) {
  auto record = UndoRecord::Open(folder_ + "/journal", "test");
  const Fault fault{.kind = kIoDelay, .containers = {id_}, .amount = 100ms, .calls = {"write"}};
  const auto begun = BeginHostFault(fault, {}, "test", *record);
  ASSERT_TRUE(begun.ok()) << begun.status().message();
  const Duration start = SinceBoot();
  EXPECT_EQ(Ask(WriteEight), 8);
  EXPECT_GE(SinceBoot() - start, 100ms);
}

TEST_F(CallFaultsTest, StoreHalfOfAWrite) {
  ExpectWhileOn({.kind = kShortWrite}, [&] { return Ask(WriteEight) == 4 && Ask(BytesStored) == 4; });
  ExpectWhileOn({.kind = kTornWrite, .folder = folder_}, [&] { return Ask(WriteEight) == 8 && Ask(BytesStored) == 4; });
}

TEST_F(CallFaultsTest, FailSyncsOrLieAboutThem) {
  // The kernel refuses to sync a descriptor that is only a path.
  const Task sync = [](const std::string& folder) {
    const Fd path(open(folder.c_str(), O_PATH));
    return OrError(fsync(path.get()));
  };
  ExpectWhileOn({.kind = kLyingSync}, [&] { return Ask(sync) == 0; });
  ExpectWhileOn({.kind = kFailSync}, [&] { return Ask(sync) == -EIO; });
}

TEST_F(CallFaultsTest, FlipOneBitOfWhatIsRead) {
  const Task flipped = [](const std::string& folder) -> int64_t {
    uint64_t word = 0;
    const Fd file = NewFile(folder);
    const bool is_read = write(file.get(), &word, sizeof word) > 0 && pread(file.get(), &word, sizeof word, 0) > 0;
    return is_read ? __builtin_popcountll(word) : -1;
  };
  ExpectWhileOn({.kind = kCorruptRead, .folder = folder_}, [&] { return Ask(flipped) == 1; });
}

TEST_F(CallFaultsTest, LeaveNoPorts) {
  // The victim's network has no link that is up.
  const Task dial = [](const std::string&) {
    const Fd client(socket(AF_INET, SOCK_STREAM, 0));
    const sockaddr_in to{.sin_family = AF_INET, .sin_port = htons(80), .sin_addr = {htonl(INADDR_LOOPBACK)}};
    return OrError(connect(client.get(), reinterpret_cast<const sockaddr*>(&to), sizeof to));
  };
  ExpectWhileOn({.kind = kNoPorts}, [&] { return Ask(dial) == -EADDRNOTAVAIL; });
}

TEST_F(CallFaultsTest, KeepTheirErrorUnderASeccompAllowList) {
  const Task reject_unknown_calls = [](const std::string&) {
    sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)), BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, 1000, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENOSYS), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)};
    const sock_fprog filter{std::size(rules), rules};
    return OrError(prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter));
  };
  ASSERT_EQ(Ask(reject_unknown_calls), 0);
  ExpectWhileOn({.kind = kIoError, .calls = {"write"}, .error = "ENOSPC"}, [&] { return Ask(WriteEight) == -ENOSPC; });
  ExpectWhileOn({.kind = kShortWrite}, [&] { return Ask(WriteEight) == 4; });
}

TEST_F(CallFaultsTest, ResolveSymbolicLinksInTheContainer) {
  const Task make_link = [](const std::string& folder) {
    mkdir((folder + "/real").c_str(), 0700);
    return OrError(symlink((folder + "/real").c_str(), (folder + "/link").c_str()));
  };
  const Task write_real = [](const std::string& folder) { return WriteEight(folder + "/real"); };
  const Task open_link = [](const std::string& folder) { return OpenFile(folder + "/link"); };
  ASSERT_EQ(Ask(make_link), 0);
  ExpectWhileOn({.kind = kIoError, .folder = folder_ + "/link", .calls = {"write"}},
                [&] { return Ask(write_real) == -EIO && Ask(WriteEight) == 8; });
  ExpectWhileOn({.kind = kIoError, .folder = folder_ + "/real", .calls = {"open"}},
                [&] { return Ask(open_link) == -EIO; });
}

}  // namespace
}  // namespace kp::chaos
