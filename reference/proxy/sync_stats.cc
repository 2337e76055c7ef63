#include "reference/proxy/sync_stats.h"

namespace kp::proxy {

void SyncStats::Write(metrics::Page& page) const {
  const std::string family = metrics::Labels({{"ip_family", "IPv4"}});
  page.Times("kubeproxy_sync_proxy_rules_duration_seconds", "Time to change the node's rules.").Add(times, family);
  page.Gauge("kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds", "When a change last called for new rules.")
      .Add(Seconds(queued_at - WallTime{}), family);
  page.Gauge("kubeproxy_sync_proxy_rules_last_timestamp_seconds", "When the rules were last brought up to date.")
      .Add(Seconds(synced_at - WallTime{}), family);
  page.Counter("kubeproxy_sync_proxy_rules_service_changes_total", "Changes of Services.").Add(service_changes);
  page.Counter("kubeproxy_sync_proxy_rules_endpoint_changes_total", "Changes of EndpointSlices.").Add(endpoint_changes);
}

}  // namespace kp::proxy
