#include "conformance/histories/servers.h"

#include <algorithm>
#include <array>
#include <set>

#include "conformance/guest/direct_call.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/api/ip_address.h"
#include "reference/client/client_options.h"
#include "reference/client/resources.h"
#include "reference/client/server_place.h"

namespace kp::conformance::histories {
namespace {

using api::Value;
using client::KubeClientOptions;

constexpr Duration kProbeTime = 2s;
// A kubelet can have a certificate from the same CA for its address, but not for this name.
constexpr const char* kServiceName = "kubernetes.default.svc";
constexpr const char* kSlices =
    "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices"
    "?labelSelector=kubernetes.io%2Fservice-name%3Dkubernetes";

bool IsOfThisMachine(std::string_view address) {
  return std::ranges::any_of(std::array{"127.", "localhost:", "0.0.0.0:", "[::1]:", "[::]:"},
                             [&](const char* prefix) { return address.starts_with(prefix); });
}

// Probes all at once.
std::vector<KubeClientOptions> ThoseThatServe(fixtures::Cluster& cluster, std::vector<KubeClientOptions> candidates,
                                              const Value& name_space) {
  std::vector<std::unique_ptr<client::KubeClient>> clients;
  std::vector<fixtures::Pending<api::ApiResult<Value>>> answers(candidates.size());
  for (size_t i = 0; i < candidates.size(); ++i) {
    // The same credentials have already made a client.
    clients.push_back(client::KubeClient::Create(cluster.env(), candidates[i]).value());
    clients.back()->Get(client::RefTo(client::kNamespaces, name_space), answers[i]);
  }
  const auto has_come = [](const auto& answer) { return answer.result().has_value(); };
  cluster.Pump([&] { return std::ranges::all_of(answers, has_come); }, kProbeTime);
  std::vector<KubeClientOptions> serving;
  for (size_t i = 0; i < candidates.size(); ++i) {
    const auto& answer = answers[i].result();
    if (answer && answer->ok() && (**answer)["metadata"]["uid"] == name_space["metadata"]["uid"])
      serving.push_back(std::move(candidates[i]));
  }
  return serving;
}

}  // namespace

std::vector<KubeClientOptions> DirectAddresses(const KubeClientOptions& own, const Value& slices) {
  const bool verifies = own.tls.mode != transport::TlsOptions::Mode::kNone && !own.tls.insecure;
  const client::ServerPlace place = client::PlaceOfServer(own.servers.at(0));
  // Credentials for a gateway that serves the cluster below a path are not meant for the cluster itself.
  if (!verifies || !own.proxy.empty() || !place.path.empty() || place.address.starts_with("unix:")) return {};
  std::set<std::string> addresses;
  for (const Value& slice : slices["items"].items()) {
    const std::string port = ":" + std::to_string(slice["ports"][0]["port"].AsInt());
    for (const Value& endpoint : slice["endpoints"].items()) {
      const std::string ip = endpoint["addresses"][0].str();
      const std::optional<api::IpAddress> parsed = api::IpAddress::Parse(ip);
      if (!parsed || !endpoint["conditions"]["ready"].AsBool(true)) continue;
      const std::string address = (parsed->is_v4() ? ip : "[" + ip + "]") + port;
      // Behind a tunnel or a forwarded port, the cluster's addresses belong to another network than ours.
      const bool is_near = IsOfThisMachine(place.address) ? IsOfThisMachine(address) : api::CheckEndpointIp(ip).empty();
      if (is_near) addresses.insert(address);
    }
  }
  // The kubeconfig's address already leads to an only server.
  if (addresses.size() < 2) return {};
  std::vector<KubeClientOptions> direct;
  for (const std::string& address : addresses) {
    direct.push_back(own);
    direct.back().servers = {address};
    direct.back().tls.server_name = kServiceName;
  }
  return direct;
}

Servers FindServers(fixtures::Cluster& cluster, const Value& name_space) {
  const bool is_simulated = cluster.backend() == fixtures::Backend::kSim;
  const Value slices = is_simulated ? Value() : ReadDirectly(cluster, kSlices);
  const KubeClientOptions* shared = client::OptionsOf(cluster.client());
  if (shared == nullptr) return {};
  const KubeClientOptions own = *shared;
  Servers servers{.addresses = ThoseThatServe(cluster, DirectAddresses(own, slices), name_space)};
  servers.distinct = std::max(servers.addresses.size(), own.servers.size());
  for (const std::string& address : own.servers) {
    std::erase_if(servers.addresses, [&](const KubeClientOptions& each) { return each.servers[0] == address; });
    servers.addresses.push_back(own);
    servers.addresses.back().servers = {address};
  }
  return servers;
}

}  // namespace kp::conformance::histories
