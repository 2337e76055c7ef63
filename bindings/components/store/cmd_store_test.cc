// The store as a process: Debian's etcdctl against it, three members, kills, and errors at the start.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <optional>

#include "bindings/cli/dispatch.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/injection/network/held_port.h"
#include "reference/client/etcd.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;

// Reads until the end of the stream or until `stop` says enough.
std::string ReadAll(int fd, const std::function<bool(const std::string&)>& stop = nullptr) {
  std::string text;
  char buffer[4096];
  pollfd wait{fd, POLLIN, 0};
  while (!(stop && stop(text)) && poll(&wait, 1, 10000) > 0) {
    const ssize_t count = read(fd, buffer, sizeof(buffer));
    if (count <= 0) break;
    text.append(buffer, static_cast<size_t>(count));
  }
  return text;
}

// A child that runs a command of ours, or another program; ends with this object.
class Child {
 public:
  Child(std::vector<std::string> arguments, const char* program) {
    int output[2];
    EXPECT_EQ(pipe2(output, O_CLOEXEC), 0);
    std::fflush(stdout);
    pid_ = fork();
    if (pid_ == 0) {
      dup2(output[1], 1);
      dup2(output[1], 2);
      std::vector<char*> argv;
      for (std::string& argument : arguments) argv.push_back(argument.data());
      argv.push_back(nullptr);
      if (program == nullptr) {
        const int code = Dispatch(static_cast<int>(arguments.size()), argv.data());
        std::fflush(stdout);
        _exit(code);
      }
      execv(program, argv.data());
      _exit(127);
    }
    close(output[1]);
    output_ = output[0];
  }
  ~Child() {
    Kill();
    close(output_);
  }
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  std::string WaitFor(const std::string& text) {
    return ReadAll(output_, [&](const std::string& seen) { return seen.find(text) != std::string::npos; });
  }
  std::string Output() { return ReadAll(output_); }
  int ExitCode() {
    int status = 0;
    if (pid_ > 0) waitpid(pid_, &status, 0);
    pid_ = -1;
    return WIFEXITED(status) ? WEXITSTATUS(status) : -WTERMSIG(status);
  }
  int Terminate() {
    kill(pid_, SIGTERM);
    return ExitCode();
  }
  void Kill() {
    if (pid_ <= 0) return;
    kill(pid_, SIGKILL);
    ExitCode();
  }

 private:
  pid_t pid_ = -1;
  int output_ = -1;
};

std::unique_ptr<Child> Store(std::vector<std::string> flags) {
  flags.insert(flags.begin(), {"kubeproof", "tool", "component", "store", "--die-with-parent"});
  return std::make_unique<Child>(flags, nullptr);
}

class StoreProcess : public ::testing::Test {
 protected:
  StoreProcess() {
    std::string name = (fs::temp_directory_path() / "kp-store-XXXXXX").string();
    dir_ = mkdtemp(name.data());
  }
  ~StoreProcess() override { fs::remove_all(dir_); }

  // A port that nobody else takes until the test ends.
  int FreePort() {
    runtime::posix::PosixEnv env({.name = "ports"});
    held_.push_back(*fixtures::HoldPort(env));
    return held_.back().number;
  }
  // One member of its own; clients_ is its address.
  std::unique_ptr<Child> Single(const std::string& flag = "--pre-vote") {
    if (port_ == 0) port_ = FreePort();
    clients_ = "127.0.0.1:" + std::to_string(port_);
    auto store =
        Store({"--name=a", "--data-dir=" + (dir_ / "a").string(), "--listen-client-urls=http://" + clients_, flag});
    EXPECT_NE(store->WaitFor("serving clients").find(clients_), std::string::npos);
    return store;
  }
  std::string Ctl(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"etcdctl", "--endpoints=" + clients_});
    return Child(arguments, "/usr/bin/etcdctl").Output();
  }
  fs::path FirstSegment() {
    std::vector<fs::path> files;
    for (const auto& entry : fs::directory_iterator(dir_ / "a")) files.push_back(entry.path());
    std::sort(files.begin(), files.end());
    for (const fs::path& file : files) {
      if (file.extension() == ".wal") return file;
    }
    return {};
  }

  fs::path dir_;
  std::vector<fixtures::HeldPort> held_;
  int port_ = 0;
  std::string clients_;
};

