// kubeproof tool component ingress: an Ingress controller, with the bundled proxy, HAProxy or nginx.
#include "bindings/cli/invocation/component.h"
#include "bindings/cli/invocation/exit_code.h"
#include "fixtures/host/nodes/proxy_processes.h"
#include "reference/addons/ingress/controller.h"
#include "reference/addons/ingress/gateway/controller.h"
#include "reference/addons/ingress/proxy.h"
#include "reference/base/ipv4.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/netlink.h"
#include "reference/containers/network/network_visit.h"
#include "reference/transport/handshake.h"

namespace kp::cli {
namespace {

struct IngressFlags {
  std::string kubeconfig;
  std::string proxy = "bundled";
  ingress::PublicAddress local{"127.0.0.1"};
  std::string advertise_address;
  std::string network;
  std::string network_address;
  std::string gateway_addresses;
  std::string gateway_interface;
  bool simulated_pods = false;

  void AddTo(Flags& flags) {
    flags.Text("kubeconfig", &kubeconfig);
    flags.Choice("proxy", {"bundled", "haproxy", "nginx"}, &proxy);
    flags.Text("bind-address", &local.ip);
    flags.Integer("http-port", &local.http_port);
    flags.Integer("https-port", &local.https_port);
    flags.Text("advertise-address", &advertise_address);
    flags.Text("network-namespace", &network);
    flags.Text("network-address", &network_address);
    flags.Text("gateway-addresses", &gateway_addresses);
    flags.Text("gateway-interface", &gateway_interface);
    flags.Boolean("simulated-pods", &simulated_pods);
  }

  Status Check() const {
    const auto wrong = [](std::string message) { return Status(Code::kInvalidArgument, std::move(message)); };
    if (kubeconfig.empty()) return wrong("--kubeconfig is required");
    for (const auto& [flag, port] : {std::pair("--http-port", local.http_port), {"--https-port", local.https_port}}) {
      if (port < 1 || port > 65535) return wrong(std::string(flag) + ": expected 1 to 65535");
    }
    if (!ParseIpv4(local.ip)) return wrong("--bind-address: expected an IPv4 address, got " + Quote(local.ip));
    for (const auto& [flag, ip] :
         {std::pair("--advertise-address", advertise_address), {"--network-address", network_address}}) {
      if (!ip.empty() && !ParseIpv4(ip))
        return wrong(std::string(flag) + ": expected an IPv4 address, got " + Quote(ip));
    }
    if (local.ip == "0.0.0.0" && advertise_address.empty())
      return wrong("--bind-address 0.0.0.0 needs --advertise-address");
    if (proxy != "bundled" && !network_address.empty()) return wrong("--network-address needs the bundled proxy");
    if (proxy != "bundled" && !gateway_addresses.empty()) return wrong("--gateway-addresses needs the bundled proxy");
    if (!gateway_addresses.empty() && !ParseIpv4Range(gateway_addresses))
      return wrong("--gateway-addresses: expected a range such as 127.80.0.0/24, got " + Quote(gateway_addresses));
    if (!gateway_interface.empty() && gateway_addresses.empty())
      return wrong("--gateway-interface needs --gateway-addresses");
    return Status::Ok();
  }

