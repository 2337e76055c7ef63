#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/kubelet/test_stage.h"

namespace kp::kubelet {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kPods;
using testing::Contains;
using testing::IsEmpty;
using testing::Not;
using testing::StartsWith;

class PodResizerTest : public testing::Test, protected KubeletStage {
 protected:
  PodResizerTest() { StartSmall(); }
  void StartSmall() {
    KubeletOptions options = Options();
    options.node.resources = {{"cpu", "4"}, {"memory", "1Gi"}, {"pods", "10"}};
    Start(options);
  }
  void Make(const std::string& name, const char* cpu, const Value& policy = Value(), const char* program = "http") {
    const Value pod = PodOnNode(name, {program});
    Value container = pod["spec"]["containers"][0].With("resources", Resources(cpu));
    if (!policy.is_null()) container = container.With("resizePolicy", policy);
    Add(kPods, pod.With({"spec", "containers"}, Arr({container})));
  }
  void Run(const std::string& name, const char* cpu, const Value& policy = Value(), const char* program = "http") {
    Make(name, cpu, policy, program);
    EXPECT_TRUE(Until([&] { return IsReady(Get(kPods, name)); }));
  }
  static Value Resources(const char* cpu) {
    return Obj({{"requests", Obj({{"cpu", cpu}})}, {"limits", Obj({{"cpu", cpu}})}});
  }
  void Resize(const std::string& name, const char* cpu) {
    const Value container = Obj({{"name", "c"}, {"resources", Resources(cpu)}});
    Patch(kPods, name, Obj({{"spec", Obj({{"containers", Arr({container})}})}}), "resize");
  }
  // The API server refuses what exceeds a Node, so the kubelet meets that only while its Node overstates what it has.
  void ResizeBeyondNode(const std::string& name) {
    const Value status = Obj({{"allocatable", Obj({{"cpu", "8"}})}});
    Patch(client::kNodes, Options().node.name, Obj({{"status", status}}), "status");
    Resize(name, "5");
  }
  Value Has(const std::string& name) { return Get(kPods, name)["status"]["containerStatuses"][0]["resources"]; }
  // Reason and message of a condition; "" when the pod has none of this type.
  std::string Condition(const std::string& name, const char* type) {
    const Value pod = Get(kPods, name);
    const Value& condition = api::ConditionOf(pod, type);
    return condition.is_null() ? "" : condition["reason"].str() + ": " + condition["message"].str();
  }
  // Why it waits for resources.
  std::string Trouble(const std::string& name) { return Condition(name, "PodResizePending"); }
  // The pod as it runs on while no kubelet does.
  FoundPod Running(const std::string& name) {
    const std::string uid = Get(kPods, name)["metadata"]["uid"].str();
    return {{.uid = uid}, {name, "10.244.1.7"}, {{.name = "c", .running = true, .exit = {.id = "c-of-" + name}}}};
  }
};

TEST_F(PodResizerTest, AContainerGetsOtherLimitsWhileItRuns) {
  Run("p", "1");
  const std::string id = runtime.last_container;
  Resize("p", "2");
  EXPECT_TRUE(Until([this] { return Has("p") == Resources("2"); }));
  EXPECT_THAT(runtime.calls, Contains("update " + id + " 200000 0"));
  EXPECT_EQ(runtime.containers.size(), 1U);
  EXPECT_EQ(Trouble("p"), "");
}

TEST_F(PodResizerTest, ThePodsCgroupGrowsBeforeItsContainersAndShrinksAfterThem) {
  Run("p", "2");
  runtime.update_error = Status(Code::kUnavailable, "busy");
  Resize("p", "3");
  Pass(1s);
  EXPECT_EQ(runtime.pod_quotas_micros.back(), 300'000);
  Resize("p", "1");
  Pass(1s);
  EXPECT_EQ(runtime.pod_quotas_micros.back(), 300'000);
  EXPECT_EQ(Get(kPods, "p")["status"]["resources"], Resources("2"));
  runtime.update_error = {};
  EXPECT_TRUE(Until([this] { return Get(kPods, "p")["status"]["resources"] == Resources("1"); }));
  EXPECT_EQ(runtime.pod_quotas_micros.back(), 100'000);
}

TEST_F(PodResizerTest, AnErrorOfThePodsCgroupIsReportedAndTriedAgain) {
  Run("p", "1");
  runtime.limit_error = Status(Code::kUnavailable, "busy");
  Resize("p", "2");
  EXPECT_TRUE(Until([this] { return Condition("p", "PodResizeInProgress") == "Error: busy"; }));
  runtime.limit_error = {};
  EXPECT_TRUE(Until([this] { return Has("p") == Resources("2") && Condition("p", "PodResizeInProgress").empty(); }));
}

TEST_F(PodResizerTest, AppliesAPodLevelResizeThatCameWhileNoKubeletRan) {
  Add(kPods, PodOnNode("p", {"http"}).With({"spec", "resources"}, Resources("1")));
  ASSERT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }));
  Stop();
  Patch(kPods, "p", Obj({{"spec", Obj({{"resources", Resources("2")}})}}), "resize");
  runtime.found = {Running("p")};
  StartSmall();
  EXPECT_TRUE(Until([this] { return Get(kPods, "p")["status"]["resources"] == Resources("2"); }));
  EXPECT_THAT(runtime.calls, Contains("update c-of-p 200000 0"));
}

TEST_F(PodResizerTest, AContainerStartsAgainWhereItSaysSo) {
  Run("p", "1", Arr({Obj({{"resourceName", "cpu"}, {"restartPolicy", "RestartContainer"}})}));
  Resize("p", "2");
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 2; }));
  EXPECT_EQ(runtime.containers[1].resources.cpu_quota_micros, 200'000);
  EXPECT_THAT(Events(), Contains("Normal Killing: Container c resize requires restart"));
  EXPECT_THAT(runtime.calls, Not(Contains(StartsWith("update "))));
}

