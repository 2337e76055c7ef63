// The flags of `kubeproof tool component store`: etcd's names, etcd's environment variables.
#pragma once

#include <string>

#include "bindings/cli/invocation/flags.h"
#include "reference/runtime/env.h"
#include "reference/store/server.h"

namespace kp::cli {

struct StoreFlags {
  store::ServerOptions options;
  std::string log_level = "info";
  std::string log_format = "console";
  int ready_fd = -1;
  bool die_with_parent = false;
  // For torture runs: see runtime::posix::VolatileDisk. SIGUSR2 then is the power cut.
  bool volatile_disk = false;
  bool without_syncs = false;             // --unsafe-no-fsync: see runtime::posix::UnsyncedDisk
  std::string wall_offset;                // see runtime/posix/wall_offset.h
  std::vector<std::string> unknown_keys;  // of the configuration file; etcd goes on as well

  void AddTo(Flags& flags);
  // After parsing: the file that --config-file names, if any. What it does not say has its default, as in etcd,
  // whatever flags and environment say; only the flags of the process itself stay.
  Status ReadConfigFile();
  // After parsing: checks values and reads the files that they name. kInvalidArgument names the flag.
  Status Complete(runtime::Env& env);

 private:
  struct TlsFiles {
    std::string certificate;
    std::string key;
    std::string ca;
    std::string revocations;
    bool require_client_certificate = false;
    bool automatic = false;
  };
  static void AddTls(Flags& flags, const std::string& prefix, TlsFiles* files);
  Status ReadTls(runtime::Env& env, const std::string& prefix, const TlsFiles& files, bool wanted,
                 transport::TlsOptions* tls);
  Status SetTimes();
  Status SetSizes();
  Status SetUsers();
  Status SetCluster();
  Status CheckTlsVersions() const;

  std::string config_file_;
  TlsFiles client_;
  TlsFiles peer_;
  std::string peer_client_certificate_;  // "": that of the peers' server
  std::string peer_client_key_;
  std::string own_certificate_years_ = "1";
  Duration own_certificate_life_{};
  std::vector<std::string> cipher_suites_;
  std::string least_tls_version_ = "TLS1.2";
  std::string latest_tls_version_;
  std::string feature_gates_;
  std::string metrics_ = "basic";
  std::string cors_;
  std::string auth_token_ = "simple";
  std::string auth_token_ttl_ = "300";
  std::string bcrypt_cost_ = "10";
  std::string max_streams_ = "10000";
  int heartbeat_ms_ = 0;  // 0: the profile's
  int election_ms_ = 0;
  std::string profile_ = "etcd";
  std::string cluster_state_ = "new";
  std::string snapshot_count_ = "100000";
  std::string wal_segment_kib_ = "16384";
  std::string catch_up_entries_ = "5000";
  std::string max_request_bytes_ = "1572864";
  std::string max_txn_ops_ = "128";
  std::string max_learners_ = "1";
  std::string quota_ = "0";
  std::string progress_interval_ = "10m";
  std::string compaction_mode_ = "periodic";
  std::string compaction_retention_ = "0";
};

}  // namespace kp::cli
