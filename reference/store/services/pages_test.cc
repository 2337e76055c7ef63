// What probes and Prometheus are told.
#include <gmock/gmock.h>

#include "reference/base/strings.h"
#include "reference/store/disk/file_names.h"
#include "reference/store/etcd.pb.h"
#include "reference/store/services/test_services.h"

namespace kp::store {
namespace {

using testing::HasSubstr;
using Query = std::vector<std::pair<std::string, std::string>>;

class Pages : public ServicesTest {
 protected:
  using ServicesTest::ServicesTest;

  PageAnswer Get(const std::string& path, const Query& query = {}, const std::string& method = "GET") {
    const auto answer = std::make_shared<PageAnswer>();
    transport::HttpRequest request;
    request.method = method;
    request.path = path;
    request.query = query;
    services->Pages()(request, answer);
    EXPECT_TRUE(world.RunUntil([&] { return answer->ended; }, 10s).ok()) << path;
    return *answer;
  }
  // "200 text"
  std::string Text(const std::string& path, const Query& query = {}) {
    const PageAnswer answer = Get(path, query);
    return std::to_string(answer.status) + " " + answer.body;
  }
};

class PagesWithoutLeader : public Pages {
 protected:
  PagesWithoutLeader() : Pages("a=http://10.0.0.1:2380,b=http://10.0.0.2:2380") {}
};

TEST_F(Pages, VersionsAreThoseOfTheApi) {
  EXPECT_EQ(Text("/version"), R"(200 {"etcdserver":"3.4.44","etcdcluster":"3.4.0"})");
  EXPECT_EQ(Text("/versions"), "404 404 page not found\n");
}

TEST_F(Pages, AHealthyMemberSaysSo) {
  const Query verbose = {{"verbose", ""}};
  const Query others = {{"verbose", ""}, {"exclude", "data_corruption"}, {"exclude", "linearizable_read"}};
  EXPECT_EQ(Text("/health"), R"(200 {"health":"true"})");
  EXPECT_EQ(Text("/livez"), "200 ok\n");
  EXPECT_EQ(Text("/readyz"), "200 ok\n");
  EXPECT_EQ(Text("/livez", verbose), "200 [+]serializable_read ok\nok\n");
  EXPECT_EQ(Text("/readyz", verbose),
            "200 [+]data_corruption ok\n[+]serializable_read ok\n[+]linearizable_read ok\n[+]non_learner ok\nok\n");
  EXPECT_EQ(Text("/readyz", others), "200 [+]serializable_read ok\n[+]non_learner ok\nok\n");
  EXPECT_EQ(Text("/readyz/non_learner", verbose), "200 [+]non_learner ok\nok\n");
  EXPECT_EQ(Text("/livez/non_learner"), "404 404 page not found\n");
  EXPECT_EQ(Text("/livez", {{"exclude", "serializable_read"}}), "200 ok\n") << "without any check";
  Query all;
  for (const char* check : {"data_corruption", "serializable_read", "linearizable_read", "non_learner"}) {
    all.emplace_back("exclude", check);
  }
  EXPECT_EQ(Text("/readyz", all), "200 ok\n");
  for (const char* path : {"/health", "/livez", "/readyz"}) {
    const PageAnswer answer = Get(path, {}, "POST");
    EXPECT_EQ(answer.status, 405) << path;
    EXPECT_EQ(answer.headers.Get("allow"), "GET") << path;
  }
}

TEST_F(Pages, AlarmsMakeAMemberUnhealthy) {
  const uint64_t self = member->options().self;
  Change(AlarmRequest{AlarmRequest::Action::kActivate, self, AlarmType::kNoSpace});
  EXPECT_EQ(Text("/health"), "503 {\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}\n");
  EXPECT_EQ(Text("/health", {{"exclude", "NOSPACE"}}), R"(200 {"health":"true"})");
  EXPECT_EQ(Text("/readyz"), "200 ok\n") << "it can still be read";
  Change(AlarmRequest{AlarmRequest::Action::kActivate, self, AlarmType::kCorrupt});
  EXPECT_EQ(Text("/health", {{"exclude", "NOSPACE"}}), "503 {\"health\":\"false\",\"reason\":\"ALARM CORRUPT\"}\n");
  EXPECT_EQ(Text("/livez"), "200 ok\n") << "to start it anew would not help";
  EXPECT_THAT(Text("/readyz"), HasSubstr("503 [-]data_corruption failed: alarm activated: CORRUPT\n[+]"));
}

TEST_F(PagesWithoutLeader, IsNotReady) {
  EXPECT_EQ(Text("/health"), "503 {\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}\n");
  EXPECT_EQ(Text("/health", {{"serializable", "true"}}), R"(200 {"health":"true"})");
  EXPECT_EQ(Text("/livez"), "200 ok\n");
  EXPECT_THAT(Text("/readyz"), HasSubstr("[-]linearizable_read failed: etcdserver: no leader\n"));
  EXPECT_EQ(Text("/readyz", {{"exclude", "linearizable_read"}}), "200 ok\n");
  EXPECT_THAT(Text("/metrics"), HasSubstr("\netcd_server_has_leader 0\n"));
}

TEST_F(Pages, MetricsCountWhatWasDone) {
  etcdserverpb::PutRequest put;
  put.set_key("a");
  ASSERT_TRUE(Call("/etcdserverpb.KV/Put", put.SerializeAsString()).ok());
  put.set_key("b");
  ASSERT_TRUE(Call("/etcdserverpb.KV/Put", put.SerializeAsString()).ok());
  etcdserverpb::DeleteRangeRequest erase;
  erase.set_key("b");
  ASSERT_TRUE(Call("/etcdserverpb.KV/DeleteRange", erase.SerializeAsString()).ok());
  etcdserverpb::CompactionRequest compaction;
  compaction.set_revision(3);
  ASSERT_TRUE(Call("/etcdserverpb.KV/Compact", compaction.SerializeAsString()).ok());
  EXPECT_FALSE(Call("/etcdserverpb.KV/Compact", compaction.SerializeAsString()).ok()) << "it is done";
  for (int i = 0; i < 2; ++i) EXPECT_EQ(Get("/health").status, 200);
  Change(AlarmRequest{AlarmRequest::Action::kActivate, 1, AlarmType::kNoSpace});
  EXPECT_EQ(Get("/health").status, 503);
  const PageAnswer page = Get("/metrics");
  EXPECT_EQ(page.headers.Get("content-type"), "text/plain; version=0.0.4; charset=utf-8");
  const std::string put_calls = R"({grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"} )";
  const std::string compactions = R"(grpc_method="Compact",grpc_service="etcdserverpb.KV",grpc_type="unary"} )";
  const std::string watches = R"(grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"} )";
  const std::string snapshots = R"(grpc_service="etcdserverpb.Maintenance",grpc_type="server_stream"} )";
  for (const std::string& line : {
           std::string("etcd_server_has_leader 1"),
           std::string("etcd_server_is_leader 1"),
           std::string("etcd_server_is_learner 0"),
           std::string("etcd_server_leader_changes_seen_total 1"),
           std::string("etcd_server_proposals_pending 0"),
           std::string("etcd_server_quota_backend_bytes 2147483648"),
           std::string("etcd_server_health_success 2"),
           std::string("etcd_server_health_failures 1"),
           std::string("etcd_mvcc_put_total 2"),
           std::string("etcd_debugging_mvcc_keys_total 2"),  // the deletion is not compacted
           std::string("etcd_debugging_mvcc_watch_stream_total 0"),
           std::string("etcd_debugging_mvcc_current_revision 4"),
           std::string("etcd_debugging_mvcc_compact_revision 3"),
           "etcd_server_id{server_id=\"" + HexName(member->options().self) + "\"} 1",
           std::string("etcd_server_version{server_version=\"3.4.44\"} 1"),
           std::string("etcd_cluster_version{cluster_version=\"3.4\"} 1"),
           // The beginning of the term, its name and addresses, and seven more.
           std::string("etcd_server_proposals_committed_total 8"),
           std::string("etcd_server_proposals_applied_total 8"),
           std::string("etcd_server_proposals_failed_total 1"),
           std::string("etcd_mvcc_db_total_size_in_bytes 195"),
           std::string("etcd_mvcc_db_total_size_in_use_in_bytes 65"),
           std::string("etcd_debugging_mvcc_watcher_total 0"),
           std::string("etcd_debugging_mvcc_slow_watcher_total 0"),
           std::string("etcd_debugging_mvcc_events_total 0"),
           std::string("kubeproof_store_proposals_total 7"),
           std::string("kubeproof_store_linearizable_reads_total 2"),
           std::string("kubeproof_store_read_rounds_total 2"),
           std::string("kubeproof_store_snapshots_total 0"),
           std::string("kubeproof_store_snapshots_installed_total 0"),
           "kubeproof_store_wal_syncs_total " + std::to_string(member->wal().syncs()),
           "etcd_disk_wal_fsync_duration_seconds_count " + std::to_string(member->wal().syncs()),
           "kubeproof_store_wal_written_bytes_total " + std::to_string(member->wal().written_bytes()),
           "etcd_disk_wal_write_bytes_total " + std::to_string(member->wal().written_bytes()),
           std::string("etcd_disk_backend_commit_duration_seconds_count 0"),
           "grpc_server_started_total" + put_calls + "2",
           "grpc_server_handled_total{grpc_code=\"OK\"," + compactions + "1",
           "grpc_server_handled_total{grpc_code=\"OutOfRange\"," + compactions + "1",
           "grpc_server_handled_total{grpc_code=\"Internal\"," + compactions + "0",
           std::string(
               R"(grpc_server_started_total{grpc_method="Lock",grpc_service="v3lockpb.Lock",grpc_type="unary"} 0)"),
           "grpc_server_started_total{grpc_method=\"Watch\"," + watches + "0",
           "grpc_server_started_total{grpc_method=\"Snapshot\"," + snapshots + "0",
       }) {
    EXPECT_THAT(page.body, HasSubstr("\n" + line + "\n"));
  }
}

