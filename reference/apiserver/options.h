// From the words of a command line to a server's options: files are read, ranges parsed, and what does
// not fit together is named.
#pragma once

#include <string>
#include <vector>

#include "reference/apiserver/access_flags.h"
#include "reference/apiserver/audit_flags.h"
#include "reference/apiserver/server.h"
#include "reference/apiserver/token_flags.h"
#include "reference/base/status.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

// Flags by upstream's names; files as paths.
struct CommandLine {
  std::vector<std::string> etcd_servers;
  std::string etcd_ca;
  std::string etcd_certificate;
  std::string etcd_key;
  std::string bind_address = "127.0.0.1";
  int secure_port = 6443;
  std::string advertise_address;
  std::string certificate;  // with `key` empty, too: those of `certificate_folder`
  std::string key;
  std::string certificate_folder;  // has apiserver.crt and apiserver.key; "": cleartext
  std::string client_ca;
  std::string kubelet_ca;
  std::string kubelet_certificate;
  std::string kubelet_key;
  std::vector<std::string> kubelet_address_types;  // empty: the server's own order
  // --proxy-client-*: this server as a proxy before the servers of other APIs.
  std::string proxy_certificate;
  std::string proxy_key;
  std::string proxies_ca;  // --requestheader-*: of proxies before this server
  ProxyHeaders proxy;
  std::string issuer;
  std::vector<std::string> service_account_keys;
  std::string signing_key;
  std::string keys_url;  // --service-account-jwks-uri
  std::vector<std::string> audiences;
  std::string service_range = "10.96.0.0/16";
  std::string node_port_range = "30000-32767";
  std::vector<std::string> authorization_modes = {"Node", "RBAC"};
  std::vector<std::string> enabled_plugins;
  std::vector<std::string> disabled_plugins;
  bool allow_privileged = true;
  std::string admission_configuration;
  std::string encryption_configuration;
  bool reload_encryption = false;
  std::string token_file;
  std::string password_file;
  TokenFlags tokens;
  AccessFlags access;
  AuditFlags audit;
  bool anonymous = true;
  bool bootstrap_tokens = false;
  int max_in_flight = 600;
  std::vector<std::string> emulated_version;
  std::vector<std::string> feature_gates;
};

// kInvalidArgument in one line: the flag and what is wrong with it.
Result<ServerOptions> ReadOptions(const CommandLine& line, runtime::Disk& disk);

}  // namespace kp::apiserver