class Etcdctl : public StoreProcess {
 protected:
  void SetUp() override {
    if (!fs::exists("/usr/bin/etcdctl")) GTEST_SKIP() << "not run: etcdctl is not installed (etcd-client)";
    store_ = Single();
  }
  std::unique_ptr<Child> store_;
};

TEST_F(Etcdctl, PutGetDelete) {
  EXPECT_EQ(Ctl({"put", "a", "1"}), "OK\n");
  EXPECT_EQ(Ctl({"put", "ab", "2"}), "OK\n");
  EXPECT_EQ(Ctl({"get", "a", "--prefix"}), "a\n1\nab\n2\n");
  EXPECT_EQ(Ctl({"get", "a", "--prefix", "--limit=1", "--order=DESCEND", "--print-value-only"}), "2\n");
  EXPECT_EQ(Ctl({"del", "a", "--prev-kv"}), "1\na\n1\n");
  EXPECT_EQ(Ctl({"get", "a", "--rev=2"}), "a\n1\n");
  EXPECT_EQ(Ctl({"compaction", "3"}), "compacted revision 3\n");
  EXPECT_NE(Ctl({"get", "a", "--rev=2"}).find("etcdserver: mvcc: required revision has been compacted"),
            std::string::npos);
}

TEST_F(Etcdctl, Txn) {
  std::ofstream(dir_ / "txn") << "create(\"k\") = \"0\"\n\nput k new\nget k\n\nget k\n\n";
  const std::string command =
      "ETCDCTL_API=3 /usr/bin/etcdctl --endpoints=" + clients_ + " txn < " + (dir_ / "txn").string();
  EXPECT_EQ(Child({"sh", "-c", command}, "/bin/sh").Output(), "SUCCESS\n\nOK\n\nk\nnew\n");
  EXPECT_EQ(Child({"sh", "-c", command}, "/bin/sh").Output(), "FAILURE\n\nk\nnew\n");
}

TEST_F(Etcdctl, Watch) {
  Ctl({"put", "k", "1"});
  Child watch({"etcdctl", "--endpoints=" + clients_, "watch", "k", "--rev=2", "--prev-kv"}, "/usr/bin/etcdctl");
  EXPECT_EQ(watch.WaitFor("1\n"), "PUT\nk\n1\n");
  Ctl({"put", "k", "2"});
  EXPECT_EQ(watch.WaitFor("2\n"), "PUT\nk\n1\nk\n2\n");
  Ctl({"del", "k"});
  EXPECT_EQ(watch.WaitFor("DELETE\nk\n2\nk\n"), "DELETE\nk\n2\nk\n\n");
}

TEST_F(Etcdctl, LeaseAndStatus) {
  const std::string granted = Ctl({"lease", "grant", "60"});
  ASSERT_EQ(granted.rfind("lease ", 0), 0U) << granted;
  const std::string id = granted.substr(6, 16);
  EXPECT_EQ(Ctl({"put", "k", "v", "--lease=" + id}), "OK\n");
  EXPECT_NE(Ctl({"lease", "timetolive", id, "--keys"}).find("attached keys([k])"), std::string::npos);
  EXPECT_NE(Ctl({"lease", "keep-alive", id, "--once"}).find("keepalived with TTL(60)"), std::string::npos);
  EXPECT_EQ(Ctl({"lease", "revoke", id}), "lease " + id + " revoked\n");
  EXPECT_EQ(Ctl({"get", "k"}), "");
  EXPECT_NE(Ctl({"endpoint", "status"}).find(", 3.4.44, "), std::string::npos);
  clients_ = "http://" + clients_;
  EXPECT_NE(Ctl({"endpoint", "status"}).find(", 3.4.44, "), std::string::npos) << "the URL becomes the :authority";
  EXPECT_NE(Ctl({"endpoint", "health"}).find("is healthy"), std::string::npos);
  EXPECT_NE(Ctl({"member", "list"}).find(", started, a, "), std::string::npos);
}

