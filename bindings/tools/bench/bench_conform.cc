// How long eighty behaviours take, from exec to the written report, in the simulator and on local processes.
#include <algorithm>

#include "bindings/tools/bench/bench.h"
#include "conformance/catalogue.h"
#include "fixtures/backends/processes/process_child.h"
#include "reference/base/strings.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {
namespace {

constexpr size_t kBehaviours = 80;
constexpr Duration kPatience = 240s;

// On both back ends and without a documented wait of seconds, which is no speed of ours.
bool IsComparable(const conformance::Entry& entry) {
  const auto runs_on = [&](std::string_view backend) {
    return std::ranges::find(entry.runs_on, backend) != entry.runs_on.end();
  };
  const auto waits = [](const conformance::Need& need) { return need.capability == "fast-time"; };
  return entry.area() != "store" && runs_on("sim") && runs_on("process") && std::ranges::none_of(entry.needs, waits);
}

// Spread evenly over the areas, the same ones in each run.
std::vector<std::string> Sample(size_t size) {
  std::vector<std::string> comparable;
  for (const auto& [id, entry] : conformance::BuiltinCatalogue().entries) {
    if (IsComparable(entry)) comparable.push_back(id);
  }
  std::vector<std::string> sample;
  for (size_t i = 0; i < size; ++i) sample.push_back(comparable[i * comparable.size() / size]);
  return sample;
}

Result<double> OneRun(const std::string& backend, const std::vector<std::string>& ids, const std::string& folder) {
  runtime::posix::PosixEnv env({.name = "bench"});
  const Time begin = env.Now();
  auto run = fixtures::ChildProcess::Start(
      "/proc/self/exe", {"conform", "--backend=" + backend, "--id=" + Join(ids, ","), "--out=" + folder + "/run"},
      {.output_file = folder + "/log"});
  if (!run.ok()) return run.status();
  while ((*run)->Running()) {
    if (env.Now() - begin > kPatience) {
      return Status(Code::kDeadlineExceeded, "no end within " + FormatDuration(kPatience));
    }
    env.RunFor(5ms);
  }
  if ((*run)->ExitCode() == 0) return Seconds(env.Now() - begin);
  const Result<std::string> said = env.disk().ReadAll(folder + "/log");
  return Status(Code::kAborted, "the behaviours do not pass on " + backend + ":\n" + (said.ok() ? *said : ""));
}

}  // namespace

Result<Measures> BenchConform(const BenchOptions& options) {
  const std::vector<std::string> ids = Sample(options.quick ? 4 : kBehaviours);
  Result<std::string> folder = fixtures::MakeTemporaryFolder("kubeproof-bench-");
  if (!folder.ok()) return folder.status();
  const std::string name = std::to_string(ids.size()) + " behaviours, ";
  Measures measures = {{name + "simulator", "s"}, {name + "local processes", "s"}};
  Status failed;
  for (int i = 0; i < options.rounds && failed.ok(); ++i) {
    for (size_t which : {0, 1}) {
      Result<double> seconds = OneRun(which == 0 ? "sim" : "process", ids, *folder);
      if (!seconds.ok()) {
        failed = seconds.status();
        break;
      }
      measures[which].rounds.push_back(*seconds);
    }
  }
  fixtures::RemoveTemporaryFolder(*folder);
  if (!failed.ok()) return failed;
  return measures;
}

}  // namespace kp::cli
