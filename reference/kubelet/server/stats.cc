#include "reference/kubelet/server/stats.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "reference/base/strings.h"
#include "reference/kubelet/runtime/served_metrics.h"

namespace kp::kubelet {

using api::Obj;
using api::Value;
using metrics::Labels;

namespace {

// Two looks in quick succession would measure chance.
constexpr Duration kShortestWindow = 1s;

struct Sum {
  uint64_t cpu_nanos = 0;
  uint64_t nano_cores = 0;
  uint64_t memory_bytes = 0;
  uint64_t inactive_bytes = 0;
  uint64_t rss_bytes = 0;
  uint64_t swap_bytes = 0;

  void Add(const Sum& other) {
    cpu_nanos += other.cpu_nanos;
    nano_cores += other.nano_cores;
    memory_bytes += other.memory_bytes;
    inactive_bytes += other.inactive_bytes;
    rss_bytes += other.rss_bytes;
    swap_bytes += other.swap_bytes;
  }
};

Sum SumOf(const ContainerUsage& usage, uint64_t nano_cores) {
  return {usage.cpu_nanos, nano_cores, usage.memory_bytes, usage.inactive_bytes, usage.rss_bytes, usage.swap_bytes};
}

Value Number(uint64_t number) { return static_cast<int64_t>(number); }

Value With(const Value& object, const Sum& sum, const std::string& time) {
  return object
      .With("cpu", Obj({{"time", time},
                        {"usageNanoCores", Number(sum.nano_cores)},
                        {"usageCoreNanoSeconds", Number(sum.cpu_nanos)}}))
      .With("memory", Obj({{"time", time},
                           {"usageBytes", Number(sum.memory_bytes + sum.inactive_bytes)},
                           {"workingSetBytes", Number(sum.memory_bytes)},
                           {"rssBytes", Number(sum.rss_bytes)}}));
}

// As UserDefinedMetric of the API of kubelets.
Value UserMetrics(const std::map<std::string, double>& served, const std::string& time) {
  std::vector<Value> metrics;
  for (const auto& [name, value] : served) {
    metrics.push_back(Obj({{"name", name}, {"type", "gauge"}, {"units", ""}, {"time", time}, {"value", value}}));
  }
  return Value::Array(std::move(metrics));
}

double InSeconds(uint64_t nanos) { return static_cast<double>(nanos) / 1e9; }

// Of a line such as "SwapTotal:     1024 kB" in /proc/meminfo.
int64_t BytesOf(std::string_view meminfo, std::string_view name) {
  for (std::string_view line : Split(meminfo, '\n')) {
    if (!ConsumePrefix(line, name)) continue;
    line.remove_prefix(std::min(line.find_first_not_of(' '), line.size()));
    return 1024 * ParseInt(line.substr(0, line.find(' '))).value_or(0);
  }
  return 0;
}

using Uses = std::vector<std::pair<std::string, Sum>>;  // by labels

void AddSwap(metrics::Page& page, runtime::Disk& disk, const Uses& containers, const Uses& pods) {
  constexpr size_t kMostBytes = 16 << 10;  // a file in /proc reports no size
  const auto file = disk.Open("/proc/meminfo", runtime::Disk::OpenMode::kRead);
  if (!file.ok()) return;
  const auto text = (*file)->Read(0, kMostBytes);
  if (!text.ok()) return;
  const std::string& meminfo = *text;
  const int64_t total = BytesOf(meminfo, "SwapTotal:");
  page.Gauge("machine_swap_bytes", "Swap space of the machine.").Add(total);
  page.Gauge("node_swap_usage_bytes", "Swap space that the machine uses.").Add(total - BytesOf(meminfo, "SwapFree:"));
  page.Gauge("container_swap_usage_bytes", "Swap space that the container uses.");
  for (const auto& [labels, use] : containers) page.Add(use.swap_bytes, labels);
  page.Gauge("pod_swap_usage_bytes", "Swap space that the pod uses.");
  for (const auto& [labels, use] : pods) page.Add(use.swap_bytes, labels);
}

}  // namespace

uint64_t Stats::NanoCores(const RunningContainer& container, uint64_t cpu_nanos) {
  const Time now = env_.Now();
  auto [at, first] = samples_.try_emplace(container.id);
  Sample& sample = at->second;
  sample.told_nanos = cpu_nanos;
  const Duration window = first ? Duration(env_.Wall() - container.started_at) : now - sample.at;
  if (!first && window < kShortestWindow) return sample.nano_cores;
  const uint64_t used = cpu_nanos - std::min(cpu_nanos, sample.cpu_nanos);
  const double share = static_cast<double>(used) / static_cast<double>(std::max<int64_t>(window.count(), 1'000'000));
  sample = {now, cpu_nanos, static_cast<uint64_t>(share * 1e9), cpu_nanos};
  return sample.nano_cores;
}

Stats::Measured Stats::MeasureOwn() {
  const RunningContainer own{.id = "", .name = "", .started_at = started_at_};
  if (!own_) return {own, {}, 0};
  const ContainerUsage usage = own_();
  return {own, usage, NanoCores(own, usage.cpu_nanos)};
}

std::vector<Stats::MeasuredPod> Stats::Measure() {
  std::vector<MeasuredPod> measured;
  std::set<std::string> known = {""};  // the node's own programs
  for (RunningPod& pod : pods_.ListRunning()) {
    MeasuredPod next;
    for (const RunningContainer& container : pod.containers) {
      const Result<ContainerUsage> usage = pods_.runtime().containers().Usage(container.id);
      if (!usage.ok()) continue;  // it has just ended
      known.insert(container.id);
      next.containers.push_back({container, *usage, NanoCores(container, usage->cpu_nanos)});
    }
    next.pod = std::move(pod);
    measured.push_back(std::move(next));
  }
  std::erase_if(samples_, [&](const auto& entry) {
    if (known.contains(entry.first)) return false;
    ended_nanos_ += entry.second.told_nanos;
    return true;
  });
  return measured;
}

Value Stats::Summary() {
  const std::string time = FormatRfc3339(env_.Wall());
  const Measured own_programs = MeasureOwn();
  Sum node = SumOf(own_programs.usage, own_programs.nano_cores);
  const auto* served = dynamic_cast<const ServedMetrics*>(&pods_.runtime().containers());
  std::vector<Value> pods;
  for (const MeasuredPod& each : Measure()) {
    Sum pod;
    std::vector<Value> containers;
    for (const Measured& container : each.containers) {
      const Sum own = SumOf(container.usage, container.nano_cores);
      pod.Add(own);
      containers.push_back(
          With(Obj({{"name", container.container.name}, {"startTime", FormatRfc3339(container.container.started_at)}}),
               own, time));
      if (served == nullptr) continue;
      const Value metrics = UserMetrics(served->MetricsOf(container.container.id), time);
      if (!metrics.empty()) containers.back() = containers.back().With("userDefinedMetrics", metrics);
    }
    node.Add(pod);
    pods.push_back(
        With(Obj({{"podRef", Obj({{"name", each.pod.name}, {"namespace", each.pod.ns}, {"uid", each.pod.uid}})},
                  {"containers", Value::Array(std::move(containers))}}),
             pod, time));
    const Value volumes = pods_.VolumesOf(each.pod.uid);
    if (!volumes.is_null()) pods.back() = pods.back().With("volume", volumes);
  }
  node.cpu_nanos += ended_nanos_;
  return Obj(
      {{"node", With(Obj({{"nodeName", pods_.NodeName()}}), node, time)}, {"pods", Value::Array(std::move(pods))}});
}

std::string Stats::ResourceMetrics() {
  Uses containers;
  Uses pods;
  std::vector<WallTime> starts;  // of `containers`
  const ContainerUsage own = MeasureOwn().usage;
  Sum node{own.cpu_nanos, 0, own.memory_bytes};
  for (const MeasuredPod& each : Measure()) {
    const std::string of_pod = Labels({{"namespace", each.pod.ns}, {"pod", each.pod.name}});
    Sum pod;
    for (const Measured& container : each.containers) {
      const Sum use = SumOf(container.usage, 0);
      containers.emplace_back(Labels({{"container", container.container.name}}) + "," + of_pod, use);
      starts.push_back(container.container.started_at);
      pod.Add(use);
    }
    pods.emplace_back(of_pod, pod);
    node.Add(pod);
  }
  node.cpu_nanos += ended_nanos_;
  metrics::Page page;
  const auto add = [&page](const std::string& user, const Uses& uses) {
    page.Counter(user + "_cpu_usage_seconds_total", "Processor time that the " + user + " has used.");
    for (const auto& [labels, use] : uses) page.Add(InSeconds(use.cpu_nanos), labels);
    page.Gauge(user + "_memory_working_set_bytes", "Memory that the " + user + " cannot do without.");
    for (const auto& [labels, use] : uses) page.Add(use.memory_bytes, labels);
  };
  add("container", containers);
  page.Gauge("container_start_time_seconds", "When the container started, in seconds since 1970.");
  for (size_t i = 0; i < starts.size(); ++i)
    page.Add(std::chrono::floor<std::chrono::seconds>(starts[i].time_since_epoch()).count(), containers[i].first);
  add("node", {{"", node}});
  add("pod", pods);
  // A simulated node has neither programs of its own nor a machine.
  if (own_) AddSwap(page, env_.disk(), containers, pods);
  return page.Take();
}

std::string Stats::ProbeMetrics() const {
  metrics::Page page;
  page.Counter("prober_probe_total", "Probes of a container by their type and result.");
  for (const auto& [labels, count] : pods_.CountProbes()) page.Add(count, labels);
  return page.Take();
}

// Source: kubernetes pkg/kubelet/metrics/collectors/volume_stats.go.
void Stats::WriteVolumeMetrics(metrics::Page& page, const std::vector<RunningPod>& running) const {
  std::map<std::string, Value> claims;  // by their labels: several pods may have one
  for (const RunningPod& pod : running) {
    const Value volumes = pods_.VolumesOf(pod.uid);
    for (const Value& volume : volumes.items()) {
      const Value& claim = volume["pvcRef"];
      if (claim.is_null()) continue;
      claims.emplace(
          Labels({{"namespace", claim["namespace"].AsString()}, {"persistentvolumeclaim", claim["name"].AsString()}}),
          volume);
    }
  }
  for (const auto& [name, field, help] :
       {std::tuple("available_bytes", "availableBytes", "Number of available bytes in the volume"),
        std::tuple("capacity_bytes", "capacityBytes", "Capacity in bytes of the volume"),
        std::tuple("inodes", "inodes", "Maximum number of inodes in the volume"),
        std::tuple("inodes_free", "inodesFree", "Number of free inodes in the volume"),
        std::tuple("inodes_used", "inodesUsed", "Number of used inodes in the volume"),
        std::tuple("used_bytes", "usedBytes", "Number of used bytes in the volume")}) {
    page.Gauge(std::string("kubelet_volume_stats_") + name, help);
    for (const auto& [labels, volume] : claims) page.Add(volume[field].AsInt(), labels);
  }
}

std::string Stats::Metrics() const {
  metrics::Page page;
  const std::vector<RunningPod> running = pods_.ListRunning();
  size_t count = 0;
  for (const RunningPod& pod : running) count += pod.containers.size();
  page.Gauge("kubelet_node_name", "The node's name; the value is always 1.")
      .Add(1, Labels({{"node", pods_.NodeName()}}));
  page.Gauge("kubelet_running_pods", "Pods with a running container.").Add(running.size());
  page.Gauge("kubelet_running_containers", "Containers by their state.")
      .Add(count, Labels({{"container_state", "running"}}));
  page.Counter("kubelet_terminated_containers_total", "Containers that have exited.");
  for (const auto& [labels, exits] : pods_.CountExits()) page.Add(exits, labels);
  WriteVolumeMetrics(page, running);
  return page.Take();
}

}  // namespace kp::kubelet
