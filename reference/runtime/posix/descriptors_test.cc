// What the system is asked for, and that it gets all of it back.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "reference/runtime/posix/datagrams.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/holding_env.h"
#include "reference/runtime/posix/posix_env.h"
#include "reference/runtime/posix/wall_offset.h"

namespace kp::runtime::posix {
namespace {

using testing::ElementsAre;

size_t OpenDescriptors() {
  const std::filesystem::directory_iterator all("/proc/self/fd");
  return static_cast<size_t>(std::distance(begin(all), end(all)));
}

struct Peer : StreamHandler {
  explicit Peer(std::unique_ptr<Stream> s) : stream(std::move(s)) { stream->SetHandler(this); }
  void OnData(std::string_view bytes) override { received += bytes; }
  void OnClose(const Status&) override { closed = true; }
  std::unique_ptr<Stream> stream;
  std::string received;
  bool closed = false;
};

class DescriptorsTest : public testing::Test {
 protected:
  DescriptorsTest() {
    std::string name = (std::filesystem::temp_directory_path() / "kp-descriptors-XXXXXX").string();
    folder_ = mkdtemp(name.data());
  }
  ~DescriptorsTest() override { std::filesystem::remove_all(folder_); }

  // One process's life, with something of each kind.
  void Live() {
    PosixEnv env({.name = "test", .seed = 1, .least_severity = Severity::kError});
    env.HandleSignals([](int) {}, {SIGUSR2});
    UseNetwork(env, "127.0.0.1:0");
    UseNetwork(env, "unix:" + folder_ + "/socket");
    UseDisk(env);
    PosixDatagrams datagrams(env.loop());
    const auto socket = datagrams.Bind("127.0.0.1:0", [](const PacketAddress&, std::string_view) {});
    EXPECT_FALSE(datagrams.Bind((*socket)->Address(), [](const PacketAddress&, std::string_view) {}).ok());
    EXPECT_TRUE(MapWallOffset(folder_ + "/offset").ok());
    EXPECT_FALSE(MapWallOffset(folder_ + "/none/offset").ok());
  }
  static void UseNetwork(PosixEnv& env, const std::string& address) {
    std::vector<std::unique_ptr<Peer>> peers;
    auto listener = std::move(*env.network().Listen(
        address, [&](std::unique_ptr<Stream> stream) { peers.push_back(std::make_unique<Peer>(std::move(stream))); }));
    std::string refused;
    const auto dial = [&](const std::string& to) {
      env.network().Dial(to, 5s, [&](Result<std::unique_ptr<Stream>> stream) {
        if (!stream.ok()) refused = stream.status().message();
        if (stream.ok()) peers.push_back(std::make_unique<Peer>(std::move(*stream)));
      });
    };
    dial(listener->Address());
    EXPECT_TRUE(env.RunUntil([&] { return peers.size() == 2; }, 10s).ok());
    peers[0]->stream->Close();
    EXPECT_TRUE(env.RunUntil([&] { return peers[1]->closed; }, 10s).ok());
    const std::string former = listener->Address();
    EXPECT_FALSE(env.network().Listen(former, [](std::unique_ptr<Stream>) {}).ok());
    listener.reset();
    dial(former);
    EXPECT_TRUE(env.RunUntil([&] { return !refused.empty(); }, 10s).ok());
  }
  void UseDisk(PosixEnv& env) {
    Disk& disk = env.disk();
    const auto file = std::move(*disk.Open(folder_ + "/file", Disk::OpenMode::kCreate));
    bool synced = false;
    file->Sync([&](const Status&) {
      disk.WriteAtomically(folder_ + "/other", "text", [&](const Status& written) { synced = written.ok(); });
    });
    EXPECT_TRUE(env.RunUntil([&] { return synced; }, 10s).ok());
    EXPECT_FALSE(disk.Open(folder_, Disk::OpenMode::kRead).ok());
    EXPECT_TRUE(disk.List(folder_).ok());
  }