TEST_F(Etcdctl, AcknowledgedWritesSurviveAKill) {
  for (int i = 0; i < 5; ++i) ASSERT_EQ(Ctl({"put", "k" + std::to_string(i), "v"}), "OK\n");
  store_->Kill();
  store_ = Single();
  EXPECT_EQ(Ctl({"get", "k", "--prefix", "--print-value-only"}), "v\nv\nv\nv\nv\n");
}

TEST_F(StoreProcess, ThreeMembersSurviveTheLossOfOne) {
  if (!fs::exists("/usr/bin/etcdctl")) GTEST_SKIP() << "not run: etcdctl is not installed (etcd-client)";
  std::string cluster;
  std::string addresses[3];
  std::string peers[3];
  for (int i = 0; i < 3; ++i) {
    peers[i] = "http://127.0.0.1:" + std::to_string(FreePort());
    addresses[i] = "127.0.0.1:" + std::to_string(FreePort());
    cluster += (i > 0 ? ",m" : "m") + std::to_string(i) + "=" + peers[i];
  }
  std::unique_ptr<Child> members[3];
  for (int i = 0; i < 3; ++i) {
    const std::string name = "m" + std::to_string(i);
    members[i] =
        Store({"--name=" + name, "--data-dir=" + (dir_ / name).string(), "--listen-client-urls=http://" + addresses[i],
               "--listen-peer-urls=" + peers[i], "--initial-advertise-peer-urls=" + peers[i],
               "--initial-cluster=" + cluster, "--election-timeout-profile=roadmap"});
  }
  for (auto& member : members) member->WaitFor("serving clients");
  for (int i = 0; i < 3; ++i) {
    clients_ = addresses[i];
    EXPECT_EQ(Ctl({"put", "k" + std::to_string(i), "v"}), "OK\n");
  }
  members[0]->Kill();
  clients_ = addresses[1];
  EXPECT_EQ(Ctl({"put", "after", "v"}), "OK\n");
  clients_ = addresses[2];
  EXPECT_EQ(Ctl({"get", "", "--prefix", "--keys-only"}), "after\n\nk0\n\nk1\n\nk2\n\n");
}

TEST_F(StoreProcess, WrongFlagsAreUsageErrors) {
  auto unknown = Store({"--no-such-flag"});
  EXPECT_EQ(unknown->Output(), "kubeproof tool component store: unknown flag --no-such-flag\n");
  EXPECT_EQ(unknown->ExitCode(), kUsage);
  auto profile = Store({"--election-timeout-profile=fast"});
  EXPECT_EQ(profile->Output(),
            "kubeproof tool component store: --election-timeout-profile: expected etcd or roadmap, got \"fast\"\n");
  EXPECT_EQ(profile->ExitCode(), kUsage);
}

TEST_F(StoreProcess, PortInUseIsOneLine) {
  const auto first = Single();
  auto second = Store({"--data-dir=" + (dir_ / "b").string(), "--listen-client-urls=http://" + clients_});
  EXPECT_EQ(second->Output(), "kubeproof tool component store: listen " + clients_ + ": address already in use\n");
  EXPECT_EQ(second->ExitCode(), kEnvironment);
}

