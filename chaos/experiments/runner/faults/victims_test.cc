#include "chaos/experiments/runner/faults/victims.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

using api::Value;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class VictimsTest : public testing::Test {
 protected:
  Value& AddPod(const std::string& ns, const std::string& name, const std::string& labels,
                const std::string& spec = "containers: [{name: c}]") {
    return pods_.emplace_back(*api::ParseYaml("{metadata: {namespace: " + ns + ", name: " + name + ", uid: uid-" +
                                              name + ", labels: {" + labels + "}}, spec: {nodeName: a, " + spec +
                                              "}, status: {containerStatuses: [{name: c, containerID: 'x://id-" + name +
                                              "', state: {running: {}}}]}}"));
  }

  // Returns the victims of the last fault. The experiment is read back from its source, as a schedule does.
  Result<Victims> Take(const std::string& faults, const std::string& more = "") {
    const auto written = Experiment::Parse(
        "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: x}, spec: {steadyState: [{name: a, path: "
        "/readyz}], faults: [" +
        faults + "], " + more + "}}");
    if (!written.ok()) return written.status();
    EXPECT_TRUE(written->idle_fields.empty()) << faults;
    Experiment experiment = *Experiment::FromValue(written->source);
    experiment.UseAgents();
    BlastRadius radius(experiment.safety.On(fixtures::Backend::kRemote));
    Random random(1);
    const Value pods = Value::Array(pods_);
    const Value nodes = *api::ParseYaml("[{metadata: {name: a, labels: {kubernetes.io/hostname: other}}}]");
    Result<Victims> victims = Victims();
    for (const PlannedBreak& fault : experiment.faults) {
      victims = TakeVictims(*fault.node, radius, {fault.node->on_nodes ? nodes : pods, pods}, random);
    }
    return victims;
  }
  Fault OrderOf(const std::string& faults) { return Take(faults)->faults.at("a"); }
  std::string Refusal(const std::string& faults, const std::string& more = "") {
    return Take(faults, more).status().message();
  }

  std::vector<Value> pods_;
};

TEST_F(VictimsTest, AComponentStaysDownInAllReplicasUnlessACountNarrowsIt) {
  AddPod("kube-system", "one", "k8s-app: kube-dns");
  AddPod("kube-system", "two", "k8s-app: kube-dns");
  EXPECT_THAT(OrderOf("{fault: kill, target: dns}").follows, ::testing::UnorderedElementsAre("uid-one/c", "uid-two/c"));
  EXPECT_EQ(OrderOf("{fault: kill, target: dns, count: 1}").follows.size(), 1U);
}

TEST_F(VictimsTest, AFileMustAskForAllApiServersOrAllMembersOfTheStore) {
  for (const std::string replica : {"one", "two"}) {
    AddPod("kube-system", "api-" + replica, "component: kube-apiserver");
    AddPod("kube-system", "etcd-" + replica, "component: etcd");
  }
  EXPECT_EQ(OrderOf("{fault: kill, target: apiserver}").follows.size(), 1U);
  EXPECT_EQ(OrderOf("{fault: kill, target: store}").follows.size(), 1U);
  EXPECT_EQ(OrderOf("{fault: kill, target: apiserver, count: all}").follows.size(), 2U);
  EXPECT_EQ(OrderOf("{fault: kill, target: all}").follows.size(), 2U);
}

TEST_F(VictimsTest, TheStoreIsAStaticPodWithPorts) {
  Value& pod =
      AddPod("kube-system", "etcd", "component: etcd",
             "hostNetwork: true, containers: [{name: c, command: [etcd, '--listen-peer-urls=https://[::1]:2380', "
             "'--listen-client-urls=https://127.0.0.1:2379,https://[::1]:2379']}]");
  pod = pod.With({"metadata", "annotations", "kubernetes.io/config.mirror"}, "hash");
  EXPECT_THAT(OrderOf("{fault: pause, target: store}").follows, ElementsAre("hash/c"));
  EXPECT_THAT(OrderOf("{fault: delay, target: store}").ports, ElementsAre(2379, 2380));
  EXPECT_THAT(OrderOf("{fault: stall-disk, target: store}").calls, ElementsAre("sync"));
}

TEST_F(VictimsTest, OrdersNeedNoRenewalsOnlyIfTheExperimentDisruptsTheApi) {
  EXPECT_FALSE(OrderOf("{fault: pause, target: kubelet-a}").unattended);
  EXPECT_TRUE(OrderOf("{fault: kill, target: apiserver}, {fault: pause, target: kubelet-a}").unattended);
}

TEST_F(VictimsTest, APodCountsOnceAgainstTheLimit) {
  AddPod("default", "web", "app: web");
  EXPECT_EQ(Refusal("{fault: pause, objects: {}}, {fault: loss, objects: {}}", "limits: {pods: 1}"), "");
}

TEST_F(VictimsTest, FillingTheNodesDiskNeedsForceAndCountsTheNeighbors) {
  AddPod("default", "web", "app: web");
  AddPod("shop", "db", "app: db");
  const std::string fill = "{fault: full-disk, objects: {selector: app=web}, folder: /tmp";
  EXPECT_THAT(Refusal(fill + "}"), HasSubstr("add `force: true`"));
  EXPECT_TRUE(OrderOf(fill + ", size: 1Mi}").spares_node);
  EXPECT_FALSE(OrderOf(fill + ", force: true}").spares_node);
  EXPECT_THAT(Refusal(fill + ", force: true}", "limits: {pods: 1}"), HasSubstr("2 of 2 pods"));
  EXPECT_EQ(Refusal(fill + ", force: true}", "protected: {namespaces: [shop]}"),
            "web shares its disk with shop/db, which is protected");
  EXPECT_THAT(Refusal("{fault: pause, objects: {}, force: true}"), HasSubstr("force"));
}

TEST_F(VictimsTest, PodsOfTheSameClaimAreNeighbors) {
  const std::string spec =
      "containers: [{name: c, volumeMounts: [{name: v, mountPath: /data}]}], volumes: [{name: v, "
      "persistentVolumeClaim: {claimName: shared}}]";
  AddPod("default", "web", "app: web", spec);
  AddPod("default", "db", "app: db", spec);
  EXPECT_THAT(
      Refusal("{fault: full-disk, objects: {selector: app=web}, folder: /data/x}", "protected: {selector: app=db}"),
      HasSubstr("default/db, which is protected"));
}

TEST_F(VictimsTest, TheMemoryOfANodeIsSharedWithAllPodsButDaemons) {
  Value& daemon = AddPod("kube-system", "proxy", "");
  daemon = daemon.With({"metadata", "ownerReferences"}, *api::ParseYaml("[{kind: DaemonSet}]"));
  const std::string fault = "{fault: memory, objects: {kind: Node}, size: 1Gi}";
  EXPECT_EQ(Refusal(fault), "");
  AddPod("kube-system", "dns", "");
  EXPECT_EQ(Refusal(fault), "a shares its memory with kube-system/dns, which is protected");
}

}  // namespace
}  // namespace kp::chaos
