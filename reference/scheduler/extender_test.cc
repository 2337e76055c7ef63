// A scheduler between an apiserver and an extender that the test plays.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/scheduler/test_api.h"

namespace kp::scheduler {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::ElementsAre;
using testing::HasSubstr;

std::string BindingOf(const std::string& pod) { return "POST /api/v1/namespaces/default/pods/" + pod + "/binding"; }

class ExtenderTest : public testing::Test {
 protected:
  ExtenderTest() {
    const auto handle = [this](const transport::HttpRequest& request,
                               const std::shared_ptr<transport::HttpResponder>& responder) {
      asked_.push_back(request.path);
      body_ = *api::ParseJson(request.body);
      const auto answer = answers_.find(request.path);
      if (answer == answers_.end()) return silent_.push_back(responder);
      responder->Send(answer->second.is_null() ? 500 : 200, {}, api::ToJson(answer->second));
    };
    server_ = std::move(*transport::HttpServer::Create(stage_.world().Spawn("extender", "10.0.0.3"), {}, handle));
    CHECK(server_->Listen("10.0.0.3:0").ok());
    options_.url = "http://" + server_->Address() + "/x";
    options_.knows_nodes = true;
    stage_.Put("nodes", Node("a"));
    stage_.Put("nodes", Node("b"));
  }

  void Start() {
    stage_.options.extenders = {options_};
    stage_.Start();
  }
  std::string BoundTo() const { return stage_.writes.empty() ? "" : stage_.writes.back().body["target"]["name"].str(); }

