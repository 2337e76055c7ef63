#include "chaos/charts/checks/leftovers.h"

#include "chaos/charts/checks/workloads.h"

namespace kp::chaos::charts {

std::vector<const Entry*> Leftovers(ReleaseCluster& cluster, const std::vector<Entry>& installed) {
  std::vector<const Entry*> left;
  for (const Entry& entry : installed) {
    const bool is_kept = entry.object["metadata"]["annotations"]["helm.sh/resource-policy"].AsString() == "keep";
    if (is_kept || entry.is_test() || entry.kind() == "CustomResourceDefinition") continue;
    const api::Value live = cluster.Live(entry);
    // The programs that would remove finalizers do not run.
    if (!live.is_null() && !IsTerminating(live) && !live["spec"].Has("ttlSecondsAfterFinished")) left.push_back(&entry);
  }
  return left;
}

Finding ExplainLeftover(ReleaseCluster& cluster, const Entry& entry) {
  const std::string kind = entry.kind();
  const bool runs = !PodsOf(cluster, Owner::Of(entry)).empty() || kind == "CronJob";
  const bool is_active =
      runs || kind == "Service" || kind == "Ingress" || kind == "APIService" || kind.ends_with("WebhookConfiguration");
  const bool is_hook = !entry.hook().empty();
  return entry.Found(
      "left-behind",
      std::string(runs ? "it keeps running" : "it remains") + " after the uninstall" +
          (is_hook ? ", because it is a hook" : ""),
      is_hook ? "metadata.annotations.helm.sh/hook" : "",
      is_hook ? "Make it an ordinary object, or give it the delete policy hook-succeeded if only hooks need it."
              : "Let the release own it.",
      is_active ? Level::kFailure : Level::kRisk);
}

}  // namespace kp::chaos::charts
