#include "bindings/cli/hunt/hunt_models.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "bindings/cli/invocation/exit_code.h"
#include "conformance/engine/backend_host.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"
#include "reference/runtime/posix/posix_env.h"
#include "reference/runtime/subprocess/subprocess.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {

Result<hunt::ModelResults> RunModels(const SearchFlags& wanted, const hunt::ModelBatch& batch,
                                     const std::string& directory) {
  std::vector<std::string> command = {"/proc/self/exe", "conform", "--out", directory};
  if (!ActiveMutant().empty()) command.insert(command.begin() + 1, {"--mutant", ActiveMutant()});
  if (batch.has_random_faults) command.emplace_back("--faults");
  if (!batch.experiment.empty()) command.insert(command.end(), {"--experiment", batch.experiment});
  command.insert(command.end(), {"--backend", wanted.backend, "--seed", std::to_string(batch.seed)});
  if (!wanted.releases.empty()) command.insert(command.end(), {"--kubernetes", wanted.releases[0]});
  if (!wanted.etcd.empty()) command.insert(command.end(), {"--etcd", wanted.etcd});
  command.insert(command.end(), {"--id", Join(batch.ids, ",")});
  const int log = memfd_create("conform", MFD_CLOEXEC);
  auto child = runtime::Subprocess::Start(
      command,
      {.output = log, .errors = log, .dies_with_parent = true, .has_own_group = true, .unblocks_signals = true});
  runtime::posix::PosixEnv env({.name = "models"});
  while (child.ok() && child->Running() && !search::IsInterrupted()) env.RunFor(20ms);
  if (child.ok() && child->Running()) child->Signal(SIGTERM);
  const int code = child.ok() ? child->Wait() : kEnvironment;
  const Result<std::string> output = fixtures::ReadFile("/proc/self/fd/" + std::to_string(log));
  close(log);
  Result<reports::RunRecord> run = child.ok() ? reports::ReadRun(directory) : child.status();
  // A run that could not start has a report too.
  if (!run.ok() || run->results.empty() || code == kUsage || code == kEnvironment)
    return Status(Code::kUnavailable, "the models did not run: " + std::string(Trim(output.ok() ? *output : "")));
  hunt::ModelResults results{*run};
  for (const reports::TestResult& test : run->results) {
    if (std::ranges::contains(test.timeline, conformance::kFaultsBit, &reports::TimelineEntry::object))
      results.faulted.insert(test.id);
  }
  return results;
}

}  // namespace kp::cli
