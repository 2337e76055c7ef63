// A kubelet with a driver of devices that registers with it.
#include "reference/kubelet/devices/device_claims.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/client/csi/registration.pb.h"
#include "reference/client/csi/test_driver.h"
#include "reference/kubelet/devices/dra.pb.h"
#include "reference/kubelet/test_stage.h"

namespace kp::kubelet {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kPods;
using client::kResourceClaims;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Pair;

constexpr char kGpuSocket[] = "/kubelet/plugins_registry/gpus.sock";
constexpr char kGpuService[] = "k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin/";

class DeviceClaimsTest : public testing::Test {
 protected:
  DeviceClaimsTest() : driver_(stage_.env(), kGpuSocket) {
    ::pluginregistration::PluginInfo info;
    info.set_type("DRAPlugin");
    info.set_name("gpus");
    info.add_supported_versions("v1.DRAPlugin");
    driver_.Set("pluginregistration.Registration/GetInfo", info);
    driver_.Set("pluginregistration.Registration/NotifyRegistrationStatus",
                ::pluginregistration::RegistrationStatusResponse());
    driver_.Serve(std::string(kGpuService) + "NodePrepareResources", [](std::string_view bytes) {
      ::dra::NodePrepareResourcesRequest request;
      CHECK(request.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())));
      ::dra::NodePrepareResourcesResponse answer;
      for (const ::dra::Claim& claim : request.claims()) {
        ::dra::Device& device = *(*answer.mutable_claims())[claim.uid()].add_devices();
        device.set_pool_name("pool");
        device.set_device_name("d0");
        device.add_cdi_device_ids("example.com/gpu=" + claim.name());
      }
      return Result<std::string>(answer.SerializeAsString());
    });
    driver_.Serve(std::string(kGpuService) + "NodeUnprepareResources", &TakeBack);
    driver_.Start();
    stage_.runtime.needs_tokens = true;  // as containers that really run
    Write("/etc/cdi/gpu.json", R"({"kind": "example.com/gpu", "containerEdits": {"env": ["DRIVER=1"]}, "devices": [
      {"name": "a", "containerEdits": {"env": ["GPU=a"], "deviceNodes": [{"path": "/dev/gpu0"}]}}]})");
    StartKubelet();
  }
  static Result<std::string> TakeBack(std::string_view bytes) {
    ::dra::NodeUnprepareResourcesRequest request;
    CHECK(request.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())));
    ::dra::NodeUnprepareResourcesResponse answer;
    for (const ::dra::Claim& claim : request.claims()) (*answer.mutable_claims())[claim.uid()];
    return answer.SerializeAsString();
  }
  void Write(const std::string& path, const std::string& text) {
    CHECK(stage_.env().disk().MakeDirectories(path.substr(0, path.rfind('/'))).ok());
    auto file = stage_.env().disk().Open(path, runtime::Disk::OpenMode::kCreate);
    CHECK(file.ok() && (*file)->Write(0, text).ok());
  }
  void StartKubelet() {
    KubeletOptions options = stage_.Options();
    options.csi.root = "/kubelet";
    stage_.Start(options);
  }
  void Register() {
    // On a real machine the socket is there as a file.
    Write(kGpuSocket, "");
    CHECK(stage_.Until([&] {
      return std::ranges::find(driver_.calls, "NotifyRegistrationStatus") != driver_.calls.end();
    })) << "the driver is not registered";
  }

  // Allocated, and for these pods.
  void AddClaim(const char* name, const std::vector<Value>& pods) {
    const Value request = Obj({{"name", "r"}, {"exactly", Obj({{"deviceClassName", "gpu"}})}});
    stage_.Add(kResourceClaims, Obj({{"metadata", Obj({{"name", name}})},
                                     {"spec", Obj({{"devices", Obj({{"requests", Arr({request})}})}})}}));
    const Value result = Obj({{"request", "r"}, {"driver", "gpus"}, {"pool", "pool"}, {"device", "d0"}});
    std::vector<Value> users;
    for (const Value& pod : pods) {
      users.push_back(Obj({{"resource", "pods"}, {"name", pod["metadata"]["name"]}, {"uid", pod["metadata"]["uid"]}}));
    }
    const Value status = Obj({{"allocation", Obj({{"devices", Obj({{"results", Arr({result})}})}})},
                              {"reservedFor", Value::Array(std::move(users))}});
    stage_.Patch(kResourceClaims, name, Obj({{"status", status}}), "status");
  }
  Value AddPod(const char* name, const char* claim = "a") {
    Value pod = PodOnNode(name);
    const Value wanted = Obj({{"claims", Arr({Obj({{"name", "gpu"}})})}});
    pod = pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("resources", wanted)}));
    pod = pod.With({"spec", "automountServiceAccountToken"}, false);
    return stage_.Add(
        kPods, pod.With({"spec", "resourceClaims"}, Arr({Obj({{"name", "gpu"}, {"resourceClaimName", claim}})})));
  }
  void AddSlice() {
    const Value pool = Obj({{"name", "pool"}, {"generation", 1}, {"resourceSliceCount", 1}});
    const Value spec = Obj({{"driver", "gpus"}, {"nodeName", stage_.Options().node.name}, {"pool", pool}});
    stage_.Add(client::kResourceSlices, Obj({{"metadata", Obj({{"name", "s"}})}, {"spec", spec}}));
  }
  bool HasSlice() { return !stage_.Get(client::kResourceSlices, "s").is_null(); }
  bool Runs(const std::string& pod) {
    return stage_.Until([&] { return IsReady(stage_.Get(kPods, pod)); });
  }

  KubeletStage stage_;
  client::TestDriver driver_;
};

