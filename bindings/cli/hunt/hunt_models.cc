#include "bindings/cli/hunt/hunt_models.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>

#include "bindings/cli/conform/conform_options.h"
#include "bindings/cli/conform/replay_commands.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/cli/invocation/judging_flags.h"
#include "fixtures/host/files/whole_file.h"
#include "fixtures/host/processes/own_process.h"
#include "reference/base/strings.h"
#include "reports/runs/run_folder.h"

namespace kp::cli {
namespace {

Result<ConformCommand> ConformCommandOf(const SearchFlags& wanted, const hunt::ModelBatch& batch,
                                        const std::string& directory) {
  ConformCommand conform;
  conform.backends = {wanted.backend == "sim" ? fixtures::Backend::kSim : fixtures::Backend::kProcess};
  conform.selection.ids = batch.ids;
  conform.seed = batch.seed;
  conform.out = directory;
  conform.shape.faults = batch.has_random_faults;
  if (batch.has_random_faults) conform.shape.members = kMembersUnderFaults;
  conform.shape.experiment = batch.experiment;
  conform.shape.etcd_binary = wanted.etcd;
  if (!wanted.releases.empty()) conform.stock.kubernetes = wanted.releases[0];
  Result<ConformCommand> complete = CompleteConformCommand(conform, {});
  if (complete.ok()) complete->command = ConformBatchCommand(conform);
  return complete;
}

}  // namespace

// The engine runs in a child, because it takes the signals that are meant to end the whole hunt.
Result<hunt::ModelResults> RunModels(const SearchFlags& wanted, const hunt::ModelBatch& batch,
                                     const std::string& directory) {
  const int log = memfd_create("conform", MFD_CLOEXEC);
  const fixtures::ProcessEnd end = fixtures::InOwnGroup(log, [&] {
    ForgetJudgingFlags();
    return RunConformCommand(ConformCommandOf(wanted, batch, directory));
  });
  const Result<std::string> output = fixtures::ReadFile("/proc/self/fd/" + std::to_string(log));
  close(log);
  Result<reports::RunRecord> run = reports::ReadRun(directory);
  // A run that could not start has a report too.
  if (!run.ok() || run->results.empty() || end.code == kUsage || end.code == kEnvironment)
    return Status(Code::kUnavailable, "the models did not run: " + std::string(Trim(output.ok() ? *output : "")));
  hunt::ModelResults results{*run};
  for (const reports::TestResult& test : run->results) {
    if (std::ranges::contains(test.timeline, conformance::kFaultsBit, &reports::TimelineEntry::object))
      results.faulted.insert(test.id);
  }
  return results;
}

}  // namespace kp::cli
