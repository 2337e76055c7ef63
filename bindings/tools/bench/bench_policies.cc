// What NetworkPolicies cost: the time from objects to rules in the kernel, and the time that a connection takes.
#include <algorithm>

#include "bindings/tools/bench/bench_network.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/addons/firewall/policy_book.h"
#include "reference/addons/firewall/policy_table.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/network_error.h"
#include "reference/client/resources.h"
#include "reference/containers/network/network_visit.h"
#include "reference/proxy/kernel/nft_socket.h"

namespace kp::cli {
namespace {

using fixtures::ProcessCluster;

constexpr int kPairs = 20;

api::Value IsolatedPod(int number, int app) {
  const std::string ip = FormatIpv4(*ParseIpv4("10.244.0.1") + static_cast<uint32_t>(number));
  return *api::ParseYaml("{metadata: {namespace: a, labels: {app: a" + std::to_string(app) +
                         "}}, spec: {nodeName: node}, status: {phase: Running, podIP: " + ip + "}}");
}

// Lets the next pod in.
api::Value IsolatingPolicy(int number, int port) {
  const auto select = [](int app) { return "podSelector: {matchLabels: {app: a" + std::to_string(app) + "}}"; };
  return *api::ParseYaml("{metadata: {namespace: a, name: p" + std::to_string(number) + "}, spec: {" + select(number) +
                         ", policyTypes: [Ingress], ingress: [{from: [{" + select(number + 1) +
                         "}], ports: [{port: " + std::to_string(port) + "}]}]}}");
}

// All pods are on one node, whose kernel has a chain for each. The objects do not come from an API server.
Status MeasureSync(runtime::Env& env, int count, Measure& first, Measure& change) {
  const auto network = containers::MakeNetwork();
  if (!network.ok()) return network.status();
  auto socket = proxy::NftSocket::Open("/proc/self/fd/" + std::to_string(network->get()));
  if (!socket.ok()) return socket.status();
  std::vector<std::pair<api::Value, api::Value>> objects;
  objects.reserve(static_cast<size_t>(count));
  for (int i = 0; i < count; ++i) objects.emplace_back(IsolatedPod(i, i), IsolatingPolicy(i, 80));
  firewall::PolicyBook book;
  firewall::PolicyTable table(false);
  Time start = env.Now();
  book.SetNamespace("a", api::Value::EmptyObject());
  for (size_t i = 0; i < objects.size(); ++i) {
    book.SetPod("a/" + std::to_string(i), objects[i].first);
    book.SetPolicy("a/p" + std::to_string(i), objects[i].second);
  }
  Status sent = socket->Send(table.Set(book.RulesOf("node")));
  first.rounds.push_back(Seconds(env.Now() - start));
  std::vector<double> changes;
  for (int i = 0; i < 5 && sent.ok(); ++i) {
    const api::Value changed = IsolatingPolicy(i, 81);
    start = env.Now();
    book.SetPolicy("a/p" + std::to_string(i), changed);
    sent = socket->Send(table.Set(book.RulesOf("node")));
    changes.push_back(1e3 * Seconds(env.Now() - start));
  }
  if (sent.ok()) change.rounds.push_back(Median(changes));
  return sent;
}

// Policies are checked for new connections only, so that is what is timed. In microseconds.
Result<double> ConnectTime(ProcessCluster& cluster, const std::string& address, int connections) {
  const containers::NetworkVisit visit(cluster.WireNetwork());
  if (!visit.status().ok()) return visit.status();
  std::vector<double> times;
  for (int i = 0; i < connections; ++i) {
    const Time start = cluster.env().Now();
    const auto stream = fixtures::Await<Result<std::unique_ptr<runtime::Stream>>>(
        cluster, 1h, [&](auto done) { cluster.env().network().Dial(address, 200ms, done); });
    times.push_back(1e6 * Seconds(cluster.env().Now() - start));
    CHECK(stream.has_value());
    if (!stream->ok()) return stream->status();
  }
  return Median(times);
}

// The policy takes effect when connections to another port are dropped, and no longer refused.
Status Isolate(ProcessCluster& cluster, const std::string& ip) {
  Status made =
      ApplyYaml(cluster, client::kNetworkPolicies,
                "{kind: NetworkPolicy, metadata: {name: p}, spec: {podSelector: {matchLabels: {app: isolated}}, "
                "ingress: [{from: [{ipBlock: {cidr: 10.243.0.0/24}}], ports: [{port: 80}]}]}}");
  for (int i = 0; i < 500 && made.ok(); ++i) {
    if (IsDialTimeout(ConnectTime(cluster, ip + ":81", 1).status().message())) return made;
    cluster.Pump([] { return false; }, 20ms);
  }
  return made.ok() ? Status(Code::kDeadlineExceeded, "the NetworkPolicy has no effect") : made;
}

}  // namespace

Result<Measures> MeasurePolicies(ProcessCluster& cluster, const BenchOptions& options) {
  const int count = options.quick ? 50 : 1000;
  const std::string size = std::to_string(count) + " policies and pods: ";
  Measure first{size + "first sync", "s"};
  Measure change{size + "one change", "ms"};
  for (int round = 0; round < options.rounds; ++round) {
    if (Status synced = MeasureSync(cluster.env(), count, first, change); !synced.ok()) return synced;
  }
  const auto open = StartWebPod(cluster, "open", "node-1");
  if (!open.ok()) return open.status();
  const auto isolated = StartWebPod(cluster, "isolated", "node-2");
  if (!isolated.ok()) return isolated.status();
  if (Status status = Isolate(cluster, *isolated); !status.ok()) return status;
  Measure plain{"connect without a policy, p50", "us"};
  Measure added{"added by a policy, 20 pairs", "us"};
  for (int pair = 0; pair < kPairs; ++pair) {
    const auto without = ConnectTime(cluster, *open + ":80", options.quick ? 10 : 200);
    const auto with = ConnectTime(cluster, *isolated + ":80", options.quick ? 10 : 200);
    if (!without.ok() || !with.ok()) return without.ok() ? with.status() : without.status();
    plain.rounds.push_back(*without);
    added.rounds.push_back(*with - *without);
  }
  return Measures{first, change, plain, added};
}

}  // namespace kp::cli