  std::string folder_;
};

TEST_F(DescriptorsTest, AllAreClosedWithTheirOwners) {
  Live();  // the C library may keep some of its own from now on
  const size_t before = OpenDescriptors();
  for (int i = 0; i < 3; ++i) Live();
  EXPECT_EQ(OpenDescriptors(), before);
  EXPECT_THAT(std::filesystem::exists(folder_ + "/socket"), false) << "the name goes with its listener";
}

// Else a peer whose machine has gone would be waited for during hours, and small answers during 40 ms.
TEST_F(DescriptorsTest, ConnectionsNoticeSilentPeersAndSendAtOnce) {
  PosixEnv env({.name = "test", .seed = 1});
  std::vector<std::unique_ptr<Stream>> streams;
  const auto keep = [&](Result<std::unique_ptr<Stream>> stream) { streams.push_back(std::move(*stream)); };
  const auto listener = std::move(*env.network().Listen("127.0.0.1:0", keep));
  env.network().Dial(listener->Address(), 5s, keep);
  ASSERT_TRUE(env.RunUntil([&] { return streams.size() == 2; }, 10s).ok());
  int connections = 0;
  for (int fd = 0; fd < 1000; ++fd) {
    const auto option = [fd](int level, int name) {
      int value = -1;
      socklen_t size = sizeof(value);
      return getsockopt(fd, level, name, &value, &size) == 0 ? value : -1;
    };
    sockaddr_in peer{};
    socklen_t size = sizeof(peer);
    if (getpeername(fd, reinterpret_cast<sockaddr*>(&peer), &size) != 0 || peer.sin_family != AF_INET) continue;
    ++connections;
    EXPECT_EQ(option(IPPROTO_TCP, TCP_NODELAY), 1);
    EXPECT_EQ(option(SOL_SOCKET, SO_KEEPALIVE), 1);
    EXPECT_EQ(option(IPPROTO_TCP, TCP_KEEPIDLE) + 3 * option(IPPROTO_TCP, TCP_KEEPINTVL), 30) << "seconds";
    EXPECT_EQ(option(IPPROTO_TCP, TCP_KEEPCNT), 3);
    EXPECT_EQ(option(IPPROTO_TCP, TCP_USER_TIMEOUT), 30'000);
  }
  EXPECT_EQ(connections, 2);
}

TEST_F(DescriptorsTest, AListenerGoesOnOnceThereAreDescriptorsAgain) {
  PosixEnv env({.name = "test", .seed = 1});
  std::vector<std::unique_ptr<Stream>> accepted;
  const auto listener = std::move(*env.network().Listen(
      "127.0.0.1:0", [&](std::unique_ptr<Stream> stream) { accepted.push_back(std::move(stream)); }));
  std::unique_ptr<Stream> dialled;
  env.network().Dial(listener->Address(), 5s,
                     [&](Result<std::unique_ptr<Stream>> stream) { dialled = std::move(*stream); });
  rlimit usual{};
  ASSERT_EQ(getrlimit(RLIMIT_NOFILE, &usual), 0);
  const int next = dup(0);  // the dial has its own already
  close(next);
  const rlimit none{static_cast<rlim_t>(next), usual.rlim_max};
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &none), 0);
  EXPECT_TRUE(env.RunUntil([&] { return dialled != nullptr; }, 10s).ok());
  env.RunFor(10ms);
  EXPECT_TRUE(accepted.empty());
  ASSERT_EQ(setrlimit(RLIMIT_NOFILE, &usual), 0);
  EXPECT_TRUE(env.RunUntil([&] { return accepted.size() == 1; }, 10s).ok());
}

TEST_F(DescriptorsTest, FilesOfTheKernelAreReadThoughTheyHaveNoSize) {
  PosixEnv env({.name = "test", .seed = 1});
  const auto file = std::move(*env.disk().Open("/proc/self/comm", Disk::OpenMode::kRead));
  EXPECT_EQ(file->Size(), 0U);
  EXPECT_NE(*file->Read(0, 100), "");
}

TEST_F(DescriptorsTest, AnAtomicWriteThatFailsLeavesNothing) {
  PosixEnv env({.name = "test", .seed = 1});
  ASSERT_TRUE(env.disk().MakeDirectories(folder_ + "/taken").ok());
  std::optional<Status> outcome;
  env.disk().WriteAtomically(folder_ + "/taken", "text", [&](const Status& status) { outcome = status; });
  ASSERT_TRUE(env.RunUntil([&] { return outcome.has_value(); }, 10s).ok());
  EXPECT_EQ(outcome->code(), Code::kInvalidArgument) << outcome->ToString();
  EXPECT_THAT(*env.disk().List(folder_), ElementsAre("taken"));
}

TEST_F(DescriptorsTest, FoldersAreMadeBelowAFolderThatIsThere) {
  PosixEnv env({.name = "test", .seed = 1});
  EXPECT_TRUE(env.disk().MakeDirectories(folder_ + "/a//b/c/").ok());
  EXPECT_TRUE(env.disk().Exists(folder_ + "/a/b/c"));
  const auto file = std::move(*env.disk().Open(folder_ + "/file", Disk::OpenMode::kCreate));
  EXPECT_FALSE(env.disk().MakeDirectories(folder_ + "/file/d").ok());
}

TEST(Heap, ReturnsOnlyWholePagesOfZeros) {
  const auto page = static_cast<size_t>(getpagesize());
  auto* bytes = static_cast<char*>(mmap(nullptr, 5 * page, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0));
  std::fill_n(bytes, 5 * page, 0);
  bytes[3 * page - 1] = 1;
  ReturnZeroPagesIn(reinterpret_cast<uintptr_t>(bytes + 1), reinterpret_cast<uintptr_t>(bytes + 5 * page - 1));
  unsigned char resident[5];
  ASSERT_EQ(mincore(bytes, 5 * page, resident), 0);
  EXPECT_THAT(resident, ElementsAre(1, 0, 1, 0, 1));
  munmap(bytes, 5 * page);
}

TEST(HoldingEnv, AcceptsAfterItsReleaseOrItsLimit) {
  for (const bool is_released : {true, false}) {
    HoldingEnv env({}, is_released ? 1h : 5ms);
    bool accepted = false;
    const auto listener = env.network().Listen("127.0.0.1:0", [&](std::unique_ptr<Stream>) { accepted = true; });
    std::unique_ptr<Stream> client;
    env.network().Dial((*listener)->Address(), 30s,
                       [&](auto dialed) { client = dialed.ok() ? std::move(*dialed) : nullptr; });
    if (is_released) {
      ASSERT_TRUE(env.RunUntil([&] { return client != nullptr; }, 30s).ok());
      EXPECT_FALSE(accepted);
      env.Release();
    }
    EXPECT_TRUE(env.RunUntil([&] { return accepted; }, 30s).ok());
  }
}

}  // namespace
}  // namespace kp::runtime::posix
