// kubeproof tool component store: one member of the etcd v3 store, with etcd's flag names.
#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <optional>
#include <string>

#include "bindings/cli/envtest/upstream_help.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/store/data_lock.h"
#include "bindings/components/store/store_flags.h"
#include "bindings/components/store/store_folder.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/posix_env.h"
#include "reference/runtime/posix/scheduling.h"
#include "reference/runtime/posix/unsynced_disk.h"
#include "reference/runtime/posix/wall_offset.h"
#include "reference/store/disk/data_folder.h"
#include "reference/store/disk/file_names.h"
#include "reference/store/server.h"
#include "reference/store/services/versions.h"

namespace kp::cli {
namespace {

constexpr Duration kJoinTimeout = 30s;

class StoreEnv : public runtime::posix::PosixEnv {
 public:
  StoreEnv(runtime::posix::PosixOptions options, bool synced) : PosixEnv(std::move(options)) {
    if (!synced) unsynced_.emplace(*this, PosixEnv::disk());
  }
  runtime::Disk& disk() override { return unsynced_ ? *unsynced_ : PosixEnv::disk(); }

 private:
  std::optional<runtime::posix::UnsyncedDisk> unsynced_;
};

void Announce(int fd, const std::string& address) {
  const std::string port = address.substr(address.rfind(':') + 1);
  const std::string line =
      "{\"pid\":" + std::to_string(getpid()) + ",\"address\":\"" + address + "\",\"port\":" + port + "}\n";
  if (write(fd, line.data(), line.size()) != static_cast<ssize_t>(line.size())) {
    std::fprintf(stderr, "kubeproof tool component store: cannot write to --ready-fd %d\n", fd);
  }
  close(fd);
}

void WaitForHandOver(runtime::posix::PosixEnv& env, const store::Member& member, Time deadline) {
  if (!member.is_leader() || env.Now() >= deadline) return env.Stop(0);
  env.After(10ms, [&env, &member, deadline] { WaitForHandOver(env, member, deadline); });
}

// To read the log at the start takes twice what the state does, and a snapshot from another member as much.
void ReturnHeapEachMinute(runtime::posix::PosixEnv& env, Duration first) {
  env.After(first, [&env] {
    runtime::posix::ReturnFreeHeap();
    ReturnHeapEachMinute(env, 1min);
  });
}

// A member that joins has to be told of the cluster before it can start.
Status AskFirst(runtime::posix::PosixEnv& env, store::ServerOptions* options) {
  if (!store::NeedsToJoin(env, *options)) return {};
  const fixtures::Pending<Result<store::ClusterView>> pending;
  const auto question = store::AskToJoin(env, *options, pending);
  auto& view = pending.Await(env, kJoinTimeout);
  if (!view) return {Code::kDeadlineExceeded, "the cluster does not answer"};
  if (!view->ok()) return view->error();
  options->joined = std::move(**view);
  return {};
}

std::string DataFolder(const store::ServerOptions& options) {
  return options.data_dir.empty() ? options.name + ".etcd" : options.data_dir;
}

// Without end where there is no such folder. Root may use what is kept for root, but not what ext4 keeps for itself: a
// fiftieth, 4096 blocks at most.
int64_t FreeSpace(const std::string& folder) {
  std::error_code error;
  const std::filesystem::space_info space = std::filesystem::space(folder, error);
  if (error) return std::numeric_limits<int64_t>::max();
  const uintmax_t kept = std::min<uintmax_t>(space.capacity / 50, 16 << 20);
  const uintmax_t of_root = geteuid() == 0 && space.free > kept ? space.free - kept : 0;
  return static_cast<int64_t>(std::max(space.available, of_root));
}

// What the user can do about a folder that is damaged.
std::string WayOut(const store::ServerOptions& options) {
  const std::string folder = DataFolder(options);
  return "; see `kubeproof tool component store verify --data-dir " + folder +
         "`, and `kubeproof tool component store repair-tail` if only the last write is damaged";
}

int Complain(const std::string& message, ExitCode code) {
  std::fprintf(stderr, "kubeproof tool component store: %s\n", message.c_str());
  return code;
}

Status ReadFlags(int argc, char** argv, Flags& flags, StoreFlags& store) {
  Status parsed = flags.Parse(argc, argv);
  if (parsed.ok())
    parsed = flags.ParseEnvironment("ETCD_", [](const std::string& name) { return getenv(name.c_str()); });
  return parsed.ok() ? store.ReadConfigFile() : parsed;
}

void LogWithoutEffect(runtime::Env& env, const Flags& flags, const StoreFlags& store) {
  for (const std::string& name : flags.ignored()) {
    env.Log(runtime::Severity::kInfo, "store", "--" + name + " has no effect here");
  }
  for (const std::string& key : store.unknown_keys) {
    env.Log(runtime::Severity::kWarning, "store", "--config-file: unknown setting: " + key);
  }
}

runtime::posix::PosixOptions PosixOptionsOf(const StoreFlags& store) {
  return {.name = store.options.name,
          .least_severity = store.log_level == "debug"  ? runtime::Severity::kDebug
                            : store.log_level == "info" ? runtime::Severity::kInfo
                                                        : runtime::Severity::kWarning,
          .json_log = store.log_format == "json",
          .volatile_disk = store.volatile_disk};
}

// As etcd does after it has shut down (its pkg/osutil, HandleInterrupts): whoever waits sees which signal it was.
int EndBySignal(int signal) {
  if (getpid() == 1) return kPass;
  ::signal(signal, SIG_DFL);
  sigset_t blocked;
  sigemptyset(&blocked);
  sigaddset(&blocked, signal);
  sigprocmask(SIG_UNBLOCK, &blocked, nullptr);
  raise(signal);
  return kPass;
}

// Waits without a timeout, as etcd 3.7 does. Returns false if a signal has ended the wait.
bool AwaitLock(runtime::posix::PosixEnv& env, DataLock& lock, const int& ended_by) {
  if (const Status taken = lock.Take(); !taken.ok()) {
    env.Log(runtime::Severity::kWarning, "store", taken.message() + "; waiting for it to exit");
  }
  while (ended_by == 0 && !lock.Take().ok()) env.RunFor(50ms);
  return ended_by == 0;
}

// Returns an empty string if the log is in the data directory, or if the start is going to fail for lack of it.
std::string SeparateLogDirectory(runtime::Disk& disk, const store::ServerOptions& options) {
  const std::string data = DataFolder(options);
  const Result<std::string> log =
      disk.Exists(data) ? store::FindLogDirectory(disk, data, options.wal_dir) : options.wal_dir;
  std::error_code error;
  return !log.ok() || std::filesystem::equivalent(*log, data, error) ? "" : *log;
}

int Serve(StoreFlags& store, const Flags& flags, bool as_etcd) {
  StoreEnv env(PosixOptionsOf(store), !store.without_syncs);
  if (Status status = store.Complete(env); !status.ok()) return Complain(status.message(), kUsage);
  LogWithoutEffect(env, flags, store);
  int ended_by = 0;
  store::Member* member = nullptr;
  // The leader hands over first, so that a planned stop costs the cluster no election.
  const auto on_signal = [&](int signal) {
    if (signal == SIGUSR2) env.PowerCut();
    ended_by = signal;
    const bool leads = member != nullptr && member->is_leader() && member->membership().Voters().size() > 1;
    if (!leads) return env.Stop(0);
    member->ResignLeadership();
    WaitForHandOver(env, *member, env.Now() + member->options().election_timeout);
  };
  std::vector<int> signals = {SIGTERM, SIGINT};
  if (store.volatile_disk) signals.push_back(SIGUSR2);
  env.HandleSignals(on_signal, signals);
  // Not what a supervisor should start again.
  store.options.on_removed = [&env] { env.Stop(0); };
  DataLock lock(DataFolder(store.options));
  if (!AwaitLock(env, lock, ended_by)) return as_etcd ? EndBySignal(ended_by) : kPass;
  const std::string log = SeparateLogDirectory(env.disk(), store.options);
  store.options.free_space = [data = DataFolder(store.options), log] {
    return std::min(FreeSpace(data), FreeSpace(log));
  };
  DataLock log_lock(log, "wal-dir");
  // A new member that waited would take over the log of another one when that exits.
  const bool is_own_log = env.disk().Exists(DataFolder(store.options) + "/" + store::kLogPlaceName);
  if (Status taken = log_lock.Take(); !taken.ok() && !is_own_log) return Complain(taken.message(), kEnvironment);
  if (!AwaitLock(env, log_lock, ended_by)) return as_etcd ? EndBySignal(ended_by) : kPass;
  if (Status status = AskFirst(env, &store.options); !status.ok()) return Complain(status.message(), kEnvironment);
  const auto server = store::Server::Start(env, store.options);
  if (!server.ok()) {
    const Status& why = server.error();
    if (why.code() == Code::kDataLoss) return Complain(why.message() + WayOut(store.options), kEnvironment);
    return Complain(why.message(), why.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
  }
  // Lock the directories if Start has just created them. No log has been written yet. Two new paths may have turned out
  // to name the same directory.
  Status taken = lock.Take();
  if (taken.ok() && !SeparateLogDirectory(env.disk(), store.options).empty()) taken = log_lock.Take();
  if (!taken.ok()) return Complain(taken.message(), kEnvironment);
  member = &(*server)->member();
  env.Log(runtime::Severity::kInfo, "store", "serving clients on " + (*server)->ClientAddress());
  if (store.ready_fd >= 0) Announce(store.ready_fd, (*server)->ClientAddress());
  ReturnHeapEachMinute(env, 1s);
  const int code = env.Run();
  return as_etcd && code == kPass && ended_by != 0 ? EndBySignal(ended_by) : code;
}

}  // namespace

int RunStoreRestore(int argc, char** argv);

// By the name "etcd" it has no subcommands and ends as etcd does.
int RunStore(int argc, char** argv) {
  const bool as_etcd = std::string_view(argv[0]) == kEtcd;
  if (!as_etcd && argc > 1 && std::string_view(argv[1]) == "restore") return RunStoreRestore(argc - 1, argv + 1);
  if (!as_etcd && argc > 1 && argv[1][0] != '-') return RunStoreFolder(argc - 1, argv + 1);
  StoreFlags store;
  Flags flags;
  store.AddTo(flags);
  if (as_etcd && WantsHelp(argc, argv)) {
    std::printf("%s", UpstreamHelp(kEtcd, flags, "tool component store").c_str());
    return kPass;
  }
  // Not among the flags: ETCD_VERSION is often set in images, and means something else there.
  if (argc == 2 && (std::string_view(argv[1]) == "--version" || std::string_view(argv[1]) == "-version")) {
    std::printf("etcd Version: %s\n", std::string(store::kApiVersion).c_str());
    return kPass;
  }
  const Status parsed = ReadFlags(argc, argv, flags, store);
  if (!parsed.ok()) return Complain(parsed.message(), kUsage);
  if (store.die_with_parent) runtime::posix::DieWithParent();
  runtime::posix::PreferShortSlices();
  runtime::posix::GrowHeapInLargeSteps();
  if (!store.wall_offset.empty()) {
    auto mapped = runtime::posix::MapWallOffset(store.wall_offset);
    if (!mapped.ok()) return Complain(mapped.status().message(), kEnvironment);
    runtime::posix::SetWallOffset(std::move(*mapped));
    const auto served = runtime::posix::MapServedCount(store.wall_offset);
    if (!served.ok()) return Complain(served.status().message(), kEnvironment);
    store.options.on_served = [count = *served] { ++*count; };
  }
  return Serve(store, flags, as_etcd);
}

}  // namespace kp::cli
