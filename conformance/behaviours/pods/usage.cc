// The CPU and memory statistics in a kubelet's summary.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

namespace {

// Returns null if the summary does not have the pod yet.
Value PodIn(const Value& summary, const Value& pod) {
  for (const Value& each : summary["pods"].items()) {
    if (each["podRef"]["uid"] == pod["metadata"]["uid"]) return each;
  }
  return {};
}

Value ContainerIn(const Value& pod_stats, std::string_view name) {
  for (const Value& each : pod_stats["containers"].items()) {
    if (each["name"].AsString() == name) return each;
  }
  return {};
}

// A kubelet needs two samples for the rate, and may report a container before it has measured its memory.
bool IsMeasured(const Value& stats) {
  return stats["cpu"].Has("usageNanoCores") && stats["memory"]["workingSetBytes"].AsInt() > 0;
}

void ExpectUsage(Context& t, const Value& stats, const std::string& whose) {
  const Value& memory = stats["memory"];
  t.Expect(stats["cpu"].Has("usageCoreNanoSeconds"), whose + " has cpu.usageCoreNanoSeconds");
  t.Expect(memory.Has("rssBytes"), whose + " has memory.rssBytes");
  t.Expect(memory["usageBytes"].AsInt() >= memory["workingSetBytes"].AsInt(),
           "memory.usageBytes of " + whose + " includes its working set");
}

}  // namespace

BEHAVIOUR("pods/usage/is-in-the-kubelets-summary") {
  t.KeepContainersAlive();
  t.MustCreate(client::kPods, Pod("p"));
  const Value pod = AwaitReadyPod(t, "p");
  const std::string path = "/api/v1/nodes/" + pod["spec"]["nodeName"].str() + "/proxy/stats/summary";
  Value summary;
  Value of_pod;
  t.Eventually(
      "the summary has the CPU rate and the working set of the node, the pod and its container",
      [&] {
        summary = MustSend(t, "GET", path, 200).body;
        of_pod = PodIn(summary, pod);
        return IsMeasured(summary["node"]) && IsMeasured(of_pod) && IsMeasured(ContainerIn(of_pod, "c"));
      },
      90s);
  ExpectUsage(t, summary["node"], "the node");
  ExpectUsage(t, of_pod, "the pod");
  ExpectUsage(t, ContainerIn(of_pod, "c"), "the container");
}

}  // namespace kp::conformance
