#include "bindings/tools/bench/bench_network.h"

#include "fixtures/backends/cluster/await.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/views/conditions.h"
#include "reference/api/views/metadata.h"
#include "reference/client/informer.h"
#include "reference/client/resources.h"
#include "reference/containers/host_features.h"

namespace kp::cli {

using fixtures::ProcessCluster;

Status ApplyYaml(ProcessCluster& cluster, const client::Resource& resource, const std::string& yaml) {
  const api::Value object = api::ParseYaml(yaml)->With("apiVersion", resource.GroupVersion());
  const auto applied = fixtures::AwaitResponse(cluster, 60s, [&](auto done) {
    cluster.client().Patch({resource, "default", api::MetadataView(object).NamespacedName(), ""},
                           client::PatchType::kApply, object, {.field_manager = "bench"}, done);
  });
  return applied.ok() ? Status::Ok() : Status(Code::kUnavailable, applied.error().ToString());
}

Result<api::Value> AwaitObject(ProcessCluster& cluster, const client::Resource& resource, const std::string& name,
                               const std::function<bool(const api::Value&)>& holds) {
  client::Informer objects(cluster.env(), cluster.client(), resource, {.ns = "default"});
  objects.Start();
  const std::string key = "default/" + name;
  if (cluster.Pump([&] { return !objects.Get(key).is_null() && holds(objects.Get(key)); }, 60s))
    return objects.Get(key);
  return Status(Code::kDeadlineExceeded, resource.plural + "/" + name + " is not ready");
}

Result<std::string> StartWebPod(ProcessCluster& cluster, const std::string& name, const std::string& node) {
  const auto account =
      AwaitObject(cluster, client::kServiceAccounts, "default", [](const api::Value&) { return true; });
  if (!account.ok()) return account.status();
  const Status made = ApplyYaml(cluster, client::kPods,
                                "{kind: Pod, metadata: {name: " + name + ", labels: {app: " + name +
                                    "}}, spec: {nodeName: " + node + ", " + kWebPodSpec + "}}");
  if (!made.ok()) return made;
  const auto pod = AwaitObject(cluster, client::kPods, name,
                               [](const api::Value& now) { return api::HasCondition(now, "Ready", "True"); });
  if (!pod.ok()) return pod.status();
  return (*pod)["status"]["podIP"].str();
}

Result<Measures> BenchNetwork(const BenchOptions& options) {
  if (const Status able = containers::CanRunContainers(); !able.ok()) {
    return Status(Code::kNotFound, "needs real containers, and this host lacks " + able.message());
  }
  Measures all;
  for (const auto measure : {MeasureIngress, MeasurePolicies}) {
    auto cluster = ProcessCluster::Start({.program = "/proc/self/exe", .nodes = 2, .real_containers = true});
    if (!cluster.ok()) return cluster.status();
    if (Status ready = (*cluster)->AwaitReady(60s); !ready.ok()) return ready;
    const Result<Measures> part = measure(**cluster, options);
    if (!part.ok()) return part.status();
    all.insert(all.end(), part->begin(), part->end());
  }
  return all;
}

}  // namespace kp::cli
