#include "reference/apiserver/options.h"

#include <gtest/gtest.h>

#include <map>

namespace kp::apiserver {
namespace {

class FilesOnly : public runtime::Disk {
 public:
  std::map<std::string, std::string> files;

  Result<std::string> ReadAll(const std::string& path) override {
    const auto it = files.find(path);
    if (it == files.end()) return Status(Code::kNotFound, "open " + path + ": no such file or directory");
    return it->second;
  }
  Result<std::unique_ptr<runtime::File>> Open(const std::string&, OpenMode) override { return Unused(); }
  void WriteAtomically(const std::string&, std::string, Completion<Status> done) override { done(Unused()); }
  Status Rename(const std::string&, const std::string&) override { return Unused(); }
  Status Remove(const std::string&) override { return Unused(); }
  Status MakeDirectories(const std::string&) override { return Unused(); }
  Result<std::vector<std::string>> List(const std::string&) override { return Unused(); }
  bool Exists(const std::string& path) override { return files.contains(path); }
  void SyncDirectory(const std::string&, Completion<Status> done) override { done(Unused()); }

 private:
  static Status Unused() { return Status(Code::kUnimplemented, "reads only"); }
};

CommandLine GoodLine() {
  CommandLine line;
  line.etcd_servers = {"http://10.0.0.5:2379", "http://10.0.0.6:2379"};
  line.issuer = "https://x";
  line.signing_key = "sa.key";
  return line;
}

FilesOnly GoodFiles() {
  FilesOnly disk;
  disk.files = {
      {"sa.key", "KEY"},      {"a.crt", "CERT"}, {"a.key", "KEY"}, {"empty", ""}, {"tokens", "t,u,1,\"a,b\"\n"},
      {"bad-tokens", "t,u\n"}};
  return disk;
}

TEST(Options, ReadsWhatItIsGiven) {
  CommandLine line = GoodLine();
  line.certificate = "a.crt";
  line.key = "a.key";
  line.token_file = "tokens";
  FilesOnly disk = GoodFiles();
  const auto options = ReadOptions(line, disk);
  ASSERT_TRUE(options.ok()) << options.status().message();
  EXPECT_EQ(options->store.endpoints, (std::vector<std::string>{"10.0.0.5:2379", "10.0.0.6:2379"}));
  EXPECT_EQ(options->tls.certificate_pem, "CERT");
  EXPECT_EQ(options->authentication.service_account_keys, std::vector<std::string>{"KEY"});
  EXPECT_EQ(options->authentication.tokens.at("t").groups,
            (std::vector<std::string>{"a", "b", "system:authenticated"}));
}

TEST(Options, ReadsWhoseTokensCount) {
  CommandLine line = GoodLine();
  line.tokens.issuer_url = "https://issuer";
  FilesOnly disk = GoodFiles();
  EXPECT_EQ(ReadOptions(line, disk).status().message(),
            "--oidc-client-id: --oidc-issuer-url and --oidc-client-id must be given together");
  line.tokens.client_id = "kubernetes";
  line.tokens.required_claims = {"team=red"};
  auto options = ReadOptions(line, disk);
  ASSERT_TRUE(options.ok()) << options.status().message();
  const api::Value& authenticator = options->authentication.issuers.authenticators.at(0);
  EXPECT_EQ(authenticator.At({"claimMappings", "username", "prefix"}), api::Value("https://issuer#"));
  EXPECT_EQ(authenticator["claimValidationRules"][0]["requiredValue"], api::Value("red"));

  line.tokens = {};
  line.tokens.config = "authentication.yaml";
  disk.files["authentication.yaml"] =
      "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\njwt: [{issuer: {url: https://a}}]\n"
      "anonymous: {enabled: true, conditions: [{path: /livez}]}\n";
  options = ReadOptions(line, disk);
  ASSERT_TRUE(options.ok()) << options.status().message();
  EXPECT_EQ(options->authentication.issuers.authenticators.size(), 1U);
  EXPECT_EQ(options->authentication.anonymous_paths, std::vector<std::string>{"/livez"});
}

TEST(Options, ReadsWhomProxiesSpeakFor) {
  CommandLine line = GoodLine();
  line.certificate = line.proxy_certificate = "a.crt";
  line.key = "a.key";
  line.proxies_ca = "a.crt";
  line.proxy.user = {"X-Remote-User"};
  FilesOnly disk = GoodFiles();
  EXPECT_EQ(ReadOptions(line, disk).status().message(),
            "--proxy-client-key-file: certificate and key must be given together");
  line.proxy_key = "a.key";
  const auto options = ReadOptions(line, disk);
  ASSERT_TRUE(options.ok()) << options.status().message();
  EXPECT_EQ(options->tls.proxy_ca_pem, "CERT");
  EXPECT_EQ(options->proxy_tls.certificate_pem, "CERT");
  EXPECT_EQ(options->authentication.proxy.user, line.proxy.user);
  line.proxy.groups = {" "};
  EXPECT_EQ(ReadOptions(line, disk).status().message(), "--requestheader-group-headers: a value is empty");
}

TEST(Options, ACertificateMayLieInAFolder) {
  CommandLine line = GoodLine();
  line.certificate_folder = "certs";
  FilesOnly disk = GoodFiles();
  disk.files["certs/apiserver.crt"] = "OF FOLDER";
  EXPECT_EQ(ReadOptions(line, disk).status().message(),
            "--tls-private-key-file: open certs/apiserver.key: no such file or directory");
  disk.files["certs/apiserver.key"] = "KEY";
  EXPECT_EQ(ReadOptions(line, disk)->tls.certificate_pem, "OF FOLDER");
  line.certificate = "a.crt";
  line.key = "a.key";
  EXPECT_EQ(ReadOptions(line, disk)->tls.certificate_pem, "CERT");
}

// Each flag that names a file, with all others that it needs.
TEST(Options, ReadsEachFileThatAFlagNames) {
  struct Case {
    const char* flag;
    std::string CommandLine::*path;
    std::function<std::string(const ServerOptions&)> content;
  };
  const Case cases[] = {
      {"etcd-cafile", &CommandLine::etcd_ca, [](const ServerOptions& o) { return o.store.tls.ca_pem; }},
      {"etcd-certfile", &CommandLine::etcd_certificate,
       [](const ServerOptions& o) { return o.store.tls.certificate_pem; }},
      {"etcd-keyfile", &CommandLine::etcd_key, [](const ServerOptions& o) { return o.store.tls.key_pem; }},
      {"tls-cert-file", &CommandLine::certificate, [](const ServerOptions& o) { return o.tls.certificate_pem; }},
      {"tls-private-key-file", &CommandLine::key, [](const ServerOptions& o) { return o.tls.key_pem; }},
      {"client-ca-file", &CommandLine::client_ca, [](const ServerOptions& o) { return o.tls.ca_pem; }},
      {"kubelet-certificate-authority", &CommandLine::kubelet_ca,
       [](const ServerOptions& o) { return o.kubelet_tls.ca_pem; }},
      {"kubelet-client-certificate", &CommandLine::kubelet_certificate,
       [](const ServerOptions& o) { return o.kubelet_tls.certificate_pem; }},
      {"kubelet-client-key", &CommandLine::kubelet_key, [](const ServerOptions& o) { return o.kubelet_tls.key_pem; }},
  };
  CommandLine line = GoodLine();
  line.etcd_servers = {"https://10.0.0.5:2379/"};
  FilesOnly disk = GoodFiles();
  for (const Case& c : cases) {
    line.*c.path = std::string(c.flag) + ".pem";
    disk.files[line.*c.path] = std::string("of ") + c.flag;
  }
  const auto options = ReadOptions(line, disk);
  ASSERT_TRUE(options.ok()) << options.status().message();
  EXPECT_EQ(options->store.tls.mode, transport::TlsOptions::Mode::kTls);
  EXPECT_EQ(options->store.endpoints, std::vector<std::string>{"10.0.0.5:2379"});
  for (const Case& c : cases) {
    EXPECT_EQ(c.content(*options), std::string("of ") + c.flag);
    FilesOnly fewer = disk;
    fewer.files.erase(line.*c.path);
    const Status status = ReadOptions(line, fewer).status();
    EXPECT_TRUE(status.message().starts_with("--" + std::string(c.flag) + ": open ")) << status.message();
  }
}

TEST(Options, FilesMayBeSavedByAnyEditor) {
  CommandLine line = GoodLine();
  line.token_file = "tokens";
  FilesOnly disk = GoodFiles();
  disk.files["tokens"] = "\xef\xbb\xbft,u,1\r\nv,w,2\r\n";
  const auto options = ReadOptions(line, disk);
  ASSERT_TRUE(options.ok()) << options.status().message();
  EXPECT_EQ(options->authentication.tokens.at("t").name, "u");
  EXPECT_EQ(options->authentication.tokens.at("v").uid, "2");
  disk.files["tokens"] = std::string("t\0,\0", 4);
  EXPECT_EQ(ReadOptions(line, disk).status().message(),
            "--token-auth-file: tokens: line 1 is not UTF-8: save the file as UTF-8");
}

TEST(Options, ReadsWhatIsRecorded) {
  CommandLine line = GoodLine();
  line.audit.log_path = "-";
  FilesOnly disk = GoodFiles();
  EXPECT_EQ(ReadOptions(line, disk)->audit.complaints,
            std::vector<std::string>{"nothing is recorded without --audit-policy-file"});
  line.audit.policy = "policy.yaml";
  disk.files["policy.yaml"] =
      "\xef\xbb\xbf"
      "apiVersion: audit.k8s.io/v1\r\nkind: Policy\r\nrules:\r\n- level: Metadata\r\n  user: [a]\r\n";
  const auto options = ReadOptions(line, disk);
  ASSERT_TRUE(options.ok()) << options.status().message();
  EXPECT_EQ(
      options->audit.complaints,
      std::vector<std::string>{R"(--audit-policy-file: policy.yaml: unknown field "rules[0].user" is passed over)"});
  EXPECT_EQ(options->audit.file->most_bytes, 100U * 1024 * 1024);
  disk.files["policy.yaml"] = "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{}]\n";
  EXPECT_EQ(ReadOptions(line, disk).status().message(),
            "--audit-policy-file: policy.yaml: rules[0].level: Required value");
  line.audit.policy.clear();
  line.audit.log_format = "xml";
  EXPECT_EQ(ReadOptions(line, disk).status().message(), "--audit-log-format: expected json or legacy, got \"xml\"");
  line.audit = {.webhook_config = "none"};
  EXPECT_EQ(ReadOptions(line, disk).status().message(),
            "--audit-webhook-config-file: open none: no such file or directory");
  line.audit.webhook_mode = "soon";
  EXPECT_EQ(ReadOptions(line, disk).status().message(),
            "--audit-webhook-mode: expected batch, blocking or blocking-strict, got \"soon\"");
}

TEST(Options, TakesAddressesAndRangesOver) {
  CommandLine line = GoodLine();
  line.bind_address = "10.1.0.1";
  line.secure_port = 7443;
  line.advertise_address = "192.0.2.1";
  line.service_range = "10.2.0.0/24";
  line.node_port_range = "31000-31010";
  line.max_in_flight = 0;
  line.audiences = {"a", "b"};
  line.anonymous = false;
  FilesOnly disk = GoodFiles();
  const auto options = ReadOptions(line, disk);
  ASSERT_TRUE(options.ok()) << options.status().message();
  EXPECT_EQ(options->address, "10.1.0.1:7443");
  EXPECT_EQ(options->advertise_address, "192.0.2.1");
  EXPECT_EQ(options->service_cidr, "10.2.0.0/24");
  EXPECT_EQ(options->node_port_first, 31000);
  EXPECT_EQ(options->node_port_last, 31010);
  EXPECT_EQ(options->max_requests_in_flight, 1U);
  EXPECT_EQ(options->authentication.issuer, "https://x");
  EXPECT_EQ(options->authentication.audiences, line.audiences);
  EXPECT_FALSE(options->authentication.anonymous);
  EXPECT_EQ(options->service_account_signing_key, "KEY");
  EXPECT_EQ(options->kubelet_tls.mode, transport::TlsOptions::Mode::kNone);
  EXPECT_EQ(options->store.tls.mode, transport::TlsOptions::Mode::kNone);
  line.node_port_range = "1-65535";
  EXPECT_TRUE(ReadOptions(line, disk).ok());
  for (const char* bad : {"0-5", "5-65536", "5", "a-b", "1-2-3"}) {
    line.node_port_range = bad;
    EXPECT_FALSE(ReadOptions(line, disk).ok()) << bad;
  }
}

// Source: kubernetes cmd/kube-apiserver/app/options, CompleteOptions.
TEST(Options, TakesKeysOfTokensAndAnyPort) {
  CommandLine line = GoodLine();
  FilesOnly disk = GoodFiles();
  line.service_account_keys = {"a.key", "a.crt"};
  EXPECT_EQ(ReadOptions(line, disk)->authentication.service_account_keys, (std::vector<std::string>{"KEY", "CERT"}))
      << "not the signing key as well";
  line.service_account_keys = {"none"};
  EXPECT_EQ(ReadOptions(line, disk).status().message(),
            "--service-account-key-file: open none: no such file or directory");
  line.service_account_keys.clear();
  for (const auto& [port, good] : {std::pair(-1, false), {0, true}, {65535, true}, {65536, false}}) {
    line.secure_port = port;
    EXPECT_EQ(ReadOptions(line, disk).ok(), good) << port;
  }
  line.secure_port = 0;
  line.kubelet_certificate = "a.crt";
  line.kubelet_key = "a.key";
  EXPECT_TRUE(ReadOptions(line, disk)->kubelet_tls.insecure) << "without an authority they are not checked";
  line.kubelet_ca = "a.crt";
  EXPECT_FALSE(ReadOptions(line, disk)->kubelet_tls.insecure);
}

TEST(Options, NamesTheFlagThatIsWrong) {
  struct Case {
    std::function<void(CommandLine&)> spoil;
    std::string message;
  };
  const Case cases[] = {
      {[](CommandLine& l) { l.etcd_servers.clear(); }, "--etcd-servers: at least one endpoint is needed"},
      {[](CommandLine& l) { l.etcd_servers = {"x"}; }, "--etcd-servers: expected http(s)://host:port, got \"x\""},
      {[](CommandLine& l) { l.etcd_servers.push_back("https://a:1"); },
       "--etcd-servers: http and https cannot be mixed"},
      {[](CommandLine& l) { l.issuer = ""; },
       "--service-account-issuer: an issuer of service account tokens is needed"},
      {[](CommandLine& l) { l.signing_key = ""; },
       "--service-account-signing-key-file: a key to sign service account tokens with is needed"},
      {[](CommandLine& l) { l.signing_key = "none"; },
       "--service-account-signing-key-file: open none: no such file or directory"},
      {[](CommandLine& l) { l.signing_key = "empty"; }, "--service-account-signing-key-file: empty is empty"},
      {[](CommandLine& l) { l.certificate = "a.crt"; },
       "--tls-private-key-file: certificate and key must be given together"},
      {[](CommandLine& l) { l.client_ca = "a.crt"; },
       "--client-ca-file: needs --tls-cert-file and --tls-private-key-file"},
      {[](CommandLine& l) { l.token_file = "bad-tokens"; },
       "--token-auth-file: line 1: expected token,user,uid[,groups]"},
      {[](CommandLine& l) { l.secure_port = 70000; }, "--secure-port: 70000 is not a port"},
      {[](CommandLine& l) { l.authorization_modes = {"ABAC"}; },
       "--authorization-mode: \"ABAC\" must be Node, RBAC, Webhook, AlwaysAllow or AlwaysDeny"},
      {[](CommandLine& l) { l.service_range = "10.0.0.0/8"; },
       "--service-cluster-ip-range: \"10.0.0.0/8\" is too large: the mask must be /12 or longer"},
      {[](CommandLine& l) { l.service_range = "10.0.0.0/16"; },
       "--service-cluster-ip-range: 10.0.0.0/16 holds the store's own address 10.0.0.5:2379"},
      {[](CommandLine& l) { l.service_range = "10.0.0"; },
       "--service-cluster-ip-range: \"10.0.0\" is not a CIDR range"},
      {[](CommandLine& l) { l.node_port_range = "9-1"; },
       "--service-node-port-range: expected FIRST-LAST, got \"9-1\""},
  };
  FilesOnly disk = GoodFiles();
  for (const Case& c : cases) {
    CommandLine line = GoodLine();
    c.spoil(line);
    EXPECT_EQ(ReadOptions(line, disk).status().message(), c.message);
  }
}

}  // namespace
}  // namespace kp::apiserver