TEST_F(StoreProcess, DamagedLogNamesFileAndOffset) {
  if (!fs::exists("/usr/bin/etcdctl")) GTEST_SKIP() << "not run: etcdctl is not installed (etcd-client)";
  auto store = Single();
  for (int i = 0; i < 5; ++i) Ctl({"put", "k", "some value"});
  store->Kill();
  const fs::path segment = FirstSegment();
  ASSERT_FALSE(segment.empty());
  std::fstream file(segment, std::ios::in | std::ios::out | std::ios::binary);
  file.seekp(60);
  file.put('\xee');
  file.close();
  auto again = Store({"--name=a", "--data-dir=" + (dir_ / "a").string(), "--listen-client-urls=http://" + clients_});
  const std::string message = again->Output();
  EXPECT_NE(message.find(segment.filename().string() + " offset "), std::string::npos) << message;
  EXPECT_EQ(again->ExitCode(), kEnvironment);
}

TEST_F(StoreProcess, FolderThatIsNoneIsRefused) {
  std::ofstream(dir_ / "file") << "x";
  auto store = Store({"--data-dir=" + (dir_ / "file").string(), "--listen-client-urls=http://127.0.0.1:0"});
  EXPECT_NE(store->Output().find((dir_ / "file").string()), std::string::npos);
  EXPECT_EQ(store->ExitCode(), kEnvironment);
}

struct Events : client::EtcdWatchHandler {
  void OnCreated(int64_t /*revision*/) override { created = true; }
  void OnEvents(int64_t, const std::vector<client::EtcdEvent>& more) override {
    all.insert(all.end(), more.begin(), more.end());
  }
  void OnEnd(const Status& reason, int64_t compacted) override {
    ended = reason;
    compact_revision = compacted;
  }
  bool created = false;
  std::vector<client::EtcdEvent> all;
  std::optional<Status> ended;
  int64_t compact_revision = 0;
};

// Our client on the server that it imitates.
TEST_F(StoreProcess, ClientWorksOnStockEtcd) {
  if (!fs::exists("/usr/bin/etcd")) GTEST_SKIP() << "not run: etcd is not installed (etcd-server)";
  const std::string address = "127.0.0.1:" + std::to_string(FreePort());
  const std::string peer = "http://127.0.0.1:" + std::to_string(FreePort());
  Child etcd({"etcd", "--data-dir=" + (dir_ / "etcd").string(), "--listen-client-urls=http://" + address,
              "--advertise-client-urls=http://" + address, "--listen-peer-urls=" + peer,
              "--initial-advertise-peer-urls=" + peer, "--initial-cluster=default=" + peer},
             "/usr/bin/etcd");
  const std::string log = etcd.WaitFor("ready to serve client requests");
  ASSERT_NE(log.find("ready to serve client requests"), std::string::npos) << log;
  runtime::posix::PosixEnv env({.name = "client", .least_severity = runtime::Severity::kError});
  const auto client = *client::EtcdClient::Create(env, {.endpoints = {address}});
  std::optional<Result<client::EtcdWriteResult>> written;
  const auto write = [&](const client::EtcdGuardedWrite& guarded) {
    written.reset();
    client->Write(guarded, [&](Result<client::EtcdWriteResult> result) { written = std::move(result); });
    EXPECT_TRUE(env.RunUntil([&] { return written.has_value(); }, 15s).ok());
    if (!written) return client::EtcdWriteResult();
    EXPECT_TRUE(written->ok()) << written->status().message();
    return written->ok() ? **written : client::EtcdWriteResult();
  };
  EXPECT_EQ(write({.key = "k", .value = "1"}).revision, 2);
  EXPECT_EQ(write({.key = "k", .value = "2"}).current.value_or(client::EtcdKeyValue()).value, "1");
  Events events;
  const auto watch = client->Watch({.key = "k", .start_revision = 2}, &events);
  // etcd 3.4 starts a watch before it records that previous values are wanted. Its answer comes after both.
  ASSERT_TRUE(env.RunUntil([&] { return events.created; }, 15s).ok());
  EXPECT_TRUE(write({.key = "k", .expected_revision = 2, .value = "2"}).succeeded);
  EXPECT_TRUE(write({.key = "k", .expected_revision = 3}).succeeded);
  ASSERT_TRUE(env.RunUntil([&] { return events.all.size() == 3; }, 5s).ok());
  EXPECT_EQ(events.all[1].previous.value_or(client::EtcdKeyValue()).value, "1");
  EXPECT_TRUE(events.all[2].is_delete);
  std::optional<Status> compacted;
  client->Compact(4, [&](const Status& status) { compacted = status; });
  ASSERT_TRUE(env.RunUntil([&] { return compacted.has_value(); }, 5s).ok());
  Events late;
  const auto old = client->Watch({.key = "k", .start_revision = 2}, &late);
  ASSERT_TRUE(env.RunUntil([&] { return late.ended.has_value(); }, 5s).ok());
  EXPECT_EQ(late.ended->code(), Code::kOutOfRange);
  EXPECT_EQ(late.compact_revision, 4);
}

