// How SimRuntime carries out the faults of its containers' programs, and what they use.
#include <algorithm>
#include <span>

#include "reference/kubelet/simulated/sim_runtime.h"

namespace kp::kubelet {

using Kind = PodFault::Kind;

namespace {

constexpr int kExitOfSigkill = 137;         // 128 + SIGKILL
constexpr int64_t kNodeMillicores = 8'000;  // the capacity that a node has by default

}  // namespace

void SimRuntime::MeetFaults(std::shared_ptr<PodFaults> faults) {
  faults_ = std::move(faults);
  faults_->OnChange(alive_.Wrap([this] { ApplyFaults(); }));
}

void SimRuntime::ApplyFaults() {
  for (auto& [id, container] : containers_) CountBusyCpus(id, container);
  for (const auto& fault : faults_->all()) Apply(fault);
  for (auto& [id, container] : containers_) {
    container.taken_bytes = 0;
    const PodFaults::List loads = faults_->In(id, Kind::kMemory);
    for (const auto& load : loads) container.taken_bytes += static_cast<uint64_t>(load->size);
    // With control groups of version 2, memory that runs out ends all programs of a container.
    const auto limit = static_cast<uint64_t>(container.config->resources.memory_bytes);
    if (loads.empty() || limit == 0 || MemoryOf(container) <= limit) continue;
    env_.Post(alive_.Wrap([this, id = id] { Exit(id, kExitOfSigkill, "OOMKilled"); }));
  }
}

void SimRuntime::Apply(const std::shared_ptr<PodFault>& fault) {
  const auto key_of = [this](const Container& container) {
    const auto sandbox = sandboxes_.find(container.sandbox_id);
    return sandbox == sandboxes_.end() ? "" : sandbox->second.uid + "/" + container.config->name;
  };
  const size_t applied = std::exchange(fault->is_applied, true) ? fault->containers.size() : 0;
  for (const auto& [id, container] : containers_) {
    if (std::ranges::count(fault->follows, key_of(container)) > 0 && std::ranges::count(fault->containers, id) == 0) {
      fault->containers.push_back(id);
    }
  }
  for (const std::string& id : std::span(fault->containers).subspan(applied)) {
    const auto container = containers_.find(id);
    if (container == containers_.end()) continue;
    const std::string& sandbox = container->second.sandbox_id;
    const bool has_network = sandboxes_.at(sandbox).address != node_ip_;
    if (fault->layer != PodFault::Layer::kProgram && !has_network) continue;
    fault->found.insert(fault->layer == PodFault::Layer::kProgram ? id : sandbox);
    if (fault->kind == Kind::kPause) ++fault->effect;
    if (fault->kind == Kind::kMemory) {
      const int64_t limit = container->second.config->resources.memory_bytes;
      fault->effect += static_cast<uint64_t>(limit > 0 ? std::min(fault->size, limit) : fault->size);
    }
    if (fault->kind != Kind::kKill && fault->kind != Kind::kOomKill) continue;
    ++fault->effect;
    env_.Post(alive_.Wrap(
        [this, id, kind = fault->kind] { Exit(id, kExitOfSigkill, kind == Kind::kKill ? "" : "OOMKilled"); }));
  }
}

// Up to the container's limit.
void SimRuntime::CountBusyCpus(const std::string& id, Container& container) {
  const int64_t micros = (env_.Now() - container.busy_until) / 1us;
  container.busy_until = env_.Now();
  const int64_t quota = container.config->resources.cpu_quota_micros;
  int64_t millicores_left = (quota > 0 ? quota / 100 : kNodeMillicores) -
                            static_cast<int64_t>(container.plan().nano_cpus.value_or(0) / 1'000'000);
  for (const auto& load : faults_->In(id, Kind::kCpu)) {
    const int64_t wanted = load->size == 0 ? kNodeMillicores : load->size * 1000;
    const int64_t millicores = std::max<int64_t>(std::min(wanted, millicores_left), 0);
    millicores_left -= millicores;
    load->effect += static_cast<uint64_t>(micros * millicores);
    container.busy_nanos += static_cast<uint64_t>(micros * millicores);
  }
}

// A fault has its effect when the kubelet sees it.
int64_t SimRuntime::TakenOfNode(Kind kind, int64_t free) const {
  int64_t taken = 0;
  for (const auto& load : faults_->In("", kind)) {
    const int64_t left = std::max<int64_t>(free - taken, 0);
    const int64_t bytes = load->size == 0 ? left : std::min(load->size, left);
    load->effect = std::max(load->effect, static_cast<uint64_t>(bytes));
    taken += bytes;
  }
  return taken;
}

bool SimRuntime::IsPaused(const std::string& id) const { return !faults_->In(id, Kind::kPause).empty(); }

}  // namespace kp::kubelet
