// kubeproof tool component apiserver: upstream's flag names, where they mean something here.
#include <cstdio>
#include <string>
#include <vector>

#include "bindings/cli/envtest/apiserver_other_flags.h"
#include "bindings/cli/envtest/serving_certificate.h"
#include "bindings/cli/envtest/upstream_help.h"
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "bindings/components/audit_flags.h"
#include "fixtures/host/environment/user_network.h"
#include "reference/apiserver/admission/plugin_names.h"
#include "reference/apiserver/kinds/feature_gates.h"
#include "reference/apiserver/options.h"
#include "reference/apiserver/server.h"
#include "reference/base/architecture.h"
#include "reference/base/strings.h"
#include "reference/containers/network/network_visit.h"
#include "reference/runtime/joined_files.h"
#include "reference/runtime/posix/heap.h"
#include "reference/runtime/posix/holding_env.h"
#include "reference/runtime/posix/signals.h"

namespace kp::cli {
namespace {

// `issuers`: the first one issues.
void AddTokenFlags(Flags& flags, apiserver::TokenFlags& tokens) {
  flags.Text("oidc-issuer-url", &tokens.issuer_url);
  flags.Text("oidc-client-id", &tokens.client_id);
  flags.Text("oidc-username-claim", &tokens.username_claim);
  flags.Text("oidc-username-prefix", &tokens.username_prefix);
  flags.Text("oidc-groups-claim", &tokens.groups_claim);
  flags.Text("oidc-groups-prefix", &tokens.groups_prefix);
  flags.List("oidc-required-claim", &tokens.required_claims);
  flags.Text("oidc-ca-file", &tokens.issuer_ca);
  flags.Text("authentication-config", &tokens.config);
  flags.Text("authentication-token-webhook-config-file", &tokens.webhook_config);
  flags.Text("authentication-token-webhook-version", &tokens.webhook_version);
  flags.Text("authentication-token-webhook-cache-ttl", &tokens.webhook_kept);
}

void AddAccessFlags(Flags& flags, apiserver::AccessFlags& access) {
  flags.Text("authorization-config", &access.config);
  flags.Text("authorization-webhook-config-file", &access.webhook_config);
  flags.Text("authorization-webhook-version", &access.webhook_version);
  flags.Text("authorization-webhook-cache-authorized-ttl", &access.allowed_kept);
  flags.Text("authorization-webhook-cache-unauthorized-ttl", &access.denied_kept);
}

// A test suite that turns a feature off, or an admission plugin on, could pass on a server that does neither.
Status CheckSettingsOfSuite(const Flags& flags, const apiserver::CommandLine& line, std::vector<std::string> settings) {
  if (const auto gates = apiserver::ParseFeatureGates(line.feature_gates); gates.ok())
    settings.insert(settings.end(), gates->unsupported.begin(), gates->unsupported.end());
  std::erase_if(settings, [](const std::string& each) { return ParseBool(Trim(Split(each, '=').back())) != false; });
  if (const auto missing = apiserver::MissingPlugins(line.enabled_plugins); missing.ok())
    settings.insert(settings.end(), missing->begin(), missing->end());
  if (std::ranges::count(flags.ignored(), "admission-control") > 0) settings.emplace_back("--admission-control");
  if (settings.empty()) return Status::Ok();
  return {Code::kInvalidArgument,
          "this API server does not support " + Join(settings, ", ") + "; such a suite needs the stock kube-apiserver"};
}

// These are not errors, because most command lines use them to enable what this server has anyway.
void WarnOfIgnoredApiFlags(const Flags& flags, const apiserver::CommandLine& line) {
  const Result<apiserver::FeatureGates> gates = apiserver::ParseFeatureGates(line.feature_gates);
  if (gates.ok() && !gates->unsupported.empty()) {
    (void)Complain("tool component apiserver",
                   "warning: --feature-gates has no effect for " + Join(gates->unsupported, ", "), kPass);
  }
  for (const std::string name : {"runtime-config", "admission-control"}) {
    if (!flags.Given(name)) continue;
    (void)Complain("tool component apiserver",
                   "warning: --" + name + " has no effect, so the API may differ from what you asked for", kPass);
  }
}

void AddFlags(Flags& flags, apiserver::CommandLine& line, std::vector<std::string>& issuers) {
  AddOtherApiserverFlags(flags);  // first: a later definition of a flag replaces an earlier one
  AddTokenFlags(flags, line.tokens);
  AddAccessFlags(flags, line.access);
  AddAuditFlags(flags, line.audit);
  flags.List("etcd-servers", &line.etcd_servers);
  flags.Text("etcd-cafile", &line.etcd_ca);
  flags.Text("etcd-certfile", &line.etcd_certificate);
  flags.Text("etcd-keyfile", &line.etcd_key);
  flags.Text("bind-address", &line.bind_address);
  flags.Integer("secure-port", &line.secure_port);
  flags.Text("advertise-address", &line.advertise_address);
  flags.Text("tls-cert-file", &line.certificate);
  flags.Text("tls-private-key-file", &line.key);
  flags.Text("cert-dir", &line.certificate_folder);
  flags.Text("client-ca-file", &line.client_ca);
  flags.Text("kubelet-certificate-authority", &line.kubelet_ca);
  flags.Text("kubelet-client-certificate", &line.kubelet_certificate);
  flags.Text("kubelet-client-key", &line.kubelet_key);
  flags.List("kubelet-preferred-address-types", &line.kubelet_address_types);
  flags.Text("proxy-client-cert-file", &line.proxy_certificate);
  flags.Text("proxy-client-key-file", &line.proxy_key);
  flags.Text("requestheader-client-ca-file", &line.proxies_ca);
  flags.List("requestheader-allowed-names", &line.proxy.allowed_names);
  flags.List("requestheader-username-headers", &line.proxy.user);
  flags.List("requestheader-uid-headers", &line.proxy.uid);
  flags.List("requestheader-group-headers", &line.proxy.groups);
  flags.List("requestheader-extra-headers-prefix", &line.proxy.extra_prefixes);
  flags.List("service-account-issuer", &issuers);
  flags.List("service-account-key-file", &line.service_account_keys);
  flags.Text("service-account-signing-key-file", &line.signing_key);
  flags.Text("service-account-jwks-uri", &line.keys_url);
  flags.List("api-audiences", &line.audiences);
  flags.Text("service-cluster-ip-range", &line.service_range);
  flags.Text("service-node-port-range", &line.node_port_range);
  flags.List("authorization-mode", &line.authorization_modes);
  flags.Boolean("allow-privileged", &line.allow_privileged);
  flags.List("enable-admission-plugins", &line.enabled_plugins);
  flags.List("disable-admission-plugins", &line.disabled_plugins);
  flags.Text("admission-control-config-file", &line.admission_configuration);
  flags.Text("encryption-provider-config", &line.encryption_configuration);
  flags.Boolean("encryption-provider-config-automatic-reload", &line.reload_encryption);
  flags.Text("token-auth-file", &line.token_file);
  flags.Text("basic-auth-file", &line.password_file);
  flags.Boolean("anonymous-auth", &line.anonymous);
  flags.Boolean("enable-bootstrap-token-auth", &line.bootstrap_tokens);
  flags.Integer("max-requests-inflight", &line.max_in_flight);
  flags.List("emulated-version", &line.emulated_version);
  flags.List("feature-gates", &line.feature_gates);
}

Status CheckPlugins(runtime::Env& env, const std::vector<std::string>& enabled) {
  const Result<std::vector<std::string>> missing = apiserver::MissingPlugins(enabled);
  if (!missing.ok()) return {missing.status().code(), "--enable-admission-plugins: " + missing.status().message()};
  for (const std::string& name : *missing) {
    env.Log(runtime::Severity::kWarning, "apiserver", "the admission plugin " + name + " has no effect here");
  }
  return Status::Ok();
}

// Where pods are that have no way to the machine's own network.
Status ListenIn(const std::string& network, apiserver::Server& server, const std::string& advertised) {
  if (network.empty()) return Status::Ok();
  const std::string own = server.Address();
  const containers::NetworkVisit visit(network);
  return visit.status().ok() ? server.ListenAlso(advertised + own.substr(own.rfind(':'))) : visit.status();
}

// Pods are in that network, and so are the kubelets in the /24 of the advertised address. In the machine's own network,
// their addresses may belong to another cluster.
void DialIn(const std::string& network, const std::string& advertised, apiserver::ServerOptions& options) {
  options.visit_pods = [network](const runtime::Task& task) {
    const containers::NetworkVisit visit(network);
    task();
  };
  const std::string nodes = advertised.substr(0, advertised.rfind('.')) + ".";
  options.visit_kubelet = [nodes, visit = options.visit_pods](const std::string& address, const runtime::Task& task) {
    address.starts_with(nodes) && !address.starts_with("127.") ? visit(task) : task();
  };
}

}  // namespace

// By the name "kube-apiserver" it prints its help as that one does.
int RunApiserver(int argc, char** argv) {
  ProcessFlags process{.name = "apiserver"};
  apiserver::CommandLine line;
  Flags flags;
  process.AddTo(flags);
  std::vector<std::string> issuers;
  AddFlags(flags, line, issuers);
  std::string network;
  flags.Text("network-namespace", &network);
  std::vector<std::string> apis;
  flags.List("runtime-config", &apis);
  if (argv[0] == kKubeApiserver && WantsHelp(argc, argv)) {
    std::printf("%s", UpstreamHelp(kKubeApiserver, flags, "tool component apiserver").c_str());
    return kPass;
  }
  if (Status status = flags.Parse(argc, argv); !status.ok())
    return Complain("tool component apiserver", status.message(), kUsage);
  const Status supported = argv[0] == kKubeApiserver ? CheckSettingsOfSuite(flags, line, apis) : Status::Ok();
  if (!supported.ok()) return Complain("tool component apiserver", supported.message(), kUsage);
  WarnOfIgnoredApiFlags(flags, line);
  if (!issuers.empty()) line.issuer = issuers.front();
  if (!network.empty() && line.advertise_address.empty()) {
    return Complain("tool component apiserver",
                    "--network-namespace needs --advertise-address: the address to listen at in that network", kUsage);
  }
  if (process.die_with_parent) runtime::posix::DieWithParent();
  TakeAllDescriptors();
  runtime::posix::HoldingEnv env(PosixOptionsOf(process), 300ms);
  if (Status known = CheckPlugins(env, line.enabled_plugins); !known.ok()) {
    return Complain("tool component apiserver", known.message(), kUsage);
  }
  if (Status made = MakeServingCertificate(line, env.Wall()); !made.ok()) {
    return Complain("tool component apiserver", "--cert-dir: " + made.message(), kEnvironment);
  }
  if (!line.tokens.issuer_url.empty() || !line.tokens.config.empty()) {
    const Result<std::string> known = runtime::ReadFileOrFolder(env.disk(), fixtures::Authorities(env.disk()));
    if (known.ok()) line.tokens.authorities = *known;
  }
  Result<apiserver::ServerOptions> options = apiserver::ReadOptions(line, env.disk());
  if (!options.ok()) return Complain("tool component apiserver", options.status().message(), kUsage);
  options->architecture = kArchitecture;
  if (options->audit.file) {
    options->audit.file->print = [](std::string_view line) {
      std::fwrite(line.data(), 1, line.size(), stdout);
      std::fflush(stdout);
    };
  }
  if (!network.empty()) DialIn(network, line.advertise_address, *options);
  env.HandleSignals([&](int) { env.Stop(0); });
  auto server = apiserver::Server::Create(env, *options);
  if (!server.ok()) return Complain("tool component apiserver", server.status().message(), kUsage);
  Status listening = (*server)->Listen([&] {
    env.Release();
    env.After(1s, runtime::posix::ReturnFreeHeap);  // what the start has needed
    const std::string address = (*server)->Address();
    env.Log(runtime::Severity::kInfo, "apiserver", "serving on " + address);
    Announce(process.ready_fd, static_cast<int>(ParseInt(address.substr(address.rfind(':') + 1)).value_or(0)));
  });
  if (listening.ok()) listening = ListenIn(network, **server, line.advertise_address);
  if (!listening.ok()) return Complain("tool component apiserver", listening.message(), kEnvironment);
  return env.Run();
}

}  // namespace kp::cli
