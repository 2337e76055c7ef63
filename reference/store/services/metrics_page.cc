#include "reference/store/services/metrics_page.h"

#include "reference/metrics/common.h"
#include "reference/store/disk/file_names.h"
#include "reference/store/services/versions.h"

namespace kp::store {
namespace {

// As Go's gRPC writes them, by number.
constexpr std::string_view kCodes[] = {
    "OK",       "Canceled",       "Unknown",          "InvalidArgument",   "DeadlineExceeded",
    "NotFound", "AlreadyExists",  "PermissionDenied", "ResourceExhausted", "FailedPrecondition",
    "Aborted",  "OutOfRange",     "Unimplemented",    "Internal",          "Unavailable",
    "DataLoss", "Unauthenticated"};

using metrics::Labels;
using metrics::Page;

void AddPeers(Page& page, std::string_view label, const auto& values) {
  for (const auto& [peer, value] : values) page.Add(value, Labels({{label, HexName(peer)}}));
}

void AddServer(Page& page, const Member& member) {
  const MemberCounters& counters = member.counters();
  page.Gauge("etcd_server_id").Add(1, "server_id=\"" + HexName(member.options().self) + "\"");
  page.Gauge("etcd_server_version").Add(1, "server_version=\"" + std::string(kApiVersion) + "\"");
  page.Gauge("etcd_cluster_version").Add(1, "cluster_version=\"3.4\"");
  page.Gauge("etcd_server_has_leader").Add(member.has_leader() ? 1 : 0);
  page.Gauge("etcd_server_is_leader").Add(member.is_leader() ? 1 : 0);
  page.Gauge("etcd_server_is_learner").Add(member.is_learner() ? 1 : 0);
  page.Counter("etcd_server_leader_changes_seen_total").Add(counters.leader_changes);
  page.Gauge("etcd_server_proposals_committed_total").Add(member.raft().log().commit());
  page.Gauge("etcd_server_proposals_applied_total").Add(member.applied_index());
  page.Gauge("etcd_server_proposals_pending").Add(member.pending_proposals());
  page.Counter("etcd_server_proposals_failed_total").Add(counters.proposals_failed);
  page.Gauge("etcd_server_quota_backend_bytes").Add(static_cast<uint64_t>(member.options().quota_bytes));
}

void AddStore(Page& page, const Member& member) {
  const Mvcc& store = member.store();
  const MemberCounters& counters = member.counters();
  page.Counter("etcd_mvcc_put_total").Add(counters.puts);
  page.Gauge("etcd_mvcc_db_total_size_in_bytes").Add(static_cast<uint64_t>(store.size_bytes()));
  page.Gauge("etcd_mvcc_db_total_size_in_use_in_bytes").Add(static_cast<uint64_t>(store.size_in_use_bytes()));
  page.Gauge("etcd_debugging_mvcc_keys_total").Add(store.keys());
  page.Gauge("etcd_debugging_mvcc_watch_stream_total").Add(member.hub().streams());
  page.Gauge("etcd_debugging_mvcc_watcher_total").Add(member.hub().watchers());
  page.Gauge("etcd_debugging_mvcc_slow_watcher_total").Add(member.hub().unsynced());
  page.Counter("etcd_debugging_mvcc_events_total").Add(member.hub().sent_events());
  page.Gauge("etcd_debugging_mvcc_current_revision").Add(static_cast<uint64_t>(store.revision()));
  page.Gauge("etcd_debugging_mvcc_compact_revision")
      .Add(static_cast<uint64_t>(store.compacted() < 0 ? 0 : store.compacted()));
  AddPeers(page.Counter("etcd_network_peer_sent_bytes_total"), "To", member.peers().sent_bytes());
  AddPeers(page.Counter("etcd_network_peer_received_bytes_total"), "From", member.peers().received_bytes());
  AddPeers(page.Counter("etcd_network_peer_sent_failures_total"), "To", member.peers().sent_failures());
  AddPeers(page.Times("etcd_network_peer_round_trip_time_seconds"), "To", member.round_trips().times());
  page.Times("etcd_disk_wal_fsync_duration_seconds").Add(member.wal().sync_times());
  // The state is in memory; what etcd commits to its backend, this store writes into snapshots.
  page.Times("etcd_disk_backend_commit_duration_seconds").Add(member.wal().snapshot_sync_times());
  page.Gauge("etcd_disk_wal_write_bytes_total").Add(member.wal().written_bytes());
  page.Counter("kubeproof_store_wal_syncs_total").Add(member.wal().syncs());
  page.Counter("kubeproof_store_wal_written_bytes_total").Add(member.wal().written_bytes());
  page.Counter("kubeproof_store_proposals_total").Add(counters.proposals);
  page.Counter("kubeproof_store_linearizable_reads_total").Add(counters.reads);
  page.Counter("kubeproof_store_read_rounds_total").Add(counters.read_rounds);
  page.Counter("kubeproof_store_snapshots_total").Add(counters.snapshots);
  page.Counter("kubeproof_store_snapshots_installed_total").Add(counters.snapshots_installed);
}

// "/etcdserverpb.KV/Range" as the labels of go-grpc-prometheus.
std::string LabelsOf(const std::string& method, const CallCount& count) {
  const size_t slash = method.rfind('/');
  return "grpc_method=\"" + method.substr(slash + 1) + "\",grpc_service=\"" + method.substr(1, slash - 1) +
         "\",grpc_type=\"" + count.type + "\"";
}

void AddCalls(Page& page, const CallCounters& counters, bool extensive) {
  page.Counter("etcd_network_client_grpc_sent_bytes_total").Add(counters.sent_bytes());
  page.Counter("etcd_network_client_grpc_received_bytes_total").Add(counters.received_bytes());
  page.Counter("grpc_server_started_total");
  for (const auto& [method, count] : counters.calls()) page.Add(count.started, LabelsOf(method, count));
  page.Counter("grpc_server_handled_total");
  for (const auto& [method, count] : counters.calls()) {
    for (size_t code = 0; code < count.handled.size(); ++code) {
      page.Add(count.handled[code], Labels({{"grpc_code", kCodes[code]}}) + "," + LabelsOf(method, count));
    }
  }
  if (!extensive) return;
  page.Times("grpc_server_handling_seconds");
  for (const auto& [method, count] : counters.calls()) page.Add(count.seconds, LabelsOf(method, count));
}

}  // namespace

std::string MetricsPage(runtime::Env& env, const MetricsSources& sources) {
  Page page;
  AddServer(page, sources.member);
  AddStore(page, sources.member);
  AddCalls(page, sources.calls, sources.extensive);
  page.Counter("etcd_server_health_success").Add(sources.health.healthy_answers());
  page.Counter("etcd_server_health_failures").Add(sources.health.unhealthy_answers());
  metrics::AddProcess(page, env.disk());
  return page.Take();
}

}  // namespace kp::store
