// A node with real containers: pods one after another, each from the request until a watch shows it Running.
#include <unistd.h>

#include <algorithm>
#include <fstream>

#include "bindings/tools/bench/bench.h"
#include "fixtures/backends/processes/process_cluster.h"
#include "reference/client/resources.h"
#include "reference/containers/host_features.h"

namespace kp::cli {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kPods;

constexpr Duration kPatience = 30s;
constexpr size_t kPodsForMemory = 50;

// When each pod was first seen Running, and which are still there.
class Phases : public client::KubeWatchHandler {
 public:
  explicit Phases(runtime::Env& env) : env_(env) {}
  void OnEvent(client::EventType type, Value pod) override {
    const std::string name = pod.At({"metadata", "name"}).str();
    if (type == client::EventType::kDeleted) {
      running_.erase(name);
    } else if (pod.At({"status", "phase"}).AsString() == "Running") {
      running_.try_emplace(name, env_.Now());
    }
  }
  void OnEnd(const api::ApiStatus&) override {}
  const std::map<std::string, Time>& running() const { return running_; }

 private:
  runtime::Env& env_;
  std::map<std::string, Time> running_;
};

Value Pod(const std::string& name) {
  const Value container = Obj({{"name", "main"},
                               {"image", "kubeproof/testpod"},
                               {"imagePullPolicy", "IfNotPresent"},
                               {"args", Arr({"sleep"})}});
  return Obj({{"apiVersion", "v1"},
              {"kind", "Pod"},
              {"metadata", Obj({{"name", name}})},
              {"spec", Obj({{"containers", Arr({container})}, {"terminationGracePeriodSeconds", 1}})}});
}

Result<double> StartOne(fixtures::ProcessCluster& cluster, const Phases& phases, const std::string& name) {
  const Time begin = cluster.env().Now();
  cluster.client().Create({kPods, "default", "", ""}, Pod(name), {}, [](const api::ApiResult<Value>&) {});
  if (!cluster.Pump([&] { return phases.running().contains(name); }, kPatience)) {
    return Status(Code::kDeadlineExceeded, "pod " + name + " does not run; see " + cluster.folder());
  }
  return 1000 * Seconds(phases.running().at(name) - begin);
}

Status RemoveAll(fixtures::ProcessCluster& cluster, const Phases& phases) {
  for (const auto& [name, since] : phases.running()) {
    cluster.client().Delete({kPods, "default", name, ""}, {}, [](const api::ApiResult<Value>&) {});
  }
  if (cluster.Pump([&] { return phases.running().empty(); }, kPatience)) return Status::Ok();
  return {Code::kDeadlineExceeded, std::to_string(phases.running().size()) + " pods do not go"};
}

// In MB of 1000 kB.
double ResidentMemory(int pid) {
  std::ifstream statm("/proc/" + std::to_string(pid) + "/statm");
  double size = 0;
  double resident = 0;
  statm >> size >> resident;
  return resident * static_cast<double>(sysconf(_SC_PAGESIZE)) / 1e6;
}

double Percentile(std::vector<double> values, double part) {
  std::ranges::sort(values);
  return values[static_cast<size_t>(part * static_cast<double>(values.size() - 1) + 0.5)];
}

}  // namespace

Result<Measures> BenchNode(const BenchOptions& options) {
  if (const Status able = containers::CanRunContainers(); !able.ok()) {
    return Status(Code::kNotFound, "needs real containers, and this host lacks " + able.message());
  }
  auto cluster = fixtures::ProcessCluster::Start({.program = "/proc/self/exe", .real_containers = true});
  if (!cluster.ok()) return cluster.status();
  if (Status ready = (*cluster)->AwaitReady(60s); !ready.ok()) return ready;
  Phases phases((*cluster)->env());
  const auto watch = (*cluster)->client().Watch({kPods, "default", "", ""}, {.send_initial_events = true}, &phases);
  const int pods = options.quick ? 5 : 100;
  Measure median{"pod create to Running, p50", "ms"};
  Measure worst{"pod create to Running, p99", "ms"};
  Measure memory{"resident memory of a kubelet with 50 pods", "MB"};
  for (int round = 0; round < options.rounds; ++round) {
    std::vector<double> times;
    for (int i = 0; i < pods; ++i) {
      Result<double> time = StartOne(**cluster, phases, "pod-" + std::to_string(round) + "-" + std::to_string(i));
      if (!time.ok()) return time.status();
      times.push_back(*time);
      if (phases.running().size() < kPodsForMemory) continue;
      if (memory.rounds.size() <= static_cast<size_t>(round)) {
        memory.rounds.push_back(ResidentMemory((*cluster)->Pids().at("kubelet-node-1")));
      }
      if (Status removed = RemoveAll(**cluster, phases); !removed.ok()) return removed;
    }
    median.rounds.push_back(Percentile(times, 0.5));
    worst.rounds.push_back(Percentile(times, 0.99));
    if (Status removed = RemoveAll(**cluster, phases); !removed.ok()) return removed;
  }
  Measures measures = {median, worst};
  if (!memory.rounds.empty()) measures.push_back(memory);
  return measures;
}

}  // namespace kp::cli