TEST_F(DeviceClaimsTest, ThePodWaitsForItsDriver) {
  AddClaim("a", {AddPod("p")});
  stage_.Pass(3s);
  EXPECT_FALSE(IsReady(stage_.Get(kPods, "p")));
  EXPECT_THAT(stage_.Events(), Contains("Warning FailedPrepareDynamicResources: Failed to prepare dynamic resources: "
                                        "prepare dynamic resources: DRA driver gpus is not registered"));
  Register();
  ASSERT_TRUE(Runs("p"));
  EXPECT_THAT(driver_.TakeCalls(), ElementsAre("NodePrepareResources"));
  const ContainerConfig& container = stage_.runtime.containers.back();
  EXPECT_THAT(container.environment, Contains(Pair("DRIVER", "1")));
  EXPECT_THAT(container.environment, Contains(Pair("GPU", "a")));
  EXPECT_EQ(container.mounts.back().container_path, "/dev/gpu0");
  EXPECT_TRUE(container.mounts.back().place.device);
  const Value devices = stage_.Get(kPods, "p")["status"]["containerStatuses"][0]["allocatedResourcesStatus"];
  EXPECT_EQ(devices,
            Arr({Obj({{"name", "claim:gpu"},
                      {"resources", Arr({Obj({{"health", "Unknown"}, {"resourceID", "example.com/gpu=a"}})})}})}));
}

TEST_F(DeviceClaimsTest, SlicesGoWhenTheKubeletStarts) {
  AddSlice();
  StartKubelet();
  EXPECT_TRUE(stage_.Until([&] { return !HasSlice(); }, 1s));
}

TEST_F(DeviceClaimsTest, SlicesOfSimulatedNodesOutliveTheKubelet) {
  AddSlice();
  stage_.runtime.needs_tokens = false;
  StartKubelet();
  stage_.Pass(1min);
  EXPECT_TRUE(HasSlice());
}

TEST_F(DeviceClaimsTest, SlicesGoWhenTheirDriverStaysSilent) {
  Register();
  AddSlice();
  driver_.Stop();
  stage_.Pass(20s);
  driver_.Start();
  stage_.Pass(1min);
  ASSERT_TRUE(HasSlice()) << "it was back in time";
  driver_.Stop();
  EXPECT_TRUE(stage_.Until([&] { return !HasSlice(); }, 1min));
}

TEST_F(DeviceClaimsTest, DevicesAreTakenBackBeforeThePodHasEnded) {
  Register();
  AddClaim("a", {AddPod("p")});
  ASSERT_TRUE(Runs("p"));
  driver_.TakeCalls();
  driver_.Refuse(std::string(kGpuService) + "NodeUnprepareResources", {Code::kUnavailable, "busy"});
  stage_.Delete(kPods, "p", 1);
  stage_.Pass(5s);
  EXPECT_EQ(stage_.Get(kPods, "p")["status"]["phase"].AsString(), "Running") << "others must not have its device yet";
  driver_.Serve(std::string(kGpuService) + "NodeUnprepareResources", &TakeBack);
  EXPECT_TRUE(stage_.Until([&] { return stage_.Get(kPods, "p").is_null(); }));
  EXPECT_THAT(driver_.TakeCalls(), testing::Not(Contains("NodePrepareResources")));
}