TEST_F(PodResizerTest, AContainerStartsWithWhatItHasGotMeanwhile) {
  Make("p", "1");
  EXPECT_TRUE(Until([this] { return runtime.sandboxes.size() == 1; }));
  Resize("p", "2");
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 1; }));
  EXPECT_EQ(runtime.containers[0].resources.cpu_quota_micros, 200'000);
}

TEST_F(PodResizerTest, AWishThatIsTakenBackIsForgotten) {
  Run("p", "1");
  ResizeBeyondNode("p");
  EXPECT_TRUE(Until([this] { return !Trouble("p").empty(); }));
  Resize("p", "1");
  EXPECT_TRUE(Until([this] { return Trouble("p").empty(); }));
  asked.clear();
  Pass(10s);
  EXPECT_THAT(TakeAsked("/pods/p/status"), IsEmpty());
}

TEST_F(PodResizerTest, APodThatWaitsForResourcesEndsWhenItIsDeleted) {
  Run("p", "1", Value(), "stubborn");
  ResizeBeyondNode("p");
  EXPECT_TRUE(Until([this] { return !Trouble("p").empty(); }));
  Pass(2s);
  Delete(kPods, "p", 0);
  Pass(10s);
  EXPECT_THAT(runtime.calls, Contains(StartsWith("forget ")));
  EXPECT_EQ(runtime.containers.size(), 1U) << "it does not start again";
}

TEST_F(PodResizerTest, WhatTheNodeDoesNotHaveIsWaitedFor) {
  Run("p", "1");
  Run("other", "2");
  ResizeBeyondNode("p");
  EXPECT_TRUE(Until([this] {
    return Trouble("p") == "Infeasible: Node didn't have enough capacity: cpu, requested: 5000, capacity: 4000";
  }));
  Resize("p", "3");
  EXPECT_TRUE(Until([this] {
    return Trouble("p") ==
           "Deferred: Node didn't have enough resource: cpu, requested: 3000, used: 2000, capacity: 4000";
  }));
  EXPECT_EQ(Has("p"), Resources("1"));
  Delete(kPods, "other");
  EXPECT_TRUE(Until([this] { return Has("p") == Resources("3"); }));
  EXPECT_TRUE(Until([this] { return Trouble("p").empty(); }));
}

