// Benchmarks of traffic: its generator beside wrk, and on real pods, NetworkPolicies and the Ingress controller beside
// nginx.
#pragma once

#include <string>

#include "bindings/tools/bench/bench.h"
#include "fixtures/backends/processes/process_cluster.h"

namespace kp::cli {

Result<Measures> BenchTraffic(const BenchOptions& options);
Result<Measures> BenchNetwork(const BenchOptions& options);

// The two parts of BenchNetwork, on a cluster with real containers and two nodes.
Result<Measures> MeasurePolicies(fixtures::ProcessCluster& cluster, const BenchOptions& options);
Result<Measures> MeasureIngress(fixtures::ProcessCluster& cluster, const BenchOptions& options);

// Creates or changes an object of the namespace "default".
Status ApplyYaml(fixtures::ProcessCluster& cluster, const client::Resource& resource, const std::string& yaml);
// Creates a pod with the label app=`name` that serves HTTP on the node. Its address, once it is ready.
Result<std::string> StartWebPod(fixtures::ProcessCluster& cluster, const std::string& name, const std::string& node);
// The spec of such a pod, in YAML, without its braces.
inline constexpr char kWebPodSpec[] =
    "containers: [{name: c, image: kubeproof/testpod, args: [http], "
    "readinessProbe: {httpGet: {path: /readyz, port: 80}, periodSeconds: 1}}]";
// Pumps until the object is as `holds` wants it.
Result<api::Value> AwaitObject(fixtures::ProcessCluster& cluster, const client::Resource& resource,
                               const std::string& name, const std::function<bool(const api::Value&)>& holds);

}  // namespace kp::cli
