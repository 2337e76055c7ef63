#include "conformance/guest/image_probe.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/test_image.h"
#include "conformance/test_settings.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/injection/faults/fault_port.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

using api::Arr;
using api::Obj;
using testing::HasSubstr;
using testing::StartsWith;

class ImageProbeTest : public testing::Test {
 protected:
  fixtures::SimCluster cluster_{{.seed = 1, .nodes = 2}};
  const bool ready_ = cluster_.AwaitReady(30s);
  Context test_{cluster_, "probe", 1};
};

TEST_F(ImageProbeTest, SaysNothingWhereAllRunIt) {
  const ImageProbe probe = ProbeTestImage(test_);
  EXPECT_EQ(probe.trouble, "");
  EXPECT_EQ(probe.nodes, 2);
}

TEST_F(ImageProbeTest, SaysOnceWhatTheKubeletsSay) {
  const Time started = cluster_.env().Now();
  Context test(cluster_, "missing", 1, {.image = {.name = "kubeproof/missing:v1"}});
  EXPECT_THAT(ProbeTestImage(test).trouble, StartsWith("ErrImagePull: "));
  EXPECT_LT(cluster_.env().Now() - started, 10s) << "that it cannot be pulled is known at once";
}

TEST_F(ImageProbeTest, AsksOnlyNodesThatTakePods) {
  test_.Must(
      test_.Patch(client::kNodes, "node-1", client::PatchType::kMerge, Obj({{"spec", Obj({{"unschedulable", true}})}})),
      "cordon a node");
  EXPECT_EQ(ProbeTestImage(test_).nodes, 1);
  const api::Value taint = Obj({{"key", "a"}, {"effect", "NoSchedule"}});
  test_.Must(test_.Patch(client::kNodes, "node-2", client::PatchType::kMerge,
                         Obj({{"spec", Obj({{"taints", Arr({taint})}})}})),
             "taint the other");
  EXPECT_EQ(ProbeTestImage(test_).nodes, 0);
}

TEST_F(ImageProbeTest, EndsWhenNobodyWaits) {
  const Time started = cluster_.env().Now();
  ASSERT_EQ(cluster_.faults()->Kill("kubelet-node-2"), Status::Ok());
  const ImageProbe probe = ProbeTestImage(test_, [&] { return cluster_.env().Now() < started + 10s; });
  EXPECT_THAT(probe.trouble, StartsWith("node-2 (linux/amd64): the time ran out before the pod could start"));
}

TEST_F(ImageProbeTest, NamesTheNodesThatDoNot) {
  ASSERT_EQ(cluster_.faults()->Kill("kubelet-node-2"), Status::Ok());  // which is noticed later
  EXPECT_EQ(ProbeTestImage(test_).trouble,
            "node-2 (linux/amd64): the pod did not start within 1m30s; cordon these nodes to test on the others");
}

TEST(JudgeImage, BlamesANodeOnlyForErrorsThatAreNotThoseOfTheImage) {
  const auto node = [](const char* name) { return Obj({{"metadata", Obj({{"name", name}})}}); };
  const auto failing = [](const char* message) {
    const api::Value ended = Obj({{"exitCode", 128}, {"reason", "StartError"}, {"message", message}});
    const api::Value status = Obj({{"name", "c"}, {"state", Obj({{"terminated", ended}})}});
    return Obj({{"status", Obj({{"containerStatuses", Arr({status})}})}});
  };
  const api::Value of_runtime = failing("no AppArmor");
  const api::Value of_image = failing("exec: \"/testpod\": no such file");
  EXPECT_TRUE(RuntimeHasFailed(of_runtime));
  EXPECT_FALSE(RuntimeHasFailed(of_image));
  const std::vector<api::Value> nodes = {node("a"), node("b")};
  const auto broken = [&](const std::vector<PodTrouble>& troubles) {
    return JudgeImage(nodes, nodes, troubles).broken;
  };
  EXPECT_EQ(broken({{}, *TroubleOf(of_runtime)}), "b (StartError: no AppArmor)");
  EXPECT_THAT(broken({*TroubleOf(of_runtime), *TroubleOf(of_runtime)}), StartsWith("a (StartError: no AppArmor), b"));
  EXPECT_THAT(broken({{}, *TroubleOf(of_image)}), StartsWith("b (")) << "the image runs on the other node";
  EXPECT_EQ(broken({*TroubleOf(of_image), *TroubleOf(of_image)}), "");
  EXPECT_EQ(broken({{}, {"ErrImagePull"}}), "");
  EXPECT_EQ(broken({{}, {"in other words", "no AppArmor"}}), "b (no AppArmor)");
}

TEST_F(ImageProbeTest, NeedsNoRightToSeeNodes) {
  const api::Value edit = Obj({{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "ClusterRole"}, {"name", "edit"}});
  const api::Value jane = Obj({{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "User"}, {"name", "jane"}});
  test_.MustCreate(client::kRoleBindings,
                   Obj({{"metadata", Obj({{"name", "a"}})}, {"roleRef", edit}, {"subjects", Arr({jane})}}));
  test_.As({.user = "jane"}, [&] { EXPECT_EQ(ProbeTestImage(test_).trouble, ""); });
}

