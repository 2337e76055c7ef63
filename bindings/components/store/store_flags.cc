#include "bindings/components/store/store_flags.h"

#include "bindings/components/store/other_flags.h"
#include "bindings/components/store/store_config_file.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/api/codecs/plain_text.h"
#include "reference/base/strings.h"
#include "reference/store/member/auto_compactor.h"
#include "reference/wire/certificates.h"

namespace kp::cli {
namespace {

// bcrypt's own.
constexpr int64_t kLeastCost = 4;
constexpr int64_t kMostCost = 31;
constexpr Duration kYear = 24h * 365;

Status Invalid(const std::string& flag, const std::string& what) {
  return {Code::kInvalidArgument, "--" + flag + ": " + what};
}

Result<int64_t> Number(const std::string& flag, const std::string& text, int64_t least) {
  const std::optional<int64_t> number = ParseInt(text);
  if (!number) return Invalid(flag, "expected a number, got " + Quote(text));
  if (*number < least) return Invalid(flag, "must be " + (least > 0 ? std::string("positive") : "0 or more"));
  return *number;
}

Status ReadInto(runtime::Disk& disk, const std::string& flag, const std::string& path, std::string* text) {
  if (path.empty()) return {};
  Result<std::string> content = api::PemText(disk.ReadAll(path), path);
  if (!content.ok()) return Invalid(flag, content.error().message());
  *text = std::move(*content);
  return {};
}

bool AnyHttps(const std::string& urls) { return urls.find("https://") != std::string::npos; }

// Nobody vouches for it: who connects must not verify it.
Result<wire::Credential> OwnCertificate(const std::string& name, WallTime now, Duration life) {
  const WallTime from = now - 1h;
  return wire::MakeCertificate(wire::MakeAuthority(name, from, now + life), {.common_name = name,
                                                                             .names = {"localhost", "127.0.0.1"},
                                                                             .server = true,
                                                                             .client = true,
                                                                             .not_before = from,
                                                                             .not_after = now + life});
}

}  // namespace

void StoreFlags::AddTls(Flags& flags, const std::string& prefix, TlsFiles* files) {
  flags.Text(prefix + "cert-file", &files->certificate);
  flags.Text(prefix + "key-file", &files->key);
  flags.Text(prefix + "trusted-ca-file", &files->ca);
  flags.Text((prefix.empty() ? "client-" : prefix) + "crl-file", &files->revocations);
  flags.Boolean(prefix + "client-cert-auth", &files->require_client_certificate);
  flags.Boolean(prefix + "auto-tls", &files->automatic);
}

void StoreFlags::AddTo(Flags& flags) {
  flags.Text("config-file", &config_file_);
  flags.Text("name", &options.name);
  flags.Text("data-dir", &options.data_dir);
  flags.Text("wal-dir", &options.wal_dir);
  flags.Text("listen-client-urls", &options.listen_client_urls);
  flags.Text("advertise-client-urls", &options.advertise_client_urls);
  flags.Text("listen-client-http-urls", &options.listen_client_http_urls);
  flags.Text("listen-peer-urls", &options.listen_peer_urls);
  flags.Text("listen-metrics-urls", &options.listen_metrics_urls);
  flags.Text("metrics", &metrics_);
  flags.Text("initial-advertise-peer-urls", &options.initial_advertise_peer_urls);
  flags.Text("initial-cluster", &options.initial_cluster);
  flags.Text("initial-cluster-state", &cluster_state_);
  flags.Text("initial-cluster-token", &options.initial_cluster_token);
  flags.Boolean("force-new-cluster", &options.force_new_cluster);
  flags.Boolean("strict-reconfig-check", &options.strict_reconfig_check);
  flags.Boolean("pre-vote", &options.pre_vote);
  AddTls(flags, "", &client_);
  AddTls(flags, "peer-", &peer_);
  flags.List("peer-cert-allowed-cn", &options.peer_allowed_names);
  flags.Text("peer-client-cert-file", &peer_client_certificate_);
  flags.Text("peer-client-key-file", &peer_client_key_);
  flags.Text("self-signed-cert-validity", &own_certificate_years_);
  flags.List("cipher-suites", &cipher_suites_);
  flags.Text("tls-min-version", &least_tls_version_);
  flags.Text("tls-max-version", &latest_tls_version_);
  flags.Boolean("enable-grpc-gateway", &options.json_gateway);
  flags.List("host-whitelist", &options.host_whitelist);
  flags.Text("cors", &cors_);
  flags.Text("auth-token", &auth_token_);
  flags.Text("auth-token-ttl", &auth_token_ttl_);
  flags.Text("bcrypt-cost", &bcrypt_cost_);
  flags.Text("max-concurrent-streams", &max_streams_);
  flags.Integer("heartbeat-interval", &heartbeat_ms_);
  flags.Integer("election-timeout", &election_ms_);
  flags.Text("election-timeout-profile", &profile_);
  flags.Text("snapshot-count", &snapshot_count_);
  for (const char* name : {"snapshot-catchup-entries", "experimental-snapshot-catchup-entries"}) {
    flags.Text(name, &catch_up_entries_);
  }
  flags.Text("max-request-bytes", &max_request_bytes_);
  flags.Text("max-txn-ops", &max_txn_ops_);
  flags.Text("max-learners", &max_learners_);
  flags.Text("quota-backend-bytes", &quota_);
  for (const char* name : {"watch-progress-notify-interval", "experimental-watch-progress-notify-interval"}) {
    flags.Text(name, &progress_interval_);
  }
  flags.Text("auto-compaction-mode", &compaction_mode_);
  flags.Text("auto-compaction-retention", &compaction_retention_);
  flags.Integer("ready-fd", &ready_fd);
  flags.Text("log-level", &log_level);
  flags.Text("log-format", &log_format);
  flags.Boolean("die-with-parent", &die_with_parent);
  flags.Boolean("volatile-disk", &volatile_disk);
  flags.Boolean("unsafe-no-fsync", &without_syncs);
  flags.Text("wall-offset", &wall_offset);
  flags.Text("wal-segment-kib", &wal_segment_kib_);
  flags.Text("feature-gates", &feature_gates_);
  AddOtherFlags(flags);
  flags.TakeOneDash();
}

Status StoreFlags::ReadConfigFile() {
  if (config_file_.empty()) return {};
  const Result<std::string> text = fixtures::ReadText(config_file_);
  if (!text.ok()) return Invalid("config-file", text.error().message());
  Result<std::vector<std::string>> arguments = FlagsOfStoreConfig(*text);
  if (!arguments.ok()) return Invalid("config-file", config_file_ + ": " + arguments.error().message());

  StoreFlags read;
  read.ready_fd = ready_fd;
  read.die_with_parent = die_with_parent;
  read.volatile_disk = volatile_disk;
  read.wall_offset = wall_offset;
  Flags flags;
  read.AddTo(flags);
  std::vector<char*> argv = {config_file_.data()};
  for (std::string& argument : *arguments) {
    const std::string name = argument.substr(2, argument.find('=') - 2);
    flags.Knows(name) ? argv.push_back(argument.data()) : read.unknown_keys.push_back(name);
  }
  if (Status status = flags.Parse(static_cast<int>(argv.size()), argv.data()); !status.ok()) {
    return Invalid("config-file", config_file_ + ": " + status.message());
  }
  *this = std::move(read);
  return {};
}

// The profile first, then what was said outright.
Status StoreFlags::SetTimes() {
  if (profile_ == "roadmap") {
    // Elections after 150 to 300 ms: Raft draws from [timeout, 2 x timeout).
    options.heartbeat_interval = 50ms;
    options.election_timeout = 150ms;
  } else if (profile_ != "etcd") {
    return Invalid("election-timeout-profile", "expected etcd or roadmap, got " + Quote(profile_));
  }
  if (heartbeat_ms_ < 0) return Invalid("heartbeat-interval", "must be positive");
  if (election_ms_ < 0) return Invalid("election-timeout", "must be positive");
  if (heartbeat_ms_ > 0) options.heartbeat_interval = std::chrono::milliseconds(heartbeat_ms_);
  if (election_ms_ > 0) options.election_timeout = std::chrono::milliseconds(election_ms_);
  const Result<Duration> interval = ParseDuration(progress_interval_);
  if (!interval.ok() || *interval < 100ms) {
    return Invalid("watch-progress-notify-interval", "must be a duration of at least 100ms");
  }
  options.watch_progress_notify_interval = *interval;
  return {};
}

Status StoreFlags::SetSizes() {
  const auto snapshot_count = Number("snapshot-count", snapshot_count_, 1);
  if (!snapshot_count.ok()) return snapshot_count.error();
  const auto catch_up = Number("snapshot-catchup-entries", catch_up_entries_, 0);
  if (!catch_up.ok()) return catch_up.error();
  const auto max_request = Number("max-request-bytes", max_request_bytes_, 1);
  if (!max_request.ok()) return max_request.error();
  const auto max_ops = Number("max-txn-ops", max_txn_ops_, 1);
  if (!max_ops.ok()) return max_ops.error();
  const auto max_learners = Number("max-learners", max_learners_, 1);
  if (!max_learners.ok()) return max_learners.error();
  const std::optional<int64_t> quota = ParseInt(quota_);
  if (!quota) return Invalid("quota-backend-bytes", "expected a number, got " + Quote(quota_));
  const auto segment = Number("wal-segment-kib", wal_segment_kib_, 4);
  if (!segment.ok()) return segment.error();
  options.preallocate_log = true;
  options.wal_segment_bytes = static_cast<uint64_t>(*segment) << 10;
  // With small segments, as in `hunt store --soak`, values are read from files sooner as well.
  options.values_in_memory = std::min<size_t>(options.values_in_memory, 2 * options.wal_segment_bytes);
  options.snapshot_count = static_cast<uint64_t>(*snapshot_count);
  options.catch_up_entries = static_cast<uint64_t>(*catch_up);
  options.max_request_bytes = static_cast<size_t>(*max_request);
  options.max_txn_ops = static_cast<size_t>(*max_ops);
  options.max_learners = static_cast<size_t>(*max_learners);
  // As etcd has it: 0 is the default, a negative one none at all.
  if (*quota > 0) options.quota_bytes = *quota;
  if (*quota < 0) options.quota_bytes = INT64_MAX;
  return {};
}

Status StoreFlags::SetUsers() {
  if (auth_token_ != "simple") return Invalid("auth-token", "expected simple, got " + Quote(auth_token_));
  if (!cors_.empty() && cors_ != "*") return Invalid("cors", "expected *, got " + Quote(cors_));
  const auto life = Number("auth-token-ttl", auth_token_ttl_, 1);
  if (!life.ok()) return life.error();
  const auto cost = Number("bcrypt-cost", bcrypt_cost_, 0);
  if (!cost.ok()) return cost.error();
  if (*cost < kLeastCost || *cost > kMostCost) return Invalid("bcrypt-cost", "must be 4 to 31, got " + bcrypt_cost_);
  const auto years = Number("self-signed-cert-validity", own_certificate_years_, 1);
  if (!years.ok()) return years.error();
  own_certificate_life_ = kYear * std::min<int64_t>(*years, 100);
  const auto streams = Number("max-concurrent-streams", max_streams_, 1);
  if (!streams.ok()) return streams.error();
  options.auth_token_ttl = std::chrono::seconds(*life);
  options.bcrypt_cost = static_cast<int>(*cost);
  options.max_concurrent_streams = static_cast<uint32_t>(std::min<int64_t>(*streams, UINT32_MAX));
  return {};
}

Status StoreFlags::SetCluster() {
  if (cluster_state_ != "new" && cluster_state_ != "existing") {
    return Invalid("initial-cluster-state", "expected new or existing, got " + Quote(cluster_state_));
  }
  options.joins_existing = cluster_state_ == "existing";
  const auto policy = store::ParseCompactionPolicy(compaction_mode_, compaction_retention_);
  if (!policy.ok()) return policy.error();
  options.auto_compaction = *policy;
  return {};
}

// embed/config.go and etcdmain's help: TLS 1.2 at least, and no suites where only TLS 1.3 is spoken.
Status StoreFlags::CheckTlsVersions() const {
  const auto known = [](const std::string& version) { return version == "TLS1.2" || version == "TLS1.3"; };
  if (!known(least_tls_version_))
    return Invalid("tls-min-version", "expected TLS1.2 or TLS1.3, got " + Quote(least_tls_version_));
  if (!latest_tls_version_.empty() && latest_tls_version_ != "TLS1.3") {
    return Invalid("tls-max-version", known(latest_tls_version_)
                                          ? "a limit of TLS1.2 is not supported"
                                          : "expected TLS1.3, got " + Quote(latest_tls_version_));
  }
  if (least_tls_version_ == "TLS1.3" && !cipher_suites_.empty()) {
    return Invalid("cipher-suites", "cannot be chosen when only TLS1.3 is allowed");
  }
  return {};
}

Status StoreFlags::ReadTls(runtime::Env& env, const std::string& prefix, const TlsFiles& files, bool wanted,
                           transport::TlsOptions* tls) {
  if (!wanted) return {};
  tls->cipher_suites = cipher_suites_;
  // One of TLS 1.3 by itself leaves TLS 1.2 without any.
  if (least_tls_version_ == "TLS1.3") tls->cipher_suites = {"TLS_AES_128_GCM_SHA256"};
  const bool nothing_given = files.certificate.empty() && files.key.empty() && files.ca.empty();
  if (files.automatic && nothing_given && !files.require_client_certificate) {
    const Result<wire::Credential> own = OwnCertificate(options.name, env.Wall(), own_certificate_life_);
    if (!own.ok()) return own.error();
    tls->mode = transport::TlsOptions::Mode::kTls;
    tls->certificate_pem = own->certificate_pem;
    tls->key_pem = own->key_pem;
    return {};
  }
  runtime::Disk& disk = env.disk();
  if (files.certificate.empty()) return Invalid(prefix + "cert-file", "required for https URLs");
  if (files.key.empty()) return Invalid(prefix + "key-file", "required for https URLs");
  tls->mode = transport::TlsOptions::Mode::kTls;
  // A CA alone asks for certificates too, as etcd has it (pkg/transport TLSInfo.ServerConfig).
  tls->require_client_certificate = files.require_client_certificate || !files.ca.empty();
  if (files.require_client_certificate && files.ca.empty()) {
    return Invalid(prefix + "client-cert-auth", "needs --" + prefix + "trusted-ca-file");
  }
  Status status = ReadInto(disk, prefix + "cert-file", files.certificate, &tls->certificate_pem);
  if (status.ok()) status = ReadInto(disk, prefix + "key-file", files.key, &tls->key_pem);
  if (status.ok()) status = ReadInto(disk, prefix + "trusted-ca-file", files.ca, &tls->ca_pem);
  if (files.revocations.empty() || !status.ok()) return status;
  const std::string flag = (prefix.empty() ? "client-" : prefix) + "crl-file";
  if (files.ca.empty()) return Invalid(flag, "needs --" + prefix + "trusted-ca-file");
  std::string revocations;
  status = ReadInto(disk, flag, files.revocations, &revocations);
  if (status.ok() && revocations.find("-----BEGIN X509 CRL-----") == std::string::npos) {
    return Invalid(flag, "expected a list in PEM, \"-----BEGIN X509 CRL-----\"");
  }
  tls->ca_pem += "\n" + revocations;
  return status;
}

Status StoreFlags::Complete(runtime::Env& env) {
  if (Status gates = CheckFeatureGates(feature_gates_); !gates.ok()) return Invalid("feature-gates", gates.message());
  Status status = SetTimes();
  if (status.ok()) status = SetSizes();
  if (status.ok()) status = SetUsers();
  if (status.ok()) status = SetCluster();
  if (status.ok()) status = CheckTlsVersions();
  options.wal_dir = fixtures::Absolute(options.wal_dir);  // the data folder remembers it
  if (options.wal_dir == fixtures::Absolute(options.data_dir)) options.wal_dir.clear();
  const bool client_tls =
      AnyHttps(options.listen_client_urls + options.listen_client_http_urls + options.listen_metrics_urls);
  const bool peer_tls = AnyHttps(options.listen_peer_urls + options.initial_cluster);
  options.certificate_users = client_.require_client_certificate;
  options.extensive_metrics = metrics_ == "extensive";
  if (status.ok()) status = ReadTls(env, "", client_, client_tls, &options.client_tls);
  if (status.ok()) status = ReadTls(env, "peer-", peer_, peer_tls, &options.peer_server_tls);
  // etcd's members show the same certificate when they dial, unless they have one for that.
  options.peer_client_tls = options.peer_server_tls;
  options.peer_client_tls.insecure = peer_.ca.empty();
  if (status.ok() && peer_tls && !peer_client_certificate_.empty()) {
    status = ReadInto(env.disk(), "peer-client-cert-file", peer_client_certificate_,
                      &options.peer_client_tls.certificate_pem);
    if (status.ok()) {
      status = ReadInto(env.disk(), "peer-client-key-file", peer_client_key_, &options.peer_client_tls.key_pem);
    }
  }
  return status;
}

}  // namespace kp::cli
