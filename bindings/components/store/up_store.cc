#include "bindings/components/store/up_store.h"

#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/stop_signals.h"
#include "fixtures/backends/processes/data_directory.h"
#include "fixtures/backends/stores/store_cluster.h"
#include "fixtures/control/control.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::cli {

void ShowStore(const fixtures::StoreCluster& cluster) {
  if (!cluster.limits().ok()) {
    std::fprintf(
        stderr,
        "kubeproof up: members can be killed and paused, but network and disk faults are not available here: %s\n",
        cluster.limits().message().c_str());
  }
  std::printf("export ETCDCTL_API=3 ETCDCTL_ENDPOINTS=%s\n", Join(cluster.Urls(), ",").c_str());
}

int RunUpStore(const UpStoreOptions& options) {
  auto cluster = fixtures::StoreCluster::StartAnywhere({.etcd = options.etcd,
                                                        .members = options.members,
                                                        .folder = options.data_dir,
                                                        .flags = options.member_flags,
                                                        .mutant = ActiveMutant()});
  if (!cluster.ok()) return Complain("up", cluster.status().message(), kEnvironment);
  runtime::posix::PosixEnv& env = (*cluster)->posix_env();
  if (Status opened = (*cluster)->group().OpenDoors(env); !opened.ok()) {
    return Complain("up", opened.message(), kEnvironment);
  }
  const Status noted = fixtures::NoteStoreStarted(options.data_dir, options.members);
  if (!noted.ok()) return Complain("up", noted.message(), kEnvironment);
  env.HandleSignals([&](int) { env.Stop(0); }, ClusterStopSignals());
  std::unique_ptr<fixtures::LineServer> control;
  if (!options.control.empty()) {
    auto listening = fixtures::ServeControl(**cluster, options.control);
    if (!listening.ok()) return Complain("up", "--control: " + listening.status().message(), kEnvironment);
    control = std::move(*listening);
  }
  std::printf("%d member%s of %s. Ctrl-C stops %s.\n", options.members, options.members == 1 ? "" : "s",
              (*cluster)->ServerIdentity().c_str(), options.members == 1 ? "it" : "them");
  ShowStore(**cluster);
  std::fflush(stdout);
  return env.Run();
}

}  // namespace kp::cli
