// What a controller manager reports at /metrics. Source: k8s.io/component-base, metrics/prometheus/workqueue.
#include <map>

#include "reference/controllers/manager.h"
#include "reference/metrics/common.h"

namespace kp::controllers {
namespace {

// What kube-controller-manager calls the queues of workloads and Services, where that is not the controller's name.
std::string QueueNameOf(std::string_view controller) {
  static const std::map<std::string_view, std::string_view> kOthers = {
      {"endpoints", "endpoint"},
      {"endpointslice-mirroring", "endpoint_slice_mirroring"},
      {"replicationcontroller", "replicationmanager"},
      {"ttl-after-finished", "ttl_jobs_to_delete"},
      {"endpointslice", "endpoint_slice"},
      {"horizontalpodautoscaling", "horizontalpodautoscaler"},
      {"resourcequota", "resourcequota_primary"}};
  const auto other = kOthers.find(controller);
  return std::string(other == kOthers.end() ? controller : other->second);
}

}  // namespace

void Manager::WriteMetrics(metrics::Page& page) const {
  const auto add = [&](const auto& value_of) {
    std::map<std::string, int> seen;  // each storage driver has the same controllers
    for (const auto& runner : runners_) {
      std::string name = QueueNameOf(runner->controller().name());
      if (const int nth = ++seen[name]; nth > 1) name += "_" + std::to_string(nth);
      page.Add(value_of(*runner), metrics::Labels({{"name", name}}));
    }
  };
  page.Gauge("workqueue_depth", "Keys that wait in the queue.");
  add([](const ControllerRunner& runner) { return runner.depth(); });
  page.Counter("workqueue_adds_total", "Keys that were added to the queue.");
  add([](const ControllerRunner& runner) { return runner.stats().waits.count() + runner.depth(); });
  page.Counter("workqueue_retries_total", "Keys that were added with a delay.");
  add([](const ControllerRunner& runner) { return runner.stats().retries; });
  page.Times("workqueue_queue_duration_seconds", "How long keys waited in the queue.");
  add([](const ControllerRunner& runner) { return runner.stats().waits; });
  page.Times("workqueue_work_duration_seconds", "How long the work on keys took.");
  add([](const ControllerRunner& runner) { return runner.stats().work; });
  page.Gauge("workqueue_longest_running_processor_seconds", "For how long the oldest unfinished work has gone on.");
  add([](const ControllerRunner& runner) { return Seconds(runner.LongestJob()); });
  if (elector_ != nullptr) metrics::AddLeadership(page, set_.program, leading());
}

}  // namespace kp::controllers
