// How soon a test suite that uses envtest can begin.
#include "bindings/tools/bench/bench.h"
#include "bindings/tools/bench/control_plane.h"
#include "fixtures/host/processes/cluster_cost.h"

namespace kp::cli {

Result<Measures> BenchEnvtest(const BenchOptions& options) {
  Measure time{"exec of etcd to a list of kube-apiserver", "s"};
  Measure memory{"proportional set size of both", "MB"};
  for (int i = 0; i < options.rounds; ++i) {
    auto plane = ControlPlane::Make(false);
    if (!plane.ok()) return plane.status();
    const Time begin = (*plane)->env().Now();
    if (Status started = (*plane)->Start(); !started.ok()) return started;
    time.rounds.push_back(Seconds((*plane)->env().Now() - begin));
    memory.rounds.push_back(fixtures::ProportionalSetSize((*plane)->store_pid()) +
                            fixtures::ProportionalSetSize((*plane)->server_pid()));
  }
  return Measures{time, memory};
}

}  // namespace kp::cli
