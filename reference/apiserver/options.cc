#include "reference/apiserver/options.h"

#include <algorithm>

#include "reference/api/codecs/plain_text.h"
#include "reference/apiserver/addresses/service_ranges.h"
#include "reference/apiserver/kinds/feature_gates.h"
#include "reference/base/emulated_version.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

namespace {

Status Wrong(std::string_view flag, std::string_view what) {
  return Status(Code::kInvalidArgument, "--" + std::string(flag) + ": " + std::string(what));
}

// Reads `path` into `content` unless the flag was not given.
Status ReadFile(runtime::Disk& disk, std::string_view flag, const std::string& path, std::string& content) {
  if (path.empty()) return Status::Ok();
  Result<std::string> text = api::PemText(disk.ReadAll(path), path);
  if (!text.ok()) return Wrong(flag, text.status().message());
  if (Trim(*text).empty()) return Wrong(flag, path + " is empty");
  content = std::move(*text);
  return Status::Ok();
}

Status ReadStore(const CommandLine& line, runtime::Disk& disk, client::EtcdClientOptions& store) {
  if (line.etcd_servers.empty()) return Wrong("etcd-servers", "at least one endpoint is needed");
  bool tls = false;
  for (std::string_view server : line.etcd_servers) {
    const bool https = ConsumePrefix(server, "https://");
    if (!https) ConsumePrefix(server, "http://");
    while (server.ends_with('/')) server.remove_suffix(1);
    if (server.empty() || server.find(':') == std::string_view::npos) {
      return Wrong("etcd-servers", "expected http(s)://host:port, got " + Quote(server));
    }
    if (!store.endpoints.empty() && https != tls) return Wrong("etcd-servers", "http and https cannot be mixed");
    tls = https;
    store.endpoints.emplace_back(server);
  }
  if (!tls) return Status::Ok();
  store.tls.mode = transport::TlsOptions::Mode::kTls;
  if (Status s = ReadFile(disk, "etcd-cafile", line.etcd_ca, store.tls.ca_pem); !s.ok()) return s;
  if (Status s = ReadFile(disk, "etcd-certfile", line.etcd_certificate, store.tls.certificate_pem); !s.ok()) return s;
  return ReadFile(disk, "etcd-keyfile", line.etcd_key, store.tls.key_pem);
}

Status ReadTls(CommandLine line, runtime::Disk& disk, transport::TlsOptions& tls) {
  if (line.certificate.empty() != line.key.empty()) {
    return Wrong(line.certificate.empty() ? "tls-cert-file" : "tls-private-key-file",
                 "certificate and key must be given together");
  }
  if (line.certificate.empty() && !line.certificate_folder.empty()) {
    line.certificate = line.certificate_folder + "/apiserver.crt";
    line.key = line.certificate_folder + "/apiserver.key";
  }
  if (line.certificate.empty()) {
    if (!line.client_ca.empty()) return Wrong("client-ca-file", "needs --tls-cert-file and --tls-private-key-file");
    return Status::Ok();
  }
  tls.mode = transport::TlsOptions::Mode::kTls;
  tls.alpn = {"h2", "http/1.1"};
  if (Status s = ReadFile(disk, "tls-cert-file", line.certificate, tls.certificate_pem); !s.ok()) return s;
  if (Status s = ReadFile(disk, "tls-private-key-file", line.key, tls.key_pem); !s.ok()) return s;
  if (Status s = ReadFile(disk, "requestheader-client-ca-file", line.proxies_ca, tls.proxy_ca_pem); !s.ok()) return s;
  return ReadFile(disk, "client-ca-file", line.client_ca, tls.ca_pem);
}

// Source: RequestHeaderAuthenticationOptions.Validate, k8s.io/apiserver v0.37.3 pkg/server/options/authentication.go.
Status ReadProxies(const CommandLine& line, runtime::Disk& disk, ServerOptions& options) {
  const std::pair<const char*, const std::vector<std::string>*> lists[] = {
      {"requestheader-username-headers", &line.proxy.user},
      {"requestheader-uid-headers", &line.proxy.uid},
      {"requestheader-group-headers", &line.proxy.groups},
      {"requestheader-extra-headers-prefix", &line.proxy.extra_prefixes},
      {"requestheader-allowed-names", &line.proxy.allowed_names}};
  for (const auto& [flag, values] : lists) {
    for (const std::string& value : *values) {
      if (Trim(value).empty()) return Wrong(flag, "a value is empty");
    }
  }
  options.authentication.proxy = line.proxy;
  if (line.proxy_certificate.empty() != line.proxy_key.empty()) {
    return Wrong(line.proxy_certificate.empty() ? "proxy-client-cert-file" : "proxy-client-key-file",
                 "certificate and key must be given together");
  }
  options.proxy_tls.mode = transport::TlsOptions::Mode::kTls;
  Status read = ReadFile(disk, "proxy-client-cert-file", line.proxy_certificate, options.proxy_tls.certificate_pem);
  if (read.ok()) read = ReadFile(disk, "proxy-client-key-file", line.proxy_key, options.proxy_tls.key_pem);
  return read;
}

Status ReadKubeletClient(const CommandLine& line, runtime::Disk& disk, transport::TlsOptions& tls) {
  if (line.kubelet_certificate.empty() && line.kubelet_key.empty()) return Status::Ok();
  tls.mode = transport::TlsOptions::Mode::kTls;
  tls.insecure = line.kubelet_ca.empty();  // as upstream
  if (Status s = ReadFile(disk, "kubelet-certificate-authority", line.kubelet_ca, tls.ca_pem); !s.ok()) return s;
  if (Status s = ReadFile(disk, "kubelet-client-certificate", line.kubelet_certificate, tls.certificate_pem); !s.ok()) {
    return s;
  }
  return ReadFile(disk, "kubelet-client-key", line.kubelet_key, tls.key_pem);
}

using Users = std::map<std::string, User>;

Status ReadUsers(runtime::Disk& disk, const char* flag, const std::string& path,
                 Result<Users> (*parse)(std::string_view), Users& users) {
  if (path.empty()) return Status::Ok();
  std::string text;
  if (Status s = ReadFile(disk, flag, path, text); !s.ok()) return s;
  const Result<std::string> plain = api::PlainText(text, path);
  Result<Users> parsed = plain.ok() ? parse(*plain) : plain.status();
  if (!parsed.ok()) return Wrong(flag, parsed.status().message());
  users = std::move(*parsed);
  return Status::Ok();
}

Status ReadAuthentication(const CommandLine& line, runtime::Disk& disk, ServerOptions& options) {
  AuthenticationOptions& authentication = options.authentication;
  if (line.issuer.empty()) return Wrong("service-account-issuer", "an issuer of service account tokens is needed");
  if (line.signing_key.empty()) {
    return Wrong("service-account-signing-key-file", "a key to sign service account tokens with is needed");
  }
  if (!line.keys_url.empty() && !line.keys_url.starts_with("https://")) {
    return Wrong("service-account-jwks-uri", "expected https://..., got " + Quote(line.keys_url));
  }
  options.service_account_keys_url = line.keys_url;
  authentication.issuer = line.issuer;
  authentication.audiences = line.audiences;
  authentication.anonymous = line.anonymous;
  authentication.bootstrap_tokens = line.bootstrap_tokens;
  for (const std::string& path : line.service_account_keys) {
    std::string pem;
    if (Status s = ReadFile(disk, "service-account-key-file", path, pem); !s.ok()) return s;
    authentication.service_account_keys.push_back(std::move(pem));
  }
  if (Status s =
          ReadFile(disk, "service-account-signing-key-file", line.signing_key, options.service_account_signing_key);
      !s.ok()) {
    return s;
  }
  // As upstream: the signing key verifies, too, when nothing else is named.
  if (authentication.service_account_keys.empty() && !options.service_account_signing_key.empty()) {
    authentication.service_account_keys.push_back(options.service_account_signing_key);
  }
  if (Status s = ReadTokenFlags(line.tokens, disk, authentication); !s.ok()) return s;
  if (Status s = ReadUsers(disk, "token-auth-file", line.token_file, ParseTokenFile, authentication.tokens); !s.ok()) {
    return s;
  }
  return ReadUsers(disk, "basic-auth-file", line.password_file, ParsePasswordFile, authentication.passwords);
}

Status ReadRanges(const CommandLine& line, ServerOptions& options) {
  const Result<std::vector<api::Cidr>> ranges = ParseServiceRanges(line.service_range);
  if (!ranges.ok()) return Wrong("service-cluster-ip-range", ranges.status().message());
  options.service_cidr = line.service_range;
  for (const std::string& endpoint : options.store.endpoints) {
    const std::optional<api::Ip> store = api::ParseHostIp(endpoint);
    if (store && std::ranges::any_of(*ranges, [&](const api::Cidr& range) { return range.Contains(*store); })) {
      return Wrong("service-cluster-ip-range", line.service_range + " holds the store's own address " + endpoint);
    }
  }
  const std::vector<std::string_view> ports = Split(line.node_port_range, '-');
  const auto first = ParseInt(ports[0]);
  const auto last = ports.size() == 2 ? ParseInt(ports[1]) : std::nullopt;
  if (!first || !last || *first < 1 || *last > 65535 || *first > *last) {
    return Wrong("service-node-port-range", "expected FIRST-LAST, got " + Quote(line.node_port_range));
  }
  options.node_port_first = static_cast<int>(*first);
  options.node_port_last = static_cast<int>(*last);
  return Status::Ok();
}

}  // namespace

