// How a kubelet follows the pods of its node, and tells what became of them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/kubelet/test_stage.h"

namespace kp::kubelet {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kPods;
using testing::AllOf;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

constexpr char kStatusWrites[] = "PATCH /api/v1/namespaces/default/pods/p/status";

Value NeverRestarted(const Value& pod) { return pod.With({"spec", "restartPolicy"}, "Never"); }

class NodePodsTest : public testing::Test, protected KubeletStage {
 protected:
  std::string Run(const Value& pod) {
    const std::string name = Add(kPods, pod)["metadata"]["name"].str();
    EXPECT_TRUE(Until([&] { return IsReady(Get(kPods, name)); })) << name;
    return Get(kPods, name)["metadata"]["uid"].str();
  }
  void Relabel(const std::string& name, const char* label) {
    Patch(kPods, name, Obj({{"metadata", Obj({{"labels", Obj({{"label", label}})}})}}));
  }
  static bool IsStatusWrite(const transport::HttpRequest& request) { return request.method == "PATCH"; }
  static bool IsWatchOfPods(const transport::HttpRequest& request) {
    return request.path == "/api/v1/pods" && request.HasQuery("watch");
  }
  static bool IsListOfPods(const transport::HttpRequest& request) {
    return request.path == "/api/v1/pods" && !request.HasQuery("watch");
  }
  // A container of the pod as an earlier kubelet left it.
  static FoundContainer Found(const char* name, const char* id) {
    return {.name = name, .running = true, .started_at = *ParseRfc3339("2025-01-01T00:00:00Z"), .exit = {.id = id}};
  }
};

TEST_F(NodePodsTest, AStatusIsWrittenWhenItHasChanged) {
  Start();
  Run(PodOnNode("p"));
  Pass(5s);
  asked.clear();
  Relabel("p", "x");
  Pass(5s);
  EXPECT_THAT(TakeAsked("PATCH"), IsEmpty());
}

TEST_F(NodePodsTest, OneStatusIsWrittenAtATime) {
  Start();
  treat = [](const transport::HttpRequest& request) { return IsStatusWrite(request) ? kHoldAnswer : kPass; };
  Add(kPods, PodOnNode("p"));
  Pass(5s);
  EXPECT_EQ(TakeAsked(kStatusWrites).size(), 1U);
  Release();
  EXPECT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }, 1s)) << "the latest follows at once";
  treat = nullptr;
  Release();
  Pass(1s);
  asked.clear();
  Relabel("p", "x");
  Pass(5s);
  EXPECT_THAT(TakeAsked("PATCH"), IsEmpty()) << "the answer was about the status that the server has";
}

TEST_F(NodePodsTest, AStartIsReportedOnceWhereItIsQuick) {
  KubeletOptions options = Options();
  options.start_report_delay = 100ms;
  Start(options);
  Run(PodOnNode("p"));
  Pass(1s);
  EXPECT_EQ(TakeAsked(kStatusWrites).size(), 1U);
}

TEST_F(NodePodsTest, AStartThatTakesLongIsReportedBeforeItsEnd) {
  KubeletOptions options = Options();
  options.start_report_delay = 100ms;
  Start(options);
  runtime.sandbox_error = Status(Code::kUnavailable, "no network");
  Add(kPods, PodOnNode("p"));
  Pass(90ms);
  EXPECT_THAT(TakeAsked(kStatusWrites), IsEmpty());
  Pass(100ms);
  EXPECT_EQ(TakeAsked(kStatusWrites).size(), 1U);
  EXPECT_EQ(Get(kPods, "p")["status"]["containerStatuses"][0]["state"]["waiting"]["reason"],
            Value("ContainerCreating"));
}

TEST_F(NodePodsTest, AWriteThatFailsIsRepeatedUnlessThePodHasGone) {
  Start();
  int answer = 500;
  treat = [&](const transport::HttpRequest& request) { return IsStatusWrite(request) ? answer : kPass; };
  Add(kPods, PodOnNode("p"));
  const auto writes = [&](int code) {
    answer = code;
    Pass(2s);
    asked.clear();
    Pass(5s);
    return TakeAsked(kStatusWrites).size();
  };
  EXPECT_GE(writes(500), 4U);
  EXPECT_GE(writes(409), 4U) << "a conflict may be about anything";
  EXPECT_EQ(writes(404), 0U);
  treat = nullptr;
  Relabel("p", "x");
  EXPECT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }));
}

