// How a member is started.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "reference/base/time.h"
#include "reference/store/cluster/cluster.h"
#include "reference/store/messages/codec.h"
#include "reference/store/state/watch_hub.h"
#include "reference/transport/secure.h"

namespace kp::store {

struct MemberOptions {
  Cluster cluster;    // as it was when the log began; a recovered log says it itself
  uint64_t self = 0;  // likewise
  std::string name;
  std::string data_dir;
  std::string wal_dir;      // "": in data_dir
  std::string client_urls;  // comma-separated, where this member serves clients
  std::string peer_urls;    // and its peers
  // Joins a cluster that runs: what its members said.
  bool joins_existing = false;
  std::vector<MemberDescription> known;
  bool force_new_cluster = false;  // goes on alone, whoever the members were
  bool strict_reconfig_check = true;
  // Called when this member has been removed from the cluster; ends the process when empty.
  std::function<void()> on_removed;
  transport::TlsOptions peer_server_tls;
  transport::TlsOptions peer_client_tls;
  std::vector<std::string> peer_allowed_names;  // see PeerOptions
  Duration heartbeat_interval = 100ms;
  Duration election_timeout = 1000ms;
  uint64_t snapshot_count = 100000;  // entries; more when they are small beside the state
  uint64_t catch_up_entries = 5000;  // kept behind a snapshot for followers that are a little late
  size_t max_request_bytes = 1536 * 1024;
  size_t max_txn_ops = 128;
  size_t max_learners = 1;
  int64_t quota_bytes = int64_t{2} << 30;
  std::function<int64_t()> free_space = {};  // bytes left on the disk; none: nobody counts them
  bool pre_vote = true;
  uint64_t max_apply_lag = 5000;  // committed and not applied; beyond it proposals are refused
  size_t max_waiting = 50000;     // proposals, and reads, that wait for an answer
  Duration auth_token_ttl = 300s;
  WatchHubOptions watch;
  uint64_t wal_segment_bytes = 16 << 20;
  bool preallocate_log = false;             // see Wal
  size_t old_values_in_memory = 512 << 10;  // bytes; those of older versions wait in a file
  size_t values_in_memory = 32 << 20;       // the same for all values, including the current ones
};

}  // namespace kp::store
