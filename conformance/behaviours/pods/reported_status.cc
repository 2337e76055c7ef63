#include "conformance/behaviours/pods/reported_status.h"

namespace kp::conformance {

Value WithUnscheduledPods(const Value& workload) {
  return workload.With({"spec", "template", "spec", "schedulerName"}, "no-such-scheduler");
}

std::vector<std::string> AwaitActivePods(Context& t, const std::string& selector, size_t count) {
  std::vector<std::string> names;
  t.Eventually("the number of active pods is " + std::to_string(count), [&] {
    names.clear();
    for (const Value& pod : ActivePods(t, selector)) names.push_back(NameOf(pod));
    return names.size() == count;
  });
  return names;
}

void ReportReady(Context& t, const std::string& pod, Duration age) {
  const std::string since = FormatRfc3339(t.cluster().env().Wall() - age);
  const Value ready = Obj({{"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", since}});
  const Value patch = Obj({{"status", Obj({{"phase", "Running"}, {"conditions", Arr({ready})}})}});
  t.Must(t.Patch(client::kPods, pod, client::PatchType::kStrategic, patch, "status"), "report the pod as ready");
}

}  // namespace kp::conformance