  SchedulerStage stage_;
  ExtenderOptions options_;
  std::map<std::string, Value> answers_;  // by path; null: an error; none: silence
  std::vector<std::string> asked_;
  Value body_;  // of the last question
  std::vector<std::shared_ptr<transport::HttpResponder>> silent_;
  std::unique_ptr<transport::HttpServer> server_;
};

TEST_F(ExtenderTest, LeavesOutNodes) {
  options_.filter_verb = "filter";
  answers_["/x/filter"] = Obj({{"nodenames", Arr({"b"})}, {"failedNodes", Obj({{"a", "no licence"}})}});
  stage_.Put("pods", Pod("p", "1"));
  Start();
  EXPECT_EQ(BoundTo(), "b");
  EXPECT_EQ(body_["Pod"]["metadata"]["name"], Value("p"));
  EXPECT_EQ(body_["NodeNames"].size(), 2U);
  EXPECT_TRUE(body_["Nodes"].is_null());
}

TEST_F(ExtenderTest, GetsWholeNodesUnlessItKnowsThem) {
  options_.filter_verb = "filter";
  options_.knows_nodes = false;
  answers_["/x/filter"] = Obj({{"Nodes", Obj({{"items", Arr({Node("a")})}})}});
  stage_.Put("pods", Pod("p", "1"));
  Start();
  EXPECT_EQ(BoundTo(), "a");
  EXPECT_EQ(body_["Nodes"]["items"].size(), 2U);
}

TEST_F(ExtenderTest, ItsReasonsAreTold) {
  options_.filter_verb = "filter";
  answers_["/x/filter"] =
      Obj({{"NodeNames", Arr({})}, {"FailedAndUnresolvableNodes", Obj({{"a", "no licence"}, {"b", "no licence"}})}});
  stage_.Put("pods", Pod("p", "1"));
  Start();
  EXPECT_THAT(stage_.events, ElementsAre("FailedScheduling: 0/2 nodes are available: 2 no licence. preemption: 0/2 "
                                         "nodes are available: 2 Preemption is not helpful for scheduling."));
  answers_["/x/filter"] = Obj({{"NodeNames", Arr({"a"})}});
  stage_.Put("nodes", Node("c"));
  stage_.Run(2s);
  EXPECT_EQ(BoundTo(), "a") << "any change may help";
}

TEST_F(ExtenderTest, ItsScoresCount) {
  options_.prioritize_verb = "prioritize";
  answers_["/x/prioritize"] = Arr({Obj({{"Host", "a"}, {"Score", 10}}), Obj({{"Host", "b"}, {"Score", 0}})});
  stage_.Put("pods", Pod("there", "2", "a"));
  stage_.Put("pods", Pod("p", "1"));
  Start();
  EXPECT_EQ(BoundTo(), "a") << "though there is more room elsewhere";
}

TEST_F(ExtenderTest, PodsWaitForOneThatFails) {
  options_.filter_verb = "filter";
  options_.timeout = 100ms;
  for (const bool silent : {true, false}) {
    answers_.clear();
    if (!silent) answers_["/x/filter"] = Value();
    stage_.Put("pods", Pod("p", "1"));
    if (silent) Start();
    stage_.Run(500ms);
    EXPECT_EQ(BoundTo(), "");
    EXPECT_THAT(stage_.events.back(), HasSubstr(silent ? "context deadline exceeded" : ", code 500"));
    EXPECT_EQ(stage_.writes.back().body["status"]["conditions"][0]["reason"], Value("SchedulerError"));
    stage_.Remove("pods", "default/p");
    stage_.writes.clear();
  }
}

TEST_F(ExtenderTest, CanBeIgnoredWhereItMayFail) {
  options_.filter_verb = "filter";
  options_.timeout = 100ms;
  options_.ignorable = true;
  stage_.Put("pods", Pod("p", "1"));
  Start();
  EXPECT_THAT(stage_.Written(), ElementsAre(BindingOf("p")));
}

TEST_F(ExtenderTest, IsAskedOnlyForPodsThatWantItsResources) {
  options_.filter_verb = "filter";
  options_.managed_resources = {"example.com/gpu"};
  stage_.Put("pods", Pod("p", "1"));
  Start();
  EXPECT_THAT(stage_.Written(), ElementsAre(BindingOf("p")));
  EXPECT_THAT(asked_, testing::IsEmpty());
}

TEST_F(ExtenderTest, CanBindPods) {
  options_.bind_verb = "bind";
  answers_["/x/bind"] = Obj({{"Error", ""}});
  stage_.Put("pods", Pod("p", "1"));
  Start();
  EXPECT_THAT(stage_.Written(), testing::IsEmpty());
  EXPECT_THAT(stage_.events, ElementsAre(HasSubstr("Scheduled: Successfully assigned default/p to ")));
  EXPECT_EQ(body_["PodName"], Value("p"));
  EXPECT_EQ(body_["PodUID"], Value("p"));
  // What it fails to bind takes no room.
  answers_["/x/bind"] = Obj({{"Error", "not today"}});
  stage_.Put("pods", Pod("q", "1"));
  stage_.Run(200ms);
  EXPECT_THAT(stage_.events.back(), HasSubstr("FailedScheduling: not today"));
}

TEST_F(ExtenderTest, GetsWholeVictims) {
  options_.preempt_verb = "preempt";
  options_.knows_nodes = false;
  for (const char* node : {"a", "b"}) {
    stage_.Put("pods", Pod(std::string("on-") + node, "4", node).With({"status", "podIP"}, "10.1.2.3"));
  }
  stage_.Put("pods", Pod("p", "4").With({"spec", "priority"}, 10));
  Start();
  EXPECT_EQ(body_["NodeNameToVictims"]["a"]["Pods"][0]["status"]["podIP"], Value("10.1.2.3"));
}

TEST_F(ExtenderTest, HasASayInWhoLeaves) {
  options_.preempt_verb = "preempt";
  stage_.Put("pods", Pod("on-a", "4", "a"));
  stage_.Put("pods", Pod("on-b", "4", "b").With({"spec", "priority"}, 1));
  stage_.Put("pods", Pod("p", "4").With({"spec", "priority"}, 10));
  answers_["/x/preempt"] =
      Obj({{"NodeNameToMetaVictims", Obj({{"b", Obj({{"Pods", Arr({Obj({{"UID", "on-b"}})})}})}})}});
  Start();
  EXPECT_EQ(body_["NodeNameToMetaVictims"].size(), 2U);
  EXPECT_THAT(stage_.Written(), testing::Contains("DELETE /api/v1/namespaces/default/pods/on-b"));
}

}  // namespace
}  // namespace kp::scheduler
