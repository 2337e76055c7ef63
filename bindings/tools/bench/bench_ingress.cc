// The bundled proxy under Debian's wrk, in turn with Debian's nginx before the same pod, and during a rolling update.
#include "bindings/tools/bench/bench_network.h"
#include "bindings/tools/bench/http_peers.h"
#include "bindings/tools/bench/store_usage.h"
#include "fixtures/backends/processes/process_ingress.h"
#include "reference/client/resources.h"
#include "reference/containers/network/network_visit.h"

namespace kp::cli {
namespace {

using fixtures::ChildProcess;
using fixtures::ProcessCluster;

constexpr char kNginxPort[] = "81";

std::string WireAddress(const std::string& port) {
  return std::string(containers::ClusterNetwork::kMachineAddress) + ":" + port;
}

// It keeps connections and sets the same headers as the bundled proxy.
std::string NginxSettings(const std::string& pod) {
  return "upstream web { server " + pod + ":80; keepalive 256; keepalive_requests 1000000000; }\nserver { listen " +
         WireAddress(kNginxPort) + R"(;
location / { proxy_pass http://web; proxy_http_version 1.1; proxy_set_header Connection "";
proxy_set_header Host $http_host; proxy_set_header X-Forwarded-For $remote_addr; proxy_set_header X-Real-IP $remote_addr;
proxy_set_header X-Forwarded-Host $http_host; proxy_set_header X-Forwarded-Port $server_port;
proxy_set_header X-Forwarded-Proto $scheme; } })";
}

Result<std::unique_ptr<ChildProcess>> StartInNetwork(ProcessCluster& cluster, const std::string& network,
                                                     const std::string& program,
                                                     const std::vector<std::string>& arguments,
                                                     const std::string& log) {
  const containers::NetworkVisit visit(network);
  if (!visit.status().ok()) return visit.status();
  (void)cluster.env().disk().Remove(log);  // of an earlier round
  return ChildProcess::Start(program, arguments, {.output_file = log});
}

// For each second of processor time that the proxy with this `pid` has used.
Result<double> RequestsPerCore(ProcessCluster& cluster, int pid, const std::string& port, int seconds) {
  const std::string log = cluster.folder() + "/wrk.log";
  const double before = CpuSecondsOf(pid);
  // The network of the proxies has no loopback device.
  const auto wrk =
      StartInNetwork(cluster, cluster.NetworkOf(1), kWrk, WrkArguments("single", WireAddress(port), seconds), log);
  if (!wrk.ok()) return wrk.status();
  while ((*wrk)->Running()) cluster.Pump([] { return false; }, 100ms);
  const double used = CpuSecondsOf(pid) - before;
  const auto report = ReadWrkReport(log);
  if (!report.ok()) return report.status();
  return report->requests / used;
}

// A Service for the pods with the label app=`name`, and an Ingress for the host `name`. Its port of 127.0.0.1.
Result<int64_t> ExposeApp(ProcessCluster& cluster, const std::string& name) {
  const std::string metadata = "metadata: {name: " + name + "}, ";
  Status made =
      ApplyYaml(cluster, client::kServices,
                "{kind: Service, " + metadata + "spec: {selector: {app: " + name + "}, ports: [{port: 80}]}}");
  if (!made.ok()) return made;
  const auto endpoints =
      AwaitObject(cluster, client::kEndpoints, name, [](const api::Value& now) { return !now["subsets"].empty(); });
  if (!endpoints.ok()) return endpoints.status();
  made = ApplyYaml(cluster, client::kIngresses,
                   "{kind: Ingress, " + metadata + "spec: {rules: [{host: " + name +
                       ", http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: " + name +
                       ", port: {number: 80}}}}]}}]}}");
  if (!made.ok()) return made;
  const auto addresses = [](const api::Value& ingress) { return ingress["status"]["loadBalancer"]["ingress"]; };
  const auto ingress =
      AwaitObject(cluster, client::kIngresses, name, [&](const api::Value& now) { return !addresses(now).empty(); });
  if (!ingress.ok()) return ingress.status();
  return addresses(*ingress)[0]["ports"][0]["port"].AsInt();
}

