#include "chaos/experiments/runner/experiment_load.h"

#include "chaos/faults/await_healthy.h"
#include "chaos/run/judge.h"
#include "chaos/run/workload_source.h"

namespace kp::chaos {
namespace {

class SourceUntil final : public Source {
 public:
  SourceUntil(Source& source, const std::function<bool()>& is_done) : source_(source), is_done_(is_done) {}
  Proposal Next(const Moment& moment) override { return is_done_() ? Proposal() : source_.Next(moment); }
  void OnEvent(int64_t thread, const history::Event& event) override { source_.OnEvent(thread, event); }

 private:
  Source& source_;
  const std::function<bool()>& is_done_;
};

}  // namespace

Result<std::unique_ptr<ExperimentLoad>> ExperimentLoad::Open(fixtures::Cluster& cluster, const Load& load,
                                                             BrokenApi* api, uint64_t seed) {
  std::unique_ptr<ExperimentLoad> opened(new ExperimentLoad(cluster, load, seed));
  if (api == nullptr) return opened;
  auto behind = LoadCluster::Open(cluster, *api);
  if (!behind.ok()) return behind.status();
  opened->behind_ = std::move(*behind);
  return opened;
}

void ExperimentLoad::Work(Duration time, const std::function<bool()>& is_over) {
  WorkloadSource source(load_.workload, {.time = time, .rate = static_cast<double>(load_.rate)}, seed_);
  Play(source, is_over);
}

void ExperimentLoad::WorkUntil(const std::function<bool()>& is_done) {
  WorkloadSource endless(load_.workload, {.time = Duration::max(), .rate = static_cast<double>(load_.rate)}, seed_);
  SourceUntil source(endless, is_done);
  Play(source, [] { return false; });
}

void ExperimentLoad::Play(Source& source, const std::function<bool()>& is_over) {
  const DriverOptions options{
      .clients = load_.clients, .open = load_.workload.open, .observe = [is_over](const auto&) { return !is_over(); }};
  fixtures::Cluster& seen = behind_ ? *behind_ : cluster_;
  driver_ = std::make_unique<Driver>(seen, options, idle_);
  driver_->Play(source);
}

ExperimentLoad::Outcome ExperimentLoad::Judge(Duration patience) {
  const workloads::Workload& workload = load_.workload;
  if (!driver_->stopped() && AwaitHealthy(cluster_, patience)) {
    Series last(0, workload.last);
    driver_->Play(last);
  }
  std::vector<history::Event> events = driver_->TakeEvents();
  auto verdict = chaos::Judge(events, workload.checkers);
  return {workload.name + ", " + std::to_string(events.size() / 2) + " operations", std::move(verdict),
          std::move(events), since_};
}

}  // namespace kp::chaos