TEST_F(PodResizerTest, WhatTheRuntimeRefusesIsTriedAgain) {
  runtime.update_error = Status(Code::kUnavailable, "busy");
  Run("p", "1");
  Resize("p", "2");
  EXPECT_TRUE(Until([this] { return Condition("p", "PodResizeInProgress") == "Error: container c: busy"; }));
  EXPECT_EQ(Has("p"), Resources("1")) << "it has what it had";
  Pass(25s);
  EXPECT_THAT(runtime.calls, Contains("update " + runtime.last_container + " 200000 0").Times(3));
  EXPECT_THAT(Events(), Contains("Warning ResizeError: Pod resize error: container c: busy").Times(1));
  runtime.update_error = {};
  EXPECT_TRUE(Until([this] { return Has("p") == Resources("2"); }));
  EXPECT_TRUE(Until([this] { return Condition("p", "PodResizeInProgress").empty(); }));
}

TEST_F(PodResizerTest, RefusesAMemoryLimitBelowTheUsage) {
  const auto limit = [](const char* memory) {
    return Obj({{"requests", Obj({{"memory", memory}})}, {"limits", Obj({{"memory", memory}})}});
  };
  const Value pod = PodOnNode("p", {"http"});
  Add(kPods, pod.With({"spec", "containers"}, Arr({pod["spec"]["containers"][0].With("resources", limit("64Mi"))})));
  ASSERT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }));
  const Value smaller = Obj({{"name", "c"}, {"resources", limit("100Ki")}});
  Patch(kPods, "p", Obj({{"spec", Obj({{"containers", Arr({smaller})}})}}), "resize");
  EXPECT_TRUE(Until([this] { return Condition("p", "PodResizeInProgress").starts_with("Error"); }));
  EXPECT_THAT(Condition("p", "PodResizeInProgress"), StartsWith("Error: cannot decrease memory limits: "));
  EXPECT_THAT(runtime.calls, Not(Contains(StartsWith("update "))));
  EXPECT_EQ(Has("p"), limit("64Mi"));
}

TEST_F(PodResizerTest, WhatWaitsIsNotForgottenWhenTheKubeletStartsAgain) {
  Run("p", "1");
  Run("other", "2");
  Resize("p", "3");
  EXPECT_TRUE(Until([this] { return !Trouble("p").empty(); }));
  const std::string trouble = Trouble("p");
  Stop();
  runtime.found = {Running("p"), Running("other")};
  StartSmall();
  Pass(5s);
  EXPECT_EQ(Has("p"), Resources("1"));
  EXPECT_EQ(Trouble("p"), trouble);
  Delete(kPods, "other", 0);
  EXPECT_TRUE(Until([this] { return Has("p") == Resources("3"); }));
  EXPECT_THAT(runtime.calls, Contains("update c-of-p 300000 0"));
}

// The node has been started again, too.
TEST_F(PodResizerTest, APodThatWaitsForResourcesStartsWithThoseItHad) {
  Run("p", "1");
  ResizeBeyondNode("p");
  EXPECT_TRUE(Until([this] { return !Trouble("p").empty(); }));
  Stop();
  StartSmall();
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 2; }));
  EXPECT_EQ(runtime.containers[1].resources.cpu_quota_micros, 100'000);
  EXPECT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }));
  EXPECT_NE(Trouble("p"), "");
}

TEST_F(PodResizerTest, AContainerThatIsBeingStartedGetsOtherLimitsOnceItRuns) {
  runtime.start_time = 5s;
  Make("p", "1");
  EXPECT_TRUE(Until([this] { return runtime.containers.size() == 1; }));
  Resize("p", "2");
  EXPECT_TRUE(Until(
      [this] { return std::ranges::count(runtime.calls, "update " + runtime.last_container + " 200000 0") == 1; }));
  EXPECT_TRUE(Until([this] { return Has("p") == Resources("2"); }));
}

}  // namespace
}  // namespace kp::kubelet