class StoreFolder : public StoreProcess {
 protected:
  // Exit code and output of `kubeproof tool component store VERB` on the folder of a member that is down.
  std::pair<int, std::string> Run(const char* verb) {
    const std::string folder = "--data-dir=" + (dir_ / "a").string();
    Child child({"kubeproof", "tool", "component", "store", verb, folder}, nullptr);
    std::string output = child.Output();
    return {child.ExitCode(), output};
  }
  // By a member that is killed once `done` says so.
  void Write(const std::vector<std::string>& keys, const std::string& flag, const std::function<bool()>& done) {
    const auto member = Single(flag);
    runtime::posix::PosixEnv env({.name = "client", .least_severity = runtime::Severity::kError});
    const auto client = *client::EtcdClient::Create(env, {.endpoints = {clients_}});
    for (const std::string& key : keys) {
      std::optional<Result<int64_t>> written;
      client->Put(key, "value", 0, [&](Result<int64_t> revision) { written = std::move(revision); });
      ASSERT_TRUE(env.RunUntil([&] { return written.has_value(); }, 5s).ok());
    }
    EXPECT_TRUE(env.RunUntil(done, 5s).ok());
  }
};

TEST_F(StoreFolder, IsVerifiedWithItsSnapshot) {
  const auto saved = [this] {
    for (const auto& file : fs::directory_iterator(dir_ / "a")) {
      if (file.path().extension() == ".snap") return true;
    }
    return false;
  };
  Write({"a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l"}, "--snapshot-count=1", saved);
  const auto [code, words] = Run("verify");
  EXPECT_EQ(code, kPass) << words;
  EXPECT_NE(words.find(" keys\n"), std::string::npos) << words;
}

TEST_F(StoreFolder, RemembersWhereItsLogIs) {
  const fs::path log = dir_ / "log";
  Write({"one"}, "--wal-dir=" + log.string(), [] { return true; });
  EXPECT_FALSE(fs::is_empty(log));
  EXPECT_TRUE(FirstSegment().empty());
  EXPECT_NE(Run("dump").second.find("put \"one\" 5 bytes"), std::string::npos) << Run("dump").second;
  Write({"two"}, "--pre-vote", [] { return true; });
  EXPECT_NE(Run("dump").second.find("put \"two\" 5 bytes"), std::string::npos) << "begun without the flag";
  auto astray = Store({"--name=a", "--data-dir=" + (dir_ / "a").string(), "--wal-dir=" + (dir_ / "new").string(),
                       "--listen-client-urls=http://127.0.0.1:0"});
  EXPECT_NE(astray->Output().find("is in " + log.string()), std::string::npos);
  EXPECT_EQ(astray->ExitCode(), kEnvironment);
}