TEST_F(NodePodsTest, APodThatIsDeletedAtOnceIsKilledInSilence) {
  Start();
  const std::string uid = Run(PodOnNode("p"));
  Pass(1s);
  asked.clear();
  Delete(kPods, "p", 0);
  Pass(2s);
  EXPECT_THAT(runtime.calls, AllOf(Contains(HasSubstr(" 2s")), Contains("forget " + uid)));
  EXPECT_THAT(TakeAsked("/pods/p"), IsEmpty());
}

TEST_F(NodePodsTest, AnAnswerAboutAPodThatHasGoneIsNone) {
  Start();
  const std::string uid = Run(PodOnNode("p"));
  treat = [](const transport::HttpRequest& request) { return IsStatusWrite(request) ? kHoldAnswer : kPass; };
  runtime.on_exit({.id = Get(kPods, "p")["status"]["containerStatuses"][0]["containerID"].str().substr(12),
                   .exit_code = 1,
                   .reason = "Error"});
  EXPECT_TRUE(Until([&] { return !TakeAsked(kStatusWrites).empty(); }));
  Delete(kPods, "p", 0);
  EXPECT_TRUE(Until([&] { return std::ranges::count(runtime.calls, "forget " + uid) == 1; }));
  Release();
  Pass(1s);
}

TEST_F(NodePodsTest, TheLastStatusGoesBeforeTheObject) {
  Start();
  Run(PodOnNode("p"));
  treat = [](const transport::HttpRequest& request) { return IsStatusWrite(request) ? kHoldAnswer : kPass; };
  Delete(kPods, "p");
  Pass(5s);
  EXPECT_THAT(TakeAsked(""), Not(Contains(HasSubstr("DELETE"))));
  treat = nullptr;
  Release();
  EXPECT_TRUE(Until([this] { return Get(kPods, "p").is_null(); }));
}

TEST_F(NodePodsTest, ADeletionThatFailsIsRepeated) {
  Start();
  Run(PodOnNode("p"));
  int answer = 409;
  treat = [&](const transport::HttpRequest& request) { return request.method == "DELETE" ? answer : kPass; };
  Delete(kPods, "p");
  EXPECT_TRUE(Until([this] { return !TakeAsked("DELETE").empty(); }));
  Pass(2s);
  answer = kPass;
  EXPECT_TRUE(Until([this] { return Get(kPods, "p").is_null(); }));
}

TEST_F(NodePodsTest, TheEndOfAPodIsNothingToTheNextOfItsName) {
  Start();
  const std::string former = Run(PodOnNode("p"));
  treat = [](const transport::HttpRequest& request) { return request.method == "DELETE" ? kHold : kPass; };
  Delete(kPods, "p");
  EXPECT_TRUE(Until([this] { return !TakeAsked("DELETE").empty(); }));
  Delete(kPods, "p", 0);
  const std::string uid = Run(PodOnNode("p"));
  EXPECT_NE(uid, former);
  treat = nullptr;
  Release();
  Pass(2s);
  EXPECT_EQ(Get(kPods, "p")["metadata"]["uid"], Value(uid));
}

TEST_F(NodePodsTest, WhatHasEndedIsNotRunAgain) {
  Start();
  Add(kPods, NeverRestarted(PodOnNode("done", {"exit", "0"})));
  Add(kPods, NeverRestarted(PodOnNode("failed", {"exit", "1"})));
  EXPECT_TRUE(Until([this] {
    return Get(kPods, "done")["status"]["phase"] == Value("Succeeded") &&
           Get(kPods, "failed")["status"]["phase"] == Value("Failed");
  }));
  const std::string uid = Get(kPods, "done")["metadata"]["uid"].str();
  Stop();
  runtime.sandboxes.clear();
  Start();
  Pass(2s);
  EXPECT_TRUE(runtime.sandboxes.empty());
  runtime.calls.clear();
  Delete(kPods, "done");
  Pass(1s);
  EXPECT_THAT(runtime.calls, testing::ElementsAre("forget " + uid)) << "its logs were kept";
}

