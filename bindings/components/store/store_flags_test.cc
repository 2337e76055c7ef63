#include "bindings/components/store/store_flags.h"

#include <gtest/gtest.h>

#include <map>

#include "fixtures/host/files/test_file.h"
#include "reference/base/strings.h"
#include "reference/runtime/sim/world.h"

namespace kp::cli {
namespace {

class StoreFlagsTest : public ::testing::Test {
 protected:
  // "" when the flags are good.
  std::string Parse(std::vector<std::string> arguments, const std::map<std::string, std::string>& environment = {}) {
    Flags flags;
    store_.AddTo(flags);
    arguments.insert(arguments.begin(), "store");
    std::vector<char*> argv;
    for (std::string& argument : arguments) argv.push_back(argument.data());
    Status status = flags.Parse(static_cast<int>(argv.size()), argv.data());
    if (status.ok()) {
      status = flags.ParseEnvironment("ETCD_", [&](const std::string& name) {
        const auto found = environment.find(name);
        return found == environment.end() ? nullptr : found->second.c_str();
      });
    }
    if (status.ok()) status = store_.ReadConfigFile();
    if (status.ok()) status = store_.Complete(env_);
    return status.message();
  }
  std::string ParseFile(const std::string& text, const std::vector<std::string>& more = {}) {
    const fixtures::TestFile file("store.yaml", text);
    const std::string& path = file.path();
    std::vector<std::string> arguments{"--config-file=" + path};
    arguments.insert(arguments.end(), more.begin(), more.end());
    std::string said = Parse(arguments, {{"ETCD_DATA_DIR", "/environment"}});
    return said.substr(0, 14) == "--config-file:" ? said.substr(said.find(path) + path.size()) : said;
  }