api::Value PodThat(const char* state, const char* phase = "Pending") {
  const api::Value added = Obj({{"name", "a-sidecar"}, {"state", Obj({{"running", Obj({})}})}});
  const api::Value container = Obj({{"name", "c"}, {"state", *api::ParseJson(state)}});
  return Obj(
      {{"status", Obj({{"phase", phase}, {"reason", "OutOfcpu"}, {"containerStatuses", Arr({added, container})}})}});
}

TEST(TroubleOf, IsDecidedByTheContainer) {
  EXPECT_FALSE(TroubleOf(PodThat("{}")));
  EXPECT_FALSE(TroubleOf(PodThat(R"({"waiting": {"reason": "ContainerCreating"}})")));
  EXPECT_FALSE(TroubleOf(PodThat(R"({"running": {}})", "Running")));
  EXPECT_EQ(TroubleOf(PodThat(R"({"terminated": {"exitCode": 7, "reason": "Error"}})", "Failed"))->text, "");
  EXPECT_EQ(TroubleOf(PodThat(R"({"terminated": {"exitCode": 127, "reason": "Error", "message": "no exit"}})"))->text,
            "it behaves differently from the test image: exit code 127, Error: no exit");
  EXPECT_EQ(TroubleOf(PodThat("{}", "Failed"))->text, "OutOfcpu");
}

// As containerd says it.
TEST(TroubleOf, IsOneLineInTheKubeletsWords) {
  EXPECT_EQ(TroubleOf(PodThat(R"({"waiting": {"reason": "ErrImagePull", "message":
                "rpc error: code = NotFound desc = failed to pull image \"a\":\nnot found"}})"))
                ->text,
            "ErrImagePull: failed to pull image \"a\": not found");
  const std::string text =
      TroubleOf(PodThat((R"({"waiting": {"reason": "a", "message": ")" + std::string(999, 'b') + R"("}})").c_str()))
          ->text;
  EXPECT_EQ(text, "a: " + std::string(400, 'b') + "...");
}

api::Value NodeOf(const char* platform) {
  const api::Value info = Obj({{"operatingSystem", "linux"}, {"architecture", platform}});
  return Obj({{"metadata", Obj({{"name", platform}})}, {"status", Obj({{"nodeInfo", info}})}});
}

TEST(JudgeImage, HoldsPodsToThePlatformThatHasIt) {
  const std::vector<api::Value> all = {NodeOf("arm64"), NodeOf("amd64"), NodeOf("amd64"), NodeOf("s390x")};
  const std::vector<api::Value> tried = {all[0], all[1], all[3]};
  const ImageProbe mixed = JudgeImage(all, tried, {{"no match for platform"}, {}, {"exec format error"}});
  EXPECT_EQ(mixed.trouble, "");
  EXPECT_EQ(mixed.nodes, 2);
  EXPECT_EQ(mixed.selector, Obj({{"kubernetes.io/os", "linux"}, {"kubernetes.io/arch", "amd64"}}));
  EXPECT_EQ(mixed.others, "linux/arm64: no match for platform; linux/s390x: exec format error");
  EXPECT_TRUE(JudgeImage(all, tried, {{}, {}, {}}).selector.is_null()) << "an image for all platforms";
  EXPECT_EQ(JudgeImage(all, tried, {{"none"}, {"none"}, {"none"}}).trouble, "none");
}

TEST(TestPodSpec, HasWhatTheImageNeeds) {
  const api::Value nodes = Obj({{"kubernetes.io/arch", "amd64"}});
  const api::Value spec = ImageSettings{.login = "{}", .nodes = nodes}.PodSpec(Arr({TestContainer("c", {})}));
  EXPECT_EQ(spec["nodeSelector"], nodes);
  EXPECT_EQ(spec["imagePullSecrets"], Arr({Obj({{"name", "test-image"}})})) << "whatever account the pod has";
  EXPECT_FALSE(TestPodSpec(Arr({})).Has("nodeSelector"));
}

TEST(TestImage, BusyboxDoesWhatAShellCan) {
  const ImageSettings busybox{.name = "mirror.example.com:5000/library/busybox:1.36"};
  const api::Value container = busybox.Container("c", {"exit", "3"});
  EXPECT_EQ(container["command"][0], "sh");
  EXPECT_EQ(container["args"], Arr({"exit", "3"}));
  for (const std::vector<std::string>& args :
       {std::vector<std::string>{"oom"}, {"tell", "files", "/"}, {"http", "--port=80"}}) {
    try {
      (void)busybox.Container("c", args);
      ADD_FAILURE() << args[0];
    } catch (const TestEnd& end) {
      EXPECT_EQ(end.kind, TestEnd::Kind::kInapplicable);
      EXPECT_THAT(end.message, HasSubstr(args.back()));
    }
  }
  EXPECT_TRUE(TestContainer("c", {"oom"})["command"].is_null());
}

}  // namespace
}  // namespace kp::conformance