TEST_F(DeviceClaimsTest, TheLastPodGivesASharedClaimBack) {
  Register();
  const Value first = AddPod("p");
  AddClaim("a", {first, AddPod("q")});
  ASSERT_TRUE(Runs("p") && Runs("q"));
  driver_.TakeCalls();
  stage_.Delete(kPods, "p", 0);
  stage_.Pass(5s);
  EXPECT_THAT(driver_.TakeCalls(), IsEmpty());
  stage_.Delete(kPods, "q", 0);
  stage_.Pass(5s);
  EXPECT_THAT(driver_.TakeCalls(), ElementsAre("NodeUnprepareResources"));
}

TEST_F(DeviceClaimsTest, AClaimOfOthersIsRefused) {
  Register();
  AddClaim("a", {AddPod("p")});
  const Value other = AddPod("other");
  stage_.Pass(3s);
  EXPECT_THAT(stage_.Events(), Contains(HasSubstr("pod other (" + other["metadata"]["uid"].str() +
                                                  ") is not allowed to use ResourceClaim a (")));
  AddPod("none", "missing");
  stage_.Pass(3s);
  EXPECT_THAT(stage_.Events(), Contains(HasSubstr("fetch ResourceClaim missing: ")));
}

TEST_F(DeviceClaimsTest, WhatTheDriverSaysOfAFailureIsShown) {
  Register();
  const Value pod = AddPod("p");
  driver_.Serve(std::string(kGpuService) + "NodePrepareResources", [](std::string_view bytes) {
    ::dra::NodePrepareResourcesRequest request;
    CHECK(request.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())));
    ::dra::NodePrepareResourcesResponse answer;
    (*answer.mutable_claims())[request.claims(0).uid()].set_error("it is broken");
    return Result<std::string>(answer.SerializeAsString());
  });
  AddClaim("a", {pod});
  stage_.Pass(3s);
  EXPECT_THAT(stage_.Events(), Contains(HasSubstr("NodePrepareResources failed for ResourceClaim a: it is broken")));
  stage_.Delete(kPods, "p", 1);
  EXPECT_TRUE(stage_.Until([&] { return stage_.Get(kPods, "p").is_null(); }));
  EXPECT_THAT(driver_.TakeCalls(), Contains("NodeUnprepareResources")) << "it may have begun";
}

TEST_F(DeviceClaimsTest, AnUnknownDeviceKeepsTheContainerFromItsStart) {
  Register();
  AddClaim("b", {AddPod("p", "b")});
  stage_.Pass(3s);
  EXPECT_THAT(stage_.Events(), Contains(HasSubstr("unresolvable CDI devices example.com/gpu=b")));
}

TEST_F(DeviceClaimsTest, WhatAnEarlierKubeletLeftIsTakenBack) {
  Register();
  AddClaim("a", {AddPod("p")});
  ASSERT_TRUE(Runs("p"));
  stage_.Stop();
  stage_.Delete(kPods, "p", 0);
  driver_.TakeCalls();
  StartKubelet();
  EXPECT_TRUE(
      stage_.Until([&] { return std::ranges::find(driver_.calls, "NodeUnprepareResources") != driver_.calls.end(); }));
}

TEST(DeviceDrivers, SpeakOneOfTwoVersions) {
  EXPECT_EQ(*ChooseDeviceService({"v1beta1.DRAPlugin", "v1.DRAPlugin"}),
            "k8s.io.kubelet.pkg.apis.dra.v1beta1.DRAPlugin");
  EXPECT_EQ(*ChooseDeviceService({"v1.DRAResourceHealth", "v1.DRAPlugin"}), "k8s.io.kubelet.pkg.apis.dra.v1.DRAPlugin");
  EXPECT_THAT(ChooseDeviceService({"1.0.0"}).status().message(),
              HasSubstr("none of services supported by the plugin ([\"1.0.0\"])"));
  EXPECT_FALSE(ChooseDeviceService({}).ok());
}

}  // namespace
}  // namespace kp::kubelet
