// kubeproof tool component store restore: a data folder from a snapshot, with etcdctl's flag names.
#include <cstdio>
#include <optional>

#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/flags.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/strings.h"
#include "reference/runtime/posix/posix_env.h"
#include "reference/store/restore.h"

namespace kp::cli {
namespace {

constexpr Duration kTimeout = 1h;

int Complain(const std::string& message, ExitCode code) {
  std::fprintf(stderr, "kubeproof tool component store restore: %s\n", message.c_str());
  return code;
}

}  // namespace

int RunStoreRestore(int argc, char** argv) {
  store::RestoreOptions options;
  bool skip_hash_check = false;
  bool mark_compacted = false;
  std::string bump = "0";
  Flags flags;
  flags.Text("name", &options.server.name);
  flags.Text("data-dir", &options.server.data_dir);
  flags.Text("wal-dir", &options.server.wal_dir);
  flags.Text("initial-cluster", &options.server.initial_cluster);
  flags.Text("initial-advertise-peer-urls", &options.server.initial_advertise_peer_urls);
  flags.Text("initial-cluster-token", &options.server.initial_cluster_token);
  flags.Boolean("skip-hash-check", &skip_hash_check);
  flags.Text("bump-revision", &bump);
  flags.Boolean("mark-compacted", &mark_compacted);
  if (argc < 2) return Complain("missing snapshot file; see kubeproof tool component store restore -h", kUsage);
  options.snapshot_file = argv[1];
  // The file is where Parse expects the command's name.
  if (Status status = flags.Parse(argc - 1, argv + 1); !status.ok()) return Complain(status.message(), kUsage);
  options.server.wal_dir = fixtures::Absolute(options.server.wal_dir);
  const std::optional<int64_t> bump_number = ParseInt(bump);
  if (!bump_number || *bump_number < 0)
    return Complain("--bump-revision: expected a number, got " + Quote(bump), kUsage);
  options.bump_revision = *bump_number;
  // As etcdutl has it.
  if (mark_compacted != (*bump_number > 0)) {
    return Complain("--bump-revision and --mark-compacted must be used together", kUsage);
  }
  if (skip_hash_check) options.hash_check = store::HashCheck::kSkipped;

  runtime::posix::PosixEnv env({.name = options.server.name});
  const auto result = fixtures::Await<Status>(env, kTimeout, [&](auto done) { store::Restore(env, options, done); });
  const Status waited = result.value_or(Status(Code::kDeadlineExceeded, "the disk does not respond"));
  if (waited.ok()) return kPass;
  return Complain(waited.message(), waited.code() == Code::kInvalidArgument ? kUsage : kEnvironment);
}

}  // namespace kp::cli