  std::vector<ingress::PublicAddress> Advertised() const {
    if (advertise_address.empty()) return {local};
    if (advertise_address == network_address) return {{network_address}, local};
    return {{advertise_address, local.http_port, local.https_port}};
  }
};

struct IngressComponent : runtime::Actor {
  std::unique_ptr<client::KubeClient> client;
  std::unique_ptr<ingress::Proxy> proxy;  // or
  std::unique_ptr<fixtures::ProxyProcesses> processes;
  std::unique_ptr<ingress::Controller> controller;
  std::unique_ptr<ingress::gateway::Controller> gateways;
};

ingress::Dialer DialerOf(runtime::Env& env, const IngressFlags& flags) {
  return [&env, flags](const std::string& address, Duration timeout,
                       Completion<Result<std::unique_ptr<runtime::Stream>>> done) {
    const containers::NetworkVisit visit(flags.network);
    const Status able =
        flags.simulated_pods
            ? Status(Code::kUnimplemented, "the pods of this cluster are simulated, so they cannot serve requests")
            : visit.status();
    if (!able.ok()) return env.Post([able, done = std::move(done)] { done(able); });
    env.network().Dial(address, timeout, std::move(done));
  };
}

Status ListenAt(ingress::Proxy& proxy, const ingress::PublicAddress& at) {
  const auto http = proxy.Listen(at.ip + ":" + std::to_string(at.http_port), ingress::Scheme::kHttp);
  if (!http.ok()) return http.status();
  return proxy.Listen(at.ip + ":" + std::to_string(at.https_port), ingress::Scheme::kHttps).status();
}

Result<std::unique_ptr<ingress::Proxy>> StartBundledProxy(runtime::Env& env, const IngressFlags& flags) {
  auto proxy = std::make_unique<ingress::Proxy>(env, DialerOf(env, flags));
  Status status = ListenAt(*proxy, flags.local);
  const containers::NetworkVisit visit(flags.network);
  if (status.ok()) status = visit.status();
  if (status.ok() && !flags.network_address.empty()) status = ListenAt(*proxy, {flags.network_address});
  if (!status.ok()) return status;
  return proxy;
}

// An address stays on the interface when its Gateway goes, so connections to it are refused.
Status AddAddresses(const std::string& interface, const ingress::ByName<ingress::Port>& ports) {
  auto links = containers::Netlink::Open();
  const Result<int> link = links.ok() ? links->IndexOf(interface) : links.status();
  Status status = link.status();
  for (const auto& [address, port] : ports) {
    if (status.ok()) status = links->AddAddress(*link, transport::HostOfAddress(address), 32);
  }
  return status;
}

ingress::gateway::ControllerOptions GatewayOptions(runtime::Env& env, const IngressFlags& flags) {
  ingress::gateway::ControllerOptions options{*ParseIpv4Range(flags.gateway_addresses), DialerOf(env, flags)};
  if (flags.gateway_interface.empty()) return options;
  options.listen = [flags](ingress::Proxy& proxy, const ingress::ByName<ingress::Port>& ports) {
    const containers::NetworkVisit visit(flags.network);
    const Status added = visit.status().ok() ? AddAddresses(flags.gateway_interface, ports) : visit.status();
    if (added.ok()) return proxy.ListenAt(ports);
    ingress::ByName<Status> failures = proxy.ListenAt({});
    for (const auto& [address, port] : ports) failures[address] = added;
    return failures;
  };
  return options;
}

Result<std::unique_ptr<runtime::Actor>> StartIngressComponent(runtime::Env& env, const IngressFlags& flags) {
  const auto kubeconfig = fixtures::ReadKubeconfig(env.disk(), flags.kubeconfig);
  if (!kubeconfig.ok()) return kubeconfig.status();
  auto client = client::KubeClient::Create(env, *kubeconfig);
  if (!client.ok()) return client.status();
  auto component = std::make_unique<IngressComponent>();
  component->client = std::move(*client);
  ingress::ControllerOptions options{.addresses = flags.Advertised()};
  std::function<void(ingress::Table)> apply;
  if (flags.proxy != "bundled") {
    const ingress::ExternalProxy& external = flags.proxy == "nginx" ? ingress::kNginx : ingress::kHaproxy;
    const auto at = [&flags](int port) { return flags.local.ip + ":" + std::to_string(port); };
    auto processes = fixtures::ProxyProcesses::Create(
        env, external, {at(flags.local.http_port), at(flags.local.https_port), flags.network});
    if (!processes.ok()) return processes.status();
    component->processes = std::move(*processes);
    options.name = external.controller;
    apply = [&target = *component->processes, simulated = flags.simulated_pods](ingress::Table table) {
      for (auto& [backend, addresses] : table.backends) {
        if (simulated) addresses.clear();
      }
      target.Apply(std::move(table));
    };
  } else {
    auto proxy = StartBundledProxy(env, flags);
    if (!proxy.ok()) return proxy.status();
    component->proxy = std::move(*proxy);
    apply = std::bind_front(&ingress::Proxy::Apply, component->proxy.get());
  }
  component->controller = std::make_unique<ingress::Controller>(env, *component->client, options, std::move(apply));
  if (!flags.gateway_addresses.empty()) {
    component->gateways =
        std::make_unique<ingress::gateway::Controller>(env, *component->client, GatewayOptions(env, flags));
  }
  return std::unique_ptr<runtime::Actor>(std::move(component));
}

}  // namespace

int RunIngress(int argc, char** argv) {
  ProcessFlags process{.name = "ingress"};
  IngressFlags own;
  Flags flags;
  process.AddTo(flags);
  own.AddTo(flags);
  Status usable = flags.Parse(argc, argv);
  if (usable.ok()) usable = own.Check();
  if (!usable.ok()) return Complain("tool component ingress", usable.message(), kUsage);
  TakeAllDescriptors();
  return RunComponent("tool component ingress", process,
                      [&own](runtime::Env& env) { return StartIngressComponent(env, own); });
}

}  // namespace kp::cli