  runtime::sim::World world_{{.seed = 1}};
  runtime::Env& env_ = world_.Spawn("store", "10.0.0.1");
  StoreFlags store_;
};

TEST_F(StoreFlagsTest, EnvironmentIsEtcdsAndFlagsWin) {
  EXPECT_EQ(Parse({"--name=flag"}, {{"ETCD_NAME", "environment"},
                                    {"ETCD_DATA_DIR", "/d"},
                                    {"ETCD_INITIAL_CLUSTER_STATE", "existing"},
                                    {"ETCD_MAX_TXN_OPS", "7"}}),
            "");
  EXPECT_EQ(store_.options.name, "flag");
  EXPECT_EQ(store_.options.data_dir, "/d");
  EXPECT_TRUE(store_.options.joins_existing);
  EXPECT_EQ(store_.options.max_txn_ops, 7U);
  EXPECT_EQ(Parse({}, {{"ETCD_SNAPSHOT_COUNT", "many"}}), "--snapshot-count: expected a number, got \"many\"");
}

TEST_F(StoreFlagsTest, WhatMakesNoSenseIsNamed) {
  EXPECT_EQ(Parse({"--initial-cluster-state=old"}), "--initial-cluster-state: expected new or existing, got \"old\"");
  store_ = {};
  EXPECT_EQ(Parse({"--discovery=http://d"}), "--discovery: not supported");
  EXPECT_EQ(Parse({"--proxy=off"}), "");
  EXPECT_EQ(Parse({"--cors=https://h"}), "--cors: expected *, got \"https://h\"");
  store_ = {};
  EXPECT_EQ(Parse({"--auth-token=jwt"}), "--auth-token: expected simple, got \"jwt\"");
  store_ = {};
  EXPECT_EQ(Parse({"--bcrypt-cost=32"}), "--bcrypt-cost: must be 4 to 31, got 32");
  store_ = {};
  EXPECT_EQ(Parse({"--auto-compaction-mode=never", "--auto-compaction-retention=1"}),
            "--auto-compaction-mode: expected periodic or revision, got \"never\"");
  store_ = {};
  EXPECT_EQ(Parse({"--listen-client-urls=http://h:1,https://h:2"}), "--cert-file: required for https URLs");
  EXPECT_EQ(Parse({"--listen-client-urls=https://h:1", "--cert-file=/no", "--key-file=/no", "--client-cert-auth"}),
            "--client-cert-auth: needs --trusted-ca-file");
}

TEST_F(StoreFlagsTest, WhatProtectsIsSet) {
  EXPECT_EQ(Parse({"--listen-client-urls=https://h:1", "--auto-tls", "--cipher-suites=a,b", "--auth-token-ttl=60",
                   "--bcrypt-cost=4", "--host-whitelist=h", "--peer-cert-allowed-cn=member"}),
            "");
  EXPECT_EQ(store_.options.client_tls.mode, transport::TlsOptions::Mode::kTls);
  EXPECT_NE(store_.options.client_tls.certificate_pem, "");
  EXPECT_EQ(store_.options.client_tls.cipher_suites, (std::vector<std::string>{"a", "b"}));
  EXPECT_EQ(store_.options.auth_token_ttl, 60s);
  EXPECT_EQ(store_.options.bcrypt_cost, 4);
  EXPECT_EQ(store_.options.host_whitelist, std::vector<std::string>{"h"});
  EXPECT_EQ(store_.options.peer_allowed_names, std::vector<std::string>{"member"});
}

// The keys are those of etcd.conf.yml.sample.
TEST_F(StoreFlagsTest, ConfigFileStandsForAllFlags) {
  EXPECT_EQ(ParseFile("name: 'a'\nwal-dir:\nsnapshot-count: 10\nproxy: 'off'\nproxy-failure-wait: 5000\n"
                      "strict-reconfig-check: false\nforce-new-cluster: false\nlog-outputs: [stderr]\n"
                      "listen-client-urls: http://h:1,http://h:2\n",
                      {"--name=flag", "--max-txn-ops=7", "--ready-fd=5"}),
            "");
  EXPECT_EQ(store_.options.name, "a");
  EXPECT_EQ(store_.options.snapshot_count, 10U);
  EXPECT_FALSE(store_.options.strict_reconfig_check);
  EXPECT_EQ(store_.options.listen_client_urls, "http://h:1,http://h:2");
  EXPECT_EQ(store_.options.data_dir, "") << "as in etcd, the environment has no say";
  EXPECT_EQ(store_.options.max_txn_ops, 128U) << "nor have flags";
  EXPECT_EQ(store_.ready_fd, 5) << "but for those of the process";
}

TEST_F(StoreFlagsTest, ConfigFileHasSectionsForTls) {
  EXPECT_EQ(ParseFile("listen-client-urls: https://h:1\nclient-transport-security:\n  client-cert-auth: true\n"
                      "  cert-file: /no\n  key-file: /no\n"),
            "--client-cert-auth: needs --trusted-ca-file");
  store_ = {};
  EXPECT_EQ(ParseFile("listen-peer-urls: https://h:1\npeer-transport-security:\n  cert-file: /no\n"),
            "--peer-key-file: required for https URLs");
}

TEST_F(StoreFlagsTest, WhatIsWrongInTheConfigFileIsNamed) {
  EXPECT_EQ(ParseFile("nmae: a\nmax-txn-ops: 7\n"), "") << "as in etcd, it goes on";
  EXPECT_EQ(store_.unknown_keys, std::vector<std::string>{"nmae"});
  EXPECT_EQ(store_.options.max_txn_ops, 7U);
  store_ = {};
  EXPECT_EQ(ParseFile("discovery-config:\n  token: t\n"), ": discovery-config: not supported");
  store_ = {};
  EXPECT_EQ(ParseFile("snapshot-count: {a: 1}\n"), ": snapshot-count: expected a string, a number, true or false");
  store_ = {};
  EXPECT_EQ(ParseFile("- a\n"), ": expected keys and values, as in \"name: a\"");
  store_ = {};
  EXPECT_EQ(Parse({"--config-file=/no"}), "--config-file: cannot read /no");
}

// What etcd 3.7 ships as etcd.conf.yml.sample, its comments left out.
TEST_F(StoreFlagsTest, TheSampleFileOfEtcdIsTaken) {
  EXPECT_EQ(ParseFile(R"(name: 'default'
data-dir:
wal-dir:
snapshot-count: 10000
heartbeat-interval: 100
election-timeout: 1000
quota-backend-bytes: 0
listen-peer-urls: http://localhost:2380
listen-client-urls: http://localhost:2379
max-snapshots: 5
max-wals: 5
cors:
initial-advertise-peer-urls: http://localhost:2380
advertise-client-urls: http://localhost:2379
discovery:
discovery-fallback: 'proxy'
discovery-proxy:
discovery-srv:
initial-cluster:
initial-cluster-token: 'etcd-cluster'
initial-cluster-state: 'new'
strict-reconfig-check: false
enable-pprof: true
proxy: 'off'
proxy-failure-wait: 5000
client-transport-security:
  cert-file:
  client-cert-auth: false
  auto-tls: false
peer-transport-security:
  client-cert-auth: false
  allowed-cn:
  allowed-hostname:
self-signed-cert-validity: 1
log-level: debug
logger: zap
log-outputs: [stderr]
force-new-cluster: false
auto-compaction-mode: periodic
auto-compaction-retention: "1"
cipher-suites: [
  TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
  TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
]
tls-min-version: 'TLS1.2'
tls-max-version: 'TLS1.3'
)"),
            "");
  EXPECT_TRUE(store_.unknown_keys.empty());
}

TEST_F(StoreFlagsTest, DurationsInTheConfigFileMayBeNanoseconds) {
  EXPECT_EQ(ParseFile("experimental-watch-progress-notify-interval: 600000000000\n"), "");
  EXPECT_EQ(store_.options.watch_progress_notify_interval, 10min);
  store_ = {};
  EXPECT_EQ(ParseFile("watch-progress-notify-interval: 5s\n"), "");
  EXPECT_EQ(store_.options.watch_progress_notify_interval, 5s);
}

TEST_F(StoreFlagsTest, PeersOfTheConfigFileAreNamedInTheirSection) {
  EXPECT_EQ(ParseFile("peer-transport-security:\n  allowed-cn: [a, b]\n"), "");
  EXPECT_EQ(store_.options.peer_allowed_names, (std::vector<std::string>{"a", "b"}));
  store_ = {};
  EXPECT_EQ(ParseFile("client-transport-security:\n  allowed-hostname: [h]\n"),
            ": --client-cert-allowed-hostname: not supported");
}

TEST_F(StoreFlagsTest, AnEmptyVariableIsNone) {
  EXPECT_EQ(Parse({}, {{"ETCD_INITIAL_CLUSTER_STATE", ""}, {"ETCD_QUOTA_BACKEND_BYTES", ""}}), "");
}

TEST_F(StoreFlagsTest, BooleansAndDashesAreThoseOfGo) {
  EXPECT_EQ(Parse({"-name", "one", "-pre-vote=F", "--strict-reconfig-check=0", "--enable-pprof=T"}), "");
  EXPECT_EQ(store_.options.name, "one");
  EXPECT_FALSE(store_.options.pre_vote);
  EXPECT_FALSE(store_.options.strict_reconfig_check);
  EXPECT_EQ(Parse({"--pre-vote=no"}), "--pre-vote: expected true or false, got \"no\"");
  EXPECT_EQ(Parse({"--enable-pprof=no"}), "--enable-pprof: expected true or false, got \"no\"");
}

TEST_F(StoreFlagsTest, VersionsOfTlsAreLimited) {
  EXPECT_EQ(Parse({"--listen-client-urls=https://h:1", "--auto-tls", "--tls-min-version=TLS1.3"}), "");
  EXPECT_EQ(store_.options.client_tls.cipher_suites, std::vector<std::string>{"TLS_AES_128_GCM_SHA256"});
  EXPECT_EQ(Parse({"--cipher-suites=a"}), "--cipher-suites: cannot be chosen when only TLS1.3 is allowed");
  EXPECT_EQ(Parse({"--tls-min-version=TLS1.1"}), "--tls-min-version: expected TLS1.2 or TLS1.3, got \"TLS1.1\"");
}

TEST_F(StoreFlagsTest, FeatureGatesAreThoseOfEtcd) {
  EXPECT_EQ(Parse({"--feature-gates=InitialCorruptCheck=true,LeaseCheckpoint=false"}), "");
  EXPECT_EQ(Parse({"--feature-gates=LeaseCheckpoint=true"}), "--feature-gates: LeaseCheckpoint: not supported");
  EXPECT_EQ(Parse({"--feature-gates=Other=true"}), "--feature-gates: unrecognized feature gate: Other");
  EXPECT_EQ(Parse({"--feature-gates=InitialCorruptCheck"}),
            "--feature-gates: expected NAME=true or NAME=false, got \"InitialCorruptCheck\"");
}

// All that etcd 3.4 to 3.7 registers with BoolVar (etcdmain/config.go, embed/config.go). Bare, it is true, and what
// follows is a flag of its own.
TEST_F(StoreFlagsTest, ABooleanTakesNoFollowingArgument) {
  for (const char* name : {"debug",
                           "discovery-insecure-skip-tls-verify",
                           "discovery-insecure-transport",
                           "enable-distributed-tracing",
                           "enable-grpc-gateway",
                           "enable-log-rotation",
                           "enable-pprof",
                           "enable-v2",
                           "experimental-compact-hash-check-enabled",
                           "experimental-enable-distributed-tracing",
                           "experimental-initial-corrupt-check",
                           "experimental-memory-mlock",
                           "experimental-peer-skip-client-san-verification",
                           "experimental-stop-grpc-service-on-defrag",
                           "experimental-txn-mode-write-with-shared-buffer",
                           "force-new-cluster",
                           "initial-election-tick-advance",
                           "memory-mlock",
                           "next-cluster-version-compatible",
                           "peer-skip-client-san-verification",
                           "pre-vote",
                           "socket-reuse-address",
                           "socket-reuse-port",
                           "strict-reconfig-check"}) {
    store_ = {};
    EXPECT_EQ(Parse({"--" + std::string(name), "--max-txn-ops=7"}), "") << name;
    EXPECT_EQ(store_.options.max_txn_ops, 7U) << name;
  }
}

TEST_F(StoreFlagsTest, NegativeQuotaIsNone) {
  EXPECT_EQ(Parse({"--quota-backend-bytes=-1"}), "");
  EXPECT_EQ(store_.options.quota_bytes, INT64_MAX);
}

// The manifest that ships is one that starts, but for its files.
TEST(StoreManifest, ItsFlagsAreFlags) {
  std::ifstream file("fixtures/manifests/store.yaml");
  ASSERT_TRUE(file.good());
  std::vector<std::string> arguments{"store"};
  for (std::string line; std::getline(file, line);) {
    std::string_view text = Trim(line);
    if (ConsumePrefix(text, "- --")) arguments.push_back("--" + std::string(text));
  }
  EXPECT_GT(arguments.size(), 15U);
  StoreFlags store;
  Flags flags;
  store.AddTo(flags);
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  EXPECT_EQ(flags.Parse(static_cast<int>(argv.size()), argv.data()).message(), "");
  EXPECT_EQ(store.options.listen_metrics_urls, "http://127.0.0.1:2381");
}

// cmd/kubeadm/app/phases/etcd/local.go of Kubernetes 1.37, getEtcdCommand.
TEST(StoreManifest, ThatOfKubeadmIsTaken) {
  std::string pki = "/etc/kubernetes/pki/etcd/";
  std::vector<std::string> arguments{"store",
                                     "--advertise-client-urls=https://10.0.0.1:2379",
                                     "--cert-file=" + pki + "server.crt",
                                     "--client-cert-auth=true",
                                     "--data-dir=/var/lib/etcd",
                                     "--feature-gates=InitialCorruptCheck=true",
                                     "--initial-advertise-peer-urls=https://10.0.0.1:2380",
                                     "--initial-cluster=one=https://10.0.0.1:2380",
                                     "--key-file=" + pki + "server.key",
                                     "--listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379",
                                     "--listen-metrics-urls=http://127.0.0.1:2381",
                                     "--listen-peer-urls=https://10.0.0.1:2380",
                                     "--name=one",
                                     "--peer-cert-file=" + pki + "peer.crt",
                                     "--peer-client-cert-auth=true",
                                     "--peer-key-file=" + pki + "peer.key",
                                     "--peer-trusted-ca-file=" + pki + "ca.crt",
                                     "--snapshot-count=10000",
                                     "--trusted-ca-file=" + pki + "ca.crt",
                                     "--watch-progress-notify-interval=5s"};
  StoreFlags store;
  Flags flags;
  store.AddTo(flags);
  std::vector<char*> argv;
  for (std::string& argument : arguments) argv.push_back(argument.data());
  EXPECT_EQ(flags.Parse(static_cast<int>(argv.size()), argv.data()).message(), "");
  runtime::sim::World world{{.seed = 1}};
  EXPECT_EQ(store.Complete(world.Spawn("store", "10.0.0.1")).message().substr(0, 12), "--cert-file:")
      << "all but its files are there";
  EXPECT_EQ(store.options.watch_progress_notify_interval, 5s);
}

}  // namespace
}  // namespace kp::cli