// Returns when only pods of this version are counted, and all of them are available.
Status RollOut(ProcessCluster& cluster, int version) {
  Status made = ApplyYaml(
      cluster, client::kDeployments,
      "{kind: Deployment, metadata: {name: rolling}, spec: {replicas: 3, selector: {matchLabels: {app: rolling}}, "
      "template: {metadata: {labels: {app: rolling, version: v" +
          std::to_string(version) + "}}, spec: {" + kWebPodSpec + "}}}}");
  if (!made.ok()) return made;
  return AwaitObject(cluster, client::kDeployments, "rolling",
                     [](const api::Value& now) {
                       const api::Value& status = now["status"];
                       return status["observedGeneration"] == now["metadata"]["generation"] &&
                              status["replicas"].AsInt() == 3 && status["updatedReplicas"].AsInt() == 3 &&
                              status["availableReplicas"].AsInt() == 3;
                     })
      .status();
}

// A thousand requests a second, whether earlier ones were answered or not.
Status MeasureRollout(ProcessCluster& cluster, int64_t port, int version, Measure& requests, Measure& errors) {
  runtime::Env& env = cluster.env();
  int64_t sent = 0;
  int64_t answered = 0;
  int64_t succeeded = 0;
  const auto client =
      transport::HttpClient::Create(env, {.endpoints = {"127.0.0.1:" + std::to_string(port)}, .http2 = false});
  if (!client.ok()) return client.status();
  runtime::Timer timer(env);
  const Time start = env.Now();
  runtime::Task send = [&] {
    for (; sent <= Millis(env.Now() - start); ++sent) {
      (*client)->Send({.target = "/", .headers = {{"host", "rolling"}}},
                      [&](const Result<transport::HttpResponse>& response) {
                        ++answered;
                        if (response.ok() && response->status == 200) ++succeeded;
                      });
    }
    timer.Start(1ms, send);
  };
  send();
  Status rolled = RollOut(cluster, version);
  cluster.Pump([] { return false; }, 500ms);  // the last old pod ends
  timer.Stop();
  cluster.Pump([&] { return answered == sent; }, 60s);
  requests.rounds.push_back(static_cast<double>(sent));
  errors.rounds.push_back(static_cast<double>(sent - succeeded));
  return rolled;
}

Result<Measures> MeasureRollouts(ProcessCluster& cluster, int rounds) {
  Measure requests{.what = "requests during a rollout, 1,000/s", .is_context = true};
  Measure errors{"errors among them", ""};
  Status status = RollOut(cluster, 0);
  if (!status.ok()) return status;
  const auto port = ExposeApp(cluster, "rolling");
  status = port.status();
  for (int round = 1; round <= rounds && status.ok(); ++round)
    status = MeasureRollout(cluster, *port, round, requests, errors);
  if (!status.ok()) return status;
  return Measures{requests, errors};
}

}  // namespace

Result<Measures> MeasureIngress(ProcessCluster& cluster, const BenchOptions& options) {
  if (Status found = FindHttpPeers(); !found.ok()) return found;
  const auto ingress = fixtures::ProcessIngress::Offer(cluster, {});
  if (Status offered = ingress.ok() ? (*ingress)->AwaitClass() : ingress.status(); !offered.ok()) return offered;
  const auto pod = StartWebPod(cluster, "single", "node-1");
  if (!pod.ok()) return pod.status();
  const std::string& folder = cluster.folder();
  const auto arguments = PrepareNginx(folder, NginxSettings(*pod));
  if (!arguments.ok()) return arguments.status();
  const auto nginx = StartInNetwork(cluster, cluster.WireNetwork(), kNginx, *arguments, folder + "/nginx.log");
  if (!nginx.ok()) return nginx.status();
  if (const auto exposed = ExposeApp(cluster, "single"); !exposed.ok()) return exposed.status();
  Measure own{"Ingress: requests per core", "/s"};
  Measure peers{.what = "nginx: requests per core", .unit = "/s", .is_context = true};
  Measure ratio{"requests per core, ratio to nginx", "x"};
  const int seconds = options.quick ? 1 : 3;
  for (int round = 0; round < options.rounds; ++round) {
    const auto ours = RequestsPerCore(cluster, cluster.Pids().at("ingress-0"), "80", seconds);
    const auto theirs = RequestsPerCore(cluster, (*nginx)->pid(), kNginxPort, seconds);
    if (!ours.ok() || !theirs.ok()) return ours.ok() ? theirs.status() : ours.status();
    own.rounds.push_back(*ours);
    peers.rounds.push_back(*theirs);
    ratio.rounds.push_back(*ours / *theirs);
  }
  auto all = MeasureRollouts(cluster, options.rounds);
  if (all.ok()) all->insert(all->begin(), {own, peers, ratio});
  return all;
}

}  // namespace kp::cli