// What a flipped bit does to a folder, and what repair-tail makes of that.
TEST_F(StoreFolder, IsShownVerifiedAndRepaired) {
  EXPECT_EQ(Run("verify").first, kEnvironment) << "no folder";
  Write({"one", "two"}, "--pre-vote", [] { return true; });
  const auto [good, words] = Run("verify");
  EXPECT_EQ(good, kPass) << words;
  EXPECT_NE(words.find("no damage: term "), std::string::npos) << words;
  EXPECT_NE(Run("dump").second.find("put \"two\" 5 bytes"), std::string::npos) << Run("dump").second;
  EXPECT_EQ(Run("repair-tail").second, "nothing to repair\n");

  // In the last write, which holds "two".
  std::string bytes;
  {
    std::ifstream in(FirstSegment(), std::ios::binary);
    bytes.assign(std::istreambuf_iterator<char>(in), {});
  }
  const size_t at = bytes.rfind("two");
  ASSERT_NE(at, std::string::npos);
  bytes[at] ^= 1;
  std::ofstream(FirstSegment(), std::ios::binary) << bytes;
  const auto [damaged, why] = Run("verify");
  EXPECT_EQ(damaged, kFailures);
  EXPECT_NE(why.find("record checksum mismatch (in the last write"), std::string::npos) << why;
  const auto refused =
      Store({"--name=a", "--data-dir=" + (dir_ / "a").string(), "--listen-client-urls=http://127.0.0.1:0"});
  EXPECT_NE(refused->Output().find("see `kubeproof tool component store verify --data-dir " + (dir_ / "a").string()),
            std::string::npos);
  EXPECT_EQ(Run("repair-tail").first, kPass);
  EXPECT_EQ(Run("verify").first, kPass) << Run("verify").second;
  EXPECT_EQ(Run("dump").second.find("put \"two\""), std::string::npos);
}

TEST_F(StoreFolder, DoesNotShareItsLogDirectory) {
  const std::string log = (dir_ / "log").string();
  // The second start finds the log without the flag.
  for (const std::string& flag : {"--wal-dir=" + log, std::string("--pre-vote")}) {
    const auto first = Single(flag);
    const auto second = Store({"--name=a", "--data-dir=" + (dir_ / "b").string(), "--wal-dir=" + log,
                               "--listen-client-urls=http://127.0.0.1:0"});
    ASSERT_NE(second->WaitFor("\n").find("wal-dir " + log + " is in use by another process"), std::string::npos)
        << flag;
    EXPECT_EQ(second->ExitCode(), kEnvironment);
    runtime::posix::PosixEnv env({.name = "test"});
    ASSERT_TRUE(env.RunUntil([&] { return fs::exists(dir_ / "a/wal-dir"); }, 5s).ok());
  }
}

TEST_F(StoreFolder, DoesNotWaitForItsOwnLock) {
  fs::create_directory_symlink(dir_, dir_ / "link");
  Write({"one"}, "--wal-dir=" + (dir_ / "link/a").string(), [] { return true; });
  Write({"two"}, "--pre-vote", [] { return true; });
  EXPECT_NE(Run("dump").second.find("put \"two\""), std::string::npos);
}

TEST_F(StoreFolder, HasOneWriterAtATime) {
  if (!fs::exists("/usr/bin/etcdctl")) GTEST_SKIP() << "not run: etcdctl is not installed (etcd-client)";
  const auto first = Single();
  EXPECT_EQ(Run("repair-tail").first, kEnvironment);
  const auto second =
      Store({"--name=a", "--data-dir=" + (dir_ / "a").string(), "--listen-client-urls=http://127.0.0.1:0"});
  EXPECT_TRUE(second->WaitFor("\n").ends_with("is in use by another process; waiting for it to exit\n"));
  const auto impatient =
      Store({"--name=a", "--data-dir=" + (dir_ / "a").string(), "--listen-client-urls=http://127.0.0.1:0"});
  impatient->WaitFor("waiting");
  EXPECT_EQ(impatient->Terminate(), kPass);
  EXPECT_EQ(Ctl({"put", "key", "value"}), "OK\n");
  first->Kill();
  EXPECT_NE(second->WaitFor("serving clients").find("serving clients"), std::string::npos);
  EXPECT_EQ(Run("repair-tail").first, kEnvironment);
  second->Kill();
  const auto third = Single();
  EXPECT_EQ(Ctl({"get", "key"}), "key\nvalue\n");
}

}  // namespace
}  // namespace kp::cli
