// What a kubelet keeps in the API about its node, and how it deals with an API that refuses.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/kubelet/test_stage.h"

namespace kp::kubelet {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kLeases;
using client::kNodes;
using testing::Each;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr char kRenewal[] = "PUT /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/n1";
constexpr char kStatusWrite[] = "PUT /api/v1/nodes/n1/status";

class NodeReporterTest : public testing::Test, protected KubeletStage {
 protected:
  // As a control plane does that did not hear of the node.
  void CallUnready() {
    const Value unready = Obj({{"type", "Ready"}, {"status", "Unknown"}});
    Patch(kNodes, "n1", Obj({{"status", Obj({{"conditions", Arr({unready})}})}}), "status");
  }
  std::vector<std::string> Addresses() {
    std::vector<std::string> addresses;
    const Value node = Get(kNodes, "n1");
    for (const Value& address : node["status"]["addresses"].items())
      addresses.push_back(address["type"].str() + " " + address["address"].str());
    return addresses;
  }
};

TEST_F(NodeReporterTest, NeedsANameAServerAndAPort) {
  const auto starts = [this](const KubeletOptions& options) {
    return Kubelet::Create(env(), options, std::make_unique<NotingRuntime>(env(), "10.0.0.2", runtime)).ok();
  };
  EXPECT_TRUE(starts(Options()));
  KubeletOptions options = Options();
  options.node.name = "";
  EXPECT_FALSE(starts(options));
  options = Options();
  options.client.servers.clear();
  EXPECT_FALSE(starts(options));
  options = Options();
  options.server.address = "10.0.0.2:0";
  options.server.tls = {.mode = transport::TlsOptions::Mode::kTls, .certificate_pem = "none", .key_pem = "none"};
  EXPECT_FALSE(starts(options));
}

TEST_F(NodeReporterTest, TellsWhereItsServerIs) {
  KubeletOptions options = Options();
  options.server.address = "10.0.0.2:0";
  Start(options);
  const Value port = Get(kNodes, "n1")["status"]["daemonEndpoints"]["kubeletEndpoint"]["Port"];
  EXPECT_GT(port.AsInt(), 0);
  EXPECT_NE(port, Value(10250)) << "the system has chosen another";
  EXPECT_THAT(Addresses(), ElementsAre("InternalIP 10.0.0.2", "Hostname n1"));
  options.node.ip = "192.0.2.7";
  Start(options);
  EXPECT_TRUE(Until([this] { return Addresses().size() == 3; }));
  EXPECT_THAT(Addresses(), ElementsAre("InternalIP 192.0.2.7", "Hostname n1", "InternalDNS 10.0.0.2"));
}

TEST_F(NodeReporterTest, ItsLeaseBelongsToTheNodeThatThereIsNow) {
  Start();
  ASSERT_TRUE(Until([this] { return !Get(kLeases, "n1").is_null(); }));
  Delete(kNodes, "n1");
  Add(kNodes, Obj({{"metadata", Obj({{"name", "n1"}})}}));
  Pass(1s);
  Delete(kLeases, "n1");  // as the garbage collector does, for its owner has gone
  ASSERT_TRUE(Until([this] { return !Get(kLeases, "n1").is_null(); }));
  EXPECT_EQ(Get(kLeases, "n1")["metadata"]["ownerReferences"][0]["uid"], Get(kNodes, "n1")["metadata"]["uid"]);
}

TEST_F(NodeReporterTest, TriesToRegisterLessAndLessOften) {
  treat = [](const transport::HttpRequest&) { return 503; };
  Create(Options());
  Pass(300ms);
  EXPECT_GE(TakeAsked("GET /api/v1/nodes/n1").size(), 4U);
  Pass(1s);
  TakeAsked("");
  Pass(10s);
  const size_t tries = TakeAsked("GET /api/v1/nodes/n1").size();
  EXPECT_TRUE(tries >= 18 && tries <= 21) << tries;
  treat = nullptr;
  EXPECT_TRUE(Until([this] { return !Get(kNodes, "n1")["status"]["nodeInfo"].empty(); }));
}

TEST_F(NodeReporterTest, KnowsItsSubnetAsSoonAsItIsRegistered) {
  Start();
  Stop();
  int reads = 0;
  treat = [&](const transport::HttpRequest& request) {
    return request.method + " " + request.target == "GET /api/v1/nodes/n1" && ++reads > 1 ? 503 : kPass;
  };
  Create(Options());
  EXPECT_TRUE(Until([&] { return reads > 1; }));
  EXPECT_EQ(runtime.subnet, "10.244.1.0/24");
}

TEST_F(NodeReporterTest, OnlyRenewsItsLeaseWhileNothingChanges) {
  Start();
  Pass(1s);
  asked.clear();
  Add(kNodes, Obj({{"metadata", Obj({{"name", "other"}})}}));
  Pass(60s);
  const std::vector<std::string> requests = TakeAsked("");
  EXPECT_EQ(requests.size(), 6U);
  EXPECT_THAT(requests, Each(kRenewal));
}

TEST_F(NodeReporterTest, RenewsALeaseThatSomebodyHasChanged) {
  Start();
  Pass(1s);
  Patch(kLeases, "n1", Obj({{"metadata", Obj({{"labels", Obj({{"a", "b"}})}})}}));
  asked.clear();
  Pass(12s);
  const std::string read = std::string("GET") + (kRenewal + 3);
  EXPECT_THAT(TakeAsked("/leases"), ElementsAre(kRenewal, read, kRenewal));
}

TEST_F(NodeReporterTest, MakesALeaseThatIsGone) {
  Start();
  Pass(1s);
  Delete(kLeases, "n1");
  asked.clear();
  Pass(12s);
  const std::string read = std::string("GET") + (kRenewal + 3);
  EXPECT_THAT(TakeAsked("/leases"),
              ElementsAre(kRenewal, read, "POST /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"));
  EXPECT_EQ(Get(kLeases, "n1")["spec"]["holderIdentity"], Value("n1"));
}

TEST_F(NodeReporterTest, GoesOnWithTheLeaseOfAFormerKubelet) {
  Start();
  Stop();
  asked.clear();
  Start();
  EXPECT_THAT(TakeAsked("/leases"), testing::Contains(kRenewal));
}

TEST_F(NodeReporterTest, WritesItsStatusAgainSoonWhenOthersCameBeforeIt) {
  Start();
  Pass(1s);
  int answer = 409;
  treat = [&](const transport::HttpRequest& request) {
    return request.method + " " + request.target == kStatusWrite ? answer : kPass;
  };
  CallUnready();
  Pass(9900ms);
  asked.clear();
  Pass(400ms);
  EXPECT_EQ(TakeAsked(kStatusWrite).size(), 5U) << "five times in a row";
  Pass(500ms);
  EXPECT_EQ(TakeAsked(kStatusWrite).size(), 5U) << "and after half a second";
  answer = 500;
  Pass(500ms);
  EXPECT_EQ(TakeAsked(kStatusWrite).size(), 1U) << "there is no hurry after another error";
  treat = nullptr;
  EXPECT_TRUE(Until([this] { return IsReady(Get(kNodes, "n1")); }, 2s));
}

TEST_F(NodeReporterTest, LeavesANodeAloneThatWasDeleted) {
  Start();
  Pass(1s);
  Delete(kNodes, "n1");
  asked.clear();
  Pass(30s);
  EXPECT_THAT(TakeAsked("/api/v1/nodes"), IsEmpty());
}

TEST_F(NodeReporterTest, ReportsAVolumeAgainIfAnEarlierWriteSucceedsAfterItsFailure) {
  KubeletOptions options = Options();
  options.csi.root = "/kubelet";
  Start(options);
  Add(client::kPersistentVolumes, *api::ParseJson(R"({"metadata": {"name": "v"}, "spec": {
      "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1"}, "csi": {"driver": "d", "volumeHandle": "h"}}})"));
  const Value claim = Add(client::kPersistentVolumeClaims, *api::ParseJson(R"({"metadata": {"name": "c"}, "spec": {
      "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1"}}, "volumeName": "v"}})"));
  const Value reference = Obj({{"namespace", "default"}, {"name", "c"}, {"uid", claim["metadata"]["uid"]}});
  Patch(client::kPersistentVolumes, "v", Value().With({"spec", "claimRef"}, reference));
  Patch(client::kPersistentVolumeClaims, "c", Value().With({"status", "phase"}, "Bound"), "status");
  Pass(1s);
  int writes = 0;
  treat = [&](const transport::HttpRequest& request) {
    if (request.method + " " + request.target != kStatusWrite) return kPass;
    return ++writes == 1 ? kHoldAnswer : writes == 2 ? 500 : kPass;
  };
  CallUnready();
  ASSERT_TRUE(Until([&] { return writes == 1; }));
  Pass(100ms);
  Add(client::kPods, *api::ParseJson(R"({"metadata": {"name": "p"}, "spec": {"nodeName": "n1",
      "containers": [{"name": "c", "image": "i", "volumeMounts": [{"name": "v", "mountPath": "/v"}]}],
      "volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "c"}}]}})"));
  ASSERT_TRUE(Until([&] { return writes == 2; }, 2s));
  Pass(100ms);
  Release();
  Pass(1s);
  EXPECT_EQ(Get(kNodes, "n1")["status"]["volumesInUse"], Arr({"kubernetes.io/csi/d^h"}));
}

}  // namespace
}  // namespace kp::kubelet
