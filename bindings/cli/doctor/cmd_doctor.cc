// kubeproof doctor: what this host can do, and what for.
#include <unistd.h>

#include <cstdio>

#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/rootless.h"
#include "fixtures/injection/network/way_out.h"
#include "fixtures/rootless/own_root.h"
#include "reference/containers/host_features.h"
#include "reference/containers/kernel/cgroup.h"
#include "reference/containers/kernel/delegated_group.h"
#include "reference/proxy/kernel/modes.h"

namespace kp::cli {
namespace {

void PrintRow(const std::string& name, const std::string& enables, const Status& status) {
  std::printf("%-16s %-4s %s%s%s\n", name.c_str(), status.ok() ? "yes" : "no", enables.c_str(), status.ok() ? "" : "; ",
              status.message().c_str());
}

std::string Verdict(bool real) {
  if (real) return "runs real containers here.";
  if (!containers::CanTraceContainers().ok()) return "cannot run containers here, and needs --runtime simulated.";
  return "runs containers here by tracing their processes, so they have no " + std::string(containers::kLacksOfTraced) +
         ".";
}

int Examine() {
  int missing = 0;
  std::printf("%-16s %-4s %s\n", "FEATURE", "HERE", "ENABLES");
  for (const containers::HostFeature& feature : containers::ProbeHost()) {
    missing += feature.required && !feature.status.ok() ? 1 : 0;
    PrintRow(feature.name, feature.enables, feature.status);
  }
  for (const proxy::ModeOfHost& mode : proxy::ProbeModes()) PrintRow(mode.name, mode.enables, mode.status);
  PrintRow("users", "containers that do not run as root", fixtures::CanHaveOtherUsers());
  PrintRow("slirp4netns", "connections from pods to the outside", fixtures::WayOut::IsPossible());
  std::printf("\n`kubeproof up` %s\n", Verdict(missing == 0).c_str());
  return kPass;
}

}  // namespace

int RunDoctor(int argc, char** argv) {
  Flags flags;
  if (Status status = flags.Parse(argc, argv); !status.ok()) return Complain("doctor", status.message(), kUsage);
  if (geteuid() == 0) return Examine();
  const auto ended = AsOwnRoot([](const std::string&) {
    std::puts("These results are for a user namespace, in which `kubeproof up` runs your clusters:\n");
    const int code = Examine();
    const std::string command = containers::CommandForGroups("kubeproof up");
    if (containers::FindWritableHierarchies().empty() && !command.empty()) {
      std::printf("To get resource limits, start it with `%s`.\n", command.c_str());
    }
    return code;
  });
  return ended.ok() ? *ended : Examine();
}

}  // namespace kp::cli
