// `kubeproof up` as a user meets it: from exec until a client sees a Ready node, and the memory of all its processes.

#include "bindings/tools/bench/bench.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/kubeconfig/kubeconfig_files.h"
#include "fixtures/backends/processes/process_child.h"
#include "fixtures/host/processes/cluster_cost.h"
#include "reference/client/kube.h"
#include "reference/client/resources.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::cli {
namespace {

constexpr Duration kPatience = 30s;

int ReadyNodes(const api::Value& list) {
  int ready = 0;
  for (const api::Value& node : list["items"].items()) {
    for (const api::Value& condition : node.At({"status", "conditions"}).items()) {
      ready += condition["type"].AsString() == "Ready" && condition["status"].AsString() == "True" ? 1 : 0;
    }
  }
  return ready;
}

// As `kubectl get nodes`, again and again.
bool AwaitNode(runtime::posix::PosixEnv& env, client::KubeClient& client, Time deadline) {
  while (env.Now() < deadline) {
    const auto list = fixtures::AwaitResponse(env, 5s, [&](auto done) {
      client.List({client::kNodes, "", "", ""}, {}, done);
    });
    if (list.ok() && ReadyNodes(*list) >= 1) return true;
    env.RunFor(1ms);
  }
  return false;
}

struct Round {
  double seconds = 0;
  double megabytes = 0;
  double processes = 0;
};

Result<Round> OneRound(const std::string& folder) {
  runtime::posix::PosixEnv env({.name = "bench"});
  const std::string path = folder + "/kubeconfig";
  if (env.disk().Exists(path)) (void)env.disk().Remove(path);
  const Time begin = env.Now();
  const Time deadline = begin + kPatience;
  auto up = fixtures::ChildProcess::Start("/proc/self/exe", {"up", "--nodes=1", "--members=1", "--kubeconfig=" + path},
                                          {.output_file = folder + "/up.log"});
  if (!up.ok()) return up.status();
  Result<client::KubeClientOptions> options = Status(Code::kNotFound, "");
  while (env.Now() < deadline && (*up)->Running() && !options.ok()) {
    if (env.disk().Exists(path)) options = fixtures::ReadKubeconfig(env.disk(), path);
    env.RunFor(1ms);
  }
  if (!options.ok()) return Status(Code::kDeadlineExceeded, "`up` has not written its kubeconfig");
  auto client = client::KubeClient::Create(env, *options);
  if (!client.ok()) return client.status();
  if (!AwaitNode(env, **client, deadline)) return Status(Code::kDeadlineExceeded, "no node is Ready");
  Round round;
  round.seconds = Seconds(env.Now() - begin);
  round.processes = static_cast<double>(fixtures::WithDescendants((*up)->pid()).size());
  // Once all of them have done their first work.
  env.RunFor(2s);
  round.megabytes = fixtures::ProportionalSetSize((*up)->pid());
  (*up)->Signal(SIGTERM);
  for (const Time end = env.Now() + 10s; (*up)->Running() && env.Now() < end;) env.RunFor(5ms);
  return round;
}

}  // namespace

Result<Measures> BenchUp(const BenchOptions& options) {
  Result<std::string> folder = fixtures::MakeTemporaryFolder("kubeproof-bench-");
  if (!folder.ok()) return folder.status();
  Measure time{"exec to a Ready node, 1 member, 1 node", "s"};
  Measure memory{"proportional set size of all processes", "MB"};
  Measure processes{"processes", ""};
  Status failed;
  for (int i = 0; i < options.rounds && failed.ok(); ++i) {
    Result<Round> round = OneRound(*folder);
    if (!round.ok()) {
      failed = round.status();
      break;
    }
    time.rounds.push_back(round->seconds);
    memory.rounds.push_back(round->megabytes);
    processes.rounds.push_back(round->processes);
  }
  fixtures::RemoveTemporaryFolder(*folder);
  if (!failed.ok()) return failed;
  return Measures{time, memory, processes};
}

}  // namespace kp::cli
