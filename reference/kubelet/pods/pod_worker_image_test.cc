// What a pod's worker does when the image of a container is changed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/kubelet/test_pod.h"

namespace kp::kubelet {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;

Value WithNewImage(const Value& pod, std::string_view list = "containers") {
  const Value& containers = pod["spec"][list];
  return pod.With({"spec", list}, containers.WithItem(0, containers[0].With("image", "new")));
}

void SetNewImage(TestWorker& pod, std::string_view list = "containers") {
  pod.worker.SetPod(WithNewImage(pod.worker.pod(), list));
}

TEST(PodWorkerImage, AContainerRestartsWhateverItsPolicy) {
  for (const char* policy : {"Always", "OnFailure", "Never"}) {
    SCOPED_TRACE(policy);
    TestWorker pod(TestPod({TestContainer("c"), TestContainer("d")}, policy));
    pod.RunAll();
    SetNewImage(pod);
    EXPECT_THAT(pod.Step(), ElementsAre("event Killing", "stop c 30s"));
    EXPECT_THAT(pod.told, ElementsAre("Normal: Container c definition changed, will be restarted"));
    EXPECT_EQ(pod.Status()["containerStatuses"][0]["image"], Value("i")) << "the old one still runs";
    pod.Exit("c", 0);
    EXPECT_THAT(pod.Step(), ElementsAre("pull c"));
    pod.Run("c");
    EXPECT_THAT(pod.Step(), IsEmpty());
    const Value status = pod.Status()["containerStatuses"][0];
    EXPECT_EQ(status["image"], Value("new"));
    EXPECT_EQ(status["restartCount"], Value(1));
  }
}

TEST(PodWorkerImage, AContainerThatHasFinishedDoesNot) {
  TestWorker pod(TestPod({TestContainer("c"), TestContainer("d")}, "OnFailure"));
  pod.RunAll();
  pod.Exit("c", 0);
  SetNewImage(pod);
  EXPECT_THAT(pod.Step(), IsEmpty());
  EXPECT_EQ(pod.Status()["containerStatuses"][0]["image"], Value("i"));
}

TEST(PodWorkerImage, OfInitContainersOnlySidecarsThatHaveStartedDo) {
  const auto with = [](const Value& init) {
    return TestPod({TestContainer("c")}).With({"spec", "initContainers"}, Arr({init}));
  };
  const Value sidecar = TestContainer("first").With("restartPolicy", "Always");
  const Value probe = Obj({{"initialDelaySeconds", 60}, {"periodSeconds", 10}});
  for (const Value& init : {TestContainer("first"), sidecar.With("startupProbe", probe), sidecar}) {
    TestWorker pod(with(init));
    pod.RunAll();
    SetNewImage(pod, "initContainers");
    pod.Step();
    if (init == sidecar) {
      EXPECT_THAT(pod.told, ElementsAre("Normal: Init container first definition changed"));
    } else {
      EXPECT_THAT(pod.told, IsEmpty());
    }
  }
}

TEST(PodWorkerImage, ANewOneIsPulledWithoutDelayAndBeforeTheStart) {
  for (const bool fails : {true, false}) {
    TestWorker pod(TestPod({TestContainer("c")}));
    pod.Step();
    pod.worker.OnSandbox({"s", "10.0.0.9"});
    pod.Step();
    SetNewImage(pod);
    fails ? pod.worker.OnNotCreated("c", "ErrImagePull: not found", pod.clock()) : pod.worker.OnPulled("c");
    EXPECT_THAT(pod.Step(), ElementsAre("pull c"));
  }
}

TEST(PodWorkerImage, ARestartedKubeletComparesWithWhatRuns) {
  TestWorker before(TestPod({TestContainer("c")}));
  before.RunAll();
  before.Report();
  // The runtime knows best: the status may have been written before the last restart.
  for (const auto& [runs, restarts] : {std::pair("i", true), {"new", false}, {"", true}}) {
    TestWorker after(WithNewImage(before.worker.pod()));
    after.worker.Adopt(
        {{}, {"s", "10.0.0.9"}, {{.name = "c", .running = true, .exit = {.id = "c-1"}, .spec_image = runs}}});
    EXPECT_EQ(testing::Value(after.Step(), Contains("stop c 30s")), restarts) << runs;
  }
}

}  // namespace
}  // namespace kp::kubelet
