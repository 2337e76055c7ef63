#include "conformance/engine/job_order.h"

#include <algorithm>
#include <deque>
#include <map>

#include "fixtures/backends/cluster/waiting.h"

namespace kp::conformance {
namespace {

using fixtures::Backend;

class JobOrder : public JobScheduler {
 public:
  explicit JobOrder(std::function<std::string(size_t)> key) : key_(std::move(key)) {}

  // The jobs that share nothing come last, because their small batches let the workers end at about the same time.
  void Add(const Jobs& added) override {
    std::map<std::string, std::vector<size_t>> groups;
    for (const auto& [job, entry] : added) groups[key_(job)].push_back(job);
    keys_.clear();
    for (const auto& [key, jobs] : groups) {
      for (const size_t job : jobs) keys_[job] = jobs.size() > 1 ? key : "";
      waiting_.insert(waiting_.end(), jobs.begin(), jobs.end());
    }
    std::stable_partition(waiting_.begin(), waiting_.end(), [this](size_t job) { return !KeyOf(job).empty(); });
  }

  std::optional<size_t> Next() override {
    if (waiting_.empty()) return std::nullopt;
    const size_t job = waiting_.front();
    waiting_.pop_front();
    return job;
  }

  const std::string& KeyOf(size_t job) const { return keys_.at(job); }

 private:
  const std::function<std::string(size_t)> key_;
  std::deque<size_t> waiting_;
  std::map<size_t, std::string> keys_;  // of the jobs that were added last
};

}  // namespace

Schedule BackendHost::MakeSchedule(const ScheduleRequest& request) { return InPlanOrder(request, *this); }

Schedule InPlanOrder(const ScheduleRequest& request, const BackendHost& host, fixtures::SharedStart shared) {
  constexpr int64_t kBatchesPerWorker = 4;
  // Simulated time is all work, while in real time a test mostly waits.
  const bool is_simulated = host.backend() == Backend::kSim;
  const int workers = request.workers > 0 ? request.workers : (is_simulated ? 1 : 4) * fixtures::Cores();
  const int64_t jobs = std::ranges::count(request.plan.jobs, &host, &PlannedJob::host) * request.plan.seeds;
  const auto order = std::make_shared<JobOrder>(std::move(shared.key));
  shared.key = [order](size_t job) { return order->KeyOf(job); };
  shared.batch = static_cast<size_t>(std::clamp<int64_t>(jobs / workers / kBatchesPerWorker, 4, 200));
  return {order,
          {.workers = workers,
           .compute = is_simulated,
           .batch = is_simulated ? kWorldsOfAProcess : 1,
           .shared = std::move(shared)}};
}

Schedule AtPaceOf(const std::shared_ptr<GuestRun>& guest, const ScheduleRequest& request, const BackendHost& host) {
  constexpr int kWorkers = 14;  // The cluster sets the pace, not this machine.
  guest->Begin(EntriesOf(request.plan, host), request.selection, request.hooks);
  if (guest->has_outage()) request.hooks.save_results();
  const auto poll = [guest, waiting = std::make_shared<std::optional<fixtures::Waiting>>()] {
    waiting->emplace(guest->DescribeWait());
    return guest->Poll();
  };
  // Some tests on local processes start clusters of their own.
  const int workers = kWorkers + (host.backend() == Backend::kProcess ? 2 * fixtures::Cores() : 0);
  return {guest, {.workers = request.workers > 0 ? request.workers : workers, .poll = poll}};
}

ClusterFacts WithHealth(ClusterFacts facts, const std::shared_ptr<GuestRun>& guest, const BackendHost& host) {
  if (guest == nullptr) return facts;
  facts.outages = guest->Outages(host.name());
  facts.is_blocked = [guest](const Entry& entry) { return guest->IsBlocked(entry); };
  facts.health = guest->health();
  facts.load = guest->summary();
  return facts;
}

}  // namespace kp::conformance
