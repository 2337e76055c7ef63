#include "reference/scheduler/watches.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/scheduler/pod_info.h"

namespace kp::scheduler {
namespace {

using api::Value;

// A replica that is being resized from 2 CPUs to 1. Its token volume and its address end in `number`.
Value Replica(const std::string& number) {
  const std::string mounts = "volumeMounts: [{name: token-" + number + ", mountPath: /token}]";
  const Result<Value> pod = api::ParseYaml(R"(
metadata: {name: web-)" + number + R"(, namespace: shop}
spec:
  nodeName: node-1
  volumes:
  - {name: data, persistentVolumeClaim: {claimName: data}}
  - {name: token-)" + number + R"(, projected: {sources: []}}
  containers:
  - name: main
    ports: [{hostPort: 80, containerPort: 80}]
    resources: {requests: {cpu: "1", memory: 1Ki}}
    )" + mounts + R"(
status:
  phase: Running
  startTime: "2025-01-01T00:00:00Z"
  podIP: 10.244.0.)" + number + R"(
  containerStatuses:
  - name: main
    resources: {requests: {cpu: "2"}}
    allocatedResources: {memory: 3Ki}
    )" + mounts);
  EXPECT_EQ(pod.status(), Status::Ok());
  return *pod;
}

TEST(TrimBoundPod, KeepsWhatDecisionsRead) {
  const PodInfo pod(TrimBoundPod(Replica("1")));
  EXPECT_EQ(pod.key, "shop/web-1");
  EXPECT_EQ(pod.node, "node-1");
  EXPECT_EQ(pod.milli_cpu, 2000);
  EXPECT_EQ(pod.memory, 3072);
  EXPECT_EQ(pod.claims, std::vector<std::string>{"data"});
  EXPECT_EQ(pod.host_ports.size(), 1U);
  EXPECT_EQ(pod.started_s, 1735689600);
}

TEST(TrimBoundPod, LeavesNothingThatDiffersBetweenReplicas) {
  const Value first = TrimBoundPod(Replica("1"));
  const Value second = TrimBoundPod(Replica("2"));
  EXPECT_EQ(api::ToJson(first.Without("metadata")), api::ToJson(second.Without("metadata")));
  EXPECT_EQ(api::ToJson(TrimBoundPod(first)), api::ToJson(first));
}

// Extenders receive such pods, and a change of their spec starts a new attempt.
TEST(TrimBoundPod, LeavesAPodWithoutANodeAlone) {
  const Value pending = Replica("1").Without({"spec", "nodeName"});
  EXPECT_TRUE(TrimBoundPod(pending).SameNode(pending));
}

}  // namespace
}  // namespace kp::scheduler
