#include "bindings/cli/chaos/held_traffic.h"

#include <cstdio>

#include "bindings/cli/chaos/held_input.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "chaos/experiments/host/experiment_file.h"
#include "chaos/experiments/host/guarded_traffic.h"
#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/runner/traffic/objective.h"
#include "fixtures/host/environment/user_network.h"
#include "reference/api/codecs/json.h"

namespace kp::cli {
namespace {

using api::Obj;
using api::Value;

constexpr Duration kLongestHold = 1h;

void PrintLine(const Value& line) {
  std::puts(api::ToJson(line).c_str());
  std::fflush(stdout);
}

Status MeasureUntilInput(fixtures::Cluster& cluster, chaos::GuardedTraffic& traffic) {
  chaos::TrafficPod& pod = traffic.pod();
  PrintLine(Obj({{"request", pod.request().ToString()}, {"baseline", pod.baseline().ToValue()}}));
  const Time start = cluster.env().Now();
  const auto is_over = [&] { return HasInput() || !traffic.stopped_by().empty(); };
  if (!cluster.Pump(is_over, kLongestHold))
    return {Code::kAborted, "traffic ends after " + FormatDuration(kLongestHold)};
  const Time end = cluster.env().Now();
  if (Status known = pod.AwaitResults(); !known.ok()) return known;
  const chaos::Measurement measured = pod.Between(start, end);
  reports::Claim claim;
  chaos::JudgeMeasurement(measured, pod.spec(), claim);
  PrintLine(Obj({{"traffic", measured.ToValue().With("error", measured.error)},
                 {"doubts", Value::Array({claim.doubts.begin(), claim.doubts.end()})}}));
  return Status::Ok();
}

}  // namespace

int HoldTraffic(const std::string& file, const chaos::Ground& ground) {
  const auto read = chaos::ReadExperimentFile(file);
  if (!read.ok()) return Complain("chaos", read.status().message(), kUsage);
  const chaos::Experiment& experiment = read->experiment;
  if (experiment.traffic.size() != 1 || !ground.foreign())
    return Complain("chaos", "--hold needs one entry in spec.traffic, and --kubeconfig or --context", kUsage);
  const auto reached = chaos::ReachCluster(ground);
  if (!reached.ok()) return Complain("chaos", reached.status().message(), kEnvironment);
  fixtures::Cluster& cluster = *reached->cluster;
  const auto route = chaos::FindRoute(cluster, experiment.traffic.front());
  if (!route.ok()) return Complain("chaos", route.status().message(), kUsage);
  const chaos::LocalRun local(experiment.name);
  chaos::GuardedTraffic traffic(cluster, ground, *route, 2 * chaos::kTrafficPodStartTime + kLongestHold, {});
  Status status =
      traffic.Start(experiment.name, {}, [](const std::string& name) { return fixtures::Variable(name.c_str()); });
  if (status.ok()) status = MeasureUntilInput(cluster, traffic);
  if (Status removed = traffic.Remove(); status.ok()) status = removed;
  return status.ok() ? kNothingToJudge : Complain("chaos", status.message(), kEnvironment);
}

}  // namespace kp::cli