Result<ServerOptions> ReadOptions(const CommandLine& line, runtime::Disk& disk) {
  ServerOptions options;
  if (line.secure_port < 0 || line.secure_port > 65535) {
    return Wrong("secure-port", std::to_string(line.secure_port) + " is not a port");
  }
  options.address = line.bind_address + ":" + std::to_string(line.secure_port);
  options.advertise_address = line.advertise_address;
  for (const std::string& mode : line.authorization_modes) {
    if (mode != "RBAC" && mode != "Node" && mode != "AlwaysAllow" && mode != "AlwaysDeny" && mode != "Webhook") {
      return Wrong("authorization-mode", Quote(mode) + " must be Node, RBAC, Webhook, AlwaysAllow or AlwaysDeny");
    }
  }
  if (Status s = ReadAccessFlags(line.access, line.authorization_modes, disk, options.authorization); !s.ok()) return s;
  const Result<int> release = EmulatedRelease(line.emulated_version);
  if (!release.ok()) return release.status();
  options.release = *release;
  const Result<FeatureGates> gates = ParseFeatureGates(line.feature_gates);
  if (!gates.ok()) return gates.status();
  options.admission.feature_gates = gates->enabled;
  options.max_requests_in_flight = static_cast<size_t>(std::max(1, line.max_in_flight));
  if (Status s = ReadStore(line, disk, options.store); !s.ok()) return s;
  if (Status s = ReadTls(line, disk, options.tls); !s.ok()) return s;
  if (Status s = ReadKubeletClient(line, disk, options.kubelet_tls); !s.ok()) return s;
  if (Status s = ReadProxies(line, disk, options); !s.ok()) return s;
  if (Status s = ReadAuthentication(line, disk, options); !s.ok()) return s;
  if (Status s = ReadRanges(line, options); !s.ok()) return s;
  if (!line.encryption_configuration.empty()) {
    const auto encryption = ReadEncryption(line.encryption_configuration, disk);
    if (!encryption.ok()) return Wrong("encryption-provider-config", encryption.status().message());
    options.encryption = {*encryption, line.reload_encryption ? line.encryption_configuration : ""};
  }
  if (Status s = ReadAuditFlags(line.audit, disk, options.audit); !s.ok()) return s;
  if (!line.kubelet_address_types.empty()) options.kubelet_address_types = line.kubelet_address_types;
  options.admission.disabled = line.disabled_plugins;
  options.admission.allow_privileged = line.allow_privileged;
  if (!line.admission_configuration.empty()) {
    const Status s = options.admission.ReadConfiguration(line.admission_configuration, disk);
    if (!s.ok()) return Wrong("admission-control-config-file", s.message());
  }
  return options;
}

}  // namespace kp::apiserver