// The control plane gives pods up whose node is silent for long.
TEST_F(NodePodsTest, APodThatFailedWhileItWasDeletedIsLetGo) {
  Start();
  Run(PodOnNode("p"));
  Stop();
  Delete(kPods, "p");
  Patch(kPods, "p", Obj({{"status", Obj({{"phase", "Failed"}})}}), "status");
  Start();
  EXPECT_TRUE(Until([this] { return Get(kPods, "p").is_null(); }));
}

TEST_F(NodePodsTest, APodThatHasEndedNeedsNoRoom) {
  Start();
  Run(PodOnNode("p"));
  Stop();
  Delete(kPods, "p");
  Patch(kPods, "p", Obj({{"status", Obj({{"phase", "Succeeded"}})}}), "status");
  KubeletOptions full = Options();
  full.node.resources["pods"] = "0";
  Start(full);
  EXPECT_TRUE(Until([this] { return Get(kPods, "p").is_null(); }));
  EXPECT_THAT(Events(), Not(Contains(HasSubstr("OutOfpods"))));
}

TEST_F(NodePodsTest, PodsThatAreFoundRunOn) {
  Start();
  const std::string uid = Run(PodOnNode("p"));
  Stop();
  runtime.sandboxes.clear();
  runtime.calls.clear();
  runtime.found = {{{.uid = uid}, {"s1", "10.244.1.7"}, {Found("c", "c1")}},
                   {{.uid = "stranger"}, {"s2", "10.244.1.8"}, {Found("c", "c2")}}};
  Start();
  Pass(2s);
  EXPECT_TRUE(runtime.sandboxes.empty());
  EXPECT_THAT(runtime.calls, AllOf(Contains("remove s2"), Contains("keep " + uid), Not(Contains("remove s1"))));
  EXPECT_EQ(Get(kPods, "p")["status"]["podIP"], Value("10.244.1.7"));
}

TEST_F(NodePodsTest, WhatEndsBeforeTheApiTellsOfItHasEndedAllTheSame) {
  Start();
  const Value pod = PodOnNode("p");
  const Value container = pod["spec"]["containers"][0];
  const std::string uid =
      Run(NeverRestarted(pod.With({"spec", "containers"}, Arr({container, container.With("name", "d")}))));
  Stop();
  runtime.found = {{{.uid = uid}, {"s1", "10.244.1.7"}, {Found("c", "c1"), Found("d", "d1")}}};
  treat = [](const transport::HttpRequest& request) { return IsListOfPods(request) ? kHold : kPass; };
  Start();
  runtime.on_exit({.id = "c1", .exit_code = 7, .reason = "Error"});
  treat = nullptr;
  Release();
  EXPECT_TRUE(Until([this] {
    return Get(kPods, "p")["status"]["containerStatuses"][0]["state"]["terminated"]["exitCode"] == Value(7);
  }));
  EXPECT_TRUE(Get(kPods, "p")["status"]["containerStatuses"][1]["state"].Has("running"));
}

TEST_F(NodePodsTest, ASandboxThatIsLostIsReplaced) {
  Start();
  const std::string uid = Run(PodOnNode("p"));
  const auto lose = [this] {
    runtime.on_exit({.id = Get(kPods, "p")["status"]["containerStatuses"][0]["containerID"].str().substr(12)});
    runtime.on_lost(runtime.containers.back().sandbox_id);
  };
  lose();
  EXPECT_TRUE(Until([this] { return runtime.sandboxes.size() == 2; }));
  EXPECT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }));
  Stop();
  runtime.found = {{{.uid = uid}, {"s1", "10.244.1.7"}, {Found("c", "c1")}}};
  treat = [](const transport::HttpRequest& request) { return IsListOfPods(request) ? kHold : kPass; };
  Start();
  runtime.on_lost("s1");
  treat = nullptr;
  Release();
  EXPECT_TRUE(Until([this] { return runtime.sandboxes.size() == 3; })) << "it was found, and then lost";
}