TEST_F(Pages, TimesOfCallsAreToldWhereTheyAreWanted) {
  services = std::make_unique<Services>(env, *member, ServicesOptions{.extensive_metrics = true});
  methods = services->Methods();
  etcdserverpb::PutRequest put;
  put.set_key("a");
  ASSERT_TRUE(Call("/etcdserverpb.KV/Put", put.SerializeAsString()).ok());
  const std::string page = Get("/metrics").body;
  const std::string name = "\ngrpc_server_handling_seconds";
  const std::string labels = R"(grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary")";
  EXPECT_THAT(page, HasSubstr("\n# TYPE grpc_server_handling_seconds histogram\n"));
  EXPECT_THAT(page, HasSubstr(name + "_bucket{" + labels + ",le=\"0.005\"} 1\n"));
  EXPECT_THAT(page, HasSubstr(name + "_bucket{" + labels + ",le=\"+Inf\"} 1\n"));
  EXPECT_THAT(page, HasSubstr(name + "_count{" + labels + "} 1\n"));
  EXPECT_THAT(page, HasSubstr(name + "_sum{" + labels + "} 0.00"));
}

TEST_F(Pages, TellWhatTheKernelCounts) {
  ASSERT_TRUE(env.disk().MakeDirectories("/proc/self/fd").ok());
  const auto file = env.disk().Open("/proc/self/stat", runtime::Disk::OpenMode::kCreate);
  ASSERT_TRUE((*file)->Write(0, "1 (a) S 3 4 5 6 7 8 9 10 11 12 100 23 16 17 18 19 20 21 22 9000000 2 25").ok());
  const std::string page = Get("/metrics").body;
  for (const char* sample : {"cpu_seconds_total 1.23", "resident_memory_bytes 8192", "virtual_memory_bytes 9000000",
                             "open_fds 0", "max_fds 0"}) {
    EXPECT_THAT(page, HasSubstr(std::string("\nprocess_") + sample + "\n"));
  }
}