TEST_F(NodePodsTest, PodsArePolledWhileTheyCannotBeWatched) {
  treat = [](const transport::HttpRequest& request) { return IsWatchOfPods(request) ? 503 : kPass; };
  Start();
  Add(kPods, PodOnNode("other").With({"spec", "nodeName"}, "n2"));
  Add(kPods, PodOnNode("p"));
  EXPECT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }, 60s));
  EXPECT_EQ(runtime.sandboxes.size(), 1U) << "the other is another node's";
  treat = nullptr;
  Pass(15s);
  asked.clear();
  Pass(60s);
  EXPECT_THAT(TakeAsked("/api/v1/pods"), IsEmpty()) << "it is told of changes now";
}

TEST_F(NodePodsTest, APolledPodKeepsItsVolumesWhenTheWatchIsRetried) {
  treat = [](const transport::HttpRequest& request) { return IsWatchOfPods(request) ? 503 : kPass; };
  Start();
  Add(kPods, PodOnNode("p"));
  EXPECT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }, 60s));
  runtime.calls.clear();
  Pass(60s);
  const std::string uid = Get(kPods, "p")["metadata"]["uid"].str();
  EXPECT_THAT(runtime.calls, AllOf(Contains("keep " + uid), Not(Contains("keep"))));
}

TEST_F(NodePodsTest, APodThatOnlyAPollHasToldOfEndsWithItsObject) {
  int answer = 503;
  treat = [&](const transport::HttpRequest& request) { return IsWatchOfPods(request) ? answer : kPass; };
  Start();
  Add(kPods, PodOnNode("p"));
  EXPECT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }, 60s));
  const std::string uid = Get(kPods, "p")["metadata"]["uid"].str();
  Delete(kPods, "p", 0);
  answer = 410;  // what was before is forgotten: the pods are listed anew
  EXPECT_TRUE(Until([&] { return std::ranges::count(runtime.calls, "forget " + uid) == 1; }));
}

TEST_F(NodePodsTest, APodThatWasReplacedUnseenEnds) {
  Start();
  const std::string former = Run(PodOnNode("p"));
  treat = [](const transport::HttpRequest& request) {
    return IsWatchOfPods(request) ? 410 : IsListOfPods(request) ? kHold : kPass;
  };
  CutConnections();
  EXPECT_TRUE(Until([this] { return !TakeAsked("GET /api/v1/pods?fieldSelector=").empty(); }));
  Pass(1s);
  Delete(kPods, "p", 0);
  Add(kPods, PodOnNode("p"));
  treat = nullptr;
  Release();
  EXPECT_TRUE(Until([this] { return IsReady(Get(kPods, "p")); }));
  EXPECT_TRUE(Until([&] { return std::ranges::count(runtime.calls, "forget " + former) == 1; }));
}

TEST_F(NodePodsTest, APodThatGoesWhileItsLastStatusWaitsAndNothingIsWatchedIsForgotten) {
  Start();
  const std::string uid = Run(PodOnNode("p"));
  treat = [](const transport::HttpRequest& request) {
    if (IsStatusWrite(request)) return 503;
    return IsWatchOfPods(request) ? 410 : IsListOfPods(request) ? kHold : kPass;
  };
  Delete(kPods, "p");
  Pass(5s);
  CutConnections();
  EXPECT_TRUE(Until([this] { return !TakeAsked("GET /api/v1/pods?fieldSelector=").empty(); }));
  Pass(1s);
  Delete(kPods, "p", 0);
  treat = nullptr;
  Release();
  EXPECT_TRUE(Until([&] { return std::ranges::count(runtime.calls, "forget " + uid) == 1; }));
}

// Else a kubelet that starts again would not know how its containers have ended.
TEST_F(NodePodsTest, ASandboxStaysUntilTheApiKnowsHowItsPodHasEnded) {
  Start();
  Run(NeverRestarted(PodOnNode("p")));
  treat = [](const transport::HttpRequest& request) { return IsStatusWrite(request) ? 503 : kPass; };
  runtime.on_exit({.id = runtime.last_container, .exit_code = 0, .reason = "Completed"});
  Pass(5s);
  EXPECT_THAT(runtime.calls, Not(Contains(HasSubstr("remove "))));
  treat = nullptr;
  EXPECT_TRUE(Until([this] { return Get(kPods, "p")["status"]["phase"] == Value("Succeeded"); }));
  EXPECT_TRUE(
      Until([this] { return std::ranges::count(runtime.calls, "remove " + runtime.containers[0].sandbox_id) == 1; }));
}

}  // namespace
}  // namespace kp::kubelet