// Dashboards and alerts are made of these.
TEST_F(PagesWithoutLeader, MetricsKeepTheirNames) {
  world.RunFor(5s);  // until it has asked in vain for votes
  const std::string page = Get("/metrics").body;
  for (const MemberDescription& other : member->membership().List()) {
    if (other.id == member->options().self) continue;
    EXPECT_THAT(page, HasSubstr("\netcd_network_peer_sent_bytes_total{To=\"" + HexName(other.id) + "\"} 0\n"));
  }
  std::string names;
  for (const std::string_view line : Split(page, '\n')) {
    if (line.starts_with("# TYPE ")) names += std::string(line.substr(7)) + "\n";
  }
  EXPECT_EQ(names, R"(etcd_server_id gauge
etcd_server_version gauge
etcd_cluster_version gauge
etcd_server_has_leader gauge
etcd_server_is_leader gauge
etcd_server_is_learner gauge
etcd_server_leader_changes_seen_total counter
etcd_server_proposals_committed_total gauge
etcd_server_proposals_applied_total gauge
etcd_server_proposals_pending gauge
etcd_server_proposals_failed_total counter
etcd_server_quota_backend_bytes gauge
etcd_mvcc_put_total counter
etcd_mvcc_db_total_size_in_bytes gauge
etcd_mvcc_db_total_size_in_use_in_bytes gauge
etcd_debugging_mvcc_keys_total gauge
etcd_debugging_mvcc_watch_stream_total gauge
etcd_debugging_mvcc_watcher_total gauge
etcd_debugging_mvcc_slow_watcher_total gauge
etcd_debugging_mvcc_events_total counter
etcd_debugging_mvcc_current_revision gauge
etcd_debugging_mvcc_compact_revision gauge
etcd_network_peer_sent_bytes_total counter
etcd_network_peer_sent_failures_total counter
etcd_disk_wal_fsync_duration_seconds histogram
etcd_disk_backend_commit_duration_seconds histogram
etcd_disk_wal_write_bytes_total gauge
kubeproof_store_wal_syncs_total counter
kubeproof_store_wal_written_bytes_total counter
kubeproof_store_proposals_total counter
kubeproof_store_linearizable_reads_total counter
kubeproof_store_read_rounds_total counter
kubeproof_store_snapshots_total counter
kubeproof_store_snapshots_installed_total counter
etcd_network_client_grpc_sent_bytes_total counter
etcd_network_client_grpc_received_bytes_total counter
grpc_server_started_total counter
grpc_server_handled_total counter
etcd_server_health_success counter
etcd_server_health_failures counter
)");
}

}  // namespace
}  // namespace kp::store
